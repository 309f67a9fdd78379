import type { Shot } from './view.ts';

/**
 * Renders shots. `paint` is called only when something has changed and the element is on screen; nothing runs between
 * calls.
 */
export interface Painter {
  readonly view: '3d' | '2d';
  /** The element it draws into. The host positions and sizes it with CSS. */
  readonly surface: HTMLElement | SVGElement;
  /** Returns false if it cannot paint right now, so that the caller can show a fallback. */
  paint(shot: Shot): boolean;
  /** Does part of the work of painting a shot in advance. Returns true when there is no more to do. */
  warmUp?(shot: Shot, hasTime: () => boolean): boolean;
  /** Releases its resources. The host removes the surface. */
  dispose(): void;
}

/** Callbacks from a 3D painter to its diagram. */
export interface PainterClient {
  /** The context is permanently lost or too slow, so the diagram should switch to 2D. */
  lost(reason: string): void;
  /** The context was lost or restored, or the pixel ratio changed. */
  repaint(): void;
}

/** The page's frame loop, as the 3D renderer sees it. */
export interface FrameClock {
  /** The number of the current frame. Display frames that the loop skips do not count. */
  readonly frame: number;
  /** What the frame before cost, in ms, without any wait for its turn. Null if the loop rested in between. */
  readonly lastFrameMs: number | null;
  /** The time, in ms. */
  now(): number;
}

/** A page's 3D renderer, as its diagrams see it. */
export interface Renderer {
  /** Whether 3D is suspended for moving pictures, because its frames were slow. This ends after a pause, without notice. */
  readonly isTooSlow: boolean;
  /** Ends that pause at once, unless this has been tried before in vain. */
  forgiveSlowness(): void;
  /** Throws with a reason if it cannot draw on this machine. */
  createPainter(document: Document, client: PainterClient): Painter;
}
