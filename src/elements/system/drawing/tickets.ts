/** Draws every message between two parts, if they are slow enough to follow: on the route, in the line and in a slot. */
import { progressOf } from '../../../models/kernel/progress.ts';
import type { Envelope } from '../../../models/kernel/network-state.ts';
import { TimeWindow } from '../../../models/system/measures/window.ts';
import { cutShare } from '../../../models/system/requests/reach.ts';
import type { Message } from '../../../models/system/state.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { times } from '../../../scene/bodies/parts.ts';
import { along, beside, lengthOf, upTo } from '../../../scene/kits/polyline.ts';
import type { Floor, LabelMark, PictureBuilder, Role } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { isQuick } from '../../../story/picture/packets.ts';
import type { Design } from './design.ts';
import type { Layout } from './layout.ts';
import type { Route, Tickets } from './inputs.ts';
import { slotOf } from './parts.ts';
import { drawRow, TIP } from './queue.ts';
import { drawWayBack, frontLane } from './streams.ts';
import { note } from './note.ts';
import type { SystemMoment } from '../system.types.ts';

/** The most requests per second of playback that can be followed. */
const readable = 6;
/** The size of a ticket. */
const SIZE = 1;
/** The distance between two tickets in a line. */
const PITCH = 0.76;
/** The longest line. More than that is a queue. */
const longest = 5;
/** The fewest messages that travel as one bundle, if they were sent at the same instant. */
const bundle = 4;
/** Maximum number of messages or bundles at a time. */
const most = 40;
/** The place of a bundle. */
const row = { width: 1.8, side: -1 } as const;
/** The height of the arc that a bundle of retries follows. */
const heightAt = (share: number): number => 1.2 + 3.6 * share * (1 - share);

export function ticketsIn(moment: SystemMoment, layout: Design): Tickets | undefined {
  if (!includes(moment, 'tickets')) return undefined;
  const { state, usPerViewingMs } = moment;
  const { from, to, latencyUs, retries } = state.config.links[0]!;
  const { rate, users, kind } = state.config.nodes[from]!;
  const watched = (rate * state.nodes[from]!.surge * usPerViewingMs) / 1000;
  const isCrowd = layout.showsWindow ? users * state.nodes[from]!.surge > longest : users > 0;
  if (kind !== 'clients' || isCrowd || watched > readable || isQuick(latencyUs, moment)) return undefined;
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
  const recent = new TimeWindow(state, nowUs).long;
  const isRefused = recent.traffic(0, 'refusals') > 0 && recent.traffic(0, 'failures') === 0;
  if (backoffJitterUs > 0 || backoffJitter !== 'none' || !isRefused) return;
  const way = [back[0]!, along(back, 0.78)];
  const watch = along(back, 0.9);
  drawWayBack(id, way, true, picture);
  picture.prop({ ...watch, id: `route/${id}/wait`, body: 'stopwatch', role: 'client', amount: 1, size: 0.8 });
  const look = { link: `route/${id}/back`, role: 'fail', side: 'above', strong: true } as const;
  picture.label(note(`route/${id}/before`, { ...along(way, 0.45), y: 0 }, text('system.turned-away'), look));
  picture.label(labelOf(`route/${id}/wait`, watch, 0, text('system.same-wait')));
}

/** It keeps its id all the way, so that it slides from one place to the next. A slot has room for two digits. */
const ticketOf = (moment: SystemMoment, { id }: Route, { isNumbered }: Tickets, call: number) =>
  ({
    id: `${id}/ticket-${call}`,
    body: cargoOf(moment, 'request') ?? (isNumbered ? 'ticket' : 'envelope'),
    role: 'client',
    size: isNumbered ? SIZE : 0.7,
    ...(isNumbered && shows(moment, 'numbers') && { text: String(((call / 2 - 1) % 99) + 1) }),
  }) as const;

const labelOf = (id: string, { x, z }: Floor, y: number, text: string, role: 'text' | 'fail' = 'text'): LabelMark =>
  note(id, { x, y, z }, text, { role, strong: true });

/** The lanes of calls and of responses. */
const lanesOf = (design: Design) => ({ out: design.routes[0]!, back: frontLane(design, 0) });

