import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import type { ReplicationConfig, ReplicationSettings } from '../../../models/replication/config.ts';
import { replicationConfig } from '../../../models/replication/config.ts';
import { atRisk } from '../../../models/replication/lag.ts';
import { endOf } from '../../../models/replication/log.ts';
import { replication } from '../../../models/replication/model.ts';
import { replicationScenarios } from '../stories/scenarios.ts';
import type { ReplicationState } from '../../../models/replication/state.ts';
import type { StrategyState } from '../../../models/replication/strategies.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Moment } from '../../../story/concept.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { commonWords } from '../../../languages/en/base.ts';
import { firstWords, liveWords, panelWords } from '../../../languages/en/replication.ts';
import { firstShown } from '../lanes.ts';
import { crossing } from '../../../scene/cracks.ts';
import { pitchOf } from '../../../scene/kits/log-rail.ts';
import { rowsOf } from './rows-layout.ts';
import { inspect } from '../replication.inspector.ts';
import { cards, table } from '../replication.panels.ts';
import { concept } from '../replication.concept.ts';
import { sentence } from '../replication.status.ts';
import { facts } from '../replication.words.ts';
import type { ReplicationMoment } from '../replication.types.ts';
import { onlyNodes } from '../../../story/text/names.ts';
import { wholeOf } from '../../../story/text/status.ts';

type Run = Timeline<ReplicationConfig, ReplicationState>;
const ms = 1000;

