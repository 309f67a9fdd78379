/** Measures a label and its parts. */
import { clamp } from '../clamp.ts';
import type { Spot } from '../marks/point.ts';
import { SMALLEST } from './names.ts';
import type { Seeker } from './sides.ts';
import { LINE_HEIGHT, type LaidText } from './text.ts';
import { fitted, badgeTextWidth, textWidth } from './widths.ts';

/** A badge's padding and distance from the text, in px. */
const BADGE = { pad: 5, gap: 4 } as const;
/** A callout's padding, as a multiple of its font size. */
const CALLOUT = { across: 0.65, down: 0.35 } as const;
/** A disc's diameter, as a multiple of its font size. */
export const DISC = 1.5;
export const CAPTION_WEIGHT = 450;

export type Said = Pick<LaidText, 'text' | 'caption' | 'badge'> & { readonly size?: number };

/** A label to be placed. A later request with the same key replaces the earlier one, if there is room. */
export interface LabelRequest extends Seeker {
  readonly look: Pick<LaidText, 'key' | 'id' | 'kind' | 'role' | 'size' | 'weight' | 'tone' | 'ground' | 'starts'>;
  /** The preferred text, followed by fallbacks. */
  readonly says: readonly Said[];
  readonly priority: number;
  readonly group?: string | undefined;
  readonly target?: Spot | undefined;
  /** The px from the top of its node's box down to the roof, on which a callout's line ends. */
  readonly roof?: number;
  readonly sure?: boolean | undefined;
  /** If it has no place beside its subject, it stands further away with a line, rather than be dropped. */
  readonly needed?: boolean | undefined;
  /** A name that is much wider than its node. */
  readonly isWide?: boolean;
}

export interface Measured extends Said {
  readonly size: number;
  readonly badgeSize?: number;
  readonly width: number;
  readonly height: number;
}

export const badgeWidth = (badge: string, badgeSize: number): number =>
  badgeTextWidth(badge, badgeSize) + 2 * BADGE.pad;

/** The lines of a label, with the widths of their parts in px. The caption follows the text, and the badge is last. */
export function linesOf(said: Said & Pick<LaidText, 'size' | 'badgeSize' | 'weight'>) {
  const { text, caption = '', badge, size, badgeSize = size, weight } = said;
  const captions = caption.split('\n');
  const lines = (text + '\n'.repeat(captions.length - 1)).split('\n');
  return lines.map((words, at) => {
    const isLast = at === lines.length - 1;
    const soft = captions.at(at - lines.length) ?? '';
    const own = textWidth(words, size, weight);
    const both = own + textWidth(soft, size, CAPTION_WEIGHT);
    return {
      words,
      soft,
      own,
      width: both + (isLast && badge ? badgeWidth(badge, badgeSize) + (both && BADGE.gap) : 0),
    };
  });
}

/**
 * Measures a label. A line that is wider than `most` px is truncated.
 *
 * @param usual - Its font size, unless the text has its own.
 * @param growth - The px of its size that it owes to a large stage.
 */
export function measure({ look }: LabelRequest, said: Said, usual: number, most: number, growth: number): Measured {
  const { size = usual, caption, badge } = said;
  const { weight } = look;
  const badgeSize = clamp(size - 3, Math.min(size, SMALLEST + growth), size);
  const pad = look.kind === 'callout' ? 2 * size : 0;
  const text = said.text
    .split('\n')
    .map((line) => fitted(line, size, weight, most - pad * CALLOUT.across))
    .join('\n');
  const lines = linesOf({ text, caption, badge, badgeSize, size, weight });
  if (look.kind === 'disc') {
    const across = text.length > 1 ? Math.max(...lines.map((line) => line.width)) + size : DISC * size;
    return { text, size, width: across, height: (DISC + (lines.length - 1) * LINE_HEIGHT) * size };
  }
  const width = Math.max(...lines.map((line) => line.width)) + pad * CALLOUT.across;
  const height = (lines.length * LINE_HEIGHT - 0.1) * size + pad * CALLOUT.down;
  return { text, caption, badge, badgeSize, size, width, height: badge ? Math.max(height + 2, badgeSize + 5) : height };
}
