/** Which host answers and which fails, and what the caller's proxy does about it. */
import type { MeshPicture } from '../service-mesh.types.ts';
import { canary } from './canary.ts';

export const retries: MeshPicture = { ...canary, omits: ['control-plane', 'versions', 'weights', 'locks'] };
