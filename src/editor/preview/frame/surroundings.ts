/** What the frame has in place of the author's page: a theme, the reader's choice of view, and a height. */
import type { ReadyDetail, View } from '../../../elements/base/events.ts';
import { chooseView, chosenView } from '../../../elements/base/page/view-choice.ts';
import { emit } from './port.ts';

const root = document.documentElement;
const prefersDark = matchMedia('(prefers-color-scheme: dark)');
let chosen: 'light' | 'dark' | null = null;

/** `<ds-steps>` is always several windows tall, so it scrolls in a frame of this height, in px. */
const stepsHeight = 640;

/**
 * How often in a row a new height of the frame is answered with another. A figure may finish loading at that very
 * moment, but content that is sized in `vh` would grow without end.
 */
const maxReplies = 3;

/** With null, the frame follows the system. */
export function setTheme(theme = chosen): void {
  chosen = theme;
  root.dataset['dsPreviewTheme'] = chosen ?? (prefersDark.matches ? 'dark' : 'light');
}

export function followSystemTheme(): void {
  prefersDark.addEventListener('change', () => setTheme());
  setTheme();
}

/** The page only passes a choice on, so the frame does not report it back. */
let isPassedOn = false;

export function setView(view: View): void {
  if (view === chosenView(document)) return;
  isPassedOn = true;
  chooseView(document, view);
  isPassedOn = false;
}

/** Starts to emit `view` and `ready`. */
export function reportView(): void {
  addEventListener('ds-view', () => isPassedOn || emit('view', chosenView(document)!));
  addEventListener('ds-ready', (event) => {
    if (Reflect.get(event.target!, 'view') !== '2d') emit('ready', (event as CustomEvent<ReadyDetail>).detail);
  });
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
