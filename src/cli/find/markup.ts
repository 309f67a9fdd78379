/** Writes a search result as the author's element, changing only the attributes that the run needs. */
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import { shorten } from '../../models/protocol/data.ts';
import { escapeText, quoted } from '../../scene/escape.ts';
import { isElement, textData } from '../../story/markup/element.ts';
import type { MarkupElement, MarkupNode } from '../../story/markup/element.ts';
import { noteLength } from '../../story/markup/timed-children.ts';
import type { Caption } from '../../story/markup/timed-children.ts';
import { actionLine, decimal, duration, noteLine } from '../../story/markup/write-markup.ts';
import type { Recipe } from '../../story/run/recipe.ts';
import { uncommented } from '../../story/run/uncommented.ts';
import type { FoundRun } from '../../story/search/find.ts';
import { storyOf } from '../../story/search/story-of.ts';
import { startRun } from '../../story/story.ts';
import type { Story } from '../../story/story.ts';
import { withIds } from '../../story/text/node-ids.ts';
import { importedConcepts } from '../../document/source/imported-concepts.ts';
import type { Diagram } from '../../document/source/diagram.ts';
import { posterClass } from '../../document/source/figures.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';

export const tagOf = ({ figure: { slug } }: Diagram): string => (importedConcepts.has(slug) ? slug : `ds-${slug}`);

const voidTags = /^(?:area|br|col|embed|hr|img|input|source|track|wbr)$/;

/** @param isKept - Applies to descendants too. */
function htmlOf(node: MarkupNode, isKept: (element: MarkupElement) => boolean): string {
  if (!isElement(node)) {
    const text = textData(node) ?? '';
    // A blank line would end the element in Markdown.
    return node.parentElement?.closest('pre')
      ? escapeText(text).replace(/\n(?=\s*\n)/g, '&#10;')
      : escapeText(text.replace(/[ \t\r\n]+/g, ' '));
  }
  if (!isKept(node)) return '';
  const start = `<${[node.localName, ...[...node.attributes].map(({ name, value }) => `${name}=${quoted(value)}`)].join(' ')}>`;
  if (voidTags.test(node.localName)) return start;
  return `${start}${[...node.childNodes].map((child) => htmlOf(child, isKept)).join('')}</${node.localName}>`;
}

/** The fallback text and slots. A still, actions and captions belong to the old story. */
function keptContent({ concept, figure }: Diagram): string[] {
  const replaced = new Set<MarkupElement>([
    ...figure.children.map(({ element }) => element),
    ...(concept.children ? figure.element.querySelectorAll(concept.children.selector) : []),
  ]);
  const isKept = (element: MarkupElement): boolean =>
    !replaced.has(element) && !element.getAttribute('class')?.split(/\s+/).includes(posterClass);
  const pieces = figure.element.childNodes.map((node) => {
    const html = htmlOf(node, isKept);
    return isElement(node) && node.matches('[data-ds],[slot],p') ? `\0${html}\0` : html;
  });
  return pieces
    .join('')
    .split('\0')
    .flatMap((line) => line.trim() || []);
}

/** An action keeps its ids if the names would not be read back as the same nodes. */
function withDisplayNames(action: TimedAction, { concept, nameOf }: Story, state: unknown): TimedAction {
  const ids = concept.nodes(state);
  const name = nameOf.at(state);
  const named = (text: string): string =>
    ids.includes(text) ? name(text) : text.replace(/[^-|,>]+/g, (id) => (ids.includes(id) ? name(id) : id));
  const { target, args } = action;
  const written = {
    ...action,
    ...(target !== undefined && { target: named(target) }),
    ...(typeof args?.['groups'] === 'string' && { args: { ...args, groups: named(args['groups']) } }),
  };
  return JSON.stringify(withIds(written, ids, name)) === JSON.stringify(action) ? written : action;
}

/** @param extras - A story gets captions. It gets no `expect`, because the page would show that as a warning. */
export function markupOf(
  diagram: Diagram,
  recipe: Recipe,
  { seed, timeMs, actions }: FoundRun,
  extras: { readonly notes?: readonly Caption[]; readonly expect?: readonly string[] },
): string {
  const { concept, figure, story } = diagram;
  const { notes = [], expect } = extras;
  const attributes = new Map(figure.attributes);
  for (const name of ['time', 'src', 'sync', 'until', 'expect']) attributes.delete(name);
  const scenario = scenarioFor(concept, story.recipe);
  if (scenario?.actions.length || scenario?.notes?.length) attributes.set('scenario', 'none');
  if (scenario?.picture && !attributes.has('picture')) attributes.set('picture', scenario.picture);
  // Without its scenario or file, the element needs their settings as attributes.
  const implied = storyOf(concept, attributes).recipe.settings;
  const own = concept.children;
  for (const [name, spec] of story.specs) {
    const value = name === 'seed' ? seed : recipe.settings[name]!;
    if (spec.change === 'view' || /^(?:scenario|src|sync)$/.test(name) || name === own?.setting) continue;
    if (String(value) === String(implied[name])) continue;
    const text =
      typeof value !== 'number' ? String(value) : spec.kind === 'duration' ? duration(value) : decimal(value);
    if (value === false) attributes.delete(attributeOf(name, spec));
    else attributes.set(attributeOf(name, spec), value === true ? '' : text);
  }
  if (timeMs > 0) attributes.set('until', duration(timeMs));
  if (expect) attributes.set('expect', expect.join(' '));

  const tag = tagOf(diagram);
  const written = Object.entries(uncommented(concept, Object.fromEntries(attributes)));
  const start = [tag, ...written.map(([name, value]) => (value === '' ? name : `${name}=${quoted(String(value))}`))];
  const settings = uncommented(concept, recipe.settings);
  const parts = own && !attributes.has(own.setting) ? own.markup(String(settings[own.setting] ?? '')) : [];
  const { state } = startRun({ ...story, recipe }).timeline;
  const timed = [
    ...actions.map(
      (action) =>
        [action.timeMs, actionLine(withDisplayNames(action, story, state), (name) => name !== 'groups')] as const,
    ),
    // A caption lasts until the next one.
    ...notes.map(
      ({ fromMs, text }) => [fromMs, noteLine({ fromMs, untilMs: Infinity, text: shorten(text, noteLength) })] as const,
    ),
  ];
  const lines = timed.sort(([a], [b]) => a - b).map(([, line]) => line);
  const content = [...keptContent(diagram), ...parts, ...lines];
  return [`<${start.join(' ')}>`, ...content.map((line) => `  ${line}`), `</${tag}>`].join('\n');
}
