/** Decides when to retry a failed load, e.g. after a lost connection or a stale file that imports a deleted one. */
import { onRetryChance } from '../elements/base/page/retry-chance.ts';

/** Number of timed retries, after 1, 4, 16 and 64 s. Later retries need a trigger. */
const timed = 4;

/**
 * Resolves when the network or the reader returns, page visibility changes, the callback passed to `offer` is called, or
 * the backoff expires.
 */
export async function waitForRetry(tries: number, offer: (now: () => void) => void): Promise<void> {
  const over = new AbortController();
  await new Promise((now: (event?: unknown) => void) => {
    offer(now);
    onRetryChance(now, over);
    document.addEventListener('visibilitychange', now, over);
    if (tries < timed) setTimeout(now, 1000 * 4 ** tries);
  });
  over.abort();
}
