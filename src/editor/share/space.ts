/** Makes a form reserve the space of its diagrams, so that the text below them does not move when they load. */
import { heightComment } from '../../document/space/height-comment.ts';
import type * as Measuring from '../../document/space/measure.ts';
import { withoutSpace } from '../../document/space/style-tag.ts';
import { sizedByText } from '../../loader/space-rules.ts';
import { addComment } from '../post/attributes.ts';
import { applyEdits } from '../post/edits.ts';
import { readPost } from '../post/post.ts';
import type { Post } from '../post/post.ts';
import type { Form, Shared } from './form.ts';

const unmeasured =
  'The height of the diagram could not be measured, so the text below it may move. Check your connection, and reload the page.';

/** The comment gives the height of a whole fence, so a fence with several diagrams gets none. */
function withComments({ text, figures, partOf }: Post, { measure }: typeof Measuring): string {
  const edits = figures.flatMap((figure) => {
    const { fence, element, tag } = figure;
    const pre = element.querySelector('pre');
    const source = figure.description ?? (pre && partOf(pre)?.content);
    const isAlone = fence && figures.every((other) => other === figure || other.fence !== fence);
    if (!source || !isAlone || !sizedByText.split(',').includes(tag)) return [];
    const heights = measure(element).map(({ px }) => px);
    const to = text.slice(0, source.to).trimEnd().length;
    return heights.length > 0 ? addComment(text, to, fence, heightComment(heights)) : [];
  });
  return applyEdits(text, edits);
}

/** @param templateTags - For a destination whose script tag is in the site's template, the tags that go with it. */
export const reservingSpace =
  (form: Form, ...templateTags: string[]) =>
  (post: Post, page: string): Shared | Promise<Shared> => {
    const plain = form(readPost(withoutSpace(post.text)), page);
    const shared = templateTags.length > 0 ? { ...plain, script: [plain.script, ...templateTags].join('\n') } : plain;
    const result = readPost(shared.text);
    if (!result.root.querySelector(sizedByText)) return shared;
    return import('../../document/space/measure.ts').then(
      (code) => ({
        ...shared,
        text: result.format === 'html' ? code.withHeights(shared.text) : withComments(result, code),
      }),
      () => ({ ...shared, notes: [...shared.notes, unmeasured] }),
    );
  };
