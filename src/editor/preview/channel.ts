/** Loads the preview page in a sandboxed frame, and calls its commands. */
import type { Commands } from './frame/commands.ts';
import { greeting } from './messages.ts';
import type { Call, PreviewEvents, Reply } from './messages.ts';

export interface FrameOptions {
  /** The URL of `preview.html`. By default it is next to this page. */
  readonly src?: string;
  /** Lets a test look into the frame. So does `data-inspect` on a same-origin frame that holds this page. */
  readonly isInspected?: boolean;
  readonly allowsFullScreen?: boolean;
}

/** How long a frame that has loaded may take to answer, in ms. It stays silent if its script is missing. */
const answerMs = 30_000;
const silence = 'The preview could not be loaded. Check the network, and reload the page.';

/** A frame with an opaque origin gets modules only from a host that allows every origin. */
async function needsOwnOrigin(src: URL): Promise<boolean> {
  if (origin === 'null') return false;
  const response = await fetch(new URL('editor/frame.js', src), { method: 'HEAD' }).catch(() => undefined);
  return response?.ok === true && response.headers.get('Access-Control-Allow-Origin') !== '*';
}

export class Channel {
  readonly frame = document.createElement('iframe');
  readonly #port: Promise<MessagePort>;
  readonly #events = new EventTarget();
  readonly #waiting = new Map<number, { resolve(value: never): void; reject(error: Error): void }>();
  #calls = 0;

  constructor(host: HTMLElement, options: FrameOptions) {
    this.#port = this.#open(host, options);
  }

  /** Runs a command of `frame/commands.ts`. Rejects with the message of an error that it throws. */
  async call<Name extends keyof Commands>(
    name: Name,
    ...args: Parameters<Commands[Name]>
  ): Promise<Awaited<ReturnType<Commands[Name]>>> {
    const port = await this.#port;
    const id = ++this.#calls;
    port.postMessage({ id, name, args } satisfies Call);
    return new Promise<never>((resolve, reject) => this.#waiting.set(id, { resolve, reject }));
  }

  /** Returns a function that stops listening. */
  on<Name extends keyof PreviewEvents>(name: Name, listener: (detail: PreviewEvents[Name]) => void): () => void {
    const handle = (event: Event): void => listener((event as CustomEvent<PreviewEvents[Name]>).detail);
    this.#events.addEventListener(name, handle);
    return () => this.#events.removeEventListener(name, handle);
  }

  async #open(host: HTMLElement, options: FrameOptions): Promise<MessagePort> {
    const { src = 'preview.html', isInspected = frameElement?.hasAttribute('data-inspect') } = options;
    const { frame } = this;
    const url = new URL(src, location.href);
    frame.sandbox.add('allow-scripts');
    if (isInspected || (await needsOwnOrigin(url))) frame.sandbox.add('allow-same-origin');
    // A same-origin frame would be allowed it by default.
    Object.assign(frame, options.allowsFullScreen ? { allowFullscreen: true } : { allow: "fullscreen 'none'" });
    frame.src = url.href;
    host.prepend(frame);
    await new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));

    const { port1, port2 } = new MessageChannel();
    // An opaque origin has no name to address.
    frame.contentWindow!.postMessage(greeting, '*', [port2]);
    await new Promise((resolve, reject) => {
      port1.onmessage = resolve;
      setTimeout(reject, answerMs, new Error(silence));
    });
    port1.onmessage = ({ data }: MessageEvent<Reply>) => this.#receive(data);
    return port1;
  }

  #receive(reply: Reply): void {
    if ('event' in reply)
      return void this.#events.dispatchEvent(new CustomEvent(reply.event, { detail: reply.detail }));
    const caller = this.#waiting.get(reply.id);
    this.#waiting.delete(reply.id);
    if ('error' in reply) caller?.reject(new Error(reply.error));
    else caller?.resolve(reply.value as never);
  }
}
