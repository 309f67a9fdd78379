import type { SettingValues } from '../../story/concept.ts';
import type { Wording } from '../../story/text/strings.ts';
import { loadWording, wordingOf } from '../../story/wording/load.ts';
import { loadPart } from './page/load-part.ts';
import { retryLater } from './page/retry-chance.ts';

/** Returns a function that gives a diagram's current wording. The usual words stay until its code has loaded. */
export function liveWording(
  concept: Parameters<typeof wordingOf>[0],
  current: () => SettingValues,
  changed: () => void,
): () => Wording | undefined {
  let values: SettingValues | undefined;
  let wording: Wording | undefined;
  let coming: Promise<unknown> | null = null;
  const again = (): void => {
    values = undefined;
    changed();
  };
  return () => {
    // Another request may have brought the code before this one is told.
    if (values === current()) return coming ? wordingOf(concept, values) : wording;
    values = current();
    coming = loadWording(values, loadPart);
    coming?.then(again, () => retryLater(again));
    return (wording = wordingOf(concept, values));
  };
}
