/** Draws a backend: body, probe ring, queue, slots, utilisation and status. */
import { capacityOf, historyLength } from '../../models/load-balancer/state.ts';
import type { Backend, LoadBalancerState } from '../../models/load-balancer/state.ts';
import { floorRing, isInRotation, viewOf, waitingAt } from '../../models/load-balancer/views.ts';
import type { FloorRing } from '../../models/load-balancer/views.ts';
import { probeMarks, probeRing } from '../../scene/kits/probe-ring.ts';
import { partRing } from '../../scene/kits/quorum-ring.ts';
import { QUEUE, queuePile, slotTray } from '../../scene/kits/queue-slots.ts';
import type { Floor, NodeMark, PictureBuilder, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Layout } from './layout.ts';
import { shows } from '../../story/picture/layers.ts';
import { shareOf } from '../../models/load-balancer/stats.ts';
import type { BalancingMoment, Key } from './load-balancer.types.ts';

/** Height of a column at full utilisation. */
const TALLEST = 1.05;

/** A backend's display role. Process faults take precedence over the balancer's view of it. */
export function roleOf(state: LoadBalancerState, backend: Backend): Role {
  if (!backend.up) return 'crashed';
  if (backend.frozenSinceUs !== null) return 'frozen';
  if (backend.draining !== null) return 'draining';
  return isInRotation(state, backend) ? 'backend' : 'down';
}

/** A backend's status as a text key, and the ring with its count. */
export function statusOf(
  state: LoadBalancerState,
  backend: Backend,
  nowUs: number,
): { readonly word: FloorRing['kind'] | 'slow' | 'frozen'; readonly ring: FloorRing } {
  const ring = floorRing(state, backend, nowUs);
  if (ring.kind !== 'up') return { word: ring.kind, ring };
  return { word: backend.frozenSinceUs !== null ? 'frozen' : backend.slow > 1 ? 'slow' : 'up', ring };
}

export const placeOf = (layout: Layout, id: string): Floor => layout.places.get(id) ?? { x: 0, z: 0 };

export function drawBackend(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  const { state, nowUs, name, text, selected } = moment;
  const { id } = backend;
  const at = placeOf(layout, id);
  const { word, ring } = statusOf(state, backend, nowUs);
  const capacity = capacityOf(state, backend);
  const queued = waitingAt(backend);
  const scale = layout.backendScale;
  if (shows(moment, 'probes') || ring.kind === 'draining' || ring.kind === 'starting')
    drawRing(moment, id, at, ring, scale, picture);
  picture.node({
    id,
    role: roleOf(state, backend),
    ...at,
    inlay: name(id),
    caption: '',
    ...(layout.isClose && standingOf(moment, backend)),
    scale,
    spoken: text('load-balancer.spoken', {
      state: text(`load-balancer.state.${word}`),
      busy: backend.serving.length,
      capacity,
      queued,
    }),
    ...(selected === id ? { selected: true } : {}),
  });
  drawSlots(moment, layout, backend, at, picture);
  if (shows(moment, 'shares')) (layout.isClose ? drawShare : drawColumn)(moment, layout, backend, at, picture);
  if (!layout.isClose) drawPill(moment, layout, backend, at, picture);
}

/**
 * Shows failed probes in red, successful probes during recovery in green, remaining drain time or slow-start progress.
 */
function drawRing(
  { state }: BalancingMoment,
  id: string,
  at: Floor,
  { kind, done, of }: FloorRing,
  scale: number,
  picture: PictureBuilder,
): void {
  const limit = state.config.unhealthyAfter;
  if (kind === 'failing') probeRing(picture, { id, ...at, failures: done, limit: of, scale });
  else if (kind === 'down') probeRing(picture, { id, ...at, failures: limit, limit, scale });
  else if (kind === 'rising')
    partRing(picture, {
      id: `${id}/rise`,
      ...at,
      tone: 'ok',
      radius: 0.735 * scale,
      parts: Array.from({ length: of }, (_, part) => part < done),
    });
  else if (kind !== 'up') {
    picture.paint({
      form: 'ring',
      id: `${id}/ground`,
      tone: 'link',
      opacity: 0.45,
      at,
      radius: 0.735 * scale,
      width: 0.11,
    });
    if (done > 0)
      picture.paint({
        form: 'ring',
        id: `${id}/left`,
        tone: kind === 'draining' ? 'follower' : 'ok',
        at,
        radius: 0.735 * scale,
        width: 0.11,
        from: 0,
        to: done,
      });
  }
}

