import { drawMarks } from '../../../story/picture/picture-of.ts';
import { assert } from '../../../../test/assert.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import '../graph/index.ts';
import { concept } from '../system.concept.ts';
import { momentAt } from '../testing.ts';

/** The links that show their rate on a phone. */
function linksWithRates(flow: string): readonly string[] {
  const parts = Object.fromEntries(
    flow
      .split(' > ')[0]!
      .split(', ')
      .map((name) => [name, 'rate=50']),
  );
  const builder = new PictureBuilder();
  drawMarks(concept, { ...momentAt(4, { flow, parts }), tall: true, usPerViewingMs: 8000 } as never, builder);
  return builder.picture().labels.flatMap(({ id }) => /^route\/(.+)\/count$/.exec(id)?.[1] ?? []);
}

describe('link rates on a phone', () => {
  it('are shown along a chain', () => {
    assert.deepEqual(linksWithRates('clients > api > db'), ['clients>api', 'api>db']);
  });

  it('are omitted on links that run side by side', () => {
    assert.deepEqual(linksWithRates('web, mobile > api > db'), ['api>db']);
  });
});
