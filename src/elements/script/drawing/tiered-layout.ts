/**
 * Lays a script out in tiers, on a stage that can be as tall as they need. In px.
 *
 *     ┌───────────────────────────┐ ┬
 *     │ CHART_MARGIN.top          │ │
 *     │ the caption area          │ │  stageHeightOf()
 *     │ the tiers, from y = 0     │ │
 *     │ CHART_MARGIN.bottom       │ │
 *     └───────────────────────────┘ ┴
 */
import { onlyAlt, optionsOf, pathOf, takenIn } from '../../../models/script/path.ts';
import type { Block, Row } from '../../../models/script/script.ts';
import { CHART_MARGIN } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { captionAreaFor } from './caption-area.ts';
import type { CaptionArea } from './caption-area.ts';
import { profilesOf } from './cards/profile.ts';
import { cached, namesOf } from './layout-cache.ts';
import { linksOf } from './links.ts';
import type { Link } from './links.ts';
import { runsOf } from './packing.ts';
import { captionWidthIn } from './question-panel.ts';
import { fitTiers, phoneWidth, tallestPlan } from './tiers/fit.ts';
import type { BranchContents, Fitted } from './tiers/fit.ts';
import { castOn } from './tiers/branch-cast.ts';

/** Its height is that of the tallest branch, so that the figure keeps its height when the reader switches. */
export type TieredLayout = Fitted & CaptionArea & Size;

type Heights = Pick<TieredLayout, 'height' | 'captionHeight'>;

/** The stage's height to aim for. On a phone, the figure then takes 620 px with its heading and controls. */
const wantedHeight = { phone: 490, wide: 540 };
/** A switch with more branches than this has one plan for all of them, which bounds the work. */
const mostPlans = 8;

export const stageHeightOf = ({ height, captionHeight }: Heights): number =>
  height + captionHeight + CHART_MARGIN.top + CHART_MARGIN.bottom;

/** The height that a stage has left for the tiers. */
export const heightBelow = ({ captionHeight }: CaptionArea, stageHeight: number): number =>
  stageHeight - stageHeightOf({ height: 0, captionHeight });

/** Allows for the rounding of the stage's height. */
export const fits = (layout: Heights, stage: Size): boolean => stageHeightOf(layout) <= stage.height + 0.5;

/** The block of a figure's switch. The switch replays the story, so each branch can have a plan of its own. */
function switchedBlock({ state, settings }: ScriptMoment): Block | undefined {
  const block = hasSwitch(settings) ? onlyAlt(state.script)?.block : undefined;
  return block && block.branches.length <= mostPlans ? block : undefined;
}

/** What a plan needs room for: these participants, and the values and links of the rows that can play. */
function contentsOf(moment: ScriptMoment, cast: readonly number[], plays: (row: Row) => boolean): BranchContents {
  const { script } = moment.state;
  const linksByDepth: Link[][] = [];
  return {
    script,
    cast,
    profiles: profilesOf(script, plays, namesOf(moment), moment.text),
    linksAt: (depth) => (linksByDepth[depth] ??= linksOf(script, plays, moment.text, depth)),
  };
}

/** The contents for each position of the switch, or else those of the whole script. */
export function contentsByBranch(moment: ScriptMoment): BranchContents[] {
  return cached(moment, ['contents'], () => {
    const { script } = moment.state;
    const block = switchedBlock(moment);
    if (!block) return [contentsOf(moment, [...script.participants.keys()], () => true)];

    return optionsOf(block).map((option) => {
      const path = pathOf(script, { [block.branches[0]!]: option });
      const isOtherBranch = (branch: number): boolean => branch !== option && block.branches.includes(branch);
      return contentsOf(moment, castOn(script, path), (row) => !row.within.some(isOtherBranch));
    });
  });
}

/** The index of the branch that plays now. */
export function branchOf(moment: ScriptMoment): number {
  const block = switchedBlock(moment);
  return block ? optionsOf(block).indexOf(takenIn(block, moment.state.picks)) : 0;
}

/** The layout of each branch, in this width. */
export function tieredLayoutsOf(moment: ScriptMoment, width: number): readonly TieredLayout[] {
  return cached(moment, ['tiers', width], () => {
    const captionArea = captionAreaFor(moment, moment.state.script.rows, captionWidthIn(width));
    const height = heightBelow(captionArea, width > phoneWidth ? wantedHeight.wide : wantedHeight.phone);

    // Branches with the same cast are fitted together, so that they look alike.
    const alike = runsOf(contentsByBranch(moment), ({ cast }) => cast.join());
    const branches = alike.flatMap((contents) => fitTiers(contents, width, height));
    return branches.map((fitted) => ({ ...fitted, ...captionArea, width, height: tallestPlan(branches) }));
  });
}
