import { definition } from '../../models/chain-replication/definition.js';
import { figures } from './stories/figures.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import { isRunning } from '../../models/protocol/state.ts';
import type { Member, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolOperation } from '../../models/protocol/types.ts';
import type { SettingValues } from '../../story/concept.ts';
import { strings } from '../../languages/en/chain-replication.ts';
import { isolated } from '../../story/text/strings.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { following } from '../protocol/protocol.following.ts';
import { arrow, redrawn, withMembers } from '../protocol/redrawn.ts';
import { status, takeover } from './status.ts';

type Client = {
  writes: number;
  request: { type: string } | null;
  /** Its last three results and their servers, which the algorithm itself forgets. */
  reads?: { from: string; text: string }[];
};

const { client, master } = definition.roles!;
const shown = {
  ...definition,
  status,
  messageLabel: (message) => ({
    ...(definition.messageLabel!(message) as object),
    background: ['heartbeat', 'ack'].includes(message.type),
  }),
  roles: {
    ...definition.roles,
    client: {
      ...client,
      onMessage(node, message, from) {
        const state = node.state as Client;
        const wasReading = state.request?.type === 'read';
        client!.onMessage!(node, message, from);
        if (wasReading && !state.request)
          state.reads = [...(state.reads ?? []), { from, text: String(message['value']) }].slice(-3);
      },
      label(node) {
        const label = client!.label!(node) as string;
        const { request, reads = [] } = node.state as Client;
        return reads.length > 1 && !request && label.startsWith('Read')
          ? reads.map(({ text }) => isolated(text)).join(' → ')
          : label;
      },
      links: ({ state }) => ((state as Client).reads ?? []).map(({ from }) => ({ from, color: 'blue', dashed: true })),
    },
    master: { ...master, label: () => ({ color: 'purple' }) },
  },
} satisfies Definition;

/** The server that a client's latest write is going to, or has reached. It may no longer be the head. */
function writtenTo({ state, last }: ProtocolMoment, id: string): string | undefined {
  const sent = [...state.network.inFlight.values()].map(({ message }) => message);
  return (
    sent.filter(({ from, body }) => from === id && body.type === 'write').at(-1)?.to ??
    last?.('protocol.message', ({ peer, data }) => peer === id && data['type'] === 'write')?.node
  );
}

/** A server reports to the master for as long as it runs and counts itself in the chain. Only the head's arrow is named. */
function heartbeatOf({ state }: ProtocolMoment, server: Member) {
  const at = (server.data['chain'] as string[]).indexOf(server.id);
  const to = [...state.members.keys()].at(-1)!;
  if (at < 0 || !isRunning(server)) return [];
  return [{ ...arrow(server.id, to, 'purple', at === 0 ? 'heartbeat' : ''), dashed: true }];
}

/** A client's arrows say where its latest write went, and which servers have answered its reads. */
const withRequests = (moment: ProtocolMoment): ProtocolState =>
  withMembers(moment.state, (member) => {
    const { id, role, data, place, arrows = [] } = member;
    if (role === 'master') return {};
    // A flatter arc leaves these arrows room for their labels on a low stage.
    if (role === 'server' && Array.isArray(place))
      return { place: [place[0], place[1] ** 0.4], arrows: [...arrows, ...heartbeatOf(moment, member)] };
    const head = (data as Client).writes > 0 && writtenTo(moment, id);
    const reads = arrows.map((each) => ({ ...each, text: 'Read' }));
    return { arrows: head ? [...reads, arrow(id, head, 'green', 'Write')] : reads };
  });

const plain = builtInProtocol('chain-replication', {
  definition: shown,
  takeover,
  figures,
  // The first figure needs a client that reads during another's write, and a middle server to crash.
  intro: ({ clients, servers }) => (clients === 1 ? 'chain-repair' : servers === 2 ? 'slow-link' : undefined),
  strings,
});

function storyOf({ state: { history = [], members, network } }: ProtocolMoment) {
  const all = [...members.values()];
  const chain = all.at(-1)!.data['chain'] as string[];
  const servers = all.filter(({ role }) => role === 'server');
  const writes = history.filter(({ name }) => name === 'write');
  return {
    writes,
    reads: history.filter(({ name, node }) => name === 'read' && node === 'n2'),
    down: servers.filter(({ up }) => !up).map(({ id }) => id),
    removed: servers.map(({ id }) => id).filter((id) => !chain.includes(id)),
    tail: servers.at(-1)!,
    isDelayed: [...network.inFlight.values()].some(({ message }) => message.body.type === 'update'),
  };
}

type Story = ReturnType<typeof storyOf>;

const when = (holds: (story: Story) => boolean) => (moment: ProtocolMoment) => holds(storyOf(moment));
const hasEnded = ({ end }: ProtocolOperation): boolean => end !== null;
const isPending = ({ writes, tail }: Story): boolean =>
  (tail.data['log'] as unknown[]).length < writes.length && !writes.every(hasEnded);
const isStuck = (story: Story): boolean => story.down.length === 1 && story.removed.length === 0 && isPending(story);

export const concept: ProtocolConcept = {
  ...plain,
  pictures: redrawn(plain, withRequests),
  needsLegend: false,
  // With `read-anywhere`, a client picks a server at random. In a longer chain, this seed picks the head, then the tail.
  implied: ({ servers }, _, scenario): SettingValues =>
    scenario === 'head-to-tail' && Number(servers) > 3 ? { seed: 18 } : {},
  // The clients' labels already show their operations.
  following: { label: following.label },
  captions: {
    'chain-replication.note.intact': when(({ down, removed }) => down.length + removed.length === 0),
    'chain-replication.note.blocked': when(isStuck),
    'chain-replication.note.delayed': when((story) => story.isDelayed && isPending(story)),
    'chain-replication.note.bypassed': when(({ down, removed }) => down.length === 1 && removed.includes(down[0]!)),
    'chain-replication.note.finished': when(({ writes }) => writes.length > 0 && writes.every(hasEnded)),
    'chain-replication.note.went-back': when(
      ({ writes: [old, fresh], reads: [first, second] }) =>
        !!fresh && first?.output === fresh.input && second?.output === old!.input,
    ),
  },
};
