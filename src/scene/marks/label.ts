/** Text in a scene. */
import type { Backing } from './backing.ts';
import type { Point } from './point.ts';
import type { Priority } from './priority.ts';
import type { Role } from './role.ts';
import type { Tap } from './tap.ts';

/** Text anchored to a point in the scene and laid out in screen space. */
export interface LabelMark {
  readonly id: string;
  readonly at: Point;
  readonly text: string;
  /** A shorter fallback, shown if `text` does not fit. */
  readonly brief?: string;
  readonly badge?: string;
  readonly role: Role;
  /** Decides which labels are dropped when there is no room for all. Names precede them. */
  readonly priority: Priority;
  readonly side: 'above' | 'below' | 'left' | 'right' | 'centre';
  /** A `pill` is in the text colour, and may leave the side `centre`. The others are in the colour of their role. A `disc` is a filled circle around a digit, or a capsule around more text. */
  readonly ground: 'pill' | 'plain' | 'rim' | 'disc';
  /** The node it describes. It is placed closer to that node than to any other. */
  readonly node?: string;
  /** The link it describes, with the same rule. */
  readonly link?: string;
  /** What clicking it does. By default, it selects its `node`. */
  readonly tap?: Tap;
  /** A line leads to this point, on a small thing that has others around it. */
  readonly pointsAt?: Point | undefined;
  /** Always placed at its anchor, even if that covers something. It starts there on the side `right`, and is centred otherwise. */
  readonly sure?: boolean;
  /** Its place in a list, in lines of text below its anchor. World units would not follow the size of the text. */
  readonly line?: number;
  /** Bold, and in the colour of its role. The strong `pill` with the highest priority becomes the callout. */
  readonly strong?: boolean;
  /** Uses a smaller font, for labels that are close together. */
  readonly small?: boolean;
  /**
   * The layout has reserved room for it, so it is never moved, shortened or dropped. It may have several lines, and
   * scales with the plate. `ground` is the colour token of a background that hides the lines under it.
   */
  readonly block?: {
    readonly size: number;
    readonly weight: number;
    readonly ground?: string | undefined;
    /** Overrides the colour token of the role. */
    readonly tone?: string | undefined;
    /** The face under a text in `ink`. */
    readonly on?: Backing;
    /** Its ground is a rounded plaque, with a margin as around a callout. */
    readonly isPadded?: boolean;
    /** It starts at its anchor, as in the first column of a table. */
    readonly starts?: boolean;
  };
  /** Labels in a group are shown together or not at all, because showing only some would be misleading. */
  readonly group?: string;
}

/** The look of a label that names a cause, and may become the picture's callout. */
export const causeLook = { priority: 'cause', side: 'above', ground: 'pill', strong: true } as const;
