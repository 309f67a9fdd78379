/** The `node` object that an author's handlers receive. */
import { microseconds, parseDuration } from '../kernel/grammar.ts';
import { keepOrder, sendMessage } from './channels.ts';
import { copyData, fail, isRecord, print } from './data.ts';
import { guard, synchronous, warn, warnOfNaN } from './guard.ts';
import { begin, end } from './history.ts';
import { Identity, idsIn, ownName, reserveFields } from './identity.ts';
import { colorOf } from './labels.ts';
import { roleOf } from './state.ts';
import type { Context, Member, Packet } from './state.ts';
import { recordStep } from './steps.ts';
import type { ProtocolNode, ProtocolNodeInfo } from './types.ts';
import { checkKeys, mustBe, textOf } from './validation.ts';

type Data = Member['data'];

const maxCallsPerHandler = 1000;
const maxTimers = 100;
const maxBurst = 5000;
const burstMs = 10;

const streams: string[] = [];
const streamOf = ({ id, index }: Member): string => (streams[index] ??= `node ${id}`);

function setTimer(context: Context, member: Member, name: string, delay: number | string, data: unknown): void {
  const { protocol, state, world } = context;
  if (!roleOf(protocol, member).behavior.onTimer)
    fail(`setTimer() needs an onTimer handler. Add one to ${member.role ? `roles.${member.role}` : 'the definition'}`);
  mustBe(typeof name === 'string', 'the name in setTimer(name, delay)', 'a string', name);
  const ms = typeof delay === 'string' ? (parseDuration(delay, { min: -Infinity }).value ?? NaN) : delay;
  mustBe(Number.isFinite(ms) && ms >= 0, 'the delay in setTimer(name, delay)', 'a duration, 0 or more', delay);
  if (data !== undefined)
    warn(
      `a timer carries no data, so the third argument of setTimer() is ignored. Keep it in node.state, or in the timer's name`,
    );
  const delayUs = microseconds(ms);
  if (protocol.eventually.length > 0) state.longestTimerUs = Math.max(state.longestTimerUs ?? 0, delayUs);
  const seq = world.schedule(delayUs, 'timer', null);
  member.timers.set(name, { seq, setUs: world.nowUs, dueUs: world.nowUs + delayUs });
  if (member.timers.size > maxTimers)
    fail(`more than ${maxTimers} timers are pending. Reuse names or call clearTimer()`);
}

function log({ state, world }: Context, { id }: Member, sentence: unknown): void {
  const text = textOf(sentence, 'the argument of log()', 280);
  state.lastLog = { timeUs: world.nowUs, text };
  world.emit('protocol.log', { node: id, text });
}

function mark({ world }: Context, { id }: Member, text: unknown = '', options: unknown = {}): void {
  mustBe(isRecord(options), 'the second argument of mark()', 'an object, such as { color: "red" }', options);
  checkKeys('option of mark()', options, ['color', 'join']);
  const color = colorOf(options['color']);
  const join = options['join'] === undefined ? undefined : textOf(options['join'], 'join', 40);
  world.emit('protocol.mark', { node: id, text: textOf(text, 'the text of mark()', 40), color, join });
}

class NodeInfo extends Identity implements ProtocolNodeInfo {
  readonly all: string[];
  readonly peers: string[];
  readonly random: () => number;
  readonly pick: ProtocolNodeInfo['pick'];

  static {
    reserveFields(this, 'all', 'peers', 'random', 'pick');
  }

  constructor(context: Context, member: Member) {
    super(context, member);
    this.all = idsIn(context.state);
    this.peers = this.all.filter((id) => id !== member.id);
    const random = (): number => context.world.random(streamOf(member)).next();
    this.random = random;
    this.pick = (items) => {
      mustBe(Array.isArray(items), 'the argument of pick()', 'an array', items);
      return items[Math.floor(random() * items.length)]!;
    };
  }
}

/** One call of a handler. */
interface Turn {
  readonly context: Context;
  readonly member: Member;
  readonly place: string;
  /** A private copy of the state, so no reference that the handler keeps can change the run later. */
  data: Data;
  calls: number;
  isOver: boolean;
}

function isActive({ context, member, place, isOver }: Turn): boolean {
  if (!isOver) return true;
  guard(context, place, streamOf(member), () =>
    fail('the node was used after its handler returned. Use node.setTimer(), not setTimeout()'),
  );
  for (const listener of context.protocol.lateFailureListeners) listener();
  return false;
}

/** Binds a method to the turn, so that handlers can destructure the node. */
const bind =
  <A, B, Result>(turn: Turn, effect: (context: Context, member: Member, a: A, b: B, extra: unknown) => Result) =>
  (a?: A, b?: B, extra?: unknown): Result => {
    if (!isActive(turn)) return undefined as Result;
    if (++turn.calls > maxCallsPerHandler)
      fail(`more than ${maxCallsPerHandler} calls to node methods in one handler. Check for an endless loop`);
    return effect(turn.context, turn.member, a as A, b as B, extra);
  };

const clearTimer = (_: Context, { timers }: Member, name: string): void => void timers.delete(name);

