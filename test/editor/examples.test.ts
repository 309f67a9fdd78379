/** Every "Edit this figure" link opens a text that passes the check, and plays as its original does. */
import { answersOf } from '../../src/document/check/answers/steps.ts';
import { checkPage } from '../../src/document/check/page.ts';
import { importProtocols } from '../../src/cli/imports.ts';
import type { Diagram, Plays } from '../../src/document/source/diagram.ts';
import { SourceElement } from '../../src/document/source/elements.ts';
import { builtInFigures, fullName } from '../../src/document/source/figure-source.ts';
import { findFigures } from '../../src/document/source/figures.ts';
import { readPage } from '../../src/document/source/page.ts';
import { FakeMachine } from '../../src/cli/testing.ts';
import { examplePages, passageIn } from '../../src/editor/examples/example.ts';
import { asFile } from '../../src/editor/post/file.ts';
import { readPost } from '../../src/editor/post/post.ts';
import { protocolScripts } from '../../src/editor/protocols.ts';
import { parseList } from '../../src/models/kernel/grammar.ts';
import { positionsOf } from '../../src/story/answers/positions.ts';
import { measuredOf } from '../../src/story/challenge/proof.ts';
import { playedSpan } from '../../src/story/figure/span.ts';
import { answerText } from '../../src/story/markup/parse-step.ts';
import { runInSlices } from '../../src/story/run/slices.ts';
import { startWithIds } from '../../src/story/story.ts';
import { assert } from '../assert.ts';
import { isDeep } from '../options.ts';
import { sample } from '../sample.ts';
import { all, nameOfQuiz, names, namesIn, sources, textOf, tool, trees } from './offered.ts';

const { protocolFiles } = (await tool('build/entries.mjs')) as { protocolFiles: string[] };
const { readStories } = (await tool('gallery/stories.mjs')) as { readStories(): { example: string; markup: string }[] };
await importProtocols(
  protocolFiles.map((file) => `src/${file}`),
  new FakeMachine({}),
);

const read = (source: string, plays: Plays, path = 'post.html') =>
  readPage(path, new FakeMachine({ [path]: source }), { plays });
const diagramsOf = async (html: string, plays: Plays = new Map()): Promise<Diagram[]> => [
  ...(await read(html, plays)).diagrams.values(),
];
const originals = new Map<string, Diagram[]>();
for (const [group, path] of examplePages) originals.set(group, await diagramsOf(sources.get(path)!));

/** The diagrams that a reader sees beside the link. A guide step's diagram has only that step. */
async function originalsOf(name: string, plays: Plays): Promise<Diagram[] | null> {
  const [group, id] = name.split('/') as [string, string];
  if (group === 'docs') {
    const path = `docs/${id}.html`;
    const live = all(path, '.live').find((each) => namesIn(each.parentElement!).includes(name))?.place.location;
    return live ? diagramsOf(sources.get(path)!.slice(live.startOffset, live.endOffset), plays) : null;
  }
  // gallery-scripts.test.ts compares these texts with their files.
  if (group === 'script') return null;
  const diagrams = originals.get(group === 'quiz' ? 'runs' : group);
  if (!diagrams) return diagramsOf(`<ds-${group}${id === 'intro' ? '' : ` scenario="${id}"`}></ds-${group}>`, plays);
  const passage = passageIn(diagrams[0]!.figure.element.getRootNode(), id)!;
  return diagrams.flatMap((diagram) => {
    const { figure, plan, steps } = diagram;
    const at = figure.steps.findIndex(({ element }) => element === passage);
    if (at < 0) return passage.querySelectorAll('*').includes(figure.element) ? diagram : [];
    return {
      ...diagram,
      steps: [steps[at]!],
      figure: { ...figure, steps: [figure.steps[at]!] },
      plan: { ...plan, steps: [plan.steps[at]!] },
    };
  });
}

/** A copy has no list of sources, so it leaves out the number that ends an answer. */
function withoutSource(answer: Parameters<typeof answerText>[0]): string {
  const text = answerText(answer);
  return answer.querySelector('.ref') ? text.replace(/\d+$/, '') : text;
}

async function behaviourOf(diagram: Diagram, timeMs: number, isBrief: boolean) {
  const { story, plan, steps } = diagram;
  const run = startWithIds(story);
  await runInSlices(run, isBrief ? Math.min(timeMs, 2000) : timeMs, () => true);
  const played = await Promise.all((isBrief ? [] : await answersOf(diagram)).map((answers) => positionsOf(answers)));
  return {
    readouts: (await measuredOf(story, run)).readouts,
    guarantees: story.recipe.settings['expect'],
    times: plan.steps.map(({ atMs, restMs }) => [atMs, restMs]),
    pictures: steps.map(({ picture, hide }) => [
      picture ?? story.recipe.settings['picture'],
      parseList(String(hide ?? story.recipe.settings['hide'])).value,
    ]),
    answers: played
      .flatMap(({ positions }) => positions)
      .map(({ words, reason, measured }) => [words, reason && withoutSource(reason.element), measured.readouts]),
  };
}

/** Systems take minutes in all. Outside this sample, only their markup and their first seconds are tested. */
const playedInFull = sample([...names], 40, 'examples');

