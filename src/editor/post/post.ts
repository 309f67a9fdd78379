/** Reads the editor's text as the command line reads a file, and finds where each element was typed. */
import { renderMarkdown } from '../../document/article/markdown.ts';
import { customDiagrams } from '../../document/source/custom-diagrams.ts';
import type { SourceElement } from '../../document/source/elements.ts';
import { formatOf } from '../../document/source/format.ts';
import { readMarkdown } from '../../document/source/markdown.ts';
import type { Markup } from '../../document/source/markdown.ts';
import { lineIn, lineStarts } from '../../document/source/stray-tags.ts';
import { readFence } from '../../fences/fence.ts';
import { toHtml } from '../../fences/render.ts';
import { plainNameOf } from '../../loader/placeholder.ts';
import { timedChildrenOf } from '../../story/markup/children.ts';
import { diagramWithId, elementsWithId, idOfDiagram, referrersTo, writtenAs } from '../../story/markup/find-diagram.ts';
import { protocolTags } from '../../story/markup/protocol-tags.ts';
import { playedSlugs } from '../../story/markup/tags.ts';
import { protocolScripts } from '../protocols.ts';
import { fenceAt, placesInFence } from './fence-places.ts';
import { asFile, maxPostLength } from './file.ts';
import { placeOf, treeOf } from './place.ts';
import type { Place } from './place.ts';
import { problemsOn } from './problems.ts';
import type { Fence, Figure, Format, Part, Post } from './types.ts';

export type { Edit, Fence, Figure, Format, Part, Post, Span } from './types.ts';

// The editor's page runs no protocol, but its parsers must know these tags as diagrams.
for (const tag of protocolScripts.keys()) protocolTags.add(tag);

const builtIn = new Set(playedSlugs.map((slug) => `ds-${slug}`));
const isKnown = ({ localName }: SourceElement): boolean => builtIn.has(localName) || protocolTags.has(localName);

const maxFigures = 100;

const tooMany = (count: number, things: string, most: number): string =>
  `This text has ${count.toLocaleString('en')} ${things}, but the editor reads at most ${most.toLocaleString('en')}. Keep only the figures that you want to change`;

/** The elements of `Post.figures`. The command line's list leaves out those that it cannot run. */
function diagramsIn(root: SourceElement): SourceElement[] {
  const custom = new Set(customDiagrams({ root, path: '' }));
  return root.querySelectorAll('*').filter((element) => isKnown(element) || custom.has(element));
}

function partAt(element: SourceElement, place: Place, line: number, fence: Fence | undefined): Part {
  const host = writtenAs(element) as SourceElement;
  const standsFor = host.place === element.place ? host.getAttribute('data-ds')?.toLowerCase() : undefined;
  const attributes = (standsFor ? host : element).attributes.flatMap(({ name, value }) => {
    const plain = standsFor && name !== 'id' ? plainNameOf(name) : name;
    return plain === null ? [] : [[plain, value] as const];
  });
  const form = place.description ? 'description' : standsFor ? 'stand-in' : 'tag';
  const tag = standsFor ? `ds-${standsFor}` : element.localName;
  return { ...place, tag, form, line, fence, element, attributes: new Map(attributes) };
}

function locate(text: string, format: Format, { html, fences: spans }: Markup, root: SourceElement) {
  const toText = (at: number): number => {
    const last = spans.filter(({ markup }) => markup.to <= at).at(-1);
    return last ? at + last.to - last.markup.to : at;
  };
  const whole = { from: 0, to: text.length };
  const fences = spans.map(({ markup, to, prefix }) =>
    format === 'description'
      ? { ...whole, content: whole, prefix: '', mermaid: undefined }
      : fenceAt(text, { from: toText(markup.from), to }, prefix),
  );
  const wrappers = new Map(root.querySelectorAll('div').map((div) => [div.place.start?.from, div]));
  const fenced = new Map(
    spans.flatMap(({ markup }, index) => {
      const wrapper = wrappers.get(markup.from);
      return wrapper ? [...placesInFence(text, fences[index]!, wrapper)] : [];
    }),
  );
  const starts = lineStarts(text);
  const partOf = (element: SourceElement): Part | undefined => {
    const at = element.place.start?.from ?? -1;
    const fence = fences[spans.findIndex(({ markup }) => markup.from <= at && at < markup.to)];
    const place = fence ? fenced.get(element) : placeOf(element, html, toText);
    return place && partAt(element, place, lineIn(starts, place.from), fence);
  };
  return { fences, partOf };
}

