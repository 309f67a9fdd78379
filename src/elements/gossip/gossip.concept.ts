import { definition } from '../../models/gossip/definition.js';
import { figures } from './stories/figures.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import { presentIn } from '../../models/protocol/state.ts';
import type { Member, Packet, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolNodeView, Untyped } from '../../models/protocol/types.ts';
import { strings } from '../../languages/en/gossip.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { redrawn, withMembers, withMessages } from '../protocol/redrawn.ts';
import { status } from './status.ts';

const colorOf = ({ deleted }: { deleted: boolean }) => (deleted ? 'yellow' : 'green');

/** Who told the node its version, and when. It is undefined for the node's own version. */
const heardBy = ({ state: { version, heard }, index }: Pick<ProtocolNodeView<Untyped>, 'state' | 'index'>) =>
  version && version.author !== index ? (heard as { from: string; time: number }) : undefined;

/** The round since the start of its version in which a node heard of it. */
function roundOf({ config }: ProtocolState, { data, index }: Member): number {
  const heard = heardBy({ state: data, index });
  if (!heard) return -Infinity;
  const { time } = data['version'] as { time: number };
  return Math.ceil(Math.round(1000 * (heard.time - time)) / (1000 * Number(config['interval'])));
}

/** Each node says in which round the rumor reached it. Only the latest round keeps its arrows, or they would tangle. */
const withRounds = ({ state, last }: ProtocolMoment): ProtocolState =>
  withMembers(state, (member) => {
    const { data, label, arrows = [] } = member;
    if (arrows.length === 0) return {};
    const round = roundOf(state, member);
    const isLater = (other: Member): boolean => other.label.color === label.color && roundOf(state, other) > round;
    const { time, author } = data['version'] as { time: number; author: number };
    // A timestamp from a skewed clock does not say when the rumor started.
    const hasRound =
      label.color === 'green' &&
      last?.('protocol.action', ({ node, timeUs }) => node === `n${author + 1}` && timeUs / 1000 === time);
    return {
      arrows: presentIn(state).some(isLater) ? [] : arrows,
      label: hasRound ? { ...label, text: `Round ${round}` } : label,
    };
  });

const isRepeat = ({ members }: ProtocolState, { to, body }: Packet): boolean =>
  JSON.stringify(body['version']) === JSON.stringify(members.get(to)!.data['version']);

const plain = builtInProtocol('gossip', {
  definition: {
    ...definition,
    names: [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'],
    durable: [...definition.durable!, 'heard'],
    init: (node) => ({ ...definition.init!(node), heard: null }),
    onMessage(node, message, from) {
      const before = node.state.version;
      definition.onMessage!(node, message, from);
      if (node.state.version !== before) node.state.heard = { from, time: node.now };
    },
    links: (node) => [heardBy(node) && { from: heardBy(node)!.from, color: colorOf(node.state.version) }],
    messageLabel: ({ version }) => ({
      text: version.deleted ? 'Deleted' : 'Rumor',
      color: colorOf(version),
      body: 'envelope',
    }),
    status,
    readouts: {
      ...definition.readouts,
      uninformed: (nodes) => nodes.filter(({ state }) => state.version?.deleted !== false).length,
      rounds(nodes, { settings }: Untyped) {
        const times = nodes.flatMap((node) => heardBy(node)?.time ?? []);
        return times.length && 1 + Math.round((Math.max(...times) - Math.min(...times)) / settings.interval);
      },
    },
  } satisfies Definition,
  figures,
  // With two nodes, neither has a second peer to tell.
  hasSwitch: ({ nodes }) => nodes !== 2,
  ignoresClocks: false,
  strings,
});

export const concept: ProtocolConcept = {
  ...plain,
  // Every node sends the same thing in every round, so only one grey message gets a label, which explains them all.
  following: {
    label(message: Packet, { state, text }) {
      const first = [...state.network.inFlight.values()].find((each) => isRepeat(state, each.message));
      return first?.message === message ? text('gossip.repeat') : '';
    },
  },
  // Most messages tell the receiver nothing new, and would hide those that do.
  pictures: redrawn(plain, (moment) =>
    withMessages(withRounds(moment), ({ message }) =>
      isRepeat(moment.state, message) ? { background: true, color: 'gray' } : {},
    ),
  ),
  captions: {
    'gossip.note.source-down': ({ state }) =>
      !state.members.get('n1')!.up &&
      presentIn(state).some(({ up, data: { version } }: Untyped) => up && version?.author === 0 && !version.deleted),
  },
};
