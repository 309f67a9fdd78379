/**
 * WebGL reports most failures only when asked, and asking waits for the GPU. So this asks in frames that allocate a
 * picture, which are slow anyway. Errors persist until they are read, so for other frames it asks now and then, between
 * frames.
 */

const intervalMs = 2000;

export class ErrorWatch {
  readonly #gl: WebGL2RenderingContext;
  readonly #onDoubt: () => void;
  #isOutOfMemory = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param onDoubt - Should draw again with `verify`, since an error may be harmless, as after a restored context. */
  constructor(gl: WebGL2RenderingContext, onDoubt: () => void) {
    this.#gl = gl;
    this.#onDoubt = onDoubt;
  }

  /** Throws if drawing causes an error, or if memory has run out before. */
  verify(draw: () => void): void {
    this.#takeError();
    draw();
    const error = this.#takeError();
    if (this.#isOutOfMemory) throw new Error('WebGL is out of memory');
    if (error) throw new Error(`WebGL error ${error}`);
  }

  /** Call this after a frame that was not verified. */
  later(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      if (this.#takeError()) this.#onDoubt();
    }, intervalMs);
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  /** Clears the errors, of which there is at most one of each kind, and returns the last. 0 if there was none. */
  #takeError(): number {
    const gl = this.#gl;
    let last = 0;
    for (let error = gl.getError(); error && error !== last; error = gl.getError()) {
      this.#isOutOfMemory ||= error === gl.OUT_OF_MEMORY;
      last = error;
    }
    return gl.isContextLost() ? 0 : last;
  }
}
