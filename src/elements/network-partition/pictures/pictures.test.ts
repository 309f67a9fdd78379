import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import type { PartitionConfig, PartitionSettings } from '../../../models/network-partition/config.ts';
import { partitionConfig } from '../../../models/network-partition/config.ts';
import { networkPartition } from '../../../models/network-partition/model.ts';
import { partitionScenarios } from '../stories/scenarios.ts';
import type { PartitionState } from '../../../models/network-partition/state.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { firstWords, liveWords, panelWords } from '../../../languages/en/network-partition.ts';
import { sidesLayout } from '../drawing/layout.ts';
import { inspect } from '../network-partition.inspector.ts';
import { cards, table } from '../network-partition.panels.ts';
import { concept } from '../network-partition.concept.ts';
import { sentence } from '../network-partition.status.ts';
import { stripOf } from '../drawing/tiles.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { onlyNodes } from '../../../story/text/names.ts';
import { wholeOf } from '../../../story/text/status.ts';
import { commonWords } from '../../../languages/en/base.ts';

type Run = Timeline<PartitionConfig, PartitionState>;
const ms = 1000;

function run(untilMs: number, name = 'default', settings: PartitionSettings = {}): Run {
  const known = partitionScenarios.get(name) ?? assert.fail(name);
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  const made: Run = new Timeline({
    model: networkPartition(),
    config: partitionConfig({ ...(known.settings as PartitionSettings | undefined), ...settings }),
    seed: known.seed ?? 1,
    commands,
  });
  made.advance(untilMs * ms);
  return made;
}

