/** The proxies and the share of calls on each link, without what configures and secures them. */
import { drawMesh } from '../drawing/mesh.ts';
import type { MeshPicture } from '../service-mesh.types.ts';

export const dataPlane: MeshPicture = { draw: drawMesh, omits: ['control-plane', 'locks'], isCropped: true };
