/** Draws the town's messages: the one of this step on its way, and those that are delayed. */
import { delaysAt } from '../../../../models/script/holdings.ts';
import { rowOf, stepMs, travelMs } from '../../../../models/script/model.ts';
import { idOf } from '../../../../models/script/script.ts';
import type { Message, Row } from '../../../../models/script/script.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { boxAround } from '../../../../scene/layout/boxes.ts';
import type { Role } from '../../../../scene/picture.ts';
import { showsNode } from '../../../../story/picture/layers.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import type { ScriptMoment, Spot } from '../../script.types.ts';
import { sentence } from '../../script.words.ts';
import { drawArrow, envelopeOf } from '../arrow.ts';
import type { Town } from './plan.ts';
import { labelOf, skyPlace } from './sky.ts';
import type { Sky } from './sky.ts';
import { along, once, plaqueBox, restingPlace, routeBetween, solidsOf } from './ways.ts';

/** A delayed message waits at this share of its way. */
const waitsAt = 0.42;
/** The envelope rests this many points of its way before the arrowhead. */
const beforeHead = 6;

const toneOf = ({ head, fate, isDashed }: Message): Role =>
  head === 'cross' || fate === 'lost' ? 'fail' : fate === 'delayed' ? 'warn' : isDashed ? 'follower' : 'client';

/** A delayed message pulls over, so that others can use its road. */
function parkingPlace(town: Town, { from, to }: Message, place: number): Spot {
  const { way } = routeBetween(town, from, to);
  const a = way[0]!;
  const b = way.at(-1)!;
  const at = along(way, waitsAt);
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const inwards =
    Math.abs(b.y - a.y) > Math.abs(b.x - a.x) ? -Math.sign(at.x || 1) * Math.sign(b.y - a.y) : Math.sign(b.x - a.x);
  const out = (inwards * (24 + 8 * place)) / length;
  return { x: at.x + (b.y - a.y) * out, y: at.y - (b.x - a.x) * out * 0.8 };
}

/** The part of the way that a message covers. It ends early where it is lost or delayed. */
function wayOf(town: Town, message: Message, isCut: boolean): readonly Spot[] {
  const { way } = routeBetween(town, message.from, message.to);
  const { side } = town.sites.get(message.from)!;
  if (!message.fate && !(isCut && message.head === 'cross')) return way;
  const edge = way.findIndex(({ x }) => x * side < -4);
  const share = message.fate === 'delayed' ? waitsAt : isCut ? 0.5 : 0.66;
  return way.slice(
    0,
    Math.max(4, isCut && edge > 0 && message.fate !== 'delayed' ? edge : Math.ceil(share * way.length)),
  );
}

/** A message with the part of the way that its arrow takes, and the place where it waits if it is delayed. */
interface Trip {
  readonly message: Message;
  readonly way: readonly Spot[];
  readonly parking: Spot | undefined;
}

/** @param before - The delayed messages that already wait. */
function tripOf(town: Town, message: Message, before: readonly Message[], isCut: boolean): Trip {
  const way = wayOf(town, message, isCut);
  if (message.fate !== 'delayed') return { message, way, parking: undefined };
  const parking = parkingPlace(
    town,
    message,
    before.filter(({ from, to }) => from === message.from && to === message.to).length,
  );
  return { message, way: [...way.slice(0, -2), parking], parking };
}

/** Where the text of each trip rests. Those that wait come first, so that they keep their places where they can. */
function textsOf(trips: readonly Trip[], current: Trip | undefined, town: Town & Sky, text: Translate) {
  const taken = [
    ...solidsOf(town),
    ...(current?.way ?? []).map(({ x, y }) => boxAround(x, y, 24, 20)),
    ...trips.flatMap(({ parking }) => (parking ? boxAround(parking.x, parking.y, 28, 22) : [])),
  ];
  return trips.map((trip) => {
    const words = labelOf(trip.message, text);
    const near = trip.parking ?? along(trip.way, 0.5);
    const bounds = {
      left: -town.width / 2,
      right: town.width / 2,
      top: trip === current ? town.skyTop : 0,
      bottom: town.height + 16,
    };
    const place = restingPlace(words, trip === current ? 13 : 12, near, bounds, taken);
    if (place) taken.push(plaqueBox(place, place));
    return place ?? (trip === current ? skyPlace(words, town, near.x) : undefined);
  });
}

