/** The inputs for drawing a system. */
import type { LinkConfig, NodeConfig } from '../../../models/system/config.ts';
import { partLoad } from '../../../models/system/measures/rates.ts';
import type { LinkReadouts, PartLoad } from '../../../models/system/measures/rates.ts';
import type { SystemState } from '../../../models/system/state.ts';
import type { Floor } from '../../../scene/picture.ts';
import type { Layout, Place } from './layout.contract.ts';
import type { Hop, Whereabouts } from './request-positions.ts';
import type { SystemMoment } from '../system.types.ts';

export interface Tickets {
  /** Whether they show their numbers, and take the slots and the line. */
  readonly isNumbered: boolean;
  /** Whether all that wait fit in the line. */
  readonly isLine: boolean;
}

export interface Request extends Whereabouts {
  readonly id: number;
}

export interface Requests {
  readonly isSingly: boolean;
  readonly all: readonly Request[];
  /** The highlighted request. */
  readonly followed: Request | undefined;
  /** Number of requests at each part, by replica. */
  readonly held: readonly (readonly number[])[];
  /** Why each part has its queue, where that is known. */
  readonly causes: readonly (string | undefined)[];
  /** Set if every message is drawn where it is, instead of traces and streams. */
  readonly tickets?: Tickets;
}

/** What each packet of a picture stands for, by its id. */
export type Hops = ReadonlyMap<string, Hop>;

export interface Route {
  readonly at: number;
  readonly id: string;
  readonly link: LinkConfig;
  readonly read: LinkReadouts;
  /** The course of its calls. If requests are waiting, it ends at the back of their queue. */
  readonly points: readonly Floor[];
  /** The calls per second that the densest stream stands for. */
  readonly busiest: number;
  /** The responses per second that come after their caller has timed out. A top-down layout has no room for them. */
  readonly late: number;
  readonly isCut: boolean;
  readonly isFailing: boolean;
  /** Set if the flowchart leaves open whether a crash fails the requests that take it. */
  readonly isUncertain?: boolean;
  readonly isMostlyRetries: boolean;
  /** Set if the retries overhead stand for its calls. */
  readonly isOverhead?: boolean;
}

export interface Part {
  readonly at: number;
  readonly config: NodeConfig;
  readonly place: Place;
  readonly read: PartLoad;
  readonly node: SystemState['nodes'][number];
  /** Individually drawn requests that are currently at this part, by replica. */
  readonly held: readonly number[];
  /** Why requests queue up here, if that is known. */
  readonly cause: string | undefined;
  /** Set if numbered tickets take its slots, and perhaps its line. */
  readonly tickets: Tickets | undefined;
}

export const partAt = ({ state, nowUs }: SystemMoment, { places }: Layout, at: number, requests?: Requests): Part => ({
  at,
  config: state.config.nodes[at]!,
  place: places[at]!,
  read: partLoad(state, at, nowUs),
  node: state.nodes[at]!,
  held: requests?.held[at] ?? [],
  cause: requests?.causes[at],
  tickets: requests?.tickets,
});
