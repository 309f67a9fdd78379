/** An object that is not a node: a body, or a plain bar or disc of any size. */
import type { BodyName } from '../bodies/body.ts';
import type { Role } from './role.ts';
import type { Tap } from './tap.ts';

/** A `body` is one of `bodies/`; add it with `PictureBuilder.prop`. The others are outlines seen from above. */
export type SolidShape = 'round' | 'block' | 'body';

/** The space that something will take up later in the story. */
export type Room = Pick<SolidMark, 'id' | 'node' | 'x' | 'y' | 'z' | 'width' | 'depth'> & { readonly height?: number };

export interface SolidMark {
  readonly id: string;
  readonly shape: SolidShape;
  readonly body?: BodyName;
  /** In 3D, the body has as few triangles as a small one, for scenes with dozens of them. */
  readonly coarse?: boolean;
  /** A quantity that the body shows, 0–1. Each body's description says which. */
  readonly amount?: number | undefined;
  /** How far the body has slumped and lost its colours, 0–1. */
  readonly down?: number;
  /** The body's clockwise rotation on screen, in radians. */
  readonly roll?: number;
  readonly x: number;
  readonly z: number;
  /** The height of its base. Defaults to 0. */
  readonly y?: number;
  /** Full extent along x. */
  readonly width: number;
  /** Full extent along z. Defaults to `width`. */
  readonly depth?: number;
  /** From base to top. Ignored for outlines. */
  readonly height: number;
  readonly role: Role;
  /**
   * A colour token that overrides the role's, e.g. `term-3`. `<tone>-body` and `<tone>-line` are used if they exist.
   */
  readonly tone?: string;
  /** Draws only the footprint of a plain solid. */
  readonly finish?: 'outline';
  /** 0–1, applied by blending with the colour of the ground. Defaults to 1. */
  readonly opacity?: number;

  /** Short text on its face. If it does not fit there, it goes on a tag. */
  readonly text?: string;
  /** The outline width in px. The default depends on the colour scheme. */
  readonly contour?: number;
  /** The colour token of its outline. Defaults to the role's. */
  readonly edge?: string;
  /** Whether a body casts a shadow. By default it does if it rests on the floor. */
  readonly shadow?: boolean;
  /** The model animates it, so it is not tweened and labels do not avoid it. */
  readonly moves?: boolean;
  /** Set by `PictureBuilder.room`: it takes up space while the picture is composed, and is then removed. */
  readonly isRoom?: boolean;
  /** The node that it belongs to. Clicking it selects that node, and the node's labels may stand beside it. */
  readonly node?: string;
  /** The entry that clicking it selects. */
  readonly entry?: string;
  /** What clicking it does, if it is neither part of a node nor an entry. */
  readonly tap?: Tap;
  /** Set only by the tweener: the previous colour token, the blend progress and the fade-in progress (both 0–1). */
  readonly tween?: { readonly from: string; readonly mix: number; readonly presence: number };
}
