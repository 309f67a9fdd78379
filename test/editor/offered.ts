/** The examples that the site's "Edit this figure" links open. */
import { parseTree } from '../../src/document/source/elements.ts';
import type { SourceElement } from '../../src/document/source/elements.ts';
import { examplePages, textOfExample } from '../../src/editor/examples/example.ts';
import { sourceOf } from '../acceptance/guide/page.ts';

// The tools have no types. A computed URL stops the compiler from looking for them.
export const tool = (path: string): Promise<unknown> => import(new URL(`../../tools/${path}`, import.meta.url).href);
const { pages } = (await tool('docs/pages.mjs')) as { pages(): ReadonlyMap<string, string> };

export const sources = new Map([...pages()].map(([file, html]) => [`docs/${file}`, html]));
for (const path of [...examplePages.values(), 'elements.html']) sources.set(path, await sourceOf(path));
export const trees = new Map([...sources].map(([path, html]) => [path, parseTree(html, [])]));

const texts = new Map<string, Promise<string>>();

/** Several tests read each text, and finding one searches a whole page. */
export function textOf(name: string): Promise<string> {
  if (!texts.has(name))
    texts.set(
      name,
      textOfExample(name, (path) => Promise.resolve(trees.get(path) ?? null)),
    );
  return texts.get(name)!;
}

export const all = (path: string, selector: string) => trees.get(path)!.querySelectorAll(selector);
export const namesIn = (parent: SourceElement): string[] =>
  parent.querySelectorAll('a[href*="editor.html#example="]').map((link) => link.getAttribute('href')!.split('=')[1]!);
export const nameOfQuiz = (quiz: SourceElement): string =>
  `quiz/${quiz.querySelector('.run')!.getAttribute('data-example')}`;

// The guide's scripts add the links to its steps, folds, runs and quizzes.
export const names = new Set([
  ...all('index.html', 'li[data-ds-for]').map(({ id }) => `guide/${id}`),
  ...all('index.html', '[picture]').flatMap((diagram) => (diagram.closest('.folds') ? `guide/${diagram.id}` : [])),
  ...all('examples/runs.html', 'figure').map((figure) => `runs/${figure.getAttribute('data-example')}`),
  ...all('index.html', '.quiz').map(nameOfQuiz),
  // The search's scenarios and settings have no original, and a test of their own.
  ...[...trees.values()].flatMap(namesIn).filter((name) => !name.startsWith('feature/')),
]);
