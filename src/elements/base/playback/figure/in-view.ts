import { visibleRange } from '../../place/view.ts';

/** The share of a figure that must be in view, or of the window if that is smaller. */
const enough = 0.7;
const threshold = Array.from({ length: 21 }, (_, at) => at / 20);

/** Reports whether most of an element is in view. Returns a function that stops this. */
export function watchInView(element: Element, report: (isInView: boolean) => void): () => void {
  const observer = new IntersectionObserver(
    (entries) => {
      const { intersectionRect: seen, boundingClientRect: whole, isIntersecting } = entries.at(-1)!;
      if (!isIntersecting) return report(false);
      const { top, bottom } = visibleRange(element);
      // A frame can be taller than the screen that shows it.
      const room = Math.min(bottom - top, enough * screen.height);
      report(
        seen.height >= enough * Math.min(whole.height, window === parent ? bottom - top : room) &&
          seen.width >= enough * Math.min(whole.width, innerWidth, screen.width),
      );
    },
    { threshold },
  );
  observer.observe(element);
  return () => observer.disconnect();
}
