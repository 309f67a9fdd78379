/** Instanced rendering: one draw call for all bodies of a shape, with their outlines. */
import {
  DynamicDrawUsage,
  InstancedBufferGeometry,
  InstancedInterleavedBuffer,
  InterleavedBufferAttribute,
  Mesh,
} from 'three';
import type { BufferGeometry } from 'three';
import { channels } from '../palette.ts';
import type { Point } from '../picture.ts';
import type { Materials } from './materials.ts';

export interface Instance {
  readonly at: Point;
  /** Scale along x and z. */
  readonly width: number;
  readonly depth?: number;
  /** Vertical scale of the shape's own geometry (bevels, balls). */
  readonly tall?: number;
  /** The height of the top above the base. */
  readonly height?: number;

  /** Clockwise rotation on screen about the middle of `height`, in radians. */
  readonly roll?: number;
  readonly colour: string;
  readonly line: string;
  /** Outline width in CSS px; 0 for none. */
  readonly contour: number;
  readonly opacity?: number;
}

const stride = 16;

export class InstanceBatch {
  readonly body: Mesh;
  readonly #geometry = new InstancedBufferGeometry();
  #buffer = new InstancedInterleavedBuffer(new Float32Array(stride * 8), stride);
  /** The instances currently in the buffer. */
  #members: readonly Instance[] = [];
  readonly #materials: Materials;

  constructor(shape: BufferGeometry, materials: Materials) {
    this.#materials = materials;
    for (const name of ['position', 'normal', 'top', 'tint'])
      this.#geometry.setAttribute(name, shape.getAttribute(name));
    this.#geometry.setIndex(shape.getIndex());
    this.#bind();
    this.body = new Mesh(this.#geometry, materials.solid);
    this.body.frustumCulled = false;
    this.body.renderOrder = 3;
  }

  #bind(): void {
    this.#buffer.setUsage(DynamicDrawUsage);
    for (const [at, name] of ['place', 'size', 'base', 'line'].entries())
      this.#geometry.setAttribute(name, new InterleavedBufferAttribute(this.#buffer, 4, at * 4));
  }

  /** Uploads the instances of all passes to the GPU. */
  fill(members: Instance[]): void {
    // Sort back to front, so that translucent bodies blend correctly.
    members.sort((a, b) => a.at.z - b.at.z);
    const before = this.#members;
    if (members.length === before.length && members.every((member, n) => member === before[n])) return;
    this.#members = members;
    if (members.length * stride > this.#buffer.array.length) {
      this.#geometry.dispose();
      this.#buffer = new InstancedInterleavedBuffer(new Float32Array(stride * members.length * 2), stride);
      this.#bind();
    }
    const array = this.#buffer.array as Float32Array;
    members.forEach((member, n) => write(array, n * stride, member));
    this.#buffer.needsUpdate = true;
    this.#geometry.instanceCount = members.length;
    const { fading, solid } = this.#materials;
    this.body.material = members.some(({ opacity = 1 }) => opacity < 1) ? fading : solid;
  }

  show(isSeen: boolean): void {
    this.body.visible = isSeen;
  }

  dispose(): void {
    this.#geometry.dispose();
  }
}

function write(
  array: Float32Array,
  at: number,
  {
    at: place,
    width,
    depth = width,
    tall = 1,
    height = 0,

    roll = 0,
    colour,
    line,
    contour,
    opacity = 1,
  }: Instance,
): void {
  const [r, g, b] = channels(colour);
  const [lr, lg, lb] = channels(line);
  array.set(
    [
      place.x,
      place.y,
      place.z,
      roll,
      width,
      depth,
      tall,
      height,
      r / 255,
      g / 255,
      b / 255,
      opacity,
      lr / 255,
      lg / 255,
      lb / 255,
      contour,
    ],
    at,
  );
}
