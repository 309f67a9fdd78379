/** Laid-out text, and a helper that centres it on a point in the scene. */
import type { Camera } from '../camera.ts';
import type { Backing } from '../marks/backing.ts';
import type { NodeMark, Point, Role, SolidMark } from '../picture.ts';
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
  readonly kind: 'name' | 'plain' | 'callout' | 'arc' | 'digit' | 'block' | 'disc';
  readonly x: number;
  readonly y: number;
  readonly text: string;
  /** Follows the text in a lighter weight. It starts with the space or line break between them. */
  readonly caption?: string | undefined;
  readonly badge?: string | undefined;
  /** The font size of the badge. Its chip is 5 px higher. */
  readonly badgeSize?: number | undefined;
  readonly role: Role;
  readonly size: number;
  readonly weight: number;
  /** Colour token of the text. */
  readonly tone: string;
  /** The face under a text in `ink`, which turns pale if that face is dark. */
  readonly on?: Backing | undefined;
  /** Colour token of the background, if it has one. */
  readonly ground?: string | undefined;
  readonly isPadded?: boolean;
  /** It starts at the left of its box instead of being centred, because the box's width is only an estimate. */
  readonly starts?: boolean | undefined;
  /** Likewise, it ends at the right of its box. */
  readonly ends?: boolean | undefined;
  /** The line from a callout to the dot on its cause. */
  readonly leader?: { readonly [end in 'from' | 'to']: { readonly x: number; readonly y: number } } | undefined;
}

/** The x at which a text is fixed, and the part of it that stands there. */
export function anchorOf({ left, x, starts, ends }: Pick<LaidText, 'left' | 'x' | 'starts' | 'ends'>) {
  return starts ? ([left, 'start'] as const) : ends ? ([2 * x - left, 'end'] as const) : ([x, 'middle'] as const);
}

/** Whether a text needs a rim in the ground's colour, because anything may lie under it. Ink is on its own object. */
export const hasRim = ({ kind, tone, ground }: Pick<LaidText, 'kind' | 'tone' | 'ground'>): boolean =>
  kind !== 'block' && !ground && !tone.endsWith('ink');

/** A mark that is entering or leaving shows its text while it is at least half present. */
export const isThere = ({ tween }: NodeMark | SolidMark): boolean => (tween?.presence ?? 1) >= 0.5;

/** The content and style of a text, without its position. */
export type Words = Pick<LaidText, 'key' | 'id' | 'kind' | 'text' | 'role' | 'size' | 'tone' | 'on'>;

/** Lists every field, because spreading objects here would double the time of a layout. */
export function laid(
  {
    key,
    id,
    kind,
    role,
    weight,
    tone,
    on,
    ground,
    starts,
    ends,
  }: Pick<LaidText, 'key' | 'id' | 'kind' | 'role' | 'weight' | 'tone' | 'on' | 'ground' | 'starts' | 'ends'>,
  words: Pick<LaidText, 'text' | 'caption' | 'badge' | 'badgeSize' | 'size'>,
  { left, top, right, bottom }: Box,
): LaidText {
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  const { text, caption, badge, badgeSize, size } = words;
  // prettier-ignore
  return { left, top, right, bottom, x, y, key, id, kind, role, weight, tone, on, ground, starts, ends, text, caption, badge, badgeSize, size };
}

export function write(camera: Camera, at: Point, words: Words): LaidText {
  const { x, y } = camera.project(at);
  const { key, id, kind, role, tone, on, text, size } = words;
  const weight = 700;
  return laid({ key, id, kind, role, tone, on, weight }, words, boxAround(x, y, textWidth(text, size, weight), size));
}
