/** Chooses the colour of text that lies on a coloured body, so that it is readable in any colours that a page sets. */
import type { LaidText } from './layout/text.ts';
import { lit } from './light.ts';
import { colour, contrast, mix, type Colours } from './palette.ts';

/** The contrast that WCAG asks of small text. */
const READABLE = 4.5;

/** The token `usual`, unless it is hard to read on `fill` and `other` is easier. */
function readableOn(colours: Colours, fill: string, usual: string, other: string): string {
  const own = contrast(colour(colours, usual), fill);
  return own < READABLE && contrast(colour(colours, other), fill) > own ? other : usual;
}

/** The colour token behind a text. A plain label's background only hides the line under it, so it looks like the floor. */
export const groundOf = ({ kind, ground }: Pick<LaidText, 'kind' | 'ground'>): LaidText['ground'] =>
  ground === 'pill' && (kind === 'name' || kind === 'plain') ? 'inlay' : ground;

/** The colour token in which a text is painted. Both inks are the same if a page sets `--ds-ink`. */
export function toneIn(colours: Colours, { tone, ground, on }: Pick<LaidText, 'tone' | 'ground' | 'on'>): string {
  if (tone === 'pill' && ground) return readableOn(colours, colour(colours, ground), 'pill', 'text');
  if (tone !== 'ink' || !on) return tone;

  const own = colours[`${on.tone}-body`] ?? colour(colours, on.tone);
  const body = mix(colour(colours, 'plate'), own, on.opacity ?? 1);
  return readableOn(colours, on.isTop ? lit(body, [0, 1, 0]) : body, 'ink', 'ink-pale');
}
