/** Draws a ring's arcs as one mesh, which is rebuilt only when the arcs, colours or zoom change. */
import { BufferAttribute, BufferGeometry, Mesh } from 'three';
import type { RawShaderMaterial } from 'three';
import { inkOnRun, runColours, runsOf, sameArcs } from '../arcs.ts';
import type { Run } from '../arcs.ts';
import { channels } from '../palette.ts';
import type { ArcMark, RingMark } from '../picture.ts';
import { RING, tokenSpan, circle, onCircle } from '../shapes.ts';
import type { Sheet } from './sheet.ts';
import { tone } from './render-context.ts';
import type { RenderContext } from './render-context.ts';

/** The mesh is not instanced but shares the bodies' shader, so its per-instance attributes are supplied per vertex. */
const constants: readonly (readonly [string, number])[] = [
  ['place', 4],
  ['size', 4],
];

export class RingMesh {
  readonly mesh: Mesh<BufferGeometry, RawShaderMaterial>;
  #built: { readonly arcs: readonly ArcMark[]; readonly colours: unknown; readonly scale: number } | null = null;
  #runs: readonly Run[] = [];

  constructor(material: RawShaderMaterial) {
    this.mesh = new Mesh(new BufferGeometry(), material);
    this.mesh.visible = false;
    this.mesh.frustumCulled = false;
    this.mesh.renderOrder = 3;
  }

  dispose(): void {
    this.mesh.geometry.dispose();
  }

  /** Updates the mesh. Returns whether its appearance changed. */
  show(ring: RingMark | undefined, context: RenderContext): boolean {
    const wasSeen = this.mesh.visible;
    this.mesh.visible = ring !== undefined && ring.arcs.length > 0;
    if (!ring) return wasSeen;
    const { camera, colours } = context;
    const known = this.#built;
    if (known && sameArcs(known.arcs, ring.arcs) && known.colours === colours && known.scale === camera.scale)
      return this.mesh.visible !== wasSeen;
    this.#built = { arcs: ring.arcs, colours, scale: camera.scale };
    this.#runs = runsOf(ring.arcs, 2 * Math.PI * ring.outer * camera.scale);
    this.#build(ring, context);
    return true;
  }

