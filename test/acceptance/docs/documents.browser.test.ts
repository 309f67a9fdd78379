/** Runs the docs' examples that need a page. documents.test.ts checks the others, and tools/check/docs.mjs the links. */
import type { DsTimeline } from '../../../src/elements/timeline/ds-timeline.ts';
import { parseCommands, viewCommands } from '../../../src/story/markup/commands.ts';
import { playedSlugs } from '../../../src/story/markup/tags.ts';
import { watch } from '../../../src/loader/loader.ts';
import { assert } from '../../assert.ts';
import { withoutDelays } from '../../timers.ts';
import { needsBrowser, runnableExamplesIn, tagsIn } from './docs-examples.ts';
import { docsPages } from './docs-site.ts';
import { clear, forgetWarnings, frames, inside, messagesOf, put, until } from '../support.ts';
import type { Figure } from '../support.ts';

const selector = playedSlugs.map((slug) => `ds-${slug}`).join();
/** Seconds of playback after which an endless example is checked. */
const viewed = 12;

const addressOf = (file: string): URL => new URL(`../../../docs/${file}`, import.meta.url);

async function textOf(address: URL): Promise<string> {
  const answer = await fetch(address);
  assert.ok(answer.ok, `${address.pathname}: ${answer.status}`);
  return answer.text();
}

const examplesOf = async (file: string) => runnableExamplesIn(await textOf(addressOf(file)));

const figuresIn = (box: ParentNode): readonly Figure[] => [...box.querySelectorAll<Figure>(selector)];

/** Adds the markup to the page and pauses its diagrams, so that the test controls the time. */
async function mount(markup: string): Promise<HTMLElement> {
  const box = put(markup);
  const standIns = box.querySelectorAll('[data-ds]:not([data-ds="at"], [data-ds="note"])').length;
  await until(
    () => figuresIn(box).length >= standIns && figuresIn(box).every((figure) => figure.matches(':defined')),
    'elements',
  );
  for (const figure of figuresIn(box)) {
    figure.scrollIntoView();
    await figure.ready;
    figure.pause();
  }
  return box;
}

const leaderOf = (box: ParentNode, figure: Figure): Figure =>
  figure.sync === '' ? figure : (box.querySelector<Figure>(`#${figure.sync}`) ?? figure);

async function toEnd(box: ParentNode): Promise<void> {
  const leaders = figuresIn(box).filter((figure) => figure.sync === '');
  for (const figure of leaders)
    await figure.seek(Number.isFinite(figure.duration) ? figure.duration : figure.pace * viewed);
  for (const figure of figuresIn(box)) {
    const leader = leaderOf(box, figure);
    await until(
      () => figure.currentTime === leader.currentTime && figure.currentTime > 0,
      `${figure.localName} at its end`,
    );
    await figure.updateComplete;
  }
  await frames();
}

/** The text of the authored notes, with whitespace collapsed and each `<ds-value>` replaced by its value. */
function writtenNotes(figure: Figure): readonly string[] {
  return [...figure.querySelectorAll('ds-note, [data-ds="note"]')].map((note) => {
    let text = note.textContent ?? '';
    for (const value of note.querySelectorAll<HTMLElement & { readonly said?: string | null }>('ds-value'))
      text = text.replace(value.textContent ?? '', value.said ?? value.textContent ?? '');
    return text.replace(/\s+/g, ' ').trim();
  });
}

function assertSound(box: ParentNode): void {
  for (const figure of figuresIn(box)) {
    assert.deepEqual(messagesOf(figure), [], figure.outerHTML.slice(0, 120));
    // A figure lists only the captions for the position of its switch.
    const isLeftOut = (text: string): boolean =>
      figure.autoPace &&
      !figure.notes.some((note) => note.text === text) &&
      [...figure.querySelectorAll('ds-note[when]')].some((note) => note.textContent === text);
    const notes = writtenNotes(figure).filter((text) => !isLeftOut(text));
    const hasOwnStory = figure.getAttribute('scenario') === 'none';
    if (notes.length > 0)
      assert.deepEqual(
        // Any other story lists its own captions too.
        figure.notes.map(({ text }) => text).filter((text) => hasOwnStory || notes.includes(text)),
        notes,
        'every caption, whole and in order',
      );
    for (const { time } of figure.notes) assert.ok(time < figure.duration, 'each is shown before the end');
  }
}

