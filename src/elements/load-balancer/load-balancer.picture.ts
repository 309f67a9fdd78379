/** Draws clients, balancers, backends with their queues, slots and utilisation, and messages in flight. */
import { inFlightBetween, isCut } from '../../models/kernel/network-state.ts';
import type { Balancer, Client, Message } from '../../models/load-balancer/state.ts';
import { httpStatusOf, isInRotation } from '../../models/load-balancer/views.ts';
import { QUEUE } from '../../scene/kits/queue-slots.ts';
import type { LinkMark, PictureBuilder, Role } from '../../scene/picture.ts';
import { drawPackets, isQuick } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import { layoutOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawBackend, placeOf } from './backend.picture.ts';
import { isSparse, isTerse, shows } from '../../story/picture/layers.ts';
import type { BalancingMoment } from './load-balancer.types.ts';

export { roleOf, statusOf } from './backend.picture.ts';

export function drawBalancing(moment: BalancingMoment, picture: PictureBuilder): void {
  const { state, tall, text } = moment;
  const layout = layoutOf(state, tall, isSparse(moment));
  picture.plate(layout.plate);
  const flow = isQuick(state.config.latencyUs, moment);
  drawLinks(moment, layout, flow, picture);
  for (const client of state.clients.values()) drawClient(moment, layout, client, picture);
  const first = [...state.balancers.values()].find(({ up }) => up);
  for (const balancer of state.balancers.values()) drawBalancer(moment, layout, balancer, balancer === first, picture);
  if (shows(moment, 'algorithm')) drawAlgorithm(moment, layout, picture);
  for (const backend of state.backends.values()) drawBackend(moment, layout, backend, picture);
  if (!tall && !layout.isClose) drawHeads(moment, layout, picture);
  const lowest = layout.places.get([...state.clients.keys()].at(-1) ?? '');
  if (lowest && !tall && !layout.isClose && state.clients.size <= 6)
    picture.label({
      id: 'clients',
      at: { x: lowest.x, y: 0, z: lowest.z + 0.5 },
      text: text('load-balancer.clients'),
      role: 'client',
      priority: 12,
      side: 'below',
      ground: 'pill',
    });
  // At time 0, every message is still inside its sender.
  if (flow || moment.nowUs === 0) return;
  drawPackets(moment, picture, {
    packetOf: ({ message }) =>
      message.kind.startsWith('probe') && !shows(moment, 'probes') ? null : packetOf(moment, layout, message),
    lostLabel: text('load-balancer.dropped'),
  });
}

function drawClient(
  { name, text, selected }: BalancingMoment,
  layout: Layout,
  { id, address }: Client,
  picture: PictureBuilder,
): void {
  picture.node({
    id,
    role: 'client',
    ...placeOf(layout, id),
    inlay: name(id),
    caption: '',
    spoken: text('load-balancer.spoken-client', { address }),
    scale: layout.clientScale,
    ...(selected === id ? { selected: true } : {}),
  });
}

function drawBalancer(
  moment: BalancingMoment,
  layout: Layout,
  { id, up, frozen, open }: Balancer,
  hero: boolean,
  picture: PictureBuilder,
): void {
  const { name, text, selected, tall } = moment;
  const role = !up ? 'crashed' : frozen ? 'frozen' : 'balancer';
  picture.node({
    id,
    role,
    ...placeOf(layout, id),
    inlay: name(id),
    caption: isTerse(moment) && up ? '' : text(`role.${role}`),
    spoken: text('load-balancer.spoken-balancer', { open: open.size }),
    ...(hero ? { pool: true } : {}),
    ...(selected === id ? { selected: true } : {}),
    ...(tall ? { scale: 0.86 } : {}),
  });
}

/** Names the algorithm in front of the balancers. Beside reading steps there is no subtitle to name it. */
function drawAlgorithm({ state, text, tall }: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const node = [...state.balancers.keys()].at(-1);
  if (node === undefined) return;
  const { x, z } = placeOf(layout, node);
  picture.label({
    id: `${node}/algorithm`,
    node,
    at: { x, y: 0, z: z + (layout.isClose ? 0.8 : tall ? 2.2 : 1.2) },
    text: text(`load-balancer.by.${state.algorithm}`),
    role: 'balancer',
    priority: 22,
    side: 'below',
    ground: 'pill',
    small: true,
  });
}

