import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import type { QueueConfig, QueueState } from '../../../models/message-queue/cluster.ts';
import type { QueueSettings } from '../../../models/message-queue/config.ts';
import { queueConfig } from '../../../models/message-queue/config.ts';
import { found as turnUp } from '../../../models/message-queue/ledger.ts';
import { lagOf } from '../../../models/message-queue/measures.ts';
import { messageQueue } from '../../../models/message-queue/model.ts';
import { plottedScenarios } from '../stories/plots.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Floor, Picture } from '../../../scene/picture.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { firstWords, liveWords, panelWords, inspectorWords } from '../../../languages/en/message-queue.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { concept } from '../message-queue.concept.ts';
import { bandsLayout } from './bands.ts';
import { MOST_LANES } from './layout.ts';
import { looksOf } from './packets.ts';
import { isQuick } from '../../../story/picture/packets.ts';
import { firstPicture } from '../message-queue.first-picture.ts';
import { inspect } from '../message-queue.inspector.ts';
import { cards, table } from '../message-queue.panels.ts';
import { sentence } from '../message-queue.status.ts';
import { verdicts } from '../message-queue.words.ts';
import { windowOf } from './tiles.ts';
import { topicLayout } from './topic-layout.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { onlyNodes } from '../../../story/text/names.ts';
import { wholeOf } from '../../../story/text/status.ts';
import { commonWords } from '../../../languages/en/base.ts';

type Run = Timeline<QueueConfig, QueueState>;
const ms = 1000;

