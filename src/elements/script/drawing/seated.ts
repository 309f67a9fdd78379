/** Draws one step of a script on seats: the participants as bodies, the message between them, and its text. */
import { rowOf } from '../../../models/script/model.ts';
import { departuresOf } from '../../../models/script/parallel.ts';
import { idOf } from '../../../models/script/script.ts';
import type { Message } from '../../../models/script/script.ts';
import { roundedBox } from '../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import type { Role } from '../../../scene/picture.ts';
import { showsNode } from '../../../story/picture/layers.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { statusOf } from '../script.words.ts';
import { drawArrow, envelopeOf, progressOf } from './arrow.ts';
import { drawRing, nodeWords } from './rings.ts';
import { curveBetween, envelopeOn } from './seat-curves.ts';
import { captionOf } from './seated-layout.ts';
import type { SeatedLayout } from './seated-layout.ts';
import { lookOf } from './looks.ts';
import type { Lines } from './typeset.ts';

export { seatedLayoutOf } from './seated-layout.ts';

const write = (sketch: Sketch, id: string, { lines, size, weight, ...centre }: Lines & Spot, role: Role): void =>
  sketch.write(id, lines.join('\n'), centre, { size, weight }, role);

/** A panel for each of the script's boxes. */
function drawBoxes(sketch: Sketch, { areas }: SeatedLayout): void {
  for (const [index, area] of areas.entries()) {
    sketch.area(`box-${index}`, roundedBox(area, 12), 'plate', { edge: 'grid', moves: false });
    write(sketch, `box-${index}`, area.title, 'muted');
  }
}

/** The bodies with their names. The names of those who have no part in this step's message or note are muted. */
function drawParticipants(sketch: Sketch, moment: ScriptMoment, { seats, scale }: SeatedLayout): void {
  const row = rowOf(moment.state);
  const involved = row?.kind === 'message' || row?.kind === 'note' ? [row.from, row.to] : [];
  const inScriptOrder = [...seats].sort(([a], [b]) => a - b);

  for (const [index, { foot, name }] of inScriptOrder) {
    const status = statusOf(moment.state, index);
    if (status === 'absent') continue;

    const [role, body] = lookOf(moment.state.script, index);
    sketch.picture.node({
      ...nodeWords(moment, index),
      ...sketch.floor(foot),
      role: status === 'destroyed' ? 'down' : role,
      body,
      scale,
    });

    const isInvolved = involved.includes(index);
    write(sketch, `${idOf(index)}/name`, name, isInvolved || involved.length === 0 ? 'text' : 'muted');
    drawRing(sketch, moment, index, foot, scale, row?.kind === 'note' && isInvolved);
  }
}

/** The step's text ends just above the seats, which start at y = 0, and its context stands above that. */
function drawCaption(sketch: Sketch, moment: ScriptMoment, { captionWidth }: SeatedLayout): void {
  const { step } = moment.state;
  const row = rowOf(moment.state);
  const { context, text } = captionOf(moment, row, captionWidth);

  write(sketch, `context-${step}`, { ...context, x: 0, y: -10 - text.height - context.height / 2 }, 'muted');
  write(sketch, `text-${step}`, { ...text, x: 0, y: -8 - text.height / 2 }, row?.kind === 'note' ? 'pending' : 'text');
}

/** The arrow and the envelope of the message that arrives at `step`, if both of its ends are shown. */
function drawMessage(sketch: Sketch, moment: ScriptMoment, layout: SeatedLayout, message: Message, step: number): void {
  const isShown = (participant: number): boolean =>
    layout.seats.has(participant) && showsNode(moment, idOf(participant));
  if (!isShown(message.from) || !isShown(message.to)) return;

  const id = `m${step}`;
  const curve = curveBetween(layout, message.from, message.to);
  // The text above the seats is that of this step's message, so the others of a `par` are paler.
  drawArrow(sketch, id, curve, message, step === moment.state.step ? 'text' : 'link');

  sketch.picture.packet({
    ...envelopeOf(sketch, moment, id, step, envelopeOn(curve, progressOf(moment, step))),
    role: message.isDashed ? 'follower' : 'client',
    scale: message.from === message.to ? 0.75 : layout.scale ** 0.5,
  });
}

/** This step's message, those of a `par` that leave with it, and those that left earlier and arrive later. */
function drawMessagesInFlight(sketch: Sketch, moment: ScriptMoment, layout: SeatedLayout): void {
  const { script, step: now, path } = moment.state;
  const departures = departuresOf(script, path);

  for (const [step, departure] of departures.entries()) {
    // Step 0 is the opening, which has no row.
    const row = script.rows[path[step - 1] ?? -1];
    const isInFlight = departure === departures[now] || (departure < now && now < step);
    if (row?.kind === 'message' && isInFlight) drawMessage(sketch, moment, layout, row, step);
  }
}

export function drawSeated(sketch: Sketch, moment: ScriptMoment, layout: SeatedLayout): void {
  drawBoxes(sketch, layout);
  drawParticipants(sketch, moment, layout);

  const hasSteps = moment.state.path.length > 0;
  if (!hasSteps) return;

  drawCaption(sketch, moment, layout);
  drawMessagesInFlight(sketch, moment, layout);
}
