/** Selects readouts by the names that authors write. */
import type { Readouts } from '../../elements/chart/sampler.ts';
import type { Plain } from '../../models/kernel/model.ts';
import { keyFor } from '../../elements/script/held-values.ts';
import { entryOf, pathOf, rootFor } from '../../story/text/measures.ts';
import type { Measures, Unit } from '../../story/text/measures.ts';
import { withIds } from '../../story/text/node-ids.ts';
import type { DisplayNames } from '../../story/text/names.ts';

export interface ReadoutSelector {
  /** `*` matches any id. */
  readonly path: string;
  readonly entry: string;
  readonly unit: Unit;
}

/** Undefined if the name is not a readout. */
export function selectorOf(name: string, measures: Measures): ReadoutSelector | undefined {
  // Any word would pass for a script's participant.
  const all = measures[entryOf(`${name}.*`, measures) ?? ''] === 'text' ? [] : [`${name}.*`];
  const full = [name, ...all].find((each) => entryOf(each, measures));
  if (!full) return undefined;
  const entry = entryOf(full, measures)!;
  return { path: pathOf(full, entry).replace(/<\w+>/g, '*'), entry, unit: measures[entry]! };
}

/** The values that a path selects, by column name. Ids may be given as display names, and are printed that way. */
export function select(
  readouts: Readouts,
  { path, entry, unit }: ReadoutSelector,
  nameOf: DisplayNames,
): (readonly [string, Plain])[] {
  const parts = path.split('.');
  const pattern = entry.split('.');
  const plain = (text: string): string => text.toLowerCase().replace(/\s*(?:→|-?>)\s*/g, '>');
  const walk = (value: Plain | undefined, names: readonly string[]): (readonly [string, Plain])[] => {
    const part = parts[names.length];
    if (part === undefined) return [[names.join('.'), value ?? null]];
    const record = (typeof value === 'object' && value ? value : {}) as Readouts;
    if (!pattern[names.length]!.startsWith('<')) return walk(record[part], [...names, part]);
    if (unit === 'text') {
      const keys = Object.keys(record);
      if (names.length > 0)
        return (part === '*' ? keys : [keyFor(part, keys) ?? []].flat()).flatMap((key) =>
          walk(record[key], [...names, key]),
        );
      const ids = keys.filter((id) => /^n\d+$/.test(id));
      const { target } = withIds({ action: '', target: part.trim() }, ids, nameOf);
      return ids.filter((id) => part === '*' || id === target).flatMap((id) => walk(record[id], [nameOf(id)]));
    }
    return Object.keys(record)
      .filter((id) => ['*', id, nameOf(id), nameOf.written(id)].map(plain).includes(plain(part)))
      .flatMap((id) => walk(record[id], [...names, nameOf(id)]));
  };
  return walk(rootFor(entry, readouts), []);
}
