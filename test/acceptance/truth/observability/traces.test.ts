/** Tests trace files from import to status sentence. The cases are modelled on Zipkin's and Jaeger's sample traces. */
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { Run } from '../../../../src/story/run/run.ts';
import { specsOf } from '../../../../src/story/settings/specs.ts';
import { readSnapshot } from '../../../../src/story/run/read-snapshot.ts';
import { translator } from '../../../../src/story/text/strings.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { jaegerJson } from '../../../../src/models/observability/exporters/jaeger.ts';
import { otlpJson } from '../../../../src/models/observability/exporters/otlp.ts';
import { readTraces } from '../../../../src/models/observability/reader.ts';
import { nameOf } from '../../../../src/models/observability/state.ts';
import type { ObservabilityState } from '../../../../src/models/observability/state.ts';
import { assert } from '../../../assert.ts';
import { momentOf, runOf } from '../../../golden.ts';
import { loadOracle } from '../support/oracles.ts';
import { onlyNodes } from '../../../../src/story/text/names.ts';

const epochUs = 1_700_000_000_000_000;
const error = { tags: { error: 'timeout' } };

const piece = (id: number, parent: number, serviceName: string, more = {}) => ({
  traceId: 'a1',
  id: id.toString(16),
  parentId: parent.toString(16),
  localEndpoint: { serviceName },
  ...more,
});
const span = (id: number, parent: number, service: string, fromMs: number, toMs: number, more = {}) =>
  piece(id, parent, service, { timestamp: epochUs + fromMs * 1000, duration: (toMs - fromMs) * 1000, ...more });
const read = (file: unknown) => readTraces(JSON.stringify(file));

async function replay(file: unknown, timeMs = 2500) {
  const { concept } = await loadOracle('observability');
  const specs = specsOf(concept);
  const { settings } = runOf(concept, { scenario: 'none', seed: '1' });
  const { recipe } = readSnapshot(
    await concept.imports!(JSON.stringify(file)),
    'ds-observability',
    specs,
    settings,
    concept,
  );
  const run = new Run(concept, specs, recipe);
  run.advance(timeMs, () => false);
  const name = onlyNodes((id) => nameOf(run.timeline.state as ObservabilityState, id));
  const moment = { ...momentOf(concept, run), text: translator('en'), name };
  const { strong, rest } = concept.sentence(moment);
  return {
    run,
    picture: () => pictureOf(concept, moment),
    name,
    text: `${strong} ${rest} ${concept.subtitle(moment)}`,
    facts: concept.facts(moment),
    readouts: concept.readouts(moment),
  };
}

