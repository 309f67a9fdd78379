/** Crashes one part at a time, and compares each run with one in which nothing crashes. */
import type { SystemConfig } from '../../../models/system/config.ts';
import { hasProbes, policyOf } from '../../../models/system/fleet/policy.ts';
import { sumOf } from '../../../models/system/measures/window.ts';
import { effectsOf } from './effects.ts';
import type { Effects } from './effects.ts';
import { observe, servingAt } from './observation.ts';
import type { Observation, Period } from './observation.ts';
import { advance, reachableParts, startTrial } from './trial.ts';
import type { TrialOptions, Trial } from './trial.ts';

export const crashMs = 1000;
/** Shared by all runs. A few seconds of CPU time. */
const eventBudget = 1_000_000;
/** A standby needs 2 s to take over, which must happen in the first half. */
const watchMs = { least: 1000, withStandby: 6000, usual: 10_000, most: 120_000 };
/** Target sample size per client group, in requests. */
const sample = 100;
/** How precisely a restart is timed, and when the run is checked for a recovery after it. */
const restartMs = { step: 100, from: 1000, until: 3000 };

export interface Restart {
  /** The time from the crash until the part serves again, in ms. */
  readonly after: number;
  /** Whether requests succeed again soon after that. Null if the restart comes too late to be simulated. */
  readonly recovers: boolean | null;
}

export interface Measurement extends Effects {
  /** The period that the counts cover. For a part that restarts, it covers the time in which the part is down. */
  readonly period: Period;
  /** Null if the part stays down. */
  readonly restart: Restart | null;
}

export interface CrashRuns {
  /** The second half of the time after the crash, when the system has reacted. */
  readonly period: Period;
  /** Keyed by part index. Null if no request can reach the part. */
  readonly effects: ReadonlyMap<number, Measurement | null>;
}

/** The longest time that probes need to notice a crash, among the parts that others would replace, in ms. */
function failoverMs({ nodes, links }: SystemConfig): number {
  const options = nodes.flatMap(({ steps, sends = [] }) =>
    [...steps.flatMap(({ choices }) => choices), ...sends].flat(),
  );
  const replaceable = options.flatMap(({ link, fallbacks }) => (fallbacks?.length ? nodes[links[link]!.to]! : []));
  const policies = replaceable.filter(hasProbes).map(policyOf);
  return Math.max(
    0,
    ...policies.map(({ healthIntervalUs, unhealthyAfter }) => (healthIntervalUs * unhealthyAfter) / 1000),
  );
}

/** Long enough to sample the least active clients, within the event budget. Each half is whole seconds if possible. */
function timeToWatch({ config, handled }: Trial, runs: number): number {
  const rates = config.nodes.map(({ rate, users, thinkUs }) => rate + (users * 1e6) / Math.max(thinkUs, 100_000));
  const wantedMs = Math.max(watchMs.usual, (2000 * sample) / Math.min(...rates.filter((rate) => rate > 0)));
  // One second is too short to measure the cost of requests in a sparse or slow system, so use a lower bound.
  const perSecond = Math.max(handled, 4 * sumOf(rates, (rate) => rate), 1);
  const ms = Math.min(wantedMs, watchMs.most, (1000 * eventBudget) / runs / perSecond);
  const leastMs = config.nodes.some(({ hasStandby }) => hasStandby) ? watchMs.withStandby : watchMs.least;
  // Probes must notice the crash in the first half too, or a part with a standby would look indispensable.
  const probedMs = Math.min(watchMs.most, 2000 * Math.ceil(failoverMs(config) / 1000));
  return Math.max(leastMs, probedMs, 2000 * Math.floor(ms / 2000));
}

/** Replays one run from the moment of the crash. */
class Replays {
  readonly #trial: Trial;
  readonly #start: ReturnType<Trial['snapshot']>;
  readonly #signal: AbortSignal | undefined;

  constructor(trial: Trial, signal: AbortSignal | undefined) {
    this.#trial = trial;
    this.#start = trial.snapshot();
    this.#signal = signal;
  }

  /** @param crashed - The part to crash, if any. */
  observe(period: Period, crashed?: number): Promise<Observation> {
    this.#rewind(crashed);
    return observe(this.#trial, period, this.#signal);
  }

  /** When a crashed part serves again, or null if it is still down at the given time. */
  async backAt(crashed: number, untilMs: number): Promise<number | null> {
    this.#rewind(crashed);
    for (let ms = crashMs + restartMs.step; ms <= untilMs; ms += restartMs.step) {
      await advance(this.#trial, ms, this.#signal);
      if (servingAt(this.#trial, crashed) > 0) return ms;
    }
    return null;
  }

  #rewind(crashed: number | undefined): void {
    this.#trial.restore(this.#start);
    if (crashed !== undefined) this.#trial.act({ action: 'crash', target: this.#trial.config.nodes[crashed]!.id });
  }
}

async function measure(
  config: SystemConfig,
  crashed: number,
  replays: Replays,
  usual: { readonly period: Period; readonly calm: Observation },
): Promise<Measurement> {
  const compare = async (period: Period): Promise<Effects> => {
    const calm = period === usual.period ? usual.calm : await replays.observe(period);
    return effectsOf({ config, crashed, calm, run: await replays.observe(period, crashed) });
  };
  const { restartUs, startupUs, autoscale } = policyOf(config.nodes[crashed]!);
  const mayReturn = restartUs < Infinity || autoscale !== 'off';
  const backMs = mayReturn ? await replays.backAt(crashed, usual.period.until) : null;
  if (backMs === null) {
    const after = Math.max((restartUs + startupUs) / 1000, usual.period.until - crashMs);
    const restart = restartUs < Infinity && autoscale === 'off' ? { after, recovers: null } : null;
    return { ...(await compare(usual.period)), period: usual.period, restart };
  }
  // The usual period would count the requests after the restart, and miss the outage.
  const until = Math.max(crashMs + 1, backMs - restartMs.step);
  const period = { from: (crashMs + until) / 2, until };
  const { pools } = await compare({ from: backMs + restartMs.from, until: backMs + restartMs.until });
  const recovers = pools.every(
    ({ outcome, failed }) => failed === 0 || ['unaffected', 'interrupted'].includes(outcome),
  );
  const restart = { after: backMs - crashMs, recovers };
  const whileDown = await compare(period);
  if (whileDown.pools.some(({ requests }) => requests > 0)) return { ...whileDown, period, restart };
  // No request ended while the part was down, perhaps because retries outlast the restart.
  const whole = { from: crashMs, until: backMs + restartMs.until };
  const overall = await compare(whole);
  return overall.pools.every(({ failed }) => failed === 0)
    ? { ...overall, period: whole, restart }
    : { ...whileDown, period, restart };
}

/** @param parts - The indexes of the parts to crash. The result for one part does not depend on the others. */
export async function runCrashes(
  config: SystemConfig,
  seed: string,
  parts: readonly number[],
  { onProgress, signal }: TrialOptions,
): Promise<CrashRuns> {
  const reachable = reachableParts(config);
  const trial = startTrial(config, seed);
  await advance(trial, crashMs, signal);
  const ms = timeToWatch(trial, Math.max(1, reachable.size));
  const period = { from: crashMs + ms / 2, until: crashMs + ms };
  const replays = new Replays(trial, signal);
  const calm = await replays.observe(period);
  const effects = new Map<number, Measurement | null>();
  for (const at of parts) {
    onProgress?.((effects.size + 1) / (parts.length + 1));
    effects.set(at, reachable.has(at) ? await measure(config, at, replays, { period, calm }) : null);
  }
  onProgress?.(1);
  return { period, effects };
}