export function drawTickets(
  moment: SystemMoment,
  design: Design,
  route: Route,
  tickets: Tickets,
  picture: PictureBuilder,
): void {
  if (!shows(moment, 'tickets')) return;
  const { state, text } = moment;
  const { to } = route.link;
  const { id: node } = state.config.nodes[to]!;
  const { replicas, meter, waiting } = state.nodes[to]!;
  const place = design.places[to]!;
  const ticket = (call: number) => ticketOf(moment, route, tickets, call);
  const { out, back } = lanesOf(design);
  if (tickets.isNumbered) drawWayBack(route.link.id, beside(back, -0.12), false, picture);
  const inLine = (at: number): Floor => along(out, 1 - (TIP + (at + 0.4) * PITCH) / lengthOf(out));
  if (tickets.isLine && waiting > 0) {
    const { items, head } = replicas[0]!.waiting;
    items.slice(head).forEach((call, at) => picture.prop({ ...ticket(call), ...inLine(at) }));
    picture.label(
      labelOf(`${route.id}/line`, inLine((waiting - 1) / 2), 0.9, text('system.waiting', { count: waiting })),
    );
  }
  if (tickets.isNumbered && shows(moment, 'workers')) {
    const { slots } = place.form;
    const served = [...state.jobs.values()].filter((job) => job.node === to && job.phase === 'working');
    // The slots are taken in turn, so that a ticket stays in its own while requests finish in order.
    served.forEach(({ id }, at) => {
      const slot = slotOf(place, 0, (meter.started - served.length + at) % slots);
      picture.prop({ ...ticket(id), x: slot.x, z: slot.z, size: slot.pitch / 0.74, node });
    });
  }
  drawBackoff(moment, route, along(beside(out, -0.9), 1.1 / lengthOf(out)), picture);
  drawServed(moment, route, along(back, 0.55), picture);
  drawWindow(moment, design, route, picture);
  drawInFlight(moment, design, route, tickets, picture);
}

/** A fixed number of users can have only that many requests unanswered, and then sends no more. */
function drawWindow({ state, text }: SystemMoment, { places }: Layout, { link }: Route, picture: PictureBuilder): void {
  const { people: limit, inside: count } = state.nodes[link.from]!;
  const { id, users } = state.config.nodes[link.from]!;
  if (users === 0 || limit === 0 || limit > longest || count > limit) return;
  const { x, z } = places[link.from]!;
  const isFull = count === limit;
  times(limit, (at) =>
    picture.prop({
      id: `${id}/window-${at}`,
      body: 'ticket',
      role: isFull ? 'warn' : at < count ? 'client' : 'idle',
      x: x + 0.42 * (at - (limit - 1) / 2),
      y: 1.75,
      z,
      size: 0.52,
      // A transition would lag behind the count in the label.
      moves: true,
      node: id,
    }),
  );
  const words = text(isFull ? 'system.window-full' : 'system.window', { count, limit });
  picture.label(labelOf(`${id}/window`, { x, z }, 2.3, words));
}

/** Without those that wait to retry, the route would be empty between two bursts, as if the clients had left. */
function drawBackoff(moment: SystemMoment, route: Route, spot: Floor, picture: PictureBuilder): void {
  const { state, text } = moment;
  const count = state.links[0]!.retrying - [...state.calls.values()].filter(({ attempt }) => attempt > 1).length;
  if (count <= 0) return;
  const id = `${route.id}/backoff`;
  const body = cargoOf(moment, 'request') ?? 'envelope';
  const top = drawRow(picture, { ...spot, ...row, id, body, role: 'idle', count });
  picture.label(labelOf(id, top, top.y, text('system.backing-off', { count })));
}

/** Once a burst is over, its responses are all that shows how it went. */
function drawServed(moment: SystemMoment, { id, link }: Route, spot: Floor, picture: PictureBuilder): void {
  const { open, outcomes, config } = moment.state;
  const { rate, users } = config.nodes[link.from]!;
  const count = outcomes.answered;
  if (open + rate + users > 0 || count <= longest) return;
  const body = cargoOf(moment, 'response') ?? 'ball';
  drawRow(picture, { ...spot, ...row, id: `${id}/served`, body, role: 'backend', count });
  picture.label(labelOf(`${id}/served`, { ...spot, z: spot.z + 0.5 }, 0, moment.text('system.served', { count })));
}

type Group = readonly Envelope<Message>[];

