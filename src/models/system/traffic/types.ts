/**
 * Configuration and state for call policies, admission control and effects. All of it is absent unless a page uses it.
 */
import type { OptionalConfig } from '../../kernel/optional-config.ts';
import type { Tokens } from '../requests/token-bucket.ts';
import type { linkPolicySettings, partPolicySettings } from './settings.ts';

export type LinkPolicy = OptionalConfig<typeof linkPolicySettings>;
export type PartPolicy = OptionalConfig<typeof partPolicySettings>;

/** The metadata that a call propagates to downstream calls. */
export type Headers = {
  /** The id of the client's request. */
  readonly operation: number;
  /** The position of the call within the operation. Retries at any level repeat it, so it serves as the idempotency key. */
  readonly path: string;
  readonly priority: number;
  readonly deadlineUs: number | null;
  /** The outbox row that it delivers. */
  readonly row: number | null;
};

/** A client request and its writes, kept until no more writes are possible. */
export interface Operation {
  /** The parts with effects that it has to reach. */
  readonly required: readonly number[];
  /** Further writes that it has tried to make. */
  readonly attempted: readonly Pick<Write, 'node' | 'path'>[];
  readonly writes: readonly Write[];
  readonly isConfirmed: boolean;
  /** Retries that are waiting for their backoff to end, or for a frozen sender. */
  readonly retries: number;
}

export interface Write {
  readonly node: number;
  readonly path: string;
  readonly job: number;
  readonly result: 200 | 500 | null;
}

export interface Codel {
  readonly untilUs: number;
  readonly minDelayUs: number;
  readonly isOverloaded: boolean;
}

export interface Row {
  readonly headers: Headers;
  readonly rank: number;
  /** The traced request that stored it, or 0. */
  readonly origin: number;
  readonly dueUs: number;
}

export interface Outbox {
  readonly rows: Map<number, Row>;
  isFailing: boolean;
}

export interface TrafficState {
  /** By link. */
  readonly buckets: Map<number, Readonly<Tokens>>;
  readonly outboxes: Map<number, Outbox>;
  /** By replica. */
  readonly codels: Map<string, Codel>;
  /** Each hedged call and its copy, in both directions. */
  readonly twins: Map<number, number>;
  readonly operations: Map<number, Operation>;
}

/** Copies the state, or creates an empty one if there is no argument. */
export const copyTraffic = (old?: TrafficState): TrafficState => ({
  buckets: new Map(old?.buckets),
  outboxes: new Map([...(old?.outboxes ?? [])].map(([link, box]) => [link, { ...box, rows: new Map(box.rows) }])),
  codels: new Map(old?.codels),
  twins: new Map(old?.twins),
  operations: new Map(old?.operations),
});
