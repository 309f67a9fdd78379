/**
 * Finds the diagrams in a page's source: `<ds-…>` elements, and `<div data-ds="…">` for editors that strip unknown
 * tags.
 */
import { wordsIn } from '../../story/markup/parse-step.ts';
import type { WrittenStep } from '../../story/markup/parse-step.ts';
import { unclosedTag, unusedChildren } from '../../story/checks/content.ts';
import type { Finding } from '../../story/checks/finding.ts';
import { strayChildren } from '../../story/checks/stray-children.ts';
import { asChild, timedChildrenOf } from '../../story/markup/children.ts';
import type { Child } from '../../story/markup/element.ts';
import { idOfDiagram, meansAnother } from '../../story/markup/find-diagram.ts';
import { isOurs, playedSlugs } from '../../story/markup/tags.ts';
import { importedConcepts } from './imported-concepts.ts';
import { parseTree } from './elements.ts';
import type { SourceElement } from './elements.ts';
import { HtmlProblem, lineAt, tagsOf, unknownReference } from './html.ts';
import { problemOf } from './diagnostics.ts';
import type { SourceProblem } from './diagnostics.ts';

export type { SourceProblem };

/** The class of the stills inserted into diagrams. The next run replaces any image that has it. */
export const posterClass = 'ds-poster';

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Replaces a span of the source. */
export interface Edit extends Span {
  readonly text: string;
}

export interface FoundChild extends Child {
  readonly line: number;
  readonly element: SourceElement;
}

export interface FoundFigure {
  /** The tag without `ds-`, or the whole tag of a protocol. */
  readonly slug: string;
  /** As written, for messages: `<ds-raft-cluster>` or `<div data-ds="raft-cluster">`. */
  readonly label: string;
  readonly line: number;
  readonly id: string;
  /** The nearest `lang` attribute, defaulting to English. */
  readonly language: string;
  readonly rightToLeft: boolean;
  /** By name, without a stand-in's `data-ds-` prefix. */
  readonly attributes: ReadonlyMap<string, string>;
  /** Timed children, in source order. */
  readonly children: readonly FoundChild[];
  /** The page's reading steps for this diagram. */
  readonly steps: readonly (FoundChild & WrittenStep)[];
  readonly element: SourceElement;
  /** The range between its start and end tags. */
  readonly content: Span;
  /** Stills from earlier runs, in source order. */
  readonly posters: readonly Span[];
}

const viewSlugs = ['chart', 'sequence'] as const;

/** A chart or sequence diagram. */
export interface FoundView extends FoundFigure {
  readonly slug: (typeof viewSlugs)[number];
  /** The enclosing diagram, if this view is its strip. */
  readonly parent: FoundFigure | undefined;
}

export interface Found {
  readonly root: SourceElement;
  /** Children that belong to no diagram. */
  readonly strays: readonly Finding[];
  readonly figures: readonly FoundFigure[];
  readonly views: readonly FoundView[];
  /** Errors that prevent editing the page. */
  readonly problems: readonly SourceProblem[];
  /** Notes on skipped elements. */
  readonly notes: readonly SourceProblem[];
}

const tagsFor = (slugs: Iterable<string>): string => [...slugs].map((slug) => `ds-${slug}`).join();
const diagramTags = (): string => [tagsFor(playedSlugs), ...importedConcepts.keys()].join();
const drawnTags = (): string => `${diagramTags()},${tagsFor(viewSlugs)}`;

const childOf = (element: SourceElement): FoundChild => ({ ...asChild(element), line: element.line, element });

/** What the page around a text gives its diagrams. */
export type Around = { readonly lang?: string; readonly dir?: string };

