import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import type { ClusterConfig, ClusterState } from '../../../models/raft-cluster/cluster.ts';
import { clusterConfig } from '../../../models/raft-cluster/config.ts';
import type { ClusterSettings } from '../../../models/raft-cluster/config.ts';
import { raftCluster } from '../../../models/raft-cluster/model.ts';
import { raftScenarios } from '../stories/scenarios.ts';
import type { Floor, Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { fitCamera } from '../../../scene/camera.ts';
import { layoutLabels } from '../../../scene/layout/labels.ts';
import { pitchOf } from '../../../scene/kits/log-rail.ts';
import { translator } from '../../../story/text/strings.ts';
import { firstShown, lanesOf } from './lanes.ts';
import { drawStage, layoutOf } from '../../../scene/kits/server-ring.ts';
import { holdingsOf } from '../../../scene/compose/own.ts';
import { without } from '../../../scene/hide-nodes.ts';
import { crossing } from '../../../scene/cracks.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { concept } from '../raft-cluster.concept.ts';
import type { ClusterLayout } from './layout.ts';
import type { Moment } from '../../../story/concept.ts';
import { onlyNodes } from '../../../story/text/names.ts';

const ms = 1000;

function moment(
  run: Timeline<ClusterConfig, ClusterState>,
  more: Partial<Moment<ClusterState>> = {},
): Moment<ClusterState> {
  return {
    state: run.state,
    nowUs: run.nowUs,
    tall: false,
    usPerViewingMs: 25,
    name: onlyNodes((id) => id.replace('n', 'S')),
    text: translator('en'),
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(run: Timeline<ClusterConfig, ClusterState>, more: Partial<Moment<ClusterState>> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept, moment(run, more), builder);
  return builder.picture();
}

function scenario(name: string, untilMs: number): Timeline<ClusterConfig, ClusterState> {
  const known = raftScenarios.get(name) ?? assert.fail(name);
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  const run = new Timeline({
    model: raftCluster(),
    config: clusterConfig((known.settings ?? {}) as ClusterSettings),
    seed: known.seed ?? 1,
    commands,
  });
  run.advance(untilMs * ms);
  return run;
}

function cluster(settings: ClusterSettings, untilMs: number): Timeline<ClusterConfig, ClusterState> {
  const run = new Timeline({ model: raftCluster(), config: clusterConfig(settings), seed: 1 });
  run.advance(untilMs * ms);
  return run;
}

/** The layout of a picture of a partition, in which the client last heard from `contact`. */
function layoutAcross(sides: readonly (readonly string[])[], picture: string, tall: boolean, contact = 'n1') {
  const partition = sides.length > 1 ? sides.map((side) => side.join(' ')).join('|') : '';
  const run = cluster({ nodes: sides.flat().length, partition, clientRate: 0 }, 0);
  const state = { ...run.state, client: { ...run.state.client, leader: contact } };
  const at = moment(run, { state, tall, settings: { picture } });
  return drawMarks(concept, at, new PictureBuilder()).layout as ClusterLayout;
}

describe('The Raft cluster picture', () => {
  it('draws one packet per message between servers, with unique ids', () => {
    const run = scenario('default', 0);
    for (let at = 10; at <= 1500; at += 10) {
      run.advance(at * ms);
      const picture = pictureOf(run);
      const servers = [...run.state.network.inFlight.values()].filter(
        ({ message }) => message.from !== 'c1' && message.to !== 'c1',
      );
      assert.deepEqual(
        picture.packets
          .filter(({ lost }) => lost === undefined)
          .map(({ id }) => id)
          .sort(),
        servers.map(({ id }) => id).sort(),
        `at ${at} ms`,
      );
      for (const marks of [picture.nodes, picture.links, picture.packets, picture.solids, picture.walls]) {
        const ids = marks.map(({ id }) => id);
        assert.equal(new Set(ids).size, ids.length, `at ${at} ms`);
      }
      for (const packet of picture.packets) assert.ok(packet.share >= 0 && packet.share <= 1, packet.id);
    }
  });

  it('keeps room for a log outside the stack of its server, and none for a hidden server', () => {
    const builder = new PictureBuilder();
    drawStage(builder, layoutOf(['n1', 'n2', 'n3'], { tall: false }));
    const picture = { ...builder.picture(), nodes: pictureOf(cluster({ nodes: 3 }, 0)).nodes };
    assert.ok(holdingsOf(picture).every(({ solids }) => solids.length === 0));
    assert.deepEqual([picture.solids.length, without(picture, new Set(['n2'])).solids.length], [3, 2]);
  });

  it('draws entries as records and vote requests as ballots', () => {
    const voting = pictureOf(scenario('default', 165)).packets;
    assert.deepEqual([...new Set(voting.map(({ shape, role }) => `${shape} ${role}`))], ['octahedron candidate']);
    const run = scenario('default', 400);
    const carried = pictureOf(run).packets.find(({ label }) => label === 'AppendEntries');
    assert.deepEqual([carried?.body, carried?.text, carried?.tone], ['draft', '8', 'term-1']);
  });

  it('draws heartbeats smaller than other messages', () => {
    const run = scenario('default', 400);
    const findHeartbeat = () =>
      [...run.state.network.inFlight.values()].find(
        ({ message }) => message.kind === 'append-entries' && message.entries.length === 0,
      );
    for (let at = 405; at <= 1000 && !findHeartbeat(); at += 5) run.advance(at * ms);
    const heartbeat = findHeartbeat();
    assert.ok(heartbeat);
    assert.equal(pictureOf(run).packets.find(({ id }) => id === heartbeat.id)?.scale, 0.72);
  });

  it('does not show an entry in a log while it is still in flight', () => {
    const run = scenario('default', 0);
    for (let at = 200; at <= 620; at += 5) {
      run.advance(at * ms);
      const picture = pictureOf(run);
      for (const [id, { node }] of run.state.members) {
        const indexes = (isMissing: boolean): number[] =>
          picture.solids.flatMap(({ id: own, body }) => {
            const index = Number(own.split('/')[1]);
            return own.startsWith(`${id}/`) && index > 0 && (body === 'missing') === isMissing ? index : [];
          });
        assert.equal(Math.max(0, ...indexes(false)), node.durable.log.lastIndex, `${id} at ${at} ms`);
        assert.ok(Math.min(...indexes(true)) > node.durable.log.lastIndex, `${id} at ${at} ms`);
      }
    }
  });

  it('draws known commits solid, and distinguishes other entries from conflicts and missing ones', () => {
    const run = scenario('commit-rule', 500);
    const states = new Map(
      lanesOf(run.state, 3).map(({ member, cells }) => [member.node.id, cells.map(({ state }) => state)]),
    );
    assert.deepEqual(states.get('n2'), ['solid', 'dot', 'dot']);
    assert.deepEqual(states.get('n3'), ['solid', 'dot', 'free']);
    assert.deepEqual(states.get('n5'), ['solid', 'conflict', 'free']);
    const solids = new Map(pictureOf(run).solids.map((solid) => [solid.id, solid]));
    assert.deepEqual(
      ['n3/1', 'n3/2', 'n3/3/missing', 'n5/2', 'n5/2/cross'].map((id) => solids.get(id)?.body?.replace(/-[\d.]+$/, '')),
      ['solid-record', 'pale-record', 'missing', 'pale-record', 'cross'],
    );
    assert.notEqual(solids.get('n5/2')?.tone, solids.get('n3/2')?.tone);
  });

  it('crowns both leaders during a partition, but highlights only one', () => {
    const run = scenario('minority-partition', 760);
    const leaders = pictureOf(run).nodes.filter(({ role }) => role === 'leader');
    assert.deepEqual(
      leaders.map(({ id, pool }) => [id, pool === true]),
      [
        ['n1', true],
        ['n2', false],
      ],
    );
  });

  it('shows the time left until the election deadline as a stopwatch, and hides it on a crashed server', () => {
    const run = scenario('default', 100);
    const { electionDeadlineUs, electionWaitUs } = run.state.members.get('n3') ?? assert.fail('n3');
    assert.closeTo(
      pictureOf(run).nodes.find(({ id }) => id === 'n3')?.timer?.share ?? -1,
      (electionDeadlineUs - 100 * ms) / electionWaitUs,
      1e-9,
    );
    run.advance(700 * ms);
    const crashed = pictureOf(run).nodes.find(({ id }) => id === 'n1');
    assert.equal(crashed?.role, 'crashed');
    assert.equal(crashed?.timer, undefined);
  });

  it('draws a crack between the sides of a partition, and stops messages at it', () => {
    const run = scenario('minority-partition', 500);
    const picture = pictureOf(run);
    assert.equal(picture.walls.length, 1);
    const layout = { places: new Map(picture.nodes.map((node) => [node.id, node])) };
    const crack = picture.walls[0]?.points ?? [];
    for (const a of ['n2', 'n3'])
      for (const b of ['n1', 'n4', 'n5']) {
        assert.ok(
          crossing(layout.places.get(a) ?? assert.fail(a), layout.places.get(b) ?? assert.fail(b), [crack]) !== null,
          `${a}-${b}`,
        );
      }
    for (const pair of [
      ['n2', 'n3'],
      ['n4', 'n5'],
      ['n1', 'n5'],
    ] as const) {
      assert.equal(
        crossing(
          layout.places.get(pair[0]) ?? assert.fail(pair[0]),
          layout.places.get(pair[1]) ?? assert.fail(pair[1]),
          [crack],
        ),
        null,
        pair.join(),
      );
    }
    for (const packet of picture.packets.filter(({ lost }) => lost !== undefined)) {
      if (packet.path.kind !== 'line') continue;
      assert.closeTo(packet.share, crossing(packet.path.from, packet.path.to, [crack]) ?? -1, 1e-3, packet.id);
    }
  });

  it('parts the sides of every split of two to nine servers, and only those', () => {
    for (let count = 2; count <= 9; count += 1) {
      const ids = Array.from({ length: count }, (_, at) => `n${at + 1}`);
      for (let split = 1; split < 2 ** (count - 1); split += 1) {
        const side = ids.filter((_, at) => split & (1 << at));
        const sides = [side, ids.filter((id) => !side.includes(id))];
        const { places, cracks } = layoutOf(ids, { tall: count % 2 === 0, sides });
        for (const [a, from] of places)
          for (const [b, to] of places)
            assert.equal(crossing(from, to, cracks) !== null, side.includes(a) !== side.includes(b), sides.join('|'));
      }
    }
  });

  it('keeps one to twelve servers and their logs on the plate without overlap, in both layouts', () => {
    for (let count = 1; count <= 12; count += 1)
      for (const tall of [false, true]) {
        const ids = Array.from({ length: count }, (_, at) => `n${at + 1}`);
        for (const sides of [[], [ids.slice(0, 1), ids.slice(1)].filter((side) => side.length > 0)]) {
          const { places, logs, plate, slots, width, scale } = layoutOf(ids, { tall, sides });
          const half = (slots * pitchOf({ width })) / 2;
          for (const [id, place] of places) {
            const what = `${id} of ${count}, ${tall ? 'tall' : 'wide'}, ${sides.length} sides`;
            const log = logs.get(id)!;
            assert.ok(Math.abs(log.x) + half < plate.width / 2, what);
            assert.ok(log.z + 0.3 < plate.depth / 2, what);
            assert.ok(place.z - 0.6 * scale > -plate.depth / 2, what);
            // A server with its stopwatch hides about 3.2 times its scale of the floor behind it.
            const isClear = (other: Floor, reach: number): boolean =>
              Math.abs(place.x - other.x) > reach + 0.6 * scale ||
              other.z > place.z + 1 ||
              other.z < place.z - 3.2 * scale;
            for (const other of places.values()) assert.ok(other === place || isClear(other, 0.6 * scale), what);
            for (const other of logs.values()) assert.ok(isClear(other, half), what);
          }
        }
      }
  });

  it('keeps the link between any two servers of a ring off the logs of the others', () => {
    for (let count = 2; count <= 9; count += 1)
      for (const tall of [false, true]) {
        const ids = Array.from({ length: count }, (_, at) => `n${at + 1}`);
        const { places, logs, length } = layoutOf(ids, { tall });
        const railsBut = (...ends: string[]) =>
          [...logs]
            .filter(([id]) => !ends.includes(id))
            .map(([, { x, z }]) => [-1, 1].map((way) => ({ x: x + (way * length) / 2, z })));
        for (const [a, from] of places)
          for (const [b, to] of places) assert.equal(crossing(from, to, railsBut(a, b)), null, `${a}-${b} of ${count}`);
      }
  });

  it('keeps the links between three servers off every log, and breaks them only at a crack', () => {
    const ids = ['n1', 'n2', 'n3'];
    const splits = ids.map((alone) => [[alone], ids.filter((id) => id !== alone)]);
    for (const sides of [[ids], ...splits, ids.map((id) => [id])])
      for (const [picture, tall] of [
        ['whole', false],
        ['logs', false],
        ['whole', true],
      ] as const) {
        const layout = layoutAcross(sides, picture, tall);
        // A record hides about 1.4 of the floor behind it.
        const rails = [...layout.logs.values()].flatMap(({ x, z }) =>
          [z, z - 1.4].map((edge) => [-1, 1].map((way) => ({ x: x + (way * layout.length) / 2, z: edge }))),
        );
        for (const a of ids)
          for (const b of ids.filter((id) => id !== a)) {
            const { from, to } = layout.wayOf(a, b);
            const what = `${a}-${b} of ${sides.join('|')}`;
            const isApart = !sides.some((side) => side.includes(a) && side.includes(b));
            assert.equal(crossing(from, to, rails), null, what);
            assert.equal(crossing(from, to, layout.cracks) !== null, isApart, what);
          }
      }
  });

  it('keeps the numbers on the records of a ring, on stages between a phone’s and a wide one', () => {
    for (const nodes of [4, 5, 7]) {
      const run = cluster({ nodes }, 1500);
      for (const width of [462, 500, 560, 640, 760]) {
        const room = { width, height: Math.round(0.47 * width) };
        const picture = pictureOf(run, { room });
        const frame = { ...room, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
        const written = layoutLabels(picture, fitCamera(picture.plate, frame)).texts.map(({ id }) => id);
        const records = picture.solids.filter(({ text }) => text).map(({ id }) => id);
        assert.ok(records.length >= nodes);
        assert.deepEqual(
          records.filter((id) => !written.includes(id)),
          [],
          `${nodes} at ${width} px`,
        );
      }
    }
  });

  it('stands the client on the side of the server that it talks to', () => {
    for (const ids of [
      ['n1', 'n2'],
      ['n1', 'n2', 'n3'],
      ['n1', 'n2', 'n3', 'n4', 'n5'],
    ])
      for (const alone of ids)
        for (const contact of ids) {
          const sides = [[alone], ids.filter((id) => id !== alone)];
          const { places, cracks } = layoutAcross(sides, 'writes', true, contact);
          assert.equal(
            crossing(places.get('c1')!, places.get(contact)!, cracks),
            null,
            `${contact} of ${sides.join('|')}`,
          );
        }
  });

  it('draws hops that are too quick to see as flow along the links', () => {
    const run = cluster({ latency: 2, jitter: 0, heartbeat: 4, clientRate: 100 }, 1000);
    const picture = pictureOf(run);
    assert.equal(picture.packets.length, 0);
    const busy = [...Array(40).keys()].map((at) => {
      run.advance((1000 + at) * ms);
      return Math.max(0, ...pictureOf(run).links.map(({ flow }) => flow ?? 0));
    });
    assert.ok(Math.max(...busy) > 0);
  });

  it('scrolls the log window three entries at a time', () => {
    assert.equal(firstShown(cluster({}, 0).state, 7), 1);
    const run = cluster({}, 3000);
    const seen = new Set<number>();
    for (let at = 3000; at < 5000; at += 20) {
      run.advance(at * ms);
      seen.add(firstShown(run.state, 7));
    }
    const sorted = [...seen].sort((a, b) => a - b);
    sorted.slice(1).forEach((first, at) => assert.equal(first - (sorted[at] ?? 0), 3));
  });

  it('is deterministic', () => {
    assert.deepEqual(pictureOf(scenario('default', 777)), pictureOf(scenario('default', 777)));
  });
});
