/** A post as Markdown: in a `ds` fence if that can hold it, and otherwise as a block of HTML. */
import { readFence } from '../../fences/fence.ts';
import { isOurs } from '../../story/markup/tags.ts';
import { applyEdits, asMarkdown } from '../post/edits.ts';
import { asFile } from '../post/file.ts';
import { readPost } from '../post/post.ts';
import type { Post } from '../post/post.ts';
import type { Form, Shared } from './form.ts';
import { libraryScriptIn, scriptsFor, splitSetup } from './scripts.ts';

/** A blank line would end the block. Inside `<pre>`, it is content. */
function htmlBlock(html: string): string {
  const lines = html
    .replace(/<pre[\s>][^]*?(?:<\/pre>|$)/gi, (pre) => pre.replace(/\n(?=[ \t]*\n)/g, '&#10;'))
    .split('\n');
  return `<div>\n${lines.filter((line) => /[^ \t]/.test(line)).join('\n')}\n</div>\n`;
}

function fromHtml(post: Post): Shared {
  if (post.root.querySelectorAll('html,head,body').some(({ place }) => place.start))
    throw new Error('Markdown cannot hold a whole HTML page. Keep only the content of its <body>, or copy the HTML.');
  const outside = post.root.querySelectorAll('script,style,meta').flatMap((each) => post.partOf(each) ?? []);
  const before = outside.map(({ from, to }) => `${post.text.slice(from, to)}\n\n`).join('');
  const text = applyEdits(
    post.text,
    outside.map(({ from, to }) => ({ from, to, text: '' })),
  ).trim();
  // A fence reads leading text as a flow, and knows a protocol only once its script has run.
  const fits = text.startsWith('<') && post.figures.every(({ tag }) => isOurs(tag));
  if (fits && readFence('ds', text)!.problems.length === 0)
    return { text: before + asFile({ text, format: 'description' }).source, notes: [] };
  return {
    text: before + htmlBlock(text),
    notes: [
      'A ds fence cannot hold all of this markup, so it is a block of HTML. Your site generator must allow raw HTML.',
    ],
  };
}

/** Tells the author's own script tag to read fences. */
function withFencesOn(post: Post): string {
  const script = libraryScriptIn(post);
  const part = script && !script.hasAttribute('data-ds-fences') && post.partOf(script);
  if (!part) return post.text;
  const at = part.from + '<script'.length;
  return applyEdits(post.text, [{ from: at, to: at, text: ' data-ds-fences' }]);
}

/** The script tag goes apart, because some generators print it as text, or fail to build the post. */
export const asMarkdownPost: Form = (post, page) => {
  const { body, setup } = splitSetup(readPost(withFencesOn(post)));
  const markdown = body.format === 'html' ? fromHtml(body) : { text: asMarkdown(body), notes: [] };
  const { tags, notes } = scriptsFor(post, page, ' data-ds-fences');
  return { text: markdown.text, script: [...setup, ...tags].join('\n'), notes: [...markdown.notes, ...notes] };
};
