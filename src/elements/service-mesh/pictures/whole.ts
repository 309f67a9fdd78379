/** Every service with its proxy, the links between them, and the control plane behind. */

import { waysOf, wireOf } from '../../../models/service-mesh/views.ts';
import { along } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import { statusTag } from '../drawing/hosts.ts';
import type { Tag } from '../drawing/hosts.ts';
import type { Layout } from '../drawing/layout.ts';
import { isBlocked } from '../drawing/links.ts';
import { drawMesh } from '../drawing/mesh.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';

const shortTag: Tag = (moment, host, status) => {
  // On phones a caption may find no room, and no body shows an expired certificate.
  if (status === 'expired' && moment.tall)
    return { badge: moment.text('service-mesh.state.expired-short'), caption: '' };
  // A longer caption would cross the wire between the proxies.
  if (status === 'ejected' && host.failing && moment.readerActions)
    return { badge: String(host.failing.status), caption: moment.text('service-mesh.state.ejected') };
  return statusTag(moment, host, status);
};

/** Names one proxy and one padlock. Neither is a node with a name, and a phone folds the legend away. */
function nameParts(moment: MeshMoment, { ends, ports }: Layout, picture: PictureBuilder): void {
  const { state, text, tall } = moment;
  const look = { role: 'text', priority: 'detail', ground: 'plain', small: true } as const;
  // The last host stands in front, where there is room beside it.
  const host = [...state.hosts.keys()].at(-1)!;
  const { x, z } = ends.get(host)!;
  const beside =
    tall || state.hosts.get(host)!.version
      ? ({ at: { x, y: 0.2, z }, side: 'left' } as const)
      : ({ at: { x: x + 0.5, y: 0, z: z + 0.4 }, side: 'right' } as const);
  if (showsNode(moment, host))
    picture.label({ id: `${host}/proxy-name`, text: text('role.sidecar'), ...beside, ...look });
  const way = waysOf(state)[0]!;
  const hasLock = wireOf(state, way.from, way.to) === 'mtls' && !isBlocked(state, way);
  if (!hasLock || !shows(moment, 'locks') || !shows(moment, 'calls')) return;
  const link = `${way.from}-${way.to}`;
  const at = { ...along([ports.get(way.from)!, ports.get(way.to)!], 0.5), y: tall ? 0.2 : 0.5 };
  picture.label({
    id: `${link}/lock-name`,
    link,
    at,
    text: text('service-mesh.padlock'),
    side: tall ? 'right' : 'above',
    ...look,
  });
}

export const whole: MeshPicture = {
  draw(moment, picture) {
    const layout = drawMesh(moment, picture, moment.tall ? { retries: 'arcs' } : {}, shortTag);
    const hasSidecars = moment.state.config.mode === 'sidecar';
    if (hasSidecars && !layout.isCrowded) nameParts(moment, layout, picture);
    // In an ambient mesh, the caller has no proxy of its own to point at: the shared waypoint does the retrying.
    return { ...layout, namesHarm: hasSidecars };
  },
};
