/** The sequence diagram of a script with state. */
import { assert } from '../../../test/assert.ts';
import { delaysAt } from '../../models/script/holdings.ts';
import { pathOf } from '../../models/script/path.ts';
import type { Picks } from '../../models/script/path.ts';
import { momentOf } from '../../story/moment.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import { readSettings, specsOf } from '../../story/settings/specs.ts';
import { startWithIds } from '../../story/story.ts';
import { nodeNames } from '../../story/text/node-names.ts';
import { addDefaults, translator } from '../../story/text/strings.ts';
import type { Chip } from './drawing/sheet-chips.ts';
import { planSheet } from './drawing/sheet-layout.ts';
import { arrowPoints, delaysByRow } from './drawing/sheet-arrows.ts';
import { concept } from './script.concept.ts';
import { sheet } from './script.sequence.ts';

addDefaults('en', concept.strings);

function at(lines: readonly string[], timeMs = 0) {
  const [specs, text] = [specsOf(concept), translator('en')];
  const source = ['sequenceDiagram', '%% ds state', ...lines].join('\n');
  const { values: settings } = readSettings(specs, (name) => (name === 'source' ? source : undefined));
  const recipe = { settings, seed: '1', scenario: 'default', actions: [] };
  const story = { concept, specs, text, nameOf: nodeNames(concept, text, ''), recipe };
  const run = startWithIds(story);
  run.seek(timeMs);
  return momentOf(story, run);
}

const said = ({ pieces }: Chip): string => pieces.flatMap(({ text }) => text.lines).join(' ');
const flat = (shapes: readonly Shape[]): Shape[] =>
  shapes.flatMap((each) => (typeof each.content === 'string' ? each : [each, ...flat(each.content)]));
const textsIn = (shapes: readonly Shape[]): string[] =>
  flat(shapes).flatMap(({ content }) => (typeof content === 'string' ? content : []));

const race = [
  'Note over A: role = primary<br>price = 10',
  'Note over B: price = 10',
  'A->>B: Set',
  'Note over B: price = 11<br>price = 12',
  'Note over A: Too late<br>price = 10 (stale)',
  'opt',
  'Note over A,B: network = cut',
  'end',
];

