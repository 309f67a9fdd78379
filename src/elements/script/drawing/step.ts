/** Draws one step of a script: the participants as bodies, the message between them, and its text. */
import { rowOf, stepMs } from '../../../models/script/model.ts';
import { idOf } from '../../../models/script/script.ts';
import type { Message, Participant } from '../../../models/script/script.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import { nodeMarks } from '../../../scene/flat/nodes.ts';
import { packetMarks } from '../../../scene/flat/packets.ts';
import { paintMarks } from '../../../scene/flat/paint.ts';
import { solidMarks } from '../../../scene/flat/solids.ts';
import type { Floor, PictureBuilder, Plate, Role } from '../../../scene/picture.ts';
import { showsNode } from '../../../story/picture/layers.ts';
import { arrowheads } from './arrowheads.ts';
import { captionOf, layoutOf } from './layout.ts';
import type { Layout } from './layout.ts';
import type { ScriptMoment, Spot } from '../script.types.ts';
import { sentence, statusOf } from '../script.words.ts';
import { envelopeOn, headSize, wayBetween } from './seating.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export const marks = [nodeMarks, solidMarks, paintMarks, packetMarks];

const pxPerUnit = 40;
/** A message travels for this share of its step, and then rests so that it can be read. */
const travel = 0.55;

const looks: Readonly<Record<Participant['kind'], readonly [Role, BodyName]>> = {
  participant: ['server', 'rack'],
  actor: ['client', 'person'],
  boundary: ['server', 'gate'],
  control: ['server', 'tower'],
  entity: ['service', 'orb'],
  database: ['database', 'drums'],
  collections: ['cache', 'shelf'],
  queue: ['queue', 'conveyor'],
};

export const plateOf = ({ width, height, sky, measure }: Layout): Plate => ({
  shape: 'rectangle',
  width: Math.max(width, measure) / pxPerUnit,
  depth: (height + sky) / (pxPerUnit * FORESHORTENING),
  radius: 0,
  scale: pxPerUnit,
});

export class Drawing {
  readonly #moment: ScriptMoment;
  readonly #layout: Layout;
  readonly #picture: PictureBuilder;

  constructor(moment: ScriptMoment, picture: PictureBuilder) {
    this.#moment = moment;
    this.#layout = layoutOf(moment, moment.room ?? { width: moment.tall ? 358 : 728, height: Infinity });
    this.#picture = picture;
  }

  readonly #floor = ({ x, y }: Spot): Floor => ({
    x: x / pxPerUnit,
    z: (y - (this.#layout.height - this.#layout.sky) / 2) / (pxPerUnit * FORESHORTENING),
  });

  #rectangle(from: Spot, to: Spot): Floor[] {
    return [from, { x: to.x, y: from.y }, to, { x: from.x, y: to.y }].map(this.#floor);
  }

