import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import { loadBalancerConfig } from '../../../models/load-balancer/config.ts';
import type { LoadBalancerSettings } from '../../../models/load-balancer/config.ts';
import { loadBalancer } from '../../../models/load-balancer/model.ts';
import { loadBalancerScenarios } from '../stories/scenarios.ts';
import type { LoadBalancerConfig, LoadBalancerState } from '../../../models/load-balancer/state.ts';
import { play, siteOf } from '../../../../test/models/load-balancer.ts';
import { waitingAt } from '../../../models/load-balancer/views.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { nodeSolids } from '../../../scene/node-body.ts';
import { onCircle } from '../../../scene/shapes.ts';
import { addStrings, translator } from '../../../story/text/strings.ts';
import { firstWords } from '../../../languages/en/load-balancer.ts';
import type { Moment } from '../../../story/concept.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { concept } from '../load-balancer.concept.ts';
import type { Layout } from './layout.ts';
import { inspect } from '../load-balancer.inspector.ts';
import { looksOf } from './messages.ts';
import { roleOfPath } from './tickets.ts';
import { onlyNodes } from '../../../story/text/names.ts';

const ms = 1000;
type Run = Timeline<LoadBalancerConfig, LoadBalancerState>;

function pictureOf(run: Run, more: Partial<Moment<LoadBalancerState>> = {}): Picture & { readonly layout: Layout } {
  addStrings('en', firstWords);
  const builder = new PictureBuilder();
  const { layout } = drawMarks(
    concept,
    {
      state: run.state,
      nowUs: run.nowUs,
      tall: false,
      usPerViewingMs: 250,
      name: onlyNodes((id) => id.toUpperCase()),
      text: translator('en'),
      selected: null,
      settings: {},
      ...more,
    },
    builder,
  );
  return { ...builder.picture(), layout };
}

function scenario(name: string, untilMs: number, more: LoadBalancerSettings = {}): Run {
  const known = loadBalancerScenarios.get(name) ?? assert.fail(name);
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  const run = new Timeline({
    model: loadBalancer(),
    config: loadBalancerConfig({ ...(known.settings as LoadBalancerSettings | undefined), ...more }),
    seed: known.seed ?? 1,
    commands,
  });
  run.advance(untilMs * ms);
  return run;
}

