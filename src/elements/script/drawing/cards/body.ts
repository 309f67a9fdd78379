/** Measures and draws a participant's body, with the signs of its status and role, and copies for its instances. */
import type { Script, Value } from '../../../../models/script/script.ts';
import { leadingRoles } from '../../../../models/script/values.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Role } from '../../../../scene/picture.ts';
import { scaleAs } from '../../../../scene/roles.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { statusOf } from '../../script.words.ts';
import { shownLine } from '../../value-words.ts';
import { lookOf } from '../looks.ts';
import { maxBy } from '../packing.ts';
import { drawRing, nodeWords } from '../rings.ts';

// These lengths are in px at scale 1.
const usualBody: Size = { width: 54, height: 53 };
const wideBodyWidth = 64;
const tallBodyHeight = 62;
/** For a crown, or the sign of a status. */
const signHeight = 13;
/** The width that each copy adds at its side of the body. */
const copyWidth = 17;
/** How far a body reaches below the point that it stands on. */
export const belowFoot = 15;

const rolesByStatus = new Map<string | undefined, Role>([
  ['crashed', 'crashed'],
  ['frozen', 'frozen'],
  ['down', 'down'],
  ['starting', 'idle'],
]);

const isLeading = ({ kind, text }: Value): boolean => kind === 'role' && leadingRoles.some((each) => each === text);
const textIn = (values: readonly Value[], kind: Value['kind']) => values.find((value) => value.kind === kind)?.text;

/** How many bodies stand for a value: up to three for a few instances, and five for many. */
function bodyCountFor(value: Value | undefined): number {
  if (value?.kind !== 'instances') return 1;
  return value.count < 10 ? Math.min(value.count, 3) : 5;
}

/** In px at scale 1, with room for all the values that the participant will have. */
export function bodySizeOf(script: Script, participant: number, values: readonly Value[]): Size {
  const [, body] = lookOf(script, participant);
  const hasStatusSign = values.some(({ kind, mood }) => kind === 'status' && mood);
  const isWide = hasStatusSign || /cloud|turntable|conveyor/.test(body);
  const isTall = /shelf|tower/.test(body);

  const copiesPerSide = Math.floor(maxBy(values, bodyCountFor) / 2);
  const above = hasStatusSign || values.some(isLeading) ? signHeight : 0;
  return {
    width: (isWide ? wideBodyWidth : usualBody.width) + 2 * copyWidth * copiesPerSide,
    height: (isTall ? tallBodyHeight : usualBody.height) + above + belowFoot,
  };
}

/** The scene's role, which gives a body its colour and its sign. */
function roleOf({ state }: ScriptMoment, participant: number, values: readonly Value[]): Role {
  if (statusOf(state, participant) === 'destroyed') return 'down';

  const stopped = rolesByStatus.get(textIn(values, 'status'));
  if (stopped) return stopped;

  const [usualRole, body] = lookOf(state.script, participant);
  if (values.some(isLeading)) return body === 'drums' ? 'acting-primary' : 'leader';
  if (textIn(values, 'role')?.toLowerCase() === 'replica') return 'replica';

  // Plain servers in every second box have another colour.
  const box = state.script.participants[participant]?.box ?? 0;
  return usualRole === 'server' && box % 2 === 1 ? 'owner-3' : usualRole;
}

/** A node's `amount` picks a variant of its body. A shelf can be empty, and people differ in eighths. */
function variantOf(script: Script, participant: number, values: readonly Value[], foot: Spot): number | undefined {
  const [, body] = lookOf(script, participant);
  if (body === 'shelf') {
    const holdsNothing = values.length > 0 && values.every(({ text }) => /^(?:\[ *\])?$/.test(text));
    return holdsNothing ? 0 : undefined;
  }
  if (body !== 'person') return undefined;

  // People take three looks in turn. Those in the right half take the next three, which face left.
  const earlierPeople = script.participants.filter((_, at) => at < participant && lookOf(script, at)[1] === 'person');
  return ((earlierPeople.length % 3) + (foot.x > 0 ? 3 : 0)) / 8;
}

/** Copies stand to the right and the left in turn, and each pair is further out and further back. */
function footOfCopy(copy: number, foot: Spot, scale: number): Spot {
  const side = copy % 2 === 1 ? 1 : -1;
  const steps = Math.ceil(copy / 2) * scale;
  return { x: foot.x + side * copyWidth * steps * 1.15, y: foot.y - 7 * steps };
}

/** @param values - What the participant holds at this step. */
export function drawBody(
  sketch: Sketch,
  moment: ScriptMoment,
  participant: number,
  values: readonly Value[],
  foot: Spot,
  scale: number,
): void {
  const { script } = moment.state;
  const words = nodeWords(moment, participant);
  const { id } = words;

  // With no instances, a dashed ring marks the empty place.
  const bodyCount = bodyCountFor(values.find(({ kind }) => kind === 'instances'));
  if (bodyCount === 0) {
    const ring = { form: 'ring', at: sketch.floor(foot), radius: 0.55 * scale, width: 0.045, dash: 'dash' } as const;
    sketch.picture.paint({ id: `${id}/place`, ...ring, tone: 'link' });
    return;
  }

  const role = roleOf(moment, participant, values);
  const [, body] = lookOf(script, participant);
  const status = textIn(values, 'status');
  const spoken = [words.spoken, ...values.map((value) => shownLine(value, moment.text))];
  sketch.picture.node({
    ...words,
    ...sketch.floor(foot),
    role,
    body,
    amount: variantOf(script, participant, values, foot),
    scale: scale * scaleAs('server', role),
    ...(status === 'starting' && { timer: { share: 0.3, urgent: false, size: 0.8 } }),
    strain: status === 'slow' || status === 'overloaded' ? status : undefined,
    spoken: spoken.filter(Boolean).join(moment.text.comma),
  });

  for (let copy = 1; copy < bodyCount; copy++) {
    const place = sketch.floor(footOfCopy(copy, foot, scale));
    sketch.picture.prop({ id: `${id}/instance-${copy}`, node: id, body, role, size: 0.8 * scale, ...place });
  }
  drawRing(sketch, moment, participant, foot, scale);
}
