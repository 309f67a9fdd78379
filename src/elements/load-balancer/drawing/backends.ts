/** Draws a backend with its state, its latest probes and its load. */
import { capacityOf, historyLength } from '../../../models/load-balancer/state.ts';
import type { Backend, LoadBalancerState } from '../../../models/load-balancer/state.ts';
import { floorRing, isInRotation, shownBalancer, viewOf, waitingAt } from '../../../models/load-balancer/views.ts';
import type { FloorRing } from '../../../models/load-balancer/views.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { tick } from '../../../scene/bodies/cargo.ts';
import { at, layers, leaning, posed, rect } from '../../../scene/bodies/parts.ts';
import type { Parts } from '../../../scene/bodies/parts.ts';
import type { NodeMark, PictureBuilder, Role } from '../../../scene/picture.ts';
import { adds, includes, shows } from '../../../story/picture/layers.ts';
import { besideOf, placeOf, PROBE } from './layout.ts';
import type { Layout } from './layout.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import type { PoolLayout } from './pool-layouts.ts';
import { drawLane, isFirst, isFull, pathsIn } from './tickets.ts';
import { keyName } from '../../../story/text/node-names.ts';

/** The result of a probe. It is square, because a round cross means a crash. */
const result = (mark: Parts): Parts =>
  leaning(at(0, 0.28, 0, [rect('tone', 0.56, 0.56, 0.08), at(0, 0, 0.04, layers(rect('paper', 0.48, 0.48), mark))]));
const passed = defineBody('probe-passed', () => result(posed({ size: 0.9 }, tick('tone'))));
const failed = defineBody('probe-failed', () =>
  result([45, -45].map((roll) => posed({ roll }, rect('tone', 0.46, 0.11)))),
);

/** A backend's display role. Process faults take precedence over the balancer's view of it. */
export function roleOf(state: LoadBalancerState, backend: Backend): Role {
  if (!backend.up) return 'crashed';
  if (backend.frozenSinceUs !== null) return 'frozen';
  if (backend.draining !== null) return 'draining';
  return isInRotation(state, backend) ? 'backend' : 'down';
}

/** A backend's status as a text key, and its progress towards the next one. */
export function statusOf(
  state: LoadBalancerState,
  backend: Backend,
  nowUs: number,
): { readonly word: FloorRing['kind'] | 'slow' | 'frozen'; readonly ring: FloorRing } {
  const ring = floorRing(state, backend, nowUs);
  if (ring.kind !== 'up') return { word: ring.kind, ring };
  return { word: backend.frozenSinceUs !== null ? 'frozen' : backend.slow > 1 ? 'slow' : 'up', ring };
}

/** Where no slots show a backend's capacity, its volume does, down to a size that is still easy to tap. */
function sizeOf(moment: BalancingMoment, backend: Backend): number {
  if (includes(moment, 'slots')) return 1;

  const { state } = moment;
  const largest = Math.max(...[...state.backends.values()].map((each) => capacityOf(state, each)));
  return Math.max(0.7, Math.cbrt(capacityOf(state, backend) / largest));
}

export function drawBackend(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  const { state, nowUs, name, text, selected } = moment;
  const { id, draining } = backend;
  const { word, ring } = statusOf(state, backend, nowUs);
  const isSlow = backend.slow > 1 && shows(moment, 'faults');
  picture.node({
    id,
    role: roleOf(state, backend),
    ...placeOf(layout, id),
    inlay: name(id),
    ...withCount(moment, layout, backend, standingOf(moment, layout, backend)),
    ...(isFull(state, backend)
      ? { strain: 'overloaded', ...(isSlow && { carries: { body: 'snail', role: 'ok' } }) }
      : isSlow && { strain: 'slow' }),
    ...(draining?.untilUs && { timer: { share: ring.done, urgent: ring.done < 0.25 } }),
    scale: layout.backendScale * sizeOf(moment, backend),
    spoken: text('load-balancer.spoken', {
      state: text(`load-balancer.state.${word}`),
      busy: backend.serving.length,
      capacity: capacityOf(state, backend),
      queued: waitingAt(backend),
    }),
    ...(selected === id ? { selected: true } : {}),
  });
}

/** Names the columns of a table, above its first row. */
export function drawHeads(moment: BalancingMoment, layout: PoolLayout, picture: PictureBuilder): void {
  const [first] = moment.state.backends.keys();
  if (!first || !layout.table) return;
  const { heads, headZ: z } = layout.table;
  for (const [layer, x] of heads.filter(([each]) => shows(moment, each)))
    picture.label({
      id: `head/${layer}`,
      ...besideOf(layout, first, { at: { x, y: 0, z }, side: 'centre', priority: 'detail', small: moment.tall }),
      text: moment.text(`load-balancer.head.${layer}`),
      role: 'muted',
      sure: !moment.tall,
    });
}

/** The probes in a row that have failed or passed, out of those that change a backend's state. */
function probeCount({ state, nowUs }: BalancingMoment, backend: Backend): string | undefined {
  const { unhealthyAfter } = state.config;
  const { word, ring } = statusOf(state, backend, nowUs);
  if (word === 'failing' || word === 'rising') return `${ring.done}/${ring.of}`;
  // Passive checks can eject a backend without any failed probes to count.
  const failures = (viewOf(state, backend)?.history ?? []).slice(-unhealthyAfter).filter(({ ok }) => !ok).length;
  const isCounted = word === 'down' && failures >= Math.min(unhealthyAfter, historyLength);
  return isCounted ? `${unhealthyAfter}/${unhealthyAfter}` : undefined;
}

