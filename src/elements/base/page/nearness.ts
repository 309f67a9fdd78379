/**
 * Reports whether elements are within a margin of the viewport. The browser checks every observed element in every
 * frame, so the contents of a `<ds-steps>` are observed only while it is near. The build copies this module into the
 * loader, so it must import nothing.
 */

type Report = (isWithin: boolean) => void;

interface Target {
  readonly reports: Set<Report>;
  isWithin?: boolean;
}

/** Includes every other margin. */
export const widestMargin = '150%';

function observerFor(rootMargin: string) {
  const targets = new WeakMap<Element, Target>();
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        const known = targets.get(target);
        if (!known) continue;
        known.isWithin = isIntersecting;
        for (const report of known.reports)
          try {
            report(isIntersecting);
          } catch (error) {
            // The other elements must still get their reports.
            reportError(error);
          }
      }
    },
    { rootMargin },
  );
  return { observer, targets };
}

const observers: Record<string, ReturnType<typeof observerFor>> = {};

function observe(element: Element, margin: string, report: Report): () => void {
  const { observer, targets } = (observers[margin] ??= observerFor(margin));
  const target = targets.get(element) ?? { reports: new Set() };
  targets.set(element, target);
  target.reports.add(report);
  observer.observe(element);
  // The observer reports only changes of an element that it already has.
  if (target.isWithin !== undefined) queueMicrotask(() => target.reports.has(report) && report(target.isWithin!));
  return () => {
    if (!target.reports.delete(report) || target.reports.size > 0) return;
    targets.delete(element);
    observer.unobserve(element);
  };
}

/**
 * Calls back soon with the current state, and then with each change. Returns a function that stops this.
 *
 * @param margin - As an observer's `rootMargin`.
 */
export function watchWithin(element: Element, margin: string, report: Report): () => void {
  const steps = element.parentElement?.closest('ds-steps');
  if (!steps) return observe(element, margin, report);
  let stop: (() => void) | undefined;
  let isNear = false;
  const follow = (): void => {
    // A diagram in full screen is in view wherever its text is.
    if (isNear || steps.contains(steps.ownerDocument.fullscreenElement)) stop ??= observe(element, margin, report);
    else {
      stop?.();
      stop = undefined;
      report(false);
    }
  };
  const stopSteps = observe(steps, widestMargin, (isWithin) => {
    isNear = isWithin;
    follow();
  });
  steps.addEventListener('fullscreenchange', follow);
  return () => {
    stopSteps();
    steps.removeEventListener('fullscreenchange', follow);
    stop?.();
  };
}
