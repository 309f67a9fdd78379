/** The `sidecars` picture, with the locks and certificates of mutual TLS. */
import type { MeshPicture } from '../service-mesh.types.ts';
import { sidecars } from './sidecars.ts';

export const encryption: MeshPicture = { ...sidecars, omits: ['control-plane', 'versions', 'weights', 'results'] };
