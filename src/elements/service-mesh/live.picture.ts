/** The full live picture, which adds retries, and calls, handshakes and configuration pushes in flight. */

import type { Envelope } from '../../models/kernel/network-state.ts';
import { progressOf } from '../../models/kernel/progress.ts';
import type { Message } from '../../models/service-mesh/messages.ts';
import { retrying } from '../../models/service-mesh/retrying.ts';
import { retryArc } from '../../scene/kits/mesh-link.ts';
import { along } from '../../scene/kits/road.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import type { Layout } from './layout.ts';
import { hasMissedConfig, wireTo } from './plane.picture.ts';
import { drawBounces, drawResults } from './results.picture.ts';
import { drawSystem, SLAB } from './service-mesh.picture.ts';
import { follows, isTerse, shows } from '../../story/picture/layers.ts';
import type { MeshMoment } from './service-mesh.types.ts';

export function drawMesh(moment: MeshMoment, picture: PictureBuilder): void {
  const moving = [...moment.state.network.inFlight.values()];
  const { layout, flow } = drawSystem(
    moment,
    picture,
    moving.map(({ message }) => message),
  );
  const hasCalls = shows(moment, 'calls');
  if (hasCalls && layout.closeUp !== 'results') drawRetries(moment, layout, picture);
  drawOutsider(moment, layout, picture);
  if (layout.closeUp === 'results') drawResults(moment, layout, picture);
  if (hasCalls && shows(moment, 'results')) drawBounces(moment, layout, picture);
  const hasPlane = shows(moment, 'control-plane');
  if (hasPlane && layout.closeUp !== 'rollout') drawStraggler(moment, layout, picture);
  if (flow) return;
  for (const envelope of moving)
    if (hasPlane && isControl(envelope.message)) drawOnWire(moment, layout, envelope, picture);
  drawPackets(moment, picture, {
    packetOf: ({ message }, isLost) => {
      if (isControl(message) && !(isLost && hasPlane)) return null;
      if (!hasCalls && !isControl(message) && message.from !== 'o1' && message.to !== 'o1') return null;
      const packet = packetOf(moment, layout, message);
      // A handshake looks like a key, which means nothing without the locks.
      return packet.shape === 'key' && !shows(moment, 'locks') ? null : packet;
    },
    lostLabel: moment.text('service-mesh.lost'),
  });
}

const isControl = ({ from, to }: Message): boolean => from === 'p1' || to === 'p1';

/** Points at a proxy that has missed a configuration, because it is cut off from the control plane. */
function drawStraggler({ state, text }: MeshMoment, { ends }: Layout, picture: PictureBuilder): void {
  const behind = [...state.proxies.values()].find(({ id }) => hasMissedConfig(state, id));
  if (!behind) return;
  const at = ends.get(behind.id)!;
  picture.label({
    id: 'straggler',
    at: { ...at, y: 0 },
    text: text('service-mesh.old-rules'),
    role: 'text',
    priority: 52,
    side: 'below',
    ground: 'pill',
    strong: true,
  });
}

/** How long an external caller stays visible after its response, in ms of playback. With `follow`, it stays. */
const outsiderMs = 4000;

function drawOutsider(moment: MeshMoment, { ends, places, pillars, closeUp }: Layout, picture: PictureBuilder): void {
  const { state, nowUs, usPerViewingMs, name, text, selected } = moment;
  const id = 'o1';
  const isAsking = [...state.network.inFlight.values()].some(({ message }) => message.from === id || message.to === id);
  const asked = moment.last?.('mesh.handshake', ({ node }) => node === id);
  const answered = moment.last?.('mesh.request', ({ peer }) => peer === id);
  if (!isAsking && !(answered && (follows(moment) || nowUs - answered.timeUs < outsiderMs * usPerViewingMs))) return;
  const at = ends.get(id)!;
  picture.island({ id: `${id}/pillar`, outline: pillars.get(id)!, drop: SLAB });
  const to = ends.get(asked?.peer ?? '');
  // An earlier refusal no longer applies once the caller has been served.
  const isServed = answered && Number(answered.data['status']) < 400 && answered.timeUs > (asked?.timeUs ?? 0);
  // It comes from behind a row of proxies, which would hide the end of its way.
  const reach = closeUp === 'rollout' ? 0.75 : 1;
  if (to && !isServed) {
    const stop = along([at, to], 0.72 * reach);
    const points = [0.25, 0.58].map((share) => along([at, to], share * reach));
    picture.paint({ form: 'line', id: `${id}-${asked!.peer}/refused`, tone: 'fail', width: 0.11, arrow: true, points });
    const size = closeUp ? 1.9 : 1;
    picture.prop({
      id: `${id}-${asked!.peer}/stop`,
      ...stop,
      z: stop.z + 0.3 * size,
      body: 'no-entry',
      role: 'fail',
      size,
    });
  }
  const served =
    isServed &&
    [...state.results].find(
      ([host, results]) =>
        ends.has(host) && results.some(({ from, ok, atUs }) => from === id && ok && atUs === answered?.timeUs),
    );
  // A proxy with the latest rules would have refused it.
  const isBreach = served && state.plane.policy.mtls === 'strict' && hasMissedConfig(state, served[0]);
  if (served)
    picture.link({
      id: `${id}-${served[0]}`,
      from: at,
      to: along([at, ends.get(served[0])!], reach),
      state: 'live',
      role: isBreach ? 'fail' : 'ok',
      trim: 0.45,
      arrow: 0.45,
      road: 0,
      weight: 2,
    });
  const spoken = text('service-mesh.outside');
  picture.node({
    id,
    role: 'client',
    ...places.get(id)!,
    inlay: name(id),
    caption: isBreach ? text('service-mesh.let-in') : closeUp === 'connection' ? spoken : '',
    needsCaption: true,
    spoken,
    selected: selected === id,
    ...(served && !isBreach && { carries: { body: 'tick', role: 'ok', size: 1.3 } }),
  });
}

