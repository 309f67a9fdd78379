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

/** How far a step's message has travelled, from 0 to 1. It slows down towards its arrival. */
export function progressOf({ state: { script, path }, nowUs }: ScriptMoment, step: number): number {
  // In a `par`, a message leaves in an earlier step than the one in which it arrives.
  const departure = departuresOf(script, path)[step]!;
  const elapsedMs = nowUs / 1000 - departure * stepMs;
  const durationMs = (step - departure) * stepMs + travelMs;

  const time = Math.min(1, elapsedMs / durationMs);
  return time * (2 - time);
}

function dashOf({ fate, isDashed }: Message): 'dots' | 'dash' | undefined {
  if (fate === 'delayed') return 'dots';
  return isDashed ? 'dash' : undefined;
}

/** @param points - From the sender to the receiver. */
export function drawArrow(sketch: Sketch, id: string, points: readonly Spot[], message: Message, tone: string): void {
  // A line that ran to the tip of a filled head would blunt it.
  const shaft = message.head === 'filled' ? upTo(points, lengthOf(points) - headSize / 2) : points;
  const dash = dashOf(message);
  sketch.link(id, shaft, tone, dash && { dash });

  for (const [at, head] of arrowheads(points, message, headSize).entries()) {
    if (head.isFilled) sketch.area(`${id}/head-${at}`, head.points, tone);
    else sketch.link(`${id}/head-${at}`, head.points, tone);
  }
}

/** What a screen reader says for a message. That of the current step gets the step's whole sentence. */
function spokenFor(moment: ScriptMoment, message: Message, step: number): string {
  const { state, text } = moment;
  if (step === state.step) return Object.values(sentence(moment)).join(' ');

  const words = withFate(numbered(message), message.fate, false, text);
  return text('script.said', { who: whoOf(message, moment), text: words });
}

/** The packet for the message of a step. The layout moves it from frame to frame, so its own path has no length. */
export function envelopeOf(sketch: Sketch, moment: ScriptMoment, id: string, step: number, spot: Spot) {
  const { script, path } = moment.state;
  const message = script.rows[path[step - 1]!] as Message;
  const at = sketch.floor(spot);

  return {
    id,
    shape: 'cube',
    cargo: message.isDashed ? 'response' : 'request',
    path: { kind: 'line', from: at, to: at },
    share: 0.5,
    rides: true,
    plain: true,
    spoken: spokenFor(moment, message, step),
  } as const;
}
