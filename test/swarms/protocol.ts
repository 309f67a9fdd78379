/** Swarm test: a protocol that checks what the runtime promises to its handlers, under random faults. */
import type { Action, Model, RandomStream } from '../../src/models/kernel/model.ts';
import type { GivenSettings } from '../../src/models/kernel/settings.ts';
import { drawFault, pick, swarmOf } from '../../src/models/kernel/testing.ts';
import type { Swarm } from '../../src/models/kernel/testing.ts';
import { protocolModel } from '../../src/models/protocol/model.ts';
import { configOf } from '../../src/models/protocol/settings.ts';
import { presentIn } from '../../src/models/protocol/state.ts';
import type { ProtocolConfig, ProtocolState } from '../../src/models/protocol/state.ts';
import { parse } from '../../src/models/protocol/testing.ts';
import type { ProtocolNode } from '../../src/models/protocol/types.ts';

interface Pinger {
  isStarted: boolean;
  /** When the timer is due. */
  dueMs: number;
  /** The sending time of the last message from each node. */
  lastSentMs: Record<string, number>;
  pongs: number;
}

type Message = { readonly type: 'ping' | 'pong'; readonly route: string; readonly sentMs: number };
type Node = ProtocolNode<Pinger, Message, { fifo: false }>;

function demand(holds: boolean, rule: string): void {
  if (!holds) throw new Error(rule);
}

function send(node: Node, type: Message['type'], to: string): void {
  node.send(to, { type, route: `${node.id}>${to}`, sentMs: node.now });
}

function restartTimer(node: Node): void {
  const delayMs = 20 + Math.floor(node.random() * 200);
  node.state.dueMs = node.now + delayMs;
  node.setTimer('ping', delayMs);
}

function ping(node: Node): void {
  send(node, 'ping', node.pick(node.all));
  restartTimer(node);
}

/** Each node pings a random node, which may be itself. */
export const pingPong = {
  init: (): Pinger => ({ isStarted: false, dueMs: 0, lastSentMs: {}, pongs: 0 }),
  durable: ['lastSentMs', 'pongs'],
  onStart(node: Node) {
    demand(!node.state.isStarted, 'a crash resets the fields that are not durable');
    node.state.isStarted = true;
    restartTimer(node);
    node.setTimer('cleared', 10);
    node.clearTimer('cleared');
  },
  onTimer(node: Node, name: string) {
    // Times are fractions of a millisecond, so their sums are rounded.
    demand(name === 'ping' && node.now > node.state.dueMs - 0.0005, 'no timer fires early, or after it was cleared');
    ping(node);
  },
  onMessage(node: Node, { type, route, sentMs }: Message, from: string) {
    const { state, settings } = node;
    demand(state.isStarted, 'a crashed node receives nothing');
    demand(route === `${from}>${node.id}`, 'a message reaches its receiver, with the id of its sender');
    demand(!settings.fifo || sentMs >= (state.lastSentMs[from] ?? 0), 'a FIFO link keeps the order');
    state.lastSentMs[from] = sentMs;
    if (type === 'ping') send(node, 'pong', from);
    else state.pongs += 1;
  },
  actions: { ping },
};

/** The model records a mistake and continues, so that an author can rewind. Here, any mistake fails the run. */
export const strictModel = (definition: object): Model<ProtocolConfig, ProtocolState> => ({
  ...protocolModel(parse(definition)),
  check({ failure, warnings }) {
    const [problem] = failure ? [failure] : (warnings?.values() ?? []);
    if (problem) throw new Error(problem.text);
  },
});

const protocol = parse(pingPong);

const liveSettings = {
  latency: [1, 20, 100],
  jitter: [0, 0, 300],
  loss: [0, 0, 0.2],
  duplicates: [0, 0, 0.3],
};

const draw = (random: RandomStream): ProtocolConfig =>
  configOf(protocol, {
    nodes: pick(random, [2, 3, 5, 8]),
    fifo: random.chance(0.5),
    ...Object.fromEntries(Object.entries(liveSettings).map(([name, values]) => [name, pick(random, values)])),
  });

function disturb(state: ProtocolState, random: RandomStream): Action {
  const nodes = [...state.members.keys()];
  const messages = [...state.network.inFlight.keys()].slice(0, 8);
  if (random.chance(0.6)) return drawFault(random, { nodes, messages });
  const target = pick(random, nodes);
  const [name, values] = pick(random, Object.entries(liveSettings));
  // The copy of an earlier message arrives after later ones, even on a FIFO link.
  const canDuplicate = messages.length > 0 && !state.config['fifo'];
  return pick<Action>(random, [
    { action: 'ping', target },
    { action: 'recover' },
    { action: 'skew', target, args: { by: random.integer(-2000, 2000) } },
    { action: 'leave', target },
    { action: 'join', target },
    { action: 'set', args: { name, value: pick(random, values) } },
    ...(nodes.length < 10 ? [{ action: 'join' }] : []),
    ...(canDuplicate ? [{ action: 'duplicate', target: pick(random, messages) }] : []),
  ]);
}

export const protocolSwarm: Swarm<ProtocolConfig, ProtocolState> = {
  model: strictModel(pingPong),
  draw,
  disturb,
  repair: ({ members }) => [
    { action: 'heal' },
    { action: 'recover' },
    ...[...members.keys()].flatMap((target): Action[] => [
      { action: 'thaw', target },
      { action: 'slow', target, args: { factor: 1 } },
    ]),
    { action: 'set', args: { name: 'loss', value: 0 } },
  ],
  progress: (state) => presentIn(state).reduce((sum, { data }) => sum + Number(data['pongs']), 0),
  progressWithinUs: 20_000_000,
  calm: 20,
  reconfigure: (config, name, value) => configOf(protocol, { ...config, [name]: value } as GivenSettings),
};

export const runSwarm = swarmOf(protocolSwarm);
