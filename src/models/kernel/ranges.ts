/** Applies the ranges of a settings table to values that no attribute has checked, such as those of npm users. */
import { microseconds } from './grammar.ts';

interface Range {
  readonly min: number;
  readonly max: number;
}

export const within = (value: number, { min, max }: Range): number => Math.max(min, Math.min(max, value));

/** @param most - A lower maximum that depends on another setting. */
export const wholeWithin = (value: number, range: Range, most = Infinity): number =>
  within(Math.min(most, Math.trunc(value)), range);

/** A duration in µs, and no shorter than the setting allows. */
export const microsecondsFrom = (ms: number, { min }: Pick<Range, 'min'>): number => microseconds(ms, min * 1000);
