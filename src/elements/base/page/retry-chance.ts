/**
 * Calls back whenever a download that has failed may succeed: when the network returns, and when the reader returns to
 * the page, because WebKit cancels the downloads of a page that is left.
 */
export function onRetryChance(retry: () => void, until: AbortController, view: Window | null = window): void {
  view?.addEventListener('online', retry, until);
  view?.addEventListener('pageshow', ({ persisted }) => persisted && retry(), until);
}

/** Calls back at the next such chance only. */
export function retryLater(retry: () => unknown): void {
  const over = new AbortController();
  onRetryChance(() => {
    over.abort();
    retry();
  }, over);
}
