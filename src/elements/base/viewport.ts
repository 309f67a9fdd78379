/** The contract between the stage and a concept's pan and zoom controls. */
import type { Picture } from '../../scene/picture.ts';
import type { Frame, Pose } from '../../scene/view.ts';

export interface ViewportHost {
  readonly element: HTMLElement;
  readonly stage: HTMLElement;
  text(key: string): string;
  repaint(): void;
  toggleFullScreen(): void;
}

/** Takes the place of the automatic camera. */
export interface Viewport {
  /**
   * @param unit - The reader's text size, as a factor.
   * @param subject - A node to keep in view.
   */
  pose(picture: Picture, frame: Frame, unit: number, subject: string | undefined): Pose;
  dispose(): void;
}
