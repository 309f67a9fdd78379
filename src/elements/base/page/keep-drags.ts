/**
 * Keeps a drag on a control from the page around it. A deck or a carousel skips drags on the sliders that it can see, but
 * outside a shadow root, it sees only the host element.
 *
 * A control takes a drag by stopping its `pointerdown` event, and the other events of that drag are then stopped here.
 * The release and the click still reach the page.
 */

/** The browser handles a drag on a slider, and the code that turns a 3D picture may load only during the drag. */
const alwaysDragged = 'input[type=range], .in-3d .nodes';
const followingEvents = ['mousedown', 'touchstart', 'pointermove', 'mousemove', 'touchmove'];

export function keepDrags(root: Node): void {
  let isKept = false;
  /** Slotted content is the author's. */
  const isOwn = ({ target }: Event): boolean => root.contains(target as Node);

  function stopIfKept(event: Event): void {
    // A mouse that only hovers is no longer dragging. Its release may have gone to another element.
    if ((event as MouseEvent).buttons === 0) isKept = false;
    if (isKept) event.stopPropagation();
  }

  /** No control has stopped this press. */
  function onPressBubbled(event: Event): void {
    isKept &&= (event.target as Element).closest(alwaysDragged) !== null;
    stopIfKept(event);
  }

  root.addEventListener('pointerdown', (event) => (isKept = isOwn(event)), true);
  root.addEventListener('pointerdown', onPressBubbled);
  for (const type of followingEvents) root.addEventListener(type, stopIfKept, { passive: true });
}
