/**
 * Every sentence, caption, verdict and event that a diagram tells is true, whatever a reader does and when. Longer:
 * `npm run test:deep -- truth`.
 */
import { assert } from '../../assert.ts';
import { hear } from './hearing.ts';
import { courtOf, judged } from './judges.ts';

describe('what is said', () => {
  for (const slug of judged) {
    it(`by ${slug} is true under random actions at random times`, async function () {
      const { concept, judge } = await courtOf(slug);
      for (let seed = 1; seed <= 40; seed += 1) assert.equal(hear(concept, judge, { seed })?.message ?? '', '');
    });
  }
});
