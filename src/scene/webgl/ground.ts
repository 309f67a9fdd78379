/** Draws the marks on the floor: shadows, glows, rings, rails and traces. */
import { mix } from '../palette.ts';
import type { Floor, GaugeMark, HaloMark, NodeMark, PacketMark, RingMark, SpeckMark, TraceMark } from '../picture.ts';
import { formOf, nodeHalfDepth, nodeHeight, nodeRadius, thinRing } from '../node-body.ts';
import { ROLES } from '../roles.ts';
import { impactPoint, packetPoint, travelled } from '../packet-path.ts';
import { ringSides } from '../solid-shapes.ts';
import {
  arcPoints,
  circle,
  FLOOR_RING,
  gaugeHeight,
  LANE,
  onCircle,
  PACKET,
  POOL,
  RING,
  roundedRectangle,
  SHADOW,
  trayWidth,
} from '../shapes.ts';
import type { LaneMark } from '../picture.ts';
import type { Sheet } from './sheet.ts';
import { drawShadow, glowPaint, ribbonWidth, tone } from './render-context.ts';
import type { RenderContext } from './render-context.ts';

/** Returns a function that draws floor rings around a node. */
function bandsRound(sheet: Sheet, context: RenderContext, node: NodeMark) {
  const scale = node.scale ?? 1;
  return (inner: number, outer: number, from: number, to: number, colour: string, opacity: number): void => {
    const sides = ringSides(outer * scale * context.camera.scale);
    if (to - from > 0.0005)
      sheet.band(inner * scale, outer * scale, from, to, FLOOR_RING.lift, { colour, opacity }, node, sides);
  };
}

/** Draws the time remaining on a node's timer, over its track. */
export function drawTimer(sheet: Sheet, context: RenderContext, node: NodeMark): void {
  const { timer, role, tween } = node;
  if (!timer) return;
  const colour = tone(context, timer.urgent ? 'fail' : (ROLES[role].accent ?? ROLES[role].line));
  const from = 1 - Math.max(0, Math.min(1, timer.share));
  bandsRound(sheet, context, node)(FLOOR_RING.inner, FLOOR_RING.outer, from, 1, colour, tween?.presence ?? 1);
}

export function drawNodeFloor(sheet: Sheet, context: RenderContext, node: NodeMark): void {
  const look = ROLES[node.role];
  const dark = context.scheme === 'dark';
  const presence = node.tween?.presence ?? 1;
  const change = node.tween ? node.tween.mix * presence : 1;
  const scale = node.scale ?? 1;
  const accent = look.accent ?? look.line;
  if (node.pool)
    sheet.glow(
      node,
      0.002,
      POOL.radius * scale,
      glowPaint(context, tone(context, `${accent}-body`), POOL.opacity[context.scheme] * change * (dark ? 1 : 1.8)),
    );
  const flat = 0.55 + 0.45 * Math.min(1, look.height);
  const radius = formOf(node) === 'capsule' ? nodeHalfDepth(node) : nodeRadius(node);
  if (formOf(node) !== 'none')
    for (const side of formOf(node) === 'capsule' ? [-0.8, 0, 0.8] : [0])
      drawShadow(sheet, context, { x: node.x + side * scale, z: node.z }, radius, nodeHeight(node), presence * flat);
  const line = tone(context, accent);
  const band = bandsRound(sheet, context, node);
  const thin = thinRing(look.size);
  if (look.ring === 'thin') band(FLOOR_RING.thin.inner * thin, FLOOR_RING.thin.outer * thin, 0, 1, line, change);
  if (node.timer) {
    const track = mix(tone(context, 'plate'), tone(context, 'link'), dark ? 0.32 : 0.38);
    band(FLOOR_RING.inner, FLOOR_RING.outer, 0, 1, track, presence);
  } else if (look.ring === 'full') band(FLOOR_RING.inner, FLOOR_RING.outer, 0, 1, line, change);
  if (node.selected)
    band(
      FLOOR_RING.selected.inner * look.size + 0.06,
      FLOOR_RING.selected.outer * look.size + 0.07,
      0,
      1,
      tone(context, 'accent'),
      1,
    );
}

