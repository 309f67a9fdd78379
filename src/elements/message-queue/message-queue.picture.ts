/** Draws the static parts: producers, brokers, partition lanes, and groups with their cursors. */
import type { Broker, Member, Producer } from '../../models/message-queue/cluster.ts';
import { isInput } from '../../models/message-queue/cluster.ts';
import { memberState } from '../../models/message-queue/lanes.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { drawGround, drawLinks } from './ground.ts';
import { DECK, drawFrame } from './lane-frame.ts';
import { layoutOf } from './layout.ts';
import type { Layout } from './layout.ts';
import {
  groupRole,
  isRebalancing,
  isStuck,
  laneName,
  membersOf,
  placeOf,
  wordOn,
  workPlace,
} from './picture-helpers.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { isSparse, isTerse, shows, showsNode } from '../../story/picture/layers.ts';
import { drawSlanted } from './slant.ts';
import type { QueueMoment } from './message-queue.types.ts';

/** The parts that the first picture omits: messages in flight, and anything in the middle other than empty lanes. */
export interface LiveMarks {
  /** Links with a message in flight, as `from>to`. */
  readonly busy: ReadonlySet<string>;
  readonly middle: (moment: QueueMoment, layout: Layout, picture: PictureBuilder) => void;
  /** Drawn after everything else. */
  readonly over?: LiveMarks['middle'];
}

export function drawSystem(
  moment: QueueMoment,
  picture: PictureBuilder,
  live: LiveMarks = { busy: new Set(), middle: drawEmptyLanes },
): void {
  const { state, tall } = moment;
  const layout = layoutOf(state, tall, {
    hasReplicas: shows(moment, 'replicas'),
    hasDead: shows(moment, 'dead-letters'),
    hasProducers: [...state.producers.keys()].some((id) => showsNode(moment, id)),
    hasBrokers: [...state.brokers.keys()].some((id) => showsNode(moment, id)),
    hasResults: shows(moment, 'results'),
    hasGaps: isSparse(moment) && shows(moment, 'cursors'),
  });
  if (layout.isClose) drawSlanted(picture, (straight) => drawMarks(moment, layout, live, straight));
  else drawMarks(moment, layout, live, picture);
}

function drawMarks(moment: QueueMoment, layout: Layout, live: LiveMarks, picture: PictureBuilder): void {
  const { state } = moment;
  const { busy, middle, over } = live;
  picture.plate(layout.plate);
  drawGround(moment, layout, picture);
  drawLinks(moment, layout, busy, picture);
  middle(moment, layout, picture);
  for (const producer of state.producers.values()) drawProducer(moment, layout, producer, picture);
  for (const broker of state.brokers.values()) drawBroker(moment, layout, broker, picture);
  for (const member of state.members.values()) drawMember(moment, layout, member, picture);
  drawNames(moment, layout, picture);
  over?.(moment, layout, picture);
}

const drawEmptyLanes: LiveMarks['middle'] = (moment, layout, picture) =>
  layout.rows.forEach((row) => drawFrame(moment, layout, row, picture));

const standing = ({ up, frozen }: { readonly up: boolean; readonly frozen: boolean }, role: Role): Role =>
  !up ? 'crashed' : frozen ? 'frozen' : role;

/** What several nodes have in common is said once, under the last of them, unless its name says so. */
const captionOf = (moment: QueueMoment, id: string, all: Iterable<string>, words: string): string =>
  id === [...all].at(-1) && !isTerse(moment) && !moment.name(id).includes(words) ? words : '';

function drawProducer(moment: QueueMoment, layout: Layout, producer: Producer, picture: PictureBuilder): void {
  const { state, name, text, selected } = moment;
  const { id, inFlight, buffered } = producer;
  let waiting = 0;
  for (const list of buffered.values()) waiting += list.length;
  picture.node({
    id,
    role: standing(producer, 'producer'),
    body: ROLES.producer.form,
    ...placeOf(layout, id),
    inlay: name(id),
    caption:
      layout.isClose || (moment.tall && (!layout.isBehind || isSparse(moment)))
        ? ''
        : captionOf(moment, id, state.producers.keys(), text('role.producer')),
    needsCaption: !moment.tall,
    ...(layout.isBehind && { nameSide: 'right' }),
    scale: layout.producerScale,
    spoken: text('message-queue.spoken-producer', { sent: inFlight.size, waiting }),
    ...(selected === id ? { selected: true } : {}),
  });
  if (waiting > 2)
    picture.label({
      id: `${id}/waiting`,
      node: id,
      at: { x: placeOf(layout, id).x, y: 0.3, z: placeOf(layout, id).z - 0.4 },
      text: text('message-queue.waiting', { count: waiting }),
      role: 'warn',
      priority: 24,
      side: 'above',
      ground: 'pill',
    });
}

