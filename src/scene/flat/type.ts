/** Converts laid-out labels to SVG paths and text: the callout's box and line, the badge, and the position of each line. */
import { groundOf, toneIn } from '../ink.ts';
import type { LaidText } from '../layout/labels.ts';
import { badgeWidth, CAPTION_WEIGHT, linesOf } from '../layout/measure.ts';
import { anchorOf, hasRim, LINE_HEIGHT } from '../layout/text.ts';
import { colour, mix, type Scheme } from '../palette.ts';
import { ROLES } from '../roles.ts';
import type { Colours } from '../view.ts';
import type { Primitive } from './pen.ts';

export interface Word {
  readonly text: string;
  readonly x: number;
  /** The baseline. */
  readonly y: number;
  readonly fill: string;
  readonly size: number;
  readonly weight: number;
  readonly anchor: 'start' | 'middle' | 'end';
  /** The colour of an outline around the glyphs. */
  readonly rim?: string;
}

/** Paints an outline beneath the glyphs. */
const outline = { 'stroke-width': 3, 'stroke-opacity': 0.7, 'stroke-linejoin': 'round', 'paint-order': 'stroke' };

export function wordAttributes({ x, y, fill, size, weight, anchor, rim }: Word) {
  const type = { 'font-size': size, 'font-weight': weight, 'text-anchor': anchor };
  return { x, y, fill, ...type, ...(rim && { stroke: rim, ...outline }) };
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}

function plaque(left: number, top: number, right: number, bottom: number, radius: number): string {
  const r = Math.min(radius, (right - left) / 2, (bottom - top) / 2);
  const l = rounded(left);
  const t = rounded(top);
  const w = rounded(right - left - 2 * r);
  const h = rounded(bottom - top - 2 * r);
  return `M${rounded(l + r)} ${t}h${w}a${r} ${r} 0 0 1 ${r} ${r}v${h}a${r} ${r} 0 0 1 ${-r} ${r}h${-w}a${r} ${r} 0 0 1 ${-r} ${-r}v${-h}a${r} ${r} 0 0 1 ${r} ${-r}Z`;
}

/** A badge's background: its role colour blended with the pill's background. */
function badgeGround(role: LaidText['role'], colours: Colours, scheme: Scheme): string {
  return mix(colour(colours, 'pill'), colour(colours, ROLES[role].body), scheme === 'dark' ? 0.24 : 0.2);
}

/** The paths and text runs of a label, in paint order. */
export function textPrimitives(
  item: LaidText,
  colours: Colours,
  scheme: Scheme,
): { readonly paths: readonly Primitive[]; readonly words: readonly Word[] } {
  const paths: Primitive[] = [];
  const words: Word[] = [];
  const of = (token: string): string => colour(colours, token);
  const { key, leader, badge, size, badgeSize = size, weight } = item;
  const ground = groundOf(item);
  const isPlaque = item.kind === 'callout' || item.isPadded;
  if (leader) {
    const x = rounded(leader.to.x);
    const y = rounded(leader.to.y);
    const d = `M${rounded(leader.from.x)} ${rounded(leader.from.y)}L${x} ${y}m-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0`;
    const tone = of((isPlaque && ground) || 'text');
    paths.push({ key: `${key}/leader`, d, fill: tone, stroke: tone, width: 1.5 });
  }
  if (ground) {
    const [pad, radius] = isPlaque ? [0, Math.round(size / 2)] : item.kind === 'disc' ? [0, 0.75 * size] : [3, 3];
    paths.push({
      key: `${key}/ground`,
      d: plaque(item.left - pad, item.top, item.right + pad, item.bottom, radius),
      fill: of(ground),
      ...(ground === 'pill' && { stroke: of('pill-edge'), width: 1 }),
    });
  }
  const lines = linesOf(item);
  for (const [at, line] of lines.entries()) {
    const middle = item.y + size * (at - (lines.length - 1) / 2) * LINE_HEIGHT;
    const look = {
      y: rounded(middle + size * 0.355),
      fill: of(toneIn(colours, item)),
      size,
      ...(hasRim(item) && { rim: of('inlay') }),
      // In a font that is wider than estimated, a callout's light text would vanish where it leaves its box.
      ...(isPlaque && ground && { rim: of(ground) }),
    };
    const chip = badge && at === lines.length - 1 ? badgeWidth(badge, badgeSize) : 0;
    // Widths are estimates, so parts that share a line are anchored where they meet.
    const joint = item.x - line.width / 2 + line.own;
    const isAlone = line.own === line.width;
    const [x, anchor] = isAlone ? anchorOf(item) : ([joint, 'end'] as const);
    if (line.words) words.push({ ...look, text: line.words, weight, x: rounded(x), anchor });
    if (line.soft)
      words.push({
        ...look,
        text: line.soft.trim(),
        weight: CAPTION_WEIGHT,
        fill: mix(look.fill, of('plate'), 0.15),
        x: rounded(line.words ? joint + 0.3 * size : item.x - chip / 2),
        anchor: line.words ? 'start' : 'middle',
      });
    if (!badge || !chip) continue;
    const right = item.x + line.width / 2;
    const half = badgeSize / 2 + 2.5;
    paths.push({
      key: `${key}/badge`,
      d: plaque(right - chip, middle - half, right, middle + half, 5.5),
      fill: badgeGround(item.role, colours, scheme),
    });
    words.push({
      text: badge,
      x: rounded(right - chip / 2),
      y: rounded(middle + badgeSize * 0.355),
      fill: of(ROLES[item.role].text),
      size: badgeSize,
      weight: 600,
      anchor: 'middle',
    });
  }
  return { paths, words };
}
