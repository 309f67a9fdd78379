import { waysOf } from '../../../models/service-mesh/views.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { drawPlane } from './control-plane.ts';
import { drawGrounds } from './grounds.ts';
import { drawHosts } from './hosts.ts';
import type { Tag } from './hosts.ts';
import type { Layout, Look } from './layout.ts';
import { drawLink, drawTunnels, flowOn, percentOf } from './links.ts';
import { meshLayout } from './mesh-layout.ts';

/** Draws a mesh of any size, with each link's share of the calls. */
export function drawMesh(moment: MeshMoment, picture: PictureBuilder, look: Partial<Look> = {}, tag?: Tag): Layout {
  const layout = meshLayout(moment, look);
  drawGrounds(moment, layout, picture);
  if (moment.state.config.mode === 'ambient') drawTunnels(moment, layout, picture);
  else {
    const { x, z } = layout.places.get('h1')!;
    const points = [x - 1.05, x + 0.35].map((along) => ({ x: along, z: z + 0.85 }));
    picture.paint({ form: 'line', id: 'h1/ingress', tone: 'muted', width: 0.06, arrow: true, points });
    for (const way of waysOf(moment.state))
      drawLink(moment, layout, { ...way, percent: percentOf(moment, way), flow: flowOn(moment, way) }, picture);
  }
  drawPlane(moment, layout, picture);
  drawHosts(moment, layout, picture, tag);
  return layout;
}
