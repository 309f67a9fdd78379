import { assert } from '../../../../test/assert.ts';
import { scenarioMesh, meshOf, play } from '../../../../test/models/service-mesh.ts';
import type { Mesh } from '../../../../test/models/service-mesh.ts';
import { ejectionOf } from '../../../models/service-mesh/views.ts';
import { fitCamera } from '../../../scene/camera.ts';
import { hitTest } from '../../../scene/hit.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { addStrings, translator } from '../../../story/text/strings.ts';
import { firstWords } from '../../../languages/en/service-mesh.ts';
import { withIds } from '../../../story/text/node-ids.ts';
import { nodeNames } from '../../../story/text/node-names.ts';
import { choosePicture } from '../../../story/picture/choose-picture.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { concept } from '../service-mesh.concept.ts';
import { firstPicture } from '../service-mesh.first-picture.ts';
import { subtitle } from '../service-mesh.subtitle.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { wireTo } from './control-plane.ts';
import { statusOf } from './hosts.ts';
import { looksOf } from './live.ts';
import { meshLayout } from './mesh-layout.ts';
import { onlyNodes } from '../../../story/text/names.ts';

function momentOf(mesh: Mesh, more: Partial<MeshMoment> = {}): MeshMoment {
  addStrings('en', firstWords);
  return {
    state: mesh.state,
    nowUs: mesh.nowUs,
    tall: false,
    usPerViewingMs: 100,
    name: onlyNodes((id) => id.toUpperCase()),
    text: translator('en'),
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(mesh: Mesh, more: Partial<MeshMoment> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept as never, momentOf(mesh, more) as never, builder);
  return builder.picture();
}

function at(name: string, ms: number): Mesh {
  const mesh = scenarioMesh(name);
  play(mesh, ms);
  return mesh;
}

describe('A host with several copies', () => {
  it('can be targeted with or without the parentheses in its name', () => {
    const { state } = scenarioMesh('default');
    const name = nodeNames(firstPicture, translator('en'), '').at(state);
    const ids = firstPicture.nodes(state);
    const id = ids.find((each) => name(each) === 'payment v1 (a)');
    assert.ok(id);
    for (const target of ['payment v1 (a)', 'payment v1 a'])
      assert.equal(withIds({ action: 'crash', target }, ids, name).target, id);
  });
});

describe('The service mesh picture', () => {
  it('labels a link with the weight or header rule that its proxy has received', () => {
    const toV2 = (scenario: string, ms: number) =>
      pictureOf(at(scenario, ms)).labels.find(({ id }) => id === 'h2-h5/label')?.text;
    assert.deepEqual([toV2('canary', 2010), toV2('canary', 2100), toV2('ab-header', 500)], ['10%', '50%', 'user=beta']);
  });

  it('draws a packet per message between proxies and a solid per control message, with unique ids', () => {
    for (const scenario of ['default', 'config-push', 'ambient', 'cert-rotation']) {
      const mesh = scenarioMesh(scenario);
      for (let ms = 100; ms <= 3000; ms += 100) {
        play(mesh, ms);
        const picture = pictureOf(mesh);
        const [bus, between] = [true, false].map((control) =>
          [...mesh.state.network.inFlight.values()]
            .filter(({ message: { from, to } }) => (from === 'p1' || to === 'p1') === control)
            .map(({ id }) => id)
            .sort(),
        );
        assert.deepEqual(
          picture.packets
            .filter(({ lost }) => lost === undefined)
            .map(({ id }) => id)
            .sort(),
          between,
          `${scenario} at ${ms} ms`,
        );
        assert.deepEqual(
          picture.solids
            .filter(({ id }) => id.startsWith('control/'))
            .map(({ id }) => id.slice(8))
            .sort(),
          bus,
          `${scenario} at ${ms} ms`,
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
          assert.equal(new Set(ids).size, ids.length, `${scenario} at ${ms} ms`);
        }
      }
    }
  });

  it('shows an ejected host with its remaining time, and shifts its share to the other host', () => {
    const mesh = at('default', 720);
    assert.ok(ejectionOf(mesh.state, 'h3') !== null);
    const picture = pictureOf(mesh);
    assert.equal(picture.nodes.find(({ id }) => id === 'h3')?.role, 'ejected');
    assert.equal(picture.nodes.find(({ id }) => id === 'h3')?.badge, '2.9 s');
    assert.equal(picture.links.find(({ id }) => id === 'h2-h3')?.state, 'blocked');
    assert.ok(picture.labels.some(({ id, text }) => id === 'h2-h4/label' && text === '90%'));
    const before = pictureOf(at('default', 520));
    assert.deepEqual(
      ['h3', 'h4', 'h5'].map((id) => before.labels.find((label) => label.id === `h2-${id}/label`)?.text),
      ['45%', '45%', '10%'],
    );
  });

  it('draws a labelled retry arc from a failed host to the proxy', () => {
    const picture = pictureOf(at('default', 520));
    assert.ok(picture.paints.some(({ id }) => id === 'retry/h3-h2'));
    assert.ok(picture.labels.some(({ text }) => text === '503 → retry'));
    assert.ok(!pictureOf(at('default', 250)).paints.some(({ id }) => id.startsWith('retry/')));
  });

  it('draws mutual TLS connections as double lines, and plaintext ones as single lines', () => {
    const links = (mtls: string): readonly (number | undefined)[] => {
      const mesh = meshOf({ requestRate: 40, mtls });
      play(mesh, 2000);
      return pictureOf(mesh)
        .links.filter(({ state }) => state === 'live')
        .map(({ double }) => double);
    };
    assert.ok(links('strict').length > 3 && links('strict').every((double) => double !== undefined));
    assert.ok(links('off').length > 3 && links('off').every((double) => double === undefined));
  });

  it('resolves a hit on a proxy to its service', () => {
    const picture = pictureOf(at('default', 0));
    const camera = fitCamera(picture.plate, {
      width: 900,
      height: 560,
      inset: { top: 0, right: 0, bottom: 0, left: 0 },
    });
    const proxy = picture.solids.find(({ id }) => id === 'h3/proxy')!;
    const { x, y } = camera.project({ x: proxy.x, z: proxy.z, y: proxy.width / 2 });
    assert.deepEqual(hitTest(picture, camera, x, y), { kind: 'node', id: 'h3', distance: 0 });
  });

  it('runs a wire from the control plane to a proxy', () => {
    const layout = meshLayout(momentOf(at('default', 0)), {});
    const [{ x, z }, proxy] = [layout.places.get('p1')!, layout.ports.get('h3')!];
    const wire = wireTo(layout, 'h3');
    assert.deepEqual([wire[0], wire.at(-1)], [{ x, z }, proxy]);
  });

  it('puts an exclamation mark on a host that fails calls', () => {
    const marked = pictureOf(at('default', 520)).nodes.filter(({ carries }) => carries?.body === 'alert');
    assert.deepEqual(
      marked.map(({ id }) => id),
      ['h3'],
    );
  });

  it('labels each proxy with its configuration version', () => {
    const mesh = at('config-push', 2500);
    const picture = pictureOf(mesh);
    for (const { id, version } of mesh.state.proxies.values())
      assert.equal(picture.solids.find((solid) => solid.id === `${id}/proxy`)?.text, String(version));
    assert.equal(picture.solids.find(({ id }) => id === 'h6/proxy')?.text, '2');
  });

  it('keeps nodes on the plate without overlap, for two to ten services in both modes and layouts', () => {
    const names = 'abcdefghij'.split('');
    for (const tall of [false, true]) {
      for (const mode of ['sidecar', 'ambient']) {
        for (let count = 2; count <= 10; count += 1) {
          const mesh = meshOf({
            services: names.slice(0, count).join(),
            mode,
            split: count % 2 === 0 ? 'v1:1,v2:1,v3:1,v4:1' : 'v1:9,v2:1',
          });
          const { places, plate } = meshLayout(momentOf(mesh, { tall }), {});
          for (const id of mesh.state.hosts.keys()) assert.ok(places.has(id), id);
          const all = [...places];
          for (const [id, { x, z }] of all)
            assert.ok(Math.abs(x) < plate.width / 2 - 0.2 && Math.abs(z) < plate.depth / 2 - 0.2, `${id} at ${x} ${z}`);
          all.forEach(([a, from], index) =>
            all
              .slice(index + 1)
              .forEach(([b, to]) =>
                assert.ok(Math.hypot(from.x - to.x, from.z - to.z) > 0.5, `${count} ${mode} ${tall}: ${a} and ${b}`),
              ),
          );
        }
      }
    }
  });

  it('reports a host as expired, failing, ejected, down or ok', () => {
    const word = (name: string, ms: number, id: string): string => {
      const mesh = at(name, ms);
      return statusOf(mesh.state, mesh.state.hosts.get(id)!, mesh.nowUs);
    };
    assert.equal(word('cert-expired', 800, 'h6'), 'expired');
    assert.equal(word('default', 520, 'h3'), 'failing');
    assert.equal(word('default', 720, 'h3'), 'ejected');
    assert.equal(word('ambient', 2500, 'h6'), 'down');
    assert.equal(word('default', 720, 'h4'), 'ok');
  });

  it('colours errors red, and draws handshakes as keys', () => {
    const call = { from: 'h1', to: 'h2', call: 'k1', attempt: 1 };
    assert.deepEqual(looksOf({ ...call, kind: 'answer', status: 503 }), { shape: 'ball', role: 'fail' });
    assert.deepEqual(looksOf({ ...call, kind: 'attempt', request: 'r1', plain: false }), {
      shape: 'cube',
      role: 'sidecar',
    });
    assert.deepEqual(looksOf({ kind: 'welcome', from: 'h2', to: 'h1', number: 1, reason: 'expired' }), {
      shape: 'key',
      role: 'fail',
    });
  });

  it('describes the mTLS mode and traffic split in the subtitle', () => {
    assert.equal(subtitle(momentOf(at('default', 100))), 'strict mTLS · canary 90 / 10');
    assert.equal(subtitle(momentOf(meshOf({ mtls: 'off', split: 'v1:1' }))), 'no mTLS · all to v1');
  });
});

describe('A proxy that is cut off from the control plane', () => {
  it('has a broken wire, and a callout once it has missed a push', () => {
    const mesh = at('none', 100);
    const marks = (): boolean[] => {
      const { links, labels } = pictureOf(mesh);
      return [links.some(({ id }) => id === 'p1-h3'), labels.some(({ id }) => id === 'straggler')];
    };
    mesh.act({ action: 'cut', target: 'p1-h3' }, 'user');
    assert.deepEqual(marks(), [true, false]);
    mesh.act({ action: 'push-config' }, 'user');
    play(mesh, 500);
    assert.deepEqual(marks(), [true, true]);
    mesh.act({ action: 'heal' }, 'user');
    play(mesh, 2000);
    assert.deepEqual(marks(), [false, false]);
  });
});

describe('A mesh of two services', () => {
  const pair = (): Mesh => meshOf({ services: 'cart,stock', split: 'v1:100', mtls: 'off', requestRate: 0 });

  it('has an arrow to each proxy that the control plane can reach, in `configuration`', () => {
    const mesh = pair();
    mesh.act({ action: 'cut', target: 'p1-h3' }, 'user');
    mesh.act({ action: 'push-config' }, 'user');
    mesh.act({ action: 'request' }, 'user');
    play(mesh, 500);
    const { paints, solids, links } = pictureOf(mesh, { settings: { picture: 'configuration' } });
    const seen = ['h1', 'h2', 'h3'].map((host) => [
      paints.some((paint) => paint.id === `p1/bus/${host}` && paint.form === 'line' && !paint.dash),
      solids.find(({ id }) => id === `${host}/proxy`)?.text,
    ]);
    assert.deepEqual(seen, [
      [true, '2'],
      [true, '2'],
      [false, '1'],
    ]);
    assert.deepEqual(links, []);
  });

  it('shows one connection only if a single host is left to call', () => {
    const impliedBy = (hide: string) =>
      choosePicture(concept as never, momentOf(pair(), { settings: { hide } }) as never).name;
    assert.deepEqual(['control-plane h3', 'control-plane', 'h3', ''].map(impliedBy), [
      'mtls',
      'canary',
      'canary',
      'whole',
    ]);
  });
});

describe('The results beside each host', () => {
  const close = { settings: { picture: 'retries' } };
  const pair = (more: object = {}): Mesh =>
    meshOf({ services: 'cart,stock', split: 'v1:100', mtls: 'off', requestRate: 0, retries: 1, ...more });
  const resultsOf = (mesh: Mesh, host: string, more: Partial<MeshMoment> = close): unknown[] =>
    pictureOf(mesh, more).solids.flatMap(({ id, body }) => (id.startsWith(`${host}/result`) ? [body] : []));
  const bouncesOf = (mesh: Mesh, more: Partial<MeshMoment> = close): string[] =>
    pictureOf(mesh, more).paints.flatMap(({ id }) => (id.endsWith('/bounce') ? [id] : []));

  it('are a cross where a call failed, and a tick where its retry succeeded, once the answers arrive', () => {
    const mesh = pair();
    mesh.act({ action: 'fail', target: 'h2' }, 'user');
    mesh.act({ action: 'request' }, 'user');
    play(mesh, 50);
    assert.deepEqual([resultsOf(mesh, 'h2'), bouncesOf(mesh)], [[], []]);
    play(mesh, 1000);
    assert.deepEqual([resultsOf(mesh, 'h2'), resultsOf(mesh, 'h3')], [['cross'], ['tick']]);
    assert.deepEqual(bouncesOf(mesh), ['h1-h2/bounce']);
    const hidden = { settings: { picture: 'retries', hide: 'results' } };
    assert.deepEqual([resultsOf(mesh, 'h2', hidden), bouncesOf(mesh, hidden)], [[], []]);
  });

  it('are named as a first try and a retry only if they belong to one request', () => {
    const namesAfter = (retries: number, requests: number): string[] => {
      const mesh = pair({ retries });
      mesh.act({ action: 'fail', target: 'h2' }, 'user');

      for (let n = 1; n <= requests; n += 1) {
        mesh.act({ action: 'request' }, 'user');
        play(mesh, 1000 * n);
      }
      const last = mesh.last.bind(mesh);
      return pictureOf(mesh, { ...close, last }).labels.flatMap(({ id, role }) =>
        id.endsWith('/attempt') ? `${id} ${role}` : [],
      );
    };
    assert.deepEqual(namesAfter(1, 1), ['h2/attempt fail', 'h3/attempt ok']);
    assert.deepEqual([namesAfter(0, 2), namesAfter(1, 2)], [[], []]);
  });

  it('keep the errors that ejected a host, while the other host takes the calls', () => {
    const mesh = pair({ requestRate: 20 });
    mesh.act({ action: 'fail', target: 'h2' }, 'user');
    play(mesh, 2500);
    assert.ok(ejectionOf(mesh.state, 'h2'));
    const { retries, retriesDenied } = mesh.state.stats;
    assert.deepEqual(resultsOf(mesh, 'h2'), Array(retries + retriesDenied).fill('cross'));
    assert.deepEqual(resultsOf(mesh, 'h3'), Array(10).fill('tick'));
  });

  it('include a pile of the calls that a host keeps waiting', () => {
    const mesh = pair({ timeout: 30_000 });
    mesh.act({ action: 'freeze', target: 'h2' }, 'user');
    mesh.act({ action: 'request' }, 'user');
    play(mesh, 490);
    const text = Object.assign(
      (key: string, values?: Readonly<Record<string, unknown>>) => `${key} ${String(values?.['count'])}`,
      translator('en') as Pick<MeshMoment['text'], 'tag' | 'words' | 'comma'>,
    );
    const { solids, labels } = pictureOf(mesh, { ...close, text });
    assert.equal(solids.filter(({ id }) => id.startsWith('h2/waiting')).length, 1);
    assert.equal(labels.find(({ id }) => id === 'h2/waiting')?.text, 'service-mesh.unanswered 1');
  });

  it('count a retry among the calls that a host keeps waiting', () => {
    const mesh = pair({ timeout: 30_000 });
    mesh.act({ action: 'fail', target: 'h2' }, 'user');
    mesh.act({ action: 'slow', target: 'h3', args: { factor: 1000 } }, 'user');
    mesh.act({ action: 'request' }, 'user');
    const piled = (ms: number): number => {
      play(mesh, ms);
      const { solids } = pictureOf(mesh, { ...close, last: mesh.last.bind(mesh) });
      return solids.filter(({ id }) => id.startsWith('h3/waiting')).length;
    };
    assert.deepEqual([piled(420), piled(1000), mesh.state.stats.retries], [0, 1, 1]);
  });

  it('show calls bouncing off a crashed host until it is ejected, also in the whole picture', () => {
    const mesh = pair();
    mesh.act({ action: 'crash', target: 'h2' }, 'user');
    assert.deepEqual(bouncesOf(mesh, {}), []);
    mesh.act({ action: 'request' }, 'user');
    play(mesh, 200);
    assert.deepEqual(bouncesOf(mesh, {}), ['h1-h2/bounce']);
    mesh.act({ action: 'request', args: { count: 20 } }, 'user');
    play(mesh, 1500);
    assert.ok(ejectionOf(mesh.state, 'h2'));
    assert.deepEqual(bouncesOf(mesh, {}), []);
  });

  it('show the host that serves a caller from outside, and that caller being stopped once certificates are needed', () => {
    const mesh = pair();
    const seen = (): unknown[] => {
      const last: MeshMoment['last'] = mesh.last.bind(mesh);
      const { links, solids } = pictureOf(mesh, { settings: { hide: 'control-plane' }, last });
      const certificates = solids.filter(({ id }) => id.endsWith('/certificate')).length;
      return [links.some(({ id }) => id === 'o1-h3'), solids.some(({ id }) => id === 'o1-h3/stop'), certificates];
    };
    mesh.act({ action: 'request', target: 'h3', args: { plain: true } }, 'user');
    play(mesh, 300);
    assert.deepEqual(seen(), [true, false, 0]);
    mesh.act({ action: 'set', args: { name: 'mtls', value: 'strict' } }, 'user');
    play(mesh, 600);
    mesh.act({ action: 'request', target: 'h3', args: { plain: true } }, 'user');
    play(mesh, 900);
    assert.deepEqual(seen(), [false, true, 3]);
  });
});
