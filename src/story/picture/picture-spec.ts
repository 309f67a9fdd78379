/** What an element declares for each value of its `picture` attribute. */
import type { PictureBuilder } from '../../scene/picture.ts';

/** The systems that a picture can show. */
export interface PictureLimit<At, Id extends string = string> {
  /** Depends on the state and the model's settings, never on `hide`, `follow` or the size of the stage. */
  readonly fits: (moment: At) => boolean;
  /** The id of a phrase that completes "It can only show …", such as "up to three servers". */
  readonly text: Id;
  /** The picture that takes its place beyond the limit. Defaults to `whole`. */
  readonly otherwise?: string;
}

export interface PictureSpec<At, Id extends string = string, Layout = unknown> {
  /** Returns its layout, which the concept's `drawLive` and `following` receive. */
  readonly draw: (moment: At, picture: PictureBuilder) => Layout;
  /** The layers and the ids of the nodes that are not part of it, in lower case. */
  readonly omits?: readonly string[];
  /** The camera frames what is drawn, instead of the whole plate. */
  readonly isCropped?: boolean;
  /** Labels each message and keeps the last answers, as `follow` does. */
  readonly follows?: boolean;
  readonly limit?: PictureLimit<At, Id>;
}

/** An element's pictures, by name. `whole` shows any system, so it has no limit. */
export interface Pictures<At, Id extends string = string, Layout = unknown> {
  readonly whole: PictureSpec<At, Id, Layout>;
  readonly [name: string]: PictureSpec<At, Id, Layout>;
}

/** Names the picture for markup that has none, but that sets `follow` or hides a layer or a node. */
export type ImpliedPicture<At> = (
  markup: { readonly hidden: ReadonlySet<string>; readonly follows: boolean },
  moment: At,
) => string;
