/** Finds out who tells a diagram's story, from the page around it. */
import { impliesPicture } from '../picture/layers.ts';
import type { Settings } from '../settings/settings.ts';
import type { MarkupElement } from './element.ts';
import { idOfDiagram, meansAnother, referrersTo } from './find-diagram.ts';

/**
 * - `page`: reading steps, a challenge or a recording decide the diagram's times, so it cannot be a figure.
 * - `author`: times, claims or text are written for one particular run.
 * - `library`: nothing depends on the run, so the library may choose what it plays, and at what pace.
 */
export type Teller = 'page' | 'author' | 'library';

const guides = '[data-ds-for]:not([data-ds]),ds-challenge,[data-ds=challenge i]';
const storyChildren = ['at', 'note', 'value', 'chart', 'sequence'].map((name) => `ds-${name},[data-ds=${name} i]`);

/** A note with any of these has a time or waits for one, or was meant to have one. */
export const timeFields = ['time', 'when', 'at', 'from', 'start', 'begin', 'after'];

/** Whether the diagram has a note without a time, which captions its ending. */
export const hasEndingNote = (diagram: MarkupElement): boolean =>
  [...diagram.querySelectorAll('ds-note,[data-ds=note i]')].some((note) =>
    [...note.attributes].every(({ name }) => !timeFields.includes(name.replace(/^data-(?:ds-)?/, ''))),
  );

type Written = Pick<Settings, 'textOf' | 'get' | 'values'>;

const hasAny = (settings: Written, ...names: string[]): boolean =>
  names.some((name) => settings.textOf(name) !== null && settings.get(name) !== '');

const picksView = (diagram: MarkupElement, settings: Written): boolean =>
  hasAny(settings, 'time', 'until') ||
  (hasAny(settings, 'hide', 'follow') && !hasAny(settings, 'picture') && impliesPicture(settings.values)) ||
  // The links of an overview need its islands.
  diagram.querySelector('[data-ds-island]') !== null;

/** @param before - The teller so far, if the diagram is open. Then `time` only seeks, and `hide` only hides. */
export function tellerOf(diagram: MarkupElement, settings: Written, before?: Teller): Teller {
  const referrers = referrersTo(diagram, idOfDiagram(diagram)).filter((other) => !meansAnother(other, diagram));
  if (hasAny(settings, 'src') || referrers.some((other) => other.matches(guides))) return 'page';
  const hasStory =
    hasAny(settings, 'expect', 'sync') || referrers.length > 0 || diagram.querySelector(storyChildren.join());
  return hasStory || (before ? before !== 'library' : picksView(diagram, settings)) ? 'author' : 'library';
}
