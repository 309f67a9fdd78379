/** Turns an attribute's grammar into the steps of a slider, and into a hint. */
import { durationText } from '../manifest.ts';
import type { Grammar } from '../manifest.ts';

/** Round steps from `min` to `max`: evenly spaced up to a span of 100, otherwise growing. Empty if there is no range. */
export function stepsOf({ kind, min = 0, max = kind === 'share' ? 1 : Infinity }: Grammar): number[] {
  const span = max - min;
  if (!['integer', 'number', 'share'].includes(kind) || !(span > 0 && span < Infinity)) return [];
  const unit = kind === 'integer' ? 1 : 10 ** Math.floor(Math.log10(span / 20));
  const even = span / unit > 100 ? unit * 2 : unit;
  const steps = [];
  for (let at = min; at < max && steps.length < 400;) {
    steps.push(at);
    const size = span > 100 ? 10 ** (Math.floor(Math.log10(Math.max(1, at))) - 1) * (at < 20 ? 1 : 5) : even;
    const step = kind === 'integer' ? Math.max(1, Math.round(size)) : size;
    at = Number(((Math.floor(at / step + 1e-9) + 1) * step).toPrecision(12));
  }
  return [...steps, max];
}

/** The index of the step that is nearest to an attribute's text. */
export function nearestStep(steps: readonly number[], text: string): number {
  const value = (Number.parseFloat(text) || 0) / (text.includes('%') ? 100 : 1);
  const distances = steps.map((step) => Math.abs(step - value));
  return distances.indexOf(Math.min(...distances));
}

/** How to write a value. Empty if the control or the description already shows that. */
export function hintOf({ kind, min = 0, max, never, end, words }: Grammar, description: string): string {
  const hasRange = max !== undefined && !/\d ?[a-z]*–\d/.test(description);
  const times = hasRange ? ` (${durationText(min)}–${durationText(max)})` : '';
  const numbers = hasRange ? `From ${min} to ${max}.` : '';
  const hints: Partial<Record<Grammar['kind'], string>> = {
    integer: numbers,
    number: numbers,
    share: 'A percentage also works.',
    duration: `A time such as 150ms or 2s${times}${never ? ', or never' : end ? ', or end' : ''}.`,
    pair: `Two times, such as 150ms 300ms${times}.`,
    groups: 'Nodes with | between the sides, such as n1 n2 | n3.',
    list: words ? `Any of: ${words.join(', ')}.` : 'Separate items with commas.',
  };
  return hints[kind] ?? '';
}