type Standing = Pick<NodeMark, 'caption' | 'badge' | 'needsCaption'>;

/** Adds the length of a queue that stands on a link. An empty one is the reason for a choice, or the benefit of a route. */
function withCount(moment: BalancingMoment, layout: Layout, backend: Backend, standing: Standing): Standing {
  const count = waitingAt(backend);
  const matters = layout.namesPaths ? backend.serving.length > 0 : moment.state.algorithm === 'least-connections';
  const isShown = count > 0 || (matters && backend.up && layout.followsRequests);
  // On a phone, a path leaves no room for it.
  if (!isShown || !layout.waitsOnLink || !shows(moment, 'queues') || (layout.namesPaths && moment.tall))
    return standing;
  const caption = [standing.caption, moment.text('load-balancer.queued', { count })].filter(Boolean).join(' · ');
  return { ...standing, caption, needsCaption: true };
}

/** The words after a backend's name. A healthy one has the paths of its routes, or else those that it is busy with. */
function standingOf(moment: BalancingMoment, layout: Layout, backend: Backend): Standing {
  const { state, nowUs, text } = moment;
  const { word, ring } = statusOf(state, backend, nowUs);
  const caption = text(`load-balancer.state.${word}`);
  if (word === 'slow' && backend.up && shows(moment, 'faults')) {
    const badge = text('load-balancer.short.slow', { factor: backend.slow });
    return layout.badges.includes('slow') ? { caption, badge } : { caption };
  }
  if (word === 'starting')
    return { caption, badge: text('load-balancer.percent', { percent: Math.round(ring.done * 100) }) };
  const badge = layout.badges.includes('probed') && shows(moment, 'probes') && probeCount(moment, backend);
  if (badge) return { caption, badge };
  if (!['up', 'slow', 'failing'].includes(word)) return { caption };
  if (!backend.up) return { caption: text(shownBalancer(state)!.up ? 'load-balancer.unnoticed' : 'role.crashed') };
  if (layout.tally) return { caption: '' };
  const path = layout.namesPaths && pathsIn(moment, backend.serving);
  if (path) return { caption: text('load-balancer.serving', { path }) };
  const paths = state.config.routes.flatMap(({ prefix, backends }) =>
    backends.includes(backend.id) ? keyName(moment.name, prefix) : [],
  );
  return { caption: paths.join(' ') };
}

/** The latest results, oldest first: as many as it takes to remove the backend or, while it recovers, to bring it back. */
function resultsOf({ state, nowUs }: BalancingMoment, backend: Backend, room: number) {
  const { kind, of } = floorRing(state, backend, nowUs);
  const count = Math.max(state.config.unhealthyAfter, kind === 'rising' ? of : 0);
  return viewOf(state, backend)?.history.slice(-Math.min(count, room)) ?? [];
}

export function drawProbes(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  if (!layout.probes || !shows(moment, 'probes')) return;
  const { id } = backend;
  const { x, z, size, room } = layout.probes;
  const results = resultsOf(moment, backend, room);
  const width = room * PROBE * size;
  picture.room({ id: `${id}/probes/room`, ...placeOf(layout, id, { x: x + width / 2, z }), width, depth: 0.1 });
  if (layout.onlyFailures && results.every(({ ok }) => ok)) return;

  // With a real interval, a story opens before the first results.
  if (adds(moment, 'pending-probes'))
    for (let nth = results.length; nth < Math.min(room, moment.state.config.unhealthyAfter); nth += 1) {
      const place = placeOf(layout, id, { x: x + (nth + 0.5) * PROBE * size, z: z - 0.4 });
      drawLane(`${id}/unprobed/${nth}`, place, 0.5 * size, picture);
    }

  results.forEach(({ ok, atUs }, nth) =>
    picture.prop({
      id: `${id}/probe/${atUs}`,
      body: ok ? passed : failed,
      role: ok ? 'ok' : 'fail',
      ...placeOf(layout, id, { x: x + (nth + 0.5) * PROBE * size, z }),
      size,
      node: id,
    }),
  );
}

/** Says once what the probe results are. */
export function nameProbes(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  const { id } = backend;
  if (!layout.probes || !shows(moment, 'probes') || !isFirst(moment, id)) return;
  const { x, z, size, room } = layout.probes;
  if (resultsOf(moment, backend, room).length === 0) return;
  picture.label({
    id: `${id}/probes`,
    ...besideOf(layout, id, {
      at: { x: x + (room * PROBE * size) / 2, y: 0.6 * size, z },
      side: 'above',
      priority: 'detail',
    }),
    text: moment.text('load-balancer.probes'),
    role: 'text',
  });
}

/** Labels how many of a backend's slots are taken. A table has an entry for every running backend. */
export function drawBusy(moment: BalancingMoment, layout: PoolLayout, backend: Backend, picture: PictureBuilder): void {
  const { state, text, tall } = moment;
  const { id, up, serving } = backend;
  const { busy, table } = layout;
  if (!busy || !shows(moment, 'shares') || (table ? !up : serving.length === 0)) return;
  const percent = Math.round((serving.length / capacityOf(state, backend)) * 100);
  const brief = text('load-balancer.percent', { percent });
  picture.label({
    id: `${id}/share`,
    // A cell stays under its heading, and is not drawn towards its backend.
    ...(table ? { sure: !tall } : { node: id }),
    ...besideOf(layout, id, busy),
    text: table && !tall ? brief : text('load-balancer.busy', { percent }),
    brief,
    role: 'text',
  });
}
