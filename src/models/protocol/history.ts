/** The operations that nodes report with `begin()` and `end()`, and the check that they are linearizable. */
import { judgeRegister } from '../kernel/history.ts';
import type { Operation, Value } from '../kernel/history.ts';
import { copyData, fail, isRecord, print, shorten } from './data.ts';
import { giveUp } from './guard.ts';
import type { Context, Member } from './state.ts';
import type { ProtocolOperation } from './types.ts';
import { checkChoice, mustBe, textOf } from './validation.ts';

const maxOperations = 5000;
/** The step limit for the search that repeated values require. The search reruns whenever the history changes. */
const searchSteps = 50_000;

const show = (value: unknown): string => (typeof value === 'string' ? value : print(value));

/** `write(x)`, or `read → x` once it has ended. */
export function describeOperation({ name, input, output }: ProtocolOperation): string {
  const inputs: unknown[] = isRecord(input) ? Object.values(input) : input === undefined ? [] : [input];
  const call = inputs.length > 0 ? `${name}(${inputs.map(show).join(', ')})` : name;
  return shorten(output === undefined ? call : `${call} → ${show(output)}`, 40);
}

export const resultOf = ({ output }: ProtocolOperation): string => shorten(show(output), 12);

function record({ state, world }: Context, type: string, operation: ProtocolOperation): void {
  const history = [...(state.history ?? [])];
  history[operation.id - 1] = Object.freeze(operation);
  state.history = Object.freeze(history);
  state.historyCalls = (state.historyCalls ?? 0) + 1;
  world.emit(type, { node: operation.node, id: operation.id, text: describeOperation(operation) });
}

export function begin(context: Context, { id: node }: Member, name: unknown, input: unknown): number {
  const { history = [], historyCalls = 0 } = context.state;
  if (history.length >= maxOperations) fail(`the history has ${maxOperations} operations, which is the limit`);
  const id = history.length + 1;
  record(context, 'protocol.begin', {
    id,
    node,
    name: textOf(name, 'the name in begin(name)', 40),
    input: copyData(input, 'input', 'frozen'),
    output: undefined,
    start: context.world.nowUs / 1000,
    end: null,
    startOrder: historyCalls,
    endOrder: null,
  });
  return id;
}

export function end(context: Context, { id: node }: Member, output: unknown, id: unknown): void {
  const { history = [], historyCalls = 0 } = context.state;
  const own = history.filter((operation) => operation.node === node);
  const operation = id === undefined ? own.at(-1) : own.find((each) => each.id === id);
  if (!operation) fail(id === undefined ? 'end() needs a begin() first' : `this node began no operation ${print(id)}`);
  if (operation.end !== null)
    fail(
      `${describeOperation(operation)} has already ended. Ignore repeated replies, or pass the id from begin() to end()`,
    );
  record(context, 'protocol.end', {
    ...operation,
    output: copyData(output, 'output', 'frozen'),
    end: context.world.nowUs / 1000,
    endOrder: historyCalls,
  });
}

const kinds = new Map<string, Operation['kind']>([
  ['read', 'read'],
  ['get', 'read'],
  ['write', 'write'],
  ['put', 'write'],
  ['cas', 'cas'],
]);

/** Equal for values with the same contents, in whatever order their keys or members were added. */
function canonical(value: unknown): string {
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? JSON.stringify(value) : String(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`;
  const items = value instanceof Set || value instanceof Map ? [...value] : Object.entries(value);
  return `{${items.map(canonical).sort().join()}}`;
}

const valueOf = (value: unknown): Value => (value === undefined || value === null ? null : canonical(value));

function registerOperation({ id, node, name, input, output, startOrder, endOrder }: ProtocolOperation): Operation {
  checkChoice('operation for linearizable()', name, [...kinds.keys()]);
  const kind = kinds.get(name)!;
  const hasFields =
    isRecord(input) &&
    Object.keys(input).length > 0 &&
    Object.keys(input).every((field) => /^(key|value|expected)$/.test(field));
  if (kind === 'cas') mustBe(hasFields && 'expected' in input, 'the input of cas', '{ expected, value }', input);
  if (kind === 'read') mustBe(hasFields || input === undefined, `the input of ${name}`, '{ key } or nothing', input);
  const { key, value, expected } = hasFields ? input : { key: undefined, value: input, expected: undefined };
  return {
    id,
    client: node,
    key: String(valueOf(key)),
    kind,
    value: valueOf(kind === 'read' ? output : value),
    ...(kind === 'cas' && { expected: valueOf(expected), mismatch: output === false }),
    invokedUs: startOrder,
    answeredUs: endOrder,
  };
}

/** Returns null if it finds no violation, but cannot rule one out. */
function judge(history: readonly ProtocolOperation[], initial: Value): true | string | null {
  let isDecided = true;
  const operations = history.map(registerOperation);
  for (const key of new Set(operations.map((operation) => operation.key))) {
    const ofKey = operations.filter((operation) => operation.key === key);
    const { verdict, witness } = judgeRegister(ofKey, initial, searchSteps);
    if (verdict === 'undecided') isDecided = false;
    if (verdict !== 'violated') continue;
    const culprits = witness.map(({ id }) => history.find((operation) => operation.id === id)!);
    const list = culprits.map((operation) => `${operation.node} ${describeOperation(operation)}`).join(', then ');
    return culprits.length === 1 ? `No write explains ${list}.` : `No single order explains ${list}.`;
  }
  return isDecided || null;
}

const verdicts = new WeakMap<object, { readonly initial: Value; readonly verdict: true | string | null }>();

/** Invariants run after every event, but the history is replaced only when it changes. */
function judgeOnce(history: readonly ProtocolOperation[], initial: Value): true | string | null {
  const known = verdicts.get(history);
  if (known?.initial === initial) return known.verdict;
  const isHistory = Array.isArray(history) && history.every((operation) => typeof operation?.name === 'string');
  mustBe(isHistory, 'the argument of linearizable()', 'the history, as in (nodes, { history }) => …', history);
  const verdict = judge(history, initial);
  if (Object.isFrozen(history)) verdicts.set(history, { initial, verdict });
  return verdict;
}

/**
 * Checks that a history of `read`, `write` and `cas` operations is linearizable. Return the result from an invariant.
 * @param options - `initial` is the value of a register before the first write, and defaults to `null`.
 * @returns `true`, or a sentence that names the operations that contradict each other.
 */
export function linearizable(
  history: readonly ProtocolOperation[],
  options: { readonly initial?: unknown } = {},
): true | string {
  const verdict = judgeOnce(history, valueOf(options.initial));
  if (verdict === null)
    giveUp('linearizable() reached its search limit, so it may miss a violation. Write each value only once');
  return verdict ?? true;
}
