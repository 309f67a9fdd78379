/** The interface for drawing marks in 2D. Each concept lists the kinds it uses, so a page loads no others. */
import type { Picture } from '../picture.ts';
import type { Pen } from './pen.ts';

/** Floor marks are painted by layer, lowest first. */
export const floorLayer = {
  islands: -2,
  areas: -1,
  walls: 0,
  paints: 1.5,
  links: 2,
  rings: 4,
  traces: 5,
  specks: 6,
  solids: 6.5,
} as const;

/** An upright object. These are painted back to front. */
export interface Standing {
  /** Depth. Overlays use the largest possible number. */
  readonly z: number;
  readonly draw: () => void;
}

/** Draw functions for one or more kinds of marks. */
export interface FlatMarks {
  /** The keys of `Picture` that these functions draw. */
  readonly kinds: readonly Exclude<keyof Picture, 'plate' | 'walls' | 'labels'>[];
  readonly floor?: readonly { readonly layer: number; readonly draw: (pen: Pen, picture: Picture) => void }[];
  readonly standing?: (pen: Pen, picture: Picture) => readonly Standing[];
}
