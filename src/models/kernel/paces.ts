import type { Scenario } from './scenario.ts';

/**
 * Opens a scenario at `openMs`, and plays each following stretch in a fixed time, however long its settings make it.
 *
 * @param after - The pace from the end of the last stretch.
 */
export function pacesThrough(
  openMs: number,
  stretches: readonly (readonly [untilMs: number, seconds: number])[],
  after: number,
): Required<Pick<Scenario, 'openMs' | 'paces'>> {
  const paces = [openMs, ...stretches.map(([untilMs]) => untilMs)].map((fromMs, at) => {
    const stretch = stretches[at];
    return { fromMs, pace: stretch ? (stretch[0] - fromMs) / stretch[1] : after };
  });
  return { openMs, paces };
}
