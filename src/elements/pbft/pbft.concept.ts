import { definition } from '../../models/pbft/definition.js';
import { faultyOf, status } from './pbft.status.ts';
import { figures } from './stories/figures.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import type { Packet } from '../../models/protocol/state.ts';
import type { ProtocolMessage, ProtocolNodeView } from '../../models/protocol/types.ts';
import { strings } from '../../languages/en/pbft.ts';
import { withNames } from '../../story/text/node-names.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { following } from '../protocol/protocol.following.ts';
import { arrow, redrawn, withMembers } from '../protocol/redrawn.ts';

type Slot = { digest: string | null; prepares: Record<string, string>; commits: object; phase: string };
type Replica = {
  slots: Slot[];
  /** The primary's orders by entry. Only the picture knows which are lies. */
  orders?: Record<number, { value: string; lie?: true }>;
};
type Node = ProtocolNodeView<Replica>;

const { replica } = definition.roles!;

/** The votes that match a backup's latest entry. The primary's order counts as one. */
function votesOf({ state: { slots, orders } }: Node): number {
  if (!orders?.[slots.length]) return 0;
  const { digest, prepares } = slots.at(-1)!;
  return 1 + Object.values(prepares).filter((each) => each === digest).length;
}

/** The same, until they are unanimous. */
const openVotes = (node: Node): number => (votesOf(node) < node.ids('replica').length ? votesOf(node) : 0);
const trusts = ({ settings }: Node): boolean => (settings as { trustPrimary?: boolean }).trustPrimary === true;

/** The liar deceives as many replicas as may be faulty, and all the others have sent their commits. */
function isOutvoted({ slots }: Replica, count: number): boolean {
  const { phase, commits } = slots.at(-1)!;
  return phase !== 'committed' && Object.keys(commits).length === count - faultyOf(count);
}

/** What becomes of a disputed entry. Saved runs hash this label, so the picture corrects it for two deceived backups. */
function outcome(node: Node): string {
  const votes = openVotes(node);
  const count = node.ids('replica').length;
  if (!votes) return '';
  const { slots, orders } = node.state;
  const { phase, commits } = slots.at(-1)!;
  if (phase === 'committed') return `Commits ${orders![slots.length]!.value}`;
  if (Object.keys(commits).length === count - 1) return 'Not committed';
  return trusts(node) ? '' : `${votes} of ${count} votes`;
}

function label(node: Node) {
  const { text, cells, ...rest } = replica!.label!(node) as { text: string; cells: (object | null)[] };
  return {
    ...rest,
    // The crown already says which is the primary.
    text: text.endsWith('lying') ? 'Liar' : outcome(node),
    cells: cells.map((cell, at) => (node.state.orders?.[at + 1]?.lie ? { ...cell, color: 'red' as const } : cell)),
  };
}

function links(node: Node) {
  if (!openVotes(node)) return [];
  const { value, lie } = node.state.orders![node.state.slots.length]!;
  return [{ from: node.ids('replica')[0], text: value, color: lie ? 'red' : 'purple' } as const];
}

/** The votes stay after a backup has committed or given up, since they are why it did. */
function table(nodes: readonly Node[]) {
  const backups = nodes.filter(({ role }) => role === 'replica').slice(1);
  const cellOf = (node: Node) => {
    if (!votesOf(node)) return '–';
    const isEnough = ['prepared', 'committed'].includes(node.state.slots.at(-1)!.phase);
    const isLost = openVotes(node) > 0 && isOutvoted(node.state, backups.length + 1);
    const color = isLost ? 'red' : isEnough && !trusts(node) ? 'green' : 'gray';
    return { text: `${votesOf(node)}/${backups.length + 1}`, color } as const;
  };
  return [
    ['Backup', ...backups.map((_, at) => at + 1)],
    [trusts(nodes[0]!) ? 'Votes (unused)' : 'Matching votes', ...backups.map(cellOf)],
  ];
}

/** The backups stand on an arc, so that no message between two of them runs through a third. */
function layout({ id, role, ids }: Node): [number, number] {
  const at = ids(role).indexOf(id);
  if (role === 'client') return [at % 2, -Math.floor(at / 2)];
  const x = (at - 1) / (ids(role).length - 2);
  return at === 0 ? [0.5, 0] : [x, 1 + 2.4 * x * (1 - x)];
}

/** Only the messages that name an entry matter to the lie. */
const messageLabel = (message: ProtocolMessage) => ({
  ...(definition.messageLabel!(message) as object),
  background: !('value' in message),
});

const shown = {
  ...definition,
  status,
  layout,
  table,
  messageLabel,
  roles: {
    ...definition.roles,
    replica: {
      ...replica,
      label,
      links,
      onMessage(node, message, from) {
        if (message.type === 'pre-prepare')
          ((node.state as Replica).orders ??= {})[Number(message['n'])] = message as never;
        replica!.onMessage!(node, message, from);
      },
    },
  },
} satisfies Definition;

const plain = builtInProtocol('pbft', {
  definition: shown,
  figures,
  // It does no harm to trust an honest primary.
  hasSwitch: ({ liar }) => liar === 'primary',
  strings,
  originals: { 'pbft.text.position': '{value} is #{number}' },
});
const replicasIn = ({ members }: ProtocolMoment['state']) =>
  [...members.values()].filter(({ role }) => role === 'replica');
/** The liar needs an earlier request to pass off, so its first lie is about the second entry. */
const secondSlots = ({ state }: ProtocolMoment) => replicasIn(state).map(({ data }) => (data as Replica).slots[1]);

export const concept: ProtocolConcept = {
  ...plain,
  plainName(id, text, state, ...rest) {
    const number = replicasIn(state).findIndex((each) => each.id === id);
    return number < 0
      ? plain.plainName!(id, text, state, ...rest)
      : text(number ? 'pbft.backup' : 'pbft.primary', { number });
  },
  // The arrows to the inner backups are too short for a label, unless it is the lie.
  pictures: redrawn(plain, ({ state }) =>
    withMembers(state, ({ id, data, label: own, arrows = [] }) => {
      const replicas = replicasIn(state);
      if (state.history?.some(({ node }) => node === id)) return { arrows: [arrow(id, replicas[0]!.id, 'blue')] };
      const isInner = replicas.slice(2, -1).some((each) => each.id === id);
      const isLost = own.text.endsWith(' votes') && isOutvoted(data as Replica, replicas.length);
      return {
        label: isLost ? { ...own, text: 'Not committed' } : own,
        arrows: arrows.map((each) => (isInner && each.color !== 'red' ? { ...each, text: '' } : each)),
      };
    }),
  ),
  needsLegend: false,
  // Many messages fly at once, so each shows only its entry.
  following: {
    label: (message: Packet, moment, ...rest) =>
      following.label!(message, moment, ...rest) && withNames(String(message.body['value']), moment.name),
  },
  captions: {
    'pbft.note.requested': ({ state }) => [...state.members.values()].some(({ data }) => data['request']),
    'pbft.note.lied': (moment) => moment.settings['liar'] === 'primary' && secondSlots(moment)[0] !== undefined,
    'pbft.note.voted': (moment) => secondSlots(moment).every((slot) => slot && slot.phase !== 'empty'),
    'pbft.note.safe'(moment) {
      const [primary, ...backups] = secondSlots(moment);
      const isTold = (slot?: Slot): boolean => slot?.digest === primary?.digest;
      return (
        !backups.every(isTold) && backups.every((slot) => slot?.phase === (isTold(slot) ? 'committed' : 'pre-prepared'))
      );
    },
  },
};