/** Clicks each button in order, 70% into the run, and asserts that its commands are applied. */
async function pressAll(box: HTMLElement): Promise<number> {
  const buttons = [...box.querySelectorAll<HTMLButtonElement>('button[commandfor]')];
  for (const figure of new Set(figuresIn(box).filter(({ sync }) => sync === '')))
    await figure.seek((Number.isFinite(figure.duration) ? figure.duration : figure.pace * viewed) * 0.7);
  for (const button of buttons) {
    const figure = box.querySelector<Figure>(`#${button.getAttribute('commandfor') ?? ''}`);
    assert.ok(figure, `a figure for “${button.textContent}”`);
    const parsed = parseCommands((button.getAttribute('command') ?? '').slice(2));
    assert.ok(parsed.ok, button.outerHTML);
    const wanted = parsed.commands.filter(({ action }) => !viewCommands.includes(action)).map(({ action }) => action);
    const before = figure.snapshot().actions.filter(({ by }) => by !== 'scenario').length;
    button.click();
    await frames();
    const done = figure
      .snapshot()
      .actions.filter(({ by }) => by !== 'scenario')
      .slice(before)
      .map(({ action }) => action);
    // In a step, the pick of a branch becomes a part of the story.
    if (wanted.join() === 'choose' && button.closest('[data-ds-for]'))
      assert.equal(figure.snapshot().actions.at(-1)?.action, 'choose');
    else if (wanted.length > 0) assert.deepEqual(done, wanted, `“${button.textContent}” is obeyed`);
    assert.deepEqual(messagesOf(figure), [], `“${button.textContent}”`);
    figure.seek(figure.currentTime + figure.pace * 0.5);
    await frames();
  }
  return buttons.length;
}

type Read = { readonly [name: string]: unknown };

/** Checks each cookbook story's claims against the final readouts of its diagrams, in document order. */
const outcomes: ReadonlyMap<string, (first: Read, second: Read, figures: readonly Figure[]) => void> = new Map([
  [
    '1.',
    ({ leader, term, splitVotes, writesFailed }) =>
      assert.deepEqual([leader, term, splitVotes, writesFailed], ['n5', 3, 1, 0]),
  ],
  ['2.', ({ leader, splitVotes, elections }) => assert.deepEqual([leader, splitVotes, elections], ['n3', 1, 2])],
  [
    '3.',
    (dual, quorum) =>
      assert.deepEqual(
        [dual['conflicts'], quorum['conflicts'], sidesOf(quorum).map(({ refused }) => refused)],
        [1, 0, [1, 0]],
      ),
  ],
  [
    '4.',
    (cp, ap) => {
      assert.deepEqual([cp['consistent'], ap['consistent'], ap['available']], [true, false, 1]);
      assert.ok(Number(cp['available']) < 1, 'some were not answered');
    },
  ],
  [
    '5.',
    (fast, safe) => {
      assert.deepEqual([fast['lostAfterFailover'], safe['lostAfterFailover']], [1, 0]);
      assert.ok(Number(safe['writeLatencyP50']) > 40 * Number(fast['writeLatencyP50']), 'what safety costs');
    },
  ],
  [
    '6.',
    (storm, budget) => {
      assert.ok(Number(storm['retries']) > 1.5 * Number(budget['retries']));
      assert.ok(
        Number(budget['retriesDenied']) > 0 && Number(budget['failed']) > Number(storm['failed']),
        'what the budget costs',
      );
    },
  ],
  [
    '7.',
    (range, cooperative) =>
      assert.deepEqual(
        [range['duplicates'], cooperative['duplicates'], range['rebalances'], cooperative['rebalances']],
        [1, 0, 2, 3],
      ),
  ],
  [
    '8.',
    (twice, once) =>
      assert.deepEqual([twice['duplicates'], once['duplicates'], twice['losses'], once['losses']], [1, 0, 0, 0]),
  ],
  [
    '9.',
    (modulo, ring) => {
      assert.ok(shareMoved(modulo) > 0.75, `${shareMoved(modulo)} moved`);
      assert.ok(shareMoved(ring) > 0.1 && shareMoved(ring) < 0.3, `${shareMoved(ring)} moved`);
    },
  ],
  [
    '10.',
    ({ maxOverMean, keyShare }) => {
      assert.ok(Number(maxOverMean) < 1.1, 'the circle is even');
      assert.ok(Math.max(...Object.values(keyShare as { readonly [id: string]: number })) > 0.6, 'the work is not');
    },
  ],
  [
    '11.',
    (turns, fewest) => {
      assert.ok(Number(turns['dropped']) > 0);
      assert.equal(fewest['dropped'], 0);
    },
  ],
  [
    '12.',
    ({ alerts, latencyP50, latencyP95 }) => {
      assert.deepEqual(alerts, ['HighLatency']);
      assert.ok(
        Number(latencyP50) < 250 && Number(latencyP95) > 400,
        `${String(latencyP50)} and ${String(latencyP95)} ms`,
      );
    },
  ],
  [
    '13.',
    ({ produced, processed, groups }, _second, [figure]) => {
      const measured = [produced, processed, (groups as readonly { readonly lag: number }[])[0]?.lag];
      assert.deepEqual(measured, [119, 111, 7]);
      const written = [...(figure?.parentElement?.querySelectorAll('[for=behind]') ?? [])];
      assert.deepEqual(
        written.map(({ textContent }) => textContent),
        measured.map(String),
      );
    },
  ],
  [
    '14.',
    (each, shared) => {
      assert.ok(Number(each['success']) < 0.9 && atPart(each, 'waiting', 'postgres') > 900, 'it stays behind');
      assert.ok(shared['success'] === 1 && atPart(shared, 'hitShare', 'redis') > 0.9);
    },
  ],
  [
    '15.',
    ({ success, calls }) => {
      assert.equal(success, 0);
      assert.ok((calls as Numbers)['api>postgres']! > 2000, 'retries alone are too many');
    },
  ],
  [
    '16.',
    (open, limited) => {
      assert.ok(Number(open['success']) < 0.8 && atPart(open, 'waiting', 'shop') > 200, 'the shop waits with it');
      assert.ok(Number(limited['success']) > 0.85 && atPart(limited, 'waiting', 'shop') === 0, 'only payments fail');
    },
  ],
  [
    '17.',
    (two, three) => {
      assert.ok(Number(two['success']) < 0.9);
      assert.deepEqual([three['success'], three['refused']], [1, 0]);
    },
  ],
  [
    '18.',
    (more) => {
      assert.equal(more['success'], 0);
      assert.ok(atPart(more, 'waiting', 'postgres') > 700, 'more than it can answer within a second');
    },
  ],
]);