class Node extends NodeInfo implements ProtocolNode<Data> {
  readonly #turn: Turn;
  declare state: Data;
  readonly send: ProtocolNode['send'];
  readonly setTimer: ProtocolNode['setTimer'];
  readonly clearTimer: ProtocolNode['clearTimer'];
  readonly log: ProtocolNode['log'];

  static {
    reserveFields(this, 'send', 'setTimer', 'clearTimer', 'log');
  }

  static readonly #state: PropertyDescriptor = {
    enumerable: true,
    get(this: Node) {
      isActive(this.#turn);
      return this.#turn.data;
    },
    set(this: Node, data: Data) {
      if (isActive(this.#turn)) this.#turn.data = data;
    },
  };

  constructor(turn: Turn) {
    super(turn.context, turn.member);
    this.#turn = turn;
    this.send = bind(turn, sendMessage);
    this.setTimer = bind(turn, setTimer);
    this.clearTimer = bind(turn, clearTimer);
    this.log = bind(turn, log);
    Object.defineProperty(this, 'state', Node.#state);
  }

  get mark(): ProtocolNode['mark'] {
    return bind(this.#turn, mark);
  }
  set mark(_) {
    ownName('mark');
  }
  get begin(): ProtocolNode['begin'] {
    return bind(this.#turn, begin);
  }
  set begin(_) {
    ownName('begin');
  }
  get end(): ProtocolNode['end'] {
    return bind(this.#turn, end);
  }
  set end(_) {
    ownName('end');
  }
}

function countBurst({ state, world }: Context): void {
  if (world.nowUs - state.burstFromUs >= burstMs * 1000) {
    state.burst = 0;
    state.burstFromUs = world.nowUs;
  }
  if (++state.burst > maxBurst)
    fail(`more than ${maxBurst} events happened in ${burstMs} ms. Check for a timer or message loop without a delay`);
}

/** Gives a node its initial state. After a crash, the durable fields keep their values. */
export function initialize(context: Context, member: Member): void {
  const { behavior } = roleOf(context.protocol, member);
  const tooEarly = (): never => fail('a node cannot act before it has a state. Move this call to onStart()');
  guard(context, `init() on ${member.id}`, streamOf(member), () => {
    const node = Object.assign(new NodeInfo(context, member), { send: tooEarly, setTimer: tooEarly, log: tooEarly });
    const initial = behavior.init ? synchronous(behavior.init(node)) : {};
    mustBe(isRecord(initial), 'the result', 'an object, as in init: () => ({ count: 0 })', initial);
    const data = { ...initial };
    for (const field of member.up ? [] : (behavior.durable ?? []))
      if (field in initial || field in member.data) data[field] = member.data[field];
    member.data = copyData(data, 'state', 'frozen', warnOfNaN);
  });
}

/** Warns if a handler returns the new state, as authors who are used to reducers tend to do. */
function checkResult(result: unknown, data: Data, before: Data): void {
  if (!isRecord(result) || result === data || Object.values(data).includes(result)) return;
  const keys = Object.keys(result);
  if (
    keys.every((key) => key in data) &&
    keys.some((key) => result[key] !== data[key]) &&
    print(data, true) === print(before, true)
  )
    warn('the result of a handler is ignored. Change node.state, or assign a new object to it');
}

function watchTime(node: Node, onRead: () => void): void {
  const ms = node.now;
  const get = (): number => (onRead(), ms);
  Object.defineProperties(node, { now: { get }, clock: { get } });
}

export function runHandler(
  context: Context,
  member: Member,
  name: string,
  handler: (node: ProtocolNode<Data>) => unknown,
  received?: Packet,
): void {
  const firstId = context.state.network.nextId;
  const place = `${name} on ${member.id}`;
  const copy = copyData(member.data, 'state', 'writable');
  const turn: Turn = { context, member, place, data: copy, calls: 0, isOver: false };
  guard(context, place, streamOf(member), () => {
    countBurst(context);
    const node = new Node(turn);
    if (context.protocol.onTimeRead) watchTime(node, context.protocol.onTimeRead);
    const result = synchronous(handler(node));
    const last = Object.keys(node).at(-1);
    if (last !== 'state') fail(`node.${last} is lost when the handler returns. Use node.state.${last}`);
    mustBe(isRecord(turn.data), 'node.state', 'an object', turn.data);
    const before = member.data;
    member.data = copyData(turn.data, 'state', 'frozen', warnOfNaN);
    checkResult(result, turn.data, before);
    if (turn.calls > 0) keepOrder(context);
    recordStep(context, member, before, firstId, received);
  });
  turn.isOver = true;
  // A callback that kept the state then throws on a write, instead of silently having no effect.
  if (context.detail === 'everything') Object.freeze(copy);
}

export function fireTimer(context: Context, member: Member, name: string): void {
  member.timers.delete(name);
  context.world.emit('protocol.timer', { node: member.id, name });
  runHandler(context, member, `onTimer("${name}")`, (node) =>
    roleOf(context.protocol, member).behavior.onTimer!(node, name),
  );
}

export const start = (context: Context, member: Member): void =>
  runHandler(context, member, 'onStart()', (node) => roleOf(context.protocol, member).behavior.onStart?.(node));
