/** Draws a backend's requests: a line of those that wait, a slot for each one that it can serve, and the latest done. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { capacityOf } from '../../../models/load-balancer/state.ts';
import type { Backend, LoadBalancerState, Ticket } from '../../../models/load-balancer/state.ts';
import { routeFor, waitingAt } from '../../../models/load-balancer/views.ts';
import { bodyOf, defineBody } from '../../../scene/bodies/body.ts';
import { tick } from '../../../scene/bodies/cargo.ts';
import * as parts from '../../../scene/bodies/parts.ts';
import { block } from '../../../scene/shapes.ts';
import type { Floor, PictureBuilder, Role } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { shows } from '../../../story/picture/layers.ts';
import { isQuick } from '../../../story/picture/packets.ts';
import { keyName } from '../../../story/text/node-names.ts';
import type { ForkLayout } from './fork-layouts.ts';
import { besideOf, inLine, placeOf, WIDEST_SLOT } from './layout.ts';
import type { Layout } from './layout.ts';
import type { PoolLayout } from './pool-layouts.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';

/** The distance between tickets at size 1 in the crowded end of a line. */
const CROWDED = 0.16;
/** The narrowest slot. If they do not all fit, each stands for several. */
const SLOT = 0.25;
/** The depth of a slot, and of the room for a queue. */
const DEPTH = 0.7;

export const isFull = (state: LoadBalancerState, backend: Backend): boolean =>
  waitingAt(backend) >= state.config.queue && backend.serving.length >= capacityOf(state, backend);

export const isFirst = ({ state }: BalancingMoment, id: string): boolean => id === state.backends.keys().next().value;

/** A ticket has room for three digits, or two on a phone. A probe has no number. */
export const numberOn = ({ tall }: BalancingMoment, { id, probe }: Pick<Ticket, 'id'> & Partial<Ticket>) =>
  !probe && id.length <= (tall ? 3 : 4) && { text: id.slice(1) };

const routeRoles = ['client', 'owner-4', 'owner-3'] as const;

/** Requests for different routes differ in colour. */
export function roleOfPath({ config }: LoadBalancerState, path: string): Role {
  const route = routeFor(config, path);
  // The introduction to layer 4 has no routes, but its two paths must be told apart.
  const other = config.layer === 4 && path === '/img' ? 1 : 0;
  return routeRoles[route ? config.routes.indexOf(route) % routeRoles.length : other]!;
}

/** A ticket keeps its id from the line to its slot, so that it slides there. */
function ticketOf(moment: BalancingMoment, node: string, { id, path }: Ticket) {
  const role = roleOfPath(moment.state, path);
  return { id: `${node}/ticket/${id}`, body: cargoOf(moment, 'request') ?? 'ticket', role, node } as const;
}

/** Where a request joins a backend's line. */
export const tailOf = (layout: Layout, backend: Backend): Floor =>
  inLine(layout, backend.id, Math.min(layout.line, waitingAt(backend) * 0.7 * layout.ticket));

/** Marks the room for a queue or a slot. */
export const drawLane = (id: string, at: Floor, width: number, picture: PictureBuilder): void =>
  picture.paint({ form: 'area', id, tone: 'lane', edge: 'link', points: block(at, width, DEPTH) });

export function drawQueueLane(
  moment: BalancingMoment,
  layout: PoolLayout,
  { id }: Backend,
  picture: PictureBuilder,
): void {
  const { lineX, line } = layout;
  if (layout.table && shows(moment, 'queues'))
    drawLane(`${id}/line`, placeOf(layout, id, { x: lineX - line / 2, z: 0 }), line, picture);
}

