/** Draws the mesh: services with their proxies, links weighted by their share of calls, and the control plane above. */
import { isBetween, isCut } from '../../models/kernel/network-state.ts';
import type { Addressed } from '../../models/kernel/network-state.ts';
import type { Host, ServiceMeshState } from '../../models/service-mesh/state.ts';
import { isReady } from '../../models/service-mesh/state.ts';
import type { Way } from '../../models/service-mesh/views.ts';
import {
  certificateOf,
  circuitOf,
  ejectionOf,
  failingAt,
  hostName,
  isFrozen,
  shareOfCalls,
  waysOf,
  wireOf,
} from '../../models/service-mesh/views.ts';
import { meshLink } from '../../scene/kits/mesh-link.ts';
import type { NodeMark, PictureBuilder, Role } from '../../scene/picture.ts';
import { scaleAs } from '../../scene/roles.ts';
import { isQuick } from '../../story/picture/packets.ts';
import { certificateBody } from './certificate-body.ts';
import type { Layout } from './layout.ts';
import { layoutOf } from './layout.ts';
import { drawPlane, hasMissedConfig } from './plane.picture.ts';
import { isTerse, shows } from '../../story/picture/layers.ts';
import type { MeshMoment } from './service-mesh.types.ts';

export type HostStatus = 'ok' | 'failing' | 'slow' | 'ejected' | 'crashed' | 'frozen' | 'expired' | 'down';

/** A host's status. Process faults take precedence over the proxies' view of it. */
export function statusOf(state: ServiceMeshState, host: Host, nowUs: number): HostStatus {
  if (!host.up) return 'crashed';
  if (isFrozen(state, host.id)) return 'frozen';
  if (!isReady(state, host.id)) return 'down';
  if (ejectionOf(state, host.id) !== null) return 'ejected';
  const certificate = certificateOf(state, host.id, nowUs);
  if (state.plane.policy.mtls !== 'off' && (certificate === null || certificate.leftUs <= 0)) return 'expired';
  return host.failing !== null ? 'failing' : host.slow > 1 ? 'slow' : 'ok';
}

/**
 * Draws the ground, services, links and control plane. `flow` means that the `moving` messages are too quick to draw.
 */
export function drawSystem(
  moment: MeshMoment,
  picture: PictureBuilder,
  moving: readonly Addressed[] = [],
): { readonly layout: Layout; readonly flow: boolean } {
  const { state } = moment;
  const layout = layoutOf(moment);
  picture.plate(layout.plate);
  drawGrounds(moment, layout, picture);
  const flow = isQuick(state.config.latencyUs, moment);
  if (state.config.mode === 'ambient') drawTunnels(moment, layout, flow, moving, picture);
  else if (shows(moment, 'calls'))
    for (const way of waysOf(state)) drawLink(moment, layout, way, flow, moving, picture);
  if (shows(moment, 'control-plane')) drawPlane(moment, layout, picture);
  for (const host of state.hosts.values()) drawHost(moment, layout, host, picture);
  return { layout, flow };
}

/** The thickness of the ground. Cliffs would lie behind the links and names. */
export const SLAB = 0.22;

