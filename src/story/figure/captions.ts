/** The captions of a figure: those of the scenario that it names, with the author's in between. */
import type { Moment } from '../concept.ts';
import type { StringId } from '../../languages/words.ts';
import type { Caption } from '../markup/timed-children.ts';
import { lastMerged } from '../text/choose-caption.ts';
import { undoubled } from '../text/doubled.ts';
import type { Conditions } from './conditions.ts';
import { namedFigure } from './span.ts';
import type { FigureMarkup } from './span.ts';
import { movedNote } from '../run/timing.ts';

/** By time. The text of a built-in one is its string id. */
export function figureCaptions(markup: FigureMarkup): readonly Caption[] {
  const builtIn = (namedFigure(markup)?.captions ?? []).map((caption): Caption =>
    movedNote(
      {
        untilMs: Infinity,
        look: '',
        ...caption,
        builtIn: true,
      },
      markup.children.timing?.builtIn,
    ),
  );
  const own = markup.children.notes.map((note) => ({ look: '', ...note }));
  return [...builtIn, ...own].sort((a, b) => a.fromMs - b.fromMs);
}

/**
 * The index of the last caption that applies, or -1.
 *
 * @param first - The captions before this one have been replaced for good.
 */
export function captionIndex<State>(
  captions: readonly Caption[],
  conditions: Conditions<State>,
  moment: Moment<State>,
  first = 0,
): number {
  return lastMerged(captions, moment, ({ when }) => conditions.hold(when, moment), first);
}

/** Clients have ids and names, but are not among the nodes. */
export const isNameable = (id: string, nodes: readonly string[]): boolean => nodes.includes(id) || /^c\d$/.test(id);

/** In the reader's language, with the name of each node in place of `{id}`. Other braces stay. */
export function captionText(
  { text, builtIn }: Caption,
  moment: Pick<Moment<unknown>, 'text' | 'name'>,
  nodes: readonly string[],
): string {
  // A caption that is copied from a figure and unchanged still follows `names`.
  const key = builtIn ? text : moment.text.wording?.idOf(text, moment.text.words);
  if (key) return moment.text(key as StringId, new Proxy({}, { get: (_, id: string) => moment.name(id) }));
  const names = new Proxy({}, { get: (_, id: string) => nodes.includes(id) && moment.name(id) });
  return undoubled(text, names, (noun) => noun).replace(/\{([\w-]+)\}/g, (written, id: string) =>
    isNameable(id, nodes) ? moment.name(id) : written,
  );
}
