/** The camera keeps every node, log and queue in view during a default story. */
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { cropped } from './cropped.ts';
import { moments } from './moments.ts';

describe('the camera', () => {
  for (const slug of slugs)
    it(`keeps every node of ${slug} in view at 390, 760 and 1200 px`, async () => {
      const concept = await conceptOf(slug);
      const seed = String(concept.scenarios.get('default')!.seed ?? 1);
      for (const { picture, camera, where } of moments(concept, { scenario: 'default', seed, count: 36 }))
        assert.deepEqual(cropped(picture, camera), [], where);
    });
});
