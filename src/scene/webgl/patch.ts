/** The triangles of one mark: their screen bounds, and the difference between two versions. */
import type { Camera } from '../camera.ts';
import type { Box } from '../layout/boxes.ts';

/** Floats per vertex: the position. */
export const pointFloats = 3;
/**
 * Bytes per vertex: red, green, blue, opacity; u and v in a soft disc; the steepness of its edge; and a flag for covering or additive
 * blending.
 */
export const lookBytes = 8;

export interface Patch {
  readonly points: Float32Array;
  readonly looks: Uint8Array;
  readonly indices: Uint32Array;
}

export const emptyBox: Box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };

export const around = (a: Box, b: Box): Box => ({
  left: Math.min(a.left, b.left),
  top: Math.min(a.top, b.top),
  right: Math.max(a.right, b.right),
  bottom: Math.max(a.bottom, b.bottom),
});

export const touch = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Antialiasing extends this far beyond a shape, in px. */
const edge = 1;

/** The x, y and w rows of the view-projection matrix, cached for the last camera. */
const rows: { camera: Camera | null; of: readonly (readonly number[])[] } = { camera: null, of: [] };

function rowsOf(camera: Camera): typeof rows.of {
  if (rows.camera !== camera) {
    const { view, projection } = camera;
    rows.camera = camera;
    rows.of = [0, 1, 3].map((row) =>
      [0, 4, 8, 12].map((column) =>
        [0, 1, 2, 3].reduce((sum, i) => sum + projection[i * 4 + row]! * view[column + i]!, 0),
      ),
    );
  }
  return rows.of;
}

/** The screen bounding box of points, given as a flat array of x, y, z. */
export function boxOf(camera: Camera, points: ArrayLike<number>, more = 0): Box {
  const { frame } = camera;
  const [across, up, away] = rowsOf(camera) as [number[], number[], number[]];
  let left = Infinity;
  let top = Infinity;
  let right = -Infinity;
  let bottom = -Infinity;
  for (let at = 0; at < points.length; at += 3) {
    const x = points[at]!;
    const y = points[at + 1]!;
    const z = points[at + 2]!;
    const depth = away[0]! * x + away[1]! * y + away[2]! * z + away[3]!;
    const u = (across[0]! * x + across[1]! * y + across[2]! * z + across[3]!) / depth;
    const v = -(up[0]! * x + up[1]! * y + up[2]! * z + up[3]!) / depth;
    if (u < left) left = u;
    if (u > right) right = u;
    if (v < top) top = v;
    if (v > bottom) bottom = v;
  }
  const x = frame.width / 2;
  const y = frame.height / 2;
  const grow = edge + more;
  return {
    left: (left + 1) * x - grow,
    top: (top + 1) * y - grow,
    right: (right + 1) * x + grow,
    bottom: (bottom + 1) * y + grow,
  };
}

/** The number of indices per part. */
const partLength = 192;

/** Splits a patch into parts of 64 consecutive triangles, each with its screen bounding box. */
export function partsOf(camera: Camera, patch: Patch): readonly { readonly shape: Patch; readonly box: Box }[] {
  const { points, looks, indices } = patch;
  if (indices.length <= partLength) return [{ shape: patch, box: boxOf(camera, points) }];
  return Array.from({ length: Math.ceil(indices.length / partLength) }, (_, part) => {
    const own = indices.slice(part * partLength, (part + 1) * partLength);
    let first = own[0]!;
    let last = 0;
    for (let at = 0; at < own.length; at += 1) {
      first = Math.min(first, own[at]!);
      last = Math.max(last, own[at]! + 1);
    }
    for (let at = 0; at < own.length; at += 1) own[at]! -= first;
    const shape = {
      points: points.subarray(first * pointFloats, last * pointFloats),
      looks: looks.subarray(first * lookBytes, last * lookBytes),
      indices: own,
    };
    return { shape, box: boxOf(camera, shape.points) };
  });
}

/** The vertices of the triangles that differ between two versions, ignoring their common prefix and suffix. */
export function differing(before: Patch | null, after: Patch | null): ArrayLike<number> {
  if (!before || !after) return (before ?? after)?.points ?? [];
  const isSame = sameTriangle(before, after);
  const old = before.indices.length / 3;
  const now = after.indices.length / 3;
  const most = Math.min(old, now);
  let start = 0;
  while (start < most && isSame(start, start)) start += 1;
  let end = 0;
  while (end < most - start && isSame(old - 1 - end, now - 1 - end)) end += 1;
  const points: number[] = [];
  for (const [{ points: from, indices }, count] of [
    [before, old],
    [after, now],
  ] as const)
    for (let at = start * 3; at < (count - end) * 3; at += 1) {
      const vertex = indices[at]! * pointFloats;
      points.push(from[vertex]!, from[vertex + 1]!, from[vertex + 2]!);
    }
  return points;
}

/** Returns a function that compares a triangle of one patch with a triangle of the other. */
function sameTriangle(one: Patch, other: Patch): (a: number, b: number) => boolean {
  const oneLooks = new Uint32Array(one.looks.buffer);
  const otherLooks = new Uint32Array(other.looks.buffer);
  return (a, b) => {
    for (let corner = 0; corner < 3; corner += 1) {
      const v = one.indices[a * 3 + corner]!;
      const w = other.indices[b * 3 + corner]!;
      for (let i = 0; i < pointFloats; i += 1)
        if (one.points[v * pointFloats + i] !== other.points[w * pointFloats + i]) return false;
      if (oneLooks[v * 2] !== otherLooks[w * 2] || oneLooks[v * 2 + 1] !== otherLooks[w * 2 + 1]) return false;
    }
    return true;
  };
}
