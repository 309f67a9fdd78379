/** The callouts of a bare ring and a bare mesh agree with the events of their runs, and endings mark their subjects. */
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { translator } from '../../../src/story/text/strings.ts';
import { assert } from '../../assert.ts';
import { conceptOf, runOf } from '../../golden.ts';
import { open, positionsOf, tagOf } from '../figures/support.ts';
import { learnWords } from './support/verify.ts';
import { bareNames } from '../../bare-names.ts';

async function* calloutsOf(slug: string, label: string, untilMs: number) {
  const concept = await learnWords(await conceptOf(slug));
  const run = runOf(concept, { scenario: 'intro', seed: '3' });
  for (let ms = 0; ms < untilMs; ms += untilMs / 50) {
    run.seek(ms);
    const moment = momentOf({ text: translator('en'), nameOf: bareNames() }, run);
    const { labels } = pictureOf(concept, { ...moment, mode: 'standalone' });
    yield { said: labels.find(({ id }) => id === label)?.text, last: moment.last! };
  }
}

describe('the callout of a bare tag', () => {
  it('counts the keys of a crashed server until it returns', async () => {
    for await (const { said, last } of calloutsOf('hash-ring', 'crash', 14_000)) {
      const left = last('ring.join') ? null : last('ring.leave');
      assert.equal(said, left ? `${left.node} crashed: ${Number(left.data['moved'])} keys move` : undefined);
    }
  });

  it('says that the proxy retries until it ejects the host, and avoids it until it returns', async () => {
    for await (const { said, last } of calloutsOf('service-mesh', 'h1/proxy', 7000)) {
      const doing = last('mesh.eject') ? ' avoids one host' : last('mesh.retry') ? ' retries' : '';
      assert.equal(said, last('mesh.return') ? 'Proxy' : `Proxy${doing}`);
    }
  });
});

describe('the second stop of a figure', () => {
  for (const [slug, name, expected] of [
    // The slow request is sent at 420 ms.
    ['observability', 'distributed-tracing', (ms: number) => `Next: ${Math.floor(ms - 420)}.ms so far`],
    ['raft-cluster', 'total-order-broadcast', () => 'Needs 1: X first'],
  ] as const)
    it(`shows what ${name} waits for`, async () => {
      const { concept, story, settings, span, rehearsal } = await open(tagOf(slug, name));
      const run = startRun(story);
      run.seek(rehearsal!.stopsIn(span!)[1]!);
      const picture = pictureOf(concept, momentOf(story, run, { settings, tall: true }));
      assert.match(JSON.stringify(picture), new RegExp(expected(run.nowMs)));
    });
});

describe('the ending of a figure', () => {
  for (const [slug, name, ...expected] of [
    ['observability', 'tail-latency', /Median 73.ms/, /Median 429.ms/],
    ['observability', 'trace-sampling', /slow request left no trace/, /slow request was traced/],
    ['observability', 'distributed-tracing', /stock 279.ms/, /stock: no span/],
    ['observability', 'correlation-id', /logs\/band/, /^(?!.*logs\/band).*\?{4} · stock/],
    ['load-balancer', 'path-routing', /"text":"\/images"/, /^(?!.*\/done\/).*busy with \/images.*"text":"\/cart"/],
    ['load-balancer', 'path-based-routing', /busy with \/cart.*0 waiting/, /^(?!.*with \/cart).*"text":"\/cart"/],
    [
      'load-balancer',
      'least-connections',
      /^(?=.*Request (\d+) done).*"text":"\1"/,
      /^(?=.*Request (\d+) done).*"text":"\1"/,
    ],
    ['hash-ring', 'virtual-nodes-crash', /^(?=.*B \+15%)(?=.*C \+13%).*Was A’s/, /^(?!.*C \+).*B \+46%.*next token/],
    ['hash-ring', 'hot-spot', /^(?!.*Before)/, /Before: all 6/],
    ['checkout', 'dual-write', /Order 8/, /Order 8/],
    ['message-queue', 'high-watermark', /"Offset".*Replicating/, /"Offset".*Replicating/],
    ['message-queue', 'redelivery', /^(?!.*stopwatch)/, /lost 2 messages/],
    ['hash-ring', 'hash-mod-n', /"caption":"new"/, /3 of 12 keys moved. With mod N: 9/],
    ['hash-ring', 'virtual-nodes', /^(?=.*B \+26%).*C \+11%/, /^(?!.*B \+).*C \+18%/],
  ] as const)
    it(`draws the subject of ${slug} ${name} in both positions`, async () => {
      const positions = await positionsOf(await open(tagOf(slug, name)));
      positions.forEach(({ concept, story, settings, span }, at) => {
        const run = startRun(story);
        run.seek(span!.endMs);
        const { nodes, ...marks } = pictureOf(concept, momentOf(story, run, { settings, tall: true }));
        assert.match(JSON.stringify([nodes, marks]), expected[at]!);
      });
    });
});
