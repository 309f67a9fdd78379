/**
 * Every sentence, caption, verdict, event and readout that a diagram shows is true, whatever the reader does. For a
 * longer run: `npm run test:deep -- truth`.
 */
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { playScript, verifyRun } from './support/verify.ts';
import { loadOracle } from './support/oracles.ts';
import { Sensitivity } from './support/readouts.ts';

describe('every statement', () => {
  for (const slug of slugs) {
    it(`by ${slug} is true under random actions at random times`, async function () {
      const { concept, oracle } = await loadOracle(slug);
      const sensitivity = new Sensitivity(oracle);
      for (let seed = 1; seed <= 40; seed += 1)
        assert.equal(verifyRun(concept, oracle, { seed, sensitivity })?.message ?? '', '');
      for (const script of oracle.scripts ?? []) playScript(concept, oracle, script, 1, sensitivity);
      assert.equal(sensitivity.unproven.join(' '), '', 'these checks never rejected a wrong value');
    });
  }
});

describe('every readout', () => {
  for (const slug of slugs) {
    it(`of ${slug} has a check or an exemption, and every check has a readout`, async () => {
      const { concept, oracle } = await loadOracle(slug);
      const entries = Object.keys(concept.measures!);
      const covered = [...Object.keys(oracle.readouts ?? {}), ...(oracle.auditedReadouts ?? [])];
      assert.deepEqual(
        {
          unchecked: entries.filter((entry) => !covered.includes(entry)),
          unknown: covered.filter((entry) => !entries.includes(entry)),
        },
        { unchecked: [], unknown: [] },
      );
    });
  }
});