/** Draws one slot per concurrent request. If there are too many, each slot represents several. */
function drawSlots(
  moment: BalancingMoment,
  layout: Layout,
  backend: Backend,
  at: Floor,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const all = capacityOf(state, backend);
  const capacity = Math.min(all, layout.slots);
  const busy = Math.min(capacity, Math.ceil((backend.serving.length * capacity) / all));
  const pitch = Math.min(QUEUE.pitch, (layout.room - QUEUE.pad - QUEUE.gap - 0.12) / capacity);
  const queued = waitingAt(backend);
  const x = at.x + layout.tray.x,
    z = at.z + layout.tray.z;
  const spec = {
    id: backend.id,
    x,
    z,
    queued,
    busy,
    capacity,
    pitch,
    dim: !isInRotation(state, backend) && backend.draining === null,
  };
  if (shows(moment, 'queues')) queuePile(picture, spec);
  if (shows(moment, 'slots')) slotTray(picture, spec);
  if (queued > 0 && shows(moment, 'queues') && (layout.isClose || (layout.wordy && layout.tray.z === 0))) {
    picture.label({
      id: `${backend.id}/queued`,
      node: backend.id,
      at: { x: x + QUEUE.pad / 2, y: 0, z: z + 0.3 },
      text: text('load-balancer.queued', { count: queued }),
      role: 'text',
      priority: 24,
      side: 'below',
      ground: layout.isClose ? 'pill' : 'plain',
      strong: layout.isClose,
    });
  }
}

/** Labels the backend's share of recent requests. Only the close view has room for this. */
function drawShare(moment: BalancingMoment, _: Layout, { id }: Backend, at: Floor, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  const share = shareOf(state.stats, id, nowUs);
  if (share === null) return;
  const percent = Math.round(share * 100);
  picture.label({
    id: `${id}/share`,
    node: id,
    at: { ...at, y: 0 },
    text: text('load-balancer.share-of-requests', { percent }),
    brief: text('load-balancer.percent', { percent }),
    role: 'backend',
    priority: 25,
    side: 'below',
    ground: 'pill',
    strong: true,
    // The queue is below it.
    ...(shows(moment, 'queues') && { text: text('load-balancer.percent', { percent }), side: 'right' }),
  });
}

function drawColumn(
  { state, text, tall }: BalancingMoment,
  { column, backendScale, wordy }: Layout,
  backend: Backend,
  at: Floor,
  picture: PictureBuilder,
): void {
  if (column === null) return;
  const share = backend.serving.length / capacityOf(state, backend);
  const x = at.x + column.x,
    z = at.z + column.z;
  const width = (tall ? 0.42 : 0.5) * Math.max(0.7, backendScale);
  picture.solid({
    id: `${backend.id}/foot`,
    shape: 'slab',
    x,
    z,
    width: width + 0.16,
    depth: 0.5,
    height: 0.05,
    role: 'idle',
    opacity: 0.7,
    node: backend.id,
  });
  if (share > 0)
    picture.solid({
      id: `${backend.id}/busy`,
      shape: 'tile',
      x,
      z,
      y: 0.05,
      width,
      depth: 0.4,
      height: Math.max(0.06, TALLEST * share * Math.max(0.6, backendScale)),
      role: share >= 1 ? 'warn' : 'backend',
      node: backend.id,
      shadow: false,
    });
  if (wordy && !tall) {
    const value = backend.up ? text('load-balancer.percent', { percent: Math.round(share * 100) }) : '–';
    picture.label({
      id: `${backend.id}/percent`,
      node: backend.id,
      at: { x: x + width / 2, y: 0.05, z },
      text: value,
      role: 'text',
      priority: 14,
      side: 'right',
      ground: 'plain',
    });
  }
}

