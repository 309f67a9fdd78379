/** The boards that group things. */
import type { Floor } from './point.ts';

/** A board on the floor that means something, such as a region, a service or a queue. The scene fits it to what it holds. */
export interface PanelMark {
  readonly id: string;
  /** Written in its top left corner. */
  readonly name?: string | undefined;
  /** The ids of the nodes that it holds, with all of their things and their names. */
  readonly members?: readonly string[];
  /** Points that it reaches, for contents that belong to no member. */
  readonly around?: readonly Floor[];
  /** The height of the things that stand within `around`, which it reaches behind. */
  readonly holds?: number;
  /** What it stands for has failed, so its edge is red. */
  readonly isFailed?: boolean;
  /** Its shape means something, as that of a dial or a time axis does, so `around` is its outline. */
  readonly isShaped?: boolean;
}
