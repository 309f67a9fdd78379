/** Output and layout sizes of stills. */
import type { Size } from '../../scene/chart-view.ts';
import type { Growth, Moment } from '../concept.ts';
import { HEADER, layoutAt, WIDE } from '../picture/breakpoints.ts';

/** A still's output size and layout size. Larger stills are scaled up, so that their text stays in proportion. */
export interface StillSize {
  readonly width: number;
  readonly height: number;
  readonly laid: { readonly width: number; readonly height: number };
  /** Phone layout. */
  readonly tall: boolean;
}

/** A still cannot be panned, so its picture is laid out in full and then scaled to fit. */
export const stillRoom = ({ laid }: StillSize): Size => ({ width: laid.width, height: Infinity });

/** Like `stillSize`, but as tall as a growing picture needs. Loads its layout code. */
export async function grownStillSize<State>(
  growth: Growth<Moment<State>> | undefined,
  moment: Moment<State>,
  width: number,
  height?: number,
): Promise<StillSize> {
  const usual = stillSize(width, height);
  await growth?.load({ ...moment, tall: usual.tall });
  const content = height === undefined && growth?.size({ ...moment, tall: usual.tall }, usual.laid.width);
  if (!content) return usual;
  const laidHeight = HEADER + content.height * Math.min(1, usual.laid.width / content.width);
  return stillSize(width, Math.max(usual.height, Math.ceil((laidHeight * width) / usual.laid.width)));
}

/**
 * @param width - In px, rounded.
 * @param height - In px. Defaults to 8:5, or a square for widths up to 460 px, like the stage of a live diagram.
 */
export function stillSize(width: number, height?: number): StillSize {
  const across = Math.round(width);
  const tall = layoutAt(across) === 'phone';
  const up = Math.round(height ?? (tall ? across : across * 0.625));
  const laid = Math.min(across, WIDE - 1);
  return { width: across, height: up, laid: { width: laid, height: Math.round((up * laid * 10) / across) / 10 }, tall };
}
