/** Draws rate limits, priorities, hedges, outboxes, dropped work, stragglers, and duplicated or lost writes. */
import { stragglers } from '../../../models/system/diagnosis/causes.ts';
import { linkFindings, outboxSize, partFindings } from '../../../models/system/traffic/findings.ts';
import type { TimeWindow } from '../../../models/system/measures/window.ts';
import { sumOf } from '../../../models/system/measures/window.ts';
import { along, beside, besideAt } from '../../../scene/kits/polyline.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import type { Prop } from '../../../scene/bodies/prop.ts';
import type { FaultLabel } from './fault-marks.ts';
import { drawSign } from './fault-marks.ts';
import type { Layout } from './layout.ts';
import type { Finding, TrafficKey } from '../../../models/system/diagnosis/finding.ts';

/** Each additional object represents four times the count. */
function drawStack(
  id: string,
  at: Floor,
  count: number,
  look: Pick<Prop, 'role' | 'body'>,
  picture: PictureBuilder,
): void {
  for (let level = 0; level < 6 && 4 ** level <= count; level += 1)
    picture.prop({ id: `${id}-${level}`, ...at, y: level * 0.32, size: 0.7, ...look });
}

const labelOf = (finding: Finding | undefined): FaultLabel | undefined =>
  finding && {
    key: finding.key.replace('traffic.', '') as TrafficKey,
    role: /lost|duplicates/.test(finding.key) ? 'fail' : 'muted',
    values: finding.values!,
  };

/** Draws the requests that have run over ten times longer than usual, and returns their label. */
export function drawStragglers(
  recent: TimeWindow,
  at: number,
  layout: Layout,
  picture: PictureBuilder,
): FaultLabel | undefined {
  const finding = stragglers(recent, at);
  if (finding === undefined) return undefined;
  const { id, timeUs } = recent.state.config.nodes[at]!;
  const { x, z, form } = layout.places[at]!;
  let count = 0;
  for (const { node, phase, startedUs } of recent.state.jobs.values())
    if (node === at && phase === 'working' && recent.nowUs - startedUs > 10 * timeUs) count += 1;
  drawStack(`${id}/stragglers`, { x: x + form.width / 2, z }, count, { role: 'warn', body: 'envelope' }, picture);
  return { key: 'stragglers', role: 'warn', values: finding.values! };
}

/** Draws a sign at a part while its own rate limit rejects calls, and returns the limit's label. */
export function drawRateLimit(
  recent: TimeWindow,
  at: number,
  layout: Layout,
  picture: PictureBuilder,
): FaultLabel | undefined {
  const { nodes, links } = recent.state.config;
  const { id, limit } = nodes[at]!;
  if (limit === 0) return undefined;
  const incoming = [...links.keys()].filter((link) => links[link]!.to === at);
  if (recent.part(at, 'limited') === sumOf(incoming, (link) => recent.link(link, 'throttled')))
    return { key: 'rate-limit', role: 'muted', values: { limit } };
  // On a broad red arrow, a sign would be lost.
  for (const link of layout.isShort ? [] : incoming)
    drawSign(`${id}/limit-${link}`, 'no-entry', 'fail', along(layout.routes[link]!, 0.65), picture);
  return { key: 'rate-limit', role: 'fail', values: { limit } };
}

/** Draws a part's traffic marks and returns their label. */
export function drawPartTraffic(
  recent: TimeWindow,
  at: number,
  layout: Layout,
  hasBin: boolean,
  picture: PictureBuilder,
): FaultLabel | undefined {
  const { traffic, config, monitor } = recent.state;
  if (!traffic) return undefined;
  const { id } = config.nodes[at]!;
  const { x, z, form, queue } = layout.places[at]!;
  const { duplicates, deduplicated, lostWrites } = monitor.parts[at]!;
  const side = x + form.width / 2;
  const front = { x: side, z: z + form.depth / 2 };
  if (duplicates > 0) drawStack(`${id}/duplicates`, front, duplicates, { role: 'fail', body: 'record' }, picture);
  else drawStack(`${id}/deduplicated`, front, deduplicated, { role: 'backend', body: 'draft' }, picture);
  // The place further back is partly hidden by the body.
  const free = duplicates + deduplicated > 0 ? { x: side, z: z - form.depth / 2 } : front;
  drawStack(`${id}/lost`, free, lostWrites, { role: 'fail', body: 'missing' }, picture);
  const shed = hasBin ? 0 : recent.part(at, 'shed');
  if (shed + recent.part(at, 'displaced') + recent.part(at, 'cancelled') > 0)
    drawSign(`${id}/shed`, 'cross', 'fail', { x: queue.x, z: queue.z + 1.4 }, picture);
  return labelOf(partFindings(recent, at)[0]) ?? (shed > 0 ? { key: 'shed', role: 'warn' } : undefined);
}

/** Draws a link's traffic marks and returns their label. */
export function drawLinkTraffic(
  recent: TimeWindow,
  link: number,
  layout: Layout,
  picture: PictureBuilder,
): FaultLabel | undefined {
  const { state } = recent;
  if (!state.traffic) return undefined;
  const config = state.config.links[link]!;
  const { id, limit, priority } = config;
  const route = layout.routes[link]!;
  const offset = layout.cards ? 0.25 : 0.4;
  const aside = (share: number): Floor => besideAt(route, share, offset);
  const isThrottling = recent.link(link, 'throttled') > 0;
  if (priority === 'high' || priority === 'low') {
    const { x, z } = aside(0.1);
    const tip = priority === 'high' ? -0.16 : 0.16;
    const points = [-0.14, 0, 0.14].map((dx) => ({ x: x + dx, z: z + (dx === 0 ? tip : -tip) }));
    picture.paint({ form: 'line', id: `${id}/priority`, tone: 'text', width: 0.05, over: true, points });
  }
  if (recent.link(link, 'hedged') > 0)
    picture.paint({
      form: 'line',
      id: `${id}/hedge`,
      tone: 'client',
      dash: 'dash',
      arrow: true,
      points: beside(route, offset),
    });
  if (config.outbox) drawStack(`${id}/outbox-tray`, aside(0.25), 1, { role: 'client', body: 'missing' }, picture);
  drawStack(`${id}/outbox`, aside(0.25), outboxSize(state, link), { role: 'client', body: 'envelope' }, picture);
  return limit && isThrottling
    ? { key: 'throttled', role: 'fail', values: { limit } }
    : labelOf(linkFindings(recent, link)[0]);
}