function moment(run: Run, more: Partial<QueueMoment> = {}): QueueMoment {
  return {
    state: run.state,
    nowUs: run.nowUs,
    tall: false,
    usPerViewingMs: 500,
    name: onlyNodes((id) => firstPicture.defaultName(id, translator('en'))),
    text: translator('en'),
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(run: Run, more: Partial<QueueMoment> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept as never, moment(run, more) as never, builder);
  return builder.picture();
}

const layoutOf = (run: Run, tall: boolean) =>
  (run.state.config.partitions > MOST_LANES ? bandsLayout : topicLayout)(moment(run, { tall }));

function scenario(name: string, untilMs: number, more: QueueSettings = {}): Run {
  const known = plottedScenarios.get(name) ?? assert.fail(name);
  const values = { ...(known.settings as QueueSettings | undefined), ...more };
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  const run: Run = new Timeline({
    model: messageQueue(),
    config: queueConfig(values),
    seed: known.seed ?? 1,
    commands,
    reconfigure: (_, key, value) => queueConfig(Object.assign(values, { [key]: value as string })),
  });
  run.advance(untilMs * ms);
  return run;
}

const said = (run: Run): string => wholeOf(sentence(moment(run)));
const solid = (picture: Picture, id: string): Picture['solids'][number] | undefined =>
  picture.solids.find((each) => each.id === id);

describe('The message queue picture', () => {
  it('marks the results that have left the tray of a queue', () => {
    const run: Run = new Timeline({
      model: messageQueue(),
      config: queueConfig({ mode: 'queue', groups: 'A:1' }),
      seed: 1,
    });
    const more = { settings: { picture: 'queue', cargo: 'response=receipt' }, last: run.last.bind(run) };
    for (let done = 0; done < 5;) {
      run.advance(run.nowUs + 100 * ms);
      done = run.events(0, run.nowUs + 1).filter(({ type }) => type === 'mq.processed').length;
      assert.equal(
        pictureOf(run, more).solids.some(({ id }) => id.endsWith('/earlier')),
        done > 3,
      );
    }
  });

  it('shows acks=all for a producer with exactly-once delivery, even if acks is set to 1', () => {
    const run = scenario('exactly-once', 100, { acks: '1' });
    const { fields } = inspect(moment(run), 'node', [...run.state.producers.keys()][0]!)!;
    assert.equal(fields.find(({ label }) => /acks/.test(label))?.value, 'all');
  });

  before(() =>
    addDefaults('en', {
      ...commonWords,
      ...firstWords,
      ...liveWords,
      ...panelWords,
      ...inspectorWords,
    }),
  );

  it('draws one packet per shown message between nodes, with unique ids and translated labels, in every scenario', () => {
    for (const name of plottedScenarios.keys()) {
      const run = scenario(name, 0);
      for (let at = 1130; at <= 26_000; at += 1370) {
        run.advance(at * ms);
        const picture = pictureOf(run, { tall: at % 2 === 0 });
        for (const marks of [
          picture.nodes,
          picture.links,
          picture.packets,
          picture.solids,
          picture.paints,
          picture.labels,
        ]) {
          const ids = marks.map(({ id }) => id);
          assert.equal(
            new Set(ids).size,
            ids.length,
            `${name} at ${at} ms: ${ids.find((id, index) => ids.indexOf(id) !== index)}`,
          );
        }
        for (const { share, id } of picture.packets) assert.ok(share >= 0 && share <= 1, `${name} at ${at} ms: ${id}`);
        const known = [...run.state.network.inFlight.values()].filter(
          ({ message, sentUs, dueUs }) =>
            sentUs < run.nowUs &&
            !isQuick(dueUs - sentUs, moment(run)) &&
            looksOf(run.state, message) !== null &&
            firstPicture.nodes(run.state).includes(message.from) &&
            firstPicture.nodes(run.state).includes(message.to) &&
            message.from !== message.to,
        );
        assert.equal(
          picture.packets.filter(({ lost }) => lost === undefined).length,
          known.length,
          `${name} at ${at} ms`,
        );
        for (const { text } of picture.labels) assert.ok(!text.startsWith('message-queue.'), text);
        assert.ok(!said(run).includes('message-queue.'), said(run));
      }
    }
  });

  it('draws the lines to the lanes of followers in grey', () => {
    const run = scenario('high-watermark', 1000, { brokers: 4 });
    const lines = pictureOf(run, { settings: { picture: 'replicas' } }).paints.filter(({ id }) =>
      id.startsWith('lead/'),
    );
    assert.ok(lines.some(({ tone }) => tone === 'link'));
    assert.deepEqual(
      lines.flatMap(({ id, tone }) => (tone === 'link' ? [] : id)),
      [`lead/P0/${run.state.controller.parts[0]!.leader}`],
    );
  });

  it("fills a record if and only if it is below the leader's high watermark", () => {
    const run = scenario('default', 0);
    let frames = 0;
    for (let at = 600; at <= 9000; at += 370) {
      run.advance(at * ms);
      const picture = pictureOf(run);
      const layout = layoutOf(run, false);
      for (const row of layout.rows) {
        for (const { offset } of windowOf(run.state, row, layout.slots).tiles) {
          const leader = run.state.controller.parts[row.partition]!.leader!;
          const { highWatermark } = run.state.brokers.get(leader)!.replicas.get(row.partition)!;
          const tile = solid(picture, `${row.id}/${offset}`) ?? assert.fail(`${row.id} ${offset}`);
          assert.equal(tile.body, offset < highWatermark ? 'record' : 'draft');
          if (tile.body === 'draft') frames += 1;
        }
      }
    }
    assert.ok(frames > 5);
  });

  it("puts each group's bookmark just before the record at its committed offset, so that its lag follows it", () => {
    const run = scenario('default', 8300);
    const picture = pictureOf(run);
    for (const row of layoutOf(run, false).rows) {
      const records = picture.solids.filter(({ entry, body }) => entry?.startsWith(`${row.id}:`) && body === 'record');
      for (const { name, committed } of run.state.groups.values()) {
        const { x } = solid(picture, `${row.id}/bookmark/${name}`) ?? assert.fail(name);
        const unread = records.filter((record) => record.x > x);
        assert.equal(unread[0]?.text, String(committed.get(row.partition)), `${row.id} ${name}`);
        assert.equal(unread.length, lagOf(run.state, name, row.partition), `${row.id} ${name}`);
      }
    }
  });

  it('gives the lag of each lane of picture="partitions" on a phone', () => {
    let labelled = 0;
    for (const untilMs of [4300, 6100, 8300]) {
      const run = scenario('default', untilMs, { groups: 'A:3', partitions: 3 });
      const { labels } = pictureOf(run, { tall: true, settings: { picture: 'partitions' } });
      for (const { id, partition } of layoutOf(run, true).rows) {
        const label = labels.find((each) => each.id === `${id}/lag`);
        if (!label) continue;
        assert.equal(label.text, `${lagOf(run.state, 'A', partition)} behind`);
        labelled += 1;
      }
    }
    assert.ok(labelled > 0);
  });

  it('draws a skipped record in red with no result, and a repeated one with two results', () => {
    const after = (settings: QueueSettings): Picture => {
      const script = [
        [2000, 'produce'],
        [2000, 'produce'],
        [4600, 'crash', 'g1-1'],
        [6000, 'recover', 'g1-1'],
      ] as const;
      const one = { brokers: 1, partitions: 1, replicationFactor: 1, producers: 1, groups: 'A:1@earliest' };
      const run: Run = new Timeline({
        model: messageQueue(),
        config: queueConfig({ ...one, produceRate: 0, processTime: 1000, sessionTimeout: 2000, ...settings }),
        seed: 1,
        commands: script.map(([at, action, target]) => ({
          action,
          ...(target && { target }),
          timeUs: at * ms,
          by: 'scenario',
        })),
      });
      run.advance(16_000 * ms);
      return pictureOf(run, { last: run.last.bind(run) });
    };
    const results = ({ solids }: Picture) =>
      solids.flatMap(({ id, body, text }) => (id.startsWith('g1-1/result/') ? `${body} ${text}` : []));
    const roles = (picture: Picture) => ['P0/b1/0', 'P0/b1/1'].map((id) => solid(picture, id)?.role);
    const skipped = after({ delivery: 'at-most-once' });
    assert.deepEqual(roles(skipped), ['broker', 'fail']);
    assert.deepEqual(results(skipped), ['ticket 0', 'missing-result ']);
    const repeated = after({ commit: 'auto', autoCommitInterval: 30_000 });
    assert.deepEqual(roles(repeated), ['broker', 'broker']);
    assert.deepEqual(results(repeated), ['ticket 0', 'ticket 0', 'ticket 1']);
  });

  it('keeps a lone bookmark in view from before its first commit, and counts the records that have no room', () => {
    const one = { brokers: 1, partitions: 1, replicationFactor: 1, producers: 1, groups: 'A:1@earliest' };
    const run = scenario('none', 0, { ...one, processTime: 600 });
    for (let at = 0; at <= 12_000; at += 400) {
      run.advance(at * ms);
      const picture = pictureOf(run, { tall: true });
      const { x } = solid(picture, 'P0/b1/bookmark/A') ?? assert.fail(`no bookmark at ${at} ms`);
      const unread = picture.solids.filter((each) => each.entry && each.x > x).length;
      const more = parseInt(picture.labels.find(({ id }) => id === 'P0/b1/later')?.text ?? '0');
      const end = run.state.brokers.get('b1')!.replicas.get(0)!.log.endOffset;
      assert.equal(unread + more, end - (run.state.groups.get('A')!.committed.get(0) ?? 0), `${at} ms`);
    }
    assert.ok(lagOf(run.state, 'A', 0) > 20);
  });

  it('puts a bookmark before the older records exactly when its record has scrolled out of view', () => {
    const run = scenario('default', 0);
    let hidden = 0;
    for (let at = 8000; at <= 26_000; at += 700) {
      run.advance(at * ms);
      const picture = pictureOf(run, { tall: true });
      const layout = layoutOf(run, true);
      for (const row of layout.rows) {
        const first = windowOf(run.state, row, layout.slots).tiles[0] ?? assert.fail(row.id);
        for (const { name, committed } of run.state.groups.values()) {
          const { x } = solid(picture, `${row.id}/bookmark/${name}`) ?? assert.fail(name);
          const older = committed.get(row.partition)! < first.offset;
          assert.equal(x < layout.tilesX - 0.3, older, `${row.id} ${name} at ${at} ms`);
          if (older) hidden += 1;
        }
      }
    }
    assert.ok(hidden > 0);
  });

  it('connects a lane to its leader, including after a failover', () => {
    const run = scenario('broker-failure', 5000);
    const start = (): { readonly x: number; readonly z: number } => {
      const line = pictureOf(run).paints.find(({ id }) => id === 'lead/P0');
      return line?.form === 'line' ? line.points[0]! : assert.fail('no line');
    };
    assert.deepEqual(start(), layoutOf(run, false).places.get('b1'));
    run.advance(12_000 * ms);
    assert.notEqual(run.state.controller.parts[0]!.leader, 'b1');
    assert.deepEqual(start(), layoutOf(run, false).places.get(run.state.controller.parts[0]!.leader!));
    assert.equal(solid(pictureOf(run), 'P0/pip/b1')?.role, 'fail');
  });

  it("shows every replica's log for a single partition, and the records that an unclean election discards", () => {
    const run = scenario('unclean-election', 21_200);
    const rows = layoutOf(run, false).rows.map(({ id }) => id);
    assert.deepEqual(rows, ['P0/b1', 'P0/b2', 'P0/b3']);
    const red = pictureOf(run).solids.filter(({ id, role }) => id.startsWith('P0/b1/') && role === 'fail').length;
    assert.ok(red > 3, String(red));
    assert.ok(run.state.ledger.losses > 0);
    run.advance(29_000 * ms);
    assert.equal(
      pictureOf(run).solids.some(({ id, role }) => id.startsWith('P0/b1/') && role === 'fail'),
      false,
    );
  });

  it('keeps nodes apart and on the plate, for up to 7 brokers and 40 partitions in both layouts', () => {
    for (const brokers of [1, 2, 3, 5, 7])
      for (const partitions of [1, 2, 3, 6, 12, 40])
        for (const groups of ['A:1', 'A:3,B:1,C:1', 'A:12,B:2', 'A:1,B:1,C:1,D:1,E:1,F:1,G:1,H:1'])
          for (const tall of [false, true]) {
            const run: Run = new Timeline({
              model: messageQueue(),
              config: queueConfig({ brokers, partitions, groups }),
              seed: 1,
            });
            const { places, plate, rows, endX, slots } = layoutOf(run, tall);
            const where = `${brokers} brokers, ${partitions} partitions, ${groups}, ${tall ? 'tall' : 'wide'}`;
            const seen = [...places];
            for (const [id, { x, z }] of seen)
              assert.ok(
                Math.abs(x) < plate.width / 2 - 0.3 && Math.abs(z) < plate.depth / 2 - 0.3,
                `${where}: ${id} at ${x} ${z}`,
              );
            seen.forEach(([a, p], at) =>
              seen
                .slice(at + 1)
                .forEach(([b, q]) => assert.ok(Math.hypot(p.x - q.x, p.z - q.z) > 0.3, `${where}: ${a} and ${b}`)),
            );
            assert.ok(slots >= 4, where);
            for (const id of run.state.members.keys()) {
              const { x, z } = places.get(id)!;
              assert.ok(x > endX || rows.every((row) => z > row.z + 1), `${where}: ${id} stands on a lane`);
            }
            rows.slice(1).forEach(({ z }, at) => assert.ok(z > rows[at]!.z, where));
          }
  });

  it('scrolls the log window by several records at a time', () => {
    const run = scenario('default', 6000);
    const firsts = new Set<number>();
    for (let at = 6000; at < 30_000; at += 250) {
      run.advance(at * ms);
      const layout = layoutOf(run, false);
      firsts.add(windowOf(run.state, layout.rows[0]!, layout.slots).tiles[0]!.offset);
    }
    const sorted = [...firsts].sort((a, b) => a - b);
    assert.ok(sorted.length > 3);
    sorted.slice(1).forEach((first, at) => assert.ok(first - sorted[at]! >= 2));
  });

  it('skips compacted offsets in the log window', () => {
    const run = scenario('compaction', 23_000);
    const layout = layoutOf(run, false);
    const tiles = layout.rows.map((row) => windowOf(run.state, row, 40).tiles);
    assert.ok(tiles.some((row) => row.slice(1).some(({ offset }, at) => offset > row[at]!.offset + 1)));
  });

  it('shows in-flight, redelivered and dead-lettered messages in queue mode', () => {
    const run = scenario('queue-vs-stream', 9200);
    const picture = pictureOf(run);
    const held = [...run.state.queue.messages.values()].filter(({ member }) => member !== null);
    assert.ok(held.length > 0);
    for (const { id, member } of held) {
      const [letter, holder] = [solid(picture, `queue/${id}`)!, picture.nodes.find((node) => node.id === member)!];
      const away = ({ x, z }: Floor): number => Math.hypot(letter.x - x, letter.z - z);
      const consumers = picture.nodes.filter((node) => run.state.members.has(node.id));
      assert.ok(holder.x - letter.x < 2 && consumers.every((other) => away(other) >= away(holder)), id);
      assert.equal(solid(picture, `${member}/lease`)?.body, 'stopwatch');
    }
    assert.match(said(run), /^A1 is down\. .*requeues its unacknowledged messages/);
    const dead = scenario('poison-message', 9200);
    assert.ok(pictureOf(dead).solids.some(({ id, role }) => /^dead\/r\d+$/.test(id) && role === 'fail'));
    assert.ok(said(dead).startsWith('At least one message has been dead-lettered.'));
  });

  it('describes crashes, rejected writes, a missing leader, an idle member and a lost record', () => {
    assert.ok(
      said(scenario('worker-crash', 6500)).startsWith('A2 is down. No consumer has taken over P1'),
      said(scenario('worker-crash', 6500)),
    );
    assert.ok(said(scenario('broker-failure', 7000)).startsWith('br1 is down. P0 cannot be read or written'));
    assert.ok(
      said(scenario('isr-shrinks', 17_500)).includes('. P0 rejects writes.'),
      said(scenario('isr-shrinks', 17_500)),
    );
    assert.ok(said(scenario('unclean-election', 18_000)).includes('. P0 has no leader.'));
    assert.ok(/^A\d has nothing to read\..* 3 partitions and 4 members\.$/.test(said(scenario('idle-member', 5000))));
    assert.ok(
      /A group has missed at least one record\. It counted as done/.test(said(scenario('at-most-once-loss', 6300))),
      said(scenario('at-most-once-loss', 6300)),
    );
  });

  it('fills the table and cards with translated text', () => {
    for (const name of ['default', 'exactly-once', 'queue-vs-stream', 'compaction'] as const) {
      const run = scenario(name, 9200);
      const { rows, columns } = table(moment(run));
      for (const row of rows) assert.equal(row.length, columns.length);
      assert.ok([...columns, ...[...rows].flat()].every((cell) => !cell.startsWith('message-queue.')));
      for (const card of cards(moment(run)))
        assert.ok(!JSON.stringify(card).includes('message-queue.'), JSON.stringify(card));
    }
    assert.equal(table(moment(scenario('default', 8000))).rows.length, 3);
  });

  it('inspects nodes, messages, records and links with translated text', () => {
    for (const name of ['default', 'exactly-once', 'queue-vs-stream', 'isr-shrinks'] as const) {
      const run = scenario(name, 9210);
      const entries = pictureOf(run).solids.flatMap(({ entry }) => (entry === undefined ? [] : [entry]));
      const found = [
        ...firstPicture.nodes(run.state).map((id) => ['node', id] as const),
        ...[...run.state.network.inFlight.keys()]
          .filter((id) => pictureOf(run).packets.some((packet) => packet.id === id))
          .map((id) => ['message', id] as const),
        ...entries.map((id) => ['entry', id] as const),
        ...pictureOf(run).links.map(({ id }) => ['link', id] as const),
      ];
      assert.ok(entries.length > 3, name);
      for (const [kind, id] of found) {
        const inspection = inspect(moment(run), kind, id) ?? assert.fail(`${name}: ${kind} ${id}`);
        for (const { label, value } of [...inspection.fields, { label: inspection.title, value: '' }])
          assert.ok(!`${label} ${value}`.includes('message-queue.'), `${id}: ${label} ${value}`);
      }
    }
    assert.equal(inspect(moment(scenario('default', 100)), 'node', 'x'), null);
    assert.equal(inspect(moment(scenario('default', 100)), 'entry', 'P0:99'), null);
  });

  it('still reports the other losses after the latest lost record has turned up', () => {
    const run = scenario('at-most-once-loss', 20_000);
    const { ledger } = run.state;
    const { id } = ledger.latestLoss!;
    assert.ok(verdicts(moment(run))[0]!.message.includes(`lost. The latest is record ${id}. `));
    ledger.losses = 2;
    turnUp(ledger, id);
    assert.equal(verdicts(moment(run))[0]!.message, '1 record was lost');
  });

  it('names every partition of the default topic, however full it is', () => {
    for (const untilMs of [500, 7000, 25_000])
      for (const tall of [false, true]) {
        const { labels } = pictureOf(scenario('default', untilMs), { tall });
        const named = labels.filter(({ id }) => id.endsWith('/name')).map(({ id }) => id);
        assert.deepEqual(named, ['P0/name', 'P1/name', 'P2/name']);
      }
  });

  it('counts produced records only beside a producer, and names a lag’s group only among several', () => {
    const labelsOf = (groups: string, picture: string) =>
      concept
        .facts(moment(scenario('default', 4000, { groups }), { stepPicture: picture }) as never)
        .map(({ label }) => label);
    assert.deepEqual(labelsOf('A:3', 'takeover'), ['Consumer lag']);
    assert.deepEqual(labelsOf('A:3', 'whole'), ['Produced', 'Consumer lag']);
    assert.deepEqual(labelsOf('A:3,B:1', 'whole'), ['Produced', 'Group A lag', 'Group B lag']);
  });

  it('is deterministic', () => {
    assert.deepEqual(pictureOf(scenario('default', 7770)), pictureOf(scenario('default', 7770)));
  });
});
