import { waysOf } from '../../../models/service-mesh/views.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { adds, includes } from '../../../story/picture/layers.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { drawPlane } from './control-plane.ts';
import { drawPanels } from './panels.ts';
import { drawHosts } from './hosts.ts';
import type { Tag } from './hosts.ts';
import type { Layout, Look } from './layout.ts';
import { drawLink, drawTunnels, flowOn, percentOf } from './links.ts';
import { meshLayout } from './mesh-layout.ts';
import { resultsLayout } from './results-layout.ts';
import { shareTag } from './share-tag.ts';
import { mostInTree } from './tree-cells.ts';

/** Draws services that call each other in any tree. Arrows say who calls whom, so the shares go beside the names. */
function drawTree(moment: MeshMoment, picture: PictureBuilder, look: Partial<Look>): Layout {
  const small = moment.state.services.size > 3 && { lockSize: 0.55, certificateSize: 0.7 };
  const layout = resultsLayout(moment, { retries: 'arcs', hasBounceRoom: false, ...small, ...look });
  drawPanels(moment, layout, picture);
  for (const way of waysOf(moment.state)) drawLink(moment, layout, { ...way, flow: flowOn(moment, way) }, picture);
  drawPlane(moment, layout, picture);
  drawHosts(moment, layout, picture, shareTag);
  return layout;
}

/** The policies are the locks, and the weights if there are versions to weigh. */
function withPolicies(moment: MeshMoment): MeshMoment {
  const weights = moment.state.plane.policy.split.length > 1 ? [] : ['weights'];
  return { ...moment, omitted: new Set(['control-plane', ...weights]) };
}

/** Draws a mesh of any size, with each link's share of the calls. */
export function drawMesh(given: MeshMoment, picture: PictureBuilder, look: Partial<Look> = {}, tag?: Tag): Layout {
  const { mode, callers, services } = given.state.config;
  const hasPlane = includes(given, 'control-plane');
  const hasPolicies = adds(given, 'policies') && !hasPlane;
  const moment = hasPolicies ? withPolicies(given) : given;
  const awaitsOutsider = adds(given, 'outsider') && !hasPlane && services.length <= mostInTree;
  if (mode === 'sidecar' && (callers || awaitsOutsider)) return drawTree(moment, picture, look);

  const layout = meshLayout(moment, look);
  drawPanels(moment, layout, picture);
  if (mode === 'ambient') drawTunnels(moment, layout, picture);
  else
    for (const way of waysOf(moment.state))
      drawLink(moment, layout, { ...way, percent: percentOf(moment, way), flow: flowOn(moment, way) }, picture);
  drawPlane(moment, layout, picture);
  drawHosts(
    moment,
    layout,
    picture,
    hasPolicies && mode === 'ambient' && !moment.state.plane.policy.match ? shareTag : tag,
  );
  return layout;
}
