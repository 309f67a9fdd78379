import { assert } from '../assert.ts';
import { cases } from './cases.ts';
import { compare, readText, stories } from './compare.ts';
import type { Comparison } from './compare.ts';
import { differences } from './differences.ts';
import { accuracyPage } from './page.ts';

const compared = new Map<string, Promise<Comparison>>();
const comparisonOf = (name: string): Promise<Comparison> =>
  compared.get(name) ?? compared.set(name, compare(name)).get(name)!;

describe('the models, beside recordings of real programs', () => {
  it('have a case for each story and each stated difference', () => {
    assert.deepEqual([...stories.keys()], Object.keys(cases));
    assert.deepEqual(
      differences.filter((difference) => !(difference.case in cases)),
      [],
    );
  });

  for (const name of Object.keys(cases))
    it(`${name} (${stories.get(name)?.tag}): every metric agrees, except for the stated differences`, async () => {
      const { metrics } = await comparisonOf(name);
      const differing = metrics.filter(({ agrees }) => !agrees);
      assert.deepEqual(
        differing.map(({ key }) => key).sort(),
        differences.flatMap((difference) => (difference.case === name ? difference.metrics : [])).sort(),
        differing
          .map(({ key, real, model, tolerance }) => `${key}: real ${real} ± ${tolerance}, model ${model}`)
          .join('\n'),
      );
    });

  it('are described by docs/accuracy.md, which npm run accuracy writes', async () => {
    for (const [path, text] of accuracyPage(await Promise.all(Object.keys(cases).map(comparisonOf))))
      assert.ok(readText(path) === text, `${path} is out of date`);
  });
});