type Numbers = { readonly [name: string]: number };
const atPart = (readouts: Read, name: string, part: string): number => (readouts[name] as Numbers)[part]!;
const sidesOf = (readouts: Read): readonly { readonly refused: number }[] =>
  readouts['sides'] as readonly { readonly refused: number }[];
const shareMoved = (readouts: Read): number => (readouts['lastMove'] as { readonly share: number }).share;

/** The Markdown file of a page. The page names it too, but the server takes long to deliver them all. */
function sourceOf(page: string): string {
  if (page === 'index') return 'README.md';
  if (page === 'decisions') return 'decisions/README.md';
  if (['elements', 'commands'].includes(page) || page.startsWith('ds-')) return `reference/${page}.md`;
  return `${page.replace(/^decisions-/, 'decisions/')}.md`;
}

for (const file of ['../README.md', ...docsPages.map(sourceOf)]) {
  const examples = (await examplesOf(file)).filter(needsBrowser);
  if (examples.length === 0) continue;

  describe(`docs/${file}`, () => {
    let stop = (): void => {};
    before(() => {
      stop = watch(document);
    });
    after(() => stop());
    afterEach(() => {
      clear();
      forgetWarnings();
    });

    for (const { heading, markup } of examples) {
      it(`${heading} (${tagsIn(markup)}): runs to the end with only the expected messages, and responds to its buttons`, async () => {
        const breaches: string[] = [];
        // Expectations and values are updated only a few times a second.
        const box = await withoutDelays(async () => {
          const box = await mount(markup);
          box.addEventListener('ds-violation', ({ detail }) => breaches.push(`${detail.verdict}: ${detail.message}`));
          await toEnd(box);
          return box;
        });
        await frames();
        assertSound(box);
        for (const list of box.querySelectorAll<DsTimeline>('ds-timeline'))
          await until(() => list.shadowRoot?.querySelector('[part~="row"]') instanceof Element, 'rows of the list');
        assert.deepEqual(breaches, []);
        const figures = figuresIn(box);
        assert.ok(figures.length > 0 || markup.startsWith('<style>'), 'a diagram');
        assert.ok(figures.every((figure) => inside(figure).querySelector('[part~="base"]')));
        if (file === 'cookbook.md' && figures.length > 0) {
          const [first = {}, second = {}] = figures.map(({ readouts }) => readouts as Read);
          const outcome = outcomes.get(heading.split(' ')[0] ?? '');
          assert.ok(outcome, `what ${heading} claims is known here`);
          outcome(first, second, figures);
        }
        if (markup.includes('commandfor')) assert.ok((await pressAll(box)) > 0);
      });
    }
  });
}

describe('the cookbook', () => {
  it('has eighteen stories, each with captions and buttons, and at least eight with expectations', async () => {
    const stories = (await examplesOf('cookbook.md')).filter(({ heading }) => /^\d+\./.test(heading));
    assert.deepEqual(
      stories.map(({ heading }) => heading.split(' ')[0]),
      [...outcomes.keys()],
    );
    for (const { heading, markup } of stories)
      assert.ok(/<ds-note/.test(markup) && (markup.match(/commandfor=/g)?.length ?? 0) >= 2, heading);
    assert.ok(stories.filter(({ markup }) => /expect="/.test(markup)).length >= 8);
  });
});
