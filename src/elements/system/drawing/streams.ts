/** Draws streams of messages, with calls on one side of a road and responses on the other. */
import { along, beside, lengthOf, upTo } from '../../../scene/kits/road.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import type { SystemMoment } from '../system.types.ts';
import type { Design } from './design.ts';
import type { Road } from './inputs.ts';
import { faultAt } from './links.ts';
import { note } from './note.ts';

/** Playback time to cross a road, in ms: a base time, plus a time per unit of length. */
const crossing = { least: 500, unit: 420 } as const;
/** Total messages across all lanes of one kind, to stay within a scene's budget of 30,000 triangles. */
const most = 32;

/** The way that responses have to themselves, if any. From top to bottom, it keeps clear of the names in front. */
export function wayBackOf({ roads, isDown, wayBack }: Design, link: number): Floor[] | undefined {
  const road = roads[link]!;
  return wayBack ? beside(road, road.at(-1)!.x < road[0]!.x === isDown ? wayBack : -wayBack).reverse() : undefined;
}

/** A response has no direction of its own, and would seem to follow the arrow of the calls. */
export function drawWayBack(link: string, points: readonly Floor[], hasErrors: boolean, picture: PictureBuilder): void {
  picture.paint({
    form: 'line',
    id: `road/${link}/back`,
    tone: hasErrors ? 'fail' : 'text',
    width: 0.05,
    arrow: true,
    points,
  });
}

/** A low-discrepancy sequence: any prefix is spread evenly over 0–1. */
const spread = (n: number): number => (n * 0.618034) % 1;

/** As far as calls get. */
const drivenOf = ({ points, isCut }: Road): readonly Floor[] => (isCut ? upTo(points, faultAt) : points);

/** The distance of a lane from the middle of its road, with the sign that keeps responses in front. */
const sideOf = ({ lanes }: Design, way: readonly Floor[]): number => (way.at(-1)!.x < way[0]!.x ? -1 : 1) * lanes.aside;

/** From top to bottom, a road with a way back has no room for lanes, so its calls travel on its middle. */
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
function drawLane(moment: SystemMoment, design: Design, road: Road, lane: Lane, picture: PictureBuilder): void {
  const { name, rate, role, path, gap, lead = 0 } = lane;
  if (rate <= 0) return;
  const { state, nowUs, usPerViewingMs } = moment;
  const { cards, plate, lanes } = design;
  const { body, size } = messageOf(moment, design, role);
  const crossingMs = crossing.least + crossing.unit * lengthOf(drivenOf(road));
  const room = Math.min(most / state.config.links.length, lengthOf(path) / (gap * lanes.apart) + 0.5);
  const places = Math.max(cards && role === 'backend' ? 0 : 1, Math.floor(room));
  // The fraction of positions in use. Existing messages keep their positions as more are added.
  // Signs catch the eye, so they are no more common than the errors.
  const dense = body === 'cross' ? rate / Math.max(1, road.read.calls) : 0.3 + Math.sqrt(rate / road.busiest);
  const many = Math.min(dense, (rate * crossingMs * usPerViewingMs) / 1_000_000 / places);
  const phase = nowUs / usPerViewingMs / crossingMs + road.at * 0.37 + lead / places;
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
      id: `${road.id}/${name}-${n}`,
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
  road: Road,
  rate: number,
  picture: PictureBuilder,
): void {
  const way = drivenOf(road);
  const path = isTwoWay(design) ? upTo(way, 0.8) : beside(way, -0.7 * sideOf(design, way));
  drawLane(moment, design, road, { name: 'calls', rate, role: 'client', path, gap: 1 }, picture);
}

/** Draws a road's calls and their responses. */
export function drawStreams(moment: SystemMoment, design: Design, road: Road, picture: PictureBuilder): void {
  const { calls, answers, refusals, failures } = road.read;
  if (!isTwoWay(design)) {
    if (!road.isOverhead) drawCalls(moment, design, road, calls, picture);
    return drawResponses(moment, design, road, picture);
  }
  const errors = refusals + failures;
  const back = { path: wayBackOf(design, road.at)!, gap: 1.5 };
  // A short road has room for only two messages.
  if (errors === 0) drawCalls(moment, design, road, calls, picture);
  if (answers + errors > 0) drawWayBack(road.link.id, back.path, errors > answers, picture);
  drawLane(moment, design, road, { ...back, name: 'answers', rate: answers, role: 'backend' }, picture);
  drawLane(moment, design, road, { ...back, name: 'refusals', rate: errors, role: 'fail', lead: 0.5 }, picture);
}

/** Draws the answers, errors and late responses in front of a road. */
export function drawResponses(moment: SystemMoment, design: Design, road: Road, picture: PictureBuilder): void {
  const lane = (own: Lane): void => drawLane(moment, design, road, own, picture);
  const { sign, arrowAside } = design.lanes;
  const { answers, refusals, failures } = road.read;
  const late = design.cards ? 0 : road.late;
  const way = drivenOf(road);
  const side = sideOf(design, way);
  // Late responses need the arrow's place.
  const arrow = answers > 0 && late === 0 ? arrowAside : undefined;
  const whole = road.isCut ? way : design.roads[road.at]!;
  // An arrow runs level with the callee's name, so it starts clear of that.
  const back = (arrow ? upTo(beside(whole, arrow * side), 0.84) : beside(whole, 1.5 * side)).reverse();
  // Among answers, a sign takes the place of one.
  const among = answers > refusals + failures ? sign : undefined;
  // They stop short of their arrowhead.
  const home = { path: arrow ? upTo(back, 0.78) : back, gap: among?.gap ?? 1.5 };
  lane({ ...home, name: 'answers', rate: answers, role: 'backend', yields: among && refusals + failures > 0 });
  if (arrow) drawAnswerArrow(moment, road, upTo(beside(back, -0.1), 0.81), picture);
  const errors = { ...home, name: 'refusals', role: 'fail', lead: among ? 0 : 0.5 } as const;
  if (late === 0) return lane({ ...errors, rate: refusals + failures });
  // They stay clear of the callee's name, and of the arrowhead.
  const path = upTo(upTo(design.lateWay(moment, design, road.at), 0.87).reverse(), 0.72).reverse();
  lane({ name: 'late', rate: late, role: 'backend', path, gap: 0.85 });
  // Signs would hide the callers that have gone.
  if (!sign) lane({ ...errors, rate: refusals + failures - late, path: beside(way, 1.2 * side).reverse() });
}

/** Without an arrow of their own, responses seem to follow that of the calls. */
function drawAnswerArrow({ text }: SystemMoment, road: Road, points: readonly Floor[], picture: PictureBuilder): void {
  const id = `${road.id}/back`;
  picture.paint({ form: 'line', id, tone: 'text', width: 0.04, arrow: true, points });
  const at = { ...along(points, 0.4), y: -0.1 };
  picture.label(note(id, at, text('system.answers'), { link: id, priority: 'hint' }));
}
