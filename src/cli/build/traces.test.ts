import { assert } from '../../../test/assert.ts';
import { findFigures } from '../../document/source/figures.ts';
import { openStory, prepare } from '../../document/source/diagram.ts';
import type { AnyConcept } from '../../document/source/diagram.ts';
import { decode, encode } from '../../document/source/encoding.ts';
import { concept } from '../../elements/observability/observability.concept.ts';
import { Stream } from '../../models/kernel/random.ts';
import { pick } from '../../models/kernel/testing.ts';
import { momentOf } from '../../story/moment.ts';
import { startRun } from '../../story/story.ts';
import { reducedTrace } from './traces.ts';

const secret = 'secret';

/** Spans with bad clocks, missing parents and more services than a diagram shows. */
const randomSpans = (random: Stream) =>
  Array.from({ length: random.integer(1, 40) }, (_, at) => ({
    trace: String(random.integer(1, 2)),
    id: String(at + 1),
    parent: String(random.integer(0, at)),
    service: `service ${random.integer(1, 15)}${pick(random, ['', ` of ${secret}@example.com`])}`,
    name: pick(random, ['GET /', 'größe', 'select "a"', `GET /reset?token=${secret}`, `find '${secret}'`]),
    kind: pick(random, ['server', 'client', 'producer', 'consumer']),
    startUs: 1_700_000_000_000_000 + random.integer(0, 300_000),
    durationUs: random.integer(-50_000, 500_000),
    refType: pick(random, ['CHILD_OF', 'FOLLOWS_FROM']),
    tags: Object.entries({
      'http.status_code': pick(random, ['200', '404', '503']),
      'db.system': pick(random, ['', 'redis']),
      'db.query.text': secret,
      'enduser.id': secret,
    }),
  }));

const formats: { readonly [name: string]: (spans: ReturnType<typeof randomSpans>) => unknown } = {
  OTLP: (spans) => ({
    resourceSpans: spans.map(({ trace, id, parent, service, name, kind, startUs, durationUs, tags }) => ({
      resource: {
        attributes: [
          { key: 'service.name', value: { stringValue: service } },
          { key: 'service.namespace', value: { stringValue: secret } },
        ],
      },
      scopeSpans: [
        {
          scope: { name: secret },
          spans: [
            {
              traceId: trace,
              spanId: id,
              parentSpanId: parent,
              name,
              kind,
              startTimeUnixNano: `${startUs}000`,
              endTimeUnixNano: `${startUs + durationUs}000`,
              attributes: tags.map(([key, stringValue]) => ({ key, value: { stringValue } })),
              status: { message: secret },
              events: [{ name: secret }],
            },
          ],
        },
      ],
    })),
  }),
  Jaeger: (spans) => ({
    data: {
      spans: spans.map(({ trace, id, parent, service, name, kind, startUs, durationUs, refType, tags }) => ({
        traceID: trace,
        spanID: id,
        references: [{ refType, spanID: parent }],
        operationName: name,
        startTime: startUs,
        duration: durationUs,
        process: { serviceName: service, tags: [{ key: 'hostname', value: secret }] },
        tags: [...tags, ['span.kind', kind]].map(([key, value]) => ({ key, value })),
        logs: [{ fields: [{ key: 'message', value: secret }] }],
      })),
    },
  }),
  Zipkin: (spans) =>
    spans.map(({ trace, id, parent, service, name, kind, startUs, durationUs, tags }) => ({
      traceId: trace,
      id,
      parentId: parent,
      name,
      kind,
      timestamp: startUs,
      duration: durationUs,
      localEndpoint: { serviceName: service, ipv4: secret },
      tags: Object.fromEntries(tags),
      annotations: [{ timestamp: startUs, value: secret }],
    })),
};

/** What a diagram with this file in `src` shows during and after its replay. */
async function shown(source: string) {
  const [figure] = findFigures('<ds-observability src="trace.json"></ds-observability>').figures;
  const { story, stillMs } = await openStory(prepare(figure!, concept as unknown as AnyConcept), [], source);
  const run = startRun(story);
  const moments = [400, 2000].map((ms) => {
    run.advance(ms, () => false);
    const moment = momentOf(story, run);
    return [run.timeline.hash(), story.concept.sentence(moment), story.concept.readouts(moment)];
  });
  return { recipe: story.recipe, stillMs, moments };
}

describe('A published trace', () => {
  for (const [format, write] of Object.entries(formats))
    it(`shows the same diagram as its ${format} file, and has nothing else of it`, async () => {
      for (let seed = 1; seed <= 10; seed++) {
        const original = JSON.stringify(write(randomSpans(Stream.named(seed, format))));
        const published = decode(reducedTrace(encode(original))!);
        assert.ok(!published.includes(secret) && !published.includes('1700000000'), `seed ${seed}`);
        assert.deepEqual(await shown(published), await shown(original), `seed ${seed}`);
      }
    });
});