export function drawHalo(sheet: Sheet, context: RenderContext, halo: HaloMark): void {
  const dark = context.scheme === 'dark';
  const look = ROLES[halo.role];
  if (halo.kind === 'pool') {
    sheet.glow(
      halo,
      0.002,
      halo.radius,
      glowPaint(context, tone(context, look.body), (dark ? 0.34 : 0.4) * halo.strength),
    );
    return;
  }
  const colour = tone(context, look.line);
  if (halo.kind === 'impact')
    sheet.glow(halo, 0.006, halo.radius * 1.7, glowPaint(context, colour, 0.45 * halo.strength));
  const width = ribbonWidth(context, 0.04, 2);
  sheet.band(halo.radius - width / 2, halo.radius + width / 2, 0, 1, 0.006, { colour, opacity: halo.strength }, halo);
}

export function drawTrace(sheet: Sheet, context: RenderContext, trace: TraceMark): void {
  if (Math.abs(trace.to - trace.from) > 1e-6) {
    const half = RING.trace / 2;
    sheet.band(
      trace.radius - half,
      trace.radius + half,
      trace.from,
      trace.to,
      0.006,
      { colour: tone(context, ROLES[trace.role].line) },
      { x: 0, z: 0 },
      192,
    );
  }
}

/** Draws a trace's hollow rings. Those at a token go on top of the ring's band. */
export function drawTraceRings(
  sheet: Sheet,
  context: RenderContext,
  trace: TraceMark,
  rings: readonly RingMark[],
): void {
  const ends =
    trace.rings === 'both'
      ? [trace.from, trace.to]
      : trace.rings === 'from'
        ? [trace.from]
        : trace.rings === 'to'
          ? [trace.to]
          : [];
  const under = rings.find(({ inner, outer }) => trace.radius > inner && trace.radius < outer);
  const y = under ? under.height + 0.012 : 0.009;
  const width = ribbonWidth(context, RING.ringWidth, 2);
  for (const turn of ends) {
    const at = onCircle(trace.radius, turn);
    if (!under) sheet.polygon(circle(RING.ring, 24), y, { colour: tone(context, 'plate') }, at);
    sheet.band(RING.ring - width / 2, RING.ring + width / 2, 0, 1, y, { colour: tone(context, 'key-line') }, at, 40);
  }
}

export function drawSpecks(sheet: Sheet, context: RenderContext, specks: SpeckMark): void {
  const radius = Math.max(RING.speck, 1.6 / context.camera.scale);
  for (const { turn, role } of specks.at)
    sheet.polygon(
      circle(radius, 10),
      0.007,
      { colour: tone(context, ROLES[role].line) },
      onCircle(specks.radius, turn),
    );
}

/** Draws a ring's shadow, rail and chevrons. */
export function drawRingFloor(sheet: Sheet, context: RenderContext, ring: RingMark): void {
  const dark = context.scheme === 'dark';
  for (const grow of [0.16, 0.1, 0.05, 0])
    sheet.band(
      ring.inner - grow,
      ring.outer + grow,
      0,
      1,
      0.002,
      { colour: tone(context, 'shadow'), opacity: dark ? 0.13 : 0.035 },
      { x: 0.05, z: 0.07 },
      96,
    );
  const neutral = tone(context, 'link');
  if (ring.rail)
    sheet.dashes(arcPoints(ring.rail, 0, 1, 160), 0.004, ribbonWidth(context, RING.rail, 1.2), RING.railDash, {
      colour: neutral,
      opacity: 0.75,
    });
  if (!ring.chevrons) return;
  for (const turn of [0.125, 0.375, 0.625, 0.875]) {
    const radius = ring.chevrons;
    const step = 0.16 / (2 * Math.PI * radius);
    const wing = (side: number): Floor => onCircle(radius + side * 0.17, turn - step);
    sheet.ribbon(arcPoints(radius, turn - 0.055, turn), 0.005, ribbonWidth(context, 0.035, 1.4), {
      colour: neutral,
      opacity: 0.45,
    });
    sheet.ribbon([wing(1), onCircle(radius, turn + step * 0.6), wing(-1)], 0.005, ribbonWidth(context, 0.05, 1.8), {
      colour: neutral,
    });
  }
}

