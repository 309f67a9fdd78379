/** Draws one step of a script on seats: the participants as bodies, the message between them, and its text. */
import { rowOf } from '../../../models/script/model.ts';
import { departuresOf } from '../../../models/script/parallel.ts';
import { idOf } from '../../../models/script/script.ts';
import type { Message } from '../../../models/script/script.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import type { Role } from '../../../scene/picture.ts';
import { showsNode } from '../../../story/picture/layers.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { statusOf } from '../script.words.ts';
import { drawArrow, envelopeOf, progressOf } from './arrow.ts';
import { drawRing, nodeWords } from './rings.ts';
import { captionOf } from './seated-layout.ts';
import type { SeatedLayout } from './seated-layout.ts';
import { envelopeOn, wayBetween } from './seating.ts';
import { lookOf } from './looks.ts';
import type { Lines } from './typeset.ts';

export { seatedLayoutOf } from './seated-layout.ts';

const write = (sketch: Sketch, id: string, { lines, size, weight, ...at }: Lines & Spot, role: Role): void =>
  sketch.write(id, lines.join('\n'), at, { size, weight }, role);

function drawGround(sketch: Sketch, { width, height, areas }: SeatedLayout): void {
  const rectangle = (from: Spot, to: Spot): Spot[] => [from, { x: to.x, y: from.y }, to, { x: from.x, y: to.y }];
  const outline = rectangle({ x: -width / 2, y: 0 }, { x: width / 2, y: height }).map(sketch.floor);
  sketch.picture.island({ id: 'ground', outline, drop: 0.4 });
  for (const [at, { from, to, title }] of areas.entries()) {
    sketch.area(`box-${at}`, rectangle(from, to), 'lane', { edge: 'plate-edge', moves: false });
    write(sketch, `box-${at}`, title, 'muted');
  }
}

function drawParticipants(sketch: Sketch, moment: ScriptMoment, { seats, scale }: SeatedLayout): void {
  const row = rowOf(moment.state);
  const ends = row?.kind === 'message' || row?.kind === 'note' ? [row.from, row.to] : [];
  for (const [at, { foot, name }] of [...seats].sort(([a], [b]) => a - b)) {
    const status = statusOf(moment.state, at);
    if (status === 'absent') continue;
    const [role, body] = lookOf(moment.state.script, at);
    sketch.picture.node({
      ...nodeWords(moment, at),
      ...sketch.floor(foot),
      role: status === 'destroyed' ? 'down' : role,
      body,
      scale,
    });
    write(sketch, `${idOf(at)}/name`, name, ends.includes(at) || ends.length === 0 ? 'text' : 'muted');
    drawRing(sketch, moment, at, foot, scale, row?.kind === 'note' && ends.includes(at));
  }
}

function drawMessage(sketch: Sketch, moment: ScriptMoment, layout: SeatedLayout, message: Message, step: number): void {
  if (![message.from, message.to].every((end) => layout.seats.has(end) && showsNode(moment, idOf(end)))) return;
  const id = `m${step}`;
  const way = wayBetween(layout, message.from, message.to);
  // The text above the seats is that of this step's message, so the others of a `par` are paler.
  drawArrow(sketch, id, way, message, step === moment.state.step ? 'text' : 'link');
  sketch.picture.packet({
    ...envelopeOf(sketch, moment, id, step, envelopeOn(way, progressOf(moment, step))),
    role: message.isDashed ? 'follower' : 'client',
    scale: message.from === message.to ? 0.75 : layout.scale ** 0.5,
  });
}

export function drawSeated(sketch: Sketch, moment: ScriptMoment, layout: SeatedLayout): void {
  const { script, step, path } = moment.state;
  const row = rowOf(moment.state);
  if (layout.seats.size > 0) drawGround(sketch, layout);
  drawParticipants(sketch, moment, layout);
  if (path.length === 0) return;
  const [above, said] = captionOf(moment, row, layout.captionWidth);
  write(sketch, `context-${step}`, { ...above, x: 0, y: -10 - said.height - above.height / 2 }, 'muted');
  write(sketch, `text-${step}`, { ...said, x: 0, y: -8 - said.height / 2 }, row?.kind === 'note' ? 'pending' : 'text');
  const departures = departuresOf(script, path);
  for (const [each, departure] of departures.entries()) {
    const message = script.rows[path[each - 1] ?? -1];
    const isInFlight = departure === departures[step] || (departure < step && step < each);
    if (message?.kind === 'message' && isInFlight) drawMessage(sketch, moment, layout, message, each);
  }
}
