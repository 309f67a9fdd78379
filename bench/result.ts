/** A benchmark result. Each benchmark exports `results()`; `npm run bench` prints them and asserts nothing. */

export interface Result {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The target, in the same unit. */
  readonly goal?: number;
  /** Which direction is better. Defaults to `less`. */
  readonly better?: 'more' | 'less';
}

export type Results = () => Result[] | Promise<Result[]>;

const { process: node } = globalThis as unknown as { process: { cpuUsage: () => { user: number; system: number } } };
/** CPU time used by this process, so other load on the machine does not count. */
export const processorMs = (): number => {
  const { user, system } = node.cpuUsage();
  return (user + system) / 1000;
};

/** Median wall time of `runs` calls in ms, after one warm-up call. */
export function median(runs: number, body: () => void): number {
  body();
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    const from = performance.now();
    body();
    times.push(performance.now() - from);
  }
  return times.sort((a, b) => a - b)[runs >> 1] ?? NaN;
}
