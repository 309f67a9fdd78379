/** One host stands for each version, at the end of a flow as wide as the version's share of the calls. */
import { splitService } from '../../../models/service-mesh/state.ts';
import type { Host, ServiceMeshState } from '../../../models/service-mesh/state.ts';
import { shareOfCalls, waysOf } from '../../../models/service-mesh/views.ts';
import { splitCaller } from '../../../models/service-mesh/topology.ts';
import { along, apart, beside } from '../../../scene/kits/polyline.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { drawPanels } from '../drawing/panels.ts';
import { drawHosts, statusOf, statusTag, unroutedTag } from '../drawing/hosts.ts';
import type { Tag } from '../drawing/hosts.ts';
import { Plan, portOf } from '../drawing/layout.ts';
import { drawLink, flowOn, isBlocked } from '../drawing/links.ts';
import { resultsLayout } from '../drawing/results-layout.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';
import { fewServices } from './limits.ts';

const firstLike = (state: ServiceMeshState, { version }: Host): Host =>
  splitService(state)
    .hosts.map((id) => state.hosts.get(id)!)
    .find((host) => host.version === version)!;

const shareOf = (state: ServiceMeshState, { version }: Host): number =>
  waysOf(state)
    .filter(({ to }) => state.hosts.get(to)!.version === version)
    .reduce((sum, way) => sum + shareOfCalls(state, way), 0);

/** A host cannot stand for one that is in another state, and a flow cannot show a blocked link. */
const areAlike = ({ state, nowUs }: MeshMoment): boolean =>
  waysOf(state).every((way) => {
    const host = state.hosts.get(way.to)!;
    if (host.version === '') return true;
    return !isBlocked(state, way) && statusOf(state, host, nowUs) === statusOf(state, firstLike(state, host), nowUs);
  });

/** The header rule that the caller's proxy has received, which is named at its flow. */
const matchAt = ({ state }: MeshMoment) => state.proxies.get(splitCaller(state.config))!.policy?.match;

const shareTag: Tag = (moment, host, status) => {
  // With a header rule, the weights apply only to the other calls.
  if (host.version === '' || !shows(moment, 'weights') || matchAt(moment)) return statusTag(moment, host, status);
  const percent = Math.round(100 * shareOf(moment.state, host));
  // "Failing 10%" would read as an error rate.
  const caption = status === 'failing' ? '' : statusTag(moment, host, status).caption;
  return unroutedTag(moment, host, status) ?? { badge: moment.text('service-mesh.percent', { percent }), caption };
};

/** An arrow whose width is its share of the calls. Its head is an area of its own, because an area must be star-shaped. */
function drawFlow(id: string, from: Floor, to: Floor, share: number, picture: PictureBuilder): void {
  const at = (distance: number): Floor => along([from, to], distance / apart(from, to));
  const half = Math.max(0.015, 0.24 * share);
  const end = apart(from, to) - 0.6;
  const shaft = [at(0.6), at(end - 0.25 - half)];
  const points = [...beside(shaft, half), ...beside(shaft, -half).reverse()];
  const [left, right] = [1, -1].map((side) => beside(shaft, side * (1.3 * half + 0.1))[1]!);
  const head = [left!, at(end), right!];
  picture.paint({ form: 'area', id, tone: 'leader-body', points });
  picture.paint({ form: 'area', id: `${id}/head`, tone: 'leader-body', points: head });
  const outline = [...points.slice(0, 2), ...head, ...points.slice(2)];
  picture.paint({ form: 'line', id: `${id}/edge`, tone: 'leader', width: 0.02, closed: true, points: outline });
}

export const split: MeshPicture = {
  draw(moment, picture) {
    const { state } = moment;
    const plan = new Plan();
    const hosts = splitService(state).hosts.map((id) => state.hosts.get(id)!);
    for (const host of hosts)
      if (firstLike(state, host) !== host) plan.standIns.set(host.id, firstLike(state, host).id);
    const layout = resultsLayout(moment, { hasBounceRoom: false }, plan);
    drawPanels(moment, layout, picture);
    for (const way of waysOf(state))
      if (!state.hosts.get(way.to)!.version) drawLink(moment, layout, { ...way, flow: flowOn(moment, way) }, picture);

    const caller = splitCaller(state.config);
    const match = matchAt(moment);
    for (const host of hosts) {
      // A quarter of the calls carry the header.
      const share = match
        ? (3 * shareOf(state, host) + Number(match.version === host.version)) / 4
        : shareOf(state, host);
      if (plan.standIns.has(host.id) || share === 0 || !shows(moment, 'calls')) continue;
      const from = portOf(layout, caller);
      const to = portOf(layout, host.id);
      drawFlow(`${caller}-${host.id}`, from, to, share, picture);

      if (match?.version !== host.version) continue;
      const at = { ...along([from, to], 0.55), y: 0 };
      const look = { role: 'text', ...causeLook, side: to.z < from.z ? 'above' : 'below' } as const;
      picture.label({ id: `${host.id}/header`, at, text: `${match.header}=${match.value}`, ...look });
    }
    drawHosts(moment, layout, picture, shareTag);
    return layout;
  },
  omits: ['control-plane', 'locks'],
  isCropped: true,
  limit: {
    fits: (moment) => fewServices.fits(moment) && areAlike(moment),
    text: 'service-mesh.limit.alike',
    otherwise: 'canary',
  },
};
