/** The contract between the stage and a concept's pan and zoom controls. */
import type { Extent } from '../../scene/focus.ts';
import type { Picture } from '../../scene/picture.ts';
import type { Frame, Pose } from '../../scene/view.ts';
import type { StringId } from '../../languages/words.ts';

/** `Box` is `HTMLElement` on a page. This layer only passes it on. */
export interface ViewportHost<Box = unknown> {
  readonly element: Box;
  readonly stage: Box;
  text(key: StringId): string;
  /** The height of the window, or of the pane that scrolls the diagram, in px. */
  windowHeight(): number;
  repaint(): void;
  toggleFullScreen(): void;
}

export interface ViewRequest {
  /** The reader's text size, as a factor. */
  readonly unit: number;
  /** What the caption, the selection or the latest event is about. If they do not all fit, the first is in view. */
  readonly subjects?: readonly string[] | undefined;
  /** Their area, if the author's `look` asks for a close-up. */
  readonly look?: Extent | undefined;
  readonly now: number;
  /** Jump instead of moving. */
  readonly cut: boolean;
}

/** Takes the place of the automatic camera. */
export interface Viewport {
  readonly moving: boolean;
  /** The picture does not fit, so its pan buttons are shown. */
  readonly isActive: boolean;
  /** Whether it is in a close-up, or still leaving one. */
  readonly crops: boolean;
  pose(picture: Picture, frame: Frame, request: ViewRequest): Pose;
  dispose(): void;
}
