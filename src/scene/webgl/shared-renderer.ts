/**
 * A page's 3D renderer: one WebGL context for all diagrams, each of which has its own visible canvas.
 * It draws only on request, and only the regions that changed. The diagram's whole picture is then copied to a corner
 * of a shared buffer that never shrinks (resizing it per diagram costs tens of milliseconds), and from there to the
 * diagram's canvas, which its container clips.
 */
import { WebGLRenderer } from 'three';
import type { FrameClock, PainterClient, Renderer } from '../painter.ts';
import type { Shot } from '../view.ts';
import { areaOf, size } from './buffer-pixels.ts';
import { ErrorWatch } from './error-watch.ts';
import { FramebufferCache, type Area } from './framebuffer-cache.ts';
import { makeMaterials, makeSharedUniforms } from './materials.ts';
import { Quality, restingRatio } from './quality.ts';
import { WebglPainter } from './painter.ts';
import { SolidStore } from './solid-store.ts';

/** Statistics for tests and benchmarks. */
export interface RendererInfo {
  /** The number of contexts created so far. */
  readonly contexts: number;
  readonly painters: number;
  /** The number of frames transferred to canvases so far. */
  readonly frames: number;
  /** Draw calls and triangles of the last frame. */
  readonly draws: number;
  readonly triangles: number;
  readonly geometries: number;
  readonly textures: number;
  /** Of moving pictures. */
  readonly pixelRatio: number;
}

type Buffer = OffscreenCanvas | HTMLCanvasElement;

/** Buffer sizes are rounded up to a multiple of this, so that a slightly larger diagram does not reallocate. */
const grain = 256;
/** The delays before each attempt to create a new context, if the browser does not restore a lost one. */
const retriesMs = [1000, 5000, 30_000];
const restoreWithinMs = 3000;

export class SharedRenderer implements Renderer {
  readonly #surroundings = makeSharedUniforms();
  readonly materials = makeMaterials(this.#surroundings);
  readonly solids = new SolidStore();
  readonly #document: Document;
  #renderer: WebGLRenderer;
  #buffer: Buffer;
  #kept: FramebufferCache;
  #errors: ErrorWatch;
  #offscreen: boolean;
  readonly #clients = new Map<WebglPainter, PainterClient>();
  readonly #quality: Quality;
  readonly #acceptsSlow: () => boolean;
  #contexts = 0;
  #frames = 0;
  #width = 0;
  #height = 0;
  #lost = false;
  #retry = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Why no diagram can use 3D any more. */
  #failure: string | null = null;
  readonly #onLost = (event: Event): void => this.#contextLost(event);
  readonly #onRestored = (): void => this.#contextRestored();

  #screen: MediaQueryList | null = null;
  readonly #onScreen = (): void => {
    this.#watchScreen();
    this.#repaint();
  };

  /**
   * Throws if WebGL 2 is unavailable.
   *
   * @param acceptsSlow - Whether the reader wants 3D even if its frames are slow at the lowest quality.
   */
  constructor(document: Document, clock: FrameClock, acceptsSlow = (): boolean => false) {
    this.#acceptsSlow = acceptsSlow;
    this.#quality = new Quality(clock);
    this.#document = document;
    this.#offscreen = typeof OffscreenCanvas === 'function' && typeof ImageBitmapRenderingContext === 'function';
    [this.#buffer, this.#renderer] = this.#open();
    this.#kept = this.#keep();
    this.#errors = this.#watchErrors();
    this.#watchScreen();
  }

  /** Repaints when the pixel ratio changes, such as after a zoom or a move to another screen. */
  #watchScreen(): void {
    this.#screen = matchMedia(`(resolution: ${devicePixelRatio}dppx)`);
    this.#screen.addEventListener('change', this.#onScreen, { once: true });
  }

  #keep(): FramebufferCache {
    return new FramebufferCache(this.#renderer.getContext() as WebGL2RenderingContext);
  }