/** Draws one arc per pair, from the host that failed back to the retrying proxy. */
function drawRetries(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const seen = new Set<string>();
  for (const { proxy, host, status } of retrying(state)) {
    const id = `retry/${host}-${proxy}`;
    const from = layout.ends.get(host),
      to = layout.ends.get(proxy);
    if (seen.has(id) || from === undefined || to === undefined) continue;
    retryArc(picture, {
      id,
      from,
      to,
      label: seen.size > 0 || isTerse(moment) ? '' : text('service-mesh.retry', { status }),
    });
    seen.add(id);
  }
}

function isFailure(message: Message): boolean {
  if ('status' in message) return message.status === 0 || message.status >= 500;
  return (message.kind === 'welcome' && message.reason !== null) || (message.kind === 'ack' && !message.ok);
}

/** Calls are envelopes in the proxy colour, responses are balls, and handshakes are keys. Errors are red. */
export function looksOf(message: Message): PacketLook {
  const failed = isFailure(message);
  switch (message.kind) {
    case 'hello':
    case 'welcome':
    case 'csr':
    case 'cert':
      return { shape: 'key', role: failed ? 'fail' : 'sidecar' };
    case 'call':
    case 'attempt':
      return { shape: 'cube', role: message.plain ? 'warn' : 'sidecar' };
    case 'answer':
    case 'reply':
    case 'push':
    case 'ack':
      return { shape: 'ball', role: failed ? 'fail' : 'sidecar' };
  }
}

function packetOf({ name, text }: MeshMoment, { ends, closeUp }: Layout, message: Message): Packet {
  const { kind } = message;
  const label =
    message.from === 'o1'
      ? text('service-mesh.outside')
      : kind === 'hello'
        ? text('service-mesh.handshake')
        : kind === 'answer' && message.status >= 500
          ? String(message.status)
          : null;
  return {
    ...looksOf(message),
    from: ends.get(message.from),
    to: ends.get(message.to),
    // An error looks like the cross that it becomes.
    ...(closeUp && 'status' in message && isFailure(message) && { body: 'cross' }),
    scale: closeUp ? 1 : 0.7,
    rides: true,
    plain: true,
    ...(label === null ? {} : { label }),
    spoken: text('service-mesh.message', {
      kind: text(`service-mesh.kind.${kind}`),
      from: name(message.from),
      to: name(message.to),
    }),
  };
}

/** Messages to and from the control plane travel along its wires. */
function drawOnWire({ nowUs }: MeshMoment, layout: Layout, envelope: Envelope<Message>, picture: PictureBuilder): void {
  const { message } = envelope;
  const share = progressOf(envelope, nowUs);
  const down = message.from === 'p1';
  const end = layout.ends.get(down ? message.to : message.from);
  if (end === undefined) return;
  const at = along(wireTo(layout, end), down ? share : 1 - share);
  const look =
    message.kind === 'push'
      ? ({ body: 'ticket', size: 0.75, role: 'sidecar', text: String(message.version) } as const)
      : message.kind === 'ack'
        ? ({ body: 'ball', size: 0.4, role: message.ok ? 'ok' : 'fail' } as const)
        : ({ body: 'key', size: 0.7, role: message.kind === 'cert' ? 'ok' : 'sidecar' } as const);
  picture.prop({ id: `control/${envelope.id}`, ...at, y: 0.05, ...look, moves: true, shadow: false });
}
