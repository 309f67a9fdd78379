/** Draws services and their calls, three telemetry lanes, the collector, and one trace across all of them. */
import { isCut } from '../../models/kernel/network-state.ts';
import { progressOf } from '../../models/kernel/progress.ts';
import { collectorId } from '../../models/observability/state.ts';
import type { Batch, Message, Service, Span } from '../../models/observability/state.ts';
import { callerOf } from '../../models/observability/topology.ts';
import { activeAt, activeSeries, rootCauseOf } from '../../models/observability/views.ts';
import type { Floor, PacketMark, PictureBuilder, Role } from '../../scene/picture.ts';
import { drawPackets, isQuick } from '../../story/picture/packets.ts';
import type { Packet } from '../../story/picture/packets.ts';
import { drawLatency, drawLogLine, drawWaterfall } from './findings.ts';
import { drawLanes, followedIn, placedIn } from './lanes.ts';
import type { Focus } from './lanes.ts';
import { layoutOf, stackedLayoutOf } from './layout.ts';
import type { LaneForm, Layout } from './layout.ts';
import { shortId } from './short-id.ts';
import { isSparse, isTerse, shows, showsNode } from '../../story/picture/layers.ts';
import type { ObservingMoment } from './observability.types.ts';

export function drawObserving(moment: ObservingMoment, picture: PictureBuilder): void {
  const { state, tall, text } = moment;
  const hasCollector = shows(moment, 'collector') && showsNode(moment, collectorId);
  const shown = lanesInOrder.filter((lane) => shows(moment, lane));
  const layout = hasCollector
    ? layoutOf(state.callers, tall)
    : stackedLayoutOf(state.callers, tall, (lane) => shows(moment, lane));
  const followed = followedIn(state, moment.selected);
  picture.plate(layout.plate);
  const focus = String(moment.settings['signals'] ?? 'all') as Focus;
  const placed = placedIn(state, layout);
  const culprit = followed?.trace && shows(moment, 'culprit') ? rootCauseOf(followed.trace) : null;
  const words = {
    logs: text('observability.logs'),
    metrics: text('observability.metrics'),
    traces: text('observability.traces'),
    thread: followed === null || isTerse(moment) ? '' : text('observability.trace', { id: shortId(followed.traceId) }),
  };
  drawLanes(picture, layout, placed, followed, words, { focus, exemplars: state.config.exemplars, shown });
  for (const lane of shown) if (focus === 'all' || focus === lane) findings[lane](moment, layout, followed, picture);
  if (hasCollector) drawFeeds(layout, shown, picture);
  drawCalls(moment, layout, picture);
  for (const service of state.services.values())
    drawService(moment, layout, service, culprit?.service === service.id ? culprit : null, picture);
  if (shown.includes('metrics')) drawAlert(moment, layout, picture);
  if (hasCollector) drawCollector(moment, layout, picture);
  if (!isQuick(state.config.latencyUs + state.config.jitterUs, moment))
    drawMessages(
      moment,
      layout,
      hasCollector ? shown.filter((lane) => focus === 'all' || focus === lane) : [],
      picture,
    );
}

const placeOf = (layout: Layout, id: string): Floor => layout.places.get(id) ?? layout.collector;

export const roleOf = ({ up, frozen }: Pick<Service, 'up' | 'frozen'>): 'crashed' | 'frozen' | 'service' =>
  !up ? 'crashed' : frozen ? 'frozen' : 'service';

/** A short description of a service's fault, or null if there is none. */
function faultLabelOf({ text }: ObservingMoment, { strips, failShare, slow }: Service): string | null {
  if (strips) return text('observability.no-context');
  if (failShare !== null) return text('observability.fails', { percent: Math.round(failShare * 100) });
  return slow.factor === 1 || slow.share < 1 ? null : text('observability.slow', { factor: slow.factor });
}

