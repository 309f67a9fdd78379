/** The latest results beside each host of the called service, and its share of the calls. */
import { waysOf, wireOf } from '../../../models/service-mesh/views.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { includes } from '../../../story/picture/layers.ts';
import { drawPlane } from '../drawing/control-plane.ts';
import { drawPanels } from '../drawing/panels.ts';
import { drawHosts } from '../drawing/hosts.ts';
import type { Layout } from '../drawing/layout.ts';
import { drawLink, isBlocked } from '../drawing/links.ts';
import { resultsLayout } from '../drawing/results-layout.ts';
import { shareTag } from '../drawing/share-tag.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';
import { fewServices } from './limits.ts';

export function drawCallees(moment: MeshMoment, layout: Layout, picture: PictureBuilder): Layout {
  const { state } = moment;
  drawPanels(moment, layout, picture);
  for (const way of waysOf(state)) {
    const isUnused = wireOf(state, way.from, way.to) === 'none' && !isBlocked(state, way);
    // An unused link would cross the wires of the control plane. A flow's dashes would look like an ejected host's.
    if (!(isUnused && includes(moment, 'control-plane'))) drawLink(moment, layout, way, picture);
  }
  drawPlane(moment, layout, picture);
  drawHosts(moment, layout, picture, shareTag);
  return layout;
}

export const canary: MeshPicture = {
  draw: (moment, picture) => drawCallees(moment, resultsLayout(moment), picture),
  omits: ['control-plane', 'locks'],
  isCropped: true,
  limit: { ...fewServices, otherwise: 'data-plane' },
};
