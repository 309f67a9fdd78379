/** A row of nodes between the lock service, whose lease runs down, and the storage, which checks their tokens. */
import { isSevered } from '../../../models/kernel/network-state.ts';
import { storedValues } from '../../../models/network-partition/stored.ts';
import { bodyOf } from '../../../scene/bodies/body.ts';
import { crackAt } from '../../../scene/kits/crack.ts';
import { cardFor, cardText } from '../../../scene/kits/value-card.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { includesNode, shows, showsNode } from '../../../story/picture/layers.ts';
import { keyName, valueName } from '../../../story/text/node-names.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { drawCracks } from './cracks.ts';
import { SERVICE, placeOf, sidesLayout, sidesNow } from './layout.ts';
import type { Layout } from './layout.ts';
import { nodeMark } from './nodes.ts';
import { drawServices } from './services.ts';

export function lockLayout(moment: PartitionMoment): Layout {
  const usual = sidesLayout(moment);
  const hasStorage = includesNode(moment, 's1');
  const sides = sidesNow(moment.state);
  const ids = sides.flat();
  const isPair = ids.length === 2;
  // A node in the middle of the row needs more room for the words above and below it.
  const [z, reach] = hasStorage ? (isPair ? [-0.7, 4.6] : [-0.5, 5.8]) : [2, 3.4];
  const outer = isPair ? 3.2 : (moment.tall ? 2.4 : 3.6) + 0.6 * ids.length;
  const xAt = (order: number): number => outer * ((2 * order) / (ids.length - 1) - 1);
  const borders = sides.slice(1).map(([first]) => xAt(ids.indexOf(first!) - 0.5));
  const half = outer + 1.5;
  // Five names do not fit in one line on a phone.
  const raised = ids.filter((_, order) => moment.tall && ids.length > 4 && order % 2 === 1);

  return {
    ...usual,
    cracks: borders.map((x) => crackAt(x, z - 0.95, z + 1.25)),
    plate: {
      ...usual.plate,
      width: 2 * half,
      depth: 2 * (reach + SERVICE),
      headroom: 2,
      level: true,
      crop: { x: 0, z: 0 },
    },
    places: new Map([
      ...ids.map((id, order) => [id, { x: xAt(order), z }] as const),
      ['l1', { x: 0, z: -reach }],
      ...(hasStorage ? [['s1', { x: 0, z: reach }] as const] : []),
    ]),
    namedAbove: raised,
    scale: 1.1,
    isLock: true,
  };
}

function drawLease(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  if (!showsNode(moment, 'l1')) return;
  const leftUs = Math.max(0, state.lock.leaseEndsUs - nowUs);
  const amount = Math.min(1, leftUs / state.config.leaseUs);
  const role = amount < 0.25 ? 'fail' : 'primary';
  const { z } = placeOf(layout, 'l1');
  picture.prop({ id: 'lease/watch', body: 'stopwatch', x: 1.35, y: 0.2, z, size: 1.3, amount, role, shadow: false });
  picture.label({
    id: 'lease',
    at: { x: 1.75, y: 0.7, z },
    text: text(`network-partition.lease-${leftUs > 0 ? 'left' : 'expired'}`, {
      name: moment.name(state.lock.holder ?? ''),
      seconds: Math.ceil(leftUs / 1e6),
    }),
    role: leftUs > 0 ? 'text' : 'fail',
    priority: 'fact',
    side: 'right',
    ground: 'plain',
    strong: true,
  });
}

export function drawLock(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, nowUs, text, last } = moment;
  drawCracks(moment, layout, picture);
  for (const node of state.nodes.values()) {
    const { id, volatile } = node;
    const holds = state.lock.holder === id && state.lock.leaseEndsUs > nowUs;
    picture.link({
      id: `${id}-l1`,
      from: placeOf(layout, id),
      to: placeOf(layout, 'l1'),
      state: isSevered(state, id, 'l1') ? 'blocked' : holds ? 'live' : 'idle',
      role: 'primary',
    });
    // The first node holds the lock from the start.
    if (!holds && (id === 'n1' || last?.('partition.promote', (event) => event.node === id)))
      picture.label({
        id: `${id}/lease`,
        node: id,
        at: { ...placeOf(layout, id), y: 1.2 },
        text: text('network-partition.lease-lost'),
        role: 'fail',
        priority: 'fact',
        side: 'above',
        ground: 'disc',
      });
    // A former holder keeps its token, and that is what its late writes carry.
    const hasToken = volatile.epoch > 0 && shows(moment, 'epochs');
    const token = hasToken && text('network-partition.token', { epoch: volatile.epoch });
    // On a phone, a badge would push the next name aside.
    const isTight = moment.tall && state.nodes.size > 2;
    const { badge: _, ...mark } = nodeMark(moment, layout, node);
    picture.node({ ...mark, body: 'rack', ...(token && (isTight ? { caption: token } : { badge: token })) });
  }
  drawServices(moment, layout, picture);
  drawLease(moment, layout, picture);
}

/** What the storage holds, and how it judged the last write of each node. */
export function drawWrites(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text, last } = moment;
  if (!showsNode(moment, 's1')) return;
  const to = placeOf(layout, 's1');
  for (const id of state.nodes.keys()) {
    const from = placeOf(layout, id);
    const check = last?.('partition.token', ({ peer }) => peer === id);
    // The links of nodes that have never held the lock would only run through the names.
    if (state.nodes.size > 2 && !check && state.nodes.get(id)!.volatile.epoch === 0) continue;

    const { accepted, token, highest } = check?.data ?? {};
    const isStale = Number(token) < Number(highest);
    const role = isStale ? 'fail' : 'ok';
    const link = isSevered(state, id, 's1') ? 'blocked' : check ? 'live' : 'idle';
    picture.link({ id: `${id}-s1`, from, to, state: link, role, arrow: 1.1 });
    if (!isStale) continue;
    const at = { x: 0.42 * from.x, z: to.z + 0.42 * (from.z - to.z) + 0.4 };
    if (!accepted) picture.prop({ id: `${id}/refused`, body: 'no-entry', ...at, role, size: 1.1, shadow: false });
    picture.label({
      id: `${id}/stale`,
      at: { ...at, x: at.x + 0.3 * Math.sign(at.x), y: 0 },
      text: text(`network-partition.${accepted ? 'stale-write' : 'stale-token'}`, {
        token: Number(token),
        highest: Number(highest),
      }),
      role,
      priority: 'fact',
      side: at.x < 0 ? 'left' : 'right',
      ground: 'rim',
      strong: true,
    });
  }
  drawStored(moment, to, picture);
}

function drawStored(moment: PartitionMoment, to: Floor, picture: PictureBuilder): void {
  const { state, name, last } = moment;
  const [first] = state.storage.store.keys;
  if (!first || !shows(moment, 'values')) return;
  const values = storedValues(first[1]).map((value) => valueName(name, value));
  const held = cardText(values.join(', '), keyName(name, first[0]));
  const { token, highest } = last?.('partition.token', ({ data }) => data['accepted'] === true)?.data ?? {};
  const role = state.storage.store.keys.size === 1 && Number(token) < Number(highest) ? 'fail' : 'ancestor';
  // Beside the storage, the card is clear of the arriving writes.
  const body = cardFor([`${held} `]);
  picture.prop({
    id: 's1/value',
    node: 's1',
    body,
    x: 0.9 + bodyOf(body).width / 2,
    z: to.z + 0.3,
    role,
    text: held,
    shadow: false,
  });
}
