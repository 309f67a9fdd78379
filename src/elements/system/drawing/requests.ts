/**
 * Draws individual requests: all of them at low rates, otherwise a single one, plus the path of the selected request.
 */
import { linkReadouts, tracesOf } from '../../../models/system/measures/rates.ts';
import { cutShare } from '../../../models/system/requests/reach.ts';
import { sumOf, TimeWindow } from '../../../models/system/measures/window.ts';
import type { Message } from '../../../models/system/state.ts';
import { along, beside } from '../../../scene/kits/polyline.ts';
import type { Floor, PacketMark, PictureBuilder } from '../../../scene/picture.ts';
import { hopOf, positionOf } from './request-positions.ts';
import type { Hop, Whereabouts } from './request-positions.ts';
import type { Cards } from './layout.contract.ts';
import type { Design } from './design.ts';
import type { Layout } from './layout.ts';
import { faultAt } from './links.ts';
import type { Hops, Request, Requests, Tickets } from './inputs.ts';
import { queueCauses } from './retries.ts';
import { drawWayBack, wayBackOf } from './streams.ts';
import { isSeenSingly } from './traffic.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import type { SystemMoment } from '../system.types.ts';

/** Maximum requests per second at which each gets its own packet: as simulated, as watched, and as watched in a crowd. */
const singly = { usual: 30, watched: 12, crowded: 3 };
/** Maximum number of packets at a time. */
const most = 48;
/** Sideways offset that keeps calls and responses on opposite sides of a route. */
const aside = 0.12;
/** The room that a packet needs in a chart, in px. */
const CLEAR = 7;

/** A trace does not record that a call was lost, so its packet would pass the cut. */
const stoppedAtCuts = ({ hops, within, links }: Whereabouts, isCut: readonly boolean[]): Whereabouts => ({
  hops: hops.filter(({ link, share, isAnswer }) => !isCut[link] || isAnswer || share < faultAt),
  within: within.filter(({ link }) => !isCut[link]),
  links,
});

function requestsPerSecond(recent: TimeWindow): number {
  const { nodes } = recent.state.config;
  return (
    recent.perSecond(
      sumOf([...nodes.keys()], (at) => (nodes[at]!.kind === 'clients' ? recent.meter(at, 'arrived') : 0)),
    ) ?? 0
  );
}

export function requestsIn(moment: SystemMoment, layout: Design, tickets?: Tickets): Requests {
  const { state, nowUs, usPerViewingMs, selected } = moment;
  const causes = queueCauses(moment, layout);
  if (tickets) return { isSingly: true, all: [], followed: undefined, held: [], causes, tickets };
  // Use the configured rate, because a low measured rate is so noisy that the picture would keep switching.
  const offered = state.config.nodes.reduce((sum, { rate }, at) => sum + rate * state.nodes[at]!.surge, 0);
  const isDense = (offered * usPerViewingMs) / 1000 > (layout.isCrowded ? singly.crowded : singly.watched);
  const isSingly = !isDense && requestsPerSecond(new TimeWindow(state, nowUs)) <= singly.usual;
  const isCut = state.links.map((_, link) => cutShare(state, link, 'calls') === 1);
  const all = tracesOf(state).flatMap((trace): Request[] => {
    const where = positionOf(moment, trace);
    if (where !== null) return [{ id: trace.id, ...stoppedAtCuts(where, isCut) }];
    // The selected request's path stays highlighted after it finishes.
    return `r${trace.id}` === selected && trace.askedUs <= nowUs
      ? [{ id: trace.id, hops: [], within: [], links: [...trace.spans.values()].map(({ link }) => link) }]
      : [];
  });
  const chosen = all.find(({ id }) => `r${id}` === selected);
  const held = state.config.nodes.map((): number[] => []);
  if (isSingly)
    for (const { link, replica } of all.flatMap(({ within }) => within)) {
      const own = held[state.config.links[link]!.to]!;
      own[replica] = (own[replica] ?? 0) + 1;
    }
  const followed = chosen ?? (isSingly || !shows(moment, 'traced') ? undefined : all[0]);
  return { isSingly, all, followed, held, causes };
}

