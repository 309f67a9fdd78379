/**
 * Judges `eventually`. Each action starts the settling time anew. A property is violated if no fault is in force, and
 * it is false for the whole second half of that time. The first half lets nodes notice what has happened, and the
 * second keeps a property that is false only now and then from being caught at a bad moment.
 */
import { microseconds } from '../kernel/grammar.ts';
import type { Scheduled } from '../kernel/model.ts';
import { guard } from './guard.ts';
import { objectionOf } from './run-view.ts';
import { isRunning, presentIn, violate } from './state.ts';
import type { Context, ProtocolState } from './state.ts';
import { mayStayDown, settleMsOf } from './tolerance.ts';

const settlingHops = 50;
const settlingTimers = 10;

function settleUsOf(context: Context): number {
  const { config, longestTimerUs = 0 } = context.state;
  let ms: number | undefined;
  guard(context, 'settle()', 'observer', () => (ms = settleMsOf(context.protocol, config)));
  if (ms !== undefined) return microseconds(ms);
  const us = Math.max(settlingHops * microseconds(config.latency + config.jitter), settlingTimers * longestTimerUs);
  return Math.ceil(us / 1e6) * 1e6;
}

function isHealed(context: Context): boolean {
  const { groups, cutLinks, slow } = context.state.network;
  const members = presentIn(context.state);
  if (groups !== null || cutLinks.size > 0 || [...slow.values()].some((factor) => factor > 1)) return false;
  if (members.every(isRunning)) return true;
  let isTolerated = false;
  guard(context, 'tolerates()', 'observer', () => (isTolerated = mayStayDown(context.protocol, context.state)));
  return isTolerated && !members.some(({ frozen }) => frozen);
}

const wakeAt = ({ world }: Context, us: number): number =>
  world.schedule(Math.max(0, Math.ceil(us) - world.nowUs), 'settle', null);

/** Call at the start, after an action, and after a waiting `drop` or `delay` has found its message. */
export function startSettling(context: Context): void {
  const { protocol, state, world } = context;
  if (protocol.eventually.length === 0) return;
  state.settling = undefined;
  if (!isHealed(context)) return;
  // A delayed message is a fault until it has arrived.
  const usualUs = microseconds(state.config.latency + state.config.jitter);
  let fromUs = world.nowUs;
  for (const { sentUs, dueUs } of state.network.inFlight.values())
    if (dueUs - sentUs > usualUs) fromUs = Math.max(fromUs, dueUs);
  const forUs = settleUsOf(context);
  state.settling = { fromUs, forUs, phase: 'early', seq: wakeAt(context, fromUs + forUs / 2), unmet: [], owed: [] };
}

/** Changes whenever a waiting `drop` or `delay` acts. */
export const waitingFaults = ({ network }: ProtocolState): number =>
  network.rules?.reduce((sum, { count }) => sum + count, 0) ?? 0;

/** Evaluates the properties on the running nodes. Returns the explanation of each that is false. */
export function observeLiveness(context: Context): Map<string, string> | undefined {
  const { protocol, state } = context;
  const { settling } = state;
  if (!settling) return undefined;
  const running = presentIn(state).filter(isRunning);
  const unmet = new Map<string, string>();
  for (const name of protocol.eventually) {
    const objection = state.violations.has(name) ? undefined : objectionOf(context, 'eventually', name, running);
    if (objection !== undefined) unmet.set(name, objection);
  }
  state.settling = { ...settling, unmet: [...unmet.keys()], owed: settling.owed.filter((name) => unmet.has(name)) };
  return unmet;
}

export function onSettle(context: Context, { seq }: Scheduled): void {
  const { state } = context;
  if (state.settling?.seq !== seq) return;
  const unmet = observeLiveness(context)!;
  const { fromUs, forUs, phase, owed } = state.settling;
  // The longest timer may have been set only since. A backoff grows forever, so the time is extended only once.
  const longerUs = phase === 'early' ? settleUsOf(context) : 0;
  if (longerUs > forUs) {
    const next = wakeAt(context, fromUs + longerUs / 2);
    state.settling = { ...state.settling, forUs: longerUs, phase: 'extended', seq: next };
  } else if (phase === 'late') {
    for (const name of owed) violate(context, name, unmet.get(name)!, forUs);
    state.settling = { ...state.settling, owed: [] };
  } else
    state.settling = {
      ...state.settling,
      phase: 'late',
      owed: [...unmet.keys()],
      seq: wakeAt(context, fromUs + forUs),
    };
}

/** Whether waiting longer could still violate a property. */
export const isSettling = ({ settling }: ProtocolState): boolean =>
  settling !== undefined && (settling.phase !== 'late' || settling.owed.length > 0);
