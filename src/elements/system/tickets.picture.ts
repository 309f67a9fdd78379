/** Draws every message of a close view that is slow enough to follow: on the road, in the line and in a slot. */
import { progressOf } from '../../models/kernel/progress.ts';
import type { Envelope } from '../../models/kernel/network-state.ts';
import { linkReadouts } from '../../models/system/measures/rates.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import { cutShare } from '../../models/system/requests/reach.ts';
import type { Message } from '../../models/system/state.ts';
import { times } from '../../scene/bodies/parts.ts';
import { terrace } from '../../scene/ground/outlines.ts';
import { heap } from '../../scene/kits/heap.ts';
import { along, beside, lengthOf, upTo } from '../../scene/kits/road.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { shows } from '../../story/picture/layers.ts';
import { isQuick } from '../../story/picture/packets.ts';
import { isClose } from './layout.ts';
import type { Layout } from './layout.ts';
import type { Tickets } from './moment.ts';
import { slotOf } from './parts.picture.ts';
import { lateWay } from './platform.ts';
import { drawWayBack, lateRate } from './roads.picture.ts';
import type { SystemMoment } from './system.types.ts';

/** The most requests per second of playback that can be followed. */
const readable = 6;
/** The size of a ticket, and the distance between two in a line. */
const [SIZE, PITCH] = [1, 0.76];
/** The longest line. More than that is a pile. */
const longest = 5;
/** The fewest messages that travel as one bundle, if they were sent at the same instant. */
const bundle = 4;
/** Maximum number of messages or bundles at a time. */
const most = 40;
/** The height of the arc that a bundle of retries follows. */
const heightAt = (share: number): number => 1.2 + 3.6 * share * (1 - share);

export function ticketsIn(moment: SystemMoment, layout: Layout): Tickets | undefined {
  if (!isClose(moment, layout) || !shows(moment, 'tickets')) return undefined;
  const { state, usPerViewingMs } = moment;
  const { from, to, latencyUs, retries } = state.config.links[0]!;
  const { rate, users, kind } = state.config.nodes[from]!;
  const watched = (rate * state.nodes[from]!.surge * usPerViewingMs) / 1000;
  if (kind !== 'clients' || users > 0 || watched > readable || isQuick(latencyUs, moment)) return undefined;
  if (cutShare(state, 0) > 0) return undefined;
  const { replicas, waiting } = state.nodes[to]!;
  // A request and its call take one id each, so the id gives its number for as long as nothing else has taken one.
  const isNumbered =
    retries === 0 &&
    state.nextId === 2 * state.outcomes.asked + 1 &&
    replicas.length === 1 &&
    state.config.nodes[to]!.workers === layout.places[to]!.form.slots;
  return { isNumbered, isLine: isNumbered && waiting <= longest };
}

/** Why retries fly together: they were turned away, and their backoff has no jitter. */
function drawWaveCause({ state, nowUs, text }: SystemMoment, back: readonly Floor[], picture: PictureBuilder): void {
  const { id, backoffJitterUs, backoffJitter = 'none' } = state.config.links[0]!;
  const recent = new TimeWindow(state, nowUs, 10_000_000);
  const isRefused = recent.traffic(0, 'refusals') > 0 && recent.traffic(0, 'failures') === 0;
  if (backoffJitterUs > 0 || backoffJitter !== 'none' || !isRefused) return;
  const way = [along(back, 0.12), along(back, 0.72)];
  const watch = along(back, 0.86);
  drawWayBack(id, way, true, picture);
  picture.prop({ ...watch, id: `road/${id}/wait`, body: 'stopwatch', role: 'client', amount: 1, size: 1 });
  const words = { priority: 37, ground: 'rim', strong: true } as const;
  picture.label({
    ...words,
    id: `road/${id}/before`,
    at: { ...along(way, 0.45), y: 0 },
    text: text('system.turned-away'),
    role: 'fail',
    side: 'above',
  });
  picture.label({
    ...words,
    id: `road/${id}/wait`,
    at: { ...watch, x: watch.x + 0.6, y: -0.25 },
    text: text('system.same-wait'),
    role: 'text',
    side: 'below',
  });
}

