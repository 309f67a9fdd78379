import type { Model } from '../src/models/kernel/model.ts';
import { assert } from './assert.ts';
import { conceptOf, goldenDifference, goldenRuns } from './golden.ts';

/** The report for a load balancer with a changed model or configuration. */
async function reportOf(change: (model: Model<object, unknown>) => object, fields: object = {}): Promise<string> {
  const concept = await conceptOf('load-balancer');
  const [run] = await goldenRuns('load-balancer');
  const model = { ...concept.model, ...change(concept.model) };
  const configure: typeof concept.configure = (settings) => ({ ...concept.configure(settings), ...fields });
  return goldenDifference({ ...concept, model, configure }, run!) ?? '';
}

describe('the report on a golden run', () => {
  it('names the cure for a field that was added to the state or the configuration', async () => {
    const withField = await reportOf(({ hashed }) => ({ hashed: (state: unknown) => [hashed!(state), 0] }));
    for (const report of [withField, await reportOf(() => ({}), { limit: 0 })])
      assert.match(report, /at 0 ms[^]*events are the same[^]*initialCounters[^]*isOptional/);
  });

  it('shows the first events that differ, even if the hash differed earlier', async () => {
    const report = await reportOf(() => ({}), { latencyUs: 50_000 });
    assert.match(report, /at 1000 ms[^]*\n- \d+ .*\n- [\d.]+ms [^]*\n\+ [\d.]+ms [^]*revision/);
  });
});