/** @param isResumed - It was delayed, and goes on from where it waited. */
function drawTrip(
  sketch: Sketch,
  moment: ScriptMoment,
  town: Town,
  { message, way, parking }: Trip,
  isResumed: boolean,
): void {
  const { state, nowUs } = moment;
  const id = `m${state.step}`;
  const tone = toneOf(message);
  const isLost = !parking && way.length < routeBetween(town, message.from, message.to).way.length;
  const arrow: Message = message.fate ? { ...message, isTwoWay: false, head: parking ? 'none' : 'cross' } : message;
  drawArrow(sketch, id, way, arrow, tone, isLost);
  // An arrow may have to stop at the cards in front of its receiver, which it does not mean.
  const { foot, scale } = town.sites.get(message.to)!;
  const ring = { form: 'ring', at: sketch.floor(foot), radius: 0.8 * scale, width: 0.07, tone } as const;
  if (!parking && !isLost) sketch.picture.paint({ id: `${id}/receiver`, ...ring });
  const usual = parking ? way : way.slice(0, Math.max(Math.ceil(way.length / 4), way.length - beforeHead));
  const journey = isResumed
    ? [parkingPlace(town, message, 0), ...usual.slice(Math.min(usual.length - 1, Math.floor(waitsAt * way.length)))]
    : usual;
  const progress = Math.min(1, (nowUs / 1000 - state.step * stepMs) / travelMs);
  sketch.picture.packet({
    ...envelopeOf(sketch, id, message, along(journey, isLost ? progress / 0.6 : progress * (2 - progress))),
    role: tone,
    scale: message.from === message.to || way.length < 9 ? 0.7 : 0.9,
    // It stays on the ground, so that a still shows it.
    ...(isLost && progress > 0.6 && { lost: 1.1 * (progress - 0.6) }),
    spoken: Object.values(sentence(moment)).join(' '),
  });
}

/** @param isCut - Whether the network between two participants is cut. */
export function drawMessages(
  sketch: Sketch,
  moment: ScriptMoment,
  town: Town & Sky,
  isCut: (a: number, b: number) => boolean,
): void {
  const { state, text } = moment;
  const { script, path, step } = state;
  const isShown = (row: Row | undefined): row is Message =>
    row?.kind === 'message' && [row.from, row.to].every((end) => town.sites.has(end) && showsNode(moment, idOf(end)));
  const { waiting, resumed } = delaysAt(script, path, step);
  const messages = [...waiting.map((at) => script.rows[at]), rowOf(state)].filter(isShown);
  const trips = messages.map((each, at) => tripOf(town, each, messages.slice(0, at), isCut(each.from, each.to)));
  const current = trips.find(({ message }) => message === rowOf(state));
  const rows = messages.map((each) => script.rows.indexOf(each));
  const places = once(town, `texts ${rows} ${current?.way.length}`, () => textsOf(trips, current, town, text));
  for (const [at, trip] of trips.entries()) {
    const { message, way, parking } = trip;
    const place = places[at];
    const id = trip === current ? `m${step}` : `waiting-${rows[at]}`;
    if (place) sketch.plaque(`${id}/text`, place.lines.join('\n'), place, place.size, toneOf(message));
    if (trip === current) drawTrip(sketch, moment, town, trip, resumed !== undefined);
    else {
      sketch.picture.paint({
        id,
        form: 'line',
        points: way.map(sketch.floor),
        width: 0.06,
        dash: 'dots',
        tone: 'warn',
      });
      sketch.picture.packet({
        ...envelopeOf(sketch, id, message, parking!),
        role: 'warn',
        scale: 0.9,
        spoken: labelOf(message, text),
      });
    }
  }
}
