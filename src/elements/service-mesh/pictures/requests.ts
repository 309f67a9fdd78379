/** The way of a request from proxy to proxy, and its answer. */
import { drawMesh } from '../drawing/mesh.ts';
import type { MeshPicture } from '../service-mesh.types.ts';

export const requests: MeshPicture = {
  draw: (moment, picture) => drawMesh(moment, picture, { outsider: { signSize: 1, stays: true } }),
  omits: ['control-plane', 'weights'],
  isCropped: true,
  follows: true,
};
