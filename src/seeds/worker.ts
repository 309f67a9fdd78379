/**
 * The worker in each `cdn/seeds/<name>.js`. It receives one `Order`, reports progress a few times per second, and
 * then reports the result. The caller terminates it.
 */
import type { Concept } from '../story/concept.ts';
import { seeds } from './search.ts';
import type { Found, Wish } from './search.ts';
import type { Child } from '../story/markup/element.ts';
import { loadSettler } from '../story/figure/settle.ts';
import type { Settler } from '../story/figure/settle.ts';
import { storyOf } from '../story/search/story-of.ts';

export interface Order {
  /** As written on the element. */
  readonly attributes: readonly (readonly [name: string, value: string])[];
  /** Timed children. */
  readonly children: readonly Child[];
  readonly wish: Wish;
  readonly from: number;
  readonly to: number;
}

export interface Report {
  /** The last seed tried. */
  readonly tried: number;
  /** Absent while the search is running. Null if no seed up to `to` matches. */
  readonly found?: Found | null;
}

const everyMs = 100;

/** Yields a report for each seed. The last one has the result. */
function* search(concept: Concept<object, unknown>, order: Order, settler?: Settler): Generator<Report> {
  for (const { tried, found } of seeds(
    concept,
    new Map(order.attributes),
    order.wish,
    order.from,
    order.children,
    settler,
  )) {
    const isLast = found !== null || tried >= order.to;
    yield { tried, ...(isLast && { found }) };
    if (isLast) return;
  }
}

/**
 * Handles search requests for a concept in this worker. Also returns the search function, for pages that cannot use
 * workers.
 */
export function serve(concept: Concept<object, unknown>): (order: Order) => Promise<Generator<Report>> {
  const start = async (order: Order) =>
    search(
      concept,
      order,
      storyOf(concept, new Map(order.attributes), order.children, true).recipe.waits
        ? await loadSettler(concept)
        : undefined,
    );
  if (typeof document === 'undefined')
    addEventListener('message', ({ data }: MessageEvent<Order>) => {
      // Unlike an error, a rejection would not reach the page.
      start(data)
        .then((reports) => {
          let lastReportMs = performance.now();
          for (const report of reports) {
            if (report.found === undefined && performance.now() - lastReportMs < everyMs) continue;
            lastReportMs = performance.now();
            postMessage(report);
          }
        })
        .catch(reportError);
    });
  return start;
}