function moment(made: Run, more: Partial<PartitionMoment> = {}): PartitionMoment {
  const { state, nowUs } = made;
  return {
    state,
    nowUs,
    last: (type) => made.last(type),
    tall: false,
    usPerViewingMs: 400,
    name: onlyNodes(),
    text: translator('en'),
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(made: Run, more: Partial<PartitionMoment> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept as never, moment(made, more) as never, builder);
  return builder.picture();
}

const crowned = (picture: Picture): readonly string[] =>
  picture.nodes.filter(({ role }) => role === 'acting-primary').map(({ id }) => id);
const said = (made: Run): string => wholeOf(sentence(moment(made)));

describe('The network partition picture', () => {
  it('lets a replica wonder about its primary only while heartbeats are missing', () => {
    const settings = { nodes: 2, writeRate: 0, partitionAt: 2000, healAt: 6000 };
    const unsureAt = (untilMs: number): string[] =>
      pictureOf(run(untilMs, 'none', settings), { settings: { picture: 'failure-detection' } }).labels.flatMap(
        ({ id }) => (id.endsWith('/unsure') ? id : []),
      );
    for (let untilMs = 100; untilMs < 2000; untilMs += 100) assert.deepEqual(unsureAt(untilMs), [], `${untilMs} ms`);
    assert.deepEqual([2400, 5000, 9000].map(unsureAt), [['n2/unsure'], [], []]);
  });

  before(() => addDefaults('en', { ...commonWords, ...firstWords, ...liveWords, ...panelWords }));

  it('crowns both primaries of a split brain, opens a crack, and leaves a seam after healing', () => {
    const before = pictureOf(run(1_500));
    assert.deepEqual(crowned(before), ['n1']);
    assert.deepEqual(before.walls, []);
    const during = pictureOf(run(5_000));
    assert.deepEqual(crowned(during), ['n1', 'n3']);
    assert.deepEqual(
      during.walls.map(({ state }) => state),
      ['open'],
    );
    const after = pictureOf(run(9_000));
    assert.deepEqual(
      after.walls.map(({ state }) => state),
      ['healed'],
    );
  });

  it('draws the cut links in red, each on a row of its own, and writes every role', () => {
    for (const tall of [false, true]) {
      const { links, nodes } = pictureOf(run(5_000), { tall });
      const cut = links.filter(({ state, role }) => state === 'blocked' && role === 'fail');
      assert.deepEqual(
        cut.map(({ id }) => id),
        ['n1-n3', 'n2-n4'],
      );
      assert.ok(cut.every(({ from, to }) => from.z === to.z) && cut[1]!.from.z - cut[0]!.from.z > 4);
      assert.deepEqual(
        nodes.slice(0, 4).map(({ caption }) => caption.split(' ')[0]),
        ['Primary', 'Replica', 'Primary', 'Replica'],
      );
    }
  });

  it('strikes out a value only after a merge has discarded it', () => {
    const struck = (made: Run): readonly (string | undefined)[] =>
      pictureOf(made, { last: (type, matches) => made.last(type, matches) })
        .solids.filter(({ id }) => id.endsWith('/discarded'))
        .map(({ text }) => text);
    assert.deepEqual(struck(run(5_500, 'lww-lost-update')), []);
    assert.deepEqual(struck(run(9_000)), []);
    const healed = run(9_000, 'lww-lost-update');
    const { lost } = healed.last('partition.merge', ({ data }) => String(data['lost']) !== '')!.data;
    assert.deepEqual(struck(healed), [String(lost)]);
  });

  it('attributes a version to the side that wrote it, or to the common ancestor', () => {
    const by = (made: Run, id: string): string =>
      stripOf(made.state, made.state.nodes.get(id)!, 'x', 'x')
        .versions.map(({ text, by: side }) => `${text} ${side}`)
        .join(', ');
    assert.equal(by(run(1_500), 'n4'), 'x=1 ancestor');
    const split = run(5_500);
    assert.deepEqual([by(split, 'n1'), by(split, 'n3')], ['x=2 a', 'x=3 b']);
    const healed = run(9_000);
    const strip = stripOf(healed.state, healed.state.nodes.get('n4')!, 'x', 'x');
    assert.equal(strip.siblings, true);
    assert.deepEqual(strip.versions.map(({ by: side }) => side).sort(), ['a', 'b']);
  });

  it('draws lost messages partway along their path', () => {
    const made = run(2_500);
    const lost = pictureOf(made).packets.filter(({ lost: age }) => age !== undefined);
    assert.ok(lost.length > 0);
    for (const { share } of lost) assert.ok(share > 0.2 && share < 0.8, String(share));
  });

  it('describes split brain, quorum, fencing, a stale lock and the results of healing', () => {
    assert.match(said(run(2_400)), /^n1 and n2 are cut off from n3 and n4\. Only n1 accepts writes\. After 1,000.ms/);
    assert.match(said(run(5_000)), /Split brain.*n3 was promoted while n1 is alive/);
    assert.match(said(run(9_000)), /Nothing is lost, but the conflict is unresolved/);
    assert.match(said(run(5_500, 'quorum-minority')), /Only n3 accepts writes.*majority/);
    assert.match(said(run(5_000, 'stonith-race')), /powered off/);
    assert.match(said(run(9_000, 'lww-lost-update')), /One accepted write is lost/);
    assert.match(said(run(9_000, 'crdt-merge')), /merged/);
    assert.match(said(run(9_000, 'gc-pause-token')), /believes that it holds the lock/);
  });

  it('keeps nodes on the plate without overlap, for splits of two to nine nodes in both layouts', () => {
    for (const tall of [false, true]) {
      for (const [nodes, partition] of [
        [2, ''],
        [3, '1|2'],
        [4, ''],
        [5, '2|3'],
        [6, '2|2|2'],
        [7, '3|4'],
        [9, '4|5'],
        [9, '1|8'],
        [9, '3|3|3'],
      ] as const) {
        const { places, plate, scale } = sidesLayout(moment(run(10, 'default', { nodes, partition }), { tall }));
        const all = [...places].filter(([id]) => /^[nc]/.test(id)).map(([, place]) => place);
        for (const [at, a] of all.entries()) {
          assert.ok(Math.abs(a.x) < plate.width / 2 && Math.abs(a.z) < plate.depth / 2, `${partition} ${a.x} ${a.z}`);
          for (const b of all.slice(at + 1))
            assert.ok(Math.hypot(a.x - b.x, a.z - b.z) > 1.05 * scale, `${nodes} ${partition} ${tall}`);
        }
      }
    }
  });

  it('fills the cards, table and inspector', () => {
    const made = run(5_500);
    const at = moment(made);
    assert.equal(table(at).rows.length, 4);
    assert.ok(cards(at).some((card) => card.kind === 'text' && /concurrent/.test(card.strong)));
    for (const id of ['n1', 'c1']) assert.ok((inspect(at, 'node', id)?.fields.length ?? 0) > 3, id);
    for (const id of made.state.network.inFlight.keys())
      assert.ok((inspect(at, 'message', id)?.fields.length ?? 0) >= 3, id);
    const tile = stripOf(made.state, made.state.nodes.get('n1')!, 'x', 'x').versions[0]!;
    assert.ok((inspect(at, 'entry', `n1:${tile.id}`)?.fields.length ?? 0) > 2);
    assert.deepEqual(inspect(at, 'link', 'n1-n3')?.actions, ['heal']);
    assert.equal(inspect(moment(run(5_000, 'gc-pause-token')), 'node', 's1')?.title, 'Storage');
    assert.equal(inspect(at, 'node', 'n9'), null);
  });
});
