/** Reads an HTML, Markdown or Mermaid file and builds the stories of its diagrams. */
import { isSequenceDiagram, maxLength, readFence } from '../../fences/fence.ts';
import { toHtml } from '../../fences/render.ts';
import { element } from '../../fences/tree.ts';
import { escapeCode } from '../../scene/escape.ts';
import { inEnglish } from '../../story/text/message.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { findFigures } from './figures.ts';
import type { Around, Found, FoundFigure, SourceProblem } from './figures.ts';
import { openStory, prepare } from './diagram.ts';
import type { AnyConcept, Diagram, Plays, Prepared } from './diagram.ts';
import { decode } from './encoding.ts';
import { importedConcepts } from './imported-concepts.ts';
import { linkedFigures } from './linked-figures.ts';
import { ownTags } from './custom-diagrams.ts';
import { inContext, reasonOf } from '../errors.ts';
import { directionOf, readFrontMatter } from '../article/front-matter.ts';
import { frontMatter, readMarkdown } from './markdown.ts';
import type { Markup } from './markdown.ts';
import { problemOn, problemOnError } from './diagnostics.ts';
import { dialectOf } from './commonmark.ts';
import { strayTagsInHtml } from './stray-tags.ts';

/** Where a page and the files that it names come from. */
export interface Files {
  /** Rejects with a reason if the file cannot be read. */
  read(path: string): Promise<Uint8Array>;
  /** Resolves a path against the folder of a file. */
  beside(file: string, path: string): string;
  /** The folders in which a URL that starts with a slash is looked up, in order. Without them, only a browser can. */
  urlRoots?(): Promise<readonly string[]>;
}

export interface Page extends Found, Markup {
  readonly path: string;
  readonly source: string;
  readonly isMarkdown: boolean;
  readonly prepared: readonly Prepared[];
  /** The figures that can run. */
  readonly diagrams: ReadonlyMap<FoundFigure, Diagram>;
  /** Figures whose `src` only a browser can load. */
  readonly remote: readonly SourceProblem[];
}

export async function builtInConcept(slug: string): Promise<AnyConcept> {
  const { concept } = (await import(`../../elements/${slug}/${slug}.concept.ts`)) as { readonly concept: AnyConcept };
  await concept.loadDependencies?.();
  return concept;
}

const conceptOf = ({ slug, element }: FoundFigure) => importedConcepts.get(element.localName) ?? builtInConcept(slug);

export { problemOn };

export const isMarkdownFile = (path: string): boolean => /\.(?:md|mdx|markdown|mdown|mkd|qmd|rmd)$/i.test(path);
export const isMermaidFile = (path: string): boolean => /\.(?:mmd|mermaid)$/i.test(path);
export const isPageFile = (path: string): boolean =>
  /\.html?$/i.test(path) || isMarkdownFile(path) || isMermaidFile(path);

/** The limit for fences does not apply to a file, whose diagram reports its own. */
const asFence = (source: string) => readFence('mermaid', source.slice(0, maxLength));

const markerProblems = (source: string): SourceProblem[] =>
  (asFence(source)?.problems ?? []).map(({ line, phrase }) => ({ line, text: inEnglish(phrase) }));

/** Wraps a Mermaid file in HTML, with its line numbers and the attributes from its `%% ds` line. An empty element would run the built-in system. */
export function flowchartPage(source: string): string {
  if (source.trim() === '') return '';
  const [marked] = asFence(source)?.nodes ?? [];
  const [tag, strip] = isSequenceDiagram(source.replace(/\r\n?/g, '\n'))
    ? ['ds-script', '<ds-sequence folded></ds-sequence>']
    : ['ds-system', ''];
  const start = toHtml(element(tag, typeof marked === 'object' ? marked.attributes : [], [])).replace(`</${tag}>`, '');
  return `${start}<pre class="mermaid">${escapeCode(source)}</pre>${strip}</${tag}>`;
}

