/** A participant's body, with the signs of its status and role, and more bodies for its instances. */
import type { Script, Value } from '../../../../models/script/script.ts';
import { leadingRoles } from '../../../../models/script/values.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Role } from '../../../../scene/picture.ts';
import { scaleAs } from '../../../../scene/roles.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { statusOf } from '../../script.words.ts';
import { shownLine } from '../../value-words.ts';
import { lookOf } from '../looks.ts';
import { maxBy } from '../packing.ts';
import { drawRing, nodeWords } from '../rings.ts';

/** In px at scale 1: the distance between instances, and how far a body reaches below the point that it stands on. */
const instanceStep = 17;
export const belowFoot = 15;

const stoppedRoles = new Map<string | undefined, Role>([
  ['crashed', 'crashed'],
  ['frozen', 'frozen'],
  ['down', 'down'],
  ['starting', 'idle'],
]);

const isLeading = ({ kind, text }: Value): boolean => kind === 'role' && leadingRoles.some((each) => each === text);
const textIn = (values: readonly Value[], kind: Value['kind']) => values.find((value) => value.kind === kind)?.text;

/** How many bodies stand for a number of instances. */
const bodiesFor = (value: Value | undefined): number =>
  value?.kind !== 'instances' ? 1 : value.count < 10 ? Math.min(value.count, 3) : 5;

/** In px at scale 1, for all the values that the participant will have. */
export function bodySizeOf(script: Script, at: number, values: readonly Value[]): Size {
  const body = lookOf(script, at)[1];
  const wearsSign = values.some((value) => isLeading(value) || (value.kind === 'status' && value.mood));
  return {
    width:
      (/cloud|turntable|conveyor/.test(body) || values.some(({ kind, mood }) => kind === 'status' && mood) ? 64 : 54) +
      2 * instanceStep * Math.floor(maxBy(values, bodiesFor) / 2),
    height: (/shelf|tower/.test(body) ? 62 : 53) + (wearsSign ? 13 : 0) + belowFoot,
  };
}

function roleOf({ state }: ScriptMoment, at: number, values: readonly Value[]): Role {
  const [plain, body] = lookOf(state.script, at);
  const stopped = statusOf(state, at) === 'destroyed' ? 'down' : stoppedRoles.get(textIn(values, 'status'));
  if (stopped) return stopped;
  if (values.some(isLeading)) return body === 'drums' ? 'acting-primary' : 'leader';
  if (textIn(values, 'role')?.toLowerCase() === 'replica') return 'replica';
  // Plain servers take a colour from their box.
  return plain === 'server' && (state.script.participants[at]!.box ?? 0) % 2 === 1 ? 'owner-3' : plain;
}

export function drawBody(
  sketch: Sketch,
  moment: ScriptMoment,
  at: number,
  values: readonly Value[],
  foot: Spot,
  scale: number,
): void {
  const { script } = moment.state;
  const words = nodeWords(moment, at);
  const bodies = bodiesFor(values.find(({ kind }) => kind === 'instances'));
  if (bodies === 0) {
    const ring = { form: 'ring', at: sketch.floor(foot), radius: 0.55 * scale, width: 0.045, dash: 'dash' } as const;
    return sketch.picture.paint({ id: `${words.id}/place`, ...ring, tone: 'link' });
  }
  const role = roleOf(moment, at, values);
  const body = lookOf(script, at)[1];
  const status = textIn(values, 'status');
  const person =
    (script.participants.slice(0, at).filter((_, other) => lookOf(script, other)[1] === body).length % 3) / 8;
  const isEmpty = values.length > 0 && values.every(({ text }) => /^(?:\[ *\])?$/.test(text));
  sketch.picture.node({
    ...words,
    ...sketch.floor(foot),
    role,
    body,
    amount: body === 'person' ? person + (foot.x > 0 ? 3 / 8 : 0) : body === 'shelf' && isEmpty ? 0 : undefined,
    scale: scale * scaleAs('server', role),
    ...(status === 'starting' && { timer: { share: 0.3, urgent: false, size: 0.8 } }),
    strain: status === 'slow' || status === 'overloaded' ? status : undefined,
    spoken: [words.spoken, ...values.map((value) => shownLine(value, moment.text))]
      .filter(Boolean)
      .join(moment.text.comma),
  });
  for (let copy = 1; copy < bodies; copy++) {
    const away = Math.ceil(copy / 2) * scale;
    const place = sketch.floor({ x: foot.x + (copy % 2 ? 1 : -1) * instanceStep * away * 1.15, y: foot.y - 7 * away });
    sketch.picture.prop({
      id: `${words.id}/instance-${copy}`,
      node: words.id,
      body,
      role,
      size: 0.8 * scale,
      ...place,
    });
  }
  drawRing(sketch, moment, at, foot, scale);
}