function drawService(
  moment: ObservingMoment,
  layout: Layout,
  service: Service,
  culprit: Span | null,
  picture: PictureBuilder,
): void {
  const { name, text, selected } = moment;
  const { id, slow, up } = service;
  const at = placeOf(layout, id);
  const scale = layout.serviceScale;
  const top = drop(layout, at);
  if (!layout.plate.crop)
    picture.paint({
      form: 'line',
      id: `${id}/drop`,
      tone: 'link',
      opacity: 0.55,
      width: 0.035,
      dash: 'dash',
      points: [{ x: at.x + (top.x - at.x) * 0.3, z: at.z + (top.z - at.z) * 0.3 }, top],
    });
  if (culprit !== null) {
    const tone = culprit.error ? 'fail' : 'owner-4';
    picture.paint({ form: 'glow', id: `${id}/glow`, tone, at, radius: 1.35 * scale });
    picture.paint({ form: 'ring', id: `${id}/culprit`, tone, at, radius: 0.82 * scale, width: 0.07 });
  }
  const badge =
    culprit !== null
      ? text(culprit.error ? 'observability.error' : 'observability.ms', {
          ms: Math.round((culprit.endUs - culprit.startUs) / 1000),
        })
      : shows(moment, 'faults')
        ? faultLabelOf(moment, service)
        : null;
  const isFrontLeaf =
    !moment.state.callers.includes(service.number) &&
    (isSparse(moment) || [...layout.places.values()].some(({ z }) => z < at.z));
  const values = { open: activeAt(moment.state, service, moment.nowUs), factor: slow.factor };
  picture.node({
    id,
    role: roleOf(service),
    ...at,
    inlay: '',
    scale,
    ...(selected === id ? { selected: true } : {}),
    ...(badge === null || !up ? {} : { badge }),
    caption: name(id),
    // Above a front-row service, the name would cover the calls behind it. A leaf service has room on its right.
    ...(isFrontLeaf && { nameSide: 'right' }),
    spoken: text(
      slow.factor === 1 || !shows(moment, 'faults') ? 'observability.spoken' : 'observability.spoken-slow',
      values,
    ),
  });
}

/** The point where a service's telemetry meets the lanes. */
function drop({ lanes }: Layout, { x }: Floor): Floor {
  const { logs } = lanes;
  return { x: Math.max(logs.x + 0.4, Math.min(logs.x + logs.width - 0.2, x)), z: logs.z - logs.depth / 2 - 0.06 };
}

function drawCollector(
  { state, name, text, selected, tall }: ObservingMoment,
  layout: Layout,
  picture: PictureBuilder,
): void {
  const { up, frozen, queue, working } = state.collector;
  const waiting = queue.length + (working === null ? 0 : 1);
  const role: Role = !up ? 'crashed' : frozen ? 'frozen' : 'collector';
  const badge = waiting > 6 ? text('observability.queue', { count: waiting }) : null;
  picture.node({
    id: collectorId,
    role,
    ...layout.collector,
    inlay: name(collectorId),
    caption: tall && up ? '' : text(`role.${role}`),
    spoken: text('observability.spoken-collector', { count: waiting }),
    scale: layout.collectorScale,
    pool: up,
    ...(badge === null ? {} : { badge }),
    ...(selected === collectorId ? { selected: true } : {}),
  });
}

/** Alerts are evaluated on metrics, so they appear on that lane. The p95 has its own badge. */
function drawAlert({ state, text }: ObservingMoment, { lanes }: Layout, picture: PictureBuilder): void {
  const firing = state.alerts.filter(({ name, firing }) => firing && name !== 'HighLatency');
  if (firing.length === 0) return;
  const isSeries = firing.some(({ name }) => name === 'TooManySeries');
  const { x, z, width } = lanes.metrics;
  picture.label({
    id: 'series',
    at: { x: x + width - 0.7, y: 0, z },
    text: isSeries ? text('observability.series-now', { count: activeSeries(state) }) : text('observability.firing'),
    role: 'warn',
    priority: 45,
    side: 'centre',
    ground: 'pill',
  });
}

/** Draws calls as arrows from caller to callee, or as blocked links if cut. */
function drawCalls({ state }: ObservingMoment, layout: Layout, picture: PictureBuilder): void {
  for (const { id, number, up } of state.services.values()) {
    if (number === 1) continue;
    const caller = `s${callerOf(number, state.callers)}`;
    const from = placeOf(layout, caller),
      to = placeOf(layout, id);
    if (isCut(state.network, caller, id) || isCut(state.network, id, caller)) {
      picture.link({
        id: `${caller}-${id}`,
        from,
        to,
        state: 'blocked',
        role: 'fail',
        trim: 0.72 * layout.serviceScale,
      });
      continue;
    }
    const length = Math.sqrt((to.x - from.x) * (to.x - from.x) + (to.z - from.z) * (to.z - from.z));
    const trim = Math.min(0.4, (0.72 * layout.serviceScale) / length);
    const along = (share: number): Floor => ({
      x: from.x + (to.x - from.x) * share,
      z: from.z + (to.z - from.z) * share,
    });
    picture.paint({
      form: 'line',
      id: `${caller}-${id}/call`,
      tone: up ? 'client' : 'link',
      width: 0.05,
      arrow: true,
      points: [along(trim), along(1 - trim)],
      ...(up ? {} : { dash: 'dash' as const }),
    });
  }
}

const lanesInOrder = ['logs', 'metrics', 'traces'] as const;
const findings = { logs: drawLogLine, metrics: drawLatency, traces: drawWaterfall };
const tones = { logs: 'follower', metrics: 'replica', traces: 'owner-4' } as const;

