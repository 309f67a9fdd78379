import type { PictureBuilder } from '../../../scene/picture.ts';
import { adds, shows } from '../../../story/picture/layers.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import type { Layout } from './layout.ts';
import { hasMachineRows } from './mesh-layout.ts';
import { keyName } from '../../../story/text/node-names.ts';

/** The thickness of the ground. */
export const SLAB = 0.22;

/** A pillar would stand empty if what belongs on it is not drawn. */
function hasPillar(moment: MeshMoment, id: string): boolean {
  if (id === 'o1') return adds(moment, 'outsider');
  if (id === 'p1') return shows(moment, 'control-plane');
  return id !== 'outcomes' || shows(moment, 'results');
}

/** Draws the plate, the pillars, and the islands with their names. */
export function drawGrounds(
  moment: MeshMoment,
  { plate, pillars, islands, places }: Layout,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  picture.plate(plate);
  for (const [id, outline] of pillars)
    if (hasPillar(moment, id)) picture.island({ id: `${id}/pillar`, outline, drop: SLAB });
  for (const [id, outline] of islands) {
    picture.island({ id: `ground/${id}`, outline, drop: SLAB });
    const xs = outline.map(({ x }) => x);
    const zs = outline.map(({ z }) => z);
    // A row of services in front would hide the cliff.
    const place =
      state.services.has(id) && [...places.values()].some(({ x, z }) => z > Math.max(...zs) && x > Math.min(...xs) - 1)
        ? ({ at: { x: Math.max(...xs) - 0.9, y: 0, z: Math.max(...zs) - 0.3 }, side: 'below' } as const)
        : ({
            at: {
              x: hasMachineRows(moment) ? Math.min(...xs) + 1.4 : (Math.min(...xs) + Math.max(...xs)) / 2,
              y: moment.tall ? -0.55 : -0.4,
              z: Math.max(...zs),
            },
            side: 'centre',
          } as const);
    picture.label({
      id: `ground/${id}/name`,
      ...place,
      text: state.services.has(id)
        ? keyName(moment.name, state.services.get(id)!.name)
        : text('service-mesh.machine', { number: id.slice(1) }),
      role: 'text',
      // Like a name, it must not give way to a callout.
      priority: 'cause',
      ground: 'plain',
      strong: true,
    });
  }
}
