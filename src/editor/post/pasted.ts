/** Separate from `readPost()`, because the view page and the WordPress block do without the Mermaid parsers. */
import { isFlow, isPlayable, startsLikePost } from '../../document/source/format.ts';
import { findPasted } from '../../document/source/pasted.ts';
import { rejectedLinesOf } from '../../document/source/pasted/lines.ts';
import type { Draft } from '../../document/source/pasted/rules.ts';
import { unmarkedFences } from './mermaid-fences.ts';
import { readPost } from './post.ts';
import type { Post } from './types.ts';

/** What the rules for a pasted text need to know about a post. */
export function draftOf({ text, format, figures, fences, isIncomplete }: Post): Draft {
  const isDescription = format === 'description';
  const around = text.slice(0, fences[0]?.from ?? 0) + text.slice(fences.at(-1)?.to ?? Infinity);
  return {
    figureCount: figures.length,
    // Without a closing line, a fence ends where its content does.
    hasMarkedEnd: figures.some(({ fence }) => !fence || fence.content.to < fence.to),
    hasOurMarkup: /<ds-|data-ds/.test(text) || unmarkedFences(text).length !== figures.length,
    hasWordsAround: /\p{L}/u.test(around),
    isIncomplete,
    isValidMermaid: isDescription && isPlayable(text) && rejectedLinesOf(text).length === 0,
    isPost: !isDescription && startsLikePost(text),
    isFlow: isDescription && !isPlayable(text) && isFlow(text),
  };
}

/** Reads a text that may have been pasted with more than its diagrams. */
export function readDraft(text: string): Post {
  const post = readPost(text);
  // The text is empty, or too large to read.
  if (post.html === '') return post;
  const draft = draftOf(post);
  const pasted = findPasted(text, draft);
  if (!pasted) return post;
  // The other text keeps the diagram from being drawn, so any other problem would only follow from it.
  if (!draft.hasMarkedEnd) return { ...post, pasted, problems: [pasted.problem] };
  const problem = { ...pasted.problem, text: 'The text around the diagram will be shared with it' };
  return { ...post, pasted: { ...pasted, problem } };
}
