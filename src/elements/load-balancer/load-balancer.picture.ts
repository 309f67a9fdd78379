/** Draws clients, balancers, backends with their requests, and messages in flight. */
import type { Envelope } from '../../models/kernel/network-state.ts';
import { progressOf } from '../../models/kernel/progress.ts';
import type { Balancer, Client, LoadBalancerState, Message } from '../../models/load-balancer/state.ts';
import { httpStatusOf, isInRotation, waitingAt } from '../../models/load-balancer/views.ts';
import { times } from '../../scene/bodies/parts.ts';
import { along } from '../../scene/kits/road.ts';
import { packetPoint } from '../../scene/packet-path.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { scaleAs } from '../../scene/roles.ts';
import { latest } from '../../story/picture/answers.ts';
import { drawPackets, isQuick } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import { drawFork, drawPiers, drawRoads } from './fork.ts';
import { inletOf, layoutOf, mouthOf, outletOf, placeOf, plugOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawBackend, drawHeads } from './backend.picture.ts';
import { follows, isSparse, isTerse, shows } from '../../story/picture/layers.ts';
import type { BalancingMoment } from './load-balancer.types.ts';
import { roleOfPath, tailOf } from './tickets.ts';

export { roleOf, statusOf } from './backend.picture.ts';

/** Requests per second of playback: the most that can be read, and the least at which packets shrink to avoid clutter. */
const [READABLE, CROWDED] = [3, 12.5];

const watchedRate = ({ state, usPerViewingMs }: BalancingMoment): number =>
  (state.config.requestRate * usPerViewingMs) / 1000;

export function drawBalancing(moment: BalancingMoment, picture: PictureBuilder): void {
  const { state, tall, text } = moment;
  const flow = isQuick(state.config.latencyUs, moment);
  const shown = {
    queues: shows(moment, 'queues'),
    slots: shows(moment, 'slots') ? Math.max(...state.config.capacity) : 0,
    probes: shows(moment, 'probes'),
    done: shows(moment, 'done') && !flow && watchedRate(moment) <= READABLE,
  };
  const layout = layoutOf(state, tall, shown, isSparse(moment));
  picture.plate(layout.plate);
  if (layout.isFork) drawFork(moment, layout, picture);
  else drawPiers(moment, layout, picture);
  drawRoads(moment, layout, flow, picture);
  for (const client of state.clients.values()) drawClient(moment, layout, client, picture);
  for (const balancer of state.balancers.values()) drawBalancer(moment, layout, balancer, picture);
  if (shows(moment, 'algorithm')) drawAlgorithm(moment, layout, picture);
  for (const backend of state.backends.values()) drawBackend(moment, layout, backend, picture);
  if (layout.isTable) drawHeads(moment, layout, picture);
  // At time 0, every message is still inside its sender.
  if (flow || moment.nowUs === 0) return;
  drawDeals(moment, layout, picture);
  drawPackets(moment, picture, {
    packetOf: (envelope) => {
      const { message } = envelope;
      if (message.kind.startsWith('probe') && !shows(moment, 'probes')) return null;
      const packet = packetOf(moment, layout, message);
      return layout.isFork && layout.shelf === 0 ? { ...packet, ...onRoad(moment, layout, envelope) } : packet;
    },
    lostLabel: text('load-balancer.dropped'),
  });
}

/** Keeps a message to or from a backend on the road, which bends. Its path is the short stretch that it is on now. */
function onRoad({ state, nowUs }: BalancingMoment, layout: Layout, envelope: Envelope<Message>): Partial<Packet> {
  const { from, to, kind } = envelope.message;
  const backend = state.backends.get(to) ?? state.backends.get(from);
  if (!backend) return {};
  const isOutward = backend.id === to;
  const end = tailOf(layout, kind === 'forward' ? backend : { ...backend, queue: [] });
  const mouth = mouthOf(layout, backend.id);
  const road = [outletOf(layout, isOutward ? from : to), mouth, { ...end, x: Math.max(mouth.x, end.x - 0.4) }];
  if (!isOutward) road.reverse();
  const share = progressOf(envelope, nowUs);
  return { from: along(road, share - 0.01), to: along(road, share + 0.01), rides: true, plain: true };
}

/** Whether a message is a request on its way to a backend, in a view that follows each one. */
const isDealt = ({ shelf }: Layout, { kind }: Message): boolean => shelf > 0 && kind === 'forward';

/** The whole flight of each such request, so that a paused picture shows where it will land. */
function drawDeals(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  for (const envelope of moment.state.network.inFlight.values()) {
    const { id, message } = envelope;
    if (!isDealt(layout, message)) continue;
    const { from, to, ...look } = packetOf(moment, layout, message);
    if (!from || !to) continue;
    const points = times(9, (n) => packetPoint({ ...look, id, path: { kind: 'line', from, to }, share: n / 8 }));
    picture.paint({
      form: 'line',
      id: `${message.to}/deal/${id}`,
      tone: 'link',
      width: 0.08,
      dash: 'dots',
      arrow: true,
      points,
    });
    // With routes, the path decides where it lands. `follow` labels it already.
    if (moment.state.config.routes.length === 0 || follows(moment) || !('path' in message)) continue;
    const at = packetPoint({
      ...look,
      id,
      path: { kind: 'line', from, to },
      share: progressOf(envelope, moment.nowUs),
    });
    picture.label({
      id: `${message.to}/deal/${id}`,
      at: { ...at, y: at.y + 0.65 },
      text: message.path,
      role: 'text',
      priority: 30,
      side: 'above',
      ground: 'plain',
      strong: true,
    });
  }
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
    ...(layout.clientScale < 0.9 && { nameSide: 'left' }),
    scale: layout.clientScale,
    ...(selected === id ? { selected: true } : {}),
  });
}

