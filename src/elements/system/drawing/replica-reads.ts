/** Draws the reads that leave a route for a database's replicas. The route itself ends at the primary. */
import { times } from '../../../scene/bodies/parts.ts';
import { along } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import { adds } from '../../../story/picture/layers.ts';
import type { SystemMoment } from '../system.types.ts';
import { unitsOf } from './bodies.ts';
import type { Unit } from './bodies.ts';
import type { Design } from './design.ts';
import { partAt } from './inputs.ts';
import type { Route } from './inputs.ts';

/** Where the arrows leave the route, as a share of its length. */
const FORK = 0.72;
/** The height at which an arrow ends, and how far it bulges to clear the primary's crown, in sizes of a body. */
const HEIGHT = { end: 1.3, bulge: 1.8 } as const;
const STEPS = 20;

function arcTo({ points }: Route, { x, z, scale }: Unit): Point[] {
  const start = along(points, FORK);
  return times(STEPS + 1, (step) => {
    const share = step / STEPS;
    const y = scale * (HEIGHT.end * share + 4 * HEIGHT.bulge * share * (1 - share));
    return { x: start.x + (x - start.x) * share, y, z: start.z + (z - start.z) * share };
  });
}

export function drawReplicaReads(moment: SystemMoment, design: Design, route: Route, picture: PictureBuilder): void {
  // In other layouts, the route does not seem to end at the primary.
  if (!adds(moment, 'replica-reads') || design.cards || design.isDown) return;
  const part = partAt(moment, design, route.link.to, undefined);
  const readShare = 1 - part.config.writes;
  if (route.isCut || route.read.isOpen || route.read.calls === 0 || readShare === 0) return;

  const units = unitsOf(moment, design, part);
  if (!units.some(({ role }) => role === 'primary')) return;
  // The scene would otherwise end the arrows at the edge of the whole part.
  const look = { form: 'line', tone: 'client', arrow: true, over: true, moves: true } as const;
  units.forEach((unit, at) => {
    if (unit.role === 'replica') picture.paint({ ...look, id: `${route.id}/reads-${at}`, points: arcTo(route, unit) });
  });
}