function figuresIn(root: SourceElement, partOf: Post['partOf']): Figure[] {
  const diagrams = diagramsIn(root);
  const partsOf = (elements: readonly SourceElement[]): Part[] => elements.flatMap((each) => partOf(each) ?? []);
  // Copies of a figure share its id, so each id is resolved only once. `meant` is null if there is no choice.
  const byId = new Map<string, (readonly [referrer: SourceElement, meant: unknown])[]>();
  const referrersOf = (id: string) => {
    const isShared = elementsWithId(root, id).length > 1;
    const found =
      byId.get(id) ??
      (referrersTo(root, id) as SourceElement[])
        // A stand-in is found twice: as itself, and as the element inside it.
        .filter((other) => !other.hasAttribute('data-ds') && !diagrams.includes(other))
        .map((other) => [other, isShared ? diagramWithId(other, id) : null] as const);
    byId.set(id, found);
    return found;
  };
  return partsOf(diagrams).map((part) => {
    const { element } = part;
    const id = idOfDiagram(element);
    const referrers = referrersOf(id).flatMap(([other, meant]) => (meant === element || meant === null ? other : []));
    return {
      ...part,
      id,
      children: partsOf(timedChildrenOf(element) as SourceElement[]),
      steps: partsOf(referrers.filter((other) => other.hasAttribute('data-ds-for'))),
      controls: partsOf(referrers.filter((other) => !other.hasAttribute('data-ds-for'))),
    };
  });
}

function htmlOf(text: string, format: Format, source: string): string {
  if (format === 'description') return readFence('ds', text)!.nodes.map(toHtml).join('\n');
  return format === 'html' ? text : renderMarkdown(source.replace(/^\ufeff/, ''), 'commonmark').html;
}

/**
 * A missing `>` or quote leaves a `<` or a later quote in an attribute's name. The checker reports that only in our
 * markup, so a stray quote elsewhere must not stop the preview.
 */
function isHalfTyped(element: SourceElement): boolean {
  const names = element.getAttributeNames().join();
  const isOurs = element.localName.includes('-') || /data-ds|command/.test(names);
  return names.includes('<') || (isOurs && /["']/.test(names));
}

function read(text: string): Post {
  const format = formatOf(text);
  const { source } = asFile({ text, format });
  const markup = format === 'html' ? { html: text, fences: [], problems: [] } : readMarkdown(source, 'commonmark');
  const { root, isCut } = treeOf(markup.html);
  const count = root.querySelectorAll('*').filter(isKnown).length;
  if (count > maxFigures) return unread(text, tooMany(count, 'diagrams', maxFigures));
  const { fences, partOf } = locate(text, format, markup, root);
  const figures = figuresIn(root, partOf);
  const isIncomplete =
    isCut ||
    figures.some(({ element }) => !element.isClosed) ||
    root.querySelectorAll('*').some(isHalfTyped) ||
    markup.problems.some(({ ids }) => ids?.includes('fence.unclosed-tag'));
  const post = { text, format, isIncomplete, figures, fences, root, partOf };
  return { ...post, html: htmlOf(text, format, source), problems: problemsOn(post) };
}

const unread = (text: string, why: string): Post => ({
  ...read(''),
  text,
  isIncomplete: true,
  problems: [{ line: 1, text: why }],
});

/** Never throws. */
export function readPost(text: string): Post {
  if (text.length > maxPostLength) return unread(text, tooMany(text.length, 'characters', maxPostLength));
  try {
    return read(text);
  } catch (error) {
    // Thousands of nested tags overflow the stack.
    return unread(text, `This text cannot be read (${String(error)}). Check it for tags that are never closed`);
  }
}

/** The index of the figure whose tag, step or control is at an offset, or -1. */
export const figureAt = ({ figures }: Post, offset: number): number =>
  figures.findIndex((figure) =>
    [figure, ...figure.steps, ...figure.controls].some(({ from, to }) => from <= offset && offset <= to),
  );
