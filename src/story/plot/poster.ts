/** A chart or sequence diagram as a still picture. */
import type { StripMark } from '../figure/marks.ts';
import type { Span } from '../figure/span.ts';
import type { StepReadout } from '../markup/reading-plan.ts';
import type { Translate } from '../text/strings.ts';
import type { Drawing } from './shapes.ts';
import type { Story } from '../story.ts';

/** The figure that a chart or sequence diagram is inside. Its story has an end. */
export interface Enclosing extends Span {
  readonly readouts: readonly StepReadout[];
  readonly marks: readonly StripMark[];
}

export interface PosterRequest {
  /** One for each id in `for`. */
  readonly stories: readonly Story[];
  readonly attributes: ReadonlyMap<string, string>;
  readonly width: number;
  readonly nowMs: number;
  /** The author chose no moment, so a script marks no step. */
  readonly isTimeless?: boolean;
  readonly figure?: Enclosing | undefined;
  readonly text: Translate;
}

export interface Poster {
  readonly drawing: Drawing;
  readonly summary: string;
}
