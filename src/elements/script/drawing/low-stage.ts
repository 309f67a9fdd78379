/**
 * Lays out tiers on a stage that is too low for them. The text keeps its size. The bodies shrink first. Then the name of
 * the block goes, then the kept arrows, and last the participants that the step is not about. In px.
 */
import { assignmentsAt, holdingsAfter } from '../../../models/script/holdings.ts';
import { rowOf } from '../../../models/script/model.ts';
import type { ScriptState } from '../../../models/script/model.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { ScriptMoment } from '../script.types.ts';
import { captionAreaFor } from './caption-area.ts';
import type { CaptionArea } from './caption-area.ts';
import { cached } from './layout-cache.ts';
import { arrowsAt } from './links.ts';
import { captionWidthIn } from './question-panel.ts';
import { branchOf, fits, heightBelow, contentsByBranch } from './tiered-layout.ts';
import type { TieredLayout } from './tiered-layout.ts';
import { squeezeTiers } from './tiers/fit.ts';
import type { BranchContents } from './tiers/fit.ts';

/** The participants that a step is about, from the most important to the least. */
interface Focus {
  /** The two ends of its message or note. */
  readonly ends: readonly number[];
  /** Those ends, and the participants whose values it sets. */
  readonly involved: readonly number[];
  /** All the others. Those whose values changed last come first. */
  readonly others: readonly number[];
}

/** A step without a message or note has the focus of the latest that has one, or else of the first. */
export function focusOf({ script, path, step }: ScriptState): Focus {
  const latestFirst = [...path.slice(0, step).reverse(), ...path];
  const at = latestFirst.find((each) => 'from' in (script.rows[each] ?? {})) ?? -1;
  const row = script.rows[at];
  const ends = row && 'from' in row ? [row.from, row.to] : [0];
  const involved = [...ends, ...assignmentsAt(script, at).map(({ owner }) => owner)];

  const holders = [...holdingsAfter(script, path, step)].sort((a, b) => b.step - a.step).map(({ owner }) => owner);
  const everyone = new Set([...holders, ...script.participants.keys()]);
  return { ends, involved, others: [...everyone].filter((each) => !involved.includes(each)) };
}

function squeeze(contents: BranchContents, captionArea: CaptionArea, { width, height }: Size): TieredLayout {
  const fitted = squeezeTiers(contents, width, heightBelow(captionArea, height));
  return { ...fitted, ...captionArea, width, height: fitted.plan.height };
}

const withOnly = (contents: BranchContents, participants: readonly number[]): BranchContents => ({
  ...contents,
  cast: contents.cast.filter((each) => participants.includes(each)),
});

/** Has room only for this step's caption, and none for the frames of boxes. A note may even lose its second end. */
function lastResort(moment: ScriptMoment, contents: BranchContents, room: Size): TieredLayout {
  const row = rowOf(moment.state);
  const captionArea = captionAreaFor(moment, [row], captionWidthIn(room.width), true);
  const unframed = { ...contents, script: { ...contents.script, boxes: [] } };

  const layout = squeeze(unframed, captionArea, room);
  if (fits(layout, room) || row?.kind === 'message') return layout;
  return squeeze({ ...unframed, cast: unframed.cast.slice(0, 1) }, captionArea, room);
}

/** The tiers of a single step, with its own arrows and as many participants as fit. */
function closeUp(moment: ScriptMoment, whole: BranchContents, captionArea: CaptionArea, room: Size): TieredLayout {
  const arrows = arrowsAt(moment.state, whole.linksAt(0)).map(({ link }) => link);
  const arrowsAndCuts = whole.linksAt(0).filter((link) => !link.message || arrows.includes(link));
  const contents = { ...whole, linksAt: () => arrowsAndCuts };

  const { ends, involved, others } = focusOf(moment.state);
  const arrowEnds = arrows.flatMap(({ from, to }) => [from, to]);
  const castsToTry = [
    [...arrowEnds, ...involved, ...others.slice(0, 3)],
    [...arrowEnds, ...involved],
    [...involved, ...others.slice(0, 2)],
    [...involved, ...others.slice(0, 1)],
    involved,
    ends,
  ];
  for (const cast of castsToTry) {
    const layout = squeeze(withOnly(contents, cast), captionArea, room);
    if (fits(layout, room)) return layout;
  }
  return lastResort(moment, withOnly(contents, ends), room);
}

export function lowLayoutOf(moment: ScriptMoment, room: Size): TieredLayout {
  const { script, picks, step } = moment.state;
  const branch = branchOf(moment);
  const contents = contentsByBranch(moment)[branch]!;
  const inputs = [room.width, room.height, branch];
  const captionArea = (omitsContext: boolean): CaptionArea =>
    captionAreaFor(moment, script.rows, captionWidthIn(room.width), omitsContext);

  // The name of the block is worth less than a second label on a track.
  const withContext = cached(moment, ['low', ...inputs], () => squeeze(contents, captionArea(false), room));
  if (fits(withContext, room) && withContext.depth > 1) return withContext;

  const withoutContext = cached(moment, ['lower', ...inputs], () => squeeze(contents, captionArea(true), room));
  if (fits(withoutContext, room)) return withoutContext;

  return cached(moment, ['close-up', ...inputs, step, JSON.stringify(picks)], () => ({
    ...closeUp(moment, contents, captionArea(true), room),
    castSize: contents.cast.length,
  }));
}
