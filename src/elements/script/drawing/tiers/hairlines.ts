/** Draws a faint line between each pair that talks on this branch and has no arrow now. */
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { boxAround, overlaps } from '../../../../scene/layout/boxes.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { boxAt } from '../packing.ts';
import { segmentsOf, withRoundCorners } from '../polyline.ts';
import type { Segment } from '../polyline.ts';
import type { Plan, Route } from './plan.ts';

/** With more pairs than this, the hairlines would only be noise. So would those of more detours than this. */
const mostHairlines = 12;
const mostDetours = 2;

const boundsOf = ([a, b]: Segment): Box =>
  boxAround((a.x + b.x) / 2, (a.y + b.y) / 2, Math.abs(a.x - b.x), Math.abs(a.y - b.y));

const passesUnder = ({ points }: Route, labels: readonly Box[]): boolean =>
  segmentsOf(points).some((segment) => labels.some((label) => overlaps(label, boundsOf(segment))));

/**
 * @param candidates - The messages whose routes may have a hairline. Of those between one pair, the last is used.
 * @param shown - The messages that have an arrow now.
 */
export function drawHairlines(
  sketch: Sketch,
  { routes }: Plan,
  candidates: readonly Link[],
  shown: readonly Link[],
): void {
  const linkByPair = new Map(candidates.map((link) => [[link.from, link.to].sort().join('-'), link]));
  if (linkByPair.size > mostHairlines) return;

  const detours = [...linkByPair.values()].filter((link) => routes.get(link)?.isDetour);
  const labels = shown.flatMap((link) => routes.get(link)?.label ?? []).map((label) => boxAt(label, label));

  for (const [pair, link] of linkByPair) {
    const route = routes.get(link);
    if (!route || (route.isDetour && detours.length > mostDetours)) continue;

    // A label that lay over a hairline would seem to belong to it.
    const hasArrow = shown.some((other) => haveSameEnds(link, other));
    if (hasArrow || passesUnder(route, labels)) continue;

    sketch.line(`track-${pair}`, withRoundCorners(route.points), 'link', 1.4, { opacity: 0.35 });
  }
}
