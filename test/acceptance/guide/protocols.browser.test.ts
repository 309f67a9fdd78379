/** The guide loads each of its protocols only when the reader comes near it. */
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { leave, visit } from '../visit.ts';

describe('a protocol in the guide', () => {
  afterEach(leave);

  it('is not fetched for the first screen, and runs after a link to its step', async () => {
    const { view, one } = await visit('/demo/index.html', { width: 390, height: 800 });
    const fetched = () => [...view.performance.getEntriesByType('resource')].map(({ name }) => name);
    await until(() => one('ds-steps').matches(':defined'), 'the steps');
    assert.deepEqual(
      fetched().filter((url) => /\/(protocol|mug-\w+)\.js/.test(url)),
      [],
    );
    view.location.hash = 'raft-sold-twice';
    await until(() => Boolean(one('#raft-problem').shadowRoot?.querySelector('.canvas > *')), 'the picture');
    assert.ok(!view.customElements.get('mug-clocks'), 'the protocol of another chapter has loaded');
  });
});
