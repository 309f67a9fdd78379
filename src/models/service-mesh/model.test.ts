import { assert } from '../../../test/assert.ts';
import type { ModelEvent } from '../kernel/model.ts';
import { serviceMeshReadouts } from './readouts.ts';
import { meshOf, play } from '../../../test/models/service-mesh.ts';
import type { Mesh } from '../../../test/models/service-mesh.ts';

const all = (mesh: Mesh, type: string): readonly ModelEvent[] =>
  mesh.events(0, mesh.nowUs + 1).filter((event) => event.type === type);
const at = (
  timeMs: number,
  action: string,
  target?: string,
  args: { readonly [name: string]: string | number | boolean } = {},
): { timeMs: number; action: string; target?: string; args: typeof args } => ({
  timeMs,
  action,
  ...(target === undefined ? {} : { target }),
  args,
});
const statuses = (mesh: Mesh): readonly number[] => all(mesh, 'mesh.request').map(({ data }) => Number(data['status']));

/** Two services, with all calls routed to one host and no background traffic. */
const pair = { services: 'a,b', split: 'v1:0,v2:1', requestRate: 0, latency: 10 } as const;
const ask = (count: number, timeMs = 0): ReturnType<typeof at> => at(timeMs, 'request', 'b', { count });

describe('Calls through a mesh', () => {
  it('succeed on the first attempt in a healthy mesh', () => {
    const mesh = meshOf({ requestRate: 20 });
    play(mesh, 10_000);
    const { successShare, attemptsPerRequest, requests } = serviceMeshReadouts(mesh.state, mesh.nowUs);
    assert.ok(requests > 150 && successShare === 1 && attemptsPerRequest === 1);
  });

  it('perform one handshake per connection', () => {
    const mesh = meshOf(pair, 1, [ask(5), ask(5, 1000)]);
    play(mesh, 2000);
    assert.deepEqual(
      all(mesh, 'mesh.handshake').map(({ node, peer, data }) => [node, peer, data['ok'], data['identity']]),
      [['h1', 'h4', true, 'spiffe://cluster.local/ns/default/sa/b']],
    );
  });

  it('fail immediately with 503 beyond max-requests, without a retry', () => {
    const mesh = meshOf({ ...pair, maxRequests: 3 }, 1, [ask(1), ask(12, 500)]);
    play(mesh, 3000);
    assert.ok(
      all(mesh, 'mesh.overflow').length >= 1 &&
        all(mesh, 'mesh.overflow').every(({ data }) => data['limit'] === 'requests'),
    );
    assert.equal(statuses(mesh).filter((status) => status === 503).length, all(mesh, 'mesh.overflow').length);
    assert.equal(all(mesh, 'mesh.retry').length, 0);
  });

  it('overflow when more than max-pending are waiting for a connection', () => {
    const mesh = meshOf({ ...pair, latency: 200, maxPending: 4, timeout: 5000 }, 1, [ask(10)]);
    play(mesh, 9000);
    assert.deepEqual(
      all(mesh, 'mesh.overflow').map(({ data }) => data['limit']),
      Array.from({ length: 6 }, () => 'pending'),
    );
    assert.equal(statuses(mesh).filter((status) => status === 200).length, 4);
  });

  it('are retried on another host after an error, up to 1 + retries attempts', () => {
    const mesh = meshOf(
      {
        services: 'a,b',
        split: 'v1:1',
        requestRate: 0,
        latency: 10,
        retries: 3,
        retryBudget: 'none',
        outlierErrors: 100,
      },
      1,
      [at(0, 'fail', 'h2'), ask(20)],
    );
    play(mesh, 3000);
    assert.deepEqual([...new Set(statuses(mesh))], [200]);
    const dead = meshOf({ ...pair, retries: 3, outlierErrors: 100 }, 1, [at(0, 'fail', 'h4'), ask(1)]);
    play(dead, 3000);
    assert.equal(dead.state.stats.attempts, 4);
    assert.deepEqual(statuses(dead), [503]);
  });

  it('make only one retry if the limit is lowered to 0 during the backoff', () => {
    const mesh = meshOf({ ...pair, retries: 3, retryBackoff: 1000, timeout: 9000, outlierErrors: 100 }, 1, [
      at(0, 'fail', 'h4'),
      ask(1),
    ]);
    for (let ms = 1; all(mesh, 'mesh.retry').length === 0; ms += 1) play(mesh, ms);
    assert.equal([...mesh.state.calls.values()][0]?.state, 'backoff');
    mesh.act({ action: 'set', args: { name: 'retries', value: 0 } }, 'user');
    play(mesh, 9000);
    assert.deepEqual([statuses(mesh), all(mesh, 'mesh.retry').length], [[503], 1]);
  });

  it('are limited by the retry budget under light load', () => {
    const mesh = meshOf({ ...pair, retries: 1, retryBackoff: 1000, timeout: 9000, outlierErrors: 100 }, 1, [
      at(0, 'fail', 'h4'),
      ask(16),
    ]);
    play(mesh, 9000);
    assert.ok(all(mesh, 'mesh.retry-denied').length > 5, String(all(mesh, 'mesh.retry-denied').length));
    const free = meshOf(
      { ...pair, retries: 1, retryBackoff: 1000, timeout: 9000, retryBudget: 'none', outlierErrors: 100 },
      1,
      [at(0, 'fail', 'h4'), ask(16)],
    );
    play(free, 9000);
    assert.equal(all(free, 'mesh.retry').length, 16);
  });

  it('end with 504 at the timeout if the host is frozen', () => {
    const mesh = meshOf({ ...pair, timeout: 200 }, 1, [at(0, 'freeze', 'h4'), ask(1)]);
    play(mesh, 3000);
    const [request] = all(mesh, 'mesh.request');
    assert.equal(request?.data['status'], 504);
    assert.ok(Number(request?.data['latency']) >= 200 && Number(request?.data['latency']) < 400);
  });

  it('receive injected faults, which are not retried', () => {
    const mesh = meshOf({ ...pair, faultAbort: '503@100%' }, 1, [ask(6)]);
    play(mesh, 3000);
    assert.deepEqual(statuses(mesh), [503, 503, 503, 503, 503, 503]);
    assert.deepEqual(
      [mesh.state.stats.attempts, all(mesh, 'mesh.retry').length, all(mesh, 'mesh.fault').length],
      [0, 0, 6],
    );
    const late = meshOf({ ...pair, faultDelay: '700ms@100%' }, 1, [ask(1)]);
    play(late, 3000);
    assert.ok(Number(all(late, 'mesh.request')[0]?.data['latency']) >= 700);
  });
});