function drawGrounds(
  moment: MeshMoment,
  { pillars, islands, places, isCrowded, closeUp }: Layout,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  for (const [id, outline] of pillars)
    if (id !== 'o1' && (id !== 'p1' || shows(moment, 'control-plane')))
      picture.island({ id: `${id}/pillar`, outline, drop: SLAB });
  for (const [id, outline] of islands) {
    picture.island({ id: `ground/${id}`, outline, drop: SLAB });
    const [xs, zs] = [outline.map(({ x }) => x), outline.map(({ z }) => z)];
    // A row of services in front would hide the cliff.
    const edge =
      isCrowded && state.services.has(id) ? { x: Math.max(...xs) - 0.7, y: 0.3, z: Math.min(...zs) } : undefined;
    picture.label({
      id: `ground/${id}/name`,
      at: edge ?? { x: (Math.min(...xs) + Math.max(...xs)) / 2, y: -0.55, z: Math.max(...zs) },
      text: state.services.get(id)?.name ?? text('service-mesh.machine', { number: id.slice(1) }),
      role: 'text',
      // Like a name, it must not give way to a callout.
      priority: 60,
      side: 'centre',
      ground: 'plain',
      strong: true,
    });
  }
  if (state.config.mode === 'ambient' || closeUp) return;
  const entry = state.services.get('s1')!.hosts[0]!;
  const { x, z } = places.get(entry)!;
  const points = [x - 1.05, x + 0.35].map((along) => ({ x: along, z: z + 0.85 }));
  picture.paint({ form: 'line', id: `${entry}/ingress`, tone: 'muted', width: 0.06, arrow: true, points });
}

/** The author's name for a host, or else its service's name or, in the split service, its version or number. */
function nameOf(moment: MeshMoment, host: Host): string {
  const { name, hosts } = moment.state.services.get(host.service)!;
  if (moment.name(host.id) !== hostName(moment.state, host)) return moment.name(host.id);
  if (host.version === '') return name;
  return shows(moment, 'versions') ? host.version : String(hosts.indexOf(host.id) + 1);
}

const roles: { readonly [status in HostStatus]?: Role } = {
  crashed: 'crashed',
  frozen: 'frozen',
  down: 'down',
  ejected: 'ejected',
  failing: 'fail',
};

function drawHost(moment: MeshMoment, layout: Layout, host: Host, picture: PictureBuilder): void {
  const { state, nowUs, text, selected } = moment;
  const { id } = host;
  const place = layout.places.get(id)!;
  const status = statusOf(state, host, nowUs);
  const standing = (status === 'failing' || status === 'slow') && !shows(moment, 'faults') ? 'ok' : status;
  const ejection = ejectionOf(state, id);
  const version = String(state.proxies.get(state.config.mode === 'ambient' ? host.tunnel : id)?.version ?? '–');
  const short =
    standing === 'ejected' && ejection
      ? text('service-mesh.seconds', { seconds: secondsOf((ejection.untilUs - nowUs) / 1000) })
      : standing === 'failing'
        ? String(host.failing!.status)
        : standing === 'slow'
          ? text('service-mesh.times', { factor: host.slow })
          : '';
  // On phones a caption may find no room, and no body shows an expired certificate.
  const isBrief = isTerse(moment) && standing === 'expired';
  // Beside the results, the body tells of the fault, and the share of calls keeps off the link.
  const way = layout.closeUp === 'results' && waysOf(state).find(({ to }) => to === id);
  const badge = way ? percentOf(moment, way) : isBrief ? text('service-mesh.state.expired-short') : short;
  // "Failing 10%" would read as an error rate.
  const isPlain = standing === 'ok' || isBrief || (standing === 'failing' && way && badge);
  const caption = isPlain ? '' : text(`service-mesh.state.${standing}`);
  const spoken = text('service-mesh.spoken', {
    state: text(`service-mesh.state.${standing}`),
    version,
    busy: host.serving.size + host.queue.length,
  });
  // A large sign would cover the host behind.
  const hasRowsClose = state.services.get(host.service)!.hosts.length > 2;
  const timer: NodeMark['timer'] =
    standing === 'ejected' && ejection
      ? { share: Math.max(0, ejection.untilUs - nowUs) / (ejection.untilUs - ejection.sinceUs), urgent: false }
      : undefined;
  picture.node({
    id,
    role: roles[standing] ?? 'service',
    body: 'orb',
    ...place,
    inlay: nameOf(moment, host),
    caption,
    spoken,
    selected: selected === id,
    ...(badge && { badge }),
    ...(timer && { timer }),
    ...(standing === 'slow' && { strain: 'slow' }),
    ...(standing === 'failing' && { carries: { body: 'alert', role: 'fail', size: hasRowsClose ? 0.8 : 1.3 } }),
  });
  if (state.config.mode === 'ambient') return;
  const at = layout.ends.get(id)!;
  const isUp = standing !== 'crashed' && standing !== 'down';
  picture.prop({
    id: `${id}/proxy`,
    body: 'ball',
    ...at,
    size: layout.closeUp === 'rollout' ? 1.9 : 0.95 * place.scale,
    role: !isUp ? 'idle' : shows(moment, 'control-plane') && hasMissedConfig(state, id) ? 'fail' : 'sidecar',
    node: id,
    text: isUp && shows(moment, 'control-plane') ? version : '',
  });
  const isCertified = standing !== 'expired' && (state.proxies.get(id)?.policy?.mtls ?? 'off') !== 'off';
  if (layout.closeUp && isUp && isCertified && certificateOf(state, id, nowUs) && shows(moment, 'locks')) {
    const x = at.x + (layout.closeUp === 'connection' ? 0.3 : 0.15) * Math.sign(at.x - place.x);
    picture.prop({
      id: `${id}/certificate`,
      body: certificateBody,
      x,
      y: (layout.closeUp === 'rollout' ? 1.4 : 0.6) * place.scale,
      z: at.z,
      size: layout.closeUp === 'connection' ? 1.6 : 1,
      role: 'ok',
      node: id,
      shadow: false,
    });
  }
  // The proxy of a host that shows its own trouble needs no ring.
  if (standing === 'expired' || (!roles[standing] && failingAt(state, id)))
    picture.paint({ form: 'ring', id: `${id}/failed`, tone: 'fail', at, radius: 0.42 * place.scale, width: 0.07 });
}

