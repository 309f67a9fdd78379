import type { MeshPicture } from '../service-mesh.types.ts';

/** One caller, and up to three hosts that it calls. */
export const twoServices: NonNullable<MeshPicture['limit']> = {
  fits: ({ state }) => state.config.mode === 'sidecar' && state.services.size === 2 && state.hosts.size <= 4,
  text: 'service-mesh.limit.two-services',
};