/** The messages in flight, each alone or in a bundle. */
function groupsOf({ state }: SystemMoment, { link }: Route, { isNumbered }: Tickets): readonly Group[] {
  const groups = new Map<string, Group>();
  let burstUs = -Infinity;
  for (const envelope of state.network.inFlight.values()) {
    const { sentUs, message } = envelope;
    // The responses to a bundle leave one after another, but too close together to tell apart.
    const isInBurst = message.answer === 200 && !isNumbered;
    if (isInBurst && sentUs - burstUs > link.latencyUs / 3) burstUs = sentUs;
    const key = `${isInBurst ? burstUs : sentUs} ${message.answer}`;
    groups.set(key, [...(groups.get(key) ?? []), envelope]);
  }
  return [...groups.values()].flatMap((all) => (all.length < bundle ? all.map((one) => [one]) : [all])).slice(0, most);
}

/** The way that a message or a bundle takes, and how far it has come. */
function flightOf(moment: SystemMoment, design: Design, route: Route, { isLine }: Tickets, group: Group) {
  const { call, answer } = group[0]!.message;
  const { waiting } = moment.state.nodes[route.link.to]!;
  const { out, back } = lanesOf(design);
  const taken = waiting === 0 ? 0 : isLine ? waiting * PITCH : design.places[route.link.to]!.queue.width;
  const there = upTo(out, 1 - (TIP + taken) / lengthOf(out));
  const isLate = answer === 200 && route.late > 0 && !moment.state.calls.has(call.id);
  // A refused bundle bounces back the way that it came, since it would bury the responses.
  const home = answer === 503 && group.length > 1 ? [...there].reverse() : back;
  const way = !answer ? there : isLate ? frontLane(design, 0, true) : home;
  const margin = (group.length > 1 ? 0.9 : 0.25) / lengthOf(way);
  const share = margin + (1 - 2 * margin) * progressOf(group[0]!, moment.nowUs);
  return { way, share, spot: along(way, share) };
}

/** Retries fly, as they do when there are too many to follow. */
const isWave = (group: Group): boolean =>
  group.length > 1 && !group[0]!.message.answer && group[0]!.message.call.attempt > 1;

function drawInFlight(
  moment: SystemMoment,
  design: Design,
  route: Route,
  tickets: Tickets,
  picture: PictureBuilder,
): void {
  const groups = groupsOf(moment, route, tickets);
  const refused = groups.find((group) => group[0]!.message.answer === 503);
  for (const group of groups) {
    const { call, answer } = group[0]!.message;
    const flight = flightOf(moment, design, route, tickets, group);
    const { spot } = flight;
    const { text: number, ...ticket } = ticketOf(moment, route, tickets, call.id);
    const look =
      answer === 200
        ? ({ body: cargoOf(moment, 'response') ?? 'ball', role: 'backend', size: 0.75 } as const)
        : ({ ...ticket, role: answer ? 'fail' : 'client' } as const);
    if (group === refused) {
      const [z, y] = group.length > 1 ? [spot.z, 0.6] : [spot.z + 0.5, 0];
      picture.label(labelOf(`${route.id}/refused`, { ...spot, z }, y, moment.text('system.turned-away'), 'fail'));
    }
    // A response with a body of its own has no room for a number.
    const text = answer === 200 && look.body !== 'ball' ? undefined : number;
    if (group.length > 1) drawBundle(moment, route, group, { ...flight, ...look }, picture);
    else picture.prop({ ...ticket, ...look, ...(text && { text }), ...spot, moves: true });
  }
  if (!refused && groups.some(isWave)) drawWaveCause(moment, lanesOf(design).back, picture);
}

function drawBundle(
  { text }: SystemMoment,
  route: Route,
  group: Group,
  { way, share, spot, body, role }: ReturnType<typeof flightOf> & { readonly body: BodyName; readonly role: Role },
  picture: PictureBuilder,
): void {
  const { call, answer } = group[0]!.message;
  const id = `${route.id}/bundle-${call.id}`;
  const flies = isWave(group);
  if (flies) {
    const points = times(13, (step) => ({ ...along(way, step / 12), y: heightAt(step / 12) }));
    picture.paint({ form: 'line', id: `${id}/arc`, tone: 'link', dash: 'dots', arrow: true, points });
  }
  const y = flies ? heightAt(share) - 0.25 : 0;
  const count = group.length;
  const top = drawRow(picture, { ...spot, ...row, id, y, body, role: flies ? 'replica' : role, count, moves: true });
  const words = text(flies ? 'system.retry-together' : 'system.together', { count });
  if (!answer) picture.label(labelOf(id, top, top.y, words));
}
