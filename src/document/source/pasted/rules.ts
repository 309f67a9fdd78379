/** The first pass over a pasted text: each line gets the kind of the first rule that applies to it. */
import { fenceLine, flowArrow } from '../format.ts';
import type { Candidate } from './candidates.ts';
import type { Line, MermaidLine } from './lines.ts';
import {
  looksLikeDefinition,
  looksLikeHeading,
  looksLikeListItem,
  looksLikeName,
  looksLikeProse,
  looksLikeStatement,
  looksLikeWords,
} from './looks.ts';

export type Kind =
  /** Part of a text that the author is writing, which stays as it is. */
  | 'own'
  | 'blank'
  | 'fence'
  | 'header'
  | 'statement'
  | 'tag'
  /** It may be a statement or prose, so it stays as a comment. */
  | 'doubtful'
  /** Other text that the author may have meant, so its removal is only offered. */
  | 'optional'
  | 'prose';

/** How the editor reads the text as it stands. */
export interface Draft {
  readonly figureCount: number;
  /** Whether an end tag or a closing fence shows where one of its figures ends. */
  readonly hasMarkedEnd: boolean;
  /** Whether it has one of our tags, a `ds` fence or a `%% ds` line, which a chat assistant would not write unasked. */
  readonly hasOurMarkup: boolean;
  /** Whether it has words above its first fence or below its last. */
  readonly hasWordsAround: boolean;
  readonly isIncomplete: boolean;
  /** Whether all of it is one Mermaid diagram in which the parser finds no problem. */
  readonly isValidMermaid: boolean;
  /** Whether it starts with a heading, front matter or HTML. */
  readonly isPost: boolean;
  readonly isFlow: boolean;
}

interface Context extends Partial<Draft> {
  readonly candidates: readonly Candidate[];
  /** Whether the nearest line above that is not blank belongs to a diagram. */
  readonly followsDiagram: boolean;
}

export interface Rule {
  readonly kind: Kind;
  /** A text in which this rule decides on the line between « and ». */
  readonly example: string;
  readonly applies: (line: Line, context: Context) => boolean | undefined;
}

/** Makes a rule apply only below a Mermaid header. */
const inMermaid =
  (applies: (text: string, line: MermaidLine, context: Context) => boolean): Rule['applies'] =>
  ({ text, mermaid }, context) =>
    mermaid && applies(text, mermaid, context);

const isSentence = (text: string, { isInSequence }: MermaidLine): boolean =>
  looksLikeDefinition(text) ? !isInSequence : looksLikeProse(text);

