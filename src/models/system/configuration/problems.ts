/** A problem in a description. The rest of the system still runs. The messages are in `advice.ts`. */

export type ProblemCode =
  /** Too many parts or links. */
  | 'parts'
  | 'links'
  /** A call that closes a cycle. */
  | 'cycle'
  /** A call to clients. */
  | 'clients'
  /** A part with no callers or callees. */
  | 'unconnected'
  /** An attribute that does not exist, or that belongs to another kind of part. */
  | 'unknown-attribute'
  | 'wrong-kind'
  /** An attribute that belongs on a link. */
  | 'misplaced'
  /** `rate` together with `users`, or more zones than replicas. */
  | 'rate-with-users'
  | 'zones'
  /** An attribute that only works together with another. */
  | 'missing-attribute'
  | 'clients-never-start'
  /** An attribute that has no effect because of another setting. */
  | 'defeated'
  /** A value that is invalid or out of range. */
  | 'value'
  /** A malformed item of `overrides`. */
  | 'override'
  /** A link with an unknown endpoint, or with no matching call. */
  | 'unknown-part'
  | 'uncalled'
  /** The call goes the other way. */
  | 'reversed'
  /** A name in `needs` or `sometimes` that the part does not call, or that is repeated. */
  | 'not-a-target'
  | 'listed-twice';

export interface Problem {
  /** The part, or the link as `api > postgres`. */
  readonly place: string;
  /** The offending text, as written. */
  readonly value: string;
  readonly code: ProblemCode;
  /** Values for the message's placeholders. */
  readonly values?: Readonly<Record<string, string | number>>;
}
