/** The rules that the chapter on retry storms states hold over a range of settings. */
import { parse } from 'parse5';
import { systemReadouts } from '../../../../src/models/system/measures/readouts.ts';
import type { SystemReadouts } from '../../../../src/models/system/measures/headline.ts';
import type { SystemState } from '../../../../src/models/system/state.ts';
import { startWithIds } from '../../../../src/story/story.ts';
import { assert } from '../../../assert.ts';
import { diagramsIn, readDiagram } from '../page.ts';

/** In requests per second. A small database keeps the runs short. */
const capacity = 50;
const small = 'workers="1" time="20ms" queue="100"';
/** It fills the queue, where a request then waits for twice its timeout. */
const slowdown = '<ds-at time="0s" do="slow db factor=20"></ds-at><ds-at time="8s" do="slow db factor=1"></ds-at>';

async function readoutsAt(ms: number, customers: string, database: string, actions = ''): Promise<SystemReadouts> {
  const markup = `<ds-system id="any" scenario="none" flow="customers > db">
    <ds-node name="customers" timeout="1s" backoff="50ms" jitter="50ms" ${customers}></ds-node>
    <ds-node name="db" ${database}></ds-node>
    ${actions}
  </ds-system>`;
  const { story, problems } = await readDiagram(diagramsIn(parse(markup))[0]!);
  assert.deepEqual(problems, []);
  const run = startWithIds(story);
  run.seek(ms);
  return systemReadouts(run.timeline.state as SystemState, ms * 1000);
}

describe('the guide’s rules about system', () => {
  it('multiplies the failure rate by the error rate with each retry', async () => {
    for (const [percent, retries] of [
      [10, 0],
      [10, 1],
      [10, 2],
      [30, 1],
      [30, 3],
    ] as const) {
      const database = `workers="20" time="5ms" errors="${percent}%"`;
      const { failed, answered } = await readoutsAt(10_000, `rate="200" retries="${retries}"`, database);
      const expected = (failed + answered) * (percent / 100) ** (retries + 1);
      assert.ok(Math.abs(failed - expected) <= 3 * Math.sqrt(expected), `${failed} instead of ${expected}`);
    }
  });

  it('keeps a storm going only if N + 1 times the load exceeds the capacity', async () => {
    for (const rate of [15, 35])
      for (const retries of [0, 1, 4]) {
        const { success, attempts } = await readoutsAt(30_000, `rate="${rate}" retries="${retries}"`, small, slowdown);
        const isStorm = rate * (retries + 1) > capacity;
        const where = `${rate} a second, ${retries} retries: ${success}, ${attempts}`;
        assert.equal(success, isStorm ? 0 : 1, where);
        assert.equal(Math.round(attempts!), isStorm ? retries + 1 : 1, where);
      }
  });

  it('answers more requests in time when an overloaded server sheds load', async () => {
    for (const rate of [75, 100, 150]) {
      const plain = await readoutsAt(12_000, `rate="${rate}" retries="0"`, small);
      const shedding = await readoutsAt(12_000, `rate="${rate}" retries="0"`, `${small} shed="codel"`);
      assert.equal(plain.goodput, 0, `${rate} a second`);
      assert.ok(shedding.goodput! > 0.7 * capacity, `${rate} a second: ${shedding.goodput}`);
    }
  });
});
