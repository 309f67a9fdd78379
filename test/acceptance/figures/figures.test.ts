import { playedSpan } from '../../../src/story/figure/span.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { pairs, sample } from '../../sample.ts';
import { loadOracle } from '../truth/support/oracles.ts';
import { verifyFigure } from '../truth/support/verify.ts';
import { figureNames, positionsOf, sharedFigure } from './support.ts';

const named = await Promise.all(slugs.map(async (slug) => [slug, await figureNames(slug)] as const));
const figures = named.flatMap(([slug, names]) => names.map((name) => [slug, name] as const));

/** A late press comes after the whole story has been checked, so every figure has one in each position. */
const late = [0, 1].map((position) => ({ position, presses: [1] }));
const interruptions = pairs(
  figures,
  [
    { position: 0, presses: [0.1] },
    { position: 1, presses: [0.4, 0.45] },
  ],
  'presses',
);

describe('the figure', () => {
  for (const figure of figures) {
    const [slug, name] = figure;
    const plays = [...late, ...interruptions.flatMap(([each, play]) => (each === figure ? play : []))];
    it(`${slug} ${name} is true in each position, and after presses during and after its story`, async () => {
      const { concept, oracle } = await loadOracle(slug);
      const positions = await positionsOf(await sharedFigure(slug, name));
      const span = playedSpan(positions[0]!)!;
      const untruths = plays.flatMap(({ position, presses }) => {
        const { recipe } = positions[position]!.story;
        return sample([0, 1, 2], 1, `${name} ${presses}`).flatMap(
          (button) => verifyFigure(concept, oracle, { recipe, span, presses, button })?.message ?? [],
        );
      });
      assert.ok(untruths.length === 0, [...new Set(untruths)].join('\n'));
    });
  }
});
