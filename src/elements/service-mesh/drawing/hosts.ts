/** Draws each host of a service, and its sidecar. */
import { isReady, proxyOf, splitService } from '../../../models/service-mesh/state.ts';
import type { Host, ServiceMeshState } from '../../../models/service-mesh/state.ts';
import {
  certificateOf,
  ejectionOf,
  failingAt,
  hostName,
  isFrozen,
  isUnrouted,
} from '../../../models/service-mesh/views.ts';
import type { PictureBuilder, Role } from '../../../scene/picture.ts';
import { bodyOf } from '../../../story/picture/bodies.ts';
import { adds, hiddenAt, includes, includesNode, shows } from '../../../story/picture/layers.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { certificateBody } from './certificate-body.ts';
import { hasMissedConfig } from './control-plane.ts';
import type { Layout } from './layout.ts';
import { keyName } from '../../../story/text/node-names.ts';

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

/** Whether hosts go by their versions, as they do in captions. A host that stands for its whole service needs none. */
function hasVersions(moment: MeshMoment): boolean {
  if (shows(moment, 'versions')) return true;
  if (!adds(moment, 'host-names') || hiddenAt(moment).has('versions')) return false;

  return splitService(moment.state).hosts.filter((id) => includesNode(moment, id)).length > 1;
}

/** A node's name in a sentence. A picture without versions numbers the hosts, so the sentence must too. */
export function nameBeside(moment: MeshMoment, id: string): string {
  const { state } = moment;
  const host = state.hosts.get(id);
  const given = moment.name(id);
  if (!host?.version || hasOwnName(moment, host) || hasVersions(moment)) return given;
  const { name, hosts } = state.services.get(host.service)!;
  const isAlone = hosts.every((each) => includesNode(moment, each) === (each === id));
  return keyName(moment.name, name) + (isAlone ? '' : ` ${hosts.indexOf(id) + 1}`);
}

/** Whether the author has named the host itself, and not just its service or version. */
function hasOwnName({ state, name }: MeshMoment, host: Host): boolean {
  return name(host.id) !== hostName(state, host, (part) => keyName(name, part));
}

/** The author's name for a host, or else its service's name or, in the split service, its version or number. */
function nameOf(moment: MeshMoment, { groups, standIns }: Layout, host: Host): string {
  const { name, hosts } = moment.state.services.get(host.service)!;
  if (hasOwnName(moment, host)) {
    const own = moment.name(host.id);
    // The panel names the service, so a long name need not repeat it.
    const isLong = own.length > (moment.tall ? 7 : 12) && adds(moment, 'host-names') && groups.has(host.service);
    return isLong && own.slice(0, -2) === name && own.at(-2) === ' ' ? own.slice(-1) : own;
  }
  if (host.version === '') return keyName(moment.name, name);
  if (groups.has(host.tunnel) && adds(moment, 'host-names')) return nameBeside(moment, host.id);
  if (hasVersions(moment))
    return standIns.size > 0
      ? keyName(moment.name, host.version)
      : moment.name(host.id).slice(keyName(moment.name, name).length + 1);
  // A panel names the service for all of its hosts.
  return groups.size > 0 ? String(hosts.indexOf(host.id) + 1) : nameBeside(moment, host.id);
}

const roles: { readonly [status in HostStatus]?: Role } = {
  crashed: 'crashed',
  frozen: 'frozen',
  down: 'down',
  ejected: 'ejected',
  failing: 'fail',
};

/** The words beside a host's name. */
export type Tag = (
  moment: MeshMoment,
  host: Host,
  status: HostStatus,
) => { badge: string; caption: string; role?: Role };

/** Its status, with the number that belongs to it. */
export const statusTag: Tag = ({ state, nowUs, text, readerActions }, host, status) => {
  const caption = status === 'ok' ? '' : text(`service-mesh.state.${status}`);
  if (status === 'failing') return { caption, badge: String(host.failing!.status) };
  if (status === 'slow') return { caption, badge: text('service-mesh.times', { factor: host.slow }) };
  if (status !== 'ejected') return { caption, badge: '' };
  const seconds = Math.max(0, Math.round((ejectionOf(state, host.id)!.untilUs - nowUs) / 100_000) / 10);
  // An ejected host gets no calls, so nothing else would show a reader whether it is still broken.
  const faults = [
    host.failing && 'failing',
    host.slow > 1 && 'slow',
    state.identities.get(host.id)!.stuck && 'expired-short',
  ] as const;
  const words = faults.flatMap((each) => (readerActions && each ? text(`service-mesh.state.${each}`) : []));
  // With those words, the number would make the name too wide, and the stopwatch has the time.
  const badge = words.length > 0 ? '' : text('service-mesh.seconds', { seconds });
  return { caption: [caption, ...words].join(' · '), badge };
};

