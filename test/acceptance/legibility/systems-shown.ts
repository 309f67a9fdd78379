/** The moments at which every picture of an element is tested: those of its scenarios, and of other settings. */
import type { Moment } from '../../../src/story/concept.ts';
import { camelCase } from '../../../src/story/markup/commands.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { nodeNames } from '../../../src/story/text/node-names.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';
import { commonWords } from '../../../src/languages/en/base.ts';
import { runOf, sharedRunOf } from '../../golden.ts';
import type { AnyConcept } from './moments.ts';

export interface Shown {
  /** Scenario, settings and time, for failure messages. */
  readonly where: string;
  readonly moment: Moment<unknown>;
}

/** A variant changes the size or shape of a diagram, as in `nodes=3; scenario=split-vote`. */
const attributesIn = (variant: string): Record<string, string> =>
  Object.fromEntries(variant.split('; ').map((each) => each.split(/=(.*)/, 2)));

interface Variants {
  readonly variants: readonly string[];
  /** The pictures that all protocols share, but that this one fits with no settings. */
  readonly neverFits?: readonly string[];
}

export const variantsOf = ({ slug }: AnyConcept) => import(`./variants/${slug}.ts`) as Promise<Variants>;

/** The runs of one concept's variants. Its tests follow each other, so those of other concepts are not kept. */
let variantRuns = { slug: '', byVariant: new Map<string, ReturnType<typeof runOf>>() };

const variantRunOf: typeof runOf = (concept, of, written) => {
  if (variantRuns.slug !== concept.slug) variantRuns = { slug: concept.slug, byVariant: new Map() };
  const { byVariant } = variantRuns;
  const key = JSON.stringify([of, written]);
  if (!byVariant.has(key)) byVariant.set(key, runOf(concept, of, written));
  return byVariant.get(key)!;
};

/** Yields `count` moments of each system. They share a run, so each is a function that seeks to its time. */
export async function* systemsShown(concept: AnyConcept, count: number): AsyncGenerator<readonly (() => Shown)[]> {
  await concept.loadDependencies?.();
  addDefaults('en', { ...commonWords, ...concept.strings });
  const text = translator('en');
  const nameOf = nodeNames(concept, text, '');
  const { variants } = await variantsOf(concept);
  const scenarios = [...concept.scenarios.keys()];
  const cases = [
    ...scenarios.map((scenario) => ({ scenario })),
    ...variants.map((variant) => ({ scenario: 'default', ...attributesIn(variant) })),
  ];
  for (const { scenario, ...attributes } of cases) {
    const { seed = 1, untilMs = concept.pace * 30 } = concept.scenarios.get(scenario)!;
    const written = Object.entries(attributes).map(([name, value]) => [camelCase(name), String(value)] as const);
    const of = { scenario, seed: String(seed) };
    const run = written.length > 0 ? variantRunOf(concept, of, Object.fromEntries(written)) : sharedRunOf(concept, of);
    yield Array.from({ length: count }, (_, n) => () => {
      run.seek((untilMs * (n + 0.5)) / count);
      const where = [concept.slug, scenario, ...written.map((each) => each.join('=')), `${Math.round(run.nowMs)} ms`];
      return { where: where.join(', '), moment: momentOf({ text, nameOf }, run) };
    });
  }
}

/** The moment with other view settings. */
export const viewed = (moment: Moment<unknown>, view: Moment<unknown>['settings']): Moment<unknown> => ({
  ...moment,
  settings: { ...moment.settings, ...view },
});

/** The pictures that can show a moment. */
export const picturesFor = ({ pictures }: AnyConcept, moment: Moment<unknown>): readonly string[] =>
  Object.keys(pictures).filter((name) => pictures[name]!.limit?.fits(moment) !== false);