export function drawTickets(moment: SystemMoment, layout: Layout, tickets: Tickets, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  const { nodes, links } = state.config;
  const { id: link, from, to, latencyUs } = links[0]!;
  const { id: node } = nodes[to]!;
  const { replicas, meter, waiting } = state.nodes[to]!;
  const [road, place] = [layout.roads[0]!, layout.places[to]!];
  const request = cargoOf(moment, 'request');
  /** It keeps its id all the way, so that it slides from one place to the next. A ticket has room for three digits. */
  const ticket = (call: number) =>
    ({
      id: `road/${link}/ticket-${call}`,
      body: request ?? (tickets.isNumbered ? 'ticket' : 'envelope'),
      role: 'client',
      size: tickets.isNumbered ? SIZE : 0.7,
      ...(tickets.isNumbered && call < 2000 && { text: String(call / 2) }),
    }) as const;
  const label = (id: string, { x, z }: Floor, y: number, words: string, role: 'text' | 'fail'): void =>
    picture.label({
      id: `road/${link}/${id}`,
      at: { x, y, z },
      text: words,
      role,
      priority: 38,
      side: y > 0 ? 'above' : 'below',
      ground: 'rim',
      strong: true,
    });

  const out = beside(road, -0.3);
  const back = beside(road, 0.85).reverse();
  picture.island({ id: `road/${link}/lanes`, outline: terrace([...out, ...back], 0.45, 8), drop: 1.5 });
  if (tickets.isNumbered) drawWayBack(link, upTo(beside(back, -0.12), 0.88), false, picture);
  const inLine = (at: number): Floor => along(out, 1 - ((at + 0.2) * PITCH) / lengthOf(out));
  if (tickets.isLine) {
    const { items, head } = replicas[0]!.waiting;
    items.slice(head).forEach((call, at) => picture.prop({ ...ticket(call), ...inLine(at), node }));
    if (waiting > 0) label('line', inLine((waiting - 1) / 2), 0.9, text('system.waiting', { count: waiting }), 'text');
  }
  if (tickets.isNumbered && shows(moment, 'workers')) {
    const served = [...state.jobs.values()].filter((job) => job.node === to && job.phase === 'working');
    // The slots are taken in turn, so that a ticket stays in its own while requests finish in order.
    served.forEach(({ id }, at) => {
      const slot = slotOf(place, 0, (meter.started - served.length + at) % place.form.slots);
      picture.prop({ ...ticket(id), x: slot.x, z: slot.z, size: slot.pitch / 0.74, node });
    });
    const { slots } = place.form;
    const { x, z } = slotOf(place, 0, (slots - 1) / 2);
    if (slots > 1) label('slots', { x, z: z + 0.5 }, 0, text('system.slots', { count: slots }), 'text');
  }

  // Without them, the road would be empty between two bursts of retries, as if the clients had left.
  const backingOff = state.links[0]!.retrying - [...state.calls.values()].filter(({ attempt }) => attempt > 1).length;
  if (backingOff > 0) {
    const spot = along(out, 0.9 / lengthOf(out));
    const look = { body: request ?? 'envelope', role: 'idle', isStale: false, width: 2, side: 1 } as const;
    const top = heap(picture, {
      ...spot,
      ...look,
      id: `road/${link}/backoff`,
      node: nodes[from]!.id,
      waiting: backingOff,
    });
    label('backoff', spot, top.y, text('system.backing-off', { count: backingOff }), 'text');
  }

  const taken = tickets.isLine ? Math.max(0, waiting - 0.2) * PITCH : waiting > 0 ? place.heap.width : 0;
  const hasLedge = lateRate(moment, 0, linkReadouts(state, 0, nowUs)) > 0;
  const groups = new Map<string, Envelope<Message>[]>();
  let burstUs = -Infinity;
  for (const envelope of state.network.inFlight.values()) {
    const { sentUs, message } = envelope;
    // The responses to a bundle leave one after another, but too close together to tell apart.
    const isInBurst = message.answer === 200 && !tickets.isNumbered;
    if (isInBurst && sentUs - burstUs > latencyUs / 3) burstUs = sentUs;
    const key = `${isInBurst ? burstUs : sentUs} ${message.answer}`;
    groups.set(key, [...(groups.get(key) ?? []), envelope]);
  }
  let [isRefusalNamed, hasWave] = [false, false];
  for (const group of [...groups.values()]
    .flatMap((all) => (all.length < bundle ? all.map((one) => [one]) : [all]))
    .slice(0, most)) {
    const { call, answer } = group[0]!.message;
    const isLate = answer === 200 && hasLedge && !state.calls.has(call.id);
    const there = upTo(out, 1 - taken / lengthOf(out));
    // A refused bundle bounces back the way that it came, since it would bury the responses.
    const home = answer === 503 && group.length > 1 ? [...there].reverse() : back;
    const way = !answer ? there : isLate ? upTo(lateWay(moment, layout, 0), 0.88) : home;
    const margin = (group.length > 1 ? 0.9 : 0.25) / lengthOf(way);
    const share = margin + (1 - 2 * margin) * progressOf(group[0]!, nowUs);
    const spot = along(way, share);
    const role = !answer ? 'client' : answer === 200 ? 'backend' : 'fail';
    const body = answer === 200 ? (cargoOf(moment, 'response') ?? 'ball') : ticket(call.id).body;
    if (answer === 503 && !isRefusalNamed) {
      const [z, y] = group.length > 1 ? [spot.z, 1.5] : [spot.z + 0.5, 0];
      label('refused', { x: spot.x, z }, y, text('system.turned-away'), 'fail');
      isRefusalNamed = true;
    }
    if (group.length > 1) {
      const id = `road/${link}/bundle-${call.id}`;
      // Retries fly, as they do when there are too many to follow.
      const isRetry = !answer && call.attempt > 1;
      const look = { body, role: isRetry ? 'replica' : role, node, isStale: false, moves: true } as const;
      if (isRetry) {
        const points = times(13, (step) => ({ ...along(way, step / 12), y: heightAt(step / 12) }));
        picture.paint({ form: 'line', id: `${id}/arc`, tone: 'link', width: 0.07, dash: 'dots', arrow: true, points });
      }
      hasWave ||= isRetry;
      const lift = isRetry ? heightAt(share) - 0.4 : 0;
      const top = heap(picture, { ...spot, ...look, id, width: 2, side: 1, waiting: group.length, lift });
      const key = isRetry ? 'retry-together' : 'together';
      if (!answer) label(`bundle-${call.id}`, spot, top.y, text(`system.${key}`, { count: group.length }), 'text');
      continue;
    }
    const { text: number, ...look } = ticket(call.id);
    // A response with a body of its own has no room for a number.
    const own =
      answer === 200 ? { size: 0.75, ...(body === 'ball' && number && { text: number }) } : number && { text: number };
    picture.prop({ ...look, ...own, ...spot, body, role, moves: true });
  }
  if (hasWave && !isRefusalNamed) drawWaveCause(moment, back, picture);
}
