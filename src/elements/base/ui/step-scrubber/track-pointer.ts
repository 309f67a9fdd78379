/**
 * Turns presses on a track into scrubbing. A native range input jumps as soon as a finger lands on it, even if that finger
 * goes on to scroll the page. Here, a finger scrubs only with a tap or a horizontal drag.
 */

/** How far a finger must move sideways before it scrubs, in px. */
const leastDrag = 8;

interface Track {
  /** @param x - In px from the left of the viewport. */
  scrubAt(x: number): void;
  focus(): void;
}

export class TrackPointer implements EventListenerObject {
  readonly #track: Track;
  #press: PointerEvent | null = null;
  #isDragging = false;

  constructor(track: Track) {
    this.#track = track;
  }

  handleEvent(event: PointerEvent): void {
    switch (event.type) {
      case 'pointerdown':
        return this.#begin(event);
      case 'pointermove':
        return this.#move(event);
      case 'mousedown':
        // Otherwise, the browser would take the focus away again, and a drag would select text.
        event.preventDefault();
        return this.#track.focus();
      case 'click':
        // A touch that scrolls the page, or stops it from scrolling, has no click. A screen reader clicks the input itself.
        if (event.target === event.currentTarget) this.#track.scrubAt(event.clientX);
        return;
      default:
        this.#press = null;
    }
  }

  #begin(event: PointerEvent): void {
    if (!event.isPrimary || event.button !== 0) return;
    event.stopPropagation();
    this.#press = event;
    this.#isDragging = event.pointerType === 'mouse';
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#move(event);
  }

  #move({ pointerId, clientX, clientY, buttons }: PointerEvent): void {
    // The release goes elsewhere if the track is removed during a drag.
    if (buttons === 0) this.#press = null;
    const press = this.#press;
    if (press?.pointerId !== pointerId) return;
    this.#isDragging ||= Math.abs(clientX - press.clientX) > Math.max(leastDrag, Math.abs(clientY - press.clientY));
    if (this.#isDragging) this.#track.scrubAt(clientX);
  }
}
