/** How high a system's stage is. It grows for a large graph, and shrinks to a low picture of an author's own system. */
import { memoized } from '../../../models/kernel/memoized.ts';
import { fitCamera } from '../../../scene/camera.ts';
import { chartSize } from '../../../scene/chart-view.ts';
import type { Plate } from '../../../scene/picture.ts';
import type { Growth, SettingValues } from '../../../story/concept.ts';
import { HEADER, LEAST_HEIGHT, typicalColumn } from '../../../story/picture/breakpoints.ts';
import type { Column } from '../../../story/picture/breakpoints.ts';
import { isOwnSystem, systemOf } from '../description.ts';
import type { SystemMoment } from '../system.types.ts';
import { flowLayoutOf, graphViews, isSmall, layoutOf } from './layout.ts';

/** The room in px for a callout above the top row, and for a caption that takes another line from the stage. */
const SPARE = 40;
/** A scaled picture keeps the usual stage, which a page can reserve exactly, unless that has this many px too much. */
const LEAST_SAVING = 40;
/** Px per world unit. A system of two or three parts needs no height for bodies that are larger than this. */
const AMPLE_SCALE = 42;
/** The other pictures have plates of their own, which fill the usual stage. */
const fittedPictures: readonly unknown[] = ['auto', 'whole', 'calls'];

/** Neither an action nor a slider may change the height, so it is that of the system as the author described it. */
const describedConfig = memoized(
  (values: SettingValues) => systemOf(values['overrides'] ? { ...values, overrides: '' } : values).config,
);

/** The px from the top of the bodies to the names below them, on the usual stage of a column. */
function scaledHeight(plate: Plate, { width, stage }: Column): number {
  const camera = fitCamera(plate, { width, height: stage, inset: { top: HEADER, right: 0, bottom: 0, left: 0 } });
  const top = camera.project({ x: 0, y: plate.headroom ?? 0, z: -plate.depth / 2 });
  const bottom = camera.project({ x: 0, y: -1, z: plate.depth / 2 });
  return (bottom.y - top.y) * Math.min(1, AMPLE_SCALE / camera.scale);
}

function heightOf(moment: SystemMoment, width: number): number | undefined {
  const column = typicalColumn(moment.tall);
  const withSpare = (picture: number): number =>
    Math.max(LEAST_HEIGHT - column.below, Math.ceil(HEADER + picture + SPARE));

  const { plate } = layoutOf({ ...moment, room: { width, height: Infinity } });
  if (plate.scale !== undefined) {
    const { height } = chartSize(plate);
    return Math.max(Math.ceil(HEADER + height), Math.min(column.stage, withSpare(height)));
  }

  // A scaled picture has one height for all columns of a kind, so that the height in its markup is right in each. A
  // reader's action may bring out either picture.
  const plates = [plate, flowLayoutOf(moment).plate];
  const height = withSpare(Math.max(...plates.map((each) => scaledHeight(each, column))));
  return height <= column.stage - LEAST_SAVING ? height : undefined;
}

/** A built-in system is composed for the usual stage. */
function fittedHeight(moment: SystemMoment, width: number): number | undefined {
  const { settings, state } = moment;
  if (!isOwnSystem(settings)) return undefined;

  const config = describedConfig(settings);
  if (config.nodes.length === 0) return undefined;

  const described = { ...moment, state: { ...state, config } };
  return fittedPictures.includes(settings['picture']) || !isSmall(described) ? heightOf(described, width) : undefined;
}

export const sizing: Omit<Growth<SystemMoment>, 'load'> = {
  ...graphViews,
  fittedHeight,
  size(moment, width) {
    const { plate } = layoutOf({ ...moment, room: { width, height: Infinity } });
    return plate.scale === undefined ? undefined : chartSize(plate);
  },
};