/** The path from the end of a lane to the collector. */
function feedOf(
  { collector, lanes, collectorScale }: Layout,
  lane: LaneForm,
  index: number,
): readonly [Floor, Floor, Floor] {
  const from = { x: lane.x + lane.width + 0.12, z: lane.z };
  if (collector.z > lanes.traces.z) {
    const x = collector.x + (index - 1) * 0.4;
    const [start, end] = [lanes.traces.z + lane.depth / 2, collector.z - 0.9 * collectorScale];
    return [
      { x, z: start },
      { x, z: (start + end) / 2 },
      { x, z: end },
    ];
  }
  const to = { x: collector.x - 0.98 * collectorScale, z: collector.z + (index - 1) * 0.42 };
  return [from, { x: (from.x + to.x) / 2, z: from.z * 0.62 + to.z * 0.38 }, to];
}

function drawFeeds(layout: Layout, shown: readonly Focus[], picture: PictureBuilder): void {
  lanesInOrder.forEach((lane, index) => {
    if (!shown.includes(lane)) return;
    picture.paint({
      form: 'line',
      id: `${lane}/feed`,
      tone: tones[lane],
      width: 0.06,
      smooth: true,
      points: feedOf(layout, layout.lanes[lane], index),
    });
  });
}

interface Signal {
  readonly lane: (typeof lanesInOrder)[number];
  readonly role: Role;
  readonly shape: PacketMark['shape'];
}

const signals: readonly Signal[] = [
  { lane: 'logs', role: 'log', shape: 'cube' },
  { lane: 'metrics', role: 'metric', shape: 'ball' },
  { lane: 'traces', role: 'span', shape: 'bar' },
];

const carries = ({ logs, point, spans }: Batch): Readonly<Record<Signal['lane'], boolean>> => ({
  logs: logs.length > 0,
  metrics: point !== null,
  traces: spans.length > 0,
});

/** Telemetry moves in single file from its service to the lanes, then from the end of its lane to the collector. */
function telemetry(
  { name, text }: ObservingMoment,
  layout: Layout,
  id: string,
  message: Message & { readonly kind: 'export' },
  done: number,
  lanes: readonly Focus[],
  picture: PictureBuilder,
): void {
  const from = placeOf(layout, message.from);
  const has = carries(message.batch);
  const spoken = text('observability.message.export', { from: name(message.from), to: name(message.to) });
  signals
    .filter(({ lane }) => has[lane] && lanes.includes(lane))
    .forEach(({ lane, role, shape }, index) => {
      // The first packet uses the message's id, so that it can be dropped or delayed.
      const mark = { id: index === 0 ? id : `${id}/${lane}`, role, shape, spoken, scale: 1.2 };
      if (done < 0.55) {
        picture.packet({
          ...mark,
          path: { kind: 'line', from, to: drop(layout, from) },
          share: Math.max(0.24, Math.min(1, 0.24 + done * 1.6 - index * 0.22)),
        });
        return;
      }
      const [start, middle, end] = feedOf(layout, layout.lanes[lane], lanesInOrder.indexOf(lane));
      const way = (done - 0.55) / 0.45;
      picture.packet({
        ...mark,
        path: way < 0.5 ? { kind: 'line', from: start, to: middle } : { kind: 'line', from: middle, to: end },
        share: way < 0.5 ? way * 2 : way * 2 - 1,
      });
    });
}

function drawMessages(moment: ObservingMoment, layout: Layout, lanes: readonly Focus[], picture: PictureBuilder): void {
  for (const envelope of moment.state.network.inFlight.values()) {
    const { id, message } = envelope;
    if (message.kind === 'export')
      telemetry(moment, layout, id, message, progressOf(envelope, moment.nowUs), lanes, picture);
  }
  drawPackets(moment, picture, {
    packetOf: ({ message }, isLost) =>
      message.kind === 'export-answer' || (message.kind === 'export' && (!isLost || lanes.length === 0))
        ? null
        : packetOf(moment, layout, message),
    lostLabel: moment.text('observability.lost'),
  });
}

/** A call is a ring in the service colour. A response is a smaller ring, red for an error. */
function packetOf({ name, text }: ObservingMoment, layout: Layout, message: Message): Packet {
  const { kind, from, to } = message;
  return {
    shape: 'torus',
    role: message.kind === 'answer' && message.status !== 200 ? 'fail' : 'service',
    // External requests have no start position.
    from: layout.places.get(from),
    to: kind === 'export' ? drop(layout, placeOf(layout, from)) : placeOf(layout, to),
    scale: kind === 'call' ? 1.35 : 0.9,
    spoken: text(`observability.message.${kind}`, { from: name(from), to: name(to) }),
  };
}
