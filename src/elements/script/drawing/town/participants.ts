/** Draws a participant of the town: its body with the signs of its status and role, its name, and what it holds. */
import type { Holding } from '../../../../models/script/holdings.ts';
import { idOf } from '../../../../models/script/script.ts';
import type { Value } from '../../../../models/script/script.ts';
import { tagWidth, widthOf } from '../../../../scene/kits/holdings/content.ts';
import type { Change } from '../../../../scene/kits/holdings/content.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Role } from '../../../../scene/picture.ts';
import { scaleAs } from '../../../../scene/roles.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { statusOf } from '../../script.words.ts';
import { shownLine } from '../../value-words.ts';
import { drawRings, nodeWords } from '../rings.ts';
import { moodTones, plainTone } from '../tones.ts';
import type { Site } from './plan.ts';
import { bodiesFor, contentOf, isLeading, lookOf, pastOf, signOf, textsOf } from './residents.ts';
import { instanceStep } from './station.ts';

const stoppedRoles = new Map<string | undefined, Role>([
  ['crashed', 'crashed'],
  ['frozen', 'frozen'],
  ['down', 'down'],
  ['starting', 'idle'],
]);

const valueIn = (held: readonly Holding[], kind: Value['kind']): Value | undefined =>
  held.find(({ value }) => value.kind === kind)?.value;

function roleOf({ state }: ScriptMoment, at: number, held: readonly Holding[]): Role {
  const [plain, body] = lookOf(state.script, at);
  const rank = valueIn(held, 'role')?.text;
  const stopped = statusOf(state, at) === 'destroyed' ? 'down' : stoppedRoles.get(valueIn(held, 'status')?.text);
  if (stopped) return stopped;
  if (isLeading(rank)) return body === 'drums' ? 'acting-primary' : 'leader';
  if (rank?.toLowerCase() === 'replica') return 'replica';
  // Plain servers take a colour from their box.
  return plain === 'server' && (state.script.participants[at]!.box ?? 0) % 2 === 1 ? 'owner-3' : plain;
}

function drawBody(sketch: Sketch, moment: ScriptMoment, site: Site, held: readonly Holding[], bodies: number): void {
  const { script } = moment.state;
  const {
    foot,
    scale,
    resident: { participant: at },
  } = site;
  const role = roleOf(moment, at, held);
  const body = lookOf(script, at)[1];
  const status = valueIn(held, 'status')?.text;
  const values = held.map(({ value }) => value);
  const person =
    (script.participants.slice(0, at).filter((_, other) => lookOf(script, other)[1] === body).length % 3) / 8;
  const isEmpty = values.length > 0 && values.every(({ text }) => /^(?:\[ *\])?$/.test(text));
  const amount = body === 'person' ? person + (foot.x > 0 ? 3 / 8 : 0) : body === 'shelf' && isEmpty ? 0 : undefined;
  const words = nodeWords(moment, at);
  sketch.picture.node({
    ...words,
    ...sketch.floor(foot),
    role,
    body,
    amount,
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
}

/** The name, and after or under it the role and the status. Each line is centred. */
function drawName(
  sketch: Sketch,
  { text, state }: ScriptMoment,
  site: Site,
  held: readonly Holding[],
  isThere: boolean,
): void {
  const { foot, name, signsY, resident } = site;
  const id = idOf(resident.participant);
  const signs = (['role', 'status'] as const).flatMap((kind, at) => {
    const holding = held.find(({ value }) => value.kind === kind);
    const word = signOf(holding?.value, text);
    const mood = holding?.value.mood;
    const isNew = holding?.step === state.step && state.step > 0;
    const tone = mood ? moodTones[mood] : isNew ? 'client' : kind === 'status' ? plainTone : undefined;
    return word ? { kind, word, tone, y: signsY[at]!, width: (tone ? tagWidth(word) : widthOf(word, 12)) + 10 } : [];
  });
  const parts = [
    { kind: 'name', word: name.lines.join('\n'), tone: undefined, y: name.y, width: name.width },
    ...signs,
  ];
  for (const [at, { kind, word, tone, y, width }] of parts.entries()) {
    const widthOfAll = (some: typeof parts): number =>
      some.reduce((sum, each) => sum + (each.y === y ? each.width : 0), 0);
    const spot = { x: foot.x + widthOfAll(parts.slice(0, at)) + width / 2 - widthOfAll(parts) / 2, y: foot.y + y };
    const style = at === 0 ? { size: name.size, weight: isThere ? name.weight : 400 } : { size: 12, weight: 500 };
    if (tone) sketch.plaque(`${id}/${kind}`, word, spot, 12, tone);
    else sketch.write(`${id}/${kind}`, word, spot, style, isThere ? 'text' : 'muted');
  }
}

/** What to mark and say about a value. A step compares it with the one before, and the ending with the opening. */
function changeOf({ state, text }: ScriptMoment, { value, was, first, step }: Holding): Change {
  const isSet = step === state.step && step > 0;
  const isReplaced = isSet && (!was || textsOf(was).join('\n') !== textsOf(value).join('\n'));
  // To lose a tag is no news.
  const isNew = isReplaced || (isSet && (value.kind === 'list' || Boolean(value.tag || value.mood)));
  const atEnding = state.applied === state.path.length ? pastOf(first, value, text, true) : '';
  return {
    isNew,
    before: was && contentOf(state.script, was, text),
    past: isReplaced ? pastOf(was, value, text) : atEnding,
  };
}

/** @param ending - What is held at the end of this branch. */
export function drawParticipant(
  sketch: Sketch,
  moment: ScriptMoment,
  site: Site,
  all: readonly Holding[],
  ending: readonly Holding[],
): void {
  const { state, text } = moment;
  const { foot, scale, slots, resident } = site;
  const id = idOf(resident.participant);
  const life = statusOf(state, resident.participant);
  const held = all.filter(({ owner, value }) => owner === resident.participant && value.kind !== 'network');
  const instances = valueIn(held, 'instances');
  const bodies = instances?.kind === 'instances' ? bodiesFor(instances.count) : 1;
  const isThere = life !== 'absent' && valueIn(held, 'status')?.text !== '' && bodies > 0;
  if (isThere) drawBody(sketch, moment, site, held, bodies);
  else {
    const ring = { form: 'ring', at: sketch.floor(foot), radius: 0.55 * scale, width: 0.045, dash: 'dash' } as const;
    sketch.picture.paint({ id: `${id}/place`, ...ring, tone: 'link' });
  }
  drawRings(sketch, moment, resident.participant, foot, scale);
  drawName(sketch, moment, site, held, isThere && life !== 'destroyed');
  for (const { keys, slot, x, y } of slots) {
    const isHere = ({ owner, value }: Holding): boolean => owner === resident.participant && keys.includes(value.name);
    const holding = held.find(isHere);
    const coming = ending.find(isHere);
    const key = `${id}/:${coming?.value.name.replaceAll('/', '//')}`;
    const top = { x: foot.x + x, y: foot.y + y };
    if (holding) slot.draw(sketch, key, top, contentOf(state.script, holding.value, text), changeOf(moment, holding));
    else if (coming) slot.drawUnset(sketch, key, top, contentOf(state.script, coming.value, text).name);
  }
}
