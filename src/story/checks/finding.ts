/** Result and sink types for checks. */
import type { MarkupElement } from '../markup/element.ts';
import type { Phrase } from '../text/strings.ts';

/** A mistake in one element. */
export interface Finding {
  readonly element: MarkupElement;
  readonly phrase: Phrase;
  /** The attribute to correct, used to find its line. */
  readonly attribute?: string;
}

export type ErrorCode =
  | 'bad-attribute'
  | 'bad-child'
  | 'bad-action'
  | 'bad-source'
  | 'no-webgl'
  | 'context-lost'
  | 'load'
  | 'invariant';

/** The content of a `ds-error` event, before its message is formatted. */
export interface Problem {
  readonly code: ErrorCode;
  readonly phrase: Phrase;
  /** The console gets one warning per tag and topic, such as `servers range`. */
  readonly topic: string;
  /** Defaults to true. */
  readonly recoverable?: boolean;
  /** Readers are unaffected, so only the console and the event report it. */
  readonly quiet?: boolean;
  readonly attribute?: string;
  readonly value?: string;
  readonly used?: string | number | boolean;
}

/** Receives the problems of one element, at most one for each key. */
export interface ProblemSink {
  report(key: string, problem: Problem): void;
  clear(key: string): void;
  /** Clears the keys that start with `prefix` and are not in `keep`. */
  clearExcept(prefix: string, keep: ReadonlySet<string>): void;
}
