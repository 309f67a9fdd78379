/** Pan and zoom by pointer, wheel and keyboard. The plain wheel and a vertical swipe always scroll the page. */
import type { Spot } from '../../../scene/marks/point.ts';

/** The view that gestures and buttons control. */
export interface MovableView {
  readonly isActive: boolean;
  readonly range: Spot;
  panBy(x: number, y: number): void;
  zoomBy(factor: number, around?: Spot): void;
  reveal(id: string): void;
}

/** Pointer movement below this many px counts as a click. */
const SLOP = 6;
const PAN_STEP = 120;
const ZOOM_STEP = 1.25;

/** What the buttons and keys do. */
export const commands = {
  left: (view: MovableView) => view.panBy(PAN_STEP, 0),
  right: (view: MovableView) => view.panBy(-PAN_STEP, 0),
  up: (view: MovableView) => view.panBy(0, PAN_STEP),
  down: (view: MovableView) => view.panBy(0, -PAN_STEP),
  out: (view: MovableView) => view.zoomBy(1 / ZOOM_STEP),
  in: (view: MovableView) => view.zoomBy(ZOOM_STEP),
  // Zooming out stops at the whole picture.
  all: (view: MovableView) => view.zoomBy(0),
};

type Events = HTMLElementEventMap;
type Keys = Readonly<Record<string, keyof typeof commands>>;
const zoomKeys: Keys = { '+': 'in', '=': 'in', '-': 'out' };
const panKeys: Keys = { ArrowLeft: 'left', ArrowRight: 'right', ArrowUp: 'up', ArrowDown: 'down' };

const distance = (a: Spot, b: Spot): number => Math.hypot(a.x - b.x, a.y - b.y);

/** Listens in the capture phase, so that a drag that pans does not also turn the view. Shift is left to the cut line. */
export function listenForGestures(stage: HTMLElement, view: MovableView, signal: AbortSignal): void {
  const pointers = new Map<number, Spot>();
  let isDragging = false;
  const options = { signal, capture: true, passive: false };
  const on = <Type extends keyof Events>(type: Type, listener: (event: Events[Type]) => void): void =>
    stage.addEventListener(type, (event) => view.isActive && listener(event), options);
  const isOnPicture = ({ target }: Event): boolean => (target as Element).closest('.nodes:not(.cutting)') !== null;
  const spotOf = ({ clientX, clientY }: MouseEvent): Spot => {
    const { left, top, width } = stage.getBoundingClientRect();
    const scale = stage.offsetWidth / width;
    return { x: (clientX - left) * scale, y: (clientY - top) * scale };
  };

  on('pointerdown', (event) => {
    if (event.isPrimary) {
      pointers.clear();
      isDragging = false;
    }
    if (event.button !== 0 || event.shiftKey || !isOnPicture(event)) return;
    pointers.set(event.pointerId, spotOf(event));
    event.stopPropagation();
  });
  on('pointermove', (event) => {
    const from = pointers.get(event.pointerId);
    if (!from || event.buttons === 0) return;
    event.stopPropagation();
    const to = spotOf(event);
    if (!isDragging && distance(from, to) < SLOP) return;
    if (event.isTrusted) stage.setPointerCapture(event.pointerId);
    isDragging = true;
    const other = [...pointers.values()].find((spot) => spot !== from);
    pointers.set(event.pointerId, to);
    if (other)
      view.zoomBy(distance(to, other) / Math.max(1, distance(from, other)), {
        x: (from.x + other.x) / 2,
        y: (from.y + other.y) / 2,
      });
    view.panBy((to.x - from.x) / pointers.size, (to.y - from.y) / pointers.size);
  });
  for (const type of ['pointerup', 'pointercancel'] as const) on(type, ({ pointerId }) => pointers.delete(pointerId));
  on('click', (event) => isDragging && event.detail > 0 && event.stopPropagation());
  on('wheel', (event) => {
    const { deltaX, deltaY } = event;
    if (!isOnPicture(event)) return;
    if (event.ctrlKey || event.metaKey)
      view.zoomBy(ZOOM_STEP ** Math.max(-1, Math.min(1, -deltaY / 25)), spotOf(event));
    else if (Math.abs(deltaX) > Math.abs(deltaY) && view.range.x > 0) view.panBy(-deltaX, 0);
    else return;
    event.preventDefault();
  });
  on('keydown', (event) => {
    const command = zoomKeys[event.key] ?? (event.shiftKey ? panKeys[event.key] : undefined);
    if (!command || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    commands[command](view);
  });
  function reveal({ type, target }: Event): void {
    const node = target as HTMLElement;
    if (type === 'focusin' && !node.matches('.node:focus-visible')) return;
    view.reveal(node.dataset['id'] ?? '');
    // The stage may be taller than the window.
    if (type === 'focusin' && view.range.y === 0) node.scrollIntoView({ block: 'nearest' });
  }
  for (const type of ['reveal', 'focusin']) stage.addEventListener(type, reveal, { signal });
}
