import { drawMarks } from '../../../story/picture/picture-of.ts';
import { assert } from '../../../../test/assert.ts';
import type { TimedAction } from '../../../models/kernel/scenario.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import { partReadouts } from '../../../models/system/measures/readouts.ts';
import type { Picture } from '../../../scene/picture.ts';
import { nodeSolids } from '../../../scene/node-body.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { translator } from '../../../story/text/strings.ts';
import '../graph/index.ts';
import { whereabouts } from './request-positions.ts';
import { concept } from '../system.concept.ts';
import { onlyNodes } from '../../../story/text/names.ts';

/** The picture of a system at a time in ms. */
function pictureOf(
  values: Readonly<Record<string, string>>,
  ms: number,
  tall = false,
  actions: readonly TimedAction[] = [],
) {
  const settings = { flow: '', parts: '', scenario: 'none', ...values };
  const timeline = new Timeline({
    model: concept.model,
    config: concept.configure(settings),
    seed: 1,
    commands: [...(concept.scenarios.get(settings.scenario)?.actions ?? []), ...actions].map(
      ({ timeMs, ...action }) => ({
        ...action,
        timeUs: timeMs * 1000,
        by: 'scenario' as const,
      }),
    ),
  });
  while (timeline.nowUs < ms * 1000) timeline.advance(ms * 1000);
  const { state, nowUs } = timeline;
  const builder = new PictureBuilder();
  const name = onlyNodes((id) => concept.defaultName(id, translator('en'), state));
  drawMarks(
    concept,
    { state, nowUs, tall, usPerViewingMs: 1000, name, text: translator('en'), selected: null, settings },
    builder,
  );
  return { picture: builder.picture(), state, nowUs };
}

const count = ({ solids }: Picture, prefix: string): number => solids.filter(({ id }) => id.startsWith(prefix)).length;

/** The bodies and signs that stand for a part, from left to right. */
const bodiesOf = ({ nodes, solids }: Picture, part: string): readonly (string | undefined)[] =>
  [...nodes.filter(({ id }) => id === part).flatMap(nodeSolids), ...solids]
    .filter(({ id, node }) => node === part && !/waiting|busy/.test(id))
    .map(({ body }) => body);

