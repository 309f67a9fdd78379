/** Each element's `measures` table lists exactly its readouts, with their units. */
import type { Plain } from '../../../src/models/kernel/model.ts';
import { strings as chartStrings } from '../../../src/languages/en/chart.ts';
import { entryOf } from '../../../src/story/text/measures.ts';
import type { Measures, Unit } from '../../../src/story/text/measures.ts';
import { assert } from '../../assert.ts';
import { conceptOf, modelSlugs, momentOf, sharedRunOf, slugs } from '../../golden.ts';

/** Flattens readouts into dotted names and values. A list with its own table entry is kept whole. */
function* leaves(value: Plain, measures: Measures, name = ''): Generator<readonly [string, Plain]> {
  if (typeof value !== 'object' || (Array.isArray(value) && entryOf(name, measures) !== undefined)) yield [name, value];
  else
    for (const [key, item] of Object.entries(value ?? {}))
      yield* leaves(item as Plain, measures, name === '' ? key : `${name}.${key}`);
}

const holds: { readonly [unit in Unit]: (value: Plain) => boolean } = {
  share: (value) => typeof value === 'number' && value >= 0 && value <= 1 + 1e-9,
  ms: (value) => typeof value === 'number' && value >= 0,
  count: (value) => Number.isInteger(value),
  ratio: (value) => typeof value === 'number',
  'per-second': (value) => typeof value === 'number',
  name: (value) => typeof value === 'string',
  word: (value) => typeof value === 'string',
  text: (value) => typeof value === 'string',
  'yes-no': (value) => typeof value === 'boolean',
};

describe('the readout table', () => {
  // A chart labels a protocol's readouts with their names.
  for (const slug of modelSlugs)
    it(`of ${slug} has a chart label for every number except percentiles`, async () => {
      const concept = await conceptOf(slug);
      // A diagram's own table can label its readouts, so that adding one need not touch the chart.
      const labels = { ...chartStrings, ...concept.strings };
      const unlabelled = Object.entries(concept.measures! as Measures).flatMap(([entry, unit]) => {
        const name = entry.split('.').filter((part) => !/^<|^compared$/.test(part));
        const hasLabel = [name.join('.'), name.at(-1)].some((each) => `chart.readout.${each}` in labels);
        // Percentiles have a generic label in every language.
        return hasLabel || /^(?:name|word|yes-no)$/.test(unit) || /p\d\d/i.test(entry) ? [] : entry;
      });
      assert.deepEqual(unlabelled, []);
    });

  for (const slug of slugs) {
    it(`of ${slug} lists the readouts that its scenarios produce, with the right units, and no unknown ones`, async function () {
      const concept = await conceptOf(slug);
      const measures = concept.measures ?? assert.fail('no table');
      const seen = new Set<string>();
      const wrong = new Set<string>();
      const known = new Set<string>();
      for (const scenario of concept.scenarios.keys()) {
        const run = sharedRunOf(concept, { scenario, seed: '1' });
        for (const seconds of [1, 8, 20]) {
          run.seek(seconds * concept.pace);
          const readouts = concept.readouts(momentOf(concept, run));
          for (const name of Object.keys(readouts)) known.add(name);
          for (const [name, value] of leaves(readouts, measures)) {
            const entry = entryOf(name, measures);
            if (entry === undefined) wrong.add(`${name} is not in the table`);
            else seen.add(entry);
            const unit = entry === undefined ? undefined : measures[entry];
            if (unit && ![value].flat().every((item) => holds[unit](item as Plain)))
              wrong.add(`${name} = ${JSON.stringify(value)} is not a ${unit}`);
          }
        }
      }
      const unknown = Object.keys(measures).filter(
        (entry) => !seen.has(entry) && !known.has(entry.split('.')[0] ?? ''),
      );
      assert.deepEqual([[...wrong], unknown], [[], []]);
    });
  }
});
