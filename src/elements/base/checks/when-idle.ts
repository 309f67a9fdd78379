import { nextTask } from '../../../story/run/slices.ts';

/** Resolves when a diagram has rendered and the page has no more urgent work. Authoring checks wait for this. */
export async function whenIdle(host: { readonly ready: Promise<unknown> }): Promise<void> {
  await host.ready;
  await nextTask('background');
}
