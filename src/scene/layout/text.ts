/** A piece of text over the picture, and how one is written at a point of the scene. */
import type { Camera } from '../camera.ts';
import type { Point, Role } from '../picture.ts';
import { boxAround, type Box } from './boxes.ts';
import { textWidth } from './widths.ts';

/** Of a block of text, as a multiple of its font size. */
export const LINE_HEIGHT = 1.2;

/** A text with its place. Sizes and places in CSS px; `x`, `y` is the middle of its box. */
export interface LaidText extends Box {
  /** Stable: the same text of the same mark has the same key in every picture. */
  readonly key: string;
  /** Mark that it belongs to. */
  readonly id: string;
  readonly kind: 'inlay' | 'arc' | 'digit' | 'gauge' | 'pill' | 'badge' | 'plain' | 'block';
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly badge?: string;
  readonly role: Role;
  readonly size: number;
  readonly weight: number;
  /** Colour token of the text. */
  readonly tone: string;
  /** Its letters have a rim in the colour of the plate. */
  readonly rimmed?: boolean;
  /** Colour token of the background of a block. */
  readonly ground?: string | undefined;
  /** Middle of text and of badge, for those who write them one by one. */
  readonly textX: number;
  readonly badgeX?: number;
  readonly badgeWidth?: number;
  /** Where its leader line ends, for the selected. */
  readonly leader?: { readonly x: number; readonly y: number };
}

/** Text of this kind and what goes with it; its middle stands at a point. */
export type Words = Pick<LaidText, 'key' | 'id' | 'kind' | 'text' | 'role' | 'size' | 'tone'>;

export function write(camera: Camera, at: Point, words: Words, down = 0): LaidText {
  const { x, y } = camera.project(at);
  const weight = 600;
  return {
    ...boxAround(x, y + down, textWidth(words.text, words.size, weight), words.size),
    ...words,
    x,
    y: y + down,
    weight,
    textX: x,
  };
}
