/** `view.html?theme=dark&lang=de#<link>`: a whole story for readers, by itself or in another site's frame. */
import '../preview/view.css';
import { byId } from '../../preview/dom.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { textOfFragment } from '../links/open.ts';
import { readPost } from '../post/post.ts';
import { headOf } from '../preview/head.ts';
import { allowOnlyOwnFiles } from '../preview/own-files.ts';
import { Preview } from '../preview/preview.ts';

const query = new URLSearchParams(location.search);
const host = byId('preview');
const alert = byId('alert');

function parameter(name: string, valid: RegExp, expected: string): string | undefined {
  const value = query.get(name) ?? undefined;
  if (value === undefined || valid.test(value)) return value;
  alert.append(`${name}=${excerpt(value)} in the URL is ignored. Use ${expected}. `);
  return undefined;
}

/** Posts `{type: 'ds-height', element, height}` to the parent, as `embed.html` does. */
function reportHeight(preview: Preview, element: string | undefined): void {
  let content = 0;
  let told = 0;
  function tell(): void {
    const around = byId('foot').getBoundingClientRect().bottom + scrollY - preview.frame.getBoundingClientRect().height;
    const height = Math.ceil(content + around);
    if (content === 0 || height === told) return;
    parent.postMessage({ type: 'ds-height', element, height: (told = height) }, '*');
  }
  new ResizeObserver(tell).observe(preview.frame);
  preview.on('height', (height) => {
    content = height;
    tell();
  });
}

async function open(): Promise<void> {
  const text = await textOfFragment(location.hash.slice(1));
  if (!text?.trim()) throw new Error('This link has no figure. Copy the whole link, including the part after #.');
  Object.assign(byId('edit'), { hash: location.hash, textContent: 'Edit this figure' });
  const post = readPost(text);
  const [first] = post.figures;
  if (new URLSearchParams(location.search).get('view') === '3d') document.documentElement.dataset['dsView'] = '3d';
  const preview = new Preview(host, { allowsFullScreen: true });
  if (parent !== window) reportHeight(preview, first?.tag);

  const own = headOf(post);
  const theme = parameter('theme', /^(?:light|dark|auto)$/, 'light, dark or auto') ?? first?.attributes.get('theme');
  const lang = parameter('lang', /^[a-z]{2,3}(?:-[a-z\d]{2,8})*$/i, 'a language tag such as de') ?? own.lang;
  const dir = parameter('dir', /^(?:ltr|rtl|auto)$/, 'ltr, rtl or auto') ?? own.dir;
  const title = own.title || 'A live diagram';
  preview.head = { lang, dir, title };
  Object.assign(document.documentElement, { lang: lang || 'en', dir });
  byId('title').textContent = preview.frame.title = title;
  document.title = `${title} · ds-elements`;
  // The rest of this page is English.
  if (own.title) for (const each of document.querySelectorAll<HTMLElement>('title,h1,iframe')) each.lang = lang || 'en';
  if (theme === 'light' || theme === 'dark')
    await preview.setTheme((document.documentElement.dataset['theme'] = theme));
  await preview.call('embed');
  await preview.show(post);
}

allowOnlyOwnFiles();
alert.replaceChildren();
alert.classList.remove('waiting');
addEventListener('hashchange', () => location.reload());
open().catch((error: Error) => alert.replaceChildren(error.message));
