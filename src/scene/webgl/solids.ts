/** The geometries of plain solids, built from the same outlines as the 2D view. */
import type { BufferGeometry } from 'three';
import type { Floor } from '../picture.ts';
import { namedForm } from '../solid-shapes.ts';
import { Geometry, SHELL } from './geometry.ts';

/** Outward normals of an outline that runs clockwise seen from above. */
function outwards(outline: readonly Floor[]): Floor[] {
  const count = outline.length;
  return outline.map((_, i) => {
    const a = outline[(i + count - 1) % count]!;
    const b = outline[(i + 1) % count]!;
    const length = Math.hypot(b.x - a.x, b.z - a.z) || 1;
    return { x: (b.z - a.z) / length, z: -(b.x - a.x) / length };
  });
}

/**
 * A prism with a bevel. Its base is at y = 0, and its top face at the instance's height.
 * @param inner - The outline inset by the bevel, point for point.
 */
function prism(outline: readonly Floor[], inner: readonly Floor[], bevel: number): BufferGeometry {
  const made = new Geometry();
  const normals = outwards(outline);
  const ring = (points: readonly Floor[], y: number, up: number, top: number): number[] =>
    points.map(({ x, z }, i) =>
      made.vertex([x, y, z], [normals[i]!.x * (1 - Math.abs(up)), up, normals[i]!.z * (1 - Math.abs(up))], top),
    );
  const lid = ring(inner, 0, 1, 1);
  made.skin([ring(outline, 0, 0, 0), ring(outline, -bevel, 0, 1), lid]);
  made.cap(lid);
  made.tint = SHELL;
  const shell = ring(outline, -bevel / 2, 0.3, 1);
  made.skin([ring(outline, 0, -0.3, 0), shell]);
  made.cap(shell);
  return made.done();
}

/** The geometry of a solid mark, of depth 1. */
export function plain(name: string): BufferGeometry {
  const { outline, inner, bevel } = namedForm(name);
  return prism(outline, inner, bevel);
}
