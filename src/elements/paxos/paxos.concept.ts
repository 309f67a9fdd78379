import { definition } from '../../models/paxos/definition.js';
import { status } from './paxos.status.ts';
import { figures } from './stories/figures.ts';
import { fit } from './stories/sizes.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import type { Arrow, Member, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolMessage } from '../../models/protocol/types.ts';
import { strings } from '../../languages/en/paxos.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { arrow, redrawn, withMembers, withMessages } from '../protocol/redrawn.ts';

type Proposal = { n: number; value: string };
type Proposer = {
  n: number;
  wanted: string | null;
  proposed: string | null;
  promises: Record<string, Proposal | null> | null;
  learned: string[];
  /** The promises for its latest proposal, which the algorithm itself forgets. */
  heard?: Proposer['promises'];
  /** What it wanted then. */
  own?: string | null;
};

function messageLabel(message: ProtocolMessage) {
  const { type, n, value, accepted } = message as ProtocolMessage & Proposal & { accepted?: Proposal };
  if (accepted) return { text: `I accepted ${accepted.value}`, color: 'yellow' } as const;
  if (type === 'accepted') return { text: `accepted ${value}`, color: 'green', background: true } as const;
  return { text: `${type} ${value ?? n}`, color: value ? 'yellow' : 'purple' } as const;
}

const reportsOf = ({ heard }: Proposer) =>
  Object.entries(heard ?? {}).flatMap(([from, accepted]) => (accepted ? { from, value: accepted.value } : []));

const shown = {
  ...definition,
  status,
  onMessage(node, message, from) {
    const state = node.state as Proposer;
    if (state.promises) {
      state.heard = state.promises;
      state.own = state.wanted;
    }
    definition.onMessage!(node, message, from);
  },
  links: ({ state }) =>
    reportsOf(state as Proposer).map(({ from, value }) => ({ from, text: `reported ${value}`, color: 'yellow' })),
  layout: ({ id, role, ids }) => [
    ids(role).length > 1 ? ids(role).indexOf(id) / (ids(role).length - 1) : 0.5,
    role === 'proposer' ? 0 : 1,
  ],
  table(nodes, run) {
    // A column is too narrow for a name.
    const [heading, ...rows] = definition.table!(nodes, run);
    return [heading!.map((_, at) => at || 'Acceptor'), ...rows];
  },
  messageLabel,
  readouts: { ...definition.readouts, wanted: { unit: 'text', perNode: ({ state }) => (state as Proposer).wanted } },
} satisfies Definition;

/** The acceptors that took a proposer's latest proposal, and the reports that came before. */
function arrowsOf({ id, data, arrows = [] }: Member, { members }: ProtocolState): Arrow[] {
  const votes = [...members.values()].flatMap((each) => {
    const value = (each.data['everAccepted'] as Record<number, string> | undefined)?.[data['n'] as number];
    return value ? { to: each.id, value } : [];
  });
  // One label stands for all, on an arrow that has its line to itself.
  const named = votes.find(({ to }) => !arrows.some(({ from }) => from === to));
  return [
    // A report is part of a promise, and has its colour. Reports of the same value share one label.
    ...arrows.map((each): Arrow => {
      const isFirst = each === arrows.find(({ text }) => text === each.text);
      return { ...each, color: 'purple', text: isFirst ? each.text : '' };
    }),
    ...votes.map((vote) => arrow(id, vote.to, 'yellow', vote === named ? `accept ${vote.value}` : '')),
  ];
}

/** A proposer keeps what it wanted and what it did. To learn a value is no success once two are chosen. */
function withCauses({ state }: ProtocolMoment): ProtocolState {
  const isBroken = state.violations.has('agreement');
  const proposers = withMembers(state, (member) => {
    const { role, data, label } = member;
    const { own, wanted, learned } = data as Proposer;
    if (role !== 'proposer') return {};
    const color = isBroken && label.color === 'green' ? 'red' : label.color;
    const badge = own && !wanted && learned.length > 0 && !learned.includes(own) ? `wanted ${own}` : '';
    return { arrows: arrowsOf(member, state), label: { ...label, color, badge } };
  });
  return withMessages(proposers, ({ message }) => (message.body.type === 'promise' ? { color: 'purple' } : {}));
}

const plain = builtInProtocol('paxos', {
  definition: shown,
  figures: { 'rival-proposer': { ...figures['rival-proposer'], fit } },
  strings,
});

const rivalIn = ({ config }: ProtocolState): string => (config['proposers'] === 1 ? 'n1' : 'n2');

/** The second proposer, or the only one, is a rival if it wants or wanted another value than the chosen one. */
const rival =
  (holds: (proposer: Proposer, state: ProtocolMoment['state']) => boolean) =>
  ({ state }: ProtocolMoment): boolean => {
    const { data } = state.members.get(rivalIn(state))!;
    const { chosen } = state.readouts;
    const wanted = data['wanted'] ?? data['own'];
    return !!chosen && !!wanted && wanted !== chosen && holds(data as Proposer, state);
  };

const isHighest = (n: number, { members }: ProtocolState): boolean =>
  [...members.values()].every(({ data }) => Number(data['n'] ?? 0) <= n);

export const concept: ProtocolConcept = {
  ...plain,
  pictures: redrawn(plain, withCauses),
  needsLegend: false,
  captions: {
    'paxos.note.both': ({ state }) => String(state.readouts['chosen']).split(' and ').length === 2,
    'paxos.note.rival-unaware': rival(
      ({ wanted, learned, n }, state) => !!wanted && learned.length === 0 && isHighest(n, state),
    ),
    'paxos.note.rival-told': rival((proposer, state) => {
      const { network, readouts } = state;
      const coming = [...network.inFlight.values()].map(({ message: { to, body } }) =>
        to === rivalIn(state) ? (body['accepted'] as Proposal | null) : null,
      );
      return [...coming, ...reportsOf(proposer)].some((report) => report?.value === readouts['chosen']);
    }),
    'paxos.note.rival-adopted': rival((proposer, state) => {
      const reports = reportsOf(proposer);
      const isChosen = reports.length > 0 && reports.every(({ value }) => value === state.readouts['chosen']);
      return !proposer.promises && isChosen && isHighest(proposer.n, state);
    }),
  },
};