  #watchErrors(): ErrorWatch {
    return new ErrorWatch(this.#renderer.getContext() as WebGL2RenderingContext, () => {
      this.#kept.dispose();
      this.#repaint();
    });
  }

  #open(): [Buffer, WebGLRenderer] {
    const options = {
      alpha: true,
      // The picture is already antialiased when it reaches this canvas.
      antialias: false,
      depth: false,
      premultipliedAlpha: true,
      powerPreference: 'low-power',
      failIfMajorPerformanceCaveat: false,
    } as const;
    // Create the context before the renderer, which would log an error on failure.
    let buffer: Buffer | undefined;
    let context: WebGL2RenderingContext | null = null;
    if (this.#offscreen) {
      buffer = new OffscreenCanvas(grain, grain);
      context = buffer.getContext('webgl2', options) as WebGL2RenderingContext | null;
    }
    // The first context decides the buffer type, because a `bitmaprenderer` canvas cannot switch to 2D.
    if (!context && !(this.#offscreen && this.#contexts > 0)) {
      this.#offscreen = false;
      const canvas = this.#document.createElement('canvas');
      context = canvas.getContext('webgl2', options) as WebGL2RenderingContext | null;
      buffer = canvas;
    }
    if (!context || !buffer) throw new Error('no WebGL 2');
    const renderer = new WebGLRenderer({ canvas: buffer, context });
    renderer.debug.onShaderError = (gl, program) => {
      throw new Error(`a shader failed: ${gl.getProgramInfoLog(program)?.trim()}`);
    };
    renderer.autoClear = false;
    // Each mesh spans the whole picture, so sorting by depth is meaningless.
    renderer.setTransparentSort((a, b) => a.renderOrder - b.renderOrder || byName(a.object, b.object) || a.id - b.id);
    renderer.setClearColor(0x000000, 0);
    renderer.info.autoReset = false;
    renderer.setPixelRatio(1);
    buffer.addEventListener('webglcontextlost', this.#onLost);
    buffer.addEventListener('webglcontextrestored', this.#onRestored);
    this.#contexts += 1;
    this.#width = this.#height = 0;
    return [buffer, renderer];
  }

  /** Throws if this machine is faulty, or if the context is lost and a new one cannot be created. */
  createPainter(document: Document, client: PainterClient): WebglPainter {
    if (this.#failure !== null) throw new Error(this.#failure);
    // The retries may have stopped or failed, so try again for each new diagram.
    if (this.#lost) this.#reopen();
    const painter = new WebglPainter(this, document);
    this.#clients.set(painter, client);
    return painter;
  }

  release(painter: WebglPainter): void {
    this.#clients.delete(painter);
    this.#kept.drop(painter);
    if (this.#clients.size > 0) return;
    // Keep the context for the next diagram, since creating one is expensive.
    this.solids.dispose();
    clearTimeout(this.#timer);
  }

  get info(): RendererInfo {
    const { render, memory } = this.#renderer.info;
    return {
      contexts: this.#contexts,
      painters: this.#clients.size,
      frames: this.#frames,
      draws: render.calls,
      triangles: render.triangles,
      geometries: memory.geometries,
      textures: memory.textures,
      pixelRatio: this.#quality.ratio(),
    };
  }

  get isTooSlow(): boolean {
    return this.#quality.isTooSlow && !this.#acceptsSlow();
  }

  forgiveSlowness(): void {
    this.#quality.forgive();
  }

  /** Whether the context is currently lost. */
  get isLost(): boolean {
    return this.#lost;
  }

  /** Redraws a diagram's changed regions and transfers the frame to its canvas. False if it cannot. */
  draw(painter: WebglPainter, shot: Shot, canvas: HTMLCanvasElement): boolean {
    if (this.#lost || this.#failure !== null || shot.frame.width < 1 || shot.frame.height < 1) return false;
    // A diagram at rest costs nothing, so it stays in 3D while the others fall back.
    if (shot.isMoving && this.isTooSlow) {
      this.#clients.get(painter)?.lost('slow');
      return false;
    }
    const gl = this.#renderer.getContext();
    try {
      // A frame can arrive before the `webglcontextlost` event.
      if (!gl.isContextLost() && this.#draw(painter, shot, canvas)) return true;
    } catch (error) {
      if (!gl.isContextLost()) {
        // The diagrams share the context, which is now in an unknown state.
        this.#giveUp((this.#failure = error instanceof Error ? error.message : String(error)));
        this.#retire();
        return false;
      }
    }
    this.#lose();
    return false;
  }

  #draw(painter: WebglPainter, { frame, isMoving = false }: Shot, canvas: HTMLCanvasElement): boolean {
    this.#quality.recover();
    const ratio = isMoving ? this.#quality.ratio(frame.enlarged) : restingRatio(frame);
    const width = Math.max(1, Math.round(frame.width * ratio));
    const height = Math.max(1, Math.round(frame.height * ratio));
    const isKept = this.#kept.has(painter, width, height);
    const areas = painter.prepare(this.#surroundings, !isKept).map((region) => areaOf(region, ratio, width, height));
    if (areas.length === 0) return true;
    this.#fit(width, height);
    if (isKept) {
      this.#render(painter, areas, width, height);
      this.#errors.later();
    } else this.#errors.verify(() => this.#render(painter, areas, width, height));
    if (!this.#hand(canvas, width, height, ratio)) return false;
    this.#frames += 1;
    this.#retry = 0;
    if (isMoving) this.#quality.noteFrame();
    return true;
  }

  #render(painter: WebglPainter, areas: readonly Area[], width: number, height: number): void {
    const renderer = this.#renderer;
    renderer.info.reset();
    this.#kept.begin(width, height);
    renderer.setViewport(0, 0, width, height);
    renderer.setScissorTest(true);
    for (const [pass, area] of areas.entries()) {
      renderer.setScissor(area.x, area.y, area.width, area.height);
      renderer.clear();
      const { scene, eye } = painter.show(pass);
      renderer.render(scene, eye);
      this.#kept.take(painter, area);
    }
    renderer.setScissorTest(false);
    this.#kept.show(painter);
  }

  #fit(width: number, height: number): void {
    const wider = Math.max(this.#width, Math.ceil(width / grain) * grain);
    const higher = Math.max(this.#height, Math.ceil(height / grain) * grain);
    if (wider === this.#width && higher === this.#height) return;
    this.#width = wider;
    this.#height = higher;
    this.#renderer.setSize(wider, higher, false);
    // A browser that cannot allocate the size silently takes a smaller one.
    const { drawingBufferWidth, drawingBufferHeight } = this.#renderer.getContext();
    if (drawingBufferWidth < wider || drawingBufferHeight < higher)
      throw new Error(`no WebGL canvas of ${wider} × ${higher}`);
  }

  /** Returns false if there is no frame: after a context loss, browsers either throw or return an empty bitmap. */
  #hand(canvas: HTMLCanvasElement, width: number, height: number, ratio: number): boolean {
    if (this.#renderer.getContext().isContextLost()) return false;
    if (this.#offscreen) {
      const context = canvas.getContext('bitmaprenderer', { alpha: true });
      if (!context) throw new Error('no canvas');
      let bitmap: ImageBitmap;
      try {
        bitmap = (this.#buffer as OffscreenCanvas).transferToImageBitmap();
      } catch {
        return false;
      }
      size(canvas, this.#width / ratio, this.#height / ratio, (this.#height - height) / ratio);
      context.transferFromImageBitmap(bitmap);
      return true;
    }
    if (canvas.width !== width || canvas.height !== height) {
      canvas.width = width;
      canvas.height = height;
    }
    size(canvas, width / ratio, height / ratio, 0);
    const context = canvas.getContext('2d');
    if (!context) throw new Error('no canvas');
    context.clearRect(0, 0, width, height);
    context.drawImage(this.#buffer, 0, this.#height - height, width, height, 0, 0, width, height);
    return true;
  }

  #giveUp(reason: string): void {
    for (const client of [...this.#clients.values()]) client.lost(reason);
  }

  #contextLost(event: Event): void {
    // The browser only restores the context if the default is prevented.
    event.preventDefault();
    this.#lose();
  }

  /** Diagrams show a fallback until the context is restored. */
  #lose(): void {
    if (this.#lost) return;
    this.#lost = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#tryAgain(), restoreWithinMs);
    this.#repaint();
  }

  #repaint(): void {
    for (const client of this.#clients.values()) client.repaint();
  }

  #contextRestored(): void {
    clearTimeout(this.#timer);
    this.#lost = false;
    // Older versions of three.js, such as 0.160, go back to opaque black with a restored context.
    this.#renderer.setClearColor(0x000000, 0);
    this.#width = this.#height = 0;
    this.#kept = this.#keep();
    this.#repaint();
  }

  /** The browser did not restore the context. Tries a new one after 1, 5 and 30 s, then falls back to 2D. */
  #tryAgain(): void {
    const wait = retriesMs[this.#retry];
    this.#retry += 1;
    if (wait === undefined) {
      this.#giveUp('context-lost');
      return;
    }
    this.#timer = setTimeout(() => {
      try {
        this.#reopen();
      } catch {
        this.#tryAgain();
      }
    }, wait);
  }

  /** Switches to a new context. If none can be created, throws and keeps the old one. */
  #reopen(): void {
    const [buffer, renderer] = this.#open();
    this.#retire();
    this.#buffer = buffer;
    this.#renderer = renderer;
    this.#errors = this.#watchErrors();
    this.#contextRestored();
  }

  #retire(): void {
    this.#errors.dispose();
    this.#buffer.removeEventListener('webglcontextlost', this.#onLost);
    this.#buffer.removeEventListener('webglcontextrestored', this.#onRestored);
    this.#renderer.dispose();
    const context = this.#renderer.getContext();
    // Free its memory now, instead of waiting for garbage collection.
    if (!context.isContextLost()) context.getExtension('WEBGL_lose_context')?.loseContext();
  }

  /** Releases the context. Nothing can be drawn afterwards. */
  dispose(): void {
    this.#retire();
    for (const material of Object.values(this.materials)) material.dispose();
    clearTimeout(this.#timer);
    this.#screen?.removeEventListener('change', this.#onScreen);
  }

  /** For tests: the extension that simulates losing and restoring the context. */
  get loser(): WEBGL_lose_context | null {
    return this.#renderer.getContext().getExtension('WEBGL_lose_context');
  }
}

function byName({ name: a }: { readonly name: string }, { name: b }: { readonly name: string }): number {
  return a === b ? 0 : a < b ? -1 : 1;
}
