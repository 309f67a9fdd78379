import { playedSpan } from '../../../src/story/figure/span.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { sample } from '../../sample.ts';
import { loadOracle } from '../truth/support/oracles.ts';
import { verifyFigure } from '../truth/support/verify.ts';
import { figureNames, positionsOf, sharedFigure } from './support.ts';

const named = await Promise.all(slugs.map(async (slug) => [slug, await figureNames(slug)] as const));

describe('the figure', () => {
  for (const [slug, names] of named)
    for (const name of names) {
      it(`${slug} ${name} is true in each position, and after early, late and double presses`, async () => {
        const { concept, oracle } = await loadOracle(slug);
        const positions = await positionsOf(await sharedFigure(slug, name));
        const span = playedSpan(positions[0]!)!;
        const untruths = positions.flatMap(({ story }, at) =>
          // A late press comes after the whole story has been checked.
          [[1], at === 0 ? [0.1] : [0.4, 0.45]].flatMap((presses) =>
            sample([0, 1, 2], 1, `${name} ${presses}`).flatMap(
              (button) => verifyFigure(concept, oracle, { recipe: story.recipe, span, presses, button })?.message ?? [],
            ),
          ),
        );
        assert.ok(untruths.length === 0, [...new Set(untruths)].join('\n'));
      });
    }
});