/** A backend's status as its caption, for layouts with room for one. */
function standingOf(moment: BalancingMoment, backend: Backend): Pick<NodeMark, 'caption' | 'badge'> {
  const { state, nowUs, text } = moment;
  const { word } = statusOf(state, backend, nowUs);
  const hasProbes = shows(moment, 'probes');
  const marks = hasProbes
    ? probeMarks(
        viewOf(state, backend)
          ?.history.slice(-3)
          .map(({ ok }) => ok) ?? [],
      )
    : '';
  if (word === 'slow' && shows(moment, 'faults'))
    return {
      caption: text('load-balancer.state.slow'),
      badge: text('load-balancer.short.slow', { factor: backend.slow }),
    };
  const isQuiet = word === 'up' || word === 'slow' || (word === 'failing' && !hasProbes);
  const paths = state.config.routes.flatMap(({ prefix, backends }) => (backends.includes(backend.id) ? [prefix] : []));
  const caption = !isQuiet ? text(`load-balancer.state.${word}`) : backend.up ? paths.join(' ') : text('role.crashed');
  return marks === '' ? { caption } : { caption, badge: marks };
}

/** Labels the latest probes and status. Healthy backends lose theirs on phones, in large pools or if space runs out. */
function drawPill(moment: BalancingMoment, layout: Layout, backend: Backend, at: Floor, picture: PictureBuilder): void {
  const { state, nowUs, name, text, tall } = moment;
  const { word, ring } = statusOf(state, backend, nowUs);
  const layer = word === 'slow' ? 'faults' : word === 'up' || word === 'failing' ? 'probes' : '';
  if (!shows(moment, layer)) return;
  // A crashed backend that still counts as up is worth a label on a phone too.
  const isUnnoticed = tall && layout.wordy && word === 'up' && !backend.up;
  if (word === 'up' && (tall || !layout.wordy) && !isUnnoticed) return;
  const probes = (shows(moment, 'probes') && viewOf(state, backend)?.history) || [];
  // Passive checks can eject a backend without any failed probes to count.
  const failedProbes = probes.slice(-state.config.unhealthyAfter).filter(({ ok }) => !ok).length;
  const isDownByProbes = word === 'down' && failedProbes >= Math.min(state.config.unhealthyAfter, historyLength);
  const counted = word === 'failing' || word === 'rising' || isDownByProbes;
  const role =
    word === 'failing' ? 'fail' : word === 'slow' ? 'warn' : word === 'down' || word === 'rising' ? 'idle' : 'backend';
  const count = counted
    ? `${word === 'down' ? state.config.unhealthyAfter : ring.done}/${word === 'down' ? state.config.unhealthyAfter : ring.of}`
    : '';
  const marks = probeMarks(probes.slice(-3).map(({ ok }) => ok));
  const badge = counted
    ? count
    : word === 'slow'
      ? text('load-balancer.short.slow', { factor: backend.slow })
      : word === 'starting'
        ? text('load-balancer.short.starting', { percent: Math.round(ring.done * 100) })
        : '';
  const standing = text(`load-balancer.state.${word}`);
  const short = word === 'up' ? standing : badge === '' ? text(`load-balancer.short.${word as Key<'short.'>}`) : badge;
  // A crossed-out body cannot show its name, and a phone only has room for one pill beside it.
  const shares =
    isUnnoticed || (tall && layout.wordy && (counted || word === 'down') && ROLES[roleOf(state, backend)].crossed);
  const words = marks === '' ? standing : `${marks}  ${standing}`;
  // In a pill of its own, the name of a crossed body would cover its queue.
  const prefix = ROLES[roleOf(state, backend)].crossed ? `${name(backend.id)}  ` : '';
  picture.label({
    id: `${backend.id}/standing`,
    node: backend.id,
    at: { x: at.x + layout.pill.x, y: tall ? 0.3 : 0.2, z: at.z + layout.pill.z },
    role,
    side: 'centre',
    ground: 'pill',
    text: tall || !layout.wordy ? short : prefix + words,
    ...(!tall && layout.wordy && { small: true }),
    ...(badge === '' || tall || !layout.wordy ? {} : { badge }),
    ...(tall && word === 'down' && { small: true }),
    ...(shares && { text: `${name(backend.id)} ${short}`, brief: name(backend.id), small: true }),
    // With many rows on a phone, the count may be dropped, since the floor ring also shows it.
    ...(word === 'up' && !isUnnoticed
      ? { priority: 26, group: 'up' }
      : { priority: tall && !layout.wordy && (counted || word === 'down') ? 36 : 46 }),
  });
}
