import { definition } from '../../models/chord/definition.js';
import { figures } from './stories/figures.ts';
import type { Definition } from '../../models/protocol/definition.ts';
import { isRunning } from '../../models/protocol/state.ts';
import type { Untyped } from '../../models/protocol/types.ts';
import { strings } from '../../languages/en/chord.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { redrawn } from '../protocol/redrawn.ts';
import { drawRoute, latestIn, ringSize, withKey } from './route.ts';
import { status, turnOf } from './status.ts';

const { lookup } = definition.actions as Untyped;

const plain = builtInProtocol('chord', {
  definition: {
    ...definition,
    // A setting is hashed, so adding this one to the definition would break the saved runs of `<chord-ring>`.
    settings: { ...definition.settings, fingers: { default: 5, min: 1, max: 5 } },
    init(node: Untyped) {
      const state = definition.init!(node);
      return { ...state, fingers: state.fingers.slice(0, node.settings.fingers) };
    },
    onMessage(node, message, from) {
      const { type, finger, origin, key, hops } = message;
      if (type === 'found' && finger >= node.state.fingers.length) return;
      if (type === 'find' && finger === undefined) node.state.asked = { from, origin, key, hops, time: node.now };
      definition.onMessage!(node, message, from);
    },
    actions: {
      lookup: {
        ...lookup,
        run(node: Untyped, args: object) {
          node.state.started = node.now;
          lookup.run(node, args);
        },
      },
    },
    label: ({ state }) => (state.fingers[0] && state.predecessor ? {} : { text: 'Joining', color: 'yellow' }),
    links: () => [],
    table: () => [],
    status,
    legend: { purple: 'Fingers', green: 'Lookup' },
    messageLabel: ({ key, finger, owner }) =>
      key === undefined || finger > 0
        ? { color: 'gray', background: true }
        : { text: owner ? `${owner} has it` : `Who has ${key}?`, color: finger === 0 ? 'yellow' : 'green' },
  } satisfies Definition,
  figures,
  // With two nodes, a finger can point only to the successor.
  hasSwitch: ({ nodes }) => nodes !== 2,
  strings,
});

export const concept: ProtocolConcept = {
  ...plain,
  // A node is known by its place on the ring.
  plainName: (id, text) => text('chord.node.node', { number: ringSize * turnOf({ id }) }),
  pictures: redrawn(plain, withKey, drawRoute),
  usualChart: () => 'correctSuccessors hops',
  // A fault or a repair shows only in what it does to a lookup.
  freePlay: ({ state, nowUs }) => {
    const { origin, key } = latestIn(state);
    const isNew = origin.data['started'] === nowUs / 1000;
    return key !== undefined && !isNew && isRunning(origin)
      ? [{ action: 'lookup', target: origin.id, args: { key } }]
      : [];
  },
  captions: {
    'chord.note.looks-up': ({ state }) => latestIn(state).origin.id === 'n1' && latestIn(state).key !== undefined,
    'chord.note.jumps': ({ state }) => latestIn(state).route.length > 0,
    'chord.note.answers': ({ state }) => latestIn(state).isAnswering,
  },
};
