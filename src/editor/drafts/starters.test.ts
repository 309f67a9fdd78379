import { assert } from '../../../test/assert.ts';
import { reportOn } from '../check/read.ts';
import { starters } from './starters.ts';

describe('the editor’s starters', () => {
  for (const { name, text } of starters)
    it(`"${name}" runs without a problem`, async () => {
      const { problems, figures } = await reportOn(text);
      assert.deepEqual(problems, []);
      assert.deepEqual(
        figures.map(({ runs }) => runs),
        [true],
      );
    });
});
