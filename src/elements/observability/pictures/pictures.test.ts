import { assert } from '../../../../test/assert.ts';
import { recentMetrics } from '../../../models/observability/alerts.ts';
import { play, scenarioSystem } from '../../../../test/models/observability.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { addStrings, translator } from '../../../story/text/strings.ts';
import { concept } from '../observability.concept.ts';
import { onlyNodes } from '../../../story/text/names.ts';

addStrings('en', concept.strings);

function seen(scenario: string, ms: number, settings: Readonly<Record<string, string>>) {
  const run = scenarioSystem(scenario);
  const state = play(run, ms);
  const view = { tall: false, usPerViewingMs: 50, name: onlyNodes(), text: translator('en'), selected: null };
  const picture = pictureOf(concept, { state, nowUs: run.nowUs, settings, ...view } as never);
  const texts = (pattern: RegExp) => picture.labels.filter(({ id }) => pattern.test(id)).map(({ text }) => text);
  return { state, texts, ...picture };
}

describe('The observability pictures for a story', () => {
  it('draw a client only if it has a body, to the left of the first service', () => {
    const places = (bodies: string) =>
      new Map(seen('distributed-tracing', 1200, { picture: 'traces', bodies }).nodes.map(({ id, x }) => [id, x]));
    assert.ok(!places('s1=shop').has('c1'));
    const withClient = places('client=person');
    assert.ok(withClient.get('c1')! < withClient.get('s1')!);
  });

  it('pile up one item of cargo for each request that the histogram counts', () => {
    const { state, solids } = seen('tail-latency', 3000, { picture: 'metrics', cargo: 'mug' });
    const counted = recentMetrics(state).counts.reduce((sum, count) => sum + count, 0);
    assert.ok(counted > 5);
    assert.equal(solids.filter(({ body }) => body === 'mug').length, counted);
  });

  it('list the last five lines of the last service in `diary`', () => {
    const { state, texts } = seen('tail-latency', 3000, { picture: 'diary' });
    const own = state.stores.logs.filter(({ service }) => service === 's3').slice(-5);
    assert.equal(own.length, 5);
    assert.deepEqual(
      texts(/^logs\/row/),
      own.map(({ body }) => `s3 · ${body}`),
    );
  });

  it('write the same trace id on a trace and on its log line in `cause`', () => {
    const { state, texts } = seen('distributed-tracing', 1200, { picture: 'cause' });
    const { traceId, body } = state.stores.logs.find(({ severity }) => severity === 'WARN')!;
    const tag = `trace_id=${traceId!.slice(0, 4)}`;
    assert.deepEqual(texts(/\/tag$/), [tag, tag]);
    assert.deepEqual(texts(/^logs\/(?:service|message)/), ['service=s3', `msg="${body}"`]);
  });

  it('name the request of a trace that has no column', () => {
    const names = (ms: number, requestName: string) =>
      seen('distributed-tracing', ms, { picture: 'traces', hide: 'columns', requestName }).texts(/^traces\/request/);
    assert.deepEqual(names(350, 'Checkout'), ['Checkout 1']);
    assert.deepEqual(names(1200, 'Checkout'), ['Checkout 2']);
  });
});
