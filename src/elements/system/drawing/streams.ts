/** Draws streams of messages, with calls on one side of a route and responses on the other. */
import { along, beside, lengthOf, upTo } from '../../../scene/kits/polyline.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import type { SystemMoment } from '../system.types.ts';
import type { Design } from './design.ts';
import type { Route } from './inputs.ts';
import { faultAt } from './links.ts';
import { note } from './note.ts';

/** Playback time to cross a route, in ms: a base time, plus a time per unit of length. */
const crossing = { least: 500, unit: 420 } as const;
/** Total messages across all lanes of one kind, to stay within a scene's budget of 30,000 triangles. */
const most = 32;

/** The way that responses have to themselves, if any. From top to bottom, it keeps clear of the names in front. */
export function wayBackOf({ routes, isDown, wayBack }: Design, link: number): Floor[] | undefined {
  const route = routes[link]!;
  return wayBack ? beside(route, route.at(-1)!.x < route[0]!.x === isDown ? wayBack : -wayBack).reverse() : undefined;
}

/** The lane of responses in front of a level route. Those that come too late do not get all the way. */
export function frontLane({ routes }: Design, link: number, isLate = false): Floor[] {
  const lane = beside(routes[link]!, 1.3).reverse();
  return [along(lane, 0.3 / lengthOf(lane)), along(lane, isLate ? 0.68 : 1 - 0.3 / lengthOf(lane))];
}

/** A response has no direction of its own, and would seem to follow the arrow of the calls. */
export function drawWayBack(link: string, points: readonly Floor[], hasErrors: boolean, picture: PictureBuilder): void {
  picture.paint({
    form: 'line',
    id: `route/${link}/back`,
    tone: hasErrors ? 'fail' : 'text',
    arrow: true,
    points,
  });
}

/** A low-discrepancy sequence: any prefix is spread evenly over 0–1. */
const spread = (n: number): number => (n * 0.618034) % 1;

/** As far as calls get. */
const drivenOf = ({ points, isCut }: Route): readonly Floor[] => (isCut ? upTo(points, faultAt) : points);

/** The distance of a lane from the middle of its route, with the sign that keeps responses in front. */
const sideOf = ({ lanes }: Design, way: readonly Floor[]): number => (way.at(-1)!.x < way[0]!.x ? -1 : 1) * lanes.aside;

/** From top to bottom, a route with a way back has no room for lanes, so its calls travel on its middle. */
const isTwoWay = ({ isDown, wayBack }: Design): boolean => isDown && wayBack !== undefined;

interface Lane {
  readonly name: string;
  readonly rate: number;
  readonly role: 'client' | 'backend' | 'fail';
  readonly path: readonly Floor[];
  /** The distance between two messages, relative to that between calls. */
  readonly gap: number;
  /** How far its messages are ahead of those of another lane on the same path, as a share of that distance. */
  readonly lead?: number;
  /** Leaves its first place to such a lane. */
  readonly yields?: boolean | undefined;
}

/** The body of a lane's messages, and their size relative to a request's. */
function messageOf(moment: SystemMoment, { lanes: { sign } }: Design, role: Lane['role']) {
  if (role === 'client') return { body: cargoOf(moment, 'request') ?? 'envelope', size: 1 } as const;
  const body = role === 'fail' ? sign && 'cross' : cargoOf(moment, 'response');
  return { body: body ?? 'ball', size: !body ? 0.62 : role === 'fail' ? sign!.size : 1.1 } as const;
}

/** The busier a lane, the denser its stream. */
function drawLane(moment: SystemMoment, design: Design, route: Route, lane: Lane, picture: PictureBuilder): void {
  const { name, rate, role, path, gap, lead = 0 } = lane;
  if (rate <= 0) return;
  const { state, nowUs, usPerViewingMs } = moment;
  const { cards, plate, lanes } = design;
  const { body, size } = messageOf(moment, design, role);
  const crossingMs = crossing.least + crossing.unit * lengthOf(drivenOf(route));
  const room = Math.min(most / state.config.links.length, lengthOf(path) / (gap * lanes.apart) + 0.5);
  const places = Math.max(cards && role === 'backend' ? 0 : 1, Math.floor(room));
  // The fraction of positions in use. Existing messages keep their positions as more are added.
  // Signs catch the eye, so they are no more common than the errors.
  const dense = body === 'cross' ? rate / Math.max(1, route.read.calls) : 0.3 + Math.sqrt(rate / route.busiest);
  const many = Math.min(dense, (rate * crossingMs * usPerViewingMs) / 1_000_000 / places);
  const phase = nowUs / usPerViewingMs / crossingMs + route.at * 0.37 + lead / places;
  // Messages stop short of the ends, so that they cover no body or arrowhead.
  const edge = Math.min(0.4, lanes.edge / lengthOf(path));
  for (let n = 0; n < places; n += 1) {
    if (n > 0 ? spread(n) >= many : lane.yields && places > 1) continue;
    const { x, z } = along(path, edge + ((phase + n / places) % 1) * (1 - 2 * edge));
    // In a chart, a message shrinks away before it would touch a pad, text or an arrowhead.
    const fit = cards ? Math.min(1, cards.roomAt({ x, z }) / (0.7 * lanes.size * plate.scale!)) : 1;
    // Where lines meet, it would hide which is which.
    if (fit < 0.75 || (role !== 'fail' && cards?.isShared({ x, z }))) continue;
    picture.prop({
      id: `${route.id}/${name}-${n}`,
      body,
      size: fit * lanes.size * size,
      role,
      x,
      // On a line, it is the middle of a message that follows the path.
      z: cards ? z + 0.4 * lanes.size * fit : z,
      shadow: !cards,
      moves: true,
    });
  }
}