/** Greys a running host whose version gets no calls. */
export const unroutedTag = (moment: MeshMoment, host: Host, status: HostStatus): ReturnType<Tag> | undefined =>
  ['ok', 'failing', 'slow'].includes(status) && shows(moment, 'weights') && isUnrouted(moment.state, host)
    ? {
        badge: moment.text('service-mesh.percent', { percent: 0 }),
        caption: moment.text('service-mesh.unrouted'),
        role: 'idle',
      }
    : undefined;

/** The number of the configuration that a host's proxy uses. */
export const versionAt = (state: ServiceMeshState, { id }: Host): string => String(proxyOf(state, id)?.version ?? '–');

function drawSidecar(
  moment: MeshMoment,
  layout: Layout,
  host: Host,
  status: HostStatus,
  picture: PictureBuilder,
): void {
  const { state, nowUs } = moment;
  const { id } = host;
  const at = layout.ends.get(id)!;
  const { scale } = layout.places.get(id)!;
  const isUp = status !== 'crashed' && status !== 'down';
  const hasVersion = isUp && shows(moment, 'control-plane') && !layout.hasSheets;
  const role = !isUp ? 'idle' : hasVersion && hasMissedConfig(state, id) ? 'fail' : 'sidecar';
  const size = layout.proxySize ?? 0.95 * scale;
  // The numbers tell the proxies apart only once there is a second configuration.
  const text = hasVersion && state.plane.version > 1 ? versionAt(state, host) : '';
  picture.prop({ id: `${id}/proxy`, body: 'ball', ...at, size, role, node: id, text });
  const { mtls = 'off' } = state.proxies.get(id)!.policy ?? {};
  const isCertified = isUp && status !== 'expired' && mtls !== 'off' && certificateOf(state, id, nowUs);
  if (layout.certificateSize && isCertified && shows(moment, 'locks')) {
    const look = { body: certificateBody, size: layout.certificateSize, role: 'ok', shadow: false } as const;
    picture.prop({ id: `${id}/certificate`, ...at, y: 0.75 * size + 0.15, ...look, node: id });
  }
}

function drawHost(
  moment: MeshMoment,
  layout: Layout,
  host: Host,
  status: HostStatus,
  tag: Tag,
  picture: PictureBuilder,
): void {
  const { state, nowUs, text, selected } = moment;
  const { id } = host;
  const { badge, caption, role = roles[status] ?? 'service' } = tag(moment, host, status);
  const version = versionAt(state, host);
  const busy = host.serving.size + host.queue.length;
  const ejection = status === 'ejected' && ejectionOf(state, id);
  const share = ejection && Math.max(0, ejection.untilUs - nowUs) / (ejection.untilUs - ejection.sinceUs);
  const place = layout.places.get(id)!;
  // A large sign would cover the host behind.
  const size = state.services.get(host.service)!.hosts.length > 2 ? 0.8 : 1.3;
  picture.node({
    id,
    role,
    body: 'orb',
    ...place,
    // A shop is wider than a service, and would hide its proxy.
    ...(bodyOf(moment, id, 'service') === 'shop' && { scale: 0.7 * place.scale }),
    inlay: nameOf(moment, layout, host),
    caption,
    spoken: text('service-mesh.spoken', { state: text(`service-mesh.state.${status}`), version, busy }),
    selected: selected === id,
    ...(badge && { badge }),
    ...(typeof share === 'number' && { timer: { share, urgent: false, size: 0.75 } }),
    ...(status === 'slow' && { strain: 'slow' }),
    ...(status === 'failing' && { carries: { body: 'alert', role: 'fail', size } }),
  });
}

export function drawHosts(moment: MeshMoment, layout: Layout, picture: PictureBuilder, tag = statusTag): void {
  const { state, nowUs } = moment;
  for (const host of state.hosts.values()) {
    const { id } = host;
    if (layout.standIns.has(id)) continue;
    const actual = statusOf(state, host, nowUs);
    const status = (actual === 'failing' || actual === 'slow') && !shows(moment, 'faults') ? 'ok' : actual;
    drawHost(moment, layout, host, status, tag, picture);
    if (state.config.mode === 'ambient') continue;
    drawSidecar(moment, layout, host, status, picture);
    // The proxy of a host whose own body tells of its trouble needs no ring.
    const ring = { at: layout.ends.get(id)!, radius: 0.42 * layout.places.get(id)!.scale, width: 0.07 };
    if (status === 'expired' || (!roles[includes(moment, 'faults') ? actual : status] && failingAt(state, id)))
      picture.paint({ form: 'ring', id: `${id}/failed`, tone: 'fail', ...ring });
  }
}