const cases: { readonly [title: string]: readonly [RegExp, ...object[]] } = {
  'calls a request successful after a retry': [
    /^The request succeeded in 90 ms.* in rooms\. 2 services$/,
    span(1, 0, 'desk', 0, 90),
    span(2, 1, 'rooms', 1, 10, error),
    span(3, 1, 'rooms', 11, 20),
  ],
  'calls a request slow, not failed, after a slow retry': [
    /rooms takes 510 of its 520 ms.*one slow request/,
    span(1, 0, 'desk', 0, 520),
    span(2, 1, 'rooms', 0, 500, error),
    span(3, 1, 'rooms', 505, 515),
  ],
  'blames a failure on the call that was not retried successfully': [
    /^One request failed. The trace leads to pay/,
    span(1, 0, 'desk', 0, 90, error),
    span(2, 1, 'rooms', 1, 10, error),
    span(3, 1, 'rooms', 11, 20),
    span(4, 1, 'pay', 30, 80, error),
  ],
  'blames a slow callee that only its caller names': [
    /bank takes 880 of its 900 ms/,
    span(1, 0, 'shop', 0, 900),
    span(2, 1, 'shop', 10, 890, { kind: 'CLIENT', tags: { 'service.peer.name': 'bank' } }),
  ],
  'blames the first of two calls that fail': [
    /The trace leads to pay/,
    span(1, 0, 'desk', 0, 90, error),
    span(2, 1, 'rooms', 1, 85, error),
    span(3, 1, 'pay', 2, 40, error),
  ],
  ...Object.fromEntries(
    [{ 'http.status_code': '403' }, { 'http.response.status_code': '504' }, { 'rpc.grpc.status_code': '14' }].map(
      (tags) => [
        `calls a request with ${Object.entries(tags).join().replace(',', ' ')} failed`,
        [/^One request failed/, span(1, 0, 'desk', 0, 900, { tags })] as const,
      ],
    ),
  ),
  'does not call a request failed that its server rejected with a 404': [
    /^The request succeeded in 90 ms/,
    piece(1, 0, 'desk', { tags: { 'http.status_code': '404' } }),
    span(1, 0, 'desk', 0, 90, { kind: 'SERVER' }),
  ],
  'does not blame a lookup whose 404 has the status Ok': [
    /The trace leads to db/,
    span(1, 0, 'desk', 0, 90, error),
    span(2, 1, 'cache', 1, 10, { kind: 'CLIENT', tags: { 'http.status_code': '404', 'otel.status_code': 'OK' } }),
    span(3, 1, 'db', 11, 80, error),
  ],
  'does not blame the consumer of a message': [
    /The trace leads to db/,
    span(1, 0, 'desk', 0, 90, error),
    span(2, 1, 'desk', 1, 2, { kind: 'PRODUCER' }),
    span(3, 2, 'mail', 3, 10, { kind: 'CONSUMER', ...error }),
    span(4, 1, 'db', 11, 80, error),
  ],
  'blames the slow call of a span that ends before it starts': [
    /db takes 800 of its 900 ms/,
    span(1, 0, 'desk', 0, 900),
    span(2, 1, 'rooms', 10, 5),
    span(3, 2, 'db', 20, 820),
  ],
  'mentions the errors of a slow request': [
    /slow.*1 span with an error.* rooms/,
    span(1, 0, 'desk', 0, 900),
    span(2, 1, 'rooms', 1, 800, { tags: { 'http.status_code': '504' } }),
  ],
  'names the service with the error among more than can be shown': [
    /The trace leads to pay/,
    span(1, 0, 'desk', 0, 90, error),
    ...Array.from({ length: 30 }, (_, n) => span(n + 3, 1, `busy${n % 15}`, 1, 2)),
    span(2, 1, 'pay', 30, 80, error),
  ],
  'does not add up the time of the services that it shows as one': [
    /pay takes 200 of its 900 ms/,
    span(1, 0, 'desk', 0, 900),
    span(2, 1, 'pay', 0, 200),
    ...Array.from({ length: 28 }, (_, n) => span(n + 3, 1, `step${n}`, 200 + 25 * n, 225 + 25 * n)),
  ],
  'counts parallel calls once': [
    /db takes 300 of its 500 ms/,
    span(1, 0, 'desk', 0, 500),
    span(2, 1, 'db', 0, 300),
    ...[3, 4, 5, 6].map((id) => span(id, 1, 'route', 300, 450)),
  ],
  'does not blame background work': [
    /db takes 300 of its 400 ms/,
    span(1, 0, 'desk', 0, 400),
    span(2, 1, 'mail', 5, 1500),
    span(3, 1, 'db', 50, 350),
  ],
  'blames a database that is only a remote endpoint': [
    /mysql takes 350 of its 400 ms/,
    span(1, 0, 'desk', 0, 400),
    span(2, 1, 'desk', 10, 360, { kind: 'CLIENT', remoteEndpoint: { serviceName: 'mysql' } }),
  ],
  'blames a server whose clock is behind': [
    /rooms takes 380 of its 400 ms/,
    span(1, 0, 'desk', 0, 400, { kind: 'CLIENT' }),
    span(1, 0, 'rooms', -900, -520, { kind: 'SERVER' }),
  ],
  'does not take a span with a missing parent for the request': [
    /^The request succeeded in 90 ms/,
    span(1, 0, 'desk', 0, 90),
    span(2, 9, 'rooms', 1, 10, error),
  ],
  'counts the failures among several traces': [
    /^2 of 3 recorded requests failed/,
    ...[1, 2, 3].map((n) => span(1, 0, 'desk', n, 50, { traceId: String(n), ...(n > 1 && error) })),
  ],
  'keeps every span of a large trace': [
    /has 1,199 spans with an error/,
    span(1, 0, 'desk', 0, 90),
    ...Array.from({ length: 1199 }, (_, n) => span(n + 2, 1, 'db', 1, 2, error)),
  ],
};

