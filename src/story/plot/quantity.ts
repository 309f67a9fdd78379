/** Numbers with their units, in the reader's language. */
import { formatDecimal } from '../text/decimal.ts';
import type { Unit } from '../text/measures.ts';

/** At most `decimals` decimals, without trailing zeros. */
export const plainNumber = (value: number, tag: string, decimals = 6): string =>
  formatDecimal(value, tag, { most: decimals });

/** The unit for displaying a duration, and its length in ms. */
export const timeUnit = (ms: number): readonly [string, number] =>
  ms < 1000 ? ['ms', 1] : ms < 600_000 ? ['s', 1000] : ms < 36_000_000 ? ['min', 60_000] : ['h', 3_600_000];

/** A measured value, rounded for display. A share reads 0% or 100% only if it is exactly that. */
export function measuredText(value: number, unit: Unit, tag: string): string {
  if (unit === 'share') {
    const rest = Math.min(value, 1 - value);
    const decimals = rest > 0 && rest < 0.01 ? Math.min(6, Math.ceil(-Math.log10(rest)) - 2) : 0;
    return formatDecimal(value, tag, { most: decimals, isPercent: true });
  }
  if (unit !== 'ms') return plainNumber(value, tag, value >= 10 ? 0 : unit === 'ratio' || value < 1 ? 2 : 1);
  const [name, size] = timeUnit(value);
  return `${plainNumber(value / size, tag, value < 1 ? 2 : value < 10 || size > 1 ? 1 : 0)}\u202f${name}`;
}

/** A setting or a tick, which is not rounded. Durations take the unit that suits `scale`. */
export function exactText(value: number, unit: Unit, tag: string, scale = value): string {
  if (value === Infinity) return '∞';
  if (unit === 'share') return formatDecimal(value, tag, { most: 4, isPercent: true });
  if (unit !== 'ms') return plainNumber(value, tag);
  const [name, size] = timeUnit(scale);
  return `${plainNumber(value / size, tag, 3)}\u202f${name}`;
}
