/**
 * Counts writes that are applied twice or never.
 *
 * @see Stripe, "Idempotent requests": a repeated key gets the first result, even a 500.
 */
import type { NodeConfig, Option, SystemConfig } from '../config.ts';
import { holdsWorker } from '../config.ts';
import type { Context } from '../context.ts';
import { writeDraw } from '../requests/writes.ts';
import type { Call, Job, Status, SystemState } from '../state.ts';
import { outboxShare } from './outbox.ts';
import type { Headers, Operation } from './types.ts';

export const hasEffects = ({ effects, idempotent }: NodeConfig): boolean => Boolean(effects || idempotent);

const known = new WeakMap<SystemConfig, Map<string, readonly number[]>>();

/**
 * The parts with effects that a request to a part must write to, whichever choices it makes.
 *
 * @param draw - The request writes wherever `writes` is higher. It is 1 if a call uses other keys, which are not known
 * yet.
 */
function requiredBy(config: SystemConfig, at: number, draw: number): readonly number[] {
  if (!known.has(config)) known.set(config, new Map());
  const cache = known.get(config)!;
  const isWrite = (share: number): boolean => share === 1 || draw < share;
  const key = `${at} ${config.nodes.filter(({ writes }) => isWrite(writes)).length}`;
  if (cache.has(key)) return cache.get(key)!;
  const part = config.nodes[at]!;
  const { steps, sends = [], kind, writes, writing } = part;
  const isRead = writes > 0 && !isWrite(writes);
  const certain = steps.filter(
    ({ when, share }) =>
      kind !== 'cache' && share === undefined && (when === 'always' || (when === 'miss' && isWrite(writing))),
  );
  const behind = ({ link }: Option): readonly number[] => {
    const { to, outbox, fanOut, hasOwnKeys } = config.links[link]!;
    // A request that only reads puts nothing into an outbox.
    if (outbox && !isWrite(outboxShare(config, at))) return [];
    return requiredBy(config, to, fanOut > 1 || hasOwnKeys ? 1 : draw);
  };
  const below = [...certain.flatMap(({ choices }) => choices), ...sends].flatMap((options) =>
    options.map(behind).reduce((common, parts) => common.filter((each) => parts.includes(each))),
  );
  cache.set(key, isRead ? [] : [...new Set(hasEffects(part) ? [at, ...below] : below)]);
  return cache.get(key)!;
}

export function beginOperation({ config, traffic }: SystemState, { id, node, rank }: Job): void {
  if (!config.nodes.some(hasEffects)) return;
  const required = requiredBy(config, node, writeDraw(rank));
  traffic!.operations.set(id, { required, attempted: [], writes: [], isConfirmed: false, retries: 0 });
}

/** Records a write that only this request must make, because of a choice or a cache miss. */
export function intendWrite(state: SystemState, { link, writes: isWrite, headers }: Call): void {
  const node = state.config.links[link]!.to;
  const part = state.config.nodes[node]!;
  if (!hasEffects(part) || (part.writes > 0 && !isWrite)) return;
  const { operation, path } = headers!;
  // A retry may choose another option for the same position.
  updateOperation(state, operation, ({ required, attempted }) =>
    required.includes(node) ? {} : { attempted: [...attempted.filter((each) => each.path !== path), { node, path }] },
  );
}

function updateOperation({ traffic }: SystemState, id: number, change: (old: Operation) => Partial<Operation>): void {
  const old = traffic!.operations.get(id);
  if (old) traffic!.operations.set(id, { ...old, ...change(old) });
}

/** Call with 1 when a retry is scheduled, and with -1 when it is sent or abandoned. */
export function countRetry(state: SystemState, headers: Headers | undefined, change: 1 | -1): void {
  if (headers) updateOperation(state, headers.operation, ({ retries }) => ({ retries: retries + change }));
}

/** Applies the write of a job whose work is done. For a repeated idempotency key, returns the response instead. */
export function applyWrite(state: SystemState, { id, node, call, writes: isWrite }: Job): Status | undefined {
  const part = state.config.nodes[node]!;
  if (!hasEffects(part) || !call?.headers || (part.writes > 0 && !isWrite)) return undefined;
  const { operation, path } = call.headers;
  const first = state
    .traffic!.operations.get(operation)
    ?.writes.find((each) => each.node === node && each.path === path);
  if (first) state.monitor.parts[node]![part.idempotent ? 'deduplicated' : 'duplicates'] += 1;
  // If the first attempt was interrupted, this one resumes its calls.
  if (first && part.idempotent && (first.result !== null || state.jobs.has(first.job))) return first.result ?? 503;
  const write = { node, path, job: id, result: holdsWorker(part.kind) ? null : 200 } as const;
  updateOperation(state, operation, ({ writes }) => ({ writes: [...writes.filter((each) => each !== first), write] }));
  return undefined;
}

export function recordResult(state: SystemState, { id, call, node }: Job, result: Status): void {
  if (call === null) updateOperation(state, id, () => ({ isConfirmed: result === 200 }));
  else if (call.headers && hasEffects(state.config.nodes[node]!) && (result === 200 || result === 500))
    updateOperation(state, call.headers.operation, ({ writes }) => ({
      writes: writes.map((write) => (write.job === id ? { ...write, result: write.result ?? result } : write)),
    }));
}

/**
 * Closes the operations with no activity left. A write is lost if it is missing from a confirmed or partly applied one.
 */
export function closeOperations({ state }: Context): void {
  const { traffic, jobs, calls, network, config, monitor } = state;
  if (!traffic?.operations.size) return;
  const active = new Set<number | undefined>();
  for (const { id, call } of jobs.values()) active.add(call?.headers?.operation ?? id);
  for (const { message } of [...network.inFlight.values(), ...[...network.waiting.values()].flat()])
    active.add(message.call.headers?.operation);
  // No job waits for a one-way message, but one that was lost may still time out and be retried.
  for (const { link, headers } of calls.values())
    if (config.links[link]!.timeoutUs < Infinity) active.add(headers?.operation);
  for (const { rows } of traffic.outboxes.values())
    for (const { headers } of rows.values()) active.add(headers.operation);
  for (const [id, { required, attempted, writes, isConfirmed, retries }] of traffic.operations) {
    if (active.has(id) || retries > 0) continue;
    traffic.operations.delete(id);
    const missing = attempted
      .filter(({ path }) => !writes.some((write) => write.path === path))
      .map(({ node }) => node);
    for (const at of isConfirmed || writes.length > 0 ? new Set([...required, ...missing]) : [])
      if (hasEffects(config.nodes[at]!) && !writes.some(({ node }) => node === at)) monitor.parts[at]!.lostWrites += 1;
  }
}
