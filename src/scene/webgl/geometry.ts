/** Collects the triangles of a body. */
import { BufferAttribute, BufferGeometry } from 'three';
import { unit } from '../bodies/parts.ts';
import type { Vector } from '../bodies/parts.ts';
import { fillConvex } from './sheet.ts';

/** Values of the `tint` attribute. See `materials.ts`. */
export const OWN: readonly number[] = [0, 0, 0, 1];
export const SHELL: readonly number[] = [0, 0, 0, 3];

export class Geometry {
  /** Applies to the vertices that are added next. */
  tint = OWN;
  readonly #points: Vector[] = [];
  readonly #normals: Vector[] = [];
  readonly #tops: number[] = [];
  readonly #tints: number[] = [];
  readonly #indices: number[] = [];

  /** @param top - 1 for a vertex that rises with the instance's height. */
  vertex(point: Vector, normal: Vector, top = 0): number {
    this.#normals.push(unit(normal));
    this.#tops.push(top);
    this.#tints.push(...this.tint);
    return this.#points.push(point) - 1;
  }

  /** The corners may be in either order: the triangle faces the way that their normals point. */
  triangle(a: number, b: number, c: number): void {
    const from = (to: number, axis: number): number =>
      this.#points[to]![axis]! - this.#points[a]![axis]! + (axis === 1 ? this.#tops[to]! - this.#tops[a]! : 0);
    let facing = 0;
    for (let axis = 0; axis < 3; axis++) {
      const u = (axis + 1) % 3;
      const v = (axis + 2) % 3;
      const normal = this.#normals[a]![axis]! + this.#normals[b]![axis]! + this.#normals[c]![axis]!;
      facing += normal * (from(b, u) * from(c, v) - from(b, v) * from(c, u));
    }
    if (facing > 1e-12) this.#indices.push(a, b, c);
    else if (facing < -1e-12) this.#indices.push(a, c, b);
  }

  /** Joins each closed ring of vertices to the next. */
  skin(rings: readonly (readonly number[])[]): void {
    for (const [n, upper] of rings.slice(1).entries()) {
      const lower = rings[n]!;
      for (const [i, corner] of upper.entries()) {
        this.triangle(lower.at(i - 1)!, lower[i]!, corner);
        this.triangle(lower.at(i - 1)!, corner, upper.at(i - 1)!);
      }
    }
  }

  /** Fills a convex ring. */
  cap(ring: readonly number[]): void {
    fillConvex(ring.length - 1, (a, b, c) => this.triangle(ring[a]!, ring[b]!, ring[c]!));
  }

  /** Fills a ring that is star-shaped about its first vertex. */
  fan(ring: readonly number[]): void {
    for (let i = 2; i < ring.length; i++) this.triangle(ring[0]!, ring[i - 1]!, ring[i]!);
  }

  done(): BufferGeometry {
    const geometry = new BufferGeometry();
    const set = (name: string, values: readonly number[], size: number): unknown =>
      geometry.setAttribute(name, new BufferAttribute(new Float32Array(values), size));
    set('position', this.#points.flat(), 3);
    set('normal', this.#normals.flat(), 3);
    set('top', this.#tops, 1);
    set('tint', this.#tints, 4);
    return geometry.setIndex(this.#indices);
  }
}
