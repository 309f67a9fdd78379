/** What became of the records in view: which ones a group lost, and how often it processed the others. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import type { Member } from '../../../models/message-queue/cluster.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import type { Prop } from '../../../scene/bodies/prop.ts';
import { at as placed, leaning, rect, times as repeated } from '../../../scene/bodies/parts.ts';
import type { Parts } from '../../../scene/bodies/parts.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { groupRole, membersOf } from './groups.ts';
import { TRAY_FRONT, placeOf, tileX, wordOn } from './layout.ts';
import type { Layout, Row, Scene } from './layout.ts';
import type { Tile } from './tiles.ts';

const dashes = (length: number, count: number): Parts =>
  repeated(count, (at) =>
    placed(0, ((at + 0.5) / count - 0.5) * length, 0, rect('tone', 0.04, (0.62 * length) / count)),
  );

/** A dashed outline of the size of a receipt. */
export const missingResult = defineBody('missing-result', () =>
  leaning(
    placed(0, 0.41, 0, [
      [-0.27, 0.27].map((x) => placed(x, 0, 0, dashes(0.78, 4))),
      [-0.38, 0.38].map((y) => placed(0, y, 0, dashes(0.56, 3), { roll: 90 })),
    ]),
  ),
);

export interface Loss {
  readonly group: string;
  readonly offset: number;
}

/** All events of a type since the first of these records was produced, starting with the latest. */
export function eventsAbout(
  { last }: QueueMoment,
  type: string,
  tiles: readonly Pick<Tile, 'createdUs'>[],
): ModelEvent[] {
  const sinceUs = Math.min(...tiles.map(({ createdUs }) => createdUs));
  const found: ModelEvent[] = [];
  last?.(type, (event) => event.timeUs < sinceUs || !found.push(event));
  return found;
}

const timesProcessed = (events: readonly ModelEvent[], partition: number, { group, offset }: Loss): number =>
  events.filter(({ data }) => data['group'] === group && data['partition'] === partition && data['offset'] === offset)
    .length;

/** The records that a group has passed without processing them, and will not get back. */
export function lossesIn(moment: QueueMoment, partition: number, tiles: readonly Tile[]): Loss[] {
  const { ledger, groups } = moment.state;
  if (ledger.losses === 0) return [];
  // The ledger forgets a record that was committed too early, since it cannot turn up again.
  const forgotten = eventsAbout(moment, 'mq.lost', tiles).filter(
    ({ data }) => data['reason'] === 'committed-before-processing',
  );
  const processed = forgotten.length > 0 ? eventsAbout(moment, 'mq.processed', tiles) : [];
  return [...groups.values()].flatMap(({ name: group, index }) => {
    const { floor, owed, missed } = ledger.effects[index]![partition]!;
    const isLost = ({ id, offset }: Tile): boolean =>
      missed.has(offset) ||
      (offset < floor &&
        !owed.has(offset) &&
        forgotten.some(({ data }) => data['id'] === id) &&
        timesProcessed(processed, partition, { group, offset }) === 0);
    return tiles.filter(isLost).map(({ offset }) => ({ group, offset }));
  });
}

type Read = Row & { readonly tiles: readonly Tile[]; readonly losses: readonly Loss[] };

/** A group's results, each under its record. A lost one is an outline, and a repeated one is double. */
export function resultsOf(moment: QueueMoment, layout: Layout, { partition, tiles, losses }: Read, member: Member) {
  const { group } = member;
  const processed = eventsAbout(moment, 'mq.processed', tiles);
  const body = cargoOf(moment, 'response') ?? 'ticket';
  const role = groupRole(moment.state.groups.get(group)!.index);
  const { z } = placeOf(layout, member.id);
  const counts = tiles.map(({ offset }) => timesProcessed(processed, partition, { group, offset }));
  return tiles.flatMap((tile, at): { readonly prop: Prop; readonly from?: number }[] => {
    const x = tileX(layout, at);
    const times = counts[at]!;
    const id = `${member.id}/result/${tile.offset}`;
    if (losses.some((loss) => loss.group === group && loss.offset === tile.offset))
      return [{ prop: { id, body: missingResult, x, z, size: 1.35, text: '', role: 'fail', shadow: false } }];
    // A pair shrinks to make room for the results next to it.
    const size = times > 1 && (counts[at - 1] || counts[at + 1]) ? 1.1 : 1.35;
    const look = { body, z, size, text: wordOn(layout, tile, size) };
    return (times > 1 ? [-0.32, 0.32] : [0]).slice(0, times).map((aside, nth) => ({
      prop: { ...look, x: x + aside * size, ...(nth > 0 ? { id: `${id}/again`, role: 'warn' } : { id, role }) },
      from: x + 0.3 * aside,
    }));
  });
}

export const resultsName = (moment: QueueMoment, member: string) =>
  ({
    id: `${member}/results`,
    text: moment.text(cargoOf(moment, 'response') === 'receipt' ? 'message-queue.receipts' : 'message-queue.results'),
    role: 'text',
    priority: 'detail',
    ground: 'plain',
  }) as const;

/** Stands the results beside their consumers, with arrows to those of the first. Returns them even if hidden. */
export function drawResults(scene: Scene, lane: Read): Prop[] {
  const { state, tall, layout, picture } = scene;
  if (!includes(scene, 'results')) return [];
  return [...state.groups.values()].flatMap(({ name, index }) => {
    const member = state.members.get(membersOf(state, name)[0] ?? '');
    const results = member ? resultsOf(scene, layout, lane, member) : [];
    const props = results.map(({ prop }) => prop);
    if (!member || !shows(scene, 'results')) return props;
    props.forEach((prop) => picture.prop(prop));
    const done = results.filter(({ from }) => index === 0 && from !== undefined);
    for (const { prop, from } of done) {
      const points = [
        { x: from!, z: lane.z + TRAY_FRONT * layout.size + 0.4 },
        { x: prop.x, z: prop.z - 2.25 },
      ];
      picture.paint({
        form: 'line',
        id: `${prop.id}/way`,
        tone: 'text',
        dash: 'dots',
        arrow: true,
        over: true,
        points,
      });
    }
    if (!done[0]) return props;
    // Under the broker there is room for the name, unless a dead letter stands there.
    if (layout.hasBrokers && state.ledger.deadLetters === 0 && !tall) {
      const at = { x: layout.tilesX - 0.15, y: 0.5, z: done[0].prop.z };
      picture.label({ ...resultsName(scene, member.id), at, side: 'left', strong: true });
      return props;
    }
    const first = Math.floor((done[0].prop.x - layout.tilesX) / layout.slotPitch);
    // A dead letter has its name at the left end.
    const at = {
      x: tileX(layout, Math.max(first, state.ledger.deadLetters > 0 ? 1 : 0)) + 0.5,
      y: 0,
      z: done[0].prop.z + 1.1,
    };
    picture.label({ ...resultsName(scene, member.id), at, side: 'below', strong: true });
    return props;
  });
}
