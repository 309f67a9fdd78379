/**
 * A text that describes something in the plot, before and after it has found a place. Its fields say what that is:
 *
 *     some arrows                      messages
 *     some arrows, at their sender     messages, lane, isMoment
 *     an instant on a lifeline         lane, and in a figure isMoment
 *     a bar, band or wedge             lane, extent, and perhaps mayBeInside and namesStart
 *     anything else                    only its anchors, and perhaps fallbacks
 */
import type { Box } from '../../../scene/layout/nearness.ts';
import type { PlotPosition, Range } from '../geometry.ts';
import type { RecordedMessage } from '../recording.ts';

export interface Annotation {
  readonly text: string;
  /** Replaces the text in the summary. */
  readonly spoken?: string;
  /** Its colour, as a palette token. */
  readonly token: string;
  readonly timeUs: number;

  /** The points that it describes. It is placed near one of them. */
  readonly anchors: readonly PlotPosition[];
  /**
   * Alternative positions if there is no room near an anchor. A label that names its node is unambiguous on any
   * lifeline.
   */
  readonly fallbacks?: readonly PlotPosition[];
  /** The position of the lifeline or wall that it must be next to, because it does not name its node. */
  readonly lane?: number;
  /** The arrows that it describes. */
  readonly messages?: readonly RecordedMessage[];
  /** It names an instant on a figure's lifeline, which gets a dot. */
  readonly isMoment?: boolean;

  /** The ends of the bar, band or wedge on its lane that it names. */
  readonly extent?: Range;
  /** Whether it may stand inside that bar or band. */
  readonly mayBeInside?: boolean;
  /** It names the event that begins the band, so it must stand at that end. */
  readonly namesStart?: boolean;

  /** Like a map's key, it names a kind of symbol, so it is left out once another label has done that. */
  readonly isKey?: boolean;
  /** Placed after the labels of messages. A custom protocol may change a node's label at every event. */
  readonly isMinor?: boolean;
  /** It interrupts an arrow if there is no other room. */
  readonly isEssential?: boolean;
}

export interface PlacedLabel extends Annotation {
  readonly box: Box;
  /** It stands inside its bar or band. */
  readonly isInside?: boolean;
}
