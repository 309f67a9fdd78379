/** What a chart or sequence diagram shows inside a figure, on a phone. */
import { enclosingOf } from '../../../src/document/source/figure-strip.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { drawPoster } from '../../../src/elements/chart/chart.poster.ts';
import { summaryOf } from '../../../src/elements/sequence/descriptions.ts';
import { readSheet } from '../../../src/elements/sequence/sequence.poster.ts';
import { Sheet } from '../../../src/elements/sequence/sheet.ts';
import { overlaps } from '../../../src/scene/layout/boxes.ts';
import { textWidth } from '../../../src/scene/layout/widths.ts';
import { fetchWords } from '../../../src/story/text/languages.ts';
import type { Shape } from '../../../src/story/plot/shapes.ts';
import { assert } from '../../assert.ts';
import { sequenceDefects, sheetAtEnd, textsOf } from './sequence-defects.ts';
import { open, positionsOf, sharedFigure, tagOf } from './support.ts';

const textOf = ({ content }: Shape): string => (typeof content === 'string' ? content : content.map(textOf).join(''));
const textsIn = (shapes: Shape['content']): string[] =>
  typeof shapes === 'string'
    ? []
    : shapes.flatMap((each) => (each.tag === 'text' ? textOf(each) : textsIn(each.content)));

function requestFor(diagram: Diagram, attributes = {}) {
  const [{ story }, figure] = [diagram, enclosingOf(diagram)!];
  const written = new Map<string, string>(Object.entries(attributes));
  return { stories: [story], attributes: written, width: 312, nowMs: figure.endMs, text: story.text, figure };
}

const sheetOf = (diagram: Diagram, attributes = {}): Promise<Sheet> => readSheet(requestFor(diagram, attributes));
const wordsOf = (sheet: Sheet, nowUs = sheet.options.nowUs): string[] => textsIn(sheet.draw(nowUs).shapes);

describe('a sequence diagram in a figure', () => {
  for (const [slug, name] of [
    ['two-phase-commit', 'atomic-commit'],
    ['network-partition', 'fencing-token'],
    ['raft-cluster', 'deposed-leader'],
    ['abd', 'linearizability'],
  ] as const)
    it(`spans the story of ${name} at one height, with whole names and clear labels`, async () => {
      for (const language of ['en', 'de', 'es', 'zh-Hans']) {
        await fetchWords(language, 'sequence');
        for (const diagram of await positionsOf(await open(tagOf(slug, name, `lang="${language}"`)))) {
          const sheet = await sheetOf(diagram);
          const { excerpt, frame, labels, overview } = sheet;
          const { openMs, endMs } = diagram.span!;
          assert.closeTo(excerpt.fromUs, openMs * 1000, 1);
          assert.closeTo(excerpt.untilUs, endMs * 1000, 1);
          assert.deepEqual([frame.room.height, overview, excerpt.omitted], [176, undefined, 0]);
          for (const line of frame.names.flat()) assert.ok(wordsOf(sheet).includes(line), line);
          for (const [at, { box, text }] of labels.entries()) {
            assert.ok(box.top >= 0 && box.bottom <= frame.axis - 11, `${text} is above the thumb`);
            assert.ok(!labels.slice(at + 1).some((other) => overlaps(box, other.box)), `${text} is clear`);
          }
        }
      }
    });

  it('leaves out routine messages but the first lost one, and says so', async () => {
    const diagram = await open(tagOf('network-partition', 'failure-detection'));
    const [some, all] = [await sheetOf(diagram), await sheetOf(diagram, { routine: '' })];
    const beats = ({ excerpt }: Sheet) => excerpt.messages.filter(({ from, to }) => from === 'n1' && to === 'n2');
    assert.deepEqual(
      beats(some).map(({ id }) => id),
      [beats(all).find(({ loss }) => loss)!.id],
    );
    assert.ok(beats(all).length > 5);
    assert.ok(wordsOf(some).includes('Excerpt') && !wordsOf(all).includes('Excerpt'));
    assert.match(summaryOf(some), /Routine messages are not shown\./);
  });

  it('names a fault once it has happened, also if it began before the window', async () => {
    const diagram = await open(tagOf('network-partition', 'fencing-token'));
    const sheet = await sheetOf(diagram);
    assert.match(wordsOf(sheet).join(), /freezes/);
    assert.ok(!wordsOf(sheet, sheet.excerpt.fromUs).join().includes('freezes'));
    assert.match(wordsOf(await sheetOf(diagram, { from: '2s' })).join(), /is frozen/);
  });

  it('keeps the playhead in view after the ending', async () => {
    const { replay, options, excerpt } = await sheetOf(await open(tagOf('raft-cluster', 'heartbeats')));
    replay.record(0, 8 * excerpt.untilUs);
    for (const nowUs of [excerpt.untilUs + 1, 2 * excerpt.untilUs, 5 * excerpt.untilUs]) {
      const later = new Sheet(replay, { ...options, nowUs }).excerpt;
      for (const { fromUs, untilUs } of [later, later.valid]) assert.ok(fromUs <= nowUs && nowUs <= untilUs);
      assert.equal(later.untilUs - later.fromUs, excerpt.untilUs - excerpt.fromUs);
    }
  });
});

