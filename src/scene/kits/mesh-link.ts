/**
 * Links between proxies, with width proportional to traffic and a double line with padlocks for mutual TLS. Also draws
 * retry arcs.
 */
import type { Floor, PictureBuilder, Point, Role } from '../picture.ts';

export interface MeshLinkSpec {
  readonly id: string;
  readonly from: Floor;
  readonly to: Floor;
  readonly state: 'idle' | 'live' | 'blocked';
  readonly role: Role;
  /** Mutual TLS: two lines and two padlocks. */
  readonly mtls: boolean;
  /** Draws a single padlock, in the middle or before the label, to avoid crowding those of neighbouring links. */
  readonly narrow?: boolean;
  /** Share of the calls, 0–1. Sets the width and spacing of the lines. */
  readonly weight: number;
  /** A percentage or other text, shown in a pill near the middle. Empty for none. */
  readonly label: string;
  /** Messages per second of viewing time, for fast runs. */
  readonly flow?: number;
}

/** The gap at each end, to clear the proxy. */
const TRIM = 0.36;
/** The distance of the padlocks from the ends. */
const LOCK = 0.55;

/** Draws the link, its padlocks and its pill. */
export function meshLink(picture: PictureBuilder, spec: MeshLinkSpec): void {
  const { id, from, to, state, role, mtls, label } = spec;
  const weight = Math.max(0, Math.min(1, spec.weight));
  picture.link({
    id,
    from,
    to,
    state,
    role,
    trim: TRIM,
    weight: 0.7 + 1.3 * weight,
    ...(mtls ? { double: 0.1 + 0.1 * weight } : {}),
    ...(spec.flow ? { flow: spec.flow } : {}),
  });
  const length = Math.hypot(to.x - from.x, to.z - from.z) || 1;
  const along = (s: number): Floor => ({
    x: from.x + ((to.x - from.x) * s) / length,
    z: from.z + ((to.z - from.z) * s) / length,
  });
  if (mtls && spec.narrow) padlock(picture, `${id}/lock-a`, along(length * (label === '' ? 0.5 : 0.28)));
  else if (mtls && length > 2.2 * LOCK + 0.4) {
    padlock(picture, `${id}/lock-a`, along(LOCK));
    padlock(picture, `${id}/lock-b`, along(length - LOCK));
  }
  if (label !== '')
    picture.label({
      id: `${id}/label`,
      link: id,
      // Closer to the target, where the links from one caller have fanned out.
      at: { ...along(length * 0.62), y: 0.02 },
      text: label,
      role: 'text',
      priority: 26,
      // On a phone, a label above the link would hide the arc of a retry.
      side: spec.narrow ? 'centre' : 'above',
      ground: 'pill',
    });
}

/** The screen's up direction in world space, for icons that face the viewer. */
const UP = { y: Math.cos((32 * Math.PI) / 180), z: -Math.sin((32 * Math.PI) / 180) };

/** Draws a padlock that faces the viewer: body, shackle and keyhole. */
export function padlock(picture: PictureBuilder, id: string, at: Floor): void {
  // Move it towards the camera: the screen position is the same, but it is in front of any ball above it.
  const nearer = 0.9;
  const place = (x: number, up: number): Point => ({
    x: at.x + x,
    y: 0.05 + up * UP.y - nearer * UP.z,
    z: at.z + up * UP.z + nearer * UP.y,
  });
  const bow = [
    [-0.07, 0.16],
    [-0.07, 0.26],
    [-0.035, 0.325],
    [0.035, 0.325],
    [0.07, 0.26],
    [0.07, 0.16],
  ] as const;
  picture.paint({
    form: 'line',
    id: `${id}/bow`,
    tone: 'text',
    width: 0.036,
    over: true,
    points: bow.map(([x, up]) => place(x, up)),
  });
  const body = [
    [-0.11, 0],
    [0.11, 0],
    [0.125, 0.02],
    [0.125, 0.16],
    [0.11, 0.18],
    [-0.11, 0.18],
    [-0.125, 0.16],
    [-0.125, 0.02],
  ] as const;
  picture.paint({
    form: 'area',
    id: `${id}/body`,
    tone: 'text',
    over: true,
    points: body.map(([x, up]) => place(x, up)),
  });
  picture.paint({
    form: 'line',
    id: `${id}/hole`,
    tone: 'inlay',
    width: 0.04,
    over: true,
    points: [place(0, 0.11), place(0, 0.07)].map((p) => ({ ...p, y: p.y + 0.004 })),
  });
}

export interface RetryArcSpec {
  readonly id: string;
  /** The proxy whose call failed, and the caller that retries. */
  readonly from: Floor;
  readonly to: Floor;
  /** The pill text, such as `503 → retry`. Empty for none. */
  readonly label: string;
  readonly opacity?: number;
}

/** Dotted arc in the air, from the failed proxy back to its caller. */
export function retryArc(picture: PictureBuilder, { id, from, to, label, opacity = 1 }: RetryArcSpec): void {
  const height = 1.15;
  const at = (s: number): Point => ({
    x: from.x + (to.x - from.x) * s,
    z: from.z + (to.z - from.z) * s,
    y: 0.25 + height * 4 * s * (1 - s),
  });
  const points = Array.from({ length: 25 }, (_, i) => at(0.06 + (0.88 * i) / 24));
  picture.paint({ form: 'line', id, tone: 'leader', width: 0.085, dash: 'dots', over: true, opacity, points });
  if (label !== '')
    picture.label({
      id: `${id}/label`,
      at: at(0.5),
      text: label,
      role: 'text',
      priority: 24,
      side: 'above',
      ground: 'pill',
    });
}
