/** The arrow and the envelope of a message, in every layout. */
import { stepMs, travelMs } from '../../../models/script/model.ts';
import { departuresOf } from '../../../models/script/parallel.ts';
import type { Message } from '../../../models/script/script.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { numbered, sentence, whoOf, withFate } from '../script.words.ts';
import { arrowheads, headSize } from './arrowheads.ts';
import { lengthOf, upTo } from './polyline.ts';

/** The share of its way that a step's message has covered. It slows down towards its arrival. */
export function progressOf({ state: { script, path }, nowUs }: ScriptMoment, step: number): number {
  const departure = departuresOf(script, path)[step]!;
  const time = Math.min(1, (nowUs / 1000 - departure * stepMs) / ((step - departure) * stepMs + travelMs));
  return time * (2 - time);
}

export function drawArrow(
  sketch: Sketch,
  id: string,
  way: readonly Spot[],
  message: Message,
  tone: string,
  width = 2.6,
): void {
  const dash = message.fate === 'delayed' ? 'dots' : message.isDashed ? 'dash' : undefined;
  // A line that ran to the tip would blunt it.
  sketch.line(
    id,
    message.head === 'filled' ? upTo(way, lengthOf(way) - headSize / 2) : way,
    tone,
    width,
    dash && { dash },
  );
  for (const [at, { points, isFilled }] of arrowheads(way, message, headSize).entries())
    if (isFilled) sketch.area(`${id}/head-${at}`, points, tone);
    else sketch.line(`${id}/head-${at}`, points, tone, width);
}

export function envelopeOf(sketch: Sketch, moment: ScriptMoment, id: string, step: number, { x, y }: Spot) {
  const { state, text } = moment;
  const message = state.script.rows[state.path[step - 1]!] as Message;
  const said = { who: whoOf(message, moment), text: withFate(numbered(message), message.fate, false, text) };
  // It hovers above its place on the floor.
  const at = sketch.floor({ x, y: y + 10 });
  const cargo = message.isDashed ? 'response' : 'request';
  return {
    id,
    shape: 'cube',
    cargo,
    path: { kind: 'line', from: at, to: at },
    share: 0.5,
    rides: true,
    plain: true,
    spoken: step === state.step ? Object.values(sentence(moment)).join(' ') : text('script.said', said),
  } as const;
}
