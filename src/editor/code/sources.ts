/** Asks the models in a worker of their own, so that a long check does not hold up completion. */
import { Checker, startWorker } from '../check/checker.ts';
import type { FigureReport } from '../check/report.ts';
import { loadManifest } from '../manifest.ts';
import type { Sources } from './offer.ts';

let latest: { text: string; figures: Promise<readonly FigureReport[]> } | undefined;
let answer: ((figures: readonly FigureReport[]) => void) | undefined;

const reader = new Checker(
  ({ figures, state }) => {
    if (state === 'failed') latest = undefined;
    answer?.(figures);
  },
  { start: () => startWorker('vocabulary') },
);

/** The text stays the same while one attribute is typed, so the worker is asked once for it. */
function figuresIn(text: string): Promise<readonly FigureReport[]> {
  if (latest?.text !== text) {
    answer?.([]);
    latest = { text, figures: new Promise((resolve) => (answer = resolve)) };
    reader.check(text);
  }
  return latest.figures;
}

export const loadSources = async (): Promise<Sources> => ({ manifest: await loadManifest(), figuresIn });
