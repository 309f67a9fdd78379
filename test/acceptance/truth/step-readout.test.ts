/** The number that `data-ds-readout` shows matches the run's readout, in the right unit. */
import { failedConditions, readValue } from '../../../src/story/checks/readout-conditions.ts';
import { readoutFact } from '../../../src/story/text/step-readout.ts';
import { assert } from '../../assert.ts';
import { conceptOf, momentOf, runOf, slugs } from '../../golden.ts';

describe("a step's readout", () => {
  for (const slug of slugs)
    it(`of ${slug} passes as an expectation at the same moment`, async () => {
      const concept = await conceptOf(slug);
      const measures = concept.measures ?? {};
      const run = runOf(concept, { scenario: [...concept.scenarios.keys()][0]!, seed: '1' });
      for (const seconds of [2, 10]) {
        run.advance(seconds * concept.pace, () => false);
        const moment = momentOf(concept, run);
        const measured = {
          readouts: concept.readouts(moment),
          measures,
          text: moment.text,
          nameOf: moment.name,
          idOf: (id: string) => id,
        };
        for (const name of Object.keys(measures).filter((each) => !each.includes('<'))) {
          const found = readValue(name, measured);
          if ('problem' in found || typeof found.value !== 'number') continue;
          const { value } = readoutFact({ name, label: '' }, measured);
          assert.deepEqual(failedConditions(`${name}=${value.replaceAll(',', '')}`, measured), []);
        }
      }
    });
});
