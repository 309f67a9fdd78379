/**
 * Chooses the layout of a script for a stage. Most scripts get tiers (`tiered-layout.ts`), which are squeezed if the
 * stage is too low (`low-stage.ts`). A cast that is too large for tiers gets seats along an aisle (`seated.ts`). In px.
 */
import { CHART_MARGIN, FORESHORTENING } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import { pxPerUnit } from '../../../scene/kits/sketch.ts';
import type { Plate } from '../../../scene/picture.ts';
import type { ScriptMoment } from '../script.types.ts';
import { cached } from './layout-cache.ts';
import { focusOf, lowLayoutOf } from './low-stage.ts';
import { needsSeats } from './needs-seats.ts';
import type { SeatedLayout } from './seated-layout.ts';
import type * as Seated from './seated.ts';
import { branchOf, fits, stageHeightOf, tieredLayoutsOf } from './tiered-layout.ts';
import type { TieredLayout } from './tiered-layout.ts';

/** The ground starts at y = 0, under the caption area. */
export type Layout = SeatedLayout | TieredLayout;

/** The code of the seats, once a script has needed it. Until then, or if it fails to load, any cast gets tiers. */
export let seated: typeof Seated | undefined;

export const useSeats = (code: typeof Seated): unknown => (seated = code);

/** Loads the code that a script's layout needs. Null if there is nothing to wait for. */
export const loadLayout = ({ state }: ScriptMoment): Promise<unknown> | null =>
  seated || !needsSeats(state.script) ? null : import('./seated.ts').then(useSeats);

/** A stage that is wider than a column of text shows the layout enlarged. */
const zoom = { fromWidth: 730, most: 1.25 };
/** Below these widths nothing would fit, and above them the arrows would only get longer. */
const layoutWidth = { least: 200, most: 920 };

const zoomAt = (stageWidth: number): number => Math.max(1, Math.min(zoom.most, stageWidth / zoom.fromWidth));

const widthInside = (stageWidth: number): number =>
  Math.max(layoutWidth.least, Math.min(layoutWidth.most, Math.floor(stageWidth) - 2 * CHART_MARGIN.side));

/** The width of a layout that has all the height it needs, before it is enlarged. */
const naturalWidth = (stageWidth: number): number => widthInside(stageWidth / zoomAt(stageWidth));

/** The tiers of each branch, on a stage that is as tall as they need. */
export const naturalTiers = (moment: ScriptMoment, stageWidth: number): readonly TieredLayout[] =>
  tieredLayoutsOf(moment, naturalWidth(stageWidth));

function naturalLayout(moment: ScriptMoment, stageWidth: number): Layout {
  const code = needsSeats(moment.state.script) && seated;
  if (!code) return naturalTiers(moment, stageWidth)[branchOf(moment)]!;

  const width = naturalWidth(stageWidth);
  return cached(moment, ['seats', width], () => code.seatedLayoutOf(moment, width, Infinity));
}

/** The seats on a low stage, which may have room only for the ends of the current step. */
function lowSeats(moment: ScriptMoment, code: typeof Seated, { width, height }: Size): SeatedLayout {
  const { path, step } = moment.state;
  const { ends } = focusOf(moment.state);
  return cached(moment, ['low seats', width, height, ends, path[step - 1]], () =>
    code.seatedLayoutOf(moment, width, height, ends),
  );
}

/** The size of the stage at which every participant has its full size. */
export const sizeOf = (moment: ScriptMoment, width: number): Size => ({
  width,
  height: Math.ceil(stageHeightOf(naturalLayout(moment, width)) * zoomAt(width)),
});

export function layoutOf(moment: ScriptMoment, stage: Size): Layout {
  const natural = naturalLayout(moment, stage.width);
  if (fits(natural, stage)) return natural;

  const room = { width: widthInside(stage.width), height: Math.floor(stage.height) };
  return seated && 'seats' in natural ? lowSeats(moment, seated, room) : lowLayoutOf(moment, room);
}

/** The ground under a layout and its caption area, in the scene's units. */
export const plateOf = ({ width, height, captionHeight, captionWidth }: Layout): Plate => ({
  shape: 'rectangle',
  width: Math.max(width, captionWidth) / pxPerUnit,
  depth: (height + captionHeight) / (pxPerUnit * FORESHORTENING),
  radius: 0,
  scale: pxPerUnit,
  level: true,
  crop: { x: 0, z: 0 },
});
