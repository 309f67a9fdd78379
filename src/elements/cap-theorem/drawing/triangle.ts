/** The CAP triangle: lamps for C and A, a sign for P, and the chosen edge. A lamp that is out is never red, since it is a choice. */
import { copiesOf } from '../../../models/cap-theorem/readouts.ts';
import { hasCuts } from '../../../models/kernel/network-state.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { at as moved, box, disc, layers, leaning, plate, polygon, rect } from '../../../scene/bodies/parts.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { trimmedLine } from '../../../scene/shapes.ts';
import { shows } from '../../../story/picture/layers.ts';
import { choiceWords, hasSmallQuorums } from '../cap-theorem.subtitle.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import type { Corners, Layout } from './layout.ts';
import { drawStore } from './store.ts';
import { consistencyOf } from '../../../models/kernel/history-state.ts';

type Corner = keyof Corners;
type Pair = `${Corner}${Corner}`;
type Cornered = Layout & { readonly corners: Corners };

const SCALE = 1.35;

/** P is a hazard and not a promise. As a lamp, it would seem to have gone out. */
const warningSign = defineBody('warning-sign', () =>
  leaning(
    box('grey', 0.09, 0.5, 0.09),
    moved(
      0,
      0.66,
      0.06,
      layers(
        plate('dark', polygon(0.54, 3, 90), 0.04),
        moved(
          0,
          0,
          0.02,
          layers(plate('gold', polygon(0.43, 3, 90)), [
            moved(0, 0.09, 0, rect('dark', 0.07, 0.22)),
            moved(0, -0.11, 0, disc('dark', 0.045)),
          ]),
        ),
      ),
    ),
  ),
);

/** Draws the triangle, and the store inside it. */
export function drawInTriangle(moment: CapMoment, layout: Cornered, picture: PictureBuilder): Layout {
  drawEdges(moment, layout, picture);
  labelChoice(moment, layout, picture);
  drawCorners(moment, layout, SCALE, picture);
  drawStore(moment, layout, picture);
  return layout;
}

/** Whether every replica runs, and a request has been answered since the last one failed. */
const isAnswering = ({ state, last }: CapMoment): boolean =>
  [...state.replicas.values()].every(({ up, frozen }) => up && !frozen) &&
  (last?.('cap.response')?.seq ?? -1) > (last?.('cap.refused')?.seq ?? Infinity);

export function drawCorners(moment: CapMoment, layout: Cornered, lampScale: number, picture: PictureBuilder): void {
  if (!shows(moment, 'triangle')) return;
  const { state, text, selected } = moment;
  const { live } = state.stats;
  const lamp = (corner: Corner, holds: boolean | null, caption: string): void => {
    const id = `corner-${corner}`;
    const at = layout.corners[corner];
    if (holds) picture.paint({ form: 'glow', id: `${id}/pool`, tone: 'ok', at, radius: 1.1 });
    picture.node({
      id,
      role: holds === null ? 'lamp-neutral' : holds ? 'lamp-lit' : 'lamp-dark',
      ...at,
      inlay: corner.toUpperCase(),
      caption,
      ...(corner === 'p' && { body: warningSign, nameSide: 'above' }),
      spoken: text(`cap-theorem.spoken.${corner}`, { answered: live.answered, asked: live.asked }),
      scale: corner === 'p' ? SCALE : lampScale,
      ...(selected === id && { selected: true }),
    });
  };
  const verdict = (corner: 'c' | 'a', holds: boolean): string =>
    text(`cap-theorem.${holds ? 'holds' : 'given-up'}.${corner}`);
  const cut = hasCuts(state);
  const consistent = consistencyOf(state.history);
  const available = live.answered === live.asked;
  // The lamp reflects responses, not replicas. If a stale value exists but was never read, explain why the lamp is still lit.
  const unread = consistent && cut && state.corner !== 'cp' && copiesOf(state).some(({ old }) => old);
  lamp('p', null, text(`cap-theorem.partition.${cut ? 'now' : 'none'}`));
  // A lamp that stayed dark after the partition would teach that a system has two of the three for good.
  if (available || cut) lamp('a', available, verdict('a', available));
  else if (isAnswering(moment)) lamp('a', true, text('cap-theorem.available-again'));
  else lamp('a', false, text('cap-theorem.was-unavailable'));
  if (consistent === null) lamp('c', false, text('cap-theorem.undecided'));
  else lamp('c', consistent, unread ? text('cap-theorem.no-stale-read') : verdict('c', consistent));
}

const endsOf = ({ corners }: Cornered, pair: Pair) =>
  trimmedLine(corners[pair[0] as Corner], corners[pair[1] as Corner], 0.7)!;

/** The triangle is a board under the store, and its chosen edge is bold. */
export function drawEdges(moment: CapMoment, layout: Cornered, picture: PictureBuilder): void {
  if (!shows(moment, 'triangle')) return;
  picture.paint({ form: 'area', id: 'triangle/board', tone: 'plate', points: Object.values(layout.corners) });
  for (const pair of ['cp', 'ap', 'ca'] as const) {
    const { from, to } = endsOf(layout, pair);
    const look = pair === moment.state.corner ? { tone: 'text', width: 0.11 } : { tone: 'plate-edge', width: 0.06 };
    picture.paint({ form: 'line', id: `triangle/${pair.toUpperCase()}`, points: [from, to], ...look });
  }
}

function labelChoice(moment: CapMoment, layout: Cornered, picture: PictureBuilder): void {
  if (!shows(moment, 'triangle')) return;
  const { state, tall } = moment;
  const pair = state.corner;
  const name = pair.toUpperCase();
  const { from, to } = endsOf(layout, pair);
  const x = from.x + (to.x - from.x) * 0.3;
  const z = from.z + (to.z - from.z) * 0.3;
  picture.label({
    id: `triangle/${name}/label`,
    at: pair === 'ca' ? { x, y: 0, z: z + 0.6 } : { x: x + 1.3 * Math.sign(x), y: 0, z: z - 0.5 },
    text: choiceWords(moment),
    ...(!hasSmallQuorums(state) && { brief: name }),
    role: 'text',
    priority: 'fact',
    side: 'centre',
    ground: 'pill',
    strong: true,
    small: tall,
  });
}
