/** Computes where a packet is and how it is turned: in flight, and while it falls or bounces after it was lost. */
import { ELEVATION } from './camera.ts';
import type { Floor, PacketMark, Point } from './picture.ts';
import { onCircle, trimmedLine } from './shapes.ts';

/** The height at which a packet leaves its sender, in world units. */
const LEAVES = 0.7;
/** The height at which a packet reaches its receiver. */
const LANDS = 0.45;
/** The height at which a packet lies on the ground. */
const LIES = 0.25;
/** The height of a packet that rides on its link. */
const RIDES = 0.33;
/** It is this far in front of the link, so that the camera shows it on the line instead of above it. */
const AHEAD = RIDES / Math.tan((ELEVATION * Math.PI) / 180);
/** How high an arc rises for each unit of its length. */
const RISE = 0.13;
/** The most that an arc rises. Any higher, and it would seem to leave its link. */
const MOST_RISE = 0.55;
/** How far below the ground a packet has fallen into a crack when it is gone. */
const CRACK = 1.1;
/** How far a packet bounces back from a fault line, and how high. */
const BOUNCE = { back: 1.1, up: 0.55 };
/** Trimmed off each end of the path, so that a packet leaves from the edge of a body rather than its centre. */
const TRIM = 0.5;

/** The final fraction of the path, over which a packet slows down. */
const EASE = 0.12;

const mix = (from: number, to: number, share: number): number => from + (to - from) * share;

/** The point at `share` of the arc between two places. A longer hop goes higher. */
export function hopPoint(from: Floor, to: Floor, share: number): Point {
  const rise = Math.min(MOST_RISE, RISE * Math.hypot(to.x - from.x, to.z - from.z));
  return {
    x: mix(from.x, to.x, share),
    z: mix(from.z, to.z, share),
    y: mix(LEAVES, LANDS, share) + rise * 4 * share * (1 - share),
  };
}

function pointAt({ path, rides }: PacketMark, share: number): Point {
  if (path.kind === 'arc') return { ...onCircle(path.radius, mix(path.from, path.to, share)), y: LIES };
  const length = Math.hypot(path.to.x - path.from.x, path.to.z - path.from.z);
  const way = trimmedLine(path.from, path.to, Math.min(TRIM, length / 5)) ?? path;
  const at = hopPoint(way.from, way.to, share);
  return rides ? { x: at.x, y: RIDES, z: at.z + AHEAD } : at;
}

/** Where a lost packet was stopped. */
export const impactPoint = (packet: PacketMark): Point => pointAt(packet, travelled(packet.share));

/** One hop from the fault line back towards the sender. It lands before it fades, and never as far back as the sender. */
function bouncePoint(from: Floor, impact: Point, lost: number): Point {
  const share = Math.min(1, lost / 0.6);
  const distance = Math.hypot(impact.x - from.x, impact.z - from.z);
  const back = share * Math.min(0.5, BOUNCE.back / distance);
  return {
    x: mix(impact.x, from.x, back),
    z: mix(impact.z, from.z, back),
    y: mix(impact.y, LIES, share) + BOUNCE.up * 4 * share * (1 - share),
  };
}

/** Where a packet is now, or where it passes at `share` of its path. */
export function packetPoint(packet: PacketMark, share?: number): Point {
  if (share !== undefined) return pointAt(packet, share);
  const { path, lost, falls } = packet;
  const at = impactPoint(packet);
  if (!lost) return at;
  if (packet.bounces && path.kind === 'line')
    return bouncePoint({ ...path.from, z: path.from.z + (packet.rides ? AHEAD : 0) }, at, lost);
  if (!falls || path.kind === 'arc') return { ...at, y: mix(at.y, LIES, Math.min(1, 2.5 * lost) ** 2) };
  // The wall crosses the whole path at `share`. The flight is trimmed and eased, so it ends slightly off that line.
  const wall = hopPoint(path.from, path.to, packet.share);
  const drift = Math.min(1, 3 * lost);
  return { x: mix(at.x, wall.x, drift), z: mix(at.z, wall.z, drift), y: mix(at.y, -CRACK, lost ** 1.3) };
}

/** The z by which the 2D view orders a packet. A body that hides a line also hides what rides on it. */
export const packetDepth = (packet: PacketMark): number => packetPoint(packet).z - (packet.rides ? AHEAD : 0);

/** How far a packet is turned, in radians clockwise on screen. It leans along its arc, and tumbles once it is lost. */
export function packetRoll({ path, share, lost = 0, falls, rides }: PacketMark): number {
  if (path.kind === 'arc') return 0;
  const across = path.to.x - path.from.x;
  const deep = path.to.z - path.from.z;
  const lean = rides ? 0 : (0.3 * (2 * share - 1) * across) / (Math.hypot(across, deep) || 1);
  return lean + (across < 0 ? -1 : 1) * (falls ? 2.2 * lost : 0.4 * Math.min(1, 2.5 * lost));
}

/** Constant speed, easing out over the last part of the path. */
export function travelled(share: number): number {
  const start = 1 - EASE;
  if (share <= start) return share / (1 - EASE / 2);
  const speed = 1 / (1 - EASE / 2);
  const late = (share - start) / EASE;
  return start * speed + speed * EASE * (late - (late * late) / 2);
}
