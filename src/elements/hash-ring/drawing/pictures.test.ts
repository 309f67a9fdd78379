import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import { ranked } from '../../../models/hash-ring/algorithms/rendezvous.ts';
import { hashRing } from '../../../models/hash-ring/model.ts';
import type { HashRingState } from '../../../models/hash-ring/state.ts';
import type { HashRingConfig } from '../../../models/hash-ring/config.ts';
import { nodeHeight, nodeRadius } from '../../../scene/node-body.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { firstWords, liveWords } from '../../../languages/en/hash-ring.ts';
import { firstPicture } from '../hash-ring.first-picture.ts';
import { whole } from '../pictures/whole.ts';
import { radii } from './ring.ts';
import { onlyNodes } from '../../../story/text/names.ts';

type Run = Timeline<HashRingConfig, HashRingState>;

function ring(config: Partial<HashRingConfig> = {}): Run {
  return new Timeline<HashRingConfig, HashRingState>({
    model: hashRing,
    seed: 1,
    config: {
      servers: 4,
      vnodes: 8,
      keys: 48,
      algorithm: 'ring',
      compare: 'none',
      hash: 'murmur3',
      replicas: 1,
      weights: [],
      loadFactor: 1.25,
      keySkew: 0,
      ...config,
    },
  });
}

let text: Translate;

function pictureOf(run: Run): Picture {
  const builder = new PictureBuilder();
  whole.draw(
    {
      state: run.state,
      nowUs: run.nowUs,
      name: onlyNodes((id) => id.replace('s', 'S')),
      text,
      tall: false,
      usPerViewingMs: 1000,
      settings: {},
      selected: null,
    },
    builder,
  );
  return builder.picture();
}

