/**
 * Caches each diagram's last picture on the GPU, so that only changed regions are redrawn. All diagrams render into one
 * shared multisampled buffer, and the changed regions are copied from there.
 */

/** The cache size in pixels, at four bytes each. An evicted picture is fully redrawn the next time it is needed. */
const maxPixels = 12_000_000;
/** Buffer sizes are rounded up to a multiple of this, because allocating one takes tens of milliseconds. */
const grain = 256;

interface Buffer {
  readonly frame: WebGLFramebuffer;
  readonly parts: readonly WebGLRenderbuffer[];
  readonly width: number;
  readonly height: number;
}

/** A rectangle in buffer pixels, from the bottom left. */
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export class FramebufferCache {
  readonly #gl: WebGL2RenderingContext;
  readonly #samples: number;
  readonly #most: number;
  #drawn: Buffer | null = null;
  /** The multisample resolve target. Some drivers fail to resolve between buffers of different sizes. */
  #settled: Buffer | null = null;
  /** In LRU order, most recent last. */
  readonly #kept = new Map<object, Buffer>();

  constructor(gl: WebGL2RenderingContext, most = maxPixels) {
    this.#gl = gl;
    this.#most = most;
    this.#samples = Math.min(4, Number(gl.getParameter(gl.MAX_SAMPLES)));
  }

  #make(width: number, height: number, samples: number, depth: boolean): Buffer {
    const gl = this.#gl;
    const frame = gl.createFramebuffer();
    gl.bindFramebuffer(gl.FRAMEBUFFER, frame);
    const formats = [
      [gl.RGBA8, gl.COLOR_ATTACHMENT0],
      ...(depth ? [[gl.DEPTH_COMPONENT24, gl.DEPTH_ATTACHMENT] as const] : []),
    ] as const;
    const parts = formats.map(([format, place]) => {
      const part = gl.createRenderbuffer();
      gl.bindRenderbuffer(gl.RENDERBUFFER, part);
      gl.renderbufferStorageMultisample(gl.RENDERBUFFER, samples, format, width, height);
      gl.framebufferRenderbuffer(gl.FRAMEBUFFER, place, gl.RENDERBUFFER, part);
      return part;
    });
    if (gl.checkFramebufferStatus(gl.FRAMEBUFFER) !== gl.FRAMEBUFFER_COMPLETE)
      throw new Error(`no WebGL buffer of ${width} × ${height}`);
    return { frame, parts, width, height };
  }

  #free(buffer: Buffer | null | undefined): void {
    if (!buffer) return;
    this.#gl.deleteFramebuffer(buffer.frame);
    for (const part of buffer.parts) this.#gl.deleteRenderbuffer(part);
  }

  /** Whether the owner's picture is cached at this size. If not, allocates a buffer that must be fully redrawn. */
  has(owner: object, width: number, height: number): boolean {
    let buffer = this.#kept.get(owner);
    const isThere = buffer?.width === width && buffer.height === height;
    if (!isThere) {
      this.#free(buffer);
      buffer = this.#make(width, height, 0, false);
    }
    this.#kept.delete(owner);
    this.#kept.set(owner, buffer!);
    let px = 0;
    for (const [each, kept] of [...this.#kept].reverse()) {
      px += kept.width * kept.height;
      if (px > this.#most && each !== owner) this.drop(each);
    }
    return isThere;
  }

  drop(owner: object): void {
    this.#free(this.#kept.get(owner));
    this.#kept.delete(owner);
  }

  /** Binds the shared buffer for drawing, growing it if needed. */
  begin(width: number, height: number): void {
    const gl = this.#gl;
    const before = this.#drawn;
    if (!before || before.width < width || before.height < height) {
      this.#free(before);
      this.#free(this.#settled);
      const up = (size: number, least = 0): number => Math.max(least, Math.ceil(size / grain) * grain);
      const wide = up(width, before?.width);
      const high = up(height, before?.height);
      this.#settled = this.#make(wide, high, 0, false);
      this.#drawn = this.#make(wide, high, this.#samples, true);
    }
    gl.bindFramebuffer(gl.FRAMEBUFFER, this.#drawn!.frame);
    // Discard the old contents, which some GPUs would otherwise load.
    gl.invalidateFramebuffer(gl.FRAMEBUFFER, [gl.COLOR_ATTACHMENT0, gl.DEPTH_ATTACHMENT]);
  }

  /** Copies a region of the shared buffer into the owner's picture. */
  take(owner: object, area: Area): void {
    const drawn = this.#drawn!.frame;
    const settled = this.#settled!.frame;
    this.#copy(drawn, settled, area);
    this.#copy(settled, this.#kept.get(owner)!.frame, area);
    this.#gl.bindFramebuffer(this.#gl.FRAMEBUFFER, drawn);
  }

  /** Copies the owner's whole picture to the context's canvas. */
  show(owner: object): void {
    const { frame, width, height } = this.#kept.get(owner)!;
    this.#copy(frame, null, { x: 0, y: 0, width, height });
    this.#gl.bindFramebuffer(this.#gl.FRAMEBUFFER, null);
  }

  #copy(from: WebGLFramebuffer, to: WebGLFramebuffer | null, { x, y, width, height }: Area): void {
    const gl = this.#gl;
    const right = x + width;
    const top = y + height;
    gl.bindFramebuffer(gl.READ_FRAMEBUFFER, from);
    gl.bindFramebuffer(gl.DRAW_FRAMEBUFFER, to);
    gl.blitFramebuffer(x, y, right, top, x, y, right, top, gl.COLOR_BUFFER_BIT, gl.NEAREST);
  }

  dispose(): void {
    for (const owner of this.#kept.keys()) this.drop(owner);
    this.#free(this.#drawn);
    this.#free(this.#settled);
    this.#drawn = this.#settled = null;
  }
}
