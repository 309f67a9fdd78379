/** What the frame has in place of the author's page: a theme and a height. */
import { emit } from './port.ts';

const root = document.documentElement;
const prefersDark = matchMedia('(prefers-color-scheme: dark)');
let chosen: 'light' | 'dark' | undefined;

/** `<ds-steps>` is always several windows tall, so it scrolls in a frame of this height, in px. */
const stepsHeight = 640;

/**
 * How often in a row a new height of the frame is answered with another. A figure may finish loading at that very
 * moment, but content that is sized in `vh` would grow without end.
 */
const maxReplies = 3;

export function setTheme(theme = chosen): void {
  chosen = theme;
  root.dataset['dsPreviewTheme'] = chosen ?? (prefersDark.matches ? 'dark' : 'light');
}

export function followSystemTheme(): void {
  prefersDark.addEventListener('change', () => setTheme());
  setTheme();
}

/** The height at which no figure has to shrink. */
function naturalHeight(): number {
  if (document.querySelector('ds-steps')) return stepsHeight;
  root.classList.add('natural');
  const { height } = document.body.getBoundingClientRect();
  root.classList.remove('natural');
  return Math.ceil(height);
}

/** Prepares the frame for readers, and starts to emit `height`. */
export function embed(): void {
  root.classList.add('embedded');
  const report = (): void => void (document.querySelector('main')!.hasChildNodes() && emit('height', naturalHeight()));
  let width = innerWidth;
  let height = innerHeight;
  let replies = 0;
  new ResizeObserver(() => {
    replies = innerHeight !== height && innerWidth === width ? replies + 1 : 0;
    if (replies <= maxReplies) report();
  }).observe(document.body);
  addEventListener('resize', () => setTimeout(() => ([width, height] = [innerWidth, innerHeight])));
  addEventListener('ds-ready', report, true);
}