describe('A breaker', () => {
  it('ejects a host after five consecutive errors, until the first sweep after the base time', () => {
    const mesh = meshOf({ ...pair, retries: 0, maxEjection: 1 }, 1, [
      at(0, 'fail', 'h4'),
      ask(4),
      at(500, 'recover', 'h4'),
      ask(1, 501),
      at(700, 'fail', 'h4'),
      ask(4, 701),
    ]);
    play(mesh, 1300);
    assert.equal(all(mesh, 'mesh.eject').length, 0, 'four errors, a success, four errors');
    assert.ok(mesh.act({ action: 'request', target: 'b' }, 'script').ok);
    play(mesh, 8000);
    const [eject] = all(mesh, 'mesh.eject');
    const [back] = all(mesh, 'mesh.return');
    assert.equal(Number(eject?.data['until']), eject!.timeUs / 1000 + 3000);
    assert.equal(back?.timeUs, Math.ceil((eject!.timeUs + 3_000_000) / 1_000_000) * 1_000_000);
  });

  it('ejects no host if one alone exceeds the maximum share, like Envoy since 1.28', () => {
    const failing = [
      at(0, 'fail', 'h4'),
      at(0, 'fail', 'h2'),
      ...Array.from({ length: 20 }, (_, n) => ask(1, n * 100)),
    ];
    const alone = meshOf({ ...pair, retries: 0, maxEjection: 0.5 }, 1, failing);
    play(alone, 4000);
    assert.deepEqual([all(alone, 'mesh.eject').length, alone.state.stats.overflows], [0, 0]);
    const two = { ...pair, split: 'v1:1', retries: 0 };
    for (const [maxEjection, ejections] of [
      [0.1, 0],
      [0.5, 1],
    ] as const) {
      const mesh = meshOf({ ...two, maxEjection }, 1, failing.slice(1));
      play(mesh, 3000);
      assert.equal(all(mesh, 'mesh.eject').length, ejections, String(maxEjection));
    }
  });

  it('has a half-open state with a single trial in classic mode, but not in Envoy mode', () => {
    const asking = Array.from({ length: 60 }, (_, each) => ask(1, 50 + each * 100));
    const classic = meshOf({ ...pair, breaker: 'classic', retries: 0, ejectionTime: 1000 }, 1, [
      at(0, 'fail', 'h4'),
      ...asking.slice(0, 22),
      at(2200, 'recover', 'h4'),
      ...asking.slice(22),
    ]);
    play(classic, 7000);
    const states = all(classic, 'mesh.circuit').map(({ data }) => data['state']);
    assert.deepEqual(states, ['open', 'half-open', 'open', 'half-open', 'closed']);
    assert.ok(all(classic, 'mesh.overflow').every(({ data }) => data['limit'] === 'circuit'));
    const ejecting = meshOf({ ...pair, retries: 0 }, 1, [at(0, 'fail', 'h4'), ...asking]);
    play(ejecting, 7000);
    assert.equal(all(ejecting, 'mesh.circuit').length, 0);
  });
});

