import type { Story } from '../../../story/story.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { systemOf } from '../description.ts';
import type { ParsedSystem } from '../description.ts';
import type { Id } from '../system.types.ts';

/** A story's system, with the translator and names used to describe it. */
export interface Subject extends ParsedSystem {
  readonly seed: string;
  readonly text: Translate<Id>;
  /** No two parts have the same name. */
  readonly nameOf: (id: string) => string;
}

/** Drops the remark in `Commands - start, stop, help`, which would run into a list of names, unless it is needed. */
function shortened(labels: readonly string[]): readonly string[] {
  const heads = labels.map((label) => /^(.{3,}?)(?: [-–—] \S+\s|: .*,|[,:;]$)/.exec(label)?.[1] ?? label);
  return heads.map((head, at) => (heads.indexOf(head) === heads.lastIndexOf(head) ? head : labels[at]!));
}

/** In a picture, its place tells a part from its namesakes. In a sentence, its zone does, or else its id. */
function distinctNames({ config, source }: ParsedSystem, labelOf: (id: string) => string): ReadonlyMap<string, string> {
  const zoneNamed = (name: string | undefined) => source.chart?.zones.find((zone) => zone.name === name);
  const placesOf = (zones: readonly string[]): readonly string[] => {
    const titles = [];
    for (let zone = zoneNamed(zones[0]); zone; zone = zoneNamed(zone.parent)) titles.push(zone.title.split('\n')[0]!);
    return titles.length > 0 ? titles : [zones.join(' ')];
  };
  const labels = shortened(config.nodes.map(({ id }) => labelOf(id)));
  const parts = config.nodes.map(({ id, zones }, at) => ({ id, label: labels[at]!, places: placesOf(zones) }));
  return new Map(
    parts.map(({ id, label, places }) => {
      const others = parts.filter((other) => other.id !== id && other.label === label);
      const place = places.find((each) => each !== '' && !others.some((other) => other.places.includes(each)));
      const isTaken = parts.some((other) => other.label === `${label} (${place})`);
      return [id, others.length === 0 ? label : `${label} (${place === undefined || isTaken ? id : place})`];
    }),
  );
}

export function subjectOf({ recipe, text, nameOf }: Story): Subject {
  const system = systemOf(recipe.settings);
  // Names depend only on the configuration, so no run is needed.
  const names = distinctNames(system, (id) => nameOf(id, { config: system.config }));
  return { ...system, seed: recipe.seed, text, nameOf: (id) => names.get(id) ?? id };
}
