/** The boundary around an author's code. */
import { fail, print, ProtocolError, shorten } from './data.ts';
import type { Context } from './state.ts';

const maxWarnings = 8;

/** The author's code that is currently running. */
let current: { readonly context: Context; readonly place: string; readonly stream: string } | undefined;

/** Records a non-fatal mistake in the running code. Only the first one for each topic is kept. */
export function warn(text: string, topic = text): void {
  if (!current) return;
  const { state, world } = current.context;
  const { warnings = new Map() } = state;
  if (warnings.has(topic) || warnings.size >= maxWarnings) return;
  const warning = { timeUs: world.nowUs, text: shorten(`${current.place}: ${text}`, 400) };
  state.warnings = new Map(warnings).set(topic, warning);
}

/** Records that the result of the running code proves nothing. */
export function giveUp(why: string): void {
  if (!current) return;
  warn(why);
  const { state } = current.context;
  const { undecided = [] } = state;
  if (!undecided.includes(current.place)) state.undecided = [...undecided, current.place];
}

export const warnOfNaN = (path: string): void =>
  warn(`${path} is NaN. Check for a field that is misspelled, or missing from init()`);

const math: { random: () => number } = Math;
const timers = globalThis as unknown as Record<'setTimeout' | 'setInterval', (...args: unknown[]) => unknown>;
const realRandom = math.random;
const seededRandom = (): number => (current ? current.context.world.random(current.stream).next() : realRandom());

function watched(name: keyof typeof timers, original: (typeof timers)[typeof name]): typeof original {
  return (...args) => {
    warn(`${name}() runs outside the simulation, so its callback cannot change the run. Use node.setTimer()`);
    return original(...args);
  };
}

/** Runs `work` with `setTimeout` and `setInterval` patched to warn when they are called. */
function watchingTimers(work: () => void): void {
  const { setTimeout: once, setInterval: repeatedly } = timers;
  timers.setTimeout = watched('setTimeout', once);
  timers.setInterval = watched('setInterval', repeatedly);
  try {
    work();
  } finally {
    timers.setTimeout = once;
    timers.setInterval = repeatedly;
  }
}

/**
 * Runs an author's code, and records any error in the state instead of throwing it. This way, charts and checks that
 * replay the run need no exception handling, and the author can rewind to just before the mistake.
 *
 * @param place - Names the code in the error message.
 * @param stream - Backs `Math.random` during the call. Authors use it out of habit, and rewinding would then change the
 * past.
 */
export function guard(context: Context, place: string, stream: string, work: () => void): void {
  const { state, world, detail } = context;
  if (state.failure) return;
  const outer = current;
  const { random } = math;
  current = { context, place, stream };
  math.random = seededRandom;
  try {
    if (detail === 'everything' && stream !== 'observer') watchingTimers(work);
    else work();
  } catch (error) {
    state.failure ??= { timeUs: world.nowUs, text: shorten(place + describe(error), 400) };
  } finally {
    math.random = random;
    current = outer;
  }
}

/** How V8, SpiderMonkey and JavaScriptCore report a change to a frozen object. */
const readOnly = /read[ -]?only|not extensible|non-configurable|non-writable|(cannot|unable to) delete property/i;

function describe(error: unknown): string {
  if (error instanceof ProtocolError) return `: ${error.message}`;
  if (!(error instanceof Error)) return ` threw ${print(error)}`;
  const line = /\/([^/\s]+:\d+):\d+\)?$/m.exec(error.stack?.slice(0, 2000) ?? '')?.[1];
  const advice =
    error instanceof TypeError && readOnly.test(error.message)
      ? '. Only a handler can change anything, and only node.state. To sort an array, copy it first: [...array].sort()'
      : '';
  return ` threw ${String(error)}${line ? ` (${line})` : ''}${advice}`;
}

/** Returns the result of an author's function. Throws if it is a promise or a generator. */
export function synchronous<Result>(result: Result): Result {
  if (typeof result !== 'object') return result;
  const pending = result as Partial<PromiseLike<unknown> & { [Symbol.toStringTag]: string }> | null;
  // Its continuation is bound to fail, which would also be reported as an unhandled rejection.
  if (typeof pending?.then === 'function') pending.then(undefined, () => undefined);
  else if (!pending?.[Symbol.toStringTag]?.endsWith('Generator')) return result;
  return fail('async functions and generators are not supported. Use node.setTimer() to wait');
}
