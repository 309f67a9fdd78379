/** The camera for a plate laid out in px (`Plate.scale`). It preserves px sizes. */
import type { Plate } from './picture.ts';
import type { Frame, Pose } from './view.ts';

const ELEVATION = 32;
const FOCAL = 80_000;

/** Vertical screen px per px of depth. */
export const FORESHORTENING = Math.sin((ELEVATION * Math.PI) / 180);
/** Margin around the plate, in px. The bottom leaves room for its cliffs. */
export const CHART_MARGIN = { side: 5, top: 2, bottom: 20 } as const;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The part of a frame that no header or readout covers. */
export const freeSize = ({ width, height, inset }: Frame): Size => ({
  width: Math.max(16, width - inset.left - inset.right),
  height: Math.max(16, height - inset.top - inset.bottom),
});

/** Includes the margins, at a zoom of 1. */
export const chartSize = ({ width, depth, scale = 1 }: Plate): Size => ({
  width: width * scale + 2 * CHART_MARGIN.side,
  height: depth * scale * FORESHORTENING + CHART_MARGIN.top + CHART_MARGIN.bottom,
});

/** The zoom that fits the whole plate. Enlargement is capped, to stay in proportion to the page's text. */
export function zoomToFit(plate: Plate, frame: Frame): number {
  const room = freeSize(frame);
  const size = chartSize(plate);
  return Math.min(1.4, room.width / size.width, room.height / size.height);
}

/** @param pan - Offset in px from the centre of the free part of the frame to the centre of the plate. */
export function chartPose(plate: Plate, frame: Frame, zoom = zoomToFit(plate, frame), pan = { x: 0, y: 0 }): Pose {
  const { width, height } = freeSize(frame);
  return {
    target: { x: 0, z: 0 },
    elevation: ELEVATION,
    azimuth: 0,
    focal: FOCAL * zoom,
    distance: FOCAL / (plate.scale ?? 1),
    centre: {
      x: frame.inset.left + width / 2 + pan.x,
      y: frame.inset.top + (height + (CHART_MARGIN.top - CHART_MARGIN.bottom) * zoom) / 2 + pan.y,
    },
  };
}
