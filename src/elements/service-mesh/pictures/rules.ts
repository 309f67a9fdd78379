/** The control plane sends new rules to every proxy, and each says in words whether it has them. */
import { drawPlane } from '../drawing/control-plane.ts';
import { drawGrounds } from '../drawing/grounds.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { drawSheets } from '../drawing/sheets.ts';
import type { MeshPicture } from '../service-mesh.types.ts';
import { configuration, rowLayout } from './configuration.ts';

export const rules: MeshPicture = {
  ...configuration,
  draw(moment, picture) {
    // The tags above the sheets would hide a sign or an arrowhead nearer to the proxies.
    const outsider = { signSize: 1.6, signAt: 0.73, reach: 0.55 };
    const layout = rowLayout(moment, { outsider, hasSheets: true, proxySize: 1.2 });
    drawGrounds(moment, layout, picture);
    drawPlane(moment, layout, picture);
    drawHosts(moment, layout, picture);
    drawSheets(moment, layout, picture);
    return layout;
  },
};
