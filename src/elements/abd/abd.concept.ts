import { definition } from '../../models/abd/definition.js';
import { status } from './abd.status.ts';
import { figures } from './stories/figures.ts';
import { fit, readersOf } from './stories/sizes.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import type { Packet, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import { strings } from '../../languages/en/abd.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { following } from '../protocol/protocol.following.ts';
import { redrawn, withMembers, withMessages } from '../protocol/redrawn.ts';

type Version = { time: number; writer: number; value: string };
type Answers = Record<string, Version>;
type Client = {
  operation: { name: string; request: { type: string }; answers: Answers } | null;
  /** The answers to its latest read, which the algorithm itself forgets. */
  heard?: Answers;
  /** The replicas that have confirmed its latest write or write-back. */
  reached?: string[];
  requests: number;
  writes: number;
};
type Replica = { version: Version; source?: string };

/** Saved runs include these places. The pictures keep those of the replicas. */
function layout({ id, role, ids }: ProtocolNodeView): [number, number] {
  const at = ids(role).indexOf(id);
  const count = ids(role).length;
  if (role === 'replica') return [(at + 0.5) / count, 1];
  return at === 0 ? [0.5, 2] : [(at - 0.5) / (count - 1), 0];
}

/** A version differs in color from the one before it. */
const colorOf = ({ time }: Version) => (time === 0 ? 'gray' : time % 2 ? 'yellow' : 'green');

/** The answers to a read, and where a write has arrived. It is dashed where it is not yet confirmed. */
function links({ state: { operation, heard = {}, reached = [] }, ids }: ProtocolNodeView<Client>) {
  const pending = operation?.request.type === 'store' ? ids('replica').filter((id) => !operation.answers[id]) : [];
  return [
    ...Object.entries(heard).map(([from, { value }]) => ({ from, text: value, color: 'purple' }) as const),
    ...reached.map((to) => ({ to, color: 'green' }) as const),
    ...pending.map((to) => ({ to, color: 'gray', dashed: true }) as const),
  ];
}

const { client, replica } = definition.roles!;
const shown = {
  ...definition,
  status,
  layout,
  roles: {
    client: {
      ...client,
      onMessage(node, message, from) {
        const state = node.state as Client;
        const { operation } = state;
        if (operation?.request.type === 'query') {
          state.heard = operation.name === 'read' ? operation.answers : {};
          state.reached = [];
        } else if (message.type === 'ok' && message['id'] === state.requests) state.reached?.push(from);
        client!.onMessage!(node, message, from);
      },
      links,
    },
    replica: {
      ...replica,
      onMessage(node, message, from) {
        const state = node.state as Replica;
        const before = state.version;
        replica!.onMessage!(node, message, from);
        if (state.version !== before) state.source = from;
      },
      label: ({ state: { version, source } }: ProtocolNodeView<Replica>) => ({
        // Who replaced an earlier write: its writer, or a reader that wrote it back.
        text: source && version.time > 1 ? `From ${source}` : '',
        cells: [{ text: version.value, color: colorOf(version) }],
      }),
    },
  },
} satisfies Definition;

/** Whether a message carries a write that another replica has already confirmed. */
const isLate = ({ members }: ProtocolState, { from, body }: Packet): boolean =>
  body.type === 'store' && Boolean((members.get(from)!.data as Client).reached?.length);

/** All clients stand behind the replicas, where no name covers their arrows. A reader's last write says what it did. */
function inTwoRows({ state }: ProtocolMoment): ProtocolState {
  const count = [...state.members.values()].filter(({ role }) => role === 'client').length;
  // A late write has the color of its dashed arrow, so that one label explains both.
  const greyed = withMessages(state, ({ message }) => (isLate(state, message) ? { color: 'gray' } : {}));
  return withMembers(greyed, ({ role, index, data, arrows = [] }) => {
    if (role !== 'client') return {};
    const hasRead = Object.keys((data as Client).heard ?? {}).length > 0;
    const last = hasRead && arrows.filter(({ color }) => color === 'green').at(-1);
    return {
      place: [(index + 0.5) / count, 0],
      arrows: arrows.map((each) => (each === last ? { ...each, text: 'write-back' } : each)),
    };
  });
}

const plain = builtInProtocol('abd', {
  definition: shown,
  figures: { linearizability: { ...figures.linearizability, fit } },
  // With fewer replicas, every read asks all of them, and cannot miss what an earlier read has returned.
  hasSwitch: ({ replicas }) => Number(replicas) > 2,
  strings,
});

/** The story has two writes, and then two reads. */
function storyOf({ state: { history = [], members, config } }: ProtocolMoment) {
  const readers = readersOf(Number(config['clients']));
  const callers = ['n1', 'n1', ...readers];
  const isPlanned = history.every(({ node, name }, at) => node === callers[at] && name === (at > 1 ? 'read' : 'write'));
  const [, write, first, second] = isPlanned && history[0]?.end ? history : [];
  const { operation, heard = {}, requests, writes } = members.get(readers[0])!.data as Client;
  const writer = members.get('n1')!.data as Client;
  const isStoring = writer.operation?.name === 'write' && writer.operation.request.type === 'store';
  return {
    write,
    isStoring,
    first,
    second,
    operation,
    // Each write takes two requests, and each read takes one unless it writes back.
    readRequests: requests - 2 * writes,
    answers: Object.keys(heard).length,
    isSplit: new Set(Object.values(heard).map(({ value }) => value)).size > 1,
  };
}

const when = (holds: (story: ReturnType<typeof storyOf>) => unknown) => (moment: ProtocolMoment) =>
  Boolean(holds(storyOf(moment)));

export const concept: ProtocolConcept = {
  ...plain,
  pictures: redrawn(plain, inTwoRows),
  needsLegend: false,
  // The clients' labels already show their requests, so only the answers and a late write need one.
  following: {
    label(message: Packet, moment, ...rest) {
      if (message.body.type === 'version') return following.label!(message, moment, ...rest);
      const late = [...moment.state.network.inFlight.values()].filter((each) => isLate(moment.state, each.message));
      return late.at(-1)?.message === message ? moment.text('abd.in-flight') : '';
    },
  },
  captions: {
    'abd.note.writing': when(({ write, isStoring }) => write && isStoring),
    'abd.note.first-reads': when(({ write, first, operation }) => first && operation && !write!.end),
    'abd.note.one-answer': when(({ first, answers }) => first?.end && answers === 1),
    'abd.note.first-saw-both': when(
      ({ first, operation, isSplit }) => first && isSplit && operation?.request.type !== 'query',
    ),
    'abd.note.same-again': when(({ second, isSplit, readRequests }) => second?.end && !isSplit && readRequests === 3),
    'abd.note.second-follows': when(({ first, second }) => second && second.startOrder > (first!.endOrder ?? Infinity)),
    'abd.note.same-result': when(({ first, second }) => second?.end && second.output === first!.output),
  },
};
