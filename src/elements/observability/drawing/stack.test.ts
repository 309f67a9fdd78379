import { assert } from '../../../../test/assert.ts';
import { recentMetrics } from '../../../models/observability/alerts.ts';
import { play, scenarioSystem, systemOf } from '../../../../test/models/observability.ts';
import type { Observed } from '../../../../test/models/observability.ts';
import { collectorId } from '../../../models/observability/state.ts';
import { rootCauseOf } from '../../../models/observability/views.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { addStrings, translator } from '../../../story/text/strings.ts';
import { firstWords } from '../../../languages/en/observability.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { concept } from '../observability.concept.ts';
import { subtitle } from '../observability.subtitle.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { whole } from '../pictures/whole.ts';
import { followedIn, placedIn } from './columns.ts';
import { onlyNodes } from '../../../story/text/names.ts';

function momentOf({ state, nowUs }: Observed, more: Partial<ObservingMoment> = {}): ObservingMoment {
  addStrings('en', firstWords);
  const text = translator('en');
  return {
    state,
    nowUs,
    tall: false,
    usPerViewingMs: 50,
    name: onlyNodes(),
    text,
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(run: Observed, more: Partial<ObservingMoment> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept as never, momentOf(run, more) as never, builder);
  return builder.picture();
}

const layoutOf = (run: Observed, tall = false) => whole.draw(momentOf(run, { tall }), new PictureBuilder());

const scenes = [
  'default',
  'error-burst',
  'broken-propagation',
  'cardinality-explosion',
  'sampling-misses-it',
  'collector-overload',
];

describe('The observability picture', () => {
  it('gives each mark a unique id, and keeps packets on their paths', () => {
    for (const scene of scenes) {
      const run = scenarioSystem(scene);
      for (let at = 100; at <= 3000; at += 170) {
        play(run, at);
        const { nodes, links, packets, solids, paints, labels } = pictureOf(run);
        for (const marks of [nodes, links, packets, solids, paints, labels]) {
          const ids = marks.map(({ id }) => id);
          assert.equal(
            new Set(ids).size,
            ids.length,
            `${scene} at ${at}: ${ids.find((id, index) => ids.indexOf(id) !== index)}`,
          );
        }
        for (const { id, share } of packets) assert.ok(share >= 0 && share <= 1, `${id} at ${share}`);
      }
    }
  });

  it('draws every call and response in flight, and each signal in a batch', () => {
    const run = scenarioSystem('default');
    let batches = 0;
    for (let at = 200; at <= 1500; at += 50) {
      play(run, at);
      const { packets } = pictureOf(run);
      for (const { id, message } of run.state.network.inFlight.values()) {
        if (message.kind === 'export-answer') continue;
        const own = packets.filter((packet) => packet.id === id || packet.id.startsWith(`${id}/`));
        const expected =
          message.kind === 'export'
            ? [message.batch.logs.length > 0, message.batch.point !== null, message.batch.spans.length > 0].filter(
                Boolean,
              ).length
            : 1;
        assert.equal(own.length, expected, `${message.kind} at ${at}`);
        if (message.kind === 'export') batches += 1;
      }
    }
    assert.ok(batches > 10);
  });

  it("aligns a request's log lines, latency sample and trace in one column", () => {
    const run = scenarioSystem('default');
    const state = play(run, 1200);
    const layout = layoutOf(run);
    const { solids } = pictureOf(run);
    const xOf = (id: string): number => solids.find((solid) => solid.id === id)!.x;
    const placed = placedIn(state, layout);
    assert.ok(placed.length >= 4);
    // The histogram summarises all requests, so it is in no column.
    for (const { id, entry } of solids.filter((solid) =>
      /^(?:logs|metrics|traces)\/(?!bucket-|exemplar)/.test(solid.id),
    ))
      assert.match(entry ?? '', /^trace:[0-9a-f]{32}$/, id);
    for (const { column, at, width } of placed) {
      const middle = layout.lanes.traces.x + at + width / 2;
      assert.ok(Math.abs(xOf(`traces/${column.request}`) - middle) < 1e-9);
      assert.ok(Math.abs(xOf(`metrics/${column.request}`) - middle) < 1e-9);
      assert.ok(Math.abs(xOf(`logs/${column.request}-0`) - middle) <= width / 2);
    }
    for (const [index, { at, width }] of placed.entries()) {
      const next = placed[index + 1];
      assert.ok(at >= layout.word && (next === undefined || next.at + next.width < at), 'beside each other');
      assert.ok(at + width < layout.lanes.traces.width);
    }
  });

  it('draws a thread through the followed trace, and circles the root-cause service', () => {
    const run = scenarioSystem('default');
    const state = play(run, 1200);
    const followed = followedIn(state, null)!;
    assert.equal(rootCauseOf(followed.trace!)?.service, 's5');
    const { paints, labels, nodes } = pictureOf(run);
    assert.equal(paints.filter(({ id }) => id === 'thread').length, 1);
    assert.ok(labels.some(({ text }) => text === `trace ${followed.traceId.slice(0, 4)}`));
    assert.ok(paints.some(({ id }) => id === 's5/culprit'));
    assert.match(nodes.find(({ id }) => id === 's5')!.badge ?? '', /^\d+ ms$/);
    assert.equal(subtitle({ state, text: translator('en'), settings: {} } as never), '5 services · one slow request');
    const other = placedIn(state, layoutOf(run)).find(
      ({ column }) => column.request !== followed.request && column.trace !== null,
    )!;
    assert.equal(
      followedIn(state, `trace:${other.column.traceId}`)!.request,
      other.column.request,
      'the selected one wins',
    );
  });

  it('shows flames on the collector only while more than six batches are queued, as the sentence does', () => {
    const run = scenarioSystem('collector-overload');
    const lengths = new Set<number>();
    for (let at = 0; at <= 6000 && !lengths.has(8); at += 10) {
      const { length } = play(run, at).collector.queue;
      if (!lengths.has(length))
        assert.equal(
          pictureOf(run).nodes.some(({ strain }) => strain === 'overloaded'),
          length > 6,
        );
      lengths.add(length);
    }
    assert.ok(lengths.has(6) && lengths.has(7));
  });

  it('leaves plain-text logs and samples without exemplars out of the thread', () => {
    const points = (settings: { readonly [name: string]: string | number | boolean }): number | undefined => {
      const run = systemOf({ errorRate: 0, ...settings });
      play(run, 1500);
      const thread = pictureOf(run).paints.find(({ id }) => id === 'thread');
      return thread?.form === 'line' ? thread.points.length : undefined;
    };
    assert.equal(points({}), 3);
    assert.equal(points({ logFormat: 'text' }), 2);
    assert.equal(points({ noExemplars: true }), 2);
    assert.equal(points({ logFormat: 'text', noExemplars: true }), undefined);
  });

  it('draws only the outline of a trace that was sampled out', () => {
    const run = systemOf({ sampling: 0, errorRate: 0 });
    const state = play(run, 1500);
    const { solids, paints } = pictureOf(run);
    const columns = placedIn(state, layoutOf(run)).length;
    assert.equal(solids.filter(({ id, finish }) => id.startsWith('out/') && finish === 'outline').length, columns);
    assert.equal(solids.filter(({ id }) => id.startsWith('traces/')).length, 0);
    assert.equal(
      paints.some(({ id }) => id === 'thread'),
      false,
    );
  });

  it('hides the other two lanes if `signals` is logs or metrics', () => {
    const run = scenarioSystem('default');
    play(run, 1200);
    const count = (signals: string, lane: string): number =>
      pictureOf(run, { settings: { signals } }).solids.filter(({ id }) => id.startsWith(`${lane}/`)).length;
    assert.ok(count('logs', 'logs') > 0);
    assert.equal(count('logs', 'metrics') + count('logs', 'traces'), 0);
    assert.equal(count('metrics', 'logs') + count('metrics', 'traces'), 0);
  });

  it('writes out the latest log lines if logs are the focus of a diagnosis', () => {
    const run = scenarioSystem('default');
    play(run, 1200);
    const { labels } = pictureOf(run, { settings: { picture: 'diagnosis', signals: 'logs' } });
    assert.deepEqual(
      labels.filter(({ id }) => id.startsWith('logs/row')).map(({ text }) => text),
      run.state.stores.logs.slice(-4).map(({ service, body }) => `${service} · ${body}`),
    );
  });

  it('puts the p95 between the right ticks, and draws no other lane, if metrics are the focus of a diagnosis', () => {
    const run = scenarioSystem('default');
    play(run, 1200);
    const { labels } = pictureOf(run, { settings: { picture: 'diagnosis', signals: 'metrics' } });
    const xOf = (id: string): number => labels.find((label) => label.id === `metrics/${id}`)!.at.x;
    const p95 = recentMetrics(run.state).p95!;
    for (const ms of [50, 300, 1000]) assert.equal(xOf('p95') > xOf(`tick-${ms}/text`), p95 > ms, `${ms} ms`);
    assert.ok(xOf('too-slow') > xOf('tick-300/text'));
    assert.ok(!labels.some(({ id }) => /^(?:logs|traces)\//.test(id)));
  });

  it('leads no wire to a hidden lane', () => {
    const run = scenarioSystem('default');
    play(run, 1200);
    for (const hide of ['logs', 'traces', 'logs metrics']) {
      const { paints } = pictureOf(run, { settings: { picture: 'whole', hide } });
      const depthsOf = (ids: RegExp): number[] =>
        paints.flatMap((paint) => (ids.test(paint.id) && 'points' in paint ? paint.points.map(({ z }) => z) : []));
      const joints = [...depthsOf(/\/feed$/), depthsOf(new RegExp(`^${collectorId}/(?:outlet|wire)$`)).at(-1)];
      assert.equal(depthsOf(/\/feed$/).length, 2 * (3 - hide.split(' ').length));
      const trunk = depthsOf(/\/trunk-\d$/);
      for (const end of trunk.length > 0 ? [Math.min(...trunk), Math.max(...trunk)] : [])
        assert.ok(joints.includes(end), `hide="${hide}" leaves a loose end`);
    }
  });

  it('hides the log lines and the histogram without their lanes', () => {
    const run = scenarioSystem('default');
    play(run, 1200);
    const has = (hide: string, ...prefixes: string[]): boolean[] => {
      const { labels, solids } = pictureOf(run, { settings: { hide } });
      return prefixes.map((prefix) => [...labels, ...solids].some(({ id }) => id.startsWith(prefix)));
    };
    assert.deepEqual(has('metrics traces', 'logs/word', 'logs/row'), [true, true]);
    assert.deepEqual(has('metrics traces lines', 'logs/word', 'logs/row'), [true, false]);
    assert.deepEqual(has('logs traces', 'metrics/p95', 'metrics/bucket'), [true, true]);
    assert.deepEqual(has('logs traces histogram', 'metrics/p95', 'metrics/bucket'), [true, false]);
    assert.deepEqual(has('logs metrics traces collector', 'durations/'), [true]);
    assert.deepEqual(has('logs metrics traces collector durations', 'durations/'), [false]);
  });

  it('shows a request’s duration while it grows, and ends on the duration of its span', () => {
    const run = systemOf({ requestRate: 0, errorRate: 0 });
    run.act({ action: 'request' }, 'user');
    const textsAt = (ms: number): string[] => {
      play(run, ms);
      const { labels } = pictureOf(run, { settings: { picture: 'requests' } });
      return labels.filter(({ id }) => id.startsWith('durations/')).map(({ text }) => text);
    };
    assert.deepEqual(textsAt(30), ['Request 1: 30 ms']);
    const atEnd = textsAt(2000);
    const root = [...run.state.stores.traces.values()][0]!.spans.find(({ service }) => service === 's1')!;
    assert.deepEqual(atEnd, [`Request 1: ${Math.round((root.endUs - root.startUs) / 1000)} ms`]);
  });

  it('draws which of the latest traces were kept, in their order, in `sampling`', () => {
    const run = systemOf({ sampling: 0.5, errorRate: 0 });
    const { finished, stores } = play(run, 2000);
    const { solids } = pictureOf(run, { settings: { picture: 'sampling' } });
    const records = solids.filter(({ id }) => id.startsWith('traces/sample'));
    assert.deepEqual(
      records.map(({ role }) => role),
      finished.map(({ traceId }) => (stores.traces.has(traceId) ? 'span' : 'link')),
    );
    assert.equal(new Set(records.map(({ role }) => role)).size, 2);
    assert.ok(records.every(({ x }, at) => at === 0 || x > records[at - 1]!.x));
    records.forEach(({ height }, at) =>
      assert.closeTo(height / records[0]!.height, finished[at]!.durationUs / finished[0]!.durationUs, 0.01),
    );
  });

  for (const picture of ['signals', 'correlation', 'traces', 'findings'])
    for (const tall of [false, true])
      it(`starts the lanes’ names and rows at one edge in \`${picture}\`${tall ? ', on a phone' : ''}`, () => {
        const run = systemOf({ errorRate: 0 });
        play(run, 2000);
        const { labels } = pictureOf(run, { tall, settings: { picture } });
        const column = labels.filter(({ id }) => /\/word$|^logs\/row-|^traces\/span-/.test(id));
        assert.ok(column.length > 3);
        assert.ok(column.every(({ side, sure }) => side === 'right' && sure));
        assert.equal(new Set(column.map(({ at }) => at.x.toFixed(3))).size, 1);
      });

  it('starts each of the latest log lines with the id of its trace, while no line is marked as the cause', () => {
    const run = systemOf({ sampling: 0.5, errorRate: 0 });
    const { stores } = play(run, 2000);
    const { labels } = pictureOf(run, { settings: { hide: 's1 s2 s3 s4 s5 collector culprit metrics' } });
    assert.deepEqual(
      labels.filter(({ id }) => id.startsWith('logs/row')).map(({ text }) => text.slice(0, 4)),
      stores.logs.slice(-5).map(({ traceId }) => traceId!.slice(0, 4)),
    );
  });

  it('lists only the lines of the opened trace, in order, and highlights the cause, in `correlation`', () => {
    const run = systemOf({ requestRate: 0, errorRate: 0 });
    run.act({ action: 'request' }, 'user');
    play(run, 400);
    run.act({ action: 'slow', target: 's3', args: { factor: 12 } }, 'user');
    run.act({ action: 'request' }, 'user');
    const { finished, stores } = play(run, 3000);
    const { labels, paints } = pictureOf(run, { settings: { picture: 'correlation' } });
    const { traceId } = finished.at(-1)!;
    const rows = labels.filter(({ id }) => id.startsWith('logs/row'));
    assert.deepEqual(
      rows.map(({ text, strong }) => [...text.split(' · ', 2), strong]),
      stores.logs
        .filter((line) => line.traceId === traceId)
        .map(({ service }) => [traceId.slice(0, 4), service, service === 's3']),
    );
    assert.ok(paints.some(({ id }) => id === `logs/band-${rows.findIndex(({ strong }) => strong)}`));
  });

  it('draws cut links as blocked, and omits packets that are too quick to see', () => {
    const run = scenarioSystem('default');
    play(run, 600);
    run.act({ action: 'cut', target: 's2-s4' }, 'user');
    assert.deepEqual(
      pictureOf(run).links.map(({ id, state }) => [id, state]),
      [['s2-s4', 'blocked']],
    );
    assert.equal(pictureOf(run, { usPerViewingMs: 800 }).packets.length, 0);
  });

  it('fits two to twelve services in both layouts', () => {
    for (let count = 2; count <= 12; count += 1) {
      for (const tall of [false, true]) {
        const run = systemOf({ services: 'abcdefghijkl'.slice(0, count).split('').join() });
        const { places, plate, lanes, collector, serviceScale } = layoutOf(run, tall);
        assert.equal(places.size, count);
        const all = [...places.values()];
        for (const [index, { x, z }] of all.entries()) {
          assert.ok(
            Math.abs(x) < plate.width / 2 && z > -plate.depth / 2 && z < lanes.logs.z - lanes.logs.depth / 2,
            `${count}`,
          );
          for (const other of all.slice(index + 1))
            assert.ok(
              Math.hypot(x - other.x, z - other.z) > 1.5 * serviceScale,
              `${count} services, ${tall ? 'tall' : 'wide'}`,
            );
        }
        assert.ok(Math.abs(collector!.x) < plate.width / 2 && collector!.z < plate.depth / 2);
      }
    }
  });
});

describe('a request whose context was stripped', () => {
  const stripped = (sampling: string): Observed =>
    systemOf({ services: 'shop,payment,stock', sampling }, 1, [
      { timeMs: 0, action: 'strip-context', target: 's3' },
      { timeMs: 0, action: 'slow', target: 's3', args: { factor: 12 } },
    ]);

  it('is not said to have left no trace if a fragment is stored', () => {
    const run = stripped('0.5');
    let fragments = 0;
    for (let ms = 1000; ms < 12_000; ms += 200) {
      const { finished, stores } = play(run, ms);
      const [slowest] = [...finished].sort((a, b) => b.durationUs - a.durationUs);
      if (!slowest || slowest.sampled) continue;
      const hasFragment = [...stores.traces.values()].some(({ spans }) => spans[0]!.request === slowest.request);
      const { labels } = pictureOf(run, { settings: { picture: 'sampling' } });
      assert.equal(
        labels.some(({ id }) => id === 'traces/slowest'),
        !hasFragment,
      );
      fragments += Number(hasFragment);
    }
    assert.ok(fragments > 0);
  });
});
