/** A chart or sequence diagram as a still picture. */
import type { Translate } from '../text/strings.ts';
import type { Drawing } from './shapes.ts';
import type { Story } from '../story.ts';

export interface PosterRequest {
  /** One for each id in `for`. */
  readonly stories: readonly Story[];
  readonly attributes: ReadonlyMap<string, string>;
  readonly width: number;
  readonly nowMs: number;
  /** The author chose no moment, so a script marks no step. */
  readonly isTimeless?: boolean;
  readonly text: Translate;
}

export interface Poster {
  readonly drawing: Drawing;
  readonly summary: string;
}