describe('the messages that an author chooses for a figure', () => {
  const chosen = async (types: string) => sheetOf(await sharedFigure('two-phase-commit', 'atomic-commit'), { types });

  it('are the only ones drawn, and the strip says so', async () => {
    const sheet = await chosen('p1:yes, commit abort');
    assert.equal(
      sheet.excerpt.messages.map(({ from, style }) => `${from} ${style.label}`).join(),
      'p1 yes,c1 commit,c1 commit',
    );
    assert.ok(wordsOf(sheet).some((text) => text.startsWith('Excerpt')));
    assert.match(summaryOf(sheet), /Some messages are not shown\./);
  });

  it('must have a known type and sender', async () => {
    await assert.rejects(chosen('?'), /types: "\?" matches no message. Choose a type from: prepare, yes, commit, ack/);
    await assert.rejects(chosen('p9:yes'), /"p9:yes".*sender from: c1, p1, p2/);
    for (const word of ['title', 'crashes', 'heartbeat']) await assert.rejects(chosen(word), /matches no message/);
  });
});

describe('the check of a sequence strip', () => {
  const strip = async (slug: string, name: string, edits = {}) =>
    sheetAtEnd(await sharedFigure(slug, name), 326, edits);

  for (const [text, target, down, defect] of [
    ['write, token 2', 'write, token 1', 0, 'is not nearest to its arrow'],
    ['resumes', 'lease expires', 0, 'is not nearest to its dot'],
    ['resumes', 'rejects 1', 0, 'is not nearest to its lifeline'],
    ['write, token 1', 'lease', 0, 'has a line through it'],
    ['resumes', 'rejects 1', 16, 'touches another label'],
  ] as const)
    it(`finds a label that ${defect}`, async () => {
      const sheet = await strip('network-partition', 'fencing-token');
      const { box } = sheet.labels.find((label) => label.text === target)!;
      const moved = sheet.labels.map((label) =>
        label.text === text ? { ...label, box: { ...box, top: box.top + down, bottom: box.bottom + down } } : label,
      );
      assert.ok(sequenceDefects(sheet, moved).includes(`"${text}" ${defect}`));
    });

  it('finds a bar, wedge, cross, event or message without its name, and an axis without times', async () => {
    const sheet = await strip('raft-cluster', 'deposed-leader');
    const without = (pattern: string) =>
      sequenceDefects(
        sheet,
        sheet.labels,
        textsOf(sheet).filter(({ content }) => !String(content).match(pattern)),
      );
    for (const name of ['leads term 2', 'election timer', 'lost', 'partition', 'steps down', 'Tokyo'])
      assert.deepEqual(without(name), [`"${name}" is missing`]);
    assert.deepEqual(without('^1'), ['the axis needs two times in one row']);
  });

  it('finds too many messages', async () => {
    const sheet = await strip('raft-cluster', 'tied-votes', { types: '' });
    assert.ok(sequenceDefects(sheet).includes('there are more than twelve messages'));
  });
});

describe('the thumb of a strip', () => {
  const visible = (shapes: Shape['content']): Shape[] =>
    typeof shapes === 'string'
      ? []
      : shapes.flatMap((each) => (each.attributes['visibility'] ? [] : [each, ...visible(each.content)]));

  /** The times on the axis or under it, each with its horizontal distance from the thumb. */
  function timesOf(shapes: readonly Shape[]): { text: string; gap: number }[] {
    const all = visible(shapes);
    const [pill, own] = visible(all.find(({ attributes }) => attributes['class'] === 'thumb')!.content);
    const [left, top, width] = ['x', 'y', 'width'].map((name) => Number(pill!.attributes[name]));
    return all
      .filter((each) => each !== own && each.tag === 'text' && Number(each.attributes['y']) > top! + 12)
      .map((each) => ({ text: textOf(each), distance: Math.abs(Number(each.attributes['x']) - left! - width! / 2) }))
      .filter(({ text }) => /^\d/.test(text))
      .map(({ text, distance }) => ({ text, gap: distance - (width! + textWidth(text, 12)) / 2 }));
  }

  for (const width of [312, 672]) {
    it(`is clear of the times of a sequence diagram, at ${width} px`, async () => {
      for (const [slug, name] of [
        ['checkout', 'outbox'],
        ['network-partition', 'lease'],
      ] as const) {
        const sheet = await readSheet({ ...requestFor(await sharedFigure(slug, name)), width });
        const times = timesOf(sheet.draw(sheet.options.nowUs).shapes);
        assert.ok(times.length >= 2 && times.every(({ gap }) => gap >= 5), JSON.stringify(times));
      }
    });

    it(`is clear of the times of a chart, whose last one keeps the unit, at ${width} px`, async () => {
      const { drawing } = await drawPoster({ ...requestFor(await sharedFigure('system', 'lost-zone')), width });
      const times = timesOf(drawing.shapes);
      assert.ok(times.length >= 2 && times.every(({ gap }) => gap >= 5), JSON.stringify(times));
      assert.match(times.at(-1)!.text, /s$/);
    });
  }
});

describe('a chart in a figure', () => {
  it('begins with the story, and names its line as the readout does', async () => {
    const diagram = await open(tagOf('system', 'retry-storm', 'readout="offered: Demand" until="9s"'));
    const { drawing } = await drawPoster(requestFor(diagram, { name: 'offered' }));
    const words = textsIn(drawing.shapes);
    assert.equal(drawing.height, 148);
    assert.match(words.join(), /\d\/s,Demand/);
    assert.ok(words.includes('5') && !words.includes('4'), words.join());
  });

  it('marks faults, but not the settings that the story changes', async () => {
    const diagram = await open(tagOf('load-balancer', 'health-checks'));
    const words = textsIn((await drawPoster(requestFor(diagram, { name: 'errors' }))).drawing.shapes).join();
    assert.ok(words.includes('Backend 2 down') && !words.includes('→'), words);
  });

  it('names a fault’s zone as the picture does', async () => {
    const diagram = await open(tagOf('system', 'lost-zone', 'names="a=North" until="9s"'));
    assert.ok(textsIn((await drawPoster(requestFor(diagram))).drawing.shapes).includes('North down'));
  });
});
