/** What an ending shows without its caption. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { drawStrip } from '../../../src/document/source/figure-strip.ts';
import { Sheet } from '../../../src/elements/sequence/sheet.ts';
import { BadAttribute } from '../../../src/story/checks/bad-attribute.ts';
import { namedFigure } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import type { Shape } from '../../../src/story/plot/shapes.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { assertClearCharts } from './chart-endings.ts';
import { sequenceDefects, sheetAtEnd } from './sequence-defects.ts';
import { figureNames, open, positionsOf, sharedFigure, tagOf } from './support.ts';

/** Of a strip on a screen of 360 px. */
const stripWidth = 296;

/** Leaves out what a glance would miss: messages in flight, small movements, and text that is only spoken. */
async function pictureAtEnd({ concept, story, settings, span }: Diagram): Promise<string> {
  const run = startRun(story);
  run.seek(span!.endMs);
  const moment = momentOf(story, run, { settings, tall: true });
  await concept.growth?.load(moment);
  return JSON.stringify(pictureOf(concept, moment), (key, value) =>
    ['packets', 'spoken', 'id'].includes(key) ? undefined : typeof value === 'number' ? Math.round(value * 4) : value,
  );
}

const wordsIn = ({ content }: Shape): string[] => (typeof content === 'string' ? [content] : content.flatMap(wordsIn));

/** The second width is that of a screen of 390 px. */
async function checkedSequence(diagram: Diagram) {
  const sheet = await sheetAtEnd(diagram, stripWidth);
  const { replay, options } = sheet;
  const wider = Sheet.of(replay, { ...options, room: { ...options.room, width: stripWidth + 30 } });
  assert.deepEqual([sequenceDefects(sheet), sequenceDefects(wider)], [[], []]);
  return { drawing: sheet.draw(options.nowUs) };
}

async function stripWords(diagram: Diagram): Promise<string[]> {
  const isSequence = namedFigure(diagram)!.strip!.slug === 'sequence';
  const poster = await (isSequence ? checkedSequence(diagram) : drawStrip(diagram, stripWidth, diagram.span!.endMs));
  if (poster instanceof BadAttribute) throw poster;
  assert.equal(poster!.drawing.height, namedFigure(diagram)!.strip!.height, 'the height that the loader reserves');
  return poster!.drawing.shapes.flatMap(wordsIn);
}

const named = await Promise.all(slugs.map(async (slug) => [slug, await figureNames(slug)] as const));

describe('the endings', () => {
  for (const [slug, names] of named)
    for (const name of names)
      it(`of ${slug} ${name} differ in the picture, and have a legible strip`, async () => {
        const [first, second] = await positionsOf(await sharedFigure(slug, name));
        assert.ok((await pictureAtEnd(first)) !== (await pictureAtEnd(second)), 'they have the same picture');
        if (!namedFigure(first)!.strip) return;
        await assertClearCharts([first, second]);
        const words = [...(await stripWords(first)), ...(await stripWords(second))];
        assert.deepEqual(
          words.filter((word) => word.includes('…')),
          [],
        );
      });
});

describe('the chart in the still of a system figure', () => {
  it('keeps what came before a later time', async () => {
    const [late, usual] = [
      await open(tagOf('system', 'load-shedding', 'time="7s"')),
      await sharedFigure('system', 'load-shedding'),
    ];
    assert.deepEqual(await stripWords(late), await stripWords(usual));
  });

  it('ends with the story', async () => {
    const diagram = await sharedFigure('system', 'load-shedding');
    const ticks = (await stripWords(diagram)).filter((word) => /^\d+\ss$/.test(word)).map(parseFloat);
    assert.ok(ticks.length > 0 && ticks.every((seconds) => seconds * 1000 <= diagram.span!.endMs), ticks.join());
  });
});

describe('the sequence diagram of a two-phase-commit figure', () => {
  async function run(words: readonly string[], attributes = '', children = '') {
    const machine = new FakeMachine({ 'a.html': tagOf('two-phase-commit', 'atomic-commit', attributes, children) });
    assert.equal(await runCommand([...words, 'a.html'], machine), 0);
    return machine;
  }
  const hasSequence = (svg: string): boolean => svg.includes('>prepare<');

  it('is in its still and its image', async () => {
    assert.ok(hasSequence(decodeURIComponent((await run(['poster'])).text('a.html'))));
    assert.ok(hasSequence((await run(['image', '--out', 'a.svg'])).text('a.svg')));
  });

  it('is left out if the author hides or replaces it', async () => {
    const image = ['image', '--out', 'a.svg'];
    assert.ok(!hasSequence((await run(image, 'hide="strip"')).text('a.svg')));
    assert.ok(!hasSequence((await run(image, '', '<ds-chart></ds-chart>')).text('a.svg')));
  });
});