describe('The load balancer picture', () => {
  it('colours a request by the route with the longest matching prefix', () => {
    const config = loadBalancerConfig({ routes: '/a:b1 /a/b:b2' });
    const { state }: Run = new Timeline({ model: loadBalancer(), config, seed: 1, commands: [] });
    assert.deepEqual(
      ['/a/x', '/a/b/x', '/x'].map((path) => roleOfPath(state, path)),
      ['client', 'owner-4', 'client'],
    );
  });

  it('offers heal for a cut link, and cut for an intact one', () => {
    const commands = [{ action: 'cut', target: 'm1-b1', timeUs: 0, by: 'scenario' as const }];
    const run: Run = new Timeline({ model: loadBalancer(), config: loadBalancerConfig({}), seed: 1, commands });
    run.advance(ms);
    const moment = { state: run.state, name: onlyNodes(), text: translator('en') } as unknown as Parameters<
      typeof inspect
    >[0];
    assert.deepEqual(inspect(moment, 'link', 'm1-b1')?.actions, ['heal']);
    assert.deepEqual(inspect(moment, 'link', 'm1-b2')?.actions, ['cut']);
  });

  it('draws one packet per message in flight, with unique ids', () => {
    const run = scenario('default', 0);
    for (let at = 100; at <= 6000; at += 100) {
      run.advance(at * ms);
      const picture = pictureOf(run);
      assert.deepEqual(
        picture.packets
          .filter(({ lost }) => lost === undefined)
          .map(({ id }) => id)
          .sort(),
        [...run.state.network.inFlight.keys()].sort(),
        `at ${at} ms`,
      );
      for (const marks of [
        picture.nodes,
        picture.links,
        picture.packets,
        picture.solids,
        picture.paints,
        picture.labels,
      ]) {
        const ids = marks.map(({ id }) => id);
        assert.equal(new Set(ids).size, ids.length, `at ${at} ms`);
      }
      for (const packet of picture.packets) assert.ok(packet.share >= 0 && packet.share <= 1, packet.id);
    }
  });

  it('counts consecutive failed probes, and shows a cross for each', () => {
    const run = scenario('default', 0);
    const counts = new Set<number>();
    for (let at = 450; at <= 3000; at += 50) {
      run.advance(at * ms);
      const { solids, nodes } = pictureOf(run);
      const red = solids.filter(({ id, role }) => id.startsWith('b3/probe/') && role === 'fail').length;
      const { health } = run.state.balancers.get('m1')!.views.get('b3')!;
      assert.equal(red, health >= 2 ? 4 - health : 3, `at ${at} ms`);
      assert.equal(nodes.find(({ id }) => id === 'b3')!.badge, red > 0 ? `${red}/3` : undefined);
      counts.add(red);
    }
    assert.deepEqual([...counts], [0, 1, 2, 3]);
  });

  it('draws as many crosses as it takes to remove a backend, and gives the number if they do not fit', () => {
    const shown = (unhealthyAfter: number): string => {
      const run = new Timeline({
        model: loadBalancer(),
        config: loadBalancerConfig({ clients: 1, backends: 2, healthInterval: 100, unhealthyAfter }),
        seed: 1,
        commands: [{ action: 'crash', target: 'b2', timeUs: 0, by: 'scenario' }],
      });
      run.advance(20_000 * ms);
      const { solids, nodes } = pictureOf(run, { settings: { picture: 'health-checks' } });
      const crosses = solids.filter(({ node, body }) => node === 'b2' && body === 'probe-failed');
      return 'x'.repeat(crosses.length) + (nodes.find(({ id }) => id === 'b2')!.badge ?? '');
    };
    assert.deepEqual([1, 3, 5, 10].map(shown), ['x', 'xxx', 'xxxxx', 'xxxxx10/10']);
  });

  it('keeps the link to a crashed backend open until the balancer takes it out of rotation', () => {
    const link = (untilMs: number) => pictureOf(scenario('default', untilMs)).links.find(({ id }) => id === 'm1-b3')!;
    assert.deepEqual([link(500).state, link(3000).state], ['live', 'blocked']);
  });

  it('points the arrow at the link to the backend that was chosen last', () => {
    const run = scenario('slow-backend', 0);
    const chosen = new Set<string>();
    for (let at = 1000; at <= 2000; at += 50) {
      run.advance(at * ms);
      const { nodes, links } = pictureOf(run, { last: run.last.bind(run) });
      const backend = run.last('lb.pick')!.peer!;
      const { from, to } = links.find(({ id }) => id === `m1-${backend}`)!;
      const arrow = onCircle(Math.hypot(to.x - from.x, to.z - from.z), nodes.find(({ id }) => id === 'm1')!.amount!);
      assert.ok(Math.hypot(from.x + arrow.x - to.x, from.z + arrow.z - to.z) < 1e-6, `at ${at} ms`);
      chosen.add(backend);
    }
    assert.equal(chosen.size, 4);
  });

  it('puts a snail on a slow backend, and adds flames while its queue is full', () => {
    const signs = (queue: number) =>
      nodeSolids(pictureOf(scenario('slow-backend', 5000, { queue })).nodes.find(({ id }) => id === 'b2')!);
    assert.deepEqual(
      signs(100).map(({ body }) => body),
      ['rack', 'snail'],
    );
    assert.deepEqual(
      signs(0).map(({ body }) => body),
      ['rack', 'snail', 'flames'],
    );
  });

  it('marks a backend as crashed as soon as it crashes', () => {
    const picture = pictureOf(scenario('default', 500));
    assert.equal(picture.nodes.find(({ id }) => id === 'b3')?.role, 'crashed');
    assert.equal(pictureOf(scenario('default', 400)).nodes.find(({ id }) => id === 'b3')?.role, 'backend');
  });

  it('draws a ticket for each request: in a slot if it is in service, and else in line', () => {
    const run = scenario('slow-backend', 5000);
    const picture = pictureOf(run);
    for (const [id, { serving, queue }] of run.state.backends) {
      const { places, lineX } = picture.layout;
      const x = places.get(id)!.x + lineX;
      const tickets = picture.solids.filter(({ node, body }) => node === id && body === 'ticket');
      const onSide = (side: number) =>
        tickets
          .filter((ticket) => side * (ticket.x - x) > 0)
          .sort((a, b) => side * (a.x - b.x))
          .map((ticket) => ticket.id.split('/')[2]);
      assert.deepEqual(
        onSide(1),
        serving.map((job) => job.id),
        id,
      );
      assert.deepEqual(onSide(-1), queue.flatMap((ticket) => (ticket.probe ? [] : ticket.id)).slice(0, 11), id);
    }
    assert.ok(waitingAt(run.state.backends.get('b2')!) > 0);
    assert.ok(
      picture.labels.some(
        ({ id, text }) => id === 'b2/queued' && text === `${waitingAt(run.state.backends.get('b2')!)} waiting`,
      ),
    );
  });

  it('shows finished requests in their picture, however quickly they come', () => {
    for (const more of [{ requestRate: 4 }, { requestRate: 100 }, { latency: 10 }] as LoadBalancerSettings[]) {
      const run = scenario('none', 3000, { clients: 1, backends: 2, ...more });
      const { solids } = pictureOf(run, { settings: { picture: 'requests' }, last: run.last.bind(run) });
      assert.ok(solids.some(({ id }) => id.includes('/done/')));
    }
  });

  it('closes up a long line at a fork, and counts the whole queue', () => {
    const run = scenario('slow-backend', 5000, { clients: 1, backends: 2 });
    const { solids, nodes } = pictureOf(run, { tall: true, settings: { picture: 'queues' } });
    const waiting = run.state.backends.get('b2')!.queue.filter(({ probe }) => !probe);
    const drawn = solids.flatMap(({ id }) => /^b2\/ticket\/(.+)/.exec(id)?.[1] ?? []);
    assert.ok(drawn.length > 6);
    assert.deepEqual(
      drawn,
      waiting.slice(0, drawn.length).map(({ id }) => id),
    );
    assert.equal(nodes.find(({ id }) => id === 'b2')!.caption, `Slow · ${waiting.length} waiting`);
  });

  it('draws a backlog to scale, with a block for each waiting request', () => {
    const lengths = [4, 30, 100].map((queue) => {
      const run = scenario('slow-backend', 5900, { clients: 1, backends: 2, requestRate: 80, queue });
      const { solids } = pictureOf(run, { tall: true, settings: { picture: 'backlog' } });
      const blocks = solids.filter(({ id }) => id.startsWith('b2/waiting/'));
      assert.equal(blocks.length, waitingAt(run.state.backends.get('b2')!));
      return new Set(blocks.map(({ x }) => x)).size;
    });
    assert.deepEqual(lengths, [1, 6, 20]);
  });

  it('stands waiting requests on the straight link to their backend', () => {
    const run = scenario('slow-backend', 5000, { clients: 1, backends: 2 });
    const { links, solids } = pictureOf(run, { settings: { picture: 'queues' } });
    const { from, to } = links.find(({ id }) => id === 'm1-b2')!;
    const { x, z } = solids.find(({ id }) => id.startsWith('b2/ticket/'))!;
    assert.ok(Math.abs((x - from.x) / (to.x - from.x) - (z - from.z) / (to.z - from.z)) < 1e-6);
  });

  it('keeps nodes on the plate without overlap, for up to 24 clients and 16 backends', () => {
    for (const tall of [false, true]) {
      for (const [clients, backends, balancers] of [
        [1, 0, 1],
        [6, 4, 1],
        [24, 16, 3],
        [12, 9, 2],
        [8, 8, 1],
      ] as const) {
        const run: Run = new Timeline({
          model: loadBalancer(),
          config: loadBalancerConfig({ clients, backends, balancers }),
          seed: 1,
        });
        const { nodes: all, plate, layout } = pictureOf(run, { tall });
        assert.equal(layout.places.size, clients + backends + balancers);
        for (const { x, z } of all)
          assert.ok(Math.abs(x) < plate.width / 2 - 0.3 && Math.abs(z) < plate.depth / 2 - 0.3, `${x} ${z}`);
        all.forEach((a, at) =>
          all
            .slice(at + 1)
            .forEach((b) => assert.ok(Math.hypot(a.x - b.x, a.z - b.z) > 0.55, `${clients} ${backends} ${tall}`)),
        );
      }
    }
  });

  it('draws short hops as flow along their links', () => {
    const picture = pictureOf(scenario('default', 3000, { latency: 40, requestRate: 100 }));
    assert.equal(picture.packets.length, 0);
    assert.ok(picture.links.some(({ flow }) => (flow ?? 0) > 0));
  });

  it('colours error responses red', () => {
    assert.deepEqual(looksOf('reply', 503), { shape: 'ball', role: 'fail', cargo: 'none' });
    assert.deepEqual(looksOf('reply', 200), { shape: 'ball', role: 'backend', cargo: 'response' });
    assert.deepEqual(looksOf('probe', null), { shape: 'plus', role: 'probe' });
  });
});

describe('The picture of requests', () => {
  function requestsWith(settings: LoadBalancerSettings): Picture {
    const site = siteOf({ backends: 2, clients: 1, ...settings });
    play(site, 1000);
    return pictureOf(site, { settings: { picture: 'requests' }, usPerViewingMs: 50 });
  }

  it('draws a long-lived connection as a line, which ends at a layer 7 balancer', () => {
    const linesAt = (layer: string) =>
      requestsWith({ layer, keepAlive: true }).links.flatMap(({ id, state }) => (state === 'live' ? id : []));
    assert.deepEqual([linesAt('4'), linesAt('7')], [['c1-m1', 'm1-b1'], ['c1-m1']]);
  });

  it('draws a backend with less capacity smaller', () => {
    const [large, small] = requestsWith({ capacity: '3 1' }).nodes.filter(({ role }) => role === 'backend');
    assert.ok(small!.scale! < 0.75 * large!.scale!);
  });
});
