/** Output and layout sizes of stills. */
import type { Size } from '../../scene/chart-view.ts';
import type { Growth, Moment } from '../concept.ts';
import { HEADER, layoutAt, typicalColumn, WIDE } from '../picture/breakpoints.ts';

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

/** Like `stillSize`, but as tall as a picture with a size of its own needs. Loads its layout code. */
export async function grownStillSize<State>(
  growth: Growth<Moment<State>> | undefined,
  moment: Moment<State>,
  width: number,
  height?: number,
): Promise<StillSize> {
  const usual = stillSize(width, height);
  const { laid, tall } = usual;
  await growth?.load({ ...moment, tall });
  if (!growth || height !== undefined) return usual;

  const toOutput = (laidHeight: number): number => Math.ceil((laidHeight * width) / laid.width);
  const content = growth.size({ ...moment, tall }, laid.width);
  const needed = content ? HEADER + content.height * Math.min(1, laid.width / content.width) : 0;
  // The readouts and the caption take their room from a still's picture, so it is as high as the whole diagram.
  const fitted = (growth.fittedHeight?.({ ...moment, tall }, laid.width) ?? Infinity) + typicalColumn(tall).below;
  return stillSize(width, Math.max(toOutput(needed), Math.min(usual.height, toOutput(fitted))));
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