export function drawCalls(
  moment: SystemMoment,
  design: Design,
  route: Route,
  rate: number,
  picture: PictureBuilder,
): void {
  const way = drivenOf(route);
  const path = isTwoWay(design) ? upTo(way, 0.8) : beside(way, -0.7 * sideOf(design, way));
  drawLane(moment, design, route, { name: 'calls', rate, role: 'client', path, gap: 1 }, picture);
}

/** Draws a route's calls and their responses. */
export function drawStreams(moment: SystemMoment, design: Design, route: Route, picture: PictureBuilder): void {
  const { calls, answers, refusals, failures } = route.read;
  if (!isTwoWay(design)) {
    if (!route.isOverhead) drawCalls(moment, design, route, calls, picture);
    return drawResponses(moment, design, route, picture);
  }
  const errors = refusals + failures;
  const back = { path: wayBackOf(design, route.at)!, gap: 1.5 };
  // A short route has room for only two messages.
  if (errors === 0) drawCalls(moment, design, route, calls, picture);
  if (answers + errors > 0) drawWayBack(route.link.id, back.path, errors > answers, picture);
  drawLane(moment, design, route, { ...back, name: 'answers', rate: answers, role: 'backend' }, picture);
  drawLane(moment, design, route, { ...back, name: 'refusals', rate: errors, role: 'fail', lead: 0.5 }, picture);
}

/** Draws the answers, errors and late responses in front of a route. */
export function drawResponses(moment: SystemMoment, design: Design, route: Route, picture: PictureBuilder): void {
  const lane = (own: Lane): void => drawLane(moment, design, route, own, picture);
  const { sign, hasArrow } = design.lanes;
  const { answers, refusals, failures } = route.read;
  const late = design.cards ? 0 : route.late;
  const way = drivenOf(route);
  const side = sideOf(design, way);
  // Late responses need the arrow's place.
  const arrow = answers > 0 && late === 0 && hasArrow && !route.isCut;
  const whole = route.isCut ? way : design.routes[route.at]!;
  const back = arrow ? frontLane(design, route.at) : beside(whole, 1.5 * side).reverse();
  // Among answers, a sign takes the place of one.
  const among = answers > refusals + failures ? sign : undefined;
  // They stop short of their arrowhead.
  const home = { path: arrow ? upTo(back, 0.92) : back, gap: among?.gap ?? 1.5 };
  lane({ ...home, name: 'answers', rate: answers, role: 'backend', yields: among && refusals + failures > 0 });
  if (arrow) drawAnswerArrow(moment, route, beside(back, -0.1), picture);
  const errors = { ...home, name: 'refusals', role: 'fail', lead: among ? 0 : 0.5 } as const;
  if (late === 0) return lane({ ...errors, rate: refusals + failures });
  const path = upTo(frontLane(design, route.at, true), 0.92);
  lane({ name: 'late', rate: late, role: 'backend', path, gap: 0.85 });
  // Signs would hide the callers that have gone.
  if (!sign) lane({ ...errors, rate: refusals + failures - late, path: beside(way, 1.2 * side).reverse() });
}

/** Without an arrow of their own, responses seem to follow that of the calls. */
function drawAnswerArrow(
  { text }: SystemMoment,
  route: Route,
  points: readonly Floor[],
  picture: PictureBuilder,
): void {
  const id = `${route.id}/back`;
  picture.paint({ form: 'line', id, tone: 'text', arrow: true, points });
  const at = { ...along(points, 0.5), y: -0.1 };
  picture.label(note(id, at, text('system.answers'), { link: id, priority: 'hint' }));
}
