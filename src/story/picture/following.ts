/** What an element declares for the `follow` attribute. */
import type { LabelMark } from '../../scene/picture.ts';

/** The last response that a node received. */
export interface Answer {
  readonly node: string;
  readonly text: string;
  /** Shown if `text` does not fit. */
  readonly brief?: string;
  readonly outcome: 'ok' | 'warn' | 'fail' | 'text';
  /** The preferred side of the node. Defaults to `below`. */
  readonly side?: LabelMark['side'];
  /** The point that it describes, if that is an object apart from the node. */
  readonly at?: LabelMark['at'] | undefined;
}

/** What `follow` adds to the picture. */
export interface Following<At, Message = never, Layout = never> {
  /** A few words for a message in flight. Undefined keeps the label that the picture gave it. */
  readonly label?: (message: Message, moment: At, layout: Layout) => string | undefined;
  /** As `label`, for a packet that is not one of the network's messages, such as a hop of a traced request. */
  readonly packetLabel?: (id: string, moment: At, layout: Layout) => string | undefined;
  readonly answers?: (moment: At, layout: Layout) => readonly Answer[];
}
