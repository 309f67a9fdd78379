/**
 * What the gallery's figures offer to an author's markup: the names of their nodes, and their readouts. Pages depend on
 * both, so `test/vectors/offers` records them.
 */
import { prepare } from '../src/document/source/diagram.ts';
import { findFigures } from '../src/document/source/figures.ts';
import { builtInConcept, flowchartPage } from '../src/document/source/page.ts';
import type { Plain } from '../src/models/kernel/model.ts';
import { scriptTexts } from '../src/story/catalogue/script-texts.ts';
import type { Concept, Moment } from '../src/story/concept.ts';
import { loadSwitch } from '../src/story/figure/switch.ts';
import { storyFrom } from '../src/story/markup/outline.ts';
import { momentOf } from '../src/story/moment.ts';
import { pictureOf } from '../src/story/picture/picture-of.ts';
import { recipeEnd, startRun, startWithIds } from '../src/story/story.ts';
import { entryOf } from '../src/story/text/measures.ts';
import type { Measures } from '../src/story/text/measures.ts';
import { addDefaults, translator } from '../src/story/text/strings.ts';
import { loadWording, wordingOf } from '../src/story/wording/load.ts';
import { slugs } from './golden.ts';

type Lists = Record<string, string[]>;

export interface FigureOffers {
  /** By id, every name that markup can use for a node. */
  readonly nodes: Lists;
  /** For each readout with placeholders, such as `ringShare.<server>`, the ids and keys that fill them. */
  readonly readouts: Lists;
}

export interface Offers {
  /** Those of the element, which each of its figures has. */
  readonly readouts: readonly string[];
  readonly figures: Record<string, FigureOffers>;
}

export const offeringSlugs: readonly string[] = [...slugs, 'script'];

/** The markup of each of an element's figures, by its name. */
function figuresOf(slug: string, concept: Concept<object, unknown>): Map<string, string> {
  if (slug === 'script') return new Map([...scriptTexts].map(([name, text]) => [name, flowchartPage(text)]));
  const names = [...concept.scenarios].flatMap(([name, { figure }]) => (figure ? name : []));
  return new Map(names.map((name) => [name, `<ds-${slug} scenario="${name}"></ds-${slug}>`]));
}

/** The opening and the ending of a figure, in each position of its switch. */
async function* momentsOf(markup: string, concept: Concept<object, unknown>): AsyncGenerator<Moment<unknown>> {
  const outline = prepare(findFigures(markup).figures[0]!, concept);
  const { settings, span } = outline;
  await loadWording(settings.values);
  const written = storyFrom(outline, translator('en', wordingOf(concept, settings.values)));
  const control = (await loadSwitch(outline, written))!;
  const withIds = { ...written, recipe: startWithIds(written).recipe };
  for (const position of control.values.keys()) {
    const story = control.vary(withIds, position);
    const run = startRun(story);
    const endMs = concept.scripted ? recipeEnd(concept, story.recipe) : span!.endMs;
    // A system has all its parts and links from the start, and simulating it would take longer than all the others.
    const times = concept.slug === 'system' ? [0] : [span?.openMs ?? 0, endMs];
    for (const ms of times) {
      run.advance(ms, () => false);
      const moment = momentOf(story, run, { settings });
      await concept.growth?.load(moment);
      yield moment;
    }
  }
}

/** The paths to the values in some readouts, such as `ringShare.s1`. The items of a list have no names to lose. */
function pathsIn(value: Plain | undefined, path: readonly string[] = []): string[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [path.join('.')];
  return Object.entries(value).flatMap(([key, inner]) => pathsIn(inner, [...path, key]));
}

function add(lists: Lists, key: string, items: readonly string[]): void {
  lists[key] = [...new Set([...(lists[key] ?? []), ...items])].sort();
}

async function offersOfFigure(markup: string, concept: Concept<object, unknown>, measures: Measures) {
  const offers: FigureOffers = { nodes: {}, readouts: {} };
  const paths = new Set<string>();
  for await (const moment of momentsOf(markup, concept)) {
    const { name, state } = moment;
    const nodes = concept.nodes(state);
    for (const id of nodes) add(offers.nodes, id, [name(id), name.former(id), name.alias(id)]);
    // Clients are only in the picture, where `hide`, `names` and `bodies` can name them.
    for (const { id } of pictureOf(concept, moment).nodes) add(offers.nodes, id, [name(id)]);
    for (const path of pathsIn(concept.readouts(moment))) paths.add(path);
  }
  for (const path of paths) {
    const parts = entryOf(path, measures)?.split('.') ?? [];
    const keys = path.split('.').filter((_, at) => parts[at]?.startsWith('<'));
    if (keys.length > 0) add(offers.readouts, parts.join('.'), [keys.join('.')]);
  }
  return offers;
}

/** Plays each of an element's figures, and lists what it offers. */
export async function offersOf(slug: string): Promise<Offers> {
  const concept = await builtInConcept(slug);
  addDefaults('en', concept.strings);
  const measures = concept.measures ?? {};
  const figures: Offers['figures'] = {};
  for (const [name, markup] of figuresOf(slug, concept))
    figures[name] = await offersOfFigure(markup, concept, measures);
  return { readouts: Object.keys(measures).sort(), figures };
}

/** One phrase for each thing on offer. */
function itemsOf({ readouts, figures }: Offers): string[] {
  const ofFigure = (figure: string, offers: FigureOffers): string[] => [
    ...Object.entries(offers.nodes).flatMap(([id, names]) =>
      names.map((name) => `the name "${name}" of the node ${id} in ${figure}`),
    ),
    ...Object.entries(offers.readouts).flatMap(([readout, keys]) =>
      keys.map((key) => `the readout ${readout} for ${key} in ${figure}`),
    ),
  ];
  return [
    ...readouts.map((readout) => `the readout ${readout}`),
    ...Object.entries(figures).flatMap(([figure, offers]) => ofFigure(figure, offers)),
  ];
}

/** What `offers` has, and `others` has not. */
function onlyIn(offers: Offers, others: Offers): string {
  const known = new Set(itemsOf(others));
  return itemsOf(offers)
    .filter((item) => !known.has(item))
    .map((item) => `- ${item}\n`)
    .join('');
}

/** Explains what the figures have lost since they were recorded. Null if they have lost nothing. */
export function lossIn(slug: string, recorded: Offers, actual: Offers): string | null {
  const lost = onlyIn(recorded, actual);
  if (!lost) return null;
  return `<ds-${slug}> has lost:
${lost}Pages use these. Restore them, or give the upgrade step in CHANGELOG.md and edit test/vectors/offers/${slug}.json.`;
}

/** Explains what the figures offer that is not recorded yet. Null if everything is. */
export function additionIn(slug: string, recorded: Offers, actual: Offers): string | null {
  const added = onlyIn(actual, recorded);
  if (!added) return null;
  return `<ds-${slug}> has gained:
${added}Record these: node --import ./tools/ts-node-hook.mjs tools/figures/offers.mjs ${slug}`;
}
