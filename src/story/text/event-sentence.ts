/** Describes an event with the string `<slug>.say.<key>`, filled with node names and the event's data. */
import type { ModelEvent, Plain } from '../../models/kernel/model.ts';
import type { EventSpec } from '../concept.ts';
import type { KeyIn, SharedId } from '../../languages/words.ts';
import { allOf } from './lists.ts';
import { keyName, valueName } from './node-names.ts';
import type { Translate } from './strings.ts';
import type { DisplayNames } from './names.ts';

export type EventSentence<Id extends string> = NonNullable<EventSpec<unknown, string, Id>['say']>;

/** The specs of a concept's own events, by type. */
export type EventTable<Own> = Own extends { events: ReadonlyMap<string, infer Spec> } ? Record<string, Spec> : never;

type SlugIn<Id> = Id extends `${infer Slug}.say.${string}` ? Slug : never;

/** The keys of a concept's own `<slug>.say.<key>` strings. */
type SayKey<Id> = KeyIn<Id, `${SlugIn<Exclude<Id, SharedId>>}.say.`>;

/** The event to describe, and the functions for naming things in it. */
export interface SentenceContext<Id extends string> {
  readonly event: ModelEvent;
  readonly text: Translate<Id>;
  readonly name: DisplayNames;
}

type Values = { readonly [field: string]: string | number };

/** Concept-specific additions to the shared formatting. */
export interface SentenceOptions<Id extends string> {
  /** Translates a string in the event's data. Return undefined to keep it unchanged. */
  readonly word?: (field: string, value: string, telling: SentenceContext<Id>) => string | undefined;
  /** Values that add to or override the event's. */
  readonly more?: (telling: SentenceContext<Id>) => Values | undefined;
}

/** The `groups` (`n1,n2|n3`) or `link` (`n1-n2`, `n1>n2`) of an event, in words, because speech skips the symbols. */
function sidesOf({ type, data }: ModelEvent, name: DisplayNames, text: Translate): string {
  const { groups, link } = data;
  if (typeof link === 'string') {
    const isOneWay = link.includes('>');
    const names = link.split(isOneWay ? '>' : '-').map((id) => name(id));
    const ends = { side: names[0]!, other: names[1] ?? '', count: 1 };
    if (isOneWay) return text(type === 'fault.cut' ? 'fault.sides.one-way' : 'fault.link.one-way', ends);
    // Names can contain hyphens too, and then the ends are unknown.
    return type === 'fault.cut' && names.length === 2 ? text('fault.sides.two', ends) : names.join('-');
  }
  if (typeof groups !== 'string') return '';
  const ids = groups
    .split('|')
    .filter(Boolean)
    .map((side) => side.split(','));
  const sides = ids.map((side) =>
    allOf(
      side.map((id) => name(id)),
      text,
    ),
  );
  const [side = '', other] = sides;
  if (other === undefined) return text('fault.sides.one', { side });
  if (sides.length > 2) return text('fault.sides.many', { groups: sides.join('; ') });
  return text('fault.sides.two', { side, other, count: ids[0]!.length });
}

/** Formats a list, with ids as names. A dash if it is empty. */
function listOf(items: readonly Plain[], name: DisplayNames, comma: string): string {
  const item = (each: Plain): string =>
    typeof each === 'string'
      ? name(each)
      : typeof each === 'object' && each !== null && 'value' in each
        ? valueName(name, String(each['value']))
        : String(each);
  return items.map(item).join(comma) || '–';
}

/** Creates a concept's `say` factory, which takes a string key or a function that picks one. */
export function eventSentences<Id extends string, Key extends string = SayKey<Id>>(
  slug: SlugIn<Id>,
  { word, more }: SentenceOptions<Id> = {},
): (key: Key | ((event: ModelEvent) => Key)) => EventSentence<Id> {
  return (key) => (event, text, name) => {
    const telling: SentenceContext<Id> = { event, text, name };
    const { node, peer, data } = event;
    const values: { [field: string]: string | number } = {
      node: node === undefined ? '' : name(node),
      peer: peer === undefined ? '' : name(peer),
      sides: sidesOf(event, name, text as Translate),
    };
    for (const [field, value] of Object.entries(data)) {
      if (typeof value === 'number')
        values[field] = field === 'factor' ? Math.round(value * 100) / 100 : Math.round(value);
      else if (typeof value === 'string')
        values[field] =
          word?.(field, value, telling) ?? (/^(?:key|command|path)$/.test(field) ? keyName(name, value) : value);
      else if (Array.isArray(value)) values[field] = listOf(value as readonly Plain[], name, text.comma);
    }
    return text(`${slug}.say.${typeof key === 'string' ? key : key(event)}` as Id, { ...values, ...more?.(telling) });
  };
}
