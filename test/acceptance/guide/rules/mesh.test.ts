/** The rules of the chapter on the service mesh hold beyond the runs that it shows. */
import { serviceMeshReadouts } from '../../../../src/models/service-mesh/readouts.ts';
import { meshOf, play } from '../../../models/service-mesh.ts';
import { ejectionOf } from '../../../../src/models/service-mesh/views.ts';
import { momentOf } from '../../../../src/story/moment.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startWithIds } from '../../../../src/story/story.ts';
import { assert } from '../../../assert.ts';
import { attribute, diagramsIn, guide, readDiagram } from '../page.ts';

const pair = { services: 'cart,stock', maxRequests: 1024, maxPending: 1024 };

/** The crosses beside the hosts at the end of a scene, with these attributes instead of its own. */
async function crossesIn(id: string, changed: Record<string, string>): Promise<number> {
  const tag = diagramsIn(guide).find((each) => attribute(each, 'id') === id)!;
  const attrs = tag.attrs.map(({ name, value }) => ({ name, value: changed[name] ?? value }));
  const { story, endMs } = await readDiagram({ ...tag, attrs });
  const run = startWithIds(story);
  run.seek(endMs);

  const { solids } = pictureOf(story.concept, momentOf(story, run));
  return solids.filter((solid) => solid.id.includes('/result-') && solid.body === 'cross').length;
}

describe('the guide’s rules about the service-mesh', () => {
  it('fail as many calls as the weight of a version that fails them all', () => {
    for (const weight of [1, 10, 25, 50]) {
      const settings = { ...pair, split: `v1:${100 - weight},v2:${weight}`, requestRate: 100, retries: 0 };
      const mesh = meshOf(settings, 1, [{ timeMs: 0, action: 'fail', target: 'v2' }]);
      const { successShare } = serviceMeshReadouts(play(mesh, 10_000), mesh.nowUs);
      assert.ok(Math.abs(100 * (1 - successShare!) - weight) < 1 + weight / 10, `${successShare} at ${weight}`);
    }
  });

  it('name as many errors as an ejected host has crosses', async () => {
    for (const errors of [1, 5])
      assert.equal(await crossesIn('mesh-breaker', { 'outlier-errors': `${errors}` }), errors);
    for (const retries of ['1', '5'])
      assert.equal(await crossesIn('mesh-challenge', { retries, timeout: '500ms', 'outlier-errors': '3' }), 6);
  });

  it('send only the calls with the header to a version whose weight is 0', () => {
    const settings = { ...pair, split: 'v1:100,v2:0', match: 'user=tester:v2', requestRate: 0 };
    const mesh = meshOf(settings, 1, [
      { timeMs: 0, action: 'request', args: { count: 7 } },
      { timeMs: 0, action: 'request', args: { count: 3, header: 'user=tester' } },
    ]);
    const { byVersion } = play(mesh, 2000).outcomes;
    assert.deepEqual([byVersion.get('v1'), byVersion.get('v2')], [7, 3]);
  });

  it('pass every injected error to the caller, while retries hide those of one host', () => {
    for (const percent of [10, 25, 50]) {
      const settings = { ...pair, split: 'v1:100', faultAbort: `503@${percent}%` };
      const { stats, outcomes } = play(meshOf(settings, 3, [{ timeMs: 2000, action: 'fail', target: 'h2' }]), 8000);
      assert.ok(stats.aborted > 0 && stats.retries > 0);
      assert.equal(outcomes.failed, stats.aborted);
    }
  });

  it('count no error for a frozen host until the timeout expires', () => {
    for (const timeout of [300, 1000, 5000])
      for (const retries of [0, 5]) {
        const settings = { ...pair, split: 'v1:100', requestRate: 40, outlierErrors: 1, timeout, retries };
        const mesh = meshOf(settings, 1, [{ timeMs: 1000, action: 'freeze', target: 'h2' }]);
        // A call that was already in flight times out a little earlier.
        const { stats, results } = play(mesh, 1000 + timeout - 150);
        const errors = results.get('h2')!.filter(({ ok }) => !ok).length;
        assert.deepEqual([errors, stats.retries, ejectionOf(mesh.state, 'h2')], [0, 0, null]);
        assert.ok(ejectionOf(play(mesh, 1000 + timeout + 300), 'h2'), `${timeout} ms`);
      }
  });
});
