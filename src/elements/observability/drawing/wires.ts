/** The wires that carry telemetry from the services to the collector, and from there into the lanes. */
import { collectorId } from '../../../models/observability/state.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { showsNode } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { hasServices } from './layout.ts';
import type { Lane, Layout } from './layout.ts';

/** The corners of the way from a service to the collector. */
export function wireFrom({ places, collector, serviceScale }: Layout, service: string): readonly Floor[] {
  const { inlet, z } = collector!;
  const place = places.get(service)!;
  // It starts in front of the service, so that no packet covers the body.
  const from = { x: place.x, z: Math.min(inlet.z, place.z + 0.8 * serviceScale) };
  return [from, { x: from.x, z: inlet.z }, inlet, { x: inlet.x, z }];
}

export function drawWires(
  moment: ObservingMoment,
  layout: Layout,
  shown: readonly Lane[],
  picture: PictureBuilder,
): void {
  const { panelOf, places, collector } = layout;
  const { inlet, z } = collector!;
  const draw = (id: string, points: readonly Floor[], arrow = false): void =>
    picture.paint({ form: 'line', id, tone: 'link', opacity: 0.7, arrow, points });

  for (const id of places.keys())
    if (showsNode(moment, id)) draw(`${id}/wire`, [places.get(id)!, wireFrom(layout, id)[1]!]);
  const first = Math.min(...[...places.values()].map(({ x }) => x));
  if (hasServices(moment)) draw(`${collectorId}/wire`, [{ x: first, z: inlet.z }, inlet, { x: inlet.x, z }]);

  const endOf = (lane: Lane): Floor => {
    const [back, front] = panelOf(lane);
    return { x: front.x + 0.03, z: (back.z + front.z) / 2 };
  };
  const ends = layout.views.map(({ lane }) => endOf(lane));
  if (shown.length === 0) return;

  // A collector behind the lanes has room for only one wire beside them.
  const isBeside = inlet.x - ends[0]!.x > 1;
  const trunk = isBeside ? ends[0]!.x + 0.6 : inlet.x;
  for (const lane of shown) draw(`${lane}/feed`, [{ ...endOf(lane), x: trunk }, endOf(lane)], isBeside);

  // It leaves in line with a lane if the collector's body is in front of that place.
  const outlet =
    ends.find((end) => end.z <= z && end.z > z - 1.5)?.z ?? (hasServices(moment) ? Math.max(z, inlet.z) : z);
  const across = [inlet.x, trunk].map((x) => ({ x, z: outlet }));
  if (isBeside) draw(`${collectorId}/outlet`, across);

  // The trunk has a piece between each two joints, so that it can end at the last lane that is shown without moving.
  const joints = [...new Set([outlet, ...ends.map((end) => end.z)])].sort((a, b) => a - b);
  const used = [outlet, ...shown.map((lane) => endOf(lane).z)];
  joints.slice(1).forEach((to, at) => {
    const piece = [joints[at]!, to].map((each) => ({ x: trunk, z: each }));
    if (joints[at]! >= Math.min(...used) && to <= Math.max(...used)) draw(`${collectorId}/trunk-${at}`, piece);
  });
}
