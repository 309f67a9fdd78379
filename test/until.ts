/** Waits for `count` animation frames. */
import { assert } from './assert.ts';

export async function frames(count = 2): Promise<void> {
  for (let i = 0; i < count; i++) await new Promise((resolve) => requestAnimationFrame(resolve));
}

/**
 * Polls a condition on every frame. The default limit is about a minute, because the server bundles on first request.
 */
export async function until(holds: () => boolean | Promise<boolean>, what: string, most = 3600): Promise<void> {
  for (let i = 0; i < most; i++) {
    const result = holds();
    if (result instanceof Promise ? await result : result) return;
    await frames(1);
  }
  assert.fail(`${what} did not come about`);
}