const secondsOf = (ms: number): number => Math.max(0, Math.round(ms / 100) / 10);

const isCutOff = ({ network }: ServiceMeshState, { from, to }: Way): boolean =>
  isCut(network, from, to) || isCut(network, to, from);

function isBlocked(state: ServiceMeshState, way: Way): boolean {
  const { id, service, up } = state.hosts.get(way.to)!;
  return (
    isCutOff(state, way) || circuitOf(state, way.from, service) === 'open' || !up || ejectionOf(state, id) !== null
  );
}

/** A link's share of the calls, or nothing if it has none to show. */
function percentOf(moment: MeshMoment, way: Way): string {
  const { state, text } = moment;
  return state.hosts.get(way.to)!.version === '' ||
    way.weight === 0 ||
    isBlocked(state, way) ||
    !shows(moment, 'weights')
    ? ''
    : text('service-mesh.percent', { percent: Math.round(shareOfCalls(state, way) * 100) });
}

/** Draws a link whose width reflects its share of the calls, and which is broken if it is blocked. */
function drawLink(
  moment: MeshMoment,
  layout: Layout,
  way: Way,
  flow: boolean,
  moving: readonly Addressed[],
  picture: PictureBuilder,
): void {
  const { state, text, tall } = moment;
  const { from, to } = way;
  const host = state.hosts.get(to)!;
  const share = shareOfCalls(state, way);
  const circuit = circuitOf(state, from, host.service);
  const cut = isCutOff(state, way);
  const blocked = isBlocked(state, way);
  const wire = wireOf(state, from, to);
  // In a close view, links that carry nothing would cross the wires of the control plane.
  if (wire === 'none' && !blocked && layout.closeUp && shows(moment, 'control-plane')) return;
  const percent = layout.closeUp ? '' : percentOf(moment, way);
  const match = state.proxies.get(from)?.policy?.match;
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  const count = moving.filter((message) => isBetween(message, from, to)).length;
  const rule = match?.version === host.version && !blocked ? `${match.header}=${match.value}` : '';
  const words = circuit === 'closed' ? rule : text(`service-mesh.circuit.${circuit}`);
  meshLink(picture, {
    id: `${from}-${to}`,
    from: layout.ends.get(from)!,
    to: layout.ends.get(to)!,
    state: blocked ? 'blocked' : wire === 'mtls' || wire === 'plain' ? 'live' : 'idle',
    role: cut || circuit === 'open' ? 'fail' : 'sidecar',
    mtls: !blocked && wire === 'mtls' && shows(moment, 'locks'),
    lockSize: layout.isCrowded ? 0 : layout.closeUp === 'connection' ? 1.4 : layout.closeUp ? 0.8 : 0.46,
    weight: host.version === '' || !shows(moment, 'weights') ? 0.2 : share,
    label: [circuit === 'closed' && percent, !tall && words].filter(Boolean).join(' + '),
    hasArrow: layout.closeUp === 'results',
    // Beside the results, dashes would look like those of an ejected host.
    ...(flow && count > 0 && !cut && layout.closeUp !== 'results' ? { flow: Math.round(count / hopSeconds) } : {}),
  });
  // On a phone a link can be shorter than these words, so they go to the callee.
  if (tall && words)
    picture.label({
      id: `${from}-${to}/${circuit === 'closed' ? 'rule' : 'circuit'}`,
      node: to,
      at: { ...layout.ends.get(to)!, y: 0 },
      text: words,
      role: circuit === 'closed' ? 'text' : 'fail',
      priority: 39,
      side: 'below',
      ground: 'pill',
      small: true,
    });
}

