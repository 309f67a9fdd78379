/** The extent of a scene. */
import type { Floor } from './point.ts';

/** The tabletop that everything stands on. Each picture has one, and the camera fits it into the frame. */
export interface Plate {
  readonly shape: 'rectangle' | 'round';
  /** Full extent along x (round: the diameter). */
  readonly width: number;
  /** Full extent along z (round: equal to `width`). */
  readonly depth: number;
  /** Corner radius of a rectangle. */
  readonly radius: number;
  /** Px per world unit, for a picture laid out in px. Such a plate uses the camera in `chart-view.ts`. */
  readonly scale?: number;
  /** The camera's angle above the floor in degrees, for a scene that needs a steeper view than the default. */
  readonly elevation?: number;
  /** The height that must stay in view above the back edge, in world units. Defaults to 0.9. */
  readonly headroom?: number;
  /** Set if the plate was cropped to its contents: the position of its centre on the full plate. */
  readonly crop?: Floor;
  /** Shows a decorative dot grid. */
  readonly dots: boolean;
  /** Hides the plate, for scenes that draw their own ground. The camera still fits it. */
  readonly hidden?: boolean;
  /** Bands printed on a round plate, given by their radii: a recessed lane or a disc. */
  readonly bands?: readonly { readonly inner: number; readonly outer: number; readonly tone: 'lane' | 'plate' }[];
}