  #build(ring: RingMark, context: RenderContext): void {
    const positions: number[] = [];
    const normals: number[] = [];
    const bases: number[] = [];
    const lines: number[] = [];
    const indices: number[] = [];
    const turnPx = 2 * Math.PI * ring.outer * context.camera.scale;
    const bevel = Math.min(RING.bevel, ring.height / 3);
    for (const run of this.#runs) {
      const { base, line } = coloursOf(context, run);
      const length = (run.to - run.from) * turnPx;
      const steps = length < 8 ? 1 : Math.max(2, Math.ceil((run.to - run.from) * 110));
      // The cross-section: outer base, outer shoulder, top, inner shoulder, inner base.
      const profile = [
        [ring.outer, 0, 1, 0],
        [ring.outer, ring.height - bevel, 1, 0],
        [ring.outer, ring.height - bevel, 0.7, 0.7],
        [ring.outer - bevel, ring.height, 0.3, 0.95],
        [ring.outer - bevel, ring.height, 0, 1],
        [ring.inner + bevel, ring.height, 0, 1],
        [ring.inner + bevel, ring.height, -0.3, 0.95],
        [ring.inner, ring.height - bevel, -0.7, 0.7],
        [ring.inner, ring.height - bevel, -1, 0],
        [ring.inner, 0, -1, 0],
      ] as const;
      const first = positions.length / 3;
      for (let i = 0; i <= steps; i += 1) {
        const angle = 2 * Math.PI * (run.from + ((run.to - run.from) * i) / steps);
        const sine = Math.sin(angle);
        const cosine = Math.cos(angle);
        for (const [radius, y, out, up] of profile) {
          positions.push(radius * sine, y, -radius * cosine);
          normals.push(out * sine, up, -out * cosine);
          bases.push(...base, 1);
          lines.push(...line, 0);
        }
      }
      const width = profile.length;
      for (let i = 0; i < steps; i += 1) {
        for (let k = 0; k + 1 < width; k += 1) {
          if (profile[k]![0] === profile[k + 1]![0] && profile[k]![1] === profile[k + 1]![1]) continue;
          const a = first + i * width + k;
          const b = a + 1;
          const c = a + width;
          const d = c + 1;
          indices.push(a, b, c, c, b, d);
        }
      }
      for (const [end, sign] of length < 3
        ? []
        : ([
            [0, -1],
            [steps, 1],
          ] as const)) {
        const angle = 2 * Math.PI * (run.from + ((run.to - run.from) * end) / steps);
        const face = positions.length / 3;
        for (const [radius, y] of [
          [ring.outer, 0],
          [ring.outer, ring.height - bevel],
          [ring.outer - bevel, ring.height],
          [ring.inner + bevel, ring.height],
          [ring.inner, ring.height - bevel],
          [ring.inner, 0],
        ] as const) {
          positions.push(radius * Math.sin(angle), y, -radius * Math.cos(angle));
          normals.push(sign * Math.cos(angle), 0, sign * Math.sin(angle));
          bases.push(...base.map((channel) => channel * 0.72), 1);
          lines.push(...line, 0);
        }
        for (let k = 1; k < 5; k += 1)
          indices.push(...(sign < 0 ? [face, face + k + 1, face + k] : [face, face + k, face + k + 1]));
      }
    }
    this.#upload(positions, normals, bases, lines, indices);
  }

  #upload(positions: number[], normals: number[], bases: number[], lines: number[], indices: number[]): void {
    const { geometry } = this.mesh;
    geometry.dispose();
    const count = positions.length / 3;
    const set = (name: string, values: number[] | Float32Array, size: number): void => {
      geometry.setAttribute(name, new BufferAttribute(new Float32Array(values), size));
    };
    set('position', positions, 3);
    set('normal', normals, 3);
    set('base', bases, 4);
    set('line', lines, 4);
    set('top', new Float32Array(count), 1);
    for (const [name, size] of constants)
      set(
        name,
        new Float32Array(count * size).map((_, i) => (name === 'size' && i % 4 < 3 ? 1 : 0)),
        size,
      );
    geometry.setIndex(new BufferAttribute(new Uint32Array(indices), 1));
  }

  /** Draws token dots and patterns on the top faces. */
  drawTops(ring: RingMark, sheet: Sheet, context: RenderContext): void {
    const turnPx = 2 * Math.PI * ring.outer * context.camera.scale;
    const middle = (ring.inner + ring.outer) / 2;
    const y = ring.height + 0.008;
    for (const run of this.#runs) {
      const span = run.to - run.from;
      const length = span * turnPx;
      if (run.pattern !== 'plain' && length >= 10) drawPattern(sheet, context, ring, run, length, y);
      if (!ring.tokens || !run.token || length < 5) continue;
      const room = tokenSpan(ring, span);
      const ink = { colour: tone(context, inkOnRun(context, run)), opacity: 0.85 };
      sheet.polygon(circle(room * Math.PI * middle * 0.72, 14), y, ink, onCircle(middle, run.to - room / 2));
    }
  }
}

function coloursOf(
  context: RenderContext,
  run: Run,
): { readonly base: readonly number[]; readonly line: readonly number[] } {
  const { base, line } = runColours(context, run);
  const shares = (colour: string): number[] => channels(colour).map((channel) => channel / 255);
  return { base: shares(base), line: shares(line) };
}

function drawPattern(sheet: Sheet, context: RenderContext, ring: RingMark, run: Run, length: number, y: number): void {
  const count = Math.max(1, Math.floor(length / 7));
  const ink = tone(context, inkOnRun(context, run));
  for (let i = 0; i < count; i += 1) {
    const turn = run.from + ((run.to - run.from) * (i + 0.5)) / count;
    if (run.pattern === 'stripes')
      sheet.ribbon(
        [onCircle(ring.inner + 0.03, turn), onCircle(ring.outer - 0.03, turn)],
        y,
        1.3 / context.camera.scale,
        { colour: ink, opacity: 0.4 },
      );
    else
      for (const share of [0.2, 0.5, 0.8])
        sheet.polygon(
          circle(0.022, 6),
          y,
          { colour: ink, opacity: 0.5 },
          onCircle(ring.inner + (ring.outer - ring.inner) * share, turn),
        );
  }
}
