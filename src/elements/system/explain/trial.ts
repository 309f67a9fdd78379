/** A hidden run of a system without its story, which can be rewound to the moment of a crash. */
import { parseSeed } from '../../../models/kernel/fnv.ts';
import { Simulation } from '../../../models/kernel/simulation.ts';
import type { SystemConfig } from '../../../models/system/config.ts';
import { system } from '../../../models/system/model.ts';
import type { SystemState } from '../../../models/system/state.ts';
import { runInSlices } from '../../../story/run/slices.ts';

export interface TrialOptions {
  /** Called with the fraction of work completed, from 0 to 1. */
  readonly onProgress?: (share: number) => void;
  /** Stops the work, and rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

export type Trial = Simulation<SystemConfig, SystemState>;

export const startTrial = (config: SystemConfig, seed: string): Trial =>
  new Simulation({ model: system(), config, seed: parseSeed(seed) });

/** Events to run between time checks. */
const batch = 128;

/** Runs in short tasks, so that a page stays responsive. */
export async function advance(trial: Trial, untilMs: number, signal: AbortSignal | undefined): Promise<void> {
  const runOn = (ms: number, goesOn: (events: number) => boolean): boolean => {
    while (!trial.runTo(ms * 1000, batch)) if (!goesOn(batch)) return false;
    return true;
  };
  await runInSlices({ runOn }, untilMs, () => !signal?.aborted);
  signal?.throwIfAborted();
  trial.takeEvents();
}

/**
 * The parts that a request can reach.
 *
 * @param withSpares - Includes standbys and start-up dependencies, which get nothing while all is well.
 */
export function reachableParts({ nodes, links }: SystemConfig, withSpares = true): ReadonlySet<number> {
  const options = nodes.flatMap(({ steps, sends = [] }) =>
    [...steps.flatMap(({ choices }) => choices), ...sends].flat(),
  );
  const unused = new Set(options.flatMap(({ link, share }) => (share === 0 ? link : [])));
  for (const { link, share, fallbacks = [] } of options)
    for (const each of share === 0 ? [] : withSpares ? [link, ...fallbacks] : [link]) unused.delete(each);
  const parts = new Set(nodes.flatMap(({ rate, users }, at) => (rate + users > 0 ? at : [])));
  for (const at of parts)
    for (const [link, { from, to, kind, closesCycle }] of links.entries())
      if (from === at && (kind === 'startup' ? withSpares : !closesCycle && !unused.has(link))) parts.add(to);
  return parts;
}