export function drawRequests(
  moment: SystemMoment,
  layout: Design,
  { isSingly, all, followed }: Requests,
  picture: PictureBuilder,
  flows?: ReadonlySet<number>,
): Hops {
  const { state, nowUs, selected } = moment;
  if (followed && `r${followed.id}` === selected) drawWay(moment, layout, followed, picture);
  const few = state.links.map(
    (_, link) => isSingly && !flows?.has(link) && isSeenSingly(linkReadouts(state, link, nowUs)),
  );
  const { links, nodes } = state.config;
  const isShown = (link: number): boolean =>
    [links[link]!.from, links[link]!.to].every((at) => showsNode(moment, nodes[at]!.id));
  const packets = all
    .flatMap((request) =>
      request.hops
        .filter(({ link }) => request === followed || few[link])
        .map((hop, n) => ({ id: idOf(request.id, n), request, hop })),
    )
    .slice(0, most)
    .filter(({ hop }) => isShown(hop.link));
  for (const { id, request, hop } of packets)
    picture.packet({
      id,
      ...(request === followed ? tracedPacket : plainPacket)(layout, hop),
      plain: true,
      spoken: moment.text('system.followed', { id: request.id }),
    });
  const answers = all.flatMap(({ hops }) => hops).filter(({ isAnswer }) => isAnswer);
  for (const link of new Set(answers.map((hop) => hop.link))) {
    const way = few[link] && isShown(link) && wayBackOf(layout, link);
    if (way)
      drawWayBack(
        links[link]!.id,
        way,
        answers.some((hop) => hop.link === link && !hop.isGood),
        picture,
      );
  }
  if (followed && followed.hops.length === 0) drawWithin(moment, layout, followed, picture);
  return new Map(packets.map(({ id, hop }) => [id, hop]));
}

/** Highlights the routes that a request has taken. */
function drawWay({ state }: SystemMoment, { routes }: Layout, { links }: Request, picture: PictureBuilder): void {
  for (const link of new Set(links))
    picture.paint({
      form: 'line',
      id: `way/${state.config.links[link]!.id}`,
      tone: 'owner-4',
      width: 0.09,
      points: routes[link]!,
    });
}

/** Extends a path, because packets stop short of its ends but a route already starts at the part's edge. */
function lengthened(from: Floor, to: Floor): { readonly from: Floor; readonly to: Floor } {
  const length = Math.hypot(to.x - from.x, to.z - from.z) || 1;
  const x = ((to.x - from.x) / length) * 0.5;
  const z = ((to.z - from.z) / length) * 0.5;
  return { from: { x: from.x - x, z: from.z - z }, to: { x: to.x + x, z: to.z + z } };
}

/** The point of a chart's line nearest to `share` at which a packet covers nothing, or else its middle. */
function clearSpot(points: readonly Floor[], share: number, { roomAt }: Cards): Floor {
  for (let step = 0; step < 40; step += 1) {
    const spot = along(points, share + (step % 2 ? step : -step) / 80);
    if (roomAt(spot) >= CLEAR) return spot;
  }
  return along(points, 0.5);
}

const idOf = (id: number, n: number): string => (n === 0 ? `r${id}` : `r${id}.${n}`);

type Flight = Pick<PacketMark, 'path' | 'share' | 'scale' | 'rides'>;
type Packet = Omit<PacketMark, 'id' | 'spoken'>;

/** A packet at a point of its line. */
const resting = (at: Floor, scale: number): Flight => ({
  path: { kind: 'line', from: at, to: at },
  rides: true,
  share: 0,
  scale,
});

/** The side of a route that a hop takes, in its direction. */
const laneOf = (route: readonly Floor[], { isAnswer }: Hop): Floor[] =>
  isAnswer ? beside(route, aside).reverse() : beside(route, -aside);

