/** The layer `acks`: what the producers send to the first partition, and what each broker has acknowledged. */
import type { Message } from '../../../models/message-queue/messages.ts';
import type { Floor } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { drawPackets } from '../../../story/picture/packets.ts';
import type { Packet } from '../../../story/picture/packets.ts';
import type { Key, QueueMoment } from '../message-queue.types.ts';
import { messageSentence } from '../message-sentence.ts';
import { acksRoom } from './broker-rows.ts';
import { drawCrowd } from './headings.ts';
import { placeOf } from './layout.ts';
import type { Row, Scene } from './layout.ts';

type Fact = Key<'ack.'>;

const ROLE_OF = { resent: 'text', awaited: 'text', missing: 'fail', received: 'ok' } as const;

/** The batches of the first partition that are not acknowledged, each with the broker that it was sent to. */
const pendingIn = ({ state }: QueueMoment) =>
  [...state.producers.values()].flatMap(({ inFlight, leaders }) =>
    [...inFlight.values()]
      .filter(({ partition, acknowledged }) => partition === 0 && !acknowledged)
      .map((batch) => ({ ...batch, broker: batch.waiting ? null : leaders[0] })),
  );

/** What became of the latest record that was sent to a broker. It is empty if the run does not tell. */
function factsOf(moment: QueueMoment, broker: string): Fact[] {
  const { state, last } = moment;
  const pending = pendingIn(moment);
  const awaited = pending.filter((batch) => batch.broker === broker).at(-1);
  if (awaited) return awaited.attempt > 1 ? ['resent', 'awaited'] : ['awaited'];

  const stored = last?.('mq.produced', ({ node, data }) => node === broker && data['partition'] === 0);
  if (!last || !stored) return [];
  const { id } = stored.data;
  const copy = last('mq.produced', ({ seq, data }) => data['id'] === id && seq !== stored.seq);
  const isPending = pending.some(({ records }) => records.some((record) => record.id === id));
  if (isPending || (copy && copy.seq > stored.seq)) return ['missing'];

  // A producer also stops waiting if it crashes, or if another broker recognizes its retry.
  const isInDoubt = ['mq.abandoned', 'mq.duplicate-refused'].some((type) => (last(type)?.seq ?? -1) > stored.seq);
  if (isInDoubt || !state.producers.get(stored.peer ?? '')?.acknowledged.has(0)) return [];
  return copy ? ['resent', 'received'] : ['received'];
}

/** The line between the producers and a broker. Its words stay after the messages have arrived. */
function drawExchange(scene: Scene, row: Row, crowd: Floor, size: number): void {
  const { state, text, picture } = scene;
  const { id, replica } = row;
  const facts = factsOf(scene, replica!);
  const latest = facts.at(-1);
  if (!latest && state.controller.parts[0]!.leader !== replica) return;

  const { x, z } = placeOf(scene.layout, replica!);
  const points = [
    { ...crowd, x: crowd.x + 0.8 },
    { x, z },
  ];
  const look = latest === 'missing' ? ({ tone: 'fail', dash: 'dash' } as const) : { tone: ROLES.producer.line };
  picture.paint({ form: 'line', id: `${id}/feed`, arrow: true, points, ...look });
  if (!latest) return;

  // The words stand on the side of the line that faces away from the other lines.
  const y = z < crowd.z ? 0.1 : (scene.tall ? -0.3 : 0.35) - 0.4 * facts.length;
  picture.label({
    id: `${id}/ack`,
    at: { x: x - 0.52 * acksRoom(scene), y, z },
    text: facts.map((fact) => text(`message-queue.ack.${fact}`)).join('\n'),
    role: ROLE_OF[latest],
    side: 'centre',
    priority: 'fact',
    ground: 'plain',
    block: { size, weight: 700 },
  });
}

function lookOf(message: Message) {
  const record = { shape: 'cube', body: 'record', cargo: 'none' } as const;
  if (message.kind === 'fetch-reply')
    return message.parts.some(({ partition, records }) => partition === 0 && records.length > 0)
      ? ({ ...record, role: 'broker' } as const)
      : null;
  if (message.kind === 'produce' && message.partition === 0)
    return { ...record, role: 'producer', scale: 1.4 } as const;
  if (message.kind !== 'produce-reply' || message.partition !== 0) return null;
  const sign = { shape: 'ball', cargo: 'none', scale: 1.6 } as const;
  return message.error === null
    ? ({ ...sign, body: 'tick', role: 'ok' } as const)
    : ({ ...sign, body: 'cross', role: 'fail' } as const);
}

/** @param size - The size of the words. */
export function drawAcks(scene: Scene, size: number): void {
  const { state, layout, picture } = scene;
  if (state.producers.size === 0) return;

  const [first, second = first] = layout.rows;
  const inlet = placeOf(layout, first!.replica!);
  const crowd = { x: inlet.x - acksRoom(scene) + 0.2, z: inlet.z + (second!.z - first!.z) / 2 };
  drawCrowd(scene, crowd);
  for (const row of layout.rows) drawExchange(scene, row, crowd, size);

  const endOf = (id: string, isCopy: boolean): Floor | undefined => {
    const row = layout.rows.find(({ replica }) => replica === id);
    return state.producers.has(id) ? crowd : row && (isCopy ? { x: layout.endX - 0.5, z: row.z } : placeOf(layout, id));
  };
  const packetOf = ({ message }: { readonly message: Message }): Packet | null => {
    const look = lookOf(message);
    const isCopy = message.kind === 'fetch-reply';
    const ends = { from: endOf(message.from, isCopy), to: endOf(message.to, isCopy) };
    return look && { ...look, ...ends, rides: true, spoken: messageSentence(message, scene) };
  };
  drawPackets(scene, picture, { packetOf });
}