/** The direction of the road to the backend that a balancer chose last, in turns clockwise from the back. */
function headingOf(moment: BalancingMoment, layout: Layout, id: string): number {
  const backend = latest(moment, ['lb.pick', 'lb.retry'], ({ node }) => node === id)?.peer;
  if (!backend || !layout.places.has(backend)) return 0.25;
  const [from, to] = [placeOf(layout, id), mouthOf(layout, backend)];
  return Math.atan2(to.x - from.x, from.z - to.z) / (2 * Math.PI);
}

function drawBalancer(
  moment: BalancingMoment,
  layout: Layout,
  { id, up, frozen, open }: Balancer,
  picture: PictureBuilder,
): void {
  const { name, text, selected } = moment;
  const role = !up ? 'crashed' : frozen ? 'frozen' : 'balancer';
  const word = text(`role.${role}`);
  picture.node({
    id,
    role,
    body: 'turntable',
    scale: scaleAs('balancer', role) * (layout.shelf > 0 ? 1.2 : 1),
    amount: headingOf(moment, layout, id),
    ...placeOf(layout, id),
    inlay: name(id),
    caption: (isTerse(moment) && up) || word === name(id) ? '' : word,
    needsCaption: layout.isWideTable,
    spoken: text('load-balancer.spoken-balancer', { open: open.size }),
    ...(selected === id ? { selected: true } : {}),
  });
}

/** What the balancer does, if a short sentence is the whole truth: it is running, and only its algorithm decides. */
function ruleOf(state: LoadBalancerState) {
  const { sticky, routes, slowStartUs, weights } = state.config;
  const backends = [...state.backends.values()];
  const [balancer, ...others] = state.balancers.values();
  if (!balancer?.up || balancer.frozen || others.length > 0 || backends.length < 2) return undefined;
  if (sticky || routes.length > 0 || slowStartUs > 0 || new Set(weights).size > 1) return undefined;
  if (!backends.every((backend) => isInRotation(state, backend))) return undefined;
  if (state.algorithm === 'least-connections') return 'least-busy';
  if (state.algorithm !== 'round-robin') return undefined;
  const lines = backends.map(waitingAt);
  return Math.max(...lines) - Math.min(...lines) > 1 ? 'regardless' : 'in-turn';
}

/** Names the algorithm above the balancers. Beside reading steps there is no subtitle to name it. */
function drawAlgorithm({ state, text }: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const node = [...state.balancers.keys()][0]!;
  const rule = layout.isFork && ruleOf(state);
  picture.label({
    id: `${node}/algorithm`,
    // In a table it heads the balancers' column, where no link passes.
    ...(layout.isTable && state.balancers.size === 1
      ? { at: { x: placeOf(layout, node).x, y: 0, z: 1.3 - layout.plate.depth / 2 }, side: 'centre' }
      : { node, at: { ...placeOf(layout, node), y: 0.6 }, side: 'above' }),
    text: text(rule ? `load-balancer.rule.${rule}` : `load-balancer.by.${state.algorithm}`),
    role: 'balancer',
    priority: 22,
    ground: layout.isTable ? 'plain' : 'pill',
    strong: true,
  });
}

/** Requests are tickets, responses are balls in the backend colour, and probes are plus signs. Errors are red. */
export function looksOf(kind: Message['kind'], status: number | null): PacketLook {
  const failed = status !== null && (status === 0 || status >= 500);
  switch (kind) {
    case 'request':
    case 'forward':
      return { shape: 'cube', body: 'ticket', role: 'client', cargo: 'request' };
    case 'answer':
    case 'reply':
      return { shape: 'ball', role: failed ? 'fail' : 'backend', cargo: failed ? 'none' : 'response' };
    case 'probe':
      return { shape: 'plus', role: 'probe' };
    case 'probe-answer':
      return { shape: 'plus', role: failed ? 'fail' : 'probe' };
  }
}

function packetOf(moment: BalancingMoment, layout: Layout, message: Message): Packet {
  const { state, name, text } = moment;
  const { kind } = message;
  const joined = kind === 'forward' && layout.isFork && state.backends.get(message.to);
  const { places, isClose } = layout;
  // Messages keep to the link, which in a table ends just before its backend.
  const isClients = kind === 'request' || kind === 'reply';
  const endOf = (id: string) =>
    !layout.isTable
      ? layout.isFork && isClients && state.balancers.has(id)
        ? inletOf(layout, id)
        : places.get(id)
      : state.backends.has(id)
        ? mouthOf(layout, id)
        : state.clients.has(id)
          ? plugOf(layout, id)
          : places.get(id);
  const look = looksOf(kind, httpStatusOf(message));
  // Where each request is followed, one that failed is seen to come back.
  const isReturned = layout.shelf > 0 && look.role === 'fail' && (kind === 'answer' || kind === 'reply');
  return {
    ...look,
    ...((kind === 'request' || kind === 'forward') && { role: roleOfPath(state, message.path) }),
    ...(isReturned && { body: 'ticket', scale: 1.25, text: message.id.slice(1) }),
    from: joined ? outletOf(layout, message.from) : endOf(message.from),
    to: joined ? tailOf(layout, joined) : endOf(message.to),
    ...((kind === 'request' || kind === 'forward') &&
      (isClose ? { scale: layout.shelf > 0 ? 1.5 : 1.25, text: message.id.slice(1) } : { scale: 0.62 })),
    rides: layout.isTable,
    plain: isDealt(layout, message) || !isClose || watchedRate(moment) >= CROWDED / 2,
    ...(kind === 'probe-answer' ? { scale: 0.7 } : {}),
    ...(watchedRate(moment) >= CROWDED && kind !== 'probe' && { scale: 0.55 }),
    ...(kind === 'forward' && !layout.isFork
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