export function drawTray(sheet: Sheet, context: RenderContext, lane: LaneMark): void {
  const dark = context.scheme === 'dark';
  const colour = tone(context, 'lane');
  const outline = roundedRectangle(trayWidth(lane.cells.length), LANE.tray.depth, LANE.tray.corner);
  sheet.polygon(
    outline,
    0.003,
    { colour: dark ? mix(tone(context, 'plate'), tone(context, 'plate-edge'), 0.35) : mix(colour, '#ffffff', 0.3) },
    lane,
  );
  const inside = 1 / context.camera.scale;
  sheet.polygon(
    roundedRectangle(trayWidth(lane.cells.length) - 2 * inside, LANE.tray.depth - 2 * inside, LANE.tray.corner),
    0.0035,
    { colour },
    lane,
  );
}

export function drawGaugeFloor(sheet: Sheet, context: RenderContext, gauge: GaugeMark, width: number): void {
  drawShadow(sheet, context, gauge, width / 2, gaugeHeight(gauge.share), 0.8);
}

/** Draws a packet's shadow and glow, and the impact flash if it is lost. */
export function drawPacketFloor(sheet: Sheet, context: RenderContext, packet: PacketMark): void {
  const dark = context.scheme === 'dark';
  const at = packetPoint(packet);
  const whole = packet.lost === undefined ? 1 : Math.max(0, 1 - packet.lost);
  sheet.glow(
    { x: at.x + SHADOW.fall.x * 0.5 * at.y, z: at.z + SHADOW.fall.z * 0.5 * at.y },
    0.007,
    PACKET.shadow * 1.15 * (packet.scale ?? 1),
    {
      colour: tone(context, 'shadow'),
      opacity: (dark ? 0.6 : 0.26) * whole,
    },
  );
  const isKey = packet.shape === 'key';
  const glow = tone(context, isKey ? (dark ? 'key' : 'shadow') : ROLES[packet.role].body);
  // Balls are smaller, so they get a smaller glow.
  const reach = PACKET.glow * (packet.shape === 'ball' ? 0.66 : 1) * (packet.scale ?? 1);
  if (!packet.plain)
    sheet.airGlow(
      at,
      reach,
      isKey && !dark ? { colour: glow, opacity: 0.2 * whole } : glowPaint(context, glow, (dark ? 0.42 : 0.4) * whole),
    );
  if (packet.lost === undefined) return;
  const red = tone(context, 'fail');
  const radius = PACKET.impact * (0.45 + 0.55 * Math.min(1, packet.lost * 1.6));
  const impact = impactPoint(packet);
  sheet.glow(impact, 0.008, PACKET.impact * 1.7, glowPaint(context, red, (dark ? 0.28 : 0.5) * whole));
  const width = ribbonWidth(context, 0.045, 2.2);
  sheet.band(
    radius - width / 2,
    radius + width / 2,
    0,
    1,
    0.009,
    { colour: red, opacity: Math.min(1, whole * 1.6) },
    impact,
    40,
  );
}

/** Draws a tapered trail along the last part of the path. */
export function drawTrail(sheet: Sheet, context: RenderContext, packet: PacketMark, size: number): void {
  const end = travelled(packet.share);
  const start = Math.max(0, end - PACKET.trail);
  if (end - start < 0.01) return;
  const whole = packet.lost === undefined ? 1 : Math.max(0, 1 - packet.lost);
  const colour = tone(context, ROLES[packet.shape === 'key' ? 'key' : packet.role].line);
  const steps = 8;
  const points = Array.from({ length: steps + 1 }, (_, i) => packetPoint(packet, start + ((end - start) * i) / steps));
  for (let i = 0; i < steps; i += 1) {
    const a = points[i]!,
      b = points[i + 1]!;
    const length = Math.hypot(b.x - a.x, b.z - a.z) || 1;
    const nx = -(b.z - a.z) / length,
      nz = (b.x - a.x) / length;
    const [wa, wb] = [(size * 0.62 * i) / steps, (size * 0.62 * (i + 1)) / steps];
    sheet.quad(
      [
        { x: b.x + nx * wb, y: b.y, z: b.z + nz * wb },
        { x: b.x - nx * wb, y: b.y, z: b.z - nz * wb },
        { x: a.x - nx * wa, y: a.y, z: a.z - nz * wa },
        { x: a.x + nx * wa, y: a.y, z: a.z + nz * wa },
      ],
      { colour, opacity: 0.5 * whole * ((i + 1) / steps) },
      0.5 * whole * (i / steps),
    );
  }
}
