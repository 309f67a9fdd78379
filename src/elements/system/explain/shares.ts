/** Statistics for counts of requests, so that the text claims no more than its sample supports. */

export interface Sample {
  readonly requests: number;
  readonly failed: number;
}

export interface Percentage {
  /** `under` and `over` replace a share that would round to 0% or 100%. */
  readonly bound: 'about' | 'under' | 'over';
  readonly percent: number;
}

const steps = [1, 2, 5, 10, 25];
const bounds = [1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90];

/** The upper end of Wilson's 95% interval. */
function atMost(count: number, total: number): number {
  const percent = (100 * (count + 2 + 2 * Math.sqrt((count * (total - count)) / total + 1))) / (total + 4);
  return bounds.find((bound) => bound >= percent) ?? 99;
}

/** Rounds to a step of at least two standard errors. */
export function percentageOf(count: number, total: number): Percentage {
  const share = count / total;
  const margin = 200 * Math.sqrt((share * (1 - share)) / total);
  const step = steps.find((each) => each >= margin) ?? steps.at(-1)!;
  const percent = step * Math.round((100 * share) / step);
  if (percent === 0) return { bound: 'under', percent: atMost(count, total) };
  return percent === 100 ? { bound: 'over', percent: 100 - atMost(total - count, total) } : { bound: 'about', percent };
}

/** The calculated share has no sampling error, so it is the better estimate wherever the sample agrees with it. */
export function estimateOf(sample: Sample, calculated: number): number {
  const error = Math.sqrt((calculated * (1 - calculated)) / Math.max(1, sample.requests));
  return Math.abs(shareOf(sample) - calculated) <= 3.5 * error ? calculated : shareOf(sample);
}

export const shareOf = ({ failed, requests }: Sample): number => failed / Math.max(1, requests);

/** By how many standard errors the first sample's failure rate exceeds the second's. */
export function excessOf(sample: Sample, usual: Sample): number {
  const both = (sample.failed + usual.failed) / Math.max(1, sample.requests + usual.requests);
  const error = Math.sqrt(both * (1 - both) * (1 / Math.max(1, sample.requests) + 1 / Math.max(1, usual.requests)));
  return error > 0 ? (shareOf(sample) - shareOf(usual)) / error : 0;
}

/** Whether a count exceeds the one without a crash by more than chance would explain. */
export const exceeds = (count: number, usual: number): boolean => count > usual + 4 * Math.sqrt(usual);
