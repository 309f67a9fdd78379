/** The partitions that each broker leads and follows, and its replica of the first partition. */
import type { LabelMark, PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { adds, hiddenAt } from '../../../story/picture/layers.ts';
import { hasJustCrashed } from '../handover.ts';
import { laneName, laneValues } from '../lane-names.ts';
import type { Key, QueueMoment } from '../message-queue.types.ts';
import { drawAcks } from './acks.ts';
import { drawBrokerRows } from './broker-rows.ts';
import { crowdRoom } from './crowds-layout.ts';
import { drawCrowd, drawHeading, shortLanes } from './headings.ts';
import { drawRecords, laneOf } from './lane.ts';
import { placeOf, tileX } from './layout.ts';
import type { Row, Scene } from './layout.ts';
import { callout } from './notes.ts';
import { windowOf } from './tiles.ts';

/** The duties grow with a large stage, as the other labels do. */
const dutySize = ({ tall, room }: Scene): number =>
  tall ? 12 : Math.max(13, room ? Math.min(room.width / 56, room.height / 42) : 0);

function drawDuties(scene: Scene, id: string): void {
  const { state, text, layout, picture } = scene;
  const held = state.controller.parts.slice(0, state.config.partitions).filter(({ replicas }) => replicas.includes(id));
  const duties = (['leads', 'follows'] as const).flatMap((duty) => {
    const own = held.filter(({ leader }) => (leader === id) === (duty === 'leads')).map(({ partition }) => partition);
    return own.length > 0 ? text(`message-queue.duty.${duty}`, { lanes: shortLanes(own) }) : [];
  });
  const { up } = state.brokers.get(id)!;
  const lines = !up ? [text('message-queue.state.down')] : duties[0] ? duties : [text('message-queue.duty.none')];

  const { x, z } = placeOf(layout, id);
  picture.label({
    id: `${id}/duties`,
    at: { x: (x + (scene.tall ? 1.3 : 1.15) + layout.tilesX) / 2, y: 0.35, z },
    text: lines.join('\n'),
    role: up ? 'text' : 'fail',
    side: 'centre',
    priority: 'fact',
    ground: 'plain',
    block: { size: dutySize(scene), weight: up && state.controller.parts[0]!.leader === id ? 700 : 400 },
  });
}

/** Says what the crash of the first broker has done to the partition. */
function drawOutcome(scene: Scene, row: Row, from: number): void {
  const { state, text, name, layout, picture, last } = scene;
  const { leader, isr } = state.controller.parts[0]!;
  const { tiles } = windowOf(state, row, layout.slots, from);
  const lost = tiles.find(({ id }) => last?.('mq.lost', ({ data }) => data['id'] === id));
  const values = { ...laneValues(name, 0), name: name(leader ?? 'b1'), offset: lost?.offset ?? 0 };

  const at = { x: tileX(layout, lost ? tiles.indexOf(lost) : 1), y: 0.8 * layout.size, z: row.z };
  const say = (key: Key<''>, look?: Partial<LabelMark>) =>
    picture.label({ ...callout('fail'), at, text: text(`message-queue.${key}`, values), ...look });

  if (leader === null) return say('offline');
  if (lost) return say('fate.lost');
  if (leader === 'b1') return say('handover.crashed');

  // Between many rows, or on a phone, there is no room, so the line runs down to the new leader, behind the records.
  const { z } = placeOf(layout, leader);
  const x = layout.endX - 0.2;
  const toLeader =
    state.brokers.size <= 3 && !scene.tall
      ? { at: { ...at, x: tileX(layout, 0), z } }
      : { at: { ...at, x }, pointsAt: { x, y: 0, z } };
  if (isr.length < state.config.minInsyncReplicas && state.config.acks === 'all') say('too-few', toLeader);
  else say('handover.leads', { ...toLeader, role: 'ok' });
}

/** The producers, with a line to the row that they write to. */
function drawProducers(scene: Scene, fed: readonly Row[]): void {
  const { state, tall, layout, picture } = scene;
  if (tall || state.producers.size === 0) return;

  const [first, last] = [layout.rows[0]!, layout.rows.at(-1)!].map((row) => placeOf(layout, row.replica!));
  const at = { x: first!.x - 1.1 * crowdRoom(scene) - 0.6, z: (first!.z + last!.z) / 2 };
  drawCrowd(scene, at);
  for (const row of fed) {
    const points = [{ ...at, x: at.x + 0.8 }, placeOf(layout, row.replica!)];
    picture.paint({ form: 'line', id: `${row.id}/feed`, tone: ROLES.producer.line, arrow: true, points });
  }
}

export function drawBrokers(moment: QueueMoment, picture: PictureBuilder): void {
  const { state, name } = moment;
  const scene = drawBrokerRows(moment, picture);
  const { layout } = scene;
  for (const id of state.brokers.keys()) drawDuties(scene, id);

  const led = layout.rows.filter(({ replica }) => replica === state.controller.parts[0]!.leader);
  if (adds(moment, 'acks')) drawAcks(scene, dutySize(scene));
  else drawProducers(scene, led);

  // The last records of the crashed leader stay in view, however many more arrive.
  const first = state.brokers.get('b1')!;
  const hasCrashed = hasJustCrashed(moment, first);
  const from = hasCrashed ? first.replicas.get(0)!.log.endOffset - 3 : Infinity;
  const { history, missing } = state.ledger;

  for (const row of layout.rows) {
    const shown = windowOf(state, row, layout.slots, from);
    const tiles = shown.tiles.map((tile) => ({
      ...tile,
      key: null,
      // A record that its producer sends again is not lost.
      diverged: missing.has(tile.id),
      ...(!tile.diverged && tile.offset < history[0]!.endOffset && { state: 'committed' as const }),
    }));
    drawRecords(scene, laneOf(moment, row, { ...shown, tiles }, []));
  }

  const under = { x: tileX(layout, 1.5), y: -1.15, z: layout.rows.at(-1)!.z };
  drawHeading(scene, 'P0/name', under, laneName(name, 0));
  if (hasCrashed && !hiddenAt(moment).has('cause')) drawOutcome(scene, layout.rows[0]!, from);
}
