/** The frame's end of the channel. */
import { greeting } from '../messages.ts';
import type { Call, PreviewEvents, Reply } from '../messages.ts';

let port: MessagePort | undefined;

const send = (reply: Reply): void => port?.postMessage(reply);

/** Sends an event to the listeners of `Preview.on()`. */
export const emit = <Name extends keyof PreviewEvents>(event: Name, detail: PreviewEvents[Name]): void =>
  send({ event, detail });

/** Answers the calls of the page that holds this frame. */
export function serve(commands: { readonly [name: string]: (...args: never[]) => unknown }): void {
  async function answer({ data: { id, name, args } }: MessageEvent<Call>): Promise<void> {
    try {
      send({ id, value: await commands[name]!(...(args as never[])) });
    } catch (error) {
      send({ id, error: error instanceof Error ? error.message : String(error) });
    }
  }
  addEventListener('message', (event) => {
    // Another site may show a text here only in a sandbox, where this page has none of our origin's rights.
    const isAllowed = event.source === parent && parent !== window && [location.origin, origin].includes(event.origin);
    if (port || !isAllowed || event.data !== greeting) return;
    port = event.ports[0]!;
    port.onmessage = answer;
    port.postMessage(greeting);
  });
}