/** The mean number of records per partition on a broker. */
function recordsOn({ replicas }: Broker): number {
  const logs = [...replicas.values()].map(({ log }) => log.endOffset - log.startOffset);
  return logs.reduce((sum, count) => sum + count, 0) / Math.max(1, logs.length);
}

function drawBroker(moment: QueueMoment, layout: Layout, broker: Broker, picture: PictureBuilder): void {
  const { state, name, text, selected } = moment;
  const { id } = broker;
  const led = state.controller.parts
    .filter(({ leader, partition }) => leader === id && isInput(state.config, partition))
    .map(({ partition }) => laneName(name, partition))
    .join(text.comma);
  const role = standing(broker, 'broker');
  // Under a broker, its name would lie on the link to the next.
  const isStacked = isSparse(moment) && layout.rows.length > 1 && layout.rows[0]!.replica !== null;
  picture.node({
    id,
    role,
    ...placeOf(layout, id),
    inlay: name(id),
    caption: isStacked ? '' : captionOf(moment, id, state.brokers.keys(), text('role.broker')),
    ...(isStacked && { nameSide: 'left' }),
    needsCaption: !moment.tall,
    ...(layout.isClose && { nameOffset: { y: -0.22, z: DECK * layout.size } }),
    scale: layout.brokerScale,
    holds: recordsOn(broker),
    body: ROLES.broker.form,
    spoken:
      state.config.mode === 'queue'
        ? ''
        : text(led === '' ? 'message-queue.spoken-follower' : 'message-queue.spoken-broker', { led }),
    ...(selected === id ? { selected: true } : {}),
  });
}

/** Draws a member in its group's shape, next to the record that it is processing. */
function drawMember(moment: QueueMoment, layout: Layout, member: Member, picture: PictureBuilder): void {
  const { state, name, text, selected } = moment;
  const { id, group, working, claims } = member;
  const at = placeOf(layout, id);
  const scale = layout.memberScale;
  const role = groupRole(state.groups.get(group)?.index ?? 0);
  const now = memberState(state, member);
  const isBusy = now === 'joining' || now === 'revoking';
  const caption =
    now === 'idle' && state.config.mode === 'stream'
      ? text('message-queue.state.idle')
      : captionOf(
          moment,
          id,
          membersOf(state, group),
          shows(moment, 'groups') ? text('message-queue.group', { name: group }) : '',
        );
  picture.node({
    id,
    role: standing(member, role),
    body: ROLES[role].form,
    ...at,
    inlay: name(id),
    caption,
    needsCaption: !moment.tall,
    scale,
    spoken: text('message-queue.spoken-member', {
      group,
      state: text(`message-queue.state.${now}`),
      partitions: [...claims.keys()].map((partition) => laneName(name, partition)).join(text.comma) || '–',
    }),
    ...(selected === id ? { selected: true } : {}),
  });
  if (isBusy && member.up && state.config.mode === 'stream')
    picture.paint({
      form: 'ring',
      id: `${id}/joining`,
      tone: ROLES[role].line,
      at,
      radius: 0.74 * scale,
      width: 0.07,
      dash: 'dash',
    });
  if (!working || !member.up || !layout.hasWork || scale < 0.6 || state.config.mode === 'queue') return;
  const place = workPlace(layout, id);
  picture.prop({
    id: `${id}/work`,
    body: (!isStuck(member) && cargoOf(moment, 'item')) || 'record',
    ...place,
    role: isStuck(member) ? 'fail' : 'broker',
    node: id,
    text: wordOn(layout, working.record, place.size),
  });
}

/** Says which way the records go, and which groups are rebalancing. */
function drawNames(moment: QueueMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const lane = layout.rows[0];
  if (!moment.tall && !isSparse(moment) && lane && !layout.isClose)
    picture.label({
      id: 'way',
      at: { x: layout.tilesX + 0.9, y: -1.3, z: layout.rows.at(-1)!.z + 0.6 },
      text: text('message-queue.older', { topic: state.config.topic }),
      role: 'muted',
      priority: 10,
      side: 'centre',
      ground: 'plain',
    });
  for (const name of state.groups.keys()) {
    const node = membersOf(state, name)[0];
    if (node && isRebalancing(state, name) && state.config.mode === 'stream' && shows(moment, 'groups'))
      picture.label({
        id: `group/${name}`,
        node,
        at: { ...placeOf(layout, node), y: 0.5 },
        role: 'warn',
        priority: 44,
        side: 'above',
        ground: 'pill',
        strong: true,
        text: text('message-queue.rebalancing', { name }),
      });
  }
}