function figureOf(element: SourceElement, around: Around): FoundFigure {
  const id = idOfDiagram(element);
  const inherited = (name: keyof Around) => element.closest(`[${name}]`)?.getAttribute(name) ?? around[name] ?? '';
  const steps = element.getRootNode().querySelectorAll('[data-ds-for]:not([data-ds])');
  return {
    element,
    slug: importedConcepts.has(element.localName) ? element.localName : element.localName.slice(3),
    label: element.label,
    line: element.line,
    id,
    language: /^[a-z\d-]{2,35}$/i.test(inherited('lang')) ? inherited('lang') : 'en',
    rightToLeft: inherited('dir').toLowerCase() === 'rtl',
    attributes: new Map(element.attributes.map(({ name, value }) => [name, value])),
    children: (timedChildrenOf(element) as SourceElement[]).map(childOf),
    steps: steps
      .filter((step) => id !== '' && step.getAttribute('data-ds-for') === id && !meansAnother(step, element))
      .map((step) => ({ ...childOf(step), ...wordsIn(step) })),
    content: { from: element.place.start!.to, to: Math.max(element.place.start!.to, element.place.end!.from) },
    posters: element
      .querySelectorAll(`img.${posterClass}`)
      .filter((image) => image.closest(drawnTags()) === element)
      .map(({ place }) => ({ from: place.start!.from, to: place.start!.to })),
  };
}

/** Browsers show an unknown reference such as `&nope;` literally, which authors never want in an attribute. */
function unknownReferences({ element, label }: FoundFigure, html: string): SourceProblem[] {
  return [element, ...element.querySelectorAll('ds-at,ds-note,ds-node,ds-link,[data-ds]')]
    .flatMap(({ place }) => place.start?.attributes ?? [])
    .flatMap(({ name, raw, at }) => {
      const unknown = unknownReference(raw);
      const text = `${label} ${name}="${raw.slice(0, 40)}": ${unknown} is not supported here; type the character itself, or a numeric reference such as &#233;`;
      return unknown ? { line: lineAt(html, at), text } : [];
    });
}

/** Other libraries use `ds-` tags too, so these are not errors. */
function skippedIn(root: SourceElement): SourceProblem[] {
  return root.querySelectorAll(':not(ds-at,ds-note,ds-node,ds-link)').flatMap((element) => {
    const standsFor = element.getAttribute('data-ds')?.toLowerCase();
    const tag = standsFor ? `ds-${standsFor}` : element.localName;
    const isSkipped = /^ds-(?!(?:at|no[dt]e|link)$)/.test(tag) && !isOurs(tag) && !element.closest(drawnTags());
    return isSkipped ? { line: element.line, text: `${element.label} is not a built-in element; skipped` } : [];
  });
}

function treeOf(html: string, isJsx: boolean, problems: SourceProblem[]): SourceElement {
  try {
    return parseTree(html, tagsOf(html), isJsx);
  } catch (error) {
    if (!(error instanceof HtmlProblem)) throw error;
    problems.push({ line: lineAt(html, error.at), text: error.message });
    return parseTree('', []);
  }
}

/** Finds all diagrams. Markup errors are returned in `problems` instead of being thrown. */
export function findFigures(html: string, isJsx = false, around: Around = {}): Found {
  const problems: SourceProblem[] = [];
  const figures: FoundFigure[] = [];
  const views: FoundView[] = [];
  const root = treeOf(html, isJsx, problems);
  const strays = strayChildren(root, (stray, diagram) => {
    (stray as SourceElement).attributes.push({ name: 'data-ds-strayed', value: '' });
    (diagram as SourceElement).append(stray as SourceElement);
  });
  for (const element of root.querySelectorAll(drawnTags())) {
    const parent = figures.find((figure) => figure.element === element.parentElement?.closest(diagramTags()));
    const nested = parent ? unusedChildren(parent.element).filter((finding) => finding.element === element) : [];
    const broken = [...unclosedTag(element), ...nested];
    problems.push(...broken.map(problemOf));
    if (broken.length > 0 || !element.isClosed) continue;
    const figure = figureOf(element, around);
    problems.push(...unknownReferences(figure, html));
    const view = viewSlugs.find((slug) => slug === figure.slug);
    if (view) views.push({ ...figure, slug: view, parent });
    else figures.push(figure);
  }
  return { root, strays, figures, views, problems, notes: skippedIn(root) };
}