describe('a replayed trace', () => {
  for (const [title, [expected, ...spans]] of Object.entries(cases))
    it(title, async () => assert.match((await replay(spans)).text, expected));

  it('counts requests, not spans, in the error share', async () => {
    const { text, readouts } = await replay([span(1, 0, 'desk', 0, 290, error), span(2, 1, 'desk', 1, 280)], 800);
    assert.match(text, /^One request failed.* 1 service ·/);
    assert.deepEqual([readouts['errorShare'], readouts['requests'], readouts['errors']], [1, 1, 1]);
  });

  it('reports the actual duration as its latency, not a bucket bound, also long after it has ended', async () => {
    for (const ms of [90, 290, 15_000]) {
      const { readouts } = await replay([span(1, 0, 'desk', 0, ms), span(2, 1, 'db', 1, 2)], ms + 3000);
      assert.deepEqual([readouts['latencyP50'], readouts['latencyP99']], [ms, ms]);
    }
  });

  it('reads a Jaeger file whose data is one trace, and status codes in every format', () => {
    const tags = [{ key: 'http.status_code', value: 403 }];
    const jaeger = { traceID: '1', spanID: '2', startTime: 1, duration: 5, process: { serviceName: 'desk' }, tags };
    const attributes = [{ key: 'http.response.status_code', value: { intValue: '504' } }];
    const otlp = { traceId: '1', spanId: '2', startTimeUnixNano: 1000, endTimeUnixNano: 5000, attributes };
    for (const file of [{ data: { spans: [jaeger] } }, { resourceSpans: [{ scopeSpans: [{ spans: [otlp] }] }] }])
      assert.equal(read(file).spans[0]!.error, true);
  });

  describe('with a FOLLOWS_FROM reference', () => {
    const file = (hasErrors: boolean) => ({
      data: {
        spans: (
          [
            ['desk', 0, 400, ''],
            ['mail', 5, 290, 'FOLLOWS_FROM'],
            ['db', 100, 340, 'CHILD_OF'],
          ] as const
        ).map(([serviceName, fromMs, toMs, refType], at) => ({
          traceID: '1',
          spanID: String(at + 1),
          references: refType ? [{ refType, spanID: '1' }] : [],
          startTime: epochUs + fromMs * 1000,
          duration: (toMs - fromMs) * 1000,
          process: { serviceName },
          tags: [{ key: 'error', value: hasErrors }],
        })),
      },
    });

    it('blames neither a failure nor a delay on the span that follows', async () => {
      assert.match((await replay(file(true))).text, /The trace leads to db/);
      assert.match((await replay(file(false))).text, /db takes 240 of its 400 ms/);
    });

    it('keeps the reference in its Jaeger and OTLP exports', async () => {
      const state = (await replay(file(true))).run.timeline.state as ObservabilityState;
      for (const exported of [jaegerJson(state), otlpJson(state)])
        assert.deepEqual(
          readTraces(exported).spans.flatMap(({ service, isBackground }) => (isBackground ? service : [])),
          ['mail'],
        );
    });
  });

  it('plays a long trace in 20 s and gives no verdict before its end', async () => {
    const { run, text } = await replay([span(1, 0, 'desk', 0, 15_000), span(2, 1, 'db', 1, 2)]);
    assert.match(text, /^The recording is being replayed\. It has 2 spans\./);
    assert.deepEqual([run.paceAt(0), run.paceAt(15_000)], [750, 50]);
  });

  it('labels a 64-bit trace id without its padding', async () => {
    const { facts } = await replay([span(1, 0, 'desk', 0, 90, { traceId: 'a03ee8fff1dcd9b9' })]);
    assert.equal(facts.at(-1)?.value, 'a03e');
  });

  it('shortens long pauses between traces', () => {
    const { spans } = read([span(1, 0, 'desk', 0, 5), span(1, 0, 'desk', 86_400_000, 86_400_007, { traceId: 'b' })]);
    assert.deepEqual(
      spans.map(({ endUs }) => endUs),
      [5000, 60_012_000],
    );
  });

  it('places spans without a timestamp by their children or their parent', () => {
    const { spans } = read([span(1, 0, 'a', 0, 90), piece(2, 1, 'b'), span(3, 2, 'c', 10, 30), piece(4, 3, 'd')]);
    assert.deepEqual(
      spans.map(({ service, startUs, endUs }) => `${service} ${startUs / 1000}-${endUs / 1000}`),
      ['a 0-90', 'b 10-30', 'c 10-30', 'd 10-10'],
    );
  });

  it('keeps the receivers of one message separate', () => {
    const { spans } = read([
      span(1, 0, 'a', 0, 0, { kind: 'CLIENT' }),
      span(1, 0, 'b', 5, 9, { kind: 'SERVER' }),
      span(1, 0, 'c', 6, 9, { kind: 'SERVER' }),
      span(2, 1, 'b', 7, 8),
    ]);
    assert.deepEqual(
      spans.map(({ parentSpanId }) => spans.findIndex(({ spanId }) => spanId === parentSpanId)),
      [-1, 0, 0, 1],
    );
  });

  it('finds databases in Jaeger tags and OTLP attributes', () => {
    const jaeger = {
      traceID: 'trace-1',
      spanID: 'span-1',
      startTime: 1,
      duration: 5,
      process: { serviceName: 'desk' },
      tags: [{ key: 'peer.service', value: 'mysql' }],
    };
    assert.deepEqual(read({ data: [{ spans: [jaeger] }] }).services, ['desk', 'mysql']);
    const otlp = {
      traceId: '1',
      spanId: '2',
      kind: 3,
      startTimeUnixNano: 1000,
      endTimeUnixNano: 5000,
      attributes: [{ key: 'db.system', value: { stringValue: 'redis' } }],
    };
    assert.deepEqual(read({ resourceSpans: [{ scopeSpans: [{ spans: [otlp] }] }] }).services, ['unknown', 'redis']);
  });

  it('draws exactly the services and calls of random traces, with shared callees, several roots and cycles', async () => {
    for (let seed = 1; seed <= 60; seed += 1) {
      const random = Stream.named(seed, 'calls');
      const pool = [...'abcdefghijkl'].slice(0, pick(random, [1, 3, 6, 12]));
      const count = random.integer(1, 25);
      // A parent can be absent, missing from the file, in another trace, or a span's own descendant.
      const drafts = Array.from({ length: count }, (_, at) => ({
        id: at + 1,
        parent: random.integer(0, random.chance(0.8) ? at : count + 2),
        service: pick(random, pool),
        traceId: random.chance(0.9) ? 'a1' : 'b2',
      }));
      const file = drafts.map(({ id, parent, service, traceId }) =>
        span(id, parent, service, random.integer(0, 40), 50, { traceId }),
      );
      const calls = drafts.flatMap(({ parent, service, traceId }) => {
        const caller = drafts[parent - 1];
        return caller?.traceId === traceId && caller.service !== service ? `${caller.service} > ${service}` : [];
      });

      const { picture, name } = await replay(file, 1);
      const { nodes, paints } = picture();
      const services = nodes.filter(({ role }) => role === 'service');
      const arrows = paints.flatMap(({ id }) => (id.endsWith('/call') ? [id.slice(0, -5).split('-')] : []));
      assert.deepEqual(
        [services.map(({ id }) => name(id)).sort(), arrows.map((ids) => ids.map((id) => name(id)).join(' > ')).sort()],
        [[...new Set(drafts.map(({ service }) => service))].sort(), [...new Set(calls)].sort()],
        `seed ${seed}`,
      );
      assert.equal(new Set(services.map(({ x, z }) => `${x} ${z}`)).size, services.length, `seed ${seed}`);
    }
  });

  it('leads a call around a service that it skips', async () => {
    const { picture } = await replay([
      span(1, 0, 'a', 0, 9),
      span(2, 1, 'b', 1, 5),
      span(3, 2, 'c', 2, 3),
      span(4, 1, 'c', 6, 7),
    ]);
    const { nodes, paints } = picture();
    const skipped = nodes.find(({ id }) => id === 's2')!;
    const arrow = paints.find(({ id }) => id === 's1-s3/call');
    assert.ok(arrow?.form === 'line' && arrow.points.every(({ z }) => z > skipped.z));
  });

  it("parses random traces identically whole or in shuffled fragments, and reports the root's outcome", async function () {
    for (let seed = 1; seed <= 15; seed += 1) {
      const random = Stream.named(seed, 'pieces');
      const whole = Array.from({ length: 8 }, (_, n) =>
        span(
          n + 1,
          n === 0 ? 0 : random.integer(1, n),
          pick(random, ['a', 'b', 'c']),
          n,
          random.integer(9, 600),
          random.chance(0.4) ? error : {},
        ),
      );
      const pieces: object[] = [];
      for (const { traceId, id, ...fields } of whole)
        for (const [key, value] of Object.entries(fields))
          pieces.splice(random.integer(0, pieces.length), 0, { traceId, id, [key]: value });
      assert.deepEqual(read(pieces), read(whole), `seed ${seed}`);
      const { text } = await replay(pieces, 1000);
      assert.equal(text.includes('fail'), 'tags' in whole[0]!, `seed ${seed}: ${text}`);
      const [, own = 0, all = 0] = /takes (\d+) of its (\d+)/.exec(text) ?? [];
      assert.ok(Number(own) <= Number(all), `seed ${seed}: ${text}`);
    }
  });
});
