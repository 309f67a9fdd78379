/** Every service with its proxy, the links between them, and the control plane behind. */
import { statusTag } from '../drawing/hosts.ts';
import type { Tag } from '../drawing/hosts.ts';
import { drawMesh } from '../drawing/mesh.ts';
import type { MeshPicture } from '../service-mesh.types.ts';

/** On phones a caption may find no room, and no body shows an expired certificate. */
const phoneTag: Tag = (moment, host, status) =>
  status === 'expired'
    ? { badge: moment.text('service-mesh.state.expired-short'), caption: '' }
    : statusTag(moment, host, status);

export const whole: MeshPicture = {
  draw: (moment, picture) =>
    moment.tall ? drawMesh(moment, picture, { retries: 'arcs' }, phoneTag) : drawMesh(moment, picture),
};
