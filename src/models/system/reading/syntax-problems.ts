/** Syntax problems in a description. The rest of the system is still drawn. */

/** The messages for these codes are lazy-loaded when needed. */
export type ProblemCode =
  /** No names at all. */
  | 'empty'
  /** An operator is missing an operand. */
  | 'missing'
  /** A quote is not closed. */
  | 'quote'
  /** A name is longer than 64 characters, or the text exceeds its limit. */
  | 'length'
  /** Brackets or numbers next to a name, `&` in a name, or names with no call between them. */
  | 'special-characters'
  | 'ampersand'
  | 'single-part'
  | 'replica-count'
  /** The shares of a choice do not add up to 100%. */
  | 'shares'
  /** A share outside a choice. */
  | 'share'
  // Errors in child elements.
  /** An unknown attribute. */
  | 'attribute'
  /** An attribute that belongs to another kind of child. */
  | 'misplaced'
  /** An unknown kind. */
  | 'kind'
  /** A part without a name. */
  | 'nameless'
  /** A name that contains `<` or `>`, or duplicates another. */
  | 'path'
  | 'duplicate-name'
  /** A link without `from` or `to`. */
  | 'missing-endpoint'
  /** Two children set the same attribute. */
  | 'duplicate-attribute'
  /** A link from or to an unknown part. */
  | 'unknown-part'
  /** A callee that is not described. Reported only if its name resembles that of a described part. */
  | 'undescribed'
  // Errors in flowcharts.
  /** A malformed correction comment, or one that names an unknown node. */
  | 'correction'
  | 'unknown-node'
  /** More than one flowchart, or one that exceeds the length limit. */
  | 'second-flowchart'
  | 'long'
  /** The header is missing, names another diagram type, or has an invalid direction. */
  | 'header'
  | 'diagram'
  | 'direction'
  /** The text is in another format, either recognised or unknown. */
  | 'format'
  | 'unknown'
  /** A trailing comment, curly quotes, an unclosed label, or brackets in a label. */
  | 'comment'
  | 'curly'
  | 'unclosed'
  | 'brackets'
  /** Quotes inside a label, a name with spaces, comma-separated names, a capitalised keyword, or （）. */
  | 'nested-quote'
  | 'space-in-name'
  | 'comma'
  | 'case'
  | 'full-width'
  /** A malformed arrow, or a label after a colon. */
  | 'arrow'
  | 'colon'
  /** A keyword used as a name. */
  | 'reserved'
  /** A subgraph without `end`, or an `end` without a subgraph. */
  | 'subgraph'
  | 'end'
  /** An unknown shape. */
  | 'shape'
  /** A `linkStyle` for an arrow that does not exist. */
  | 'link-style'
  /** Text after a closing code fence, or a line that cannot be parsed. */
  | 'after-fence'
  | 'line';

/** A position in a text. Lines and columns start at 1. */
export interface Place {
  readonly line: number;
  readonly column: number;
  /** The offending text, as written. */
  readonly piece: string;
}

/** Values for the placeholders of a message. */
export type MessageValues = Readonly<Record<string, string | number>>;

/** An unknown word and the valid alternatives. The suggestion is computed only when the problem is reported. */
export interface UnknownWord {
  readonly word: string;
  readonly among: Iterable<string>;
}

export interface SyntaxProblem extends Place {
  readonly code: ProblemCode;
  readonly values?: MessageValues;
  readonly unknown?: UnknownWord;
}