function moment(run: Run, more: Partial<ReplicationMoment> = {}): ReplicationMoment {
  return {
    state: run.state,
    nowUs: run.nowUs,
    last: (type, matches) => run.last(type, matches),
    tall: false,
    usPerViewingMs: 100,
    name: onlyNodes((id) => id.toUpperCase()),
    text: translator('en'),
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(run: Run, more: Partial<ReplicationMoment> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept, moment(run, more) as Moment<StrategyState>, builder);
  return builder.picture();
}

function scenario(name: string, untilMs: number): Run {
  const known = replicationScenarios.get(name) ?? assert.fail(name);
  const settings = (known.settings ?? {}) as ReplicationSettings;
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  const values: { [name: string]: string | number | boolean } = { ...settings };
  const run: Run = new Timeline({
    model: replication(),
    config: replicationConfig(settings),
    seed: known.seed ?? 1,
    commands,
    reconfigure: (_, key, value) => replicationConfig(Object.assign(values, { [key]: value as string })),
  });
  run.advance(untilMs * ms);
  return run;
}

const said = (run: Run): string => wholeOf(sentence(moment(run)));
const labelOf = (picture: Picture, id: string): string | undefined =>
  picture.labels.find((label) => label.id === id)?.text;

describe('The replication picture', () => {
  it('turns a link of `confirmation` round while it carries the acknowledgement that a write waits for', () => {
    const config = replicationConfig({
      replicas: 1,
      mode: 'sync',
      latency: '150ms',
      writeRate: 0,
    } as ReplicationSettings);
    const commands = [{ action: 'write', args: {}, timeUs: 100 * ms, by: 'scenario' as const }];
    const run: Run = new Timeline({ model: replication(), config, seed: 1, commands });
    const ways = [180, 340, 500].map((time) => {
      run.advance(time * ms);
      const { from, to } = pictureOf(run, { settings: { picture: 'confirmation' } }).links.find(
        ({ id }) => id === 'p1-r1',
      )!;
      return Math.sign(to.x - from.x);
    });
    assert.deepEqual(ways, [1, -1, 1]);
  });

  before(() => addDefaults('en', { ...commonWords, ...firstWords, ...liveWords, ...panelWords }));

  it('draws unique ids and every message in flight, in every scenario', () => {
    for (const name of replicationScenarios.keys()) {
      const run = scenario(name, 0);
      for (let at = 50; at <= 3500; at += 50) {
        run.advance(at * ms);
        const picture = pictureOf(run, { tall: at % 100 === 0 });
        for (const marks of [
          picture.nodes,
          picture.links,
          picture.packets,
          picture.solids,
          picture.paints,
          picture.walls,
          picture.labels,
        ]) {
          const ids = marks.map(({ id }) => id);
          assert.equal(new Set(ids).size, ids.length, `${name} at ${at} ms`);
        }
        for (const { share, id } of picture.packets) assert.ok(share >= 0 && share <= 1, `${name} at ${at} ms: ${id}`);
        assert.equal(
          picture.packets.filter(({ lost }) => lost === undefined).length,
          run.state.network.inFlight.size,
          `${name} at ${at} ms`,
        );
      }
    }
  });

  it('aligns equal positions across all logs', () => {
    const run = scenario('lagging-replica', 1900);
    const tiles = pictureOf(run).solids.filter(({ id }) => /^[pr]\d\/\d+(\/missing)?$/.test(id));
    const columns = new Map<string, number>();
    for (const { id, x } of tiles) {
      const position = id.split('/')[1]!;
      assert.closeTo(columns.get(position) ?? x, x, 1e-9, id);
      columns.set(position, x);
    }
    assert.ok(columns.size > 5);
    assert.equal(tiles.length, 4 * columns.size);
  });

  it('draws applied records solid, flushed ones half pale, received ones pale and missing ones as outlines', () => {
    const run = scenario('lagging-replica', 0);
    const looks = new Set<string>();
    for (let at = 20; at <= 2000; at += 5) {
      run.advance(at * ms);
      const picture = pictureOf(run);
      for (const { id, body = '' } of picture.solids) {
        const [, name = '', position = ''] = /^(r\d)\/(\d+)/.exec(id) ?? [];
        const server = run.state.servers.get(name);
        if (!server) continue;
        const lsn = Number(position);
        const wanted =
          lsn <= server.applied
            ? 'solid'
            : lsn <= server.flushed
              ? 'half'
              : lsn <= endOf(server.log)
                ? 'pale'
                : 'missing';
        assert.equal(body.split('-')[0], wanted, `${id} at ${at} ms`);
        looks.add(wanted);
      }
    }
    assert.equal(looks.size, 4);
  });

  it('draws a bracket only while writes are at risk, sized and labelled by their count', () => {
    const run = scenario('primary-crash', 0);
    let bracketed = 0;
    for (let at = 20; at <= 890; at += 10) {
      run.advance(at * ms);
      const bracket = pictureOf(run).paints.find(({ id }) => id === 'loss');
      assert.equal(bracket !== undefined, atRisk(run.state) > 0, `at ${at} ms`);
      if (bracket?.form !== 'line') continue;
      bracketed += 1;
      assert.closeTo(
        bracket.points[2]!.x - bracket.points[1]!.x,
        pitchOf(rowsOf(run.state, false).rail) * atRisk(run.state),
        1e-9,
        `at ${at} ms`,
      );
    }
    assert.ok(bracketed > 10);
    assert.equal(labelOf(pictureOf(run), 'p1/row'), `${atRisk(run.state)} at risk`);
    assert.match(said(run), /New writes are at risk/);
  });

  it('puts the current primary at the back, and a cascading replica directly in front of its upstream', () => {
    const rows = (run: Run): readonly string[] => [...rowsOf(run.state, false).places.keys()];
    assert.deepEqual(rows(scenario('default', 600)), ['p1', 'r1', 'r2', 'r3']);
    assert.deepEqual(rows(scenario('default', 820)), ['r1', 'r2', 'r3', 'p1']);
    assert.deepEqual(rows(scenario('cascade', 1000)), ['p1', 'r1', 'r3', 'r2']);
  });

  it('places a replica by its latency in `lag`, and leaves it there after a failover', () => {
    const lag = { settings: { picture: 'lag' } };
    const xOf = ({ nodes }: Picture, id: string): number => nodes.find((node) => node.id === id)!.x;
    const runs = ['25ms', '150ms', '900ms'].map(
      (latency): Run =>
        new Timeline({ model: replication(), config: replicationConfig({ replicas: 1, latency }), seed: 1 }),
    );
    const [near, middle, far] = runs.map((run) => pictureOf(run, lag)) as [Picture, Picture, Picture];
    assert.ok(xOf(near, 'r1') + 1.5 < xOf(middle, 'r1') && xOf(middle, 'r1') + 1.5 < xOf(far, 'r1'));
    for (const id of ['p1', 'c1']) assert.equal(xOf(near, id), xOf(far, id));
    assert.deepEqual(near.plate, far.plate);
    runs[1]!.act({ action: 'crash', target: 'p1' }, 'user');
    runs[1]!.act({ action: 'promote' }, 'user');
    assert.equal(runs[1]!.state.primary, 'r1');
    for (const id of ['p1', 'r1']) assert.equal(xOf(pictureOf(runs[1]!, lag), id), xOf(middle, id));
  });

  it('draws a crack between the sides of a partition, and stops messages at it', () => {
    const run = scenario('semi-sync-degrade', 560);
    const layout = rowsOf(run.state, false);
    const { cracks } = layout;
    assert.equal(cracks.length, 1);
    const lost = [...run.state.network.inFlight.values()].filter(({ reason }) => reason === 'cut');
    const picture = pictureOf(run);
    assert.equal(picture.walls.length, 1);
    for (const { id } of lost) {
      const { path, share } = picture.packets.find((packet) => packet.id === id) ?? assert.fail(id);
      assert.ok(path.kind === 'line' && share <= (crossing(path.from, path.to, cracks) ?? -1) + 1e-9, id);
    }
    assert.equal(rowsOf(scenario('default', 300).state, true).cracks.length, 0);
  });

  it('keeps zero to eight replicas and their logs on the plate without overlap, in both layouts', () => {
    for (let replicas = 0; replicas <= 8; replicas += 1)
      for (const tall of [false, true]) {
        const run: Run = new Timeline({ model: replication(), config: replicationConfig({ replicas }), seed: 1 });
        const layout = rowsOf(run.state, tall);
        const { places, plate, scale } = layout;
        const rail = { ...layout.rail, ...layout.logOf('p1') };
        assert.ok(rail.x + rail.length < plate.width / 2);
        [...places].forEach(([id, at], row, rows) => {
          const what = `${id} of ${replicas}`;
          assert.ok(Math.abs(at.z) + scale < plate.depth / 2 && at.x + 0.6 * scale < rail.x, what);
          if (row === 0) return;
          assert.ok(at.z - rows[row - 1]![1].z >= 3 * scale, what);
        });
      }
  });

  it('marks the tail that an old primary has to discard, and counts it', () => {
    const run = scenario('divergent-rejoin', 1650);
    const picture = pictureOf(run);
    const red = picture.solids.filter(({ id, role }) => id.startsWith('p1/') && role === 'fail').length;
    assert.ok(red > 0);
    assert.equal(labelOf(picture, 'p1/row'), `${red} to discard`);
    assert.deepEqual(
      picture.nodes
        .filter(({ role }) => role === 'primary')
        .map(({ id }) => id)
        .sort(),
      ['p1', 'r1'],
    );
    assert.ok(said(run).includes('P1 still acts as the primary.'));
    run.advance(2300 * ms);
    assert.equal(
      pictureOf(run).solids.some(({ id, role }) => id.startsWith('p1/') && role === 'fail'),
      false,
    );
  });

  it('crosses out a lost write in the log of the crashed primary', () => {
    const lost = (picture: Picture) => picture.solids.filter(({ body }) => body === 'cross').map(({ entry }) => entry);
    assert.deepEqual(lost(pictureOf(scenario('default', 400))), []);
    const after = pictureOf(scenario('default', 1500));
    assert.deepEqual(lost(after), ['p1:6']);
    assert.equal(after.solids.find(({ id }) => id === 'p1/6')?.role, 'fail');
  });

  it('shows a countdown while writes wait for replicas or replicas wait for the primary', () => {
    const waiting =
      pictureOf(scenario('semi-sync-degrade', 1700)).nodes.find(({ id }) => id === 'p1')?.timer?.share ?? -1;
    assert.ok(waiting > 0 && waiting < 0.4, String(waiting));
    const silent = scenario('primary-crash', 1700);
    assert.ok(pictureOf(silent).nodes.some(({ id, timer }) => id.startsWith('r') && timer !== undefined));
    assert.equal(
      pictureOf(scenario('default', 600)).nodes.some(({ timer }) => timer !== undefined),
      false,
    );
  });

  it("describes each mode's confirmation rule, and what blocks a write", () => {
    const confirmed = (run: Run): string =>
      cards(moment(run)).flatMap((card) => (card.kind === 'text' ? [card.strong] : []))[0] ?? '';
    assert.equal(confirmed(scenario('default', 300)), 'the primary has it');
    assert.equal(confirmed(scenario('sync-replica-down', 1500)), 'all 3 replicas have flushed it');
    assert.equal(confirmed(scenario('sync-replica-down', 2500)), 'any 2 of 3 replicas have flushed it');
    assert.equal(confirmed(scenario('semi-sync-degrade', 420)), '1 replica has flushed it');
    assert.ok(
      /is down\. Writes are blocked\. .*too few acknowledge it\.$/.test(said(scenario('sync-replica-down', 1500))),
    );
    assert.ok(said(scenario('semi-sync-degrade', 2400)).includes('. P1 has stopped waiting.'));
  });

  it('fills the table with translated rows, and shows that the old primary has records to discard', () => {
    const run = scenario('divergent-rejoin', 1650);
    const { rows, columns } = table(moment(run));
    assert.equal(rows.length, 4);
    for (const row of rows) assert.equal(row.length, columns.length);
    const old = rows.find(([name]) => name === 'P1')!;
    assert.ok(old[1]!.startsWith('Old primary') && /to discard/.test(old.at(-1)!), old.join(' | '));
    assert.ok([...rows].flat().every((cell) => !cell.startsWith('replication.')));
  });

  it('inspects servers, the client, messages, records and links with translated text', () => {
    const run = scenario('divergent-rejoin', 1650);
    const message = [...run.state.network.inFlight.keys()][0]!;
    for (const [kind, id] of [
      ['node', 'p1'],
      ['node', 'r2'],
      ['node', 'c1'],
      ['message', message],
      ['entry', 'p1:6'],
      ['link', 'p1-r2'],
    ] as const) {
      const found = inspect(moment(run), kind, id) ?? assert.fail(id);
      for (const { label, value } of found.fields)
        assert.ok(!label.startsWith('replication.') && !value.startsWith('replication.'), `${id}: ${label} ${value}`);
    }
    assert.equal(inspect(moment(run), 'entry', 'r2:99'), null);
    assert.equal(inspect(moment(run), 'node', 'x'), null);
  });

  it('scrolls the log window by several positions at a time', () => {
    const run = scenario('lagging-replica', 1000);
    const seen = new Set<number>();
    for (let at = 1000; at < 4000; at += 50) {
      run.advance(at * ms);
      seen.add(firstShown(run.state, 10));
    }
    const sorted = [...seen].sort((a, b) => a - b);
    assert.ok(sorted.length > 3);
    sorted
      .slice(1)
      .forEach((first, at) => assert.equal(first - sorted[at]!, at === 0 && sorted[0] === 1 ? first - 1 : 3));
  });

  const nearAndFar = (...actions: (readonly [number, string, string])[]): Run =>
    new Timeline({
      model: replication(),
      config: replicationConfig({ replicas: 2, latency: '50ms 900ms', writeRate: 0 }),
      seed: 1,
      commands: actions.map(([at, action, target]) => ({
        timeUs: at * ms,
        action,
        ...(target && { target }),
        by: 'scenario',
      })),
    });

  it('marks a lagging replica beside the confirmations, until it has caught up', () => {
    const run = nearAndFar([100, 'write', '']);
    const marked = (at: number) => {
      run.advance(at * ms);
      const { solids } = pictureOf(run, { settings: { picture: 'confirmation' } });
      return solids.filter(({ id }) => id.endsWith('/lag')).map(({ node }) => node);
    };
    assert.deepEqual([250, 350, 1500].map(marked), [[], ['r2'], []]);
  });

  it('counts every lost write after two failovers, in one label', () => {
    for (const action of ['crash', 'slow']) {
      const run = nearAndFar(
        [100, 'write', ''],
        [300, 'crash', 'p1'],
        [300, 'promote', 'r1'],
        [350, 'write', ''],
        [400, action, 'r1'],
        [400, 'promote', 'r2'],
      );
      run.advance(410 * ms);
      for (const picture of ['whole', 'confirmation', 'logs'])
        assert.deepEqual(
          pictureOf(run, { settings: { picture } }).labels.flatMap(({ id, text }) =>
            id.endsWith('/loss') ? text : [],
          ),
          [action === 'crash' ? '2 confirmed writes lost' : '2 writes lost in all'],
        );
    }
  });

  it('keeps the client’s confirmations after a failover, and marks a lost one whose number is used again', () => {
    const run = nearAndFar(
      [100, 'write', ''],
      [150, 'write', ''],
      [200, 'crash', 'p1'],
      [200, 'promote', 'r2'],
      [300, 'write', ''],
    );
    const receipts = [250, 350].map((time) => {
      run.advance(time * ms);
      const { solids } = pictureOf(run, { settings: { picture: 'confirmation' } });
      return solids.filter(({ entry }) => entry?.startsWith('c1:')).map(({ text, role }) => `${text} ${role}`);
    });
    assert.deepEqual(receipts, [
      ['1 ok', '2 ok'],
      ['1 fail', '2 fail', '1 ok'],
    ]);
  });

  it('gives no lag when no replica is running', () => {
    const run = nearAndFar([100, 'crash', 'r1'], [200, 'crash', 'p1'], [200, 'promote', 'r2']);
    const labels = [150, 250].map((time) => {
      run.advance(time * ms);
      return facts(moment(run))[2]!.value === 'no replica';
    });
    assert.deepEqual(labels, [false, true]);
  });

  it('is deterministic', () => {
    assert.deepEqual(pictureOf(scenario('default', 777)), pictureOf(scenario('default', 777)));
  });
});
