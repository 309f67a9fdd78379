import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import type { CapConfig, CapSettings } from '../../../models/cap-theorem/config.ts';
import { capConfig } from '../../../models/cap-theorem/config.ts';
import { capTheorem } from '../../../models/cap-theorem/model.ts';
import { capScenarios } from '../stories/scenarios.ts';
import type { CapState } from '../../../models/cap-theorem/state.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { firstWords, liveWords, panelWords } from '../../../languages/en/cap-theorem.ts';
import { inspect } from '../cap-theorem.inspector.ts';
import { cards, table } from '../cap-theorem.panels.ts';
import { concept } from '../cap-theorem.concept.ts';
import { sentence } from '../cap-theorem.status.ts';
import { triangleLayout } from '../drawing/layout.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { onlyNodes } from '../../../story/text/names.ts';
import { wholeOf } from '../../../story/text/status.ts';

type Run = Timeline<CapConfig, CapState>;
const ms = 1000;

function run(settings: CapSettings, untilMs: number, name = 'default'): Run {
  const known = capScenarios.get(name) ?? assert.fail(name);
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  const made: Run = new Timeline({
    model: capTheorem(),
    config: capConfig({ ...(known.settings as CapSettings | undefined), ...settings }),
    seed: known.seed ?? 1,
    commands,
  });
  made.advance(untilMs * ms);
  return made;
}

function moment({ state, nowUs }: Run, more: Partial<CapMoment> = {}): CapMoment {
  return {
    state,
    nowUs,
    tall: false,
    usPerViewingMs: 100,
    name: onlyNodes(),
    text: translator('en'),
    selected: null,
    settings: {},
    ...more,
  };
}

function pictureOf(made: Run, more: Partial<CapMoment> = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept as never, moment(made, more) as never, builder);
  return builder.picture();
}

const roleOf = (picture: Picture, id: string): string | undefined => picture.nodes.find((node) => node.id === id)?.role;

