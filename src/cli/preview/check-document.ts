/** The problems that only a rendered page shows: its Markdown, the files that it needs, and its scripts. */
import { documentOf } from '../../document/article/document.ts';
import type { Folder } from '../assets/folder.ts';
import { decodeUrl, isLoader, isLocal, libraryPathOf, lineOf, mapUrls, pathOf } from '../assets/references.ts';
import { attributeOf, descendants, hasWord, parseDocument } from '../../document/article/tree.ts';
import type { Element } from '../../document/article/tree.ts';
import { ownPath } from '../../preview/messages.ts';
import type { SourceProblem } from '../../document/source/diagnostics.ts';
import { posterClass } from '../../document/source/figures.ts';
import type { Page } from '../../document/source/page.ts';

/** The text that shows where an element runs code. A frame of a local file counts, since that may have scripts. */
function scriptIn(element: Element): string | undefined {
  const { tagName, attrs } = element;
  const isData = /json|importmap/i.test(attributeOf(element, 'type') ?? '');
  if (tagName === 'script') return isLoader(element) || isData ? undefined : '<script';
  const source = attributeOf(element, 'src') ?? attributeOf(element, 'data') ?? '';
  if (/^(iframe|object|embed)$/.test(tagName) && isLocal(source)) return `<${tagName}`;
  const handler = attrs.find(({ name, value }) => /^on\w{4}|^srcdoc$/.test(name) || /^\s*javascript:/i.test(value));
  return handler && `${handler.name}=`;
}

function scriptNotes({ source, isMarkdown }: Page, elements: readonly Element[], noScripts: boolean): SourceProblem[] {
  const script = elements.map(scriptIn).find(Boolean);
  if (!script || !(isMarkdown || noScripts)) return [];
  const text = noScripts
    ? '--no-scripts keeps this script from running'
    : "this post has a script, which can read every file in its folder. Preview somebody else's draft with --no-scripts";
  return [{ line: lineOf(script, source.toLowerCase()), text, isNote: true }];
}

export async function checkDocument(page: Page, folder: Folder, noScripts: boolean): Promise<SourceProblem[]> {
  const { path, source } = page;
  const { html, problems } = documentOf(path, source.replace(/^\ufeff/, ''));
  const elements = descendants(parseDocument(html));
  const missing = new Map<string, SourceProblem>();
  // Stills are not shown while the diagrams are live, and `build` draws new ones.
  for (const element of elements.filter((each) => !hasWord(each, 'class', posterClass)))
    await mapUrls(element, async (url, use) => {
      // The checker reads saved runs itself.
      if (use === 'link' || use === 'run' || !isLocal(url) || url.startsWith(ownPath) || libraryPathOf(url)) return url;
      const file = pathOf(url, path);
      if (!(await folder.find(file)))
        missing.set(url, { line: lineOf(url, source), text: `${decodeUrl(url)}: ${await folder.whyMissing(file)}` });
      return url;
    });
  return [...problems, ...missing.values(), ...scriptNotes(page, elements, noScripts)];
}