describe('the sequence diagram of a script with state', () => {
  it('has the opening state first, and each change in the row that causes it', () => {
    const { bands } = planSheet(at(race), 358);
    assert.deepEqual(
      bands.map(({ texts, chips }) => [...texts.flatMap(({ lines }) => lines), ...chips.map(said)].join('|')),
      [
        'primary|price = 10|price = 10',
        'Set|price = 12',
        'Too late|price = 10 (stale)',
        'Optional',
        'network = cut',
        '',
      ],
    );
  });

  it('ends a destroyed lifeline on each branch', () => {
    const branch = ['A->>B: Stop', 'A->>A: Go on'];
    const { shapes } = sheet(at(['destroy B', 'alt', ...branch, 'else', ...branch, 'end']), 600).drawWhole();
    const lifelines = flat(shapes).filter(({ attributes }) => attributes['d'] && attributes['opacity'] === 0.6);
    const counts = lifelines.map(({ attributes }) => new Set(String(attributes['d']).match(/M[\d.]+/g)).size);
    assert.deepEqual(counts, [2, 2, 1, 2, 2, 1, 1]);
  });

  it('gives equal values equal colours, also in lists, and a mood its own', () => {
    const lists = ['Note over A: log = [4, 6]', 'Note over B: log = [4, 5 (wrong)]'];
    const [opening, set, late] = planSheet(at([...lists, ...race]), 358).bands.map(({ chips }) => chips);
    const [one, other] = opening!.map(({ pieces }) => pieces.flatMap(({ tone }) => tone ?? []));
    assert.deepEqual([one![0] === other![0], one![0] === one![1], other![1]], [true, false, 'fail']);
    const prices = [opening![3]!, opening![4]!, set![0]!, late![0]!].map(({ tone }) => tone);
    assert.deepEqual([prices[0] === prices[1], prices[1] === prices[2], prices[3]], [true, false, 'fail']);
  });

  it('keeps the part that tells two shortened names apart', () => {
    const names = ['Notification', 'Subscription', 'Authorization'].flatMap((first) =>
      ['Service', 'Queue', 'Worker 1', 'Worker 2'].map((second) => `participant ${first} ${second}`),
    );
    const shown = planSheet(at(names.slice(0, 11)), 358).names.map(({ lines }) => lines.join(''));
    assert.deepEqual(shown.slice(0, 4), ['Noti…Service', 'Noti…Queue', 'Noti…1', 'Noti…2']);
    assert.equal(new Set(shown).size, 11);
  });

  it('shows (!) only as a colour, and keeps the mark in spoken text', () => {
    const moment = at(['Note over A: got = 502 (!)<br>log = [4 (!)] (!)', 'A->>B: go']);
    const [got, log] = planSheet(moment, 600).bands[0]!.chips as [Chip, Chip];
    assert.deepEqual([said(got), said(log)], ['got = 502', 'log = 4']);
    assert.deepEqual([got.tone, log.tone, log.pieces[1]!.tone], ['fail', 'fail', 'fail']);
    assert.match(concept.sentence(moment).rest, /502 \(!\)/);
  });

  it('keeps the branches of an open question in a strip, and then only the one that plays', () => {
    const lines = ['alt a', 'A->>B: 1', 'else b', 'loop', 'A->>B: 2', 'end', 'end', 'break c', 'A->>B: 3', 'end'];
    const shown = (timeMs: number, picks: Picks): string => {
      const start = at([...lines, 'A->>B: 4'], timeMs);
      const moment = { ...start, state: { ...start.state, picks, path: pathOf(start.state.script, picks) } };
      return textsIn(sheet(moment, 600).draw(moment, 900, false, true).shapes)
        .slice(2)
        .join('|');
    };
    assert.equal(shown(1000, {}), 'Case: a|1|Case: b|Repeats|2|Stops early: c|3|4');
    assert.equal(shown(4000, {}), 'Case: a|1|Skipped: c|4');
    assert.equal(shown(1000, { 0: 2, 7: 7 }), 'Case: b|Repeats|2|Stops early: c|3');
  });

  it('keeps chips whole, apart and inside, and names the holder of one that touches another lifeline', () => {
    const values = [
      'x = 1',
      `the longest possible = ${'W'.repeat(20)} (pending for a while)`,
      `log = [${Array.from({ length: 40 }, (_, item) => `item${item}`).join(', ')}] (stale)`,
    ];
    const letters = (text: string): string => text.replace(/[\s[\],]/g, '');
    for (const width of [288, 326, 900])
      for (const count of [1, 2, 4, 8, 24]) {
        const notes = Array.from({ length: count }, (_, each) => `Note over P${each}: ${values.join('<br>')}`);
        const { bands, lanes } = planSheet(at([...notes, 'P0->>P0: go']), width);
        const { chips, height } = bands[0]!;
        assert.equal(chips.length, 3 * count);
        chips.forEach((chip, index) => {
          const [owner, right, bottom] = [Math.floor(index / 3), chip.x + chip.width, chip.y + chip.height];
          const [where, name] = [`${said(chip)} of ${count} at ${width} px`, `P${owner}:`];
          assert.equal(letters(said(chip).replace(name, '')), letters(values[index % 3]!));
          assert.ok(chip.x >= 0 && right <= width && bottom <= height, where);
          const touched = lanes.flatMap((x, lane) => (chip.x <= x && x <= right ? lane : []));
          assert.ok(said(chip).startsWith(name) || touched.join() === String(owner), where);
          for (const { x, y, width: wide, height: high } of chips.slice(0, index))
            assert.ok(x >= right || x + wide <= chip.x || y + high <= chip.y, where);
        });
      }
  });

  it('gives no change away before its message arrives, if the future is hidden', () => {
    const values = (timeMs: number): string => {
      const moment = at(race, timeMs);
      return textsIn(layout.draw(moment, layout.height, true).shapes)
        .flatMap((text) => /^price = (.*)/.exec(text)?.[1] ?? [])
        .join();
    };
    const layout = sheet(at(race), 600);
    assert.deepEqual([0, 1200, 1600, 2000].map(values), ['10,10', '10,10', '10,10,12', '10,10,12,10 (stale)']);
    assert.ok(textsIn(layout.drawWhole().shapes).includes('network = cut'));
  });

  it('leads from a tap to the moment at which the row has set its state', () => {
    const moment = at(race);
    const layout = sheet(moment, 358);
    const { timeAt } = layout.draw(moment, layout.height, false);
    const times = Array.from({ length: layout.height }, (_, y) => timeAt(y));
    assert.deepEqual([...new Set(times)], [undefined, 0, 1600, 2600, 3600, 4600]);
  });

  it('draws no chip below a strip that is too low for them all', () => {
    const moment = at([`Note over A: ${[...'abcdefgh'].map((name) => `${name} = 1`).join('<br>')}`, 'A->>B: go']);
    const shown = (height: number): number =>
      textsIn(sheet(moment, 358).draw(moment, height, false).shapes).filter((text) => text.includes('=')).length;
    assert.deepEqual([shown(sheet(moment, 358).stripHeight), shown(100)], [8, 3]);
  });

  it('stops a lost message short with a cross, and lets a delayed one go on from where it stopped', () => {
    const moment = at(['A->>B: one (lost)', 'A->>B: two (delayed)', 'B->>A: three', 'A->>B: two']);
    const [{ script }, plan] = [moment.state, planSheet(moment, 358)];
    const arrows = delaysByRow(script, {}).map(({ resumed }, row) => arrowPoints(script, plan, row, resumed, 0));
    const [lost, delayed, , arriving] = arrows.map((points) => points.map(({ x }) => x) as [number, number]);
    const to = plan.lanes[1]!;
    assert.deepEqual([lost![1] < to - 20, delayed![1] < to - 20], [true, true]);
    assert.deepEqual(arriving, [delayed![1], to - 3]);
    const shapes = flat(sheet(moment, 358).drawWhole().shapes);
    const count = (tag: string, token: string): number =>
      shapes.filter((each) => each.tag === tag && each.attributes['stroke'] === `var(--_${token})`).length;
    assert.deepEqual([count('path', 'fail'), count('circle', 'warn'), count('path', 'warn')], [1, 2, 3]);
    assert.deepEqual(textsIn(sheet(moment, 358).drawWhole().shapes).slice(2, 4), ['one (lost)', 'two (delayed)']);
  });

  it('shows the same messages waiting as the run has, on every branch', () => {
    const { script } = at([
      'A->>B: x (delayed)',
      'alt',
      'A->>B: x',
      'A->>B: y (delayed)',
      'else',
      'A->>B: y',
      'end',
      'break',
      'A->>B: x',
      'end',
      'A->>B: x',
      'A->>B: y',
    ]).state;
    for (const picks of [{}, { 1: 4 }, { 1: 4, 7: 7 }] as Picks[]) {
      const [path, delays] = [pathOf(script, picks), delaysByRow(script, picks)];
      path.forEach((row, step) => assert.deepEqual(delays[row], delaysAt(script, path, step + 1)));
    }
    assert.deepEqual(delaysByRow(script, {})[5], { waiting: [0], resumed: undefined });
  });
});
