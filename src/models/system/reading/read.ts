/** The result of parsing: a description and its syntax errors. */
import type { SystemDescription } from '../configuration/description.ts';
import type { SyntaxProblem } from './syntax-problems.ts';

/** Where an error is: in `flow`, in a part's `calls`, in a flowchart, or in a child element. */
export type Source = 'flow' | 'calls' | 'flowchart' | 'node' | 'link';

export interface SourcedSyntaxProblem extends SyntaxProblem {
  readonly source: Source;
  /** The part whose `calls` has the error. */
  readonly name?: string;
}

/** A DOM element, or plain data with the same shape. */
export interface Child {
  readonly localName: string;
  readonly attributes: Iterable<{ readonly name: string; readonly value: string }>;
}

/** A child element written in a flowchart comment. */
export interface Correction extends Child {
  readonly line: number;
}

export interface ChartRead extends Read {
  readonly corrections?: readonly Correction[];
}

export interface Read {
  readonly description: SystemDescription;
  readonly problems: readonly SourcedSyntaxProblem[];
}
