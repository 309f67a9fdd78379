/** Edits to a setting or an action, which keep the switch or the sliders that vary it working. */
import { parseDuration } from '../../models/kernel/grammar.ts';
import type { SettingSpec, SettingValue } from '../../models/kernel/settings.ts';
import type { Parameter } from '../../story/parameter.ts';
import { itemsIn, keyOf, readValue, scaledTo } from '../../story/run/parameters.ts';
import { labelsIn } from '../../story/slider/labels.ts';
import { remove, setAttribute } from '../post/edits.ts';
import type { Edit, Figure, Part, Post } from '../post/types.ts';

const time = { kind: 'duration', change: 'restart', fallback: 0, never: true } as const;
const textOf = ({ attributes }: Part, name: string): string => attributes.get(name) ?? '';

/** The sliders for a setting of the diagram, or of its action. Without a name, all those of the action. */
export function slidersOf({ children, controls }: Figure, name?: string, action?: Part): Part[] {
  const id = action ? textOf(action, 'id') || '#' : '';
  const has = (part: Part, key: string, value: string) => keyOf(textOf(part, key).replace(/^#/, '')) === keyOf(value);
  const all = [...new Set([...children, ...controls])].filter(({ tag }) => tag === 'ds-slider');
  return all.filter((part) => has(part, 'target', id) && (!name || has(part, 'name', name)));
}

/** Puts the `next` value among a slider's `values`, in the place of the `old` one. */
export function offering(post: Post, slider: Part, spec: SettingSpec, old: string, next: string): Edit[] {
  const items = itemsIn({ name: '', spec } as Parameter, textOf(slider, 'values'));
  const read = (text: string): SettingValue => readValue(spec, text) ?? NaN;
  const values = items.map(read);
  const wanted = read(next);
  const labels = labelsIn(textOf(slider, 'labels'));
  const offered = spec.kind === 'pair' ? scaledTo(wanted, values, spec.max) : values;
  if (values.length < 2 || Number.isNaN(wanted) || offered.includes(wanted)) return [];
  // The label of a switch names the keyword that it turns on. That of a radio button names its own.
  const isKeyword = spec.kind === 'enum';
  const at = isKeyword && labels.length === 0 ? 0 : Math.max(0, values.indexOf(read(old)));
  const replaced = (all: readonly string[]) => all.map((each, index) => (index === at ? next : each).trim());
  return [
    ...setAttribute(post, slider, 'values', replaced(items).join(/[\s,|]/.test(items.join('') + next) ? '; ' : ' ')),
    ...(isKeyword && labels.length > 0 ? setAttribute(post, slider, 'labels', replaced(labels).join('; ')) : []),
  ];
}

/** Returns edits, or the reason why the time cannot be used. */
export function moveAction(post: Post, figure: Figure, action: Part, typed: string): Edit[] | string {
  const sliders = slidersOf(figure, 'time', action);
  if (parseDuration(typed, { never: sliders.length > 0 }).fault) return `“${typed}” is not a time, such as 2s.`;
  const values = sliders.flatMap((each) => offering(post, each, time, textOf(action, 'time'), typed));
  return [...setAttribute(post, action, 'time', typed), ...values];
}

export const deleteAction = (post: Post, figure: Figure, action: Part): Edit[] =>
  [action, ...slidersOf(figure, undefined, action)].flatMap((part) => remove(post, part));
