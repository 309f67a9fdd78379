import type { Envelope } from '../../models/kernel/network-state.ts';
import { isCut } from '../../models/kernel/network-state.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import { isRunning } from '../../models/protocol/state.ts';
import type { Arrow, Member, Packet, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolLabel, ProtocolNodeView, Untyped } from '../../models/protocol/types.ts';
import { definition } from '../../models/swim/definition.js';
import { figures } from './stories/figures.ts';
import { strings } from '../../languages/en/swim.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { arrow, redrawn, withMembers, withMessages } from '../protocol/redrawn.ts';
import { status } from './status.ts';
import type { View } from './status.ts';

interface Data {
  readonly view: View;
  readonly target: string | null;
  /** The latest ping that timed out, and the helpers that have passed on an ack for it. Only the picture needs it. */
  readonly missed: { readonly target: string; readonly round: number; readonly via: readonly string[] } | null;
}

/** Says what is unusual in the member's view. The inspector has all of it. */
function label({ id, peers, state: { view, target, missed } }: ProtocolNodeView<Data>): ProtocolLabel {
  const having = (belief: string): string => peers.filter((peer) => view[peer]!.status === belief).join(', ');
  if (view[id]!.status === 'failed') return { text: 'Removed', color: 'gray' };
  if (having('suspect')) return { text: `Suspects ${having('suspect')}`, color: 'yellow' };
  if (having('failed')) return { text: `Removed ${having('failed')}` };
  if (missed?.via.length) return { text: `Reached ${missed.target}`, color: 'green' };
  return { text: missed?.target === target ? `Is ${target} down?` : 'Running' };
}

const plain = builtInProtocol('swim', {
  definition: {
    ...definition,
    names: [...'ABCDEFGHIJKL'],
    init: (node) => ({ ...definition.init!(node), missed: null }),
    onTimer(node, name) {
      definition.onTimer!(node, name);
      const { target, round, missed } = node.state;
      if (name === 'ack') node.state.missed = { target, round, via: [] };
      else if (name === 'period' && missed?.target === target) node.state.missed = null;
    },
    onMessage(node, message, from) {
      definition.onMessage!(node, message, from);
      const { type, origin, round } = message;
      const { missed } = node.state;
      if (type === 'ack' && origin === node.id && round === missed?.round) missed.via.push(from);
    },
    // The first member is on the left, so that its probe reads from left to right. Places are part of the run's hash,
    // and engines differ in the last digit of a sine.
    layout: ({ index, all }) =>
      [Math.cos, Math.sin].map((axis) => Math.round(1000 * (1 - axis((2 * Math.PI * index) / all.length))) / 1000),
    label,
    status,
    links: () => [],
    legend: { purple: 'Indirect probe' },
    messageLabel: ({ type, origin, target }) =>
      origin || target
        ? { text: target ? `ping ${target} for me` : type, color: 'purple' }
        : { color: 'gray', background: true },
  } satisfies Definition,
  figures,
  strings,
});

const dataOf = ({ data }: Member): Data => data as Untyped;

function detoursOf(member: Member): Arrow[] {
  const { missed } = dataOf(member);
  return (missed?.via ?? []).flatMap((helper) => [
    arrow(member.id, helper, 'purple'),
    arrow(helper, missed!.target, 'purple'),
  ]);
}

const withDetours = ({ state }: ProtocolMoment): ProtocolState =>
  withMessages(
    withMembers(state, (member) => ({ arrows: detoursOf(member) })),
    // A routine message matters if it is lost.
    ({ lostUs }) => (lostUs === null ? {} : { background: undefined, color: 'red' }),
  );

/** The captions tell how the first member probes the third, while both are running and their link is cut. */
const when =
  (holds: (prober: Data, flying: Envelope<Packet>[]) => boolean) =>
  ({ state: { members, network } }: ProtocolMoment): boolean =>
    ['n1', 'n3'].every((id) => isRunning(members.get(id)!)) &&
    isCut(network, 'n1', 'n3') &&
    holds(dataOf(members.get('n1')!), [...network.inFlight.values()]);

export const concept: ProtocolConcept = {
  ...plain,
  pictures: redrawn(plain, withDetours),
  usualChart: () => 'suspicions messagesInFlight',
  captions: {
    'swim.note.pings': when(({ target }) => target === 'n3'),
    'swim.note.no-ack': when(({ target, missed }) => target === 'n3' && missed?.target === 'n3'),
    'swim.note.relays': when(
      ({ missed }, flying) =>
        missed?.target === 'n3' &&
        flying.some(
          ({ message: { body } }) => body.type === 'ack' && body['origin'] === 'n1' && body['round'] === missed.round,
        ),
    ),
    'swim.note.reached': when(
      ({ missed, view }) => missed?.target === 'n3' && missed.via.length > 0 && view['n3']!.status === 'alive',
    ),
    'swim.note.suspected': when(({ view }) => view['n3']!.status === 'suspect'),
  },
};