/** The file that a relative URL names. As on a server, a `%` that starts no escape stands for itself. */
const pathOf = (url: string): string =>
  url
    .replace(/[?#].*$/s, '')
    .replace(/(?:%[\da-f]{2})+/gi, (escapes) =>
      new TextDecoder().decode(Uint8Array.from(escapes.split('%').slice(1), (hex) => parseInt(hex, 16))),
    );

/** Reads the file that a URL in a page names. */
async function readUrl(url: string, page: string, files: Files): Promise<Uint8Array> {
  if (!url.startsWith('/')) return files.read(files.beside(page, pathOf(url)));

  const roots = await files.urlRoots!();
  let reason = '';
  for (const root of roots)
    try {
      return await files.read(root + pathOf(url).slice(1));
    } catch (error) {
      reason ||= reasonOf(error);
    }
  const advice = `. The site's root is taken to be ${roots.join(' or ')}. If it is another folder, run the command there`;
  throw new Error(reason + (roots.length > 1 ? advice : ''));
}

export interface Reading {
  readonly around?: Around | undefined;
  /** The id or position of the only diagram that is needed. Those that have no link to it are not opened. */
  readonly only?: string | null;
  /** Shared with another reading of the same post. */
  readonly plays?: Plays;
}

export async function readPage(path: string, files: Files, reading: Reading = {}): Promise<Page> {
  const { around, only = null, plays = new Map() } = reading;
  const source = await inContext(`${path}: cannot be read`, async () => decode(await files.read(path)));
  const isMarkdown = isMarkdownFile(path);
  const markup: Markup = isMarkdown
    ? readMarkdown(source, dialectOf(path))
    : {
        html: isMermaidFile(path) ? flowchartPage(source) : source,
        fences: [],
        problems: isMermaidFile(path) ? markerProblems(source) : [],
        warnings: isMermaidFile(path) ? [] : strayTagsInHtml(source),
      };
  const { fields } = readFrontMatter((isMarkdown && frontMatter.exec(source)?.[0]) || '');
  const all = findFigures(markup.html, markup.isJsx, { lang: fields.language, dir: directionOf(fields), ...around });
  // The page may have its own <ds-paxos>, which the built-in one must not stand in for.
  const own = ownTags(all.root).filter((tag) => !importedConcepts.has(tag));
  const found = { ...all, figures: all.figures.filter(({ element }) => !own.includes(element.localName)) };
  const problems = [...markup.problems, ...found.problems];
  const remote: SourceProblem[] = [];
  const wanted = only === null ? found.figures : linkedFigures(found, only);
  const prepared = await Promise.all(wanted.map(async (figure) => prepare(figure, await conceptOf(figure))));
  const diagrams = new Map<FoundFigure, Diagram>();
  for (const each of prepared) {
    const url = String(each.settings.get('src'));
    const src = `src="${excerpt(url)}"`;
    if (/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(url) || (url.startsWith('/') && !files.urlRoots)) {
      remote.push(problemOn(each.figure, `${src}: only files of this site can be read`));
      continue;
    }
    const openFile = async () => openStory(each, prepared, decode(await readUrl(url, path, files)), plays);
    try {
      diagrams.set(each.figure, await (url === '' ? openStory(each, prepared, null, plays) : inContext(src, openFile)));
    } catch (error) {
      problems.push(problemOnError(each.figure.element, error));
    }
  }
  // A tag with `src` is judged with what it takes from its file.
  const whole = prepared.map((each) => (diagrams.get(each.figure)?.isRecorded ? diagrams.get(each.figure)! : each));
  return { ...markup, ...found, problems, path, source, isMarkdown, prepared: whole, diagrams, remote };
}

/** Strips control characters, so that text from a page cannot move the terminal's cursor. */
export const oneLine = (text: string): string => text.replace(/\p{Cc}+/gu, ' ');