describe('The picture of the ring', () => {
  before(() => {
    addDefaults('en', { ...firstWords, ...liveWords });
    text = translator('en');
  });

  it('covers the circle with gapless arcs, one per token and owned by its server', () => {
    for (const config of [{}, { servers: 1, vnodes: 1 }, { servers: 9, vnodes: 64 }]) {
      const run = ring(config);
      const arcs = pictureOf(run).rings[0]!.arcs;
      assert.equal(arcs.length, run.state.placement.ring.positions.length);
      assert.ok(Math.abs(arcs.reduce((sum, { start, end }) => sum + end - start, 0) - 1) < 1e-9);
      arcs.forEach(({ end, node }, n) => {
        assert.equal(end % 1, arcs[(n + 1) % arcs.length]!.start % 1);
        assert.equal(node, `s${run.state.placement.ring.owners[n]!}`);
      });
    }
  });

  it('draws one packet per key in flight, with unique ids', () => {
    const run = ring();
    for (const key of ['user:123', 'tx:456', 'cart:9']) run.act({ action: 'lookup', target: key }, 'user');
    run.advance(300_000);
    const { packets } = pictureOf(run);
    assert.deepEqual(packets.map(({ id }) => id).sort(), ['w1', 'w2', 'w3']);
    assert.ok(packets.every(({ share }) => share > 0 && share < 1));
  });

  it("moves reassigned keys to the new owner's rack", () => {
    const run = ring({ keys: 200 });
    run.act({ action: 'add' }, 'user');
    run.advance(500_000);
    const { packets, nodes } = pictureOf(run);
    const handed = packets.filter(({ id }) => id.startsWith('h'));
    assert.ok(handed.length > 0);
    const newcomer = nodes.find(({ id }) => id === 's5')!;
    for (const { path } of handed) assert.ok(path.kind === 'line' && path.to.x === newcomer.x);
    assert.equal(new Set(packets.map(({ id }) => id)).size, packets.length);
    run.advance(10_000_000);
    assert.ok(pictureOf(run).packets.every(({ id }) => !id.startsWith('h')));
  });

  it("keeps a crashed server's rack, marked down and without arcs", () => {
    const run = ring();
    run.act({ action: 'crash', target: 's2' }, 'user');
    const { nodes, rings } = pictureOf(run);
    const crashed = nodes.find(({ id }) => id === 's2')!;
    assert.ok(crashed.role === 'crashed' && crashed.spoken === text('hash-ring.spoken-down'));
    assert.ok(rings[0]!.arcs.every(({ node }) => node !== 's2'));
  });

  it('builds a taller rack for a larger share, and writes the share on it', () => {
    const racks = pictureOf(ring()).nodes.map((node) => [parseInt(node.carries!.text!), nodeHeight(node)] as const);
    racks.sort(([one], [other]) => one - other);
    assert.closeTo(
      racks.reduce((sum, [percent]) => sum + percent, 0),
      100,
      2,
    );
    for (const [n, [, height]] of racks.slice(1).entries()) assert.ok(height >= racks[n]![1]);
    assert.ok(racks.at(-1)![1] > 1.3 * racks[0]![1]);
  });

  it('fits up to 64 racks inside the ring without overlap', () => {
    for (const servers of [1, 4, 12, 13, 24, 25, 40, 41, 64]) {
      const { nodes, plate } = pictureOf(ring({ servers, vnodes: 4 }));
      assert.equal(nodes.length, servers);
      for (const node of nodes)
        assert.ok(Math.hypot(node.x, node.z) + nodeRadius(node) < radii.inner - 0.06, `${servers}: ${node.id}`);
      const rows = new Map([...new Set(nodes.map(({ z }) => z))].map((at) => [at, nodes.filter(({ z }) => z === at)]));
      for (const row of rows.values())
        row.slice(1).forEach((node, n) => assert.ok(node.x - row[n]!.x > 2 * nodeRadius(node), `${servers} servers`));
      // A rack must not be tall enough to cover the row behind it.
      const apart = [...rows.keys()].sort((a, b) => a - b);
      const tallest = Math.max(...nodes.map(nodeHeight));
      if (apart.length > 1)
        assert.ok(
          tallest * Math.cos((plate.elevation! / 180) * Math.PI) <
            (apart[1]! - apart[0]!) * Math.sin((plate.elevation! / 180) * Math.PI),
          `${servers} servers`,
        );
    }
  });

  it('draws an unowned ring for algorithms without ranges, or if there are no servers', () => {
    for (const config of [
      ...(['modulo', 'rendezvous', 'jump', 'maglev'] as const).map((algorithm) => ({ algorithm })),
      { servers: 0 },
    ]) {
      const {
        rings: [circle],
      } = pictureOf(ring(config));
      assert.ok(
        !circle!.tokens && circle!.outer - circle!.inner < 0.1 && circle!.arcs.every(({ node }) => node === ''),
      );
    }
  });

  it('draws slot ranges that cover the circle, without tokens or chevrons', () => {
    const run = ring({ algorithm: 'slots', servers: 3 });
    for (const runs of [3, 6]) {
      const [circle] = pictureOf(run).rings;
      assert.equal(circle!.arcs.length, runs);
      assert.ok(!circle!.tokens && circle!.chevrons === undefined);
      assert.ok(Math.abs(circle!.arcs.reduce((sum, { start, end }) => sum + end - start, 0) - 1) < 1e-9);
      for (const { start, end, node } of circle!.arcs)
        assert.equal(`s${run.state.placement.table[Math.round(((start + end) / 2) * 16384)]}`, node);
      run.act({ action: 'add' }, 'user');
    }
  });

  it("shows each server's score for the current key and highlights the winner", () => {
    const run = ring({ algorithm: 'rendezvous', keys: 0 });
    run.act({ action: 'lookup', target: 'user:123' }, 'user');
    run.advance(400_000);
    const { labels, links, packets } = pictureOf(run);
    const scores = ranked(run.state.placement.members, 'user:123');
    assert.deepEqual(
      labels.filter(({ id }) => id.startsWith('score')).map(({ id, text: shown }) => [id, shown]),
      scores.map(({ number, score }) => [`score ${number}`, score.toFixed(3)]),
    );
    assert.deepEqual(
      links.filter(({ state }) => state === 'live').map(({ id }) => id),
      [`score ${scores[0]!.number}`],
    );
    assert.ok(packets[0]!.path.kind === 'line' && run.state.walks[0]!.owner === scores[0]!.number);
  });

  it('marks full servers, and their tokens that a key skips', () => {
    const run = ring({ algorithm: 'bounded', servers: 5, keys: 100, loadFactor: 1.1 });
    run.act({ action: 'lookup', target: 'photo:3763' }, 'user');
    const { paints, labels, nodes, traces } = pictureOf(run);
    const full = nodes.filter(({ carries }) => carries?.text === '22').map(({ id }) => id.replace('s', 'full '));
    assert.deepEqual(
      paints.map(({ id }) => id),
      full,
    );
    assert.deepEqual(
      labels.filter(({ text: shown }) => shown === 'full').map(({ id }) => id),
      full,
    );
    assert.ok(full.length >= 3 && traces.filter(({ id }) => id.includes('passes')).length === 3);
    assert.ok(pictureOf(ring({ algorithm: 'bounded' })).nodes.some(({ carries }) => carries?.text === '15/15'));
  });

  it('adds a second row for the compared algorithm, and moves keys in both rows', () => {
    for (const servers of [1, 5, 12, 20]) {
      const run = ring({ algorithm: 'modulo', compare: 'ring', servers, keys: 500 });
      run.act({ action: 'add' }, 'user');
      run.advance(700_000);
      const { nodes, packets, labels } = pictureOf(run);
      assert.equal(nodes.length, 2 * (servers + 1));
      assert.equal(new Set(nodes.map(({ id }) => id)).size, nodes.length);
      for (const node of nodes)
        assert.ok(Math.hypot(node.x, node.z) + nodeRadius(node) < radii.inner - 0.06, `${servers}: ${node.id}`);
      for (const letter of ['h', 'c'])
        assert.ok(
          packets.some(({ id }) => id.startsWith(letter)),
          `${servers} ${letter}`,
        );
      assert.deepEqual(
        labels.filter(({ id }) => id.startsWith('row')).map(({ text: shown, badge }) => [shown, badge]),
        [
          ['Modulo', `${run.state.lastMove!.count} moved`],
          ['Ring', `${run.state.lastCompared!.count} moved`],
        ],
      );
    }
    assert.equal(pictureOf(ring({ compare: 'jump', servers: 40 })).nodes.length, 40);
  });

  it('circles the replicas of a key once its lookup completes', () => {
    const run = ring({ servers: 5, replicas: 3 });
    run.act({ action: 'lookup', target: 'user:123' }, 'user');
    run.advance(1_700_000);
    const rings = pictureOf(run).paints.filter(({ id }) => id.startsWith('replica'));
    assert.deepEqual(
      rings.map(({ id }) => id),
      run.state.lastLookup!.owners.map((id) => `replica ${id}`),
    );
    assert.equal(rings.length, 3);
  });

  it('draws the keys of an empty ring as unowned', () => {
    const { rings, specks, nodes } = pictureOf(ring({ servers: 0 }));
    assert.ok(nodes.length === 0 && rings[0]!.arcs.length === 1);
    assert.equal(specks[0]!.at.length, 48);
    assert.ok(specks[0]!.at.every(({ role }) => role === 'idle'));
  });

  it('has a first picture only if the ring is drawn as in the whole one', () => {
    const covers = (view: object) =>
      firstPicture.covers!({ algorithm: 'modulo', compare: 'none', hash: 'murmur3', ...view } as never, false);
    assert.deepEqual(
      Object.keys(firstPicture.pictures).filter((picture) => covers({ picture })),
      ['whole'],
    );
    assert.ok(covers({ picture: 'auto' }) && covers({ picture: 'whole', hide: 'ring' }));
    assert.ok(!covers({ picture: 'auto', hide: 'ring' }));
  });

  it('reuses the marks of 16,384 tokens while nothing changes', () => {
    const run = ring({ servers: 64, vnodes: 256, keys: 10_000 });
    const first = pictureOf(run);
    run.advance(100_000);
    const second = pictureOf(run);
    assert.equal(first.rings[0]!.arcs.length, 16_384);
    assert.ok(
      first.rings[0]!.arcs === second.rings[0]!.arcs &&
        first.specks[0] === second.specks[0] &&
        first.nodes.every((node, n) => node === second.nodes[n]),
    );
  });
});
