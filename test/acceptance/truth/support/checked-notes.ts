/** Plays the introduction of a tag, and has its oracle check the captions and the picture. */
import { scenarioFor } from '../../../../src/models/kernel/scenario.ts';
import type { Span } from '../../../../src/story/figure/span.ts';
import type { StagedRecipe } from '../../../../src/story/run/recipe.ts';
import { assert } from '../../../assert.ts';
import { openedTag } from '../../subjects/tags.ts';
import { loadOracle } from './oracles.ts';
import { verifyFigure } from './verify.ts';

type Claims = Awaited<ReturnType<typeof loadOracle>>['oracle']['claims'];

async function verify(slug: string, recipe: StagedRecipe, span: Span, claims: Claims): Promise<void> {
  const { concept, oracle } = await loadOracle(slug);
  const { fit: _, ...fitted } = scenarioFor(concept, recipe)!;
  const untruth = verifyFigure(
    { ...concept, scenarios: new Map([...concept.scenarios, [recipe.scenario, fitted]]) },
    { ...oracle, claims },
    { recipe: { ...recipe, paces: fitted.paces! }, span, presses: [1], button: 0 },
  );
  assert.equal(untruth?.message ?? '', '');
}

/** Checks the captions of an introduction that has a reader's values. Each element's own tests check its picture. */
export async function checkCaptions(slug: string, recipe: StagedRecipe, span: Span): Promise<void> {
  const { oracle } = await loadOracle(slug);
  const claims = new Proxy(oracle.claims, {
    has: () => true,
    get: (all, id: string) => (id.includes('.note.') ? all[id] : () => true),
  });
  await verify(slug, recipe, span, claims);
}

/** The names of the captions that were shown and found true, in the order of their first appearance. */
export async function checkedNotes(slug: string, attributes: string): Promise<string[]> {
  const { oracle } = await loadOracle(slug);
  const { recipe, span } = await openedTag(slug, attributes);

  const told = new Set<string>();
  const claims = { ...oracle.claims };
  for (const [id, claim] of Object.entries(claims)) {
    const name = id.split('.note.')[1];
    if (!name || typeof claim !== 'function') continue;
    claims[id] = (...evidence) => {
      if (evidence[1].nowUs < 1000 * span!.endMs - 1) told.add(name);
      return claim(...evidence);
    };
  }

  await verify(slug, recipe, span!, claims);
  return [...told];
}