/** A chart's routes bend and lie close together, so a packet skips the parts where it would cover something. */
function onChart(route: readonly Floor[], { isAnswer, share }: Hop, cards: Cards): Flight {
  const spot = clearSpot(isAnswer ? [...route].reverse() : route, share, cards);
  return resting(spot, cards.roomAt(spot) < CLEAR ? 0.4 : 0.55);
}

/** A single traced request keeps clear of the parts at the ends of its route. */
function tracedPacket({ routes, cards }: Layout, hop: Hop): Packet {
  const route = routes[hop.link]!;
  const flight = cards ? onChart(route, hop, cards) : resting(along(laneOf(route, hop), 0.15 + 0.65 * hop.share), 0.7);
  return { ...flight, shape: 'octahedron', role: 'span', cargo: 'none' };
}

function flightOf(design: Design, hop: Hop): Flight {
  const route = design.routes[hop.link]!;
  if (design.cards) return onChart(route, hop, design.cards);
  const back = wayBackOf(design, hop.link);
  // A message stays on an arrow of its own.
  if (back) return resting(along(hop.isAnswer ? back : route, 0.15 + 0.5 * hop.share), 1);
  const [from, to] = laneOf(route, hop);
  return { path: { kind: 'line', ...lengthened(from!, to!) }, share: hop.share, rides: true, scale: 0.85 };
}

function plainPacket(design: Design, hop: Hop): Packet {
  const flight = flightOf(design, hop);
  if (!hop.isAnswer) return { ...flight, shape: 'cube', role: 'client', cargo: 'request' };
  if (hop.isGood) return { ...flight, shape: 'ball', role: 'backend', cargo: 'response' };
  return {
    ...flight,
    shape: 'ball',
    role: 'fail',
    cargo: 'none',
    ...(design.lanes.sign && { body: 'cross', scale: 1.25 }),
  };
}

/** A request that is being processed floats above its part. */
function drawWithin(
  { state, text }: SystemMoment,
  { places }: Layout,
  { id, within }: Request,
  picture: PictureBuilder,
): void {
  const last = within.at(-1);
  if (last === undefined) return;
  const node = state.config.links[last.link]!.to;
  const place = places[node]!;
  const { x, z } = state.nodes[node]!.waiting > 0 ? place.queue : { ...place, x: place.x - place.form.width / 2 };
  picture.packet({
    id: idOf(id, 0),
    shape: 'octahedron',
    role: 'span',
    path: { kind: 'line', from: { x: x - 0.9, z }, to: { x: x + 0.9, z } },
    share: 0.5,
    plain: true,
    scale: 0.7,
    spoken: text('system.followed', { id }),
  });
}

/** Draws the messages in flight, however briefly they are seen, and each request that a part is working on. */
export function drawMessages(
  moment: SystemMoment,
  design: Design,
  picture: PictureBuilder,
  lookOf?: (moment: SystemMoment, message: Message) => Partial<PacketMark>,
): Hops {
  const { state, nowUs, text } = moment;
  const hops = new Map<string, Hop>();
  for (const envelope of state.network.inFlight.values()) {
    const { traced, link, id: call } = envelope.message.call;
    const hop = hopOf(envelope, nowUs);
    const { from, to } = state.config.links[link]!;
    if (![from, to].every((at) => showsNode(moment, state.config.nodes[at]!.id))) continue;
    const id = idOf(traced, call);
    hops.set(id, hop);
    picture.packet({
      id,
      ...plainPacket(design, hop),
      scale: 1.1,
      ...lookOf?.(moment, envelope.message),
      plain: true,
      spoken: text('system.followed', { id: traced }),
    });
  }
  for (const { id, node, phase, call } of state.jobs.values())
    if (phase === 'working' && call)
      picture.prop({
        ...design.routes[call.link]!.at(-1)!,
        id: `working-${id}`,
        body: cargoOf(moment, 'request') ?? 'envelope',
        role: 'client',
        y: 0.3,
        size: 0.8,
        moves: true,
        node: state.config.nodes[node]!.id,
      });
  return hops;
}