describe('Identity', () => {
  it('is required under strict mTLS, but not under permissive or off', () => {
    for (const [mtls, status] of [
      ['strict', 503],
      ['permissive', 200],
      ['off', 200],
    ] as const) {
      const mesh = meshOf({ ...pair, mtls }, 1, [at(0, 'request', 'b', { plain: true })]);
      play(mesh, 1000);
      assert.deepEqual(statuses(mesh), [status], mtls);
    }
  });

  it("is renewed halfway through each certificate's lifetime, without affecting calls", () => {
    const mesh = meshOf({ requestRate: 20, certTtl: 2000 });
    play(mesh, 20_000);
    const certs = all(mesh, 'mesh.cert').filter(({ node }) => node === 'h2');
    const waits = certs.slice(1).map(({ timeUs }, each) => (timeUs - certs[each]!.timeUs) / 1000);
    assert.ok(certs.length >= 17 && waits.every((wait) => wait >= 900 && wait <= 1100), waits.join());
    assert.equal(serviceMeshReadouts(mesh.state, mesh.nowUs).successShare, 1);
    assert.equal(mesh.state.stats.handshakesFailed, 0);
  });

  it('expires without a control plane, so handshakes fail', () => {
    const mesh = meshOf({ requestRate: 20, certTtl: 4000 }, 1, [at(0, 'crash', 'p1')]);
    play(mesh, 16_000);
    assert.ok(mesh.state.stats.handshakesFailed > 0);
    assert.ok(all(mesh, 'mesh.handshake').some(({ data }) => data['ok'] === false && data['reason'] === 'expired'));
    assert.ok(mesh.act({ action: 'recover', target: 'p1' }, 'script').ok);
    play(mesh, 24_000);
    const late = all(mesh, 'mesh.request').slice(-20);
    assert.ok(late.every(({ data }) => data['status'] === 200));
  });
});

describe('A control plane', () => {
  it('pushes to every proxy, and retries those that do not respond', () => {
    const mesh = meshOf({ requestRate: 0 }, 1, [at(0, 'cut', 'p1-h6'), at(100, 'push-config'), at(2500, 'heal')]);
    play(mesh, 2400);
    const versions = (): readonly (number | null)[] =>
      Object.values(serviceMeshReadouts(mesh.state, mesh.nowUs).proxyVersions);
    assert.deepEqual(versions(), [2, 2, 2, 2, 2, 1]);
    play(mesh, 4000);
    assert.deepEqual(versions(), [2, 2, 2, 2, 2, 2]);
  });

  it('pushes a bad config that every proxy rejects, and calls still succeed', () => {
    const mesh = meshOf({ requestRate: 10 }, 1, [at(100, 'push-config', undefined, { bad: true })]);
    play(mesh, 4000);
    assert.equal(all(mesh, 'mesh.config').filter(({ data }) => data['result'] === 'nack').length, 6);
    assert.deepEqual([...new Set([...mesh.state.proxies.values()].map(({ version }) => version))], [1]);
    assert.equal(serviceMeshReadouts(mesh.state, mesh.nowUs).successShare, 1);
  });

  it('is not needed for calls, and pushes pending policy changes once it recovers', () => {
    const mesh = meshOf({ requestRate: 20 }, 1, [
      at(0, 'crash', 'control-plane'),
      at(500, 'set', undefined, { name: 'split', value: 'v1:0,v2:100' }),
    ]);
    play(mesh, 4000);
    assert.equal(serviceMeshReadouts(mesh.state, mesh.nowUs).successShare, 1);
    assert.equal(mesh.state.proxies.get('h2')!.policy!.split[0]!.weight, 90);
    assert.ok(mesh.act({ action: 'recover', target: 'p1' }, 'script').ok);
    play(mesh, 5000);
    assert.equal(mesh.state.proxies.get('h2')!.policy!.split[0]!.weight, 0);
  });

  it('deploys a version that is new in the split', () => {
    const mesh = meshOf({ requestRate: 20 }, 1, [at(200, 'set', undefined, { name: 'split', value: 'v1:50,v3:50' })]);
    play(mesh, 6000);
    assert.equal(mesh.state.hosts.get('h7')?.version, 'v3');
    assert.ok(all(mesh, 'mesh.request').some(({ data }) => data['version'] === 'v3' && data['status'] === 200));
  });
});

describe('Ambient mode', () => {
  it('supports retries without sidecars', () => {
    const mesh = meshOf({ mode: 'ambient', requestRate: 20, outlierErrors: 100 }, 1, [at(0, 'fail', 'h3')]);
    play(mesh, 10_000);
    assert.deepEqual([...mesh.state.proxies.keys()], ['z1', 'z2', 'z3', 'w1']);
    const { successShare, retries } = serviceMeshReadouts(mesh.state, mesh.nowUs);
    assert.ok(retries > 10 && successShare! > 0.97, `${retries} retries, ${successShare}`);
  });

  it('fails requests while a machine’s ztunnel is down, and stops failing them after it recovers', () => {
    const mesh = meshOf({ mode: 'ambient', requestRate: 20, ejectionTime: 500 }, 1, [
      at(1000, 'crash', 'z3'),
      at(3000, 'recover', 'z3'),
    ]);
    play(mesh, 3000);
    assert.ok(mesh.state.stats.failed > 3);
    play(mesh, 5000);
    const before = mesh.state.stats.failed;
    play(mesh, 9000);
    assert.equal(mesh.state.stats.failed, before);
  });
});
