/** Laid-out text, and a helper that centres it on a point in the scene. */
import type { Camera } from '../camera.ts';
import type { Point, Role } from '../picture.ts';
import { boxAround, type Box } from './boxes.ts';
import { textWidth } from './widths.ts';

/** For a block of text, as a multiple of its font size. */
export const LINE_HEIGHT = 1.2;

/** A positioned text. Sizes and positions are in CSS px; `x`, `y` is the centre of its box. */
export interface LaidText extends Box {
  /** Stable across pictures for the same text of the same mark. */
  readonly key: string;
  /** The id of the mark it belongs to. */
  readonly id: string;
  readonly kind: 'name' | 'plain' | 'callout' | 'arc' | 'digit' | 'gauge' | 'block';
  readonly x: number;
  readonly y: number;
  readonly text: string;
  /** Follows the text in a lighter weight. It starts with the space or line break between them. */
  readonly caption?: string;
  readonly badge?: string | undefined;
  readonly role: Role;
  readonly size: number;
  readonly weight: number;
  /** Colour token of the text. */
  readonly tone: string;
  /** Colour token of the background, if it has one. */
  readonly ground?: string | undefined;
  /** The line from a callout to the dot on its cause. */
  readonly leader?: { readonly [end in 'from' | 'to']: { readonly x: number; readonly y: number } };
}

/** Whether a text needs a rim in the ground's colour, because anything may lie under it. Ink is on its own object. */
export const hasRim = ({ kind, tone, ground }: Pick<LaidText, 'kind' | 'tone' | 'ground'>): boolean =>
  kind !== 'block' && !ground && tone !== 'ink';

/** The content and style of a text, without its position. */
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
  };
}
