/** Draws the producers, brokers and consumers. */
import type { Broker, Member, Producer } from '../../../models/message-queue/cluster.ts';
import { isInput } from '../../../models/message-queue/cluster.ts';
import { memberState } from '../../../models/message-queue/lanes.ts';
import type { Floor, Role } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { shows } from '../../../story/picture/layers.ts';
import { laneName } from '../lane-names.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { groupRole, isRebalancing, isStuck, membersOf } from './groups.ts';
import { placeOf, wordOn, workPlace } from './layout.ts';
import type { Layout, Scene } from './layout.ts';

/** The kinds of nodes that say under their name what they are. */
export type Captions = readonly ('producer' | 'broker' | 'group')[];

/** @param results - The places of the results that stand beside the consumers. */
export function drawNodes(
  scene: Scene,
  captions: Captions = ['producer', 'broker', 'group'],
  results: readonly Floor[] = [],
): void {
  const { state, text, tall } = scene;
  const sends = captions.includes('producer') && !tall ? text('role.producer') : '';
  const stores = captions.includes('broker') ? text('role.broker') : '';
  const hasGroups = captions.includes('group') && shows(scene, 'groups');
  for (const producer of state.producers.values())
    if (scene.layout.places.has(producer.id)) drawProducer(scene, producer, sends);
  for (const broker of state.brokers.values()) drawBroker(scene, broker, stores);
  for (const member of state.members.values()) {
    drawMember(scene, member, hasGroups ? text('message-queue.group', { name: member.group }) : '');
    if (state.config.mode === 'stream') drawWork(scene, member, results);
  }
}

const nodeOf = ({ state, name, tall, selected }: QueueMoment, layout: Layout, id: string) => ({
  id,
  ...placeOf(layout, id),
  inlay: name(id),
  needsCaption: !tall || layout.isColumn === true,
  ...(state.network.slow.has(id) && { strain: 'slow' as const }),
  ...(selected === id && { selected: true }),
});

export const standing = ({ up, frozen }: { readonly up: boolean; readonly frozen: boolean }, role: Role): Role =>
  !up ? 'crashed' : frozen ? 'frozen' : role;

/** What several nodes have in common is said once, under the last of them, unless its name says so. */
const captionOf = (moment: QueueMoment, id: string, all: Iterable<string>, words: string): string =>
  id === [...all].at(-1) && !moment.name(id).includes(words) ? words : '';

function drawProducer(scene: Scene, producer: Producer, kind: string): void {
  const { state, text, layout, picture } = scene;
  const { id, inFlight, buffered } = producer;
  let waiting = 0;
  for (const list of buffered.values()) waiting += list.length;
  picture.node({
    ...nodeOf(scene, layout, id),
    ...(layout.hasTopProducers && { nameSide: 'above' }),
    role: standing(producer, 'producer'),
    body: ROLES.producer.form,
    caption: captionOf(scene, id, state.producers.keys(), kind),
    scale: layout.producerScale,
    spoken: text('message-queue.spoken-producer', { sent: inFlight.size, waiting }),
  });
  if (waiting > 2)
    picture.label({
      id: `${id}/waiting`,
      node: id,
      at: { x: placeOf(layout, id).x, y: 0.3, z: placeOf(layout, id).z - 0.4 },
      text: text('message-queue.waiting', { count: waiting }),
      role: 'warn',
      priority: 'detail',
      side: 'above',
      ground: 'pill',
    });
}

/** The mean number of records per partition on a broker. */
function recordsOn({ replicas }: Broker): number {
  const logs = [...replicas.values()].map(({ log }) => log.endOffset - log.startOffset);
  return logs.reduce((sum, count) => sum + count, 0) / Math.max(1, logs.length);
}

export function drawBroker(scene: Scene, broker: Broker, kind: string): void {
  const { state, name, text, layout, picture } = scene;
  const { id } = broker;
  const led = state.controller.parts
    .filter(({ leader, partition }) => leader === id && isInput(state.config, partition))
    .map(({ partition }) => laneName(name, partition))
    .join(text.comma);
  picture.node({
    ...nodeOf(scene, layout, id),
    role: standing(broker, 'broker'),
    caption: captionOf(scene, id, state.brokers.keys(), kind),
    scale: layout.brokerScale,
    holds: recordsOn(broker),
    body: ROLES.broker.form,
    spoken:
      state.config.mode === 'queue'
        ? ''
        : text(led === '' ? 'message-queue.spoken-follower' : 'message-queue.spoken-broker', { led }),
  });
}

/** Draws a member in its group's shape. */
function drawMember(scene: Scene, member: Member, kind: string): void {
  const { state, name, text, layout, picture } = scene;
  const { id, group, claims } = member;
  const role = groupRole(state.groups.get(group)?.index ?? 0);
  const now = memberState(state, member);
  const isStream = state.config.mode === 'stream';
  const usual =
    now === 'idle' && isStream ? text('message-queue.state.idle') : captionOf(scene, id, membersOf(state, group), kind);
  picture.node({
    ...nodeOf(scene, layout, id),
    role: standing(member, role),
    body: ROLES[role].form,
    caption: scene.memberCaption?.(scene, member) ?? usual,
    scale: layout.memberScale,
    spoken: text('message-queue.spoken-member', {
      group,
      state: text(`message-queue.state.${now}`),
      partitions: [...claims.keys()].map((partition) => laneName(name, partition)).join(text.comma) || '–',
    }),
  });
  if ((now !== 'joining' && now !== 'revoking') || !member.up || !isStream) return;
  const ring = { at: placeOf(layout, id), radius: 0.68 * layout.memberScale, width: 0.07 };
  picture.paint({ ...ring, form: 'ring', id: `${id}/joining`, tone: ROLES[role].line, dash: 'dash' });
}

/** The record that a member is processing. It gives way to a result, unless the member is stuck on it. */
function drawWork(scene: Scene, member: Member, results: readonly Floor[]): void {
  const { layout, picture } = scene;
  const { id, working, up } = member;
  if (!working || !up || !(layout.showsWork || isStuck(member)) || layout.memberScale < 0.6) return;

  const place = workPlace(scene, member);
  // On screen, a depth looks half as long as a width.
  const isTaken = results.some(({ x, z }) => Math.hypot(x - place.x, (z - place.z) / 2) < 0.8 * place.size);
  if (isTaken && !isStuck(member)) return;

  picture.prop({
    id: `${id}/work`,
    body: (!isStuck(member) && cargoOf(scene, 'item')) || 'record',
    ...place,
    role: isStuck(member) ? 'fail' : 'broker',
    node: id,
    text: wordOn(layout, working.record, place.size),
  });
}

/** Labels a group that is rebalancing. When several are, as at the start, their labels would hide the picture. */
export function drawRebalancing(scene: Scene): void {
  const { state, text, layout, picture } = scene;
  const [name, other] = [...state.groups.keys()].filter((each) => isRebalancing(state, each));
  if (name === undefined || other !== undefined) return;
  const node = membersOf(state, name)[0];
  if (node && state.config.mode === 'stream' && shows(scene, 'groups'))
    picture.label({
      id: `group/${name}`,
      node,
      at: { ...placeOf(layout, node), y: 0.5 },
      // On a phone, the consumers stand at the edge, where only a narrow label fits above them.
      ...(scene.tall && { small: true }),
      role: 'warn',
      priority: 'fact',
      side: 'above',
      ground: 'pill',
      strong: true,
      text: text('message-queue.rebalancing', { name }),
    });
}
