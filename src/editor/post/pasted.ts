/** Separate from `readPost()`, because the view page and the WordPress block do without the Mermaid parsers. */
import { faultsIn, findPasted } from '../../document/source/pasted.ts';
import { isFlow, isPlayable, startsLikePost } from '../../document/source/format.ts';
import { readPost } from './post.ts';
import type { Post } from './types.ts';

/** Reads a text that may have been pasted with more than its diagrams. */
export function readDraft(text: string): Post {
  const post = readPost(text);
  const { format, figures, isIncomplete } = post;
  // Beside a diagram whose end is marked, other text belongs to the post. So do the tags that follow a flow.
  const isOpenEnded = post.html !== '' && figures.every(({ fence }) => fence && fence.content.to === fence.to);
  const pasted = isOpenEnded && findPasted(text);
  if (!pasted) return post;
  const isSound = format === 'description' && isPlayable(text) && faultsIn(text).length === 0;
  if (figures.length > 0 && (isIncomplete || isSound || pasted.text[0] === '<')) return post;
  // All of a post may be meant, and in a flow any line can name a part.
  const isNote = format === 'description' ? !isPlayable(text) && isFlow(text) : startsLikePost(text);
  const remark = { ...pasted.remark, ...(isNote && { isNote }) };
  return { ...post, pasted: { ...pasted, remark }, remarks: [remark] };
}