/** Draws the column headings in front of the last row. */
function drawHeads(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const last = [...state.backends.keys()].at(-1);
  if (last === undefined || !layout.wordy || layout.column === null) return;
  const at = placeOf(layout, last);
  const z = Math.min(layout.plate.depth / 2 - 0.36, at.z + 0.95);
  const heads = {
    ...(shows(moment, 'queues') && { queue: at.x + layout.tray.x + QUEUE.pad / 2 }),
    ...(shows(moment, 'slots') && { slots: at.x + layout.tray.x + 1.7 }),
    ...(shows(moment, 'shares') && { busy: at.x + layout.column.x }),
  };
  for (const [head, x] of Object.entries(heads))
    picture.label({
      id: `head/${head}`,
      at: { x, y: 0, z },
      text: text(`load-balancer.head.${head as keyof typeof heads}`),
      role: 'muted',
      priority: 10,
      side: 'centre',
      ground: 'plain',
    });
}

function drawLinks(moment: BalancingMoment, layout: Layout, flow: boolean, picture: PictureBuilder): void {
  const { state } = moment;
  const balancers = [...state.balancers.values()];
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  const draw = (from: string, to: string, role: Role, standing: LinkMark['state'], trim: number): void => {
    const count = inFlightBetween(state.network, from, to).length;
    const cut = isCut(state.network, from, to) || isCut(state.network, to, from);
    const live =
      standing === 'live' && (role === 'backend' || count > 0) ? 'live' : standing === 'live' ? 'idle' : standing;
    const rate = flow && !cut ? Math.round(count / hopSeconds) : 0;
    picture.link({
      id: `${from}-${to}`,
      from: placeOf(layout, from),
      to: placeOf(layout, to),
      state: cut ? 'blocked' : live,
      role: cut ? 'fail' : role,
      trim,
      ...(rate > 0 ? { flow: rate } : {}),
    });
  };
  [...state.clients.keys()].forEach((id, at) => {
    const balancer = balancers[at % balancers.length];
    if (balancer)
      draw(id, balancer.id, 'client', balancer.up ? 'live' : 'blocked', 0.9 * Math.max(0.7, layout.clientScale));
  });
  for (const { id, up } of balancers) {
    for (const backend of state.backends.values())
      draw(
        id,
        backend.id,
        'backend',
        up && isInRotation(state, backend) && backend.up ? 'live' : 'blocked',
        0.95 * Math.max(0.62, layout.backendScale),
      );
  }
}

/**
 * Requests are cubes in the client colour, responses are balls in the backend colour, and probes are plus signs. Errors
 * are red.
 */
export function looksOf(kind: Message['kind'], status: number | null): PacketLook {
  const failed = status !== null && (status === 0 || status >= 500);
  switch (kind) {
    case 'request':
    case 'forward':
      return { shape: 'cube', role: 'client' };
    case 'answer':
    case 'reply':
      return { shape: 'ball', role: failed ? 'fail' : 'backend' };
    case 'probe':
      return { shape: 'plus', role: 'probe' };
    case 'probe-answer':
      return { shape: 'plus', role: failed ? 'fail' : 'probe' };
  }
}

/** Requests per second at which packets shrink and lose their trails, to avoid clutter at the balancer. */
const CROWDED = 50;

function packetOf({ state, name, text }: BalancingMoment, { places }: Layout, message: Message): Packet {
  const { kind } = message;
  return {
    ...looksOf(kind, httpStatusOf(message)),
    from: places.get(message.from),
    to: places.get(message.to),
    ...(kind === 'probe-answer' ? { scale: 0.7 } : {}),
    ...(state.config.requestRate >= CROWDED && kind !== 'probe' && { scale: 0.55, plain: true }),
    ...(kind === 'forward'
      ? { label: text('load-balancer.request') }
      : kind === 'probe'
        ? { label: text('load-balancer.probe') }
        : {}),
    spoken: text('load-balancer.message', {
      kind: text(`load-balancer.kind.${kind}`),
      from: name(message.from),
      to: name(message.to),
    }),
  };
}
