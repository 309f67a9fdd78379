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
import type { ControlBusSpec } from '../../scene/kits/control-bus.ts';
import { controlBus } from '../../scene/kits/control-bus.ts';
import { meshLink } from '../../scene/kits/mesh-link.ts';
import { sidecar, SIDECAR } from '../../scene/kits/sidecar.ts';
import { serviceTray } from '../../scene/kits/tray.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import { isQuick } from '../../story/picture/packets.ts';
import type { Layout } from './layout.ts';
import { layoutOf } from './layout.ts';
import { isSparse, isTerse, shows } from '../../story/picture/layers.ts';
import type { MeshMoment } from './service-mesh.types.ts';

/** Enlarged to fit the control plane's label. */
const PLANE_SCALE = 1.25;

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
 * Draws the plate, services, links and control plane. `flow` means that the `moving` messages are too quick to draw.
 */
export function drawSystem(
  moment: MeshMoment,
  picture: PictureBuilder,
  moving: readonly Addressed[] = [],
): { readonly layout: Layout; readonly bus: ControlBusSpec; readonly flow: boolean } {
  const { state, tall } = moment;
  const layout = layoutOf(state, tall, isSparse(moment));
  picture.plate(layout.plate);
  drawGrounds(moment, layout, picture);
  const bus = busOf(state, layout);
  const hasPlane = shows(moment, 'control-plane');
  if (hasPlane) controlBus(picture, bus);
  const flow = isQuick(state.config.latencyUs, moment);
  if (state.config.mode === 'ambient') drawTunnels(moment, layout, flow, moving, picture);
  else for (const way of waysOf(state)) drawLink(moment, layout, way, flow, moving, picture);
  if (hasPlane) drawPlane(moment, layout, picture);
  for (const host of state.hosts.values()) drawHost(moment, layout, host, picture);
  return { layout, bus, flow };
}

function drawGrounds(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text, tall } = moment;
  for (const [id, box] of layout.trays) {
    const service = state.services.get(id);
    const name = service?.name ?? text('service-mesh.machine', { number: id.slice(1) });
    serviceTray(picture, {
      id: `ground/${id}`,
      ...box,
      name,
      ...(service ? { nameAt: tall ? { x: -0.5, z: 0.84 } : { x: 0.55, z: 0.84 } } : { nameAt: { x: 0, z: 0.88 } }),
    });
  }
  if (state.config.mode === 'ambient') return;
  const entry = layout.ends.get(state.services.get('s1')!.hosts[0]!)!;
  const edge = Math.max(0.12 - layout.plate.width / 2, isSparse(moment) ? entry.x - 1.5 : -Infinity);
  picture.paint({
    form: 'line',
    id: 'ingress',
    tone: 'muted',
    width: 0.05,
    arrow: true,
    points: [
      { x: edge, z: entry.z },
      { x: entry.x - 0.42, z: entry.z },
    ],
  });
}

/** The bus runs in front of the control plane, with a drop to every proxy. */
function busOf(state: ServiceMeshState, layout: Layout): ControlBusSpec {
  const plane = layout.places.get('p1')!;
  return {
    id: 'p1/bus',
    from: { x: plane.x, z: plane.z + 0.4 * PLANE_SCALE },
    z: layout.bus,
    to: [...state.proxies.keys()].map((id) => ({ id, ...layout.ends.get(id)! })),
  };
}

function drawPlane(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, name, text, selected } = moment;
  const { up, version, answers } = state.plane;
  const { x, z } = layout.places.get('p1')!;
  const done = [...state.proxies.keys()].filter(
    (id) => answers.get(id)?.version === version && answers.get(id)?.ok === true,
  ).length;
  picture.node({
    id: 'p1',
    role: !up ? 'crashed' : state.frozen.has('p1') ? 'frozen' : 'control-plane',
    x,
    z,
    inlay: up ? text('service-mesh.config', { version }) : '',
    caption: up ? name('p1') : text('role.crashed'),
    ...(up && moment.tall && { nameSide: 'right' }),
    ...(up && isTerse(moment) && { badge: name('p1') }),
    spoken: text('service-mesh.spoken-plane', { version, done, all: state.proxies.size }),
    ...(up ? { body: 'tower' as const, scale: PLANE_SCALE } : {}),
    ...(selected === 'p1' ? { selected: true } : {}),
  });
}