/** In ambient mode, hosts link to their machine's ztunnel, and ztunnels link to the waypoint. */
function drawTunnels(
  moment: MeshMoment,
  layout: Layout,
  flow: boolean,
  moving: readonly Addressed[],
  picture: PictureBuilder,
): void {
  const { state, name, text, selected } = moment;
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  for (const { id, tunnel } of state.hosts.values())
    picture.link({
      id: `${id}-${tunnel}`,
      from: layout.places.get(id)!,
      to: layout.ends.get(id)!,
      state: state.proxies.get(tunnel)!.up ? 'live' : 'blocked',
      role: 'service',
      trim: 0.4,
      road: 0,
      weight: 0.7,
    });
  for (const { id, up, version } of state.proxies.values()) {
    if (id !== 'w1') {
      const hosts = [...state.hosts.values()].filter(({ tunnel }) => tunnel === id).map((host) => host.id);
      const count = moving.filter((each) => hosts.includes(each.from) || hosts.includes(each.to)).length;
      const wires = hosts.flatMap((host) => [wireOf(state, host, 'w1'), wireOf(state, 'w1', host)]);
      const cut = hosts.every((host) => isCut(state.network, host, 'w1'));
      const live = wires.includes('mtls') || wires.includes('plain');
      meshLink(picture, {
        id: `${id}-w1`,
        from: layout.ends.get(id)!,
        to: layout.ends.get('w1')!,
        state: cut || !up || !state.proxies.get('w1')!.up ? 'blocked' : live ? 'live' : 'idle',
        role: cut ? 'fail' : 'sidecar',
        mtls: up && wires.includes('mtls') && shows(moment, 'locks'),
        weight: 0.3,
        label: '',
        ...(flow && count > 0 ? { flow: Math.round(count / hopSeconds) } : {}),
      });
    }
    const role = !up ? 'crashed' : state.frozen.has(id) ? 'frozen' : 'sidecar';
    const place = layout.places.get(id)!;
    picture.node({
      id,
      role,
      body: 'ball',
      ...place,
      scale: place.scale * scaleAs('sidecar', role),
      inlay: name(id),
      caption: up ? '' : text('role.crashed'),
      ...(up && shows(moment, 'control-plane') && { badge: String(version ?? '–') }),
      spoken: text('service-mesh.spoken-proxy', { version: version ?? '–' }),
      ...(selected === id ? { selected: true } : {}),
    });
  }
}
