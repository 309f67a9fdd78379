/** The control plane sends new rules to every proxy, and each says in words whether it has them. */
import { drawPlane } from '../drawing/control-plane.ts';
import { drawPanels } from '../drawing/panels.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { drawSheets } from '../drawing/sheets.ts';
import type { MeshPicture } from '../service-mesh.types.ts';
import { configuration, rowLayout } from './configuration.ts';

export const rules: MeshPicture = {
  ...configuration,
  draw(moment, picture) {
    const layout = rowLayout(moment, { hasSheets: true, proxySize: 1.1 });
    drawPanels(moment, layout, picture);
    drawPlane(moment, layout, picture);
    drawHosts(moment, layout, picture);
    drawSheets(moment, layout, picture);
    return layout;
  },
};
