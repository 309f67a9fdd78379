/** What a page and its preview frame send over their channel. Every value must survive structured cloning. */
import type { ReadyDetail, View } from '../../elements/base/events.ts';

/** The frame's events, by name. A file that emits another one adds it with `declare module`. */
export interface PreviewEvents {
  /** The author has used the figure with this index. */
  select: number;
  /** The author has double-clicked the node with this id. */
  rename: string;
  /** The height that the content needs, in CSS px. */
  height: number;
  /** The reader has chosen this view with a figure's own button. */
  view: View;
  /** A figure that may be shown in 3D has been drawn, or has changed its view. */
  ready: ReadyDetail;
}

export interface Call {
  readonly id: number;
  readonly name: string;
  readonly args: readonly unknown[];
}

export type Reply =
  | { readonly id: number; readonly value: unknown }
  | { readonly id: number; readonly error: string }
  | { readonly event: string; readonly detail: unknown };

/** The only message that goes to the frame's window. It carries the channel's port. */
export const greeting = 'ds-preview';
