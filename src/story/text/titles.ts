import type { FirstPicture } from '../concept.ts';
import { scenarioOf } from '../settings/resolved-settings.ts';
import type { ValuesInMode } from '../settings/resolved-settings.ts';
import type { Translate } from './strings.ts';
import type { StringId } from '../../languages/words.ts';
import { ownText } from './strings.ts';

/** A diagram's heading, accessible name and description. `label` wins over titles in the author's content. */
export function titlesOf(
  concept: Pick<FirstPicture<object, unknown>, 'slug' | 'titles' | 'scenarios'>,
  settings: ValuesInMode,
  text: Translate,
): { readonly heading: string; readonly name: string; readonly description: string } {
  const figure = scenarioOf({ concept, settings })?.figure;
  const label = ownText(text, String(settings.values['label'])) || (figure ? text(figure.id as StringId) : '');
  const own = concept.titles?.(settings.values, text);
  const heading = label || own?.heading || text(`${concept.slug}.title` as StringId);
  return { heading, name: label || own?.name || heading, description: own?.description ?? '' };
}

/** `no-lost-write` → `No lost write`. */
export const guaranteeTitle = (name: string): string =>
  name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ');
