/** The optional layers that point out records: those of one key, or the one that a crash interrupted. */
import { keyFor } from '../stories/plots.ts';
import type { Role } from '../../../scene/picture.ts';
import { adds, hiddenAt, shows } from '../../../story/picture/layers.ts';
import { interrupted } from '../handover.ts';
import { laneName } from '../lane-names.ts';
import { drawHeading, hasReceipts } from './headings.ts';
import type { Lane } from './lane.ts';
import { tileX } from './layout.ts';
import type { Scene } from './layout.ts';
import { callout } from './notes.ts';
import { resultsName, resultsOf } from './results.ts';
import type { Tile } from './tiles.ts';

/** Leaves the lane as it is if it shows no such record. */
function pointAt(scene: Scene, lane: Lane, isMeant: (tile: Tile) => boolean, role: Role, text: string): Lane {
  const { layout, picture } = scene;
  const place = lane.tiles.findIndex(isMeant);
  if (place < 0) return lane;

  const at = { x: tileX(layout, place), y: 0.8 * layout.size, z: lane.z };
  if (shows(scene, 'cause')) picture.label({ ...callout(role), at, text });
  return { ...lane, tiles: lane.tiles.map((tile) => (isMeant(tile) ? { ...tile, role } : tile)) };
}

const ORDINALS = ['first', 'second', 'third'] as const;

/** The layer `ordinals`. A record is narrower than a word, so the words form one list under the records. */
function drawOrdinals(scene: Scene, { tiles, earlier, z }: Lane, isMeant: (tile: Tile) => boolean): void {
  const { text, layout } = scene;
  const places = tiles.flatMap((tile, place) => (isMeant(tile) && tile.state === 'committed' ? place : []));
  if (earlier > 0 || places.length === 0 || places.length > ORDINALS.length) return;

  const words = ORDINALS.slice(0, places.length).map((ordinal) => text(`message-queue.ordinal.${ordinal}`));
  const at = { x: tileX(layout, (places[0]! + places.at(-1)!) / 2), y: -1.25, z };
  drawHeading(scene, 'ordinals', at, words.join(text.comma), 'ok');
}

function markKey(scene: Scene, lane: Lane): Lane {
  const { state, text, name } = scene;
  // Without keys, the order in which the records were sent shows how they were placed.
  if (state.config.partitioner !== 'key')
    return { ...lane, tiles: lane.tiles.map((tile) => ({ ...tile, key: `#${tile.id.slice(1)}` })) };

  const key = keyFor(0, state.config.partitions);
  const hasKey = (tile: Tile): boolean => tile.key === key;
  if (adds(scene, 'ordinals')) drawOrdinals(scene, lane, hasKey);
  return pointAt(scene, lane, hasKey, 'ok', text('message-queue.key-lane', { key, lane: laneName(name, 0) }));
}

/** The results of the first group, in front of their records. */
function drawReceipts(scene: Scene, lane: Lane): void {
  const { state, layout, picture } = scene;
  const [member] = state.members.values();
  if (!member || !hasReceipts(scene) || hiddenAt(scene).has('results')) return;

  const z = lane.z + 2.6;
  for (const { prop, from = prop.x } of resultsOf(scene, layout, lane, member))
    picture.prop({ ...prop, id: `${lane.id}/${prop.id}`, x: (3 * prop.x + from) / 4, z, size: 0.9, shadow: false });
  if (lane.partition === 0)
    drawHeading(scene, 'results', { x: layout.tilesX - 1.8, y: 0.3, z }, resultsName(scene, '').text, 'consumer-a');
}

const ROLE_OF = { never: 'fail', once: 'ok', twice: 'warn' } as const;

function markInterrupted(scene: Scene, lane: Lane): Lane {
  drawReceipts(scene, lane);
  const record = interrupted(scene);
  if (record?.partition !== lane.partition) return lane;

  const { offset, fate } = record;
  // On a phone, the producers of a whole topic leave only a corner of the sky.
  const isBrief = scene.tall && scene.layout.isTopic && fate !== 'once';
  const words = scene.text(isBrief ? `message-queue.fate.${fate}-short` : `message-queue.fate.${fate}`, { offset });
  return pointAt(scene, lane, (tile) => tile.offset === offset, ROLE_OF[fate], words);
}

/** Draws the callout, and returns the lane with those records in its colour. */
export function withSubject(scene: Scene, lane: Lane): Lane {
  if (adds(scene, 'ordering')) return markKey(scene, lane);
  return adds(scene, 'interrupted') ? markInterrupted(scene, lane) : lane;
}
