/** Whether a diagram is a figure, and where its story opens and ends. */
import type { Told } from '../../models/kernel/scenario.ts';
import type { Caption, TimedChildren } from '../markup/timed-children.ts';
import type { Scripted } from '../scripted.ts';
import { hasAutoPace, scenarioOf } from '../settings/resolved-settings.ts';
import type { ResolvedSettings } from '../settings/resolved-settings.ts';
import { hasWaits, placedChildren } from '../markup/placed-children.ts';
import { endAfter, startOf, storyCaptions } from '../text/story-captions.ts';
import { onClock } from '../run/timing.ts';
import type { Timing } from '../run/timing.ts';
import { askedTime, opensAtEnd } from '../settings/time.ts';

export interface FigureMarkup {
  readonly concept: Told & {
    readonly settings?: object;
    readonly scripted?: Pick<Scripted<never>, 'endMs' | 'hasState'> | undefined;
  };
  readonly settings: ResolvedSettings;
  readonly children: TimedChildren;
}

type Tag = Omit<FigureMarkup, 'children'>;

/** In simulated ms. `endMs` may be Infinity. */
export interface Span {
  readonly openMs: number;
  readonly endMs: number;
}

/** The built-in figure that `scenario` names, unless reading steps or a challenge tell its run. */
export const namedFigure = (tag: Tag) => scenarioOf(tag)?.figure;

/** Whether its captions set the pace. */
export const isFigure = ({ settings }: Pick<Tag, 'settings'>): boolean => settings.mode === 'figure';

/** Whether `auto-pace` has only the author's captions to go by, because the story has no end of its own. */
const isAuthorPaced = (tag: Tag): boolean => isFigure(tag) && (scenarioOf(tag)?.endMs ?? Infinity) === Infinity;

/** The story's captions, with the author's in between. */
export function captionsOf(markup: FigureMarkup): readonly Caption[] {
  if (!isAuthorPaced(markup)) return storyCaptions(scenarioOf(markup), markup.children);

  // The end of a script depends on the branches that a reader picks, and nothing follows it.
  const lastMs = markup.concept.scripted ? Infinity : storySpan(markup)!.endMs;
  return storyCaptions(undefined, markup.children).map((note) =>
    note.untilMs < Infinity || note.when !== undefined || note.fromMs > lastMs ? note : { ...note, lastMs },
  );
}

/** The diagram with its children at the times of a run, or without `timing`, as written. */
export const placed = ({ concept, settings, children }: FigureMarkup, timing?: Timing): FigureMarkup => ({
  concept,
  settings,
  children: placedChildren(children, timing),
});

/** `time` or `until` on the clock. With `auto-pace` they follow the story's waits. */
export function writtenTime(markup: FigureMarkup, name: 'time' | 'until'): number | undefined {
  const { settings, children } = markup;
  if (settings.textOf(name) === null || (name === 'time' && opensAtEnd(settings))) return undefined;
  return onClock(Number(settings.get(name)), hasAutoPace(markup) ? children.timing?.own : []);
}

/** A story without an end of its own, which its author's captions pace. */
function pacedSpan(markup: FigureMarkup, lastMs: number): Span {
  const { concept, settings, children } = markup;
  const captioned = children.notes.map(({ fromMs }) => fromMs);
  const scriptMs = concept.scripted?.endMs(settings.values, children.actions);
  return {
    openMs: Math.min(onClock(askedTime(settings) ?? 0, children.timing?.own), ...captioned),
    endMs: writtenTime(markup, 'until') ?? scriptMs ?? (hasWaits(children) ? Math.max(0, lastMs) : Infinity),
  };
}

/**
 * What the captions of a story cover. `time` and `until` only select a part of a built-in one, so that they do not
 * change its pace. Null for a diagram that does not explain itself.
 */
export function storySpan(markup: FigureMarkup): Span | null {
  if (markup.settings.mode === 'plain') return null;

  const { actions, notes, waits = [], timing: { own, builtIn } = {} } = markup.children;
  const { openMs = 0, endMs, notes: told = [] } = scenarioOf(markup) ?? {};
  const acted = actions.map(({ timeMs }) => timeMs);
  const lastMs = Math.max(
    ...acted,
    ...notes.map(({ fromMs }) => fromMs),
    ...waits.map(({ timeMs }) => onClock(timeMs, own)),
  );
  if (isAuthorPaced(markup)) return pacedSpan(markup, lastMs);
  if (endMs === undefined) return null;

  // A note that rewords the first caption does not move the opening.
  const early = notes.map((note) => startOf(note, told, endMs)).filter((ms) => ms < (told[0]?.fromMs ?? 0));
  return {
    openMs: Math.min(onClock(openMs, builtIn), ...acted, ...early),
    endMs: endAfter(onClock(endMs, builtIn), lastMs, endMs - openMs),
  };
}

/** The part of `storySpan` that plays, and that Replay repeats. */
export function playedSpan(markup: FigureMarkup): Span | null {
  const span = storySpan(markup);
  if (!span) return null;
  const endMs = writtenTime(markup, 'until') ?? span.endMs;
  return { openMs: [writtenTime(markup, 'time') ?? endMs, span.openMs].find((ms) => ms < endMs) ?? 0, endMs };
}

/** How long the diagram that this one follows has to play for it. 0 if it has no story of its own to finish. */
export const lastMsOf = (span: Span | null, { actions, notes }: TimedChildren, endMs: number): number =>
  span?.endMs ?? (actions.length + notes.length > 0 ? endMs : 0);

/** What a figure's chart or sequence diagram covers. A later `time` keeps the causes before it. Undefined without an end. */
export function stripSpan(markup: FigureMarkup, played: Span | null): Span | undefined {
  if (!played || played.openMs >= played.endMs || played.endMs === Infinity) return undefined;
  return { openMs: Math.min(played.openMs, storySpan(markup)!.openMs), endMs: played.endMs };
}
