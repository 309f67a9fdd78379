/** The result of both the small layout and the graph layout. */
import type { AreaPaint, Floor, IslandMark, LabelMark, Plate } from '../../../scene/picture.ts';
import type { Form } from './footprints.ts';
import type { QueueSpot } from './queue.ts';

export interface Place extends Floor {
  readonly form: Form;
  /** Set if a route leaves through the space below it. */
  readonly nameSide?: 'above';
  /** Where its requests wait. */
  readonly queue: QueueSpot;
}

/** The fixed marks of a graph layout. */
export interface Cards {
  /** The parts that have neither a card nor a body. */
  readonly entrances: ReadonlySet<string>;
  /** The cards of the outer zones. */
  readonly islands: readonly IslandMark[];
  /** Inner zones, then a pad for each part. */
  readonly areas: readonly AreaPaint[];
  /** Each zone, with the links that cross its border. */
  readonly zones: readonly (Pick<IslandMark, 'id' | 'outline'> & { readonly links: readonly number[] })[];
  /** The distance in px from a point to the nearest pad, text or arrowhead. */
  readonly roomAt: (point: Floor) => number;
  /** Whether several links pass near a point. */
  readonly isShared: (point: Floor) => boolean;
  /** Names, further label lines, zone titles and link labels. */
  readonly labels: readonly LabelMark[];
  /** The ids of the links whose label has a place. */
  readonly labelled: ReadonlySet<string>;
  /** For each part, an empty label if its card has room for a live value. */
  readonly badges: readonly (LabelMark | undefined)[];
}

export interface Layout {
  readonly plate: Plate;
  /** Callers are at the top, so queues are beside the routes. */
  readonly isDown: boolean;
  /** Each part is a single body, without worker slots. */
  readonly isCrowded: boolean;
  /** It runs from left to right even on a phone, with room for flows and their numbers. */
  readonly isShort?: true;
  /** Indexed by part. */
  readonly places: readonly Place[];
  /** Indexed by link. Links that are drawn as one arrow share the same array. */
  readonly routes: readonly (readonly Floor[])[];
  readonly cards?: Cards;
}