/** The author's name for a host, or else its service's name or, in the split service, its version or number. */
function inlayOf(moment: MeshMoment, host: Host): string {
  const { name, hosts } = moment.state.services.get(host.service)!;
  if (moment.name(host.id) !== hostName(moment.state, host)) return moment.name(host.id);
  if (host.version === '') return name;
  return shows(moment, 'versions') ? host.version : String(hosts.indexOf(host.id) + 1);
}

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
  const caption = standing === 'ok' ? '' : text(`service-mesh.state.${standing}`);
  // On phones only badges are shown.
  const badge =
    short !== '' || !isTerse(moment) || standing === 'ok'
      ? short
      : text(`service-mesh.state.${standing === 'expired' ? 'expired-short' : standing}`);
  const spoken = text('service-mesh.spoken', {
    state: text(`service-mesh.state.${standing}`),
    version,
    busy: host.serving.size + host.queue.length,
  });
  const shared = {
    id,
    ...place,
    name: inlayOf(moment, host),
    caption,
    spoken,
    ...(badge === '' ? {} : { badge }),
    ...(selected === id ? { selected: true } : {}),
  };
  if (standing === 'crashed' || standing === 'frozen' || standing === 'down' || state.config.mode === 'ambient') {
    const role: Role =
      standing === 'crashed'
        ? 'crashed'
        : standing === 'frozen'
          ? 'frozen'
          : standing === 'ejected'
            ? 'ejected'
            : 'service';
    picture.node({
      ...shared,
      role,
      x: place.x,
      z: place.z,
      inlay: shared.name,
      ...(standing === 'down' ? { role: 'idle' as const, body: 'orb' as const } : {}),
    });
    if (state.config.mode === 'sidecar')
      picture.solid({
        id: `${id}/proxy`,
        shape: 'orb',
        ...layout.ends.get(id)!,
        width: SIDECAR.width * place.scale,
        height: SIDECAR.width * place.scale,
        role: standing === 'frozen' ? 'sidecar' : 'idle',
        node: id,
        opacity: 0.7,
      });
    return;
  }
  const failed = failingAt(state, id) || standing === 'expired';
  sidecar(picture, {
    ...shared,
    version: shows(moment, 'control-plane') ? version : '',
    ...(ejection ? { ejected: { share: (ejection.untilUs - nowUs) / (ejection.untilUs - ejection.sinceUs) } } : {}),
    ...(failed ? { failed: 1 } : {}),
  });
}

const secondsOf = (ms: number): number => Math.max(0, Math.round(ms / 100) / 10);

/** Draws a call path with a width that reflects its share, dashed if blocked. */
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
  const cut = isCut(state.network, from, to) || isCut(state.network, to, from);
  const blocked = cut || circuit === 'open' || !host.up || ejectionOf(state, to) !== null;
  const wire = wireOf(state, from, to);
  const percent =
    host.version === '' || blocked || !shows(moment, 'weights') || (share === 0 && way.weight === 0)
      ? ''
      : text('service-mesh.percent', { percent: Math.round(share * 100) });
  const match = state.proxies.get(from)?.policy?.match;
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  const count = moving.filter((message) => isBetween(message, from, to)).length;
  const crowded =
    (layout.places.get(to)?.scale ?? 1) < 0.8 && wire === 'mtls' && !blocked && !tall && shows(moment, 'locks');
  if (crowded) {
    // There is no room for padlocks, so only the double line shows mTLS.
    picture.link({
      id: `${from}-${to}`,
      from: layout.ends.get(from)!,
      to: layout.ends.get(to)!,
      state: 'live',
      role: 'sidecar',
      trim: 0.3,
      weight: 0.7,
      double: 0.09,
      ...(flow && count > 0 ? { flow: Math.round(count / hopSeconds) } : {}),
    });
    return;
  }
  meshLink(picture, {
    id: `${from}-${to}`,
    from: layout.ends.get(from)!,
    to: layout.ends.get(to)!,
    state: blocked ? 'blocked' : wire === 'mtls' || wire === 'plain' ? 'live' : 'idle',
    role: cut || circuit === 'open' ? 'fail' : 'sidecar',
    mtls: !blocked && wire === 'mtls' && shows(moment, 'locks'),
    narrow: tall,
    weight: host.version === '' || !shows(moment, 'weights') ? 0.2 : share,
    label:
      circuit === 'closed'
        ? match?.version === host.version && !blocked
          ? `${percent && `${percent} + `}${match.header}=${match.value}`
          : percent
        : tall
          ? ''
          : text(`service-mesh.circuit.${circuit}`),
    ...(flow && count > 0 && !cut ? { flow: Math.round(count / hopSeconds) } : {}),
  });
  // On a phone a link can be shorter than this label, so the label goes to the callee.
  if (tall && circuit !== 'closed')
    picture.label({
      id: `${from}-${to}/circuit`,
      node: to,
      at: { ...layout.ends.get(to)!, y: 0 },
      text: text(`service-mesh.circuit.${circuit}`),
      role: 'fail',
      priority: 32,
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
  const { state, name, text, selected, tall } = moment;
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  for (const { id, tunnel } of state.hosts.values())
    picture.link({
      id: `${id}-${tunnel}`,
      from: layout.places.get(id)!,
      to: layout.ends.get(id)!,
      state: state.proxies.get(tunnel)!.up ? 'live' : 'blocked',
      role: 'service',
      trim: 0.4,
      weight: 0.7,
    });
  for (const { id, up, version } of state.proxies.values()) {
    const { x, z, scale } = layout.places.get(id)!;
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
        narrow: tall,
        weight: 0.3,
        label: '',
        ...(flow && count > 0 ? { flow: Math.round(count / hopSeconds) } : {}),
      });
    }
    picture.node({
      id,
      role: !up ? 'crashed' : state.frozen.has(id) ? 'frozen' : 'sidecar',
      x,
      z,
      scale: up ? scale : 0.6,
      // A crashed proxy is crossed out, with its name beside it.
      inlay: up ? String(version ?? '–') : name(id),
      caption: id === 'w1' || !up ? (up ? text('service-mesh.waypoint') : text('role.crashed')) : name(id),
      spoken: text('service-mesh.spoken-proxy', { version: version ?? '–' }),
      ...(selected === id ? { selected: true } : {}),
    });
  }
}