  #write(id: string, { lines, size, weight, ...at }: Lines & Spot, role: Role): void {
    if (lines.length === 0) return;
    const place = { at: { ...this.#floor(at), y: 0 }, priority: 'fact', side: 'centre', ground: 'plain' } as const;
    this.#picture.label({ id, ...place, text: lines.join('\n'), role, block: { size, weight } });
  }

  ground(): void {
    const { width, height, areas } = this.#layout;
    this.#picture.plate(plateOf(this.#layout));
    if (this.#layout.seats.size === 0) return;
    const outline = this.#rectangle({ x: -width / 2, y: 0 }, { x: width / 2, y: height });
    this.#picture.island({ id: 'ground', outline, drop: 0.4 });
    const [shown, { length: participants }] = [this.#layout.seats.size, this.#moment.state.script.participants];
    if (shown < participants) {
      const count = typeset(`${shown} / ${this.#moment.text('script.subtitle', { participants })}`, Infinity, 12);
      this.#write('count', { ...count, x: (this.#layout.measure - count.width) / 2, y: height + 9 }, 'text');
    }
    for (const [at, { from, to, title }] of areas.entries()) {
      this.#picture.paint({
        id: `box-${at}`,
        form: 'area',
        points: this.#rectangle(from, to),
        tone: 'lane',
        edge: 'plate-edge',
      });
      this.#write(`box-${at}`, title, 'muted');
    }
  }

  participants(): void {
    const { state, text, selected } = this.#moment;
    const { seats, scale } = this.#layout;
    const row = rowOf(state);
    const ends = row?.kind === 'message' || row?.kind === 'note' ? [row.from, row.to] : [];
    for (const [at, { foot, name }] of [...seats].sort(([a], [b]) => a - b)) {
      const [id, status, { kind }] = [idOf(at), statusOf(state, at), state.script.participants[at]!];
      if (status === 'absent') continue;
      const takesPart = ends.includes(at);
      const isNoted = takesPart && row?.kind === 'note';
      const [role, body] = looks[kind];
      this.#picture.node({
        id,
        ...this.#floor(foot),
        role: status === 'destroyed' ? 'down' : role,
        body,
        scale,
        inlay: '',
        caption: '',
        kinds: [kind],
        word: text(kind === 'actor' ? 'script.actor' : 'script.participant'),
        spoken: status ? text(`script.${status}`) : '',
        selected: selected === id,
      });
      this.#write(`${id}/name`, name, isNoted ? 'pending' : takesPart || ends.length === 0 ? 'text' : 'muted');
      const ring = { form: 'ring', at: this.#floor(foot), width: 0.09 } as const;
      if (isNoted)
        this.#picture.paint({ id: `${id}/note`, ...ring, radius: 0.7 * scale, tone: 'leader', dash: 'dash' });
      else if (status === 'active')
        this.#picture.paint({ id: `${id}/active`, ...ring, radius: 0.7 * scale, tone: 'ok' });
    }
  }

  caption(): void {
    const row = rowOf(this.#moment.state);
    const [above, said] = captionOf(this.#moment, row, this.#layout.measure);
    const { step } = this.#moment.state;
    this.#write(`context-${step}`, { ...above, x: 0, y: -10 - said.height - above.height / 2 }, 'muted');
    this.#write(`text-${step}`, { ...said, x: 0, y: -8 - said.height / 2 }, row?.kind === 'note' ? 'pending' : 'text');
  }

  message(message: Message): void {
    const { state, nowUs } = this.#moment;
    if (![message.from, message.to].every((end) => showsNode(this.#moment, idOf(end)))) return;
    const id = `m${state.step}`;
    const way = wayBetween(this.#layout, message.from, message.to);
    const ink = { tone: 'text', moves: true };
    const line = { ...ink, form: 'line', width: 2.2 / pxPerUnit } as const;
    this.#picture.paint({ id, ...line, points: way.map(this.#floor), ...(message.isDashed && { dash: 'dash' }) });
    for (const [at, { points, isFilled }] of arrowheads(way, message, headSize).entries())
      this.#picture.paint({
        id: `${id}/head-${at}`,
        ...(isFilled ? { ...ink, form: 'area' } : line),
        points: points.map(this.#floor),
      });
    const share = Math.min(1, (nowUs / 1000 / stepMs - state.step) / travel);
    const centre = envelopeOn(way, share * (2 - share));
    // It hovers above its place on the floor.
    const at = this.#floor({ x: centre.x, y: centre.y + 10 });
    this.#picture.packet({
      id,
      shape: 'cube',
      role: message.isDashed ? 'follower' : 'leader',
      cargo: message.isDashed ? 'response' : 'request',
      path: { kind: 'line', from: at, to: at },
      share: 0.5,
      scale: message.from === message.to ? 0.75 : this.#layout.scale ** 0.5,
      rides: true,
      plain: true,
      spoken: Object.values(sentence(this.#moment)).join(' '),
    });
  }
}