/** The editor opens a built-in figure as its tag, and the tests in acceptance/figures play all of those. */
const figureNames = builtInFigures.filter(({ script }) => !script).map(fullName);
const openedFigures = sample(figureNames, 10, 'figures');
const opened = [...names].filter((name) => !figureNames.includes(name) || openedFigures.includes(name));

describe('"Edit this figure"', () => {
  for (const name of opened)
    it(`opens ${name}`, async () => {
      const { source, path } = asFile(readPost(await textOf(name)));
      // An original with the same markup as its copy need not be settled and rehearsed again.
      const plays: Plays = new Map();
      const page = await read(source, plays, path);
      // A quiz only adds prose to the text of its run, which has a test of its own.
      const isBrief =
        (!isDeep && name.startsWith('quiz/')) ||
        (page.figures.some(({ slug }) => slug === 'system') && !playedInFull.includes(name));
      assert.deepEqual(
        (await checkPage(isBrief ? { ...page, diagrams: new Map() } : page)).problems.map(({ text }) => text),
        [],
      );
      const copies = [...page.diagrams.values()].filter(({ figure }) => !figure.attributes.has('hidden'));
      const shown = await originalsOf(name, plays);
      assert.equal(copies.length, shown?.length ?? 1);
      for (const [at, original] of (shown ?? []).entries()) {
        const copy = copies[at]!;
        const endMs = [
          original.plan.steps[0]?.restMs,
          playedSpan(original)?.endMs,
          original.endMs,
          original.stillMs + 1000,
        ].find(Number.isFinite)!;
        // A run depends only on its recipe, so two equal ones need not be played.
        const timeMs = JSON.stringify(copy.story.recipe) === JSON.stringify(original.story.recipe) ? 0 : endMs;
        assert.deepEqual(await behaviourOf(copy, timeMs, isBrief), await behaviourOf(original, timeMs, isBrief));
      }
    });

  it('is on every card, story and live example', () => {
    const places = [
      ...all('elements.html', '.card'),
      ...['outages.html', 'protocols.html', 'side-by-side.html'].flatMap((path) => all(path, 'section')),
      ...[...trees.keys()].flatMap((path) => all(path, '.live:not(.framed)').map((live) => live.parentElement!)),
    ];
    for (const place of places) assert.equal(namesIn(place).length, 1, place.textContent.slice(0, 200));
  });

  it('opens the tag that a figure’s card shows', async () => {
    const collapsed = (text: string): string => text.replace(/\s+/g, ' ').trim();
    const cards = all('elements.html', '.card[data-scenario]');
    assert.equal(cards.length, figureNames.length);
    for (const card of cards)
      assert.equal(collapsed(await textOf(namesIn(card)[0]!)), collapsed(card.querySelector('code')!.textContent));
  });

  it('opens the diagram that a story’s card shows', async () => {
    const wordsOf = (html: string) => findFigures(html).figures[0]!.element.textContent.replace(/\s/g, '');
    for (const { example, markup } of readStories())
      assert.equal(wordsOf(await textOf(example)), wordsOf(markup), example);
  });

  it('brings the question, choices and explanation of a quiz', async () => {
    const wordsOf = (element: SourceElement): string =>
      element.childNodes
        .map((child) =>
          child instanceof SourceElement ? (child.matches('.ref') ? '' : wordsOf(child)) : child.textContent,
        )
        .join('')
        .replace(/\s/g, '');
    for (const quiz of all('index.html', '.quiz')) {
      const words = readPost(await textOf(nameOfQuiz(quiz)))
        .root.querySelectorAll('p,li,details')
        .map(wordsOf);
      for (const each of quiz.querySelectorAll('legend,label,details').map(wordsOf))
        assert.ok(words.includes(each), each);
    }
  });

  it('keeps the guarantee in a comparison', async () => {
    assert.match(await textOf('side-by-side/copies'), /mode="sync"[^>]* expect="no-lost-write"/);
  });

  it('leaves the rest of the guide behind', async () => {
    for (const name of [...names].filter((each) => each.startsWith('guide/')))
      assert.equal(/class=|href="(?!https:)|<img|<li|data-ds-still/.exec(await textOf(name))?.[0], undefined, name);
    for (const name of all('index.html', '.quiz').map(nameOfQuiz))
      assert.ok(!/<a |<input/.test(await textOf(name)), name);
    // Later steps crash the leader of this scene.
    assert.ok(!(await textOf('guide/raft-2')).includes('crash'));
  });

  it('says so if a name is unknown', async () => {
    for (const name of [
      '',
      'guide/none',
      'guide/ending',
      'quiz/none',
      'guide/a"]',
      'raft-cluster/x',
      'docs/x/y',
      'docs/cookbook/x',
      '../x',
    ])
      assert.match(await textOf(name).catch(String), /^Error: There is no example/);
  });

  it('knows the script of each of the site’s protocols', () => {
    assert.deepEqual(
      [...protocolScripts.keys()].sort(),
      [...new Set([...examplePages.values()].flatMap((path) => all(path, '*').map(({ localName }) => localName)))]
        .filter((tag) => /^(?!ds-).+-/.test(tag))
        .sort(),
    );
  });
});
