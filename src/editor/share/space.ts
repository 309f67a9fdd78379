/** Makes a form reserve the space of its diagrams, so that the text below them does not move when they load. */
import { styleTag, withoutSpace } from '../../document/space/style-tag.ts';
import { sizedByText } from '../../loader/space-rules.ts';
import { readPost } from '../post/post.ts';
import type { Post } from '../post/post.ts';
import type { Form, Shared } from './form.ts';

const unmeasured =
  'The height of the diagram could not be measured, so the text below it may move. Check your connection, and reload the page.';

/** @param templateStyles - For a destination whose script tag is in the site's template, the CSS that goes with it. */
export const reservingSpace =
  (form: Form, templateStyles = '') =>
  (post: Post, page: string): Shared | Promise<Shared> => {
    const plain = form(readPost(withoutSpace(post.text)), page);
    const shared = templateStyles ? { ...plain, script: `${plain.script}\n${styleTag(templateStyles)}` } : plain;
    const { format, root } = readPost(shared.text);
    if (format !== 'html' || !root.querySelector(sizedByText)) return shared;
    return import('../../document/space/measure.ts').then(
      ({ withHeights }) => ({ ...shared, text: withHeights(shared.text) }),
      () => ({ ...shared, notes: [...shared.notes, unmeasured] }),
    );
  };