/** The tickets at the head of the line stand apart and show their numbers. The rest close up, as many as fit. */
export function drawLine(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  const { id } = backend;
  const { line, ticket: size } = layout;
  const waiting = backend.queue.filter(({ probe }) => !probe);
  if (waiting.length === 0 || !shows(moment, 'queues')) return;
  const body = cargoOf(moment, 'request') ?? 'ticket';
  const pitch = (bodyOf(body).width + layout.ticketGap) * size;
  const tight = CROWDED * size;
  const room = Math.max(0, line - pitch);
  const crowd = room < pitch ? 1 + Math.floor(room / tight) : 2 + Math.floor((room - pitch) / tight);
  const count = Math.min(waiting.length, crowd);
  const apart = Math.floor((room - (count - 1) * tight) / (pitch - tight));
  // A number means nothing unless its request was seen to arrive.
  const hasNumbers = layout.hasNumbers && size > 1 && !isQuick(moment.state.config.latencyUs, moment);
  waiting.slice(0, count).forEach((ticket, at) => {
    const close = Math.max(0, at - apart);
    const isLegible = hasNumbers && (at < apart || at === count - 1);
    const { x, z } = inLine(layout, id, (at - close + 0.5) * pitch + close * tight);
    picture.prop({
      ...ticketOf(moment, id, ticket),
      x,
      z: z + 0.02 * close,
      size,
      ...(isLegible && numberOn(moment, ticket)),
    });
  });
  drawCount(moment, layout, backend, picture);
}

/** The different paths of some requests, in order. */
export const pathsIn = ({ name }: BalancingMoment, tickets: readonly Ticket[]): string =>
  [...new Set(tickets.flatMap(({ path, probe }) => (probe ? [] : keyName(name, path))))].join(' ');

/** Says above a line what its requests ask for. A phone's caption has no room to say that it is empty. */
export function namePaths(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  const paths = pathsIn(moment, backend.queue);
  const text =
    paths || (moment.tall && backend.serving.length > 0 && moment.text('load-balancer.queued', { count: 0 }));
  if (!layout.namesPaths || !text || !shows(moment, 'queues')) return;
  const first = inLine(layout, backend.id, 0.4 * layout.ticket);
  const at = { ...first, x: first.x - 0.3, y: 1.25 * layout.ticket };
  const look = { role: 'text', priority: 'note', side: 'above', ground: 'plain', strong: true } as const;
  const place = paths
    ? { at, pointsAt: { ...first, y: 0.7 * layout.ticket } }
    : ({ at: { ...first, x: first.x + 0.4, y: 0.7 }, side: 'left' } as const);
  picture.label({ id: `${backend.id}/${paths ? 'paths' : 'queued'}`, text, ...look, ...place });
}

function drawCount(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  const { id } = backend;
  const count = waitingAt(backend);
  if (!layout.count) return;
  picture.label({
    id: `${id}/queued`,
    node: id,
    ...besideOf(layout, id, layout.count),
    text: moment.text('load-balancer.queued', { count }),
    brief: String(count),
    role: isFull(moment.state, backend) ? 'fail' : 'text',
  });
}

export function drawSlots(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  if (!shows(moment, 'slots')) return;
  const { id, serving } = backend;
  const capacity = capacityOf(moment.state, backend);
  const slots = Math.min(capacity, Math.floor(layout.bench / SLOT));
  const busy = Math.min(slots, Math.ceil((serving.length * slots) / capacity));
  const pitch = Math.min(WIDEST_SLOT, layout.bench / slots);
  for (let slot = 0; slot < slots; slot += 1) {
    const at = placeOf(layout, id, { x: layout.benchX + (slot + 0.5) * pitch, z: layout.benchZ });
    drawLane(`${id}/slot/${slot}`, at, 0.8 * pitch, picture);
    const job = serving[slot];
    if (!job || slot >= busy) continue;
    // A slot's ticket is smaller, and has room for only two digits.
    const isLegible = layout.hasNumbers && !moment.tall && pitch > 0.5 && job.id.length <= 3;
    picture.prop({ ...ticketOf(moment, id, job), ...at, size: pitch / 0.62, ...(isLegible && numberOn(moment, job)) });
  }
}

/** A finished request: its number above a tick or a cross. */
function slipWith(mark: parts.Parts): parts.Parts {
  const { at, layers, leaning, rect, text } = parts;
  const face = layers(at(0, 0.14, 0, rect('paper', 0.5, 0.46)), [at(0, -0.25, 0, mark), at(0, 0.14, 0, text(0.56))]);
  return leaning(at(0, 0.41, 0, [rect('tone', 0.58, 0.82, 0.04), at(0, 0, 0.02, face)]));
}
const slip = defineBody('slip', () => slipWith(parts.posed({ size: 0.55 }, tick('paper'))));
const failedSlip = defineBody('failed-slip', () =>
  slipWith([45, -45].map((roll) => parts.posed({ roll }, parts.rect('paper', 0.28, 0.07)))),
);