describe('the system picture', () => {
  it('keeps a lost zone in its place when a body stands for several replicas', () => {
    const { labels } = pictureOf({ scenario: 'lost-zone', overrides: 'api.replicas=12' }, 8500, true).picture;
    assert.deepEqual(
      labels.flatMap(({ id, text }) => (id.startsWith('api/zone-') ? text : [])),
      ['a', 'b'],
    );
  });

  it("shows a part's rate limit, with a sign while it rejects calls", () => {
    const limitAt = (ms: number) => {
      const { picture } = pictureOf({ scenario: 'rate-limited' }, ms);
      return [picture.labels.find(({ id }) => id === 'stripe/fault')?.role, count(picture, 'stripe/limit')];
    };
    assert.deepEqual(
      [limitAt(5000), limitAt(12_000)],
      [
        ['muted', 0],
        ['fail', 1],
      ],
    );
  });

  it('queues up envelopes as requests wait, marks the oldest, and shows which replicas crashed', () => {
    const { picture, state, nowUs } = pictureOf({ scenario: 'lost-zone' }, 10_000);
    assert.ok(partReadouts(state, 1, nowUs).waiting > 20);
    const earlier = pictureOf({ scenario: 'lost-zone' }, 8500);
    const few = count(earlier.picture, 'at/api/waiting/');
    assert.ok(few > 0 && few <= earlier.state.nodes[1]!.waiting && few < count(picture, 'at/api/waiting/'));
    assert.ok(picture.solids.some(({ id, role }) => id.startsWith('at/api/waiting/') && role === 'warn'));
    assert.deepEqual(
      picture.labels.flatMap(({ id, text }) => (id.startsWith('api/zone-') ? text : [])),
      ['a', 'b'],
    );
    assert.equal(bodiesOf(picture, 'api').join(' '), 'orb smoke cross orb smoke cross orb flames orb flames');
  });

  it('shows failed replicas even if not all replicas are drawn', () => {
    const parts = JSON.stringify([['node', { name: 'web', replicas: '12', zone: 'a b c' }]]);
    const signs = (action: string, target: string): string =>
      bodiesOf(
        pictureOf({ flow: 'users > web > postgres', parts }, 2000, false, [{ timeMs: 1000, action, target }]).picture,
        'web',
      )
        .filter((body) => body === 'cross' || body === 'snowflake')
        .join(' ');
    assert.equal(signs('crash', 'a'), 'cross');
    assert.equal(signs('freeze', 'web-4'), 'snowflake');
    assert.equal(signs('crash', 'web'), 'cross cross cross cross');
    assert.equal(signs('surge', 'users'), '');
  });

  it('gives each kind of part its own body, and shows a slow replica in a crowd', () => {
    const others = Array.from({ length: 6 }, (_, at) => `part ${at}`).join(', ');
    const flow = `users > lb > gateway > api > redis, postgres, kafka, stripe, ${others}`;
    const { picture } = pictureOf({ flow }, 1000, false, [{ timeMs: 900, action: 'slow', target: 'api-2' }]);
    assert.deepEqual(
      picture.nodes.slice(0, 8).map(({ id }) => bodiesOf(picture, id).join(' ')),
      ['phone', 'turntable', 'gate', 'orb orb snail', 'shelf', 'drums', 'conveyor', 'cloud'],
    );
  });

  it('makes the first running replica of a database its primary', () => {
    const values = { flow: 'users > db', parts: JSON.stringify([['node', { name: 'db', replicas: '3' }]]) };
    const drawn = (...actions: TimedAction[]) =>
      bodiesOf(pictureOf(values, 200, false, actions).picture, 'db').join(' ');
    assert.equal(drawn(), 'drums crown copy-drums copy-drums');
    assert.equal(
      drawn({ timeMs: 100, action: 'crash', target: 'db-1' }),
      'copy-drums smoke cross drums crown copy-drums',
    );
  });

  it('shows retries and responses that come too late only during a retry storm', () => {
    const marks = (ms: number): readonly boolean[] => {
      const { picture } = pictureOf({ scenario: 'retry-storm' }, ms);
      return ['again', 'late', 'nobody'].map((mark) => count(picture, `route/clients>api/${mark}`) > 0);
    };
    assert.deepEqual(marks(3000), [false, false, false]);
    assert.deepEqual(marks(18_000), [true, true, true]);
  });

  it('keeps the parts of a large system on the plate without overlap', () => {
    const flow = `users > web > ${Array.from({ length: 20 }, (_, at) => `part ${at}`).join(', ')}`;
    for (const tall of [false, true]) {
      const { nodes, plate } = pictureOf({ flow }, 0, tall).picture;
      assert.equal(nodes.length, 22);
      for (const [at, { x, z }] of nodes.entries()) {
        assert.ok(Math.abs(x) < plate.width / 2 && Math.abs(z) < plate.depth / 2);
        for (const other of nodes.slice(at + 1)) assert.ok(Math.hypot(other.x - x, other.z - z) > 0.8);
      }
    }
  });

  it('moves a name from under its part on phones only if a route leaves through the space below', () => {
    const sides = (scenario: string): readonly string[] =>
      pictureOf({ scenario }, 0, true).picture.nodes.flatMap(({ id, nameSide }) => (nameSide ? id : []));
    assert.deepEqual([sides('retry-storm'), sides('default')], [[], ['shop', 'visits']]);
  });

  it("puts each part only on its own zone's card, in both layouts", () => {
    const flow = `users > web > ${Array.from({ length: 12 }, (_, at) => `part ${at}`).join(', ')}`;
    const zoneOf = (at: number): string => 'abc'[at % 3]!;
    const parts = Array.from({ length: 12 }, (_, at) => ['node', { name: `part ${at}`, zone: zoneOf(at) }]);
    for (const tall of [false, true]) {
      const { islands, nodes } = pictureOf({ flow, parts: JSON.stringify(parts) }, 0, tall).picture;
      const zones = islands.flatMap(({ id, outline }) =>
        id.startsWith('zone/') ? { zone: id[5], points: outline } : [],
      );
      for (const { id, x, z } of nodes) {
        const on = zones.filter(({ points }) =>
          (
            [
              ['x', x],
              ['z', z],
            ] as const
          ).every(
            ([axis, at]) =>
              at > Math.min(...points.map((point) => point[axis])) &&
              at < Math.max(...points.map((point) => point[axis])),
          ),
        );
        const number = /\d+$/.exec(id)?.[0];
        assert.deepEqual(
          on.map(({ zone }) => zone),
          number === undefined ? [] : [zoneOf(Number(number))],
          `${id}, ${tall ? 'tall' : 'wide'}`,
        );
      }
    }
  });

  it('cracks the floor at a cut link, and outlines a zone only once all its links are cut', () => {
    const values = { flow: 'users > web > api > db', parts: JSON.stringify([['node', { name: 'api', zone: 'eu' }]]) };
    const marks = (target: string): readonly string[] => {
      const { walls, paints } = pictureOf(values, 200, false, [{ timeMs: 100, action: 'cut', target }]).picture;
      return [...walls, ...paints].flatMap(({ id }) => (id.endsWith('/fault') ? id : []));
    };
    assert.deepEqual(marks('api > db'), ['api>db/fault']);
    assert.deepEqual(marks('eu'), ['web>api/fault', 'api>db/fault', 'zone/eu/fault']);
  });

  it('draws a link that closes a cycle, without traffic', () => {
    const { picture } = pictureOf({ flow: 'users > a > b > a' }, 3000);
    assert.ok(picture.paints.some(({ id }) => id === 'route/b>a'));
    assert.equal(count(picture, 'route/b>a/'), 0);
    assert.ok(count(picture, 'route/a>b/') > 0);
  });

  it('draws individual packets at a low rate, and one request plus route traffic at a high rate', () => {
    const at = (rate: string) =>
      pictureOf({ flow: 'users > api > postgres', parts: JSON.stringify([['node', { name: 'users', rate }]]) }, 5000);
    const few = at('10').picture;
    assert.ok(few.packets.length > 1);
    assert.equal(count(few, 'route/users>api/'), 0);
    const many = at('200').picture;
    assert.equal(new Set(many.packets.map(({ id }) => id.split('.')[0])).size, 1);
    assert.ok(count(many, 'route/users>api/') > 1);
  });

  it('stretches each hop of a trace to the given duration, in order', () => {
    const span = { by: 0, replica: 0, attempt: 1, workedUs: null, status: 200 as const };
    const inner = { ...span, call: 2, link: 1, sentUs: 20, arrivedUs: 30, startedUs: 30, leftUs: 40, endedUs: 50 };
    const outer = { ...span, call: 1, link: 0, sentUs: 0, arrivedUs: 10, startedUs: 10, leftUs: 60, endedUs: 70 };
    const spans = new Map([outer, inner].map((each) => [each.call, each]));
    const trace = { id: 7, node: 0, askedUs: 0, endedUs: 70, status: 200 as const, spans };
    const seen = [500, 1500, 2500, 3500].map((nowUs) => whereabouts(trace, nowUs, 1000)?.hops);
    assert.deepEqual(
      seen.map((hops) => hops?.map(({ link, isAnswer, share }) => [link, isAnswer, share])),
      [[[0, false, 0.5]], [[1, false, 0.5]], [[1, true, 0.5]], [[0, true, 0.5]]],
    );
    assert.equal(whereabouts(trace, 4000, 1000), null);
  });
});
