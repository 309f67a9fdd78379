import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { flickersIn, Viewing } from '../truth/support/viewing.ts';
import { readerOf } from './reader.ts';

describe('a reader of a system', () => {
  useIdleObservers();

  it('gets a whole sentence for each change of a part', async () => {
    const { session, act } = await readerOf('system', 'flow="users > api > postgres"');
    const notice = () => session.descriptions.describe(session.moment.last!('system.set')!);
    act('scale', 'api', { replicas: 3 });
    assert.equal(notice(), 'api is now set to 3 replicas.');

    act('set', 'api', { name: 'workers', value: 5 });
    assert.equal(notice(), 'The setting “workers” of api is now 5.');
  });

  it('is told about a replica by the name that the picture has for its part', async () => {
    const chart =
      '<pre>flowchart LR\nusers --> cdn[CloudFront] --> api</pre><ds-node name="api" replicas="2"></ds-node>';
    const { session } = await Viewing.of('system', 'names="api=Shop"', chart);
    function answerTo(action: string, target: string): string {
      const result = session.run.act({ action, target }, 'user');
      const { descriptions } = session;
      return result.ok ? descriptions.describe(result.events[0]!) : descriptions.reasonOf(result);
    }

    assert.equal(answerTo('crash', 'cdn'), 'CloudFront crashes.');
    assert.equal(answerTo('crash', 'cdn'), 'CloudFront is already down');
    assert.equal(answerTo('crash', 'api-2'), 'Shop 2 crashes.');
    assert.equal(answerTo('heal', 'cdn>api'), 'CloudFront>Shop is not cut');
  });

  async function linesOf(api: string, more = '') {
    const parts = `<ds-node name="users" rate="20" timeout="200ms" calls="api"></ds-node><ds-node name="api" time="10ms" ${api}></ds-node>`;
    const viewing = await Viewing.of('system', 'speed="2"', parts + more);
    viewing.play(10);
    return viewing.lines;
  }

  it('does not end on the healthy caption once writes have been duplicated', async () => {
    const lossy = `<ds-link from="users" to="api" retries="6"></ds-link>
      <ds-at time="2s" do="set" target="users > api" name="loss" value="10%"></ds-at>`;
    const lines = await linesOf('effects', lossy);
    assert.match(lines[0]!.text, /every part is up/);
    assert.match(lines.at(-1)!.text, /loses 10% of its messages\. api has applied duplicate writes\.$/);
  });

  it('reads one lasting sentence about errors that are rare', async () => {
    const lines = await linesOf('errors="2%"');
    assert.deepEqual(flickersIn(lines), []);
    assert.equal(lines.at(-1)!.text, 'Requests have failed recently. api has answered calls with errors.');
  });
});
