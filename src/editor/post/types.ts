/** What the editor knows about its text. Every offset and line is one of `Post.text`, also inside a fence. */
import type { SourceProblem } from '../../document/source/diagnostics.ts';
import type { SourceElement } from '../../document/source/elements.ts';
import type { Edit, Span } from '../../document/source/figures.ts';
import type { Pasted } from '../../document/source/pasted.ts';

export type { Edit, Span };

/** A `description` is the content of a fence without the fence: Mermaid or a flow, and perhaps tags after it. */
export type Format = 'html' | 'markdown' | 'description';

/** From the start of its name to its closing quote. */
export interface WrittenAttribute extends Span {
  /** Lowercase, with its `data-ds-` if it has one. */
  readonly name: string;
  /** Without its quotes. */
  readonly value: Span | undefined;
}

/** A code fence with its opening and closing lines, or the whole text of a description. */
export interface Fence extends Span {
  readonly content: Span;
  /** What each line needs to stay in the enclosing list item or block quote. */
  readonly prefix: string;
  /** The word `mermaid` of the opening line. Such a fence cannot have tags. */
  readonly mermaid: Span | undefined;
}

/** An element, from its start tag to its end tag. */
export interface Part extends Span {
  /** `ds-note` also for `<div data-ds="note">`. */
  readonly tag: string;
  /** A `description` is a diagram without a tag. It spans its fence, and its content includes the tags that follow. */
  readonly form: 'tag' | 'stand-in' | 'description';
  readonly line: number;
  /** By name, without a stand-in's `data-ds-`. */
  readonly attributes: ReadonlyMap<string, string>;
  /** In its start tag, on `%% ds` lines and on its fence's opening line. Of two with one name, the first counts. */
  readonly written: readonly WrittenAttribute[];
  readonly content: Span;
  /** The Mermaid text or flow of a `description`. */
  readonly description?: Span;
  readonly fence: Fence | undefined;
  /** For queries. Its own offsets are not those of the text: use `Post.partOf()`. */
  readonly element: SourceElement;
}

export interface Figure extends Part {
  readonly id: string;
  /** Its actions, captions and switch, as in the command line's `FoundFigure.children`. */
  readonly children: readonly Part[];
  readonly steps: readonly Part[];
  /** The buttons, sliders, charts and other companions that name it. */
  readonly controls: readonly Part[];
}

export interface Post {
  readonly text: string;
  readonly format: Format;
  /** What a page would contain, with fences expanded. It is not sanitized. */
  readonly html: string;
  /** A tag, quote or diagram is still open, or the text is too long to read. */
  readonly isIncomplete: boolean;
  /** All diagrams, in document order. */
  readonly figures: readonly Figure[];
  readonly fences: readonly Fence[];
  /** What only the editor has to say, such as why nothing is drawn. The checker does not find these. */
  readonly problems: readonly SourceProblem[];
  /** From `readDraft()`, if other text keeps a diagram from being drawn, or would be read as part of it. */
  readonly pasted?: Pasted;
  readonly root: SourceElement;
  /** Undefined for an element that the author did not write, such as an implied `<body>`. */
  partOf(element: SourceElement): Part | undefined;
}
