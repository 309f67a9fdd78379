/** What only a running mesh has: retries, results, and calls, handshakes and configuration pushes in flight. */
import type { Envelope } from '../../../models/kernel/network-state.ts';
import { progressOf } from '../../../models/kernel/progress.ts';
import type { Message } from '../../../models/service-mesh/messages.ts';
import { retrying } from '../../../models/service-mesh/retrying.ts';
import { retryArc } from '../../../scene/kits/mesh-link.ts';
import { along } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { adds, shows } from '../../../story/picture/layers.ts';
import { drawPackets, isQuick } from '../../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../../story/picture/packets.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { hasMissedConfig, wireTo } from './control-plane.ts';
import { portOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawOutcomes, drawShares, nameHarm } from './outcomes.ts';
import { drawOutsider } from './outsider.ts';
import { drawBounces, drawResults, nameProxy } from './results.ts';
import { sheet } from './sheets.ts';

export function drawLive(moment: MeshMoment, picture: PictureBuilder, layout: Layout): void {
  const hasCalls = shows(moment, 'calls');
  const hasResults = shows(moment, 'results');
  if (hasCalls && layout.retries !== 'results') drawRetries(moment, layout, picture);
  drawOutsider(moment, layout, picture);
  if (hasResults) drawCounts(moment, layout, picture);
  if (hasCalls && hasProxyCallout(moment, layout)) nameProxy(moment, layout, picture);
  if (hasCalls && hasResults) drawBounces(moment, layout, picture);
  const hasStraggler =
    shows(moment, 'control-plane') && layout.wiring === 'bus' && drawStraggler(moment, layout, picture);
  if (hasResults && layout.namesHarm && !hasStraggler) nameHarm(moment, layout, picture);
  if (!isQuick(moment.state.config.latencyUs, moment)) drawMessages(moment, layout, picture);
}

/** A minimal diagram leaves it to the page's text to introduce the proxy, unless the proxy's rules are its point. */
const hasProxyCallout = (moment: MeshMoment, { retries, showsInjection = false }: Layout): boolean =>
  retries === 'results' && (!moment.settings['minimal'] || showsInjection || adds(moment, 'policies'));

function drawCounts(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  if (layout.outcomes) drawOutcomes(moment, layout.outcomes, picture);

  if (adds(moment, 'call-counts') && layout.standIns.size > 0) drawShares(moment, layout, picture);
  else if (layout.retries === 'results') drawResults(moment, layout, picture);
}

function drawMessages(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  const hasCalls = shows(moment, 'calls');
  const hasPlane = shows(moment, 'control-plane');
  for (const envelope of moment.state.network.inFlight.values())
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

/** Points at a proxy that has missed a configuration, because it is cut off from the control plane. Returns whether there is one. */
function drawStraggler({ state, text }: MeshMoment, { ends }: Layout, picture: PictureBuilder): boolean {
  const behind = [...state.proxies.values()].find(({ id }) => hasMissedConfig(state, id));
  if (!behind) return false;
  const at = ends.get(behind.id)!;
  picture.label({
    id: 'straggler',
    at: { ...at, y: 0 },
    text: text('service-mesh.old-rules'),
    role: 'text',
    priority: 'cause',
    side: 'below',
    ground: 'pill',
    strong: true,
  });
  return true;
}

/** Draws one arc per pair, from the host that failed back to the retrying proxy. */
function drawRetries(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const seen = new Set<string>();
  for (const { proxy, host, status } of retrying(state)) {
    const id = `retry/${host}-${proxy}`;
    const from = layout.ends.get(host);
    const to = layout.ends.get(proxy);
    if (seen.has(id) || from === undefined || to === undefined) continue;
    const label = seen.size === 0 && layout.retries === 'labelled-arcs' ? text('service-mesh.retry', { status }) : '';
    retryArc(picture, { id, from, to, label });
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

function packetOf({ name, text }: MeshMoment, layout: Layout, message: Message): Packet {
  const { scale, errorBody } = layout.packet;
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
    from: portOf(layout, message.from),
    to: portOf(layout, message.to),
    ...(errorBody && 'status' in message && isFailure(message) && { body: errorBody }),
    scale,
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
  const end = down ? message.to : message.from;
  if (!layout.ends.has(end)) return;
  const at = along(wireTo(layout, end), down ? share : 1 - share);
  const look =
    message.kind === 'push'
      ? layout.hasSheets
        ? ({ body: sheet, size: 1, role: 'ok' } as const)
        : ({ body: 'ticket', size: 0.75, role: 'sidecar', text: String(message.version) } as const)
      : message.kind === 'ack'
        ? ({ body: 'ball', size: 0.4, role: message.ok ? 'ok' : 'fail' } as const)
        : ({ body: 'key', size: 0.7, role: message.kind === 'cert' ? 'ok' : 'sidecar' } as const);
  picture.prop({ id: `control/${envelope.id}`, ...at, y: 0.05, ...look, moves: true, shadow: false });
}
