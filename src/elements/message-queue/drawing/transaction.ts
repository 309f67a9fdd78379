/** Ties the results of a group's latest transaction to the bookmark that was saved with them. */
import { ROLES } from '../../../scene/roles.ts';
import { roundedRectangle } from '../../../scene/shapes.ts';
import { adds, hiddenAt, shows } from '../../../story/picture/layers.ts';
import { drawFrame } from './lane-frame.ts';
import { laneOf } from './lane.ts';
import type { Lane } from './lane.ts';
import { TRAY_FRONT, placeOf, tileX } from './layout.ts';
import type { Scene } from './layout.ts';
import { fact } from './notes.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { resultsOf } from './results.ts';
import { windowOf } from './tiles.ts';
import type { Tile } from './tiles.ts';

/** Whether there is only one lane of input, and one of output in front of it. */
export const fitsTransaction = ({ state: { config } }: QueueMoment): boolean =>
  config.mode === 'stream' &&
  config.delivery === 'exactly-once' &&
  config.partitions === 1 &&
  config.groups.length === 1;

/** A result's id is its transaction's name, then the partition and offset of its input. */
const partsOf = (id: string): readonly string[] => id.split(/\/\d+:/);

const lastIn = (tiles: readonly Tile[], wanted: Tile['state']): number =>
  tiles.map(({ state }) => state).lastIndexOf(wanted);

/** The lane of output. Its last saved results stay in view while the next transaction is open. */
export function outputOf({ layout, ...moment }: Scene): Lane {
  const row = layout.rows[1]!;
  const { tiles } = windowOf(moment.state, row, Infinity);
  const beforeSaved = Math.max(0, lastIn(tiles, 'committed') - 1);
  const aborted = adds(moment, 'aborted') ? lastIn(tiles, 'aborted') : -1;
  const hasRoom = aborted >= 0 && tiles.length - aborted <= layout.slots;
  const keep = tiles[hasRoom ? Math.min(aborted, beforeSaved) : beforeSaved]?.offset;
  const shown = windowOf(moment.state, row, layout.slots, keep);
  // With the number of their input, an aborted result and its replacement are seen to be about the same record.
  const numbered = (tile: Tile): Tile => ({ ...tile, key: partsOf(tile.id)[1] ?? null });
  // The tint already shows where a transaction ends.
  const results = shown.tiles.filter(({ state }) => state !== 'marker');
  return laneOf(moment, row, { ...shown, tiles: adds(moment, 'aborted') ? results.map(numbered) : results }, []);
}

/** The arrow from the consumer to its results. */
export function drawWrites({ state, layout, picture }: Scene): void {
  for (const { id, up } of state.members.values()) {
    const points = [placeOf(layout, id), { x: layout.endX + 0.15, z: layout.rows[1]!.z }];
    picture.paint({
      form: 'line',
      id: `${id}/writes`,
      tone: up ? ROLES['consumer-a'].line : 'link',
      arrow: true,
      points,
    });
  }
}

/** The layer `aborted` labels the results that do not count. */
export function nameUncounted(scene: Scene, { tiles, z }: Lane): void {
  const { text, layout, picture } = scene;
  if (!adds(scene, 'aborted')) return;

  for (const state of ['aborted', 'open'] as const) {
    const place = lastIn(tiles, state);
    if (place < 0) continue;
    picture.label({
      ...fact(state === 'aborted' ? 'fail' : 'text', 'below'),
      id: `results/${state}`,
      // Clear of the tint of the next transaction.
      at: {
        x: tileX(layout, state === 'aborted' ? place - 0.8 : place),
        y: -0.27,
        z: z + TRAY_FRONT * layout.size + 0.45,
      },
      text: text(`message-queue.result.${state}`),
    });
  }
}

/** Without transactions, the same lane has a result under each record, for each time that it was processed. */
export function drawPlainResults(scene: Scene, input: Lane): void {
  const { state, layout, picture } = scene;
  const row = layout.rows[1]!;
  const [member] = state.members.values();
  drawFrame(scene, row);
  // The picture omits the layer, which would add a row, but these are results all the same.
  const results =
    member && !hiddenAt(scene).has('results') ? resultsOf(scene, layout, input, member).map(({ prop }) => prop) : [];
  for (const prop of results) picture.prop({ ...prop, z: row.z + 0.06 });
  const again = results.filter(({ role }) => role === 'warn').at(-1);
  if (!again) return;
  picture.label({
    ...fact('fail', 'below'),
    id: 'results/again',
    at: { x: again.x - 0.3, y: -0.3, z: row.z + TRAY_FRONT * layout.size },
    text: scene.text('message-queue.duplicates', { count: state.ledger.duplicates }),
  });
}

export function drawTransaction(scene: Scene, [input, output]: readonly Lane[]): void {
  const { state, text, layout, picture } = scene;
  if (!input || !output || !shows(scene, 'cause')) return;
  const { tiles } = output;
  const last = lastIn(tiles, 'committed');
  if (last < 0) return;
  const [name, offset] = partsOf(tiles[last]!.id);
  const committed = [...state.groups.values()][0]!.committed.get(input.partition);
  const place = input.placeOf(committed ?? 0);
  // The bookmark may have been moved by hand since.
  if (committed !== Number(offset) + 1 || place < 0) return;
  const first = tiles.findIndex(({ id }) => partsOf(id)[0] === name);
  const { size } = layout;
  const x = tileX(layout, place - 0.5);
  const room = 0.2 * size;
  const from = Math.min(tileX(layout, first - 0.5), x - room);
  const to = Math.max(tileX(layout, last + 0.5), x) + room;
  // It reaches behind the top of the bookmark, and in front of the results.
  const back = input.z - 1.9 * size;
  const front = output.z + TRAY_FRONT * size + 0.45;
  const outline = roundedRectangle(to - from, front - back, 0.3, 7);
  const points = outline.map((at) => ({ x: at.x + (from + to) / 2, z: at.z + (back + front) / 2 }));
  picture.paint({ form: 'area', id: 'transaction/tint', tone: 'ok', opacity: 0.2, points });
  picture.label({
    ...fact('ok', 'below'),
    id: 'transaction',
    at: { x: (from + to) / 2, y: -0.27, z: front },
    sure: true,
    text: text('message-queue.transaction'),
  });
}
