/** Why a panel does not apply to the selected figure, in one sentence. Each returns undefined if it does. */
import type { Figure, Post } from '../../post/post.ts';

interface Selection {
  readonly post: Post;
  readonly figure: Figure | undefined;
}

export function whyNoEdit({ post, figure }: Selection): string | undefined {
  if (!figure) return 'The text has no diagram yet.';
  return post.isIncomplete ? 'The text has an unfinished tag or quote, so close that first.' : undefined;
}

export function whyNoStory(selection: Selection): string | undefined {
  return selection.figure?.attributes.get('src')
    ? 'This diagram replays the saved run in its src attribute, which the text cannot change.'
    : whyNoEdit(selection);
}

export function whyNoSeeds(selection: Selection): string | undefined {
  const { figure } = selection;
  if (figure?.tag === 'ds-script')
    return 'A sequence diagram plays as it is written, so every seed gives the same run.';
  const leader = figure?.attributes.get('sync');
  return leader ? `This diagram takes its seed from “${leader}”, so select that one to search.` : whyNoStory(selection);
}

export function whyNoReview(selection: Selection): string | undefined {
  const { figure } = selection;
  return figure && figure.tag !== 'ds-system'
    ? `The review crashes each part of a flowchart, a flow or a <ds-system>, but this diagram is a <${figure.tag}>.`
    : whyNoStory(selection);
}