/** The answers that are still on their way, newest first. */
const onTheirWay = ({ network }: LoadBalancerState, isGood: boolean) =>
  (['reply', 'answer'] as const)
    .flatMap((kind) =>
      [...network.inFlight.values()].flatMap(({ message }) =>
        message.kind === kind && (message.status === 200) === isGood
          ? { id: message.id, backend: 'backend' in message ? message.backend : message.from }
          : [],
      ),
    )
    .reverse();

/**
 * The ids of the requests that a backend answered last, newest first. All backends cover the same period, in which
 * the quickest answered `count`, so a slow one has fewer.
 */
function doneBy({ state, last }: BalancingMoment, backend: string, count: number): readonly string[] {
  const { answered, nextAnswered } = state.stats;
  const received = [...answered.slice(nextAnswered), ...answered.slice(0, nextAnswered)].reverse();
  const counts = new Map<unknown, number>();
  const ids = new Set<string>();
  for (const each of [...onTheirWay(state, true), ...received]) {
    const before = counts.get(each.backend) ?? 0;
    if (before === count) break;
    counts.set(each.backend, before + 1);
    if (each.backend !== backend) continue;
    const id =
      'id' in each
        ? each.id
        : last?.('lb.response', ({ timeUs, data }) => timeUs === each.atUs && data['latency'] === each.latencyUs / 1000)
            ?.data['id'];
    if (id) ids.add(String(id));
  }
  return [...ids];
}

/** The ids of the requests that failed at a backend last, newest first. */
function failedAt({ state, last }: BalancingMoment, backend: string, count: number): readonly string[] {
  const ids = new Set(onTheirWay(state, false).flatMap((each) => (each.backend === backend ? each.id : [])));
  // One pass for each type of event. The last attempt decides where a request failed.
  const attempts = new Map<unknown, ModelEvent>();
  for (const type of ['lb.pick', 'lb.retry'])
    last?.(type, (event) => {
      if (event.seq > (attempts.get(event.data['id'])?.seq ?? -1)) attempts.set(event.data['id'], event);
      return false;
    });
  last?.('lb.response', ({ data: { id, status } }) => {
    if (status !== 200 && attempts.get(id)?.peer === backend) ids.add(String(id));
    return ids.size >= count;
  });
  return [...ids].slice(0, count);
}

/** A backend that has crashed shows the requests that failed there instead. */
export function drawDone(
  moment: BalancingMoment,
  layout: ForkLayout,
  { id, up }: Backend,
  picture: PictureBuilder,
): void {
  if (!shows(moment, 'done')) return;
  const { x, z } = placeOf(layout, id);
  const left = x + layout.benchX;
  const pitch = layout.shelf / 3;
  const done = (up ? doneBy : failedAt)(moment, id, 3);
  const role = up ? 'ok' : 'fail';
  picture.room({ id: `${id}/done-room`, x: left + layout.shelf / 2, z, width: layout.shelf, depth: 0.1, height: 1 });
  done.forEach((request, at) =>
    picture.prop({
      id: `${id}/done/${request}`,
      body: up ? slip : failedSlip,
      role,
      x: left + (at + 0.5) * pitch,
      z,
      size: pitch / 0.65,
      ...numberOn(moment, { id: request }),
      node: id,
    }),
  );
  // Once is enough to say what they are, and what their numbers mean.
  if (!done[0] || (up && !isFirst(moment, id))) return;
  const brief = moment.text(up ? 'load-balancer.done' : 'load-balancer.failed');
  const newest = up && numberOn(moment, { id: done[0] });
  const text = newest ? moment.text('load-balancer.request-done', { number: newest.text }) : brief;
  const at = { x: left + layout.shelf / 2, y: 1, z };
  const look = { role, priority: 'detail', side: 'above', ground: 'plain', strong: true, small: true } as const;
  picture.label({ id: `${id}/done`, node: id, at, text, brief, ...look });
}