export const rules: readonly Rule[] = [
  // A text in the editor that already plays is left alone. The command line has no draft, so these never apply there.
  {
    // Beside a diagram whose end is marked, other text belongs to the post, if anything shows that it is one.
    kind: 'own',
    example: '«My ring:»\n\n<ds-hash-ring></ds-hash-ring>',
    applies: (_, { hasMarkedEnd, hasOurMarkup, isPost }) => hasMarkedEnd && (hasOurMarkup || isPost),
  },
  {
    // There is no greeting to remove.
    kind: 'own',
    example: '«```mermaid»\ngraph TD\na --> b\n```',
    applies: (_, { hasMarkedEnd, hasWordsAround }) => hasMarkedEnd && !hasWordsAround,
  },
  {
    // Removing the other text would add a figure or lose one.
    kind: 'own',
    example: '«Write this:»\n```\ngraph TD\na --> b\n```\n```mermaid\ngraph TD\na --> b\n```',
    applies: (_, { hasMarkedEnd, candidates, figureCount }) => hasMarkedEnd && candidates.length !== figureCount,
  },
  {
    // A tag or a quote is still open, so the author is probably typing.
    kind: 'own',
    example: 'graph TD\na --> b\n«<ds-note time="1s>The desk is busy.»',
    applies: (_, { figureCount = 0, isIncomplete }) => figureCount > 0 && isIncomplete,
  },
  {
    // The parser accepts every line.
    kind: 'own',
    example: 'graph TD\na --> b\n«```»',
    applies: (_, { figureCount = 0, isValidMermaid }) => figureCount > 0 && isValidMermaid,
  },
  {
    // What plays is the text above the tags, and only the tags would be kept.
    kind: 'own',
    example: '«[Web] > db»\n<ds-gossip></ds-gossip>',
    applies: (_, { figureCount = 0, candidates }) => figureCount > 0 && candidates[0]?.language === 'markup',
  },

  // The lines that surely belong to a diagram.
  {
    kind: 'blank',
    example: 'Here it is.\n«»\ngraph TD\na --> b',
    applies: ({ text }) => text === '',
  },
  {
    kind: 'header',
    example: '«Here it is: graph TD»\na --> b',
    applies: ({ isHeaderOrAbove }) => isHeaderOrAbove,
  },
  {
    kind: 'tag',
    example: '```html\n<ds-gossip>\n«A rumour spreads.»\n</ds-gossip>\n```',
    applies: ({ isInTags }) => isInTags,
  },
  {
    kind: 'statement',
    example: '```\ngraph TD\na --> b\n«All of a closed fence is kept.»\n```',
    applies: ({ candidate }) => candidate?.isWhole,
  },
  {
    kind: 'statement',
    example: 'a > b\nSee the rest.\n«b > c»',
    applies: ({ candidate, text }) => candidate?.language === 'flow' && text.search(flowArrow) >= 0,
  },
  {
    kind: 'statement',
    example: 'Here it is.\ngraph TD\n«a --> b»',
    applies: inMermaid((text, { isParsed, isInList }) => {
      const explains = looksLikeHeading(text) || (looksLikeListItem(text) && !isInList);
      return isParsed && looksLikeStatement(text) && !explains;
    }),
  },

  // A diagram goes on until a line looks like something else, so that the author sees a mistyped last statement.
  {
    kind: 'statement',
    example: 'a > b\n«b: 3 replicas»\nEnjoy!',
    applies: ({ candidate, text }, { followsDiagram }) =>
      candidate?.language === 'flow' && followsDiagram && !/^\w.*[.!?]$/.test(text),
  },
  {
    kind: 'statement',
    example: 'sequenceDiagram\nA->>B: hi\n\n«B>>A: all done.»',
    applies: inMermaid(
      (text, _, { followsDiagram }) => followsDiagram && looksLikeStatement(text) && !looksLikeHeading(text),
    ),
  },
  {
    // One sign of an explanation is not enough.
    kind: 'statement',
    example: 'graph TD\na --> b\n«Web app (EU)»',
    applies: inMermaid((text, line, { followsDiagram }) => {
      const signs = [!line.isParsed, line.isApart, looksLikeName(text)].filter(Boolean);
      return followsDiagram && !looksLikeHeading(text) && !isSentence(text, line) && signs.length < 2;
    }),
  },

  // The lines that may still be statements.
  {
    kind: 'doubtful',
    example: 'graph TD\na --> b\n«Explanation»\nIt is simple.',
    applies: inMermaid((_, { isParsed }) => isParsed),
  },
  {
    // It reads like a sentence, but comes where the next message would.
    kind: 'doubtful',
    example: 'sequenceDiagram\nA->>B: hi\n\n«B to A: All done.»',
    applies: inMermaid(
      (text, { isInSequence }, { followsDiagram }) => followsDiagram && isInSequence && looksLikeDefinition(text),
    ),
  },
  {
    kind: 'doubtful',
    example: 'sequenceDiagram\nA->>B: hi\n\n«Web app»',
    applies: inMermaid(
      (text, line) => !isSentence(text, line) && !looksLikeProse(text) && !(line.isApart && looksLikeWords(text)),
    ),
  },

  // All other lines are not part of a diagram. In these three cases, only the author can tell whether they are wanted.
  {
    // Sentences around a plain `mermaid` fence play as a post, but may be an answer.
    kind: 'optional',
    example: '«Here it is:»\n```mermaid\ngraph TD\na --> b\n```',
    applies: (_, { hasMarkedEnd }) => hasMarkedEnd,
  },
  {
    kind: 'optional',
    example: '«# My post»\n\n```html\n<ds-gossip></ds-gossip>\n```',
    applies: (_, { isPost }) => isPost,
  },
  {
    // In a flow, any line can name a part.
    kind: 'optional',
    example: 'a > b\n\n«Tell me if you need changes.»',
    applies: (_, { isFlow }) => isFlow,
  },

  // Anywhere else, they are removed.
  {
    kind: 'fence',
    example: '«```text»\ngraph TD\na --> b\n```',
    applies: ({ written }) => fenceLine.test(written),
  },
  {
    kind: 'prose',
    example: 'graph TD\na --> b\n\n«Tell me if you need changes.»',
    applies: () => true,
  },
];

export const belongsToDiagram = (kind: Kind): boolean => kind === 'header' || kind === 'statement' || kind === 'tag';

/** The rule that decides on each line. */
export function rulesFor(lines: readonly Line[], draft?: Draft): Rule[] {
  const candidates = [...new Set(lines.flatMap(({ candidate }) => candidate ?? []))];
  const context = { ...draft, candidates, followsDiagram: false };
  return lines.map((line) => {
    const rule = rules.find(({ applies }) => applies(line, context))!;
    if (rule.kind !== 'blank') context.followsDiagram = belongsToDiagram(rule.kind);
    return rule;
  });
}