describe('The picture of the CAP theorem', () => {
  before(() => addDefaults('en', { ...firstWords, ...liveWords, ...panelWords }));

  it('joins the corners with edges, of which the chosen one is the widest', () => {
    for (const picture of ['whole', 'trade-off', 'responses']) {
      const { paints } = pictureOf(run({ replicas: 2, choose: 'ap' }, 0, 'none'), {
        tall: true,
        settings: { picture },
      });
      const widths = new Map(paints.flatMap((paint) => (paint.form === 'line' ? [[paint.id, paint.width]] : [])));
      for (const other of ['CP', 'CA'])
        assert.ok(widths.get('triangle/AP')! > widths.get(`triangle/${other}`)!, picture);
    }
  });

  it('lights or darkens the C and A corners according to what happened in the run', () => {
    const lamps = (choose: string, untilMs: number, name?: string): readonly (string | undefined)[] => {
      const picture = pictureOf(run({ choose }, untilMs, name));
      return ['corner-c', 'corner-a', 'corner-p'].map((id) => roleOf(picture, id));
    };
    assert.deepEqual(lamps('cp', 500), ['lamp-lit', 'lamp-lit', 'lamp-neutral']);
    assert.deepEqual(lamps('cp', 1_550), ['lamp-lit', 'lamp-dark', 'lamp-neutral']);
    assert.deepEqual(lamps('ap', 1_550), ['lamp-dark', 'lamp-lit', 'lamp-neutral']);
    assert.equal(lamps('ca', 2_600, 'ca-surprise')[0], 'lamp-dark');
  });

  it('draws a wall only during the partition, along with blocked links', () => {
    assert.equal(pictureOf(run({}, 500)).walls.length, 0);
    const picture = pictureOf(run({}, 1_000));
    assert.equal(picture.walls.length, 1);
    assert.ok(picture.links.filter(({ state }) => state === 'blocked').length >= 2);
    assert.equal(pictureOf(run({}, 2_000)).walls.length, 0);
  });

  it('fills one ring segment for each replica that a node reaches', () => {
    const filled = (made: Run): number =>
      pictureOf(made).paints.filter(({ id, tone }) => id.startsWith('n1/quorum') && tone === 'replica').length;
    assert.equal(filled(run({}, 500)), 3);
    assert.equal(filled(run({}, 1_000)), 1);
  });

  it('counts the reach of every replica that is cut off, or only of those without a quorum', () => {
    const counts = (picture: string): readonly string[] =>
      pictureOf(run({}, 1_000), { settings: { picture } }).nodes.flatMap(
        ({ caption }) => /Reaches (\d) of 3/.exec(caption)?.[1] ?? [],
      );
    assert.deepEqual(['quorums', 'availability', 'whole'].map(counts), [['1', '2', '2'], ['1'], []]);
  });

  it('shows the value on a card, and stands the item on a replica only while that value is not zero', () => {
    const actions = [
      { timeUs: 10 * ms, action: 'write', target: 'n1', args: { key: 'mugs', value: '1' } },
      { timeUs: 500 * ms, action: 'cut' },
      { timeUs: 600 * ms, action: 'write', target: 'n2', args: { key: 'mugs', value: '0' } },
    ];
    const made: Run = new Timeline({
      model: capTheorem(),
      config: capConfig({ replicas: 2, choose: 'ap', readRate: 0, writeRate: 0 }),
      seed: 1,
      commands: actions.map((action) => ({ ...action, by: 'scenario' as const })),
    });
    made.advance(1_000 * ms);
    const carried = ({ nodes }: Picture) =>
      nodes.flatMap(({ carries }) => (carries ? (carries.text ?? carries.body) : []));
    assert.deepEqual(carried(pictureOf(made)), ['mugs=1', 'mugs=0']);
    const stocked = pictureOf(made, { settings: { cargo: 'item=mug' } });
    assert.deepEqual(carried(stocked), ['mug', 'missing-mug']);
    // Only a number that the item cannot show needs a card.
    assert.deepEqual(stocked.solids, []);
    made.act({ action: 'write', target: 'n2', args: { key: 'mugs', value: '3' } }, 'user');
    made.advance(1_200 * ms);
    assert.deepEqual(
      pictureOf(made, { settings: { cargo: 'item=mug' } }).solids.map(({ text }) => text),
      ['mugs=3'],
    );
  });

  it('keeps nodes on the plate without overlap, for one to seven replicas in both layouts', () => {
    for (const tall of [false, true]) {
      for (let replicas = 1; replicas <= 7; replicas += 1) {
        const { places, plate, scale } = triangleLayout(moment(run({ replicas }, 10), { tall }));
        const all = [...places.values()];
        for (const [at, a] of all.entries()) {
          assert.ok(Math.abs(a.x) < plate.width / 2 && Math.abs(a.z) < plate.depth / 2);
          for (const b of all.slice(at + 1))
            assert.ok(Math.hypot(a.x - b.x, a.z - b.z) > 1.1 * scale, `${replicas} ${tall}`);
        }
      }
    }
  });

  it('stands each client on the same side as its replica, whichever replica is cut off', () => {
    for (const target of ['n1', 'n2', 'n3'])
      for (const settings of [{ picture: 'whole' }, { hide: 'triangle' }, { picture: 'partition' }]) {
        const made = run({}, 100);
        made.act({ action: 'cut', target }, 'user');
        const xs = new Map(pictureOf(made, { settings }).nodes.map(({ id, x }) => [id, x]));
        for (const { id, anchor } of made.state.clients)
          assert.equal(xs.get(id)! < 0, xs.get(anchor)! < 0, `${id} without ${target}, ${JSON.stringify(settings)}`);
      }
  });

  it('explains which nodes return errors and why, and what healing discarded', () => {
    const said = (made: Run): string => wholeOf(sentence(moment(made)));
    assert.match(said(run({}, 1_000)), /n1 returns errors.*reaches 1 of 3 replicas, but needs 2/);
    assert.match(said(run({ replicas: 5, partition: 'n1,n2|n3,n4,n5' }, 1_000)), /n1 and n2 return errors/);
    assert.match(said(run({ choose: 'ap' }, 1_550)), /every running node answers/);
    assert.match(said(run({}, 2_600, 'ca-surprise')), /discarded/);
  });

  it('fills the cards, table and inspector', () => {
    const made = run({}, 1_500);
    const at = moment(made);
    assert.equal(table(at).rows.length, 3);
    assert.ok(cards(at).some((card) => card.kind === 'bars' && card.rows.length === 3));
    for (const id of ['n1', 'c1', 'corner-c', 'corner-a', 'corner-p'])
      assert.ok((inspect(at, 'node', id)?.fields.length ?? 0) > 0, id);
    for (const id of made.state.network.inFlight.keys())
      assert.ok((inspect(at, 'message', id)?.fields.length ?? 0) >= 3, id);
    assert.deepEqual(inspect(at, 'link', 'n1-n2')?.actions, ['heal']);
    assert.equal(inspect(at, 'node', 'n9'), null);
  });
});
