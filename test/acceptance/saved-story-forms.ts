/** The forms in which a diagram's run can be saved and opened again. */
import { checkPage } from '../../src/document/check/page.ts';
import { readPage } from '../../src/document/source/page.ts';
import type { Figure } from './support.ts';

export interface Form {
  readonly name: string;
  /** The diagram may not be ready yet. */
  save(figure: Figure): string | Promise<string>;
  /**
   * Prepares the page, and returns the markup that opens what was saved.
   *
   * @param markup - The tag that it was saved from.
   */
  open(saved: string, markup: string): string;
  /** Undoes what `open` did to the page. */
  close?(): void;
  /** What the `check` command reports about it. */
  problemsIn?(saved: string): Promise<string[]>;
  /** It has the actions of readers and scripts as the author's own, and so may describe them in other words. */
  readonly adoptsActions?: true;
}

async function problemsOf(files: Record<string, string>): Promise<string[]> {
  const page = await readPage('copy.html', {
    read: (path) => Promise.resolve(new TextEncoder().encode(files[path])),
    beside: (_, path) => path,
  });
  return (await checkPage(page)).problems.map(({ text }) => text);
}

/** The run was paused when it was saved, so the tag that opens it need not ask for that. */
const playing = (markup: string): string => markup.replace(' paused', '');

export const link: Form = {
  name: 'a link',
  save: (figure) => figure.permalink(),
  open(saved, markup) {
    history.replaceState(null, '', saved);
    return playing(markup);
  },
  close: () => history.replaceState(null, '', location.href.split('#', 1)[0]),
};

const { fetch } = globalThis;

/** A file has all of its tag but the captions, which its author writes again. */
const tagFor = (file: string, markup = ''): string => {
  const { tag } = JSON.parse(file) as { tag: string };
  return `<${tag} view="2d" src="run.json">${markup.match(/<ds-note[^]*?<\/ds-note>/g)?.join('') ?? ''}</${tag}>`;
};

const file: Form = {
  name: 'a file',
  save: (figure) => figure.export(),
  open(saved, markup) {
    globalThis.fetch = (url, options) =>
      String(url).endsWith('/run.json') ? Promise.resolve(new Response(saved)) : fetch(url, options);
    return tagFor(saved, markup);
  },
  close: () => void (globalThis.fetch = fetch),
  problemsIn: (saved) => problemsOf({ 'copy.html': tagFor(saved), 'run.json': saved }),
};

export const html: Form = {
  name: 'HTML',
  save: async (figure) => (await figure.toHtml()).replace(/^<script.*\s*/, ''),
  open: (saved) => saved,
  problemsIn: (saved) => problemsOf({ 'copy.html': saved }),
  adoptsActions: true,
};

export const forms: readonly Form[] = [link, file, html];
