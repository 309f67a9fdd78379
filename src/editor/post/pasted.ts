/** Separate from `readPost()`, because the view page and the WordPress block do without the Mermaid parsers. */
import { problemsIn, findPasted } from '../../document/source/pasted.ts';
import { isFlow, isPlayable, startsLikePost } from '../../document/source/format.ts';
import { unmarkedFences } from './mermaid-fences.ts';
import { readPost } from './post.ts';
import type { Post } from './types.ts';

/** Sentences around plain `mermaid` fences play as a post, but may be an answer. Only the author can tell. */
function withOffer(post: Post): Post {
  const { text, figures, fences } = post;
  const hasProse = /\p{L}/u.test(text.slice(0, fences[0]?.from ?? 0) + text.slice(fences.at(-1)?.to ?? Infinity));
  const pasted =
    hasProse && !startsLikePost(text) && unmarkedFences(text).length === figures.length && findPasted(text);
  if (!pasted || /<ds-|data-ds/.test(text) || readPost(pasted.text).figures.length !== figures.length) return post;
  const problem = {
    ...pasted.problem,
    text: 'The text around the diagram will be shared with it',
    isNote: true as const,
  };
  return { ...post, pasted: { ...pasted, problem } };
}

/** Reads a text that may have been pasted with more than its diagrams. */
export function readDraft(text: string): Post {
  const post = readPost(text);
  const { format, figures, isIncomplete } = post;
  // Beside a diagram whose end is marked, other text belongs to the post. So do the tags that follow a flow.
  const isOpenEnded = post.html !== '' && figures.every(({ fence }) => fence && fence.content.to === fence.to);
  const pasted = isOpenEnded && findPasted(text);
  if (!pasted) return isOpenEnded ? post : withOffer(post);
  const isSound = format === 'description' && isPlayable(text) && problemsIn(text).length === 0;
  if (figures.length > 0 && (isIncomplete || isSound || pasted.text[0] === '<')) return post;
  // All of a post may be meant, and in a flow any line can name a part.
  const isNote = format === 'description' ? !isPlayable(text) && isFlow(text) : startsLikePost(text);
  const problem = { ...pasted.problem, ...(isNote && { isNote }) };
  return { ...post, pasted: { ...pasted, problem }, problems: [problem] };
}
