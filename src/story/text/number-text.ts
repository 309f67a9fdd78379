/** Formats the number of a readout in its unit. */
import { formatDecimal } from './decimal.ts';
import type { Unit } from './measures.ts';

/** A share close to 0 or 1 gets enough decimals to distinguish it from 0% or 100%. */
function decimalsOf(share: number): number {
  const rest = Math.min(share, 1 - share);
  return rest > 0 && rest < 0.1 ? Math.min(4, Math.ceil(-Math.log10(rest)) - 1) : 0;
}

/** The number of decimals that makes at least three significant digits. */
const threeDigits = (value: number): number => (value >= 100 ? 0 : value >= 10 ? 1 : 2);

function timeOf(ms: number, tag: string): string {
  const [unit, one] = ms < 1000 ? ['ms', 1] : ms < 60_000 ? ['s', 1000] : ['min', 60_000];
  const value = ms / one;
  const most = ms < 1000 ? Number(ms < 10) : threeDigits(value);
  return `${formatDecimal(value, tag, { most })}\u202f${unit}`;
}

export function numberOf(value: number, unit: Unit, tag: string): string {
  if (unit === 'ms') return timeOf(value, tag);
  if (unit === 'share') return formatDecimal(value, tag, { most: decimalsOf(value), isPercent: true });
  return formatDecimal(value, tag, { most: unit === 'count' ? 0 : threeDigits(value) });
}

/** The number that a readout shows, for a label that must agree with it. A share becomes a percentage. */
export const shownNumber = (value: number, unit: 'share' | 'per-second' = 'per-second'): number =>
  Number(numberOf(value, unit, 'en').replace(/[,%]/g, ''));
