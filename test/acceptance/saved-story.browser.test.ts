/** Random tags are saved at random moments in each form, and must come back as they were. */
import '../../src/loader/loader.ts';
import { captionText } from '../../src/story/text/choose-caption.ts';
import { wholeOf } from '../../src/story/text/status.ts';
import { isWritten } from '../../src/story/run/timing.ts';
import { assert } from '../assert.ts';
import { isDeep } from '../options.ts';
import { pairs } from '../sample.ts';
import { kindCount, makeMoves, randomCase } from './saved-story-cases.ts';
import type { Case } from './saved-story-cases.ts';
import { forms, html, link } from './saved-story-forms.ts';
import type { Form } from './saved-story-forms.ts';
import { clear, frames, messagesOf, put, until } from './support.ts';
import type { Figure } from './support.ts';

const cases = await Promise.all(Array.from({ length: isDeep ? 400 : 24 }, (_, number) => randomCase(number)));
/** A second case of a kind only adds something if it has another element. */
const distinct = [...cases.entries()].filter(
  ([number, { slug }]) => isDeep || number < kindCount || cases.findIndex((each) => each.slug === slug) === number,
);
const savings = pairs(distinct, forms, 'saved story');

/** A run without an ending is compared again after this many seconds of playback. */
const laterSeconds = 8;

const errors: string[] = [];
const noteError = (event: Event): void => void errors.push(JSON.stringify((event as CustomEvent).detail));

async function added(markup: string): Promise<Figure> {
  const figure = put(markup).firstElementChild as Figure;
  figure.addEventListener('ds-error', noteError);
  await customElements.whenDefined(figure.localName);
  return figure;
}

async function settled(figure: Figure): Promise<void> {
  await figure.ready;
  const { session, savedRuns } = figure.engine;
  await until(
    async () =>
      (await figure.updateComplete) && !savedRuns.loading && !session.figure.isPreparing && !session.clock.underway,
    'the rehearsal',
  );
}

async function opened(markup: string): Promise<Figure> {
  const figure = await added(markup);
  await settled(figure);
  return figure;
}

/** The diagram at the moment at which it is saved. An early one may not be ready yet. */
async function played({ markup, moves, early, isReopened }: Case): Promise<Figure> {
  const figure = await added(markup);
  if (early) {
    await frames(early.frames);
    if (early.crashes) figure.act('crash', 'random');
    return figure;
  }

  await settled(figure);
  await makeMoves(figure.engine.session, moves, () => settled(figure));
  if (!isReopened) return figure;

  const snapshot = figure.snapshot();
  clear();
  const reopened = await opened(markup);
  assert.ok(await reopened.restore(snapshot), 'the saved run opens');
  await settled(reopened);
  reopened.pause();
  return reopened;
}

/** What a reader finds at a time. */
async function sightAt(figure: Figure, timeMs: number) {
  if (figure.currentTime !== timeMs) await figure.seek(timeMs);
  const { concept, run, narration, moment } = figure.engine.session;
  await concept.growth?.load(moment);
  const { caption, status } = narration;
  return {
    timeMs: run.nowMs,
    hash: run.timeline.hash(),
    status: wholeOf(status!),
    caption: caption && captionText(caption, moment, concept.nodes(moment.state)),
  };
}

function endingOf(figure: Figure): number {
  const { currentTime, pace, duration } = figure;
  const { endMs = Infinity } = figure.engine.session.figure.span ?? {};
  return Math.min(duration, currentTime <= endMs && endMs < Infinity ? endMs : currentTime + laterSeconds * pace);
}

/**
 * The texts that may change if the actions of readers and scripts become the author's. A story chooses its captions for
 * its author's actions. The status sentence answers a reader or `fault`, and says more about an author's own system.
 */
function rewordedIn({ engine: { session } }: Figure): ('caption' | 'status')[] {
  const { run, concept, touched, varied } = session;
  const isActed = !run.actions.every(isWritten);
  const hasOtherStatus = touched || ((isActed || varied) && (run.scenario?.fault || concept.forSystem));
  return [...(isActed ? (['caption'] as const) : []), ...(hasOtherStatus ? (['status'] as const) : [])];
}

/**
 * Whether a reader's action has dropped the rest of a figure, and a script's earlier action has then replaced the reader's.
 * The figure keeps the captions that it rehearsed, whereas the saved run can rehearse only what is left of it.
 */
function isCutShort({ engine: { session } }: Figure): boolean {
  const { figure, run, touched } = session;
  const count = (actions: typeof run.recipe.actions): number =>
    actions.filter((each) => isWritten(each) && !each.when).length;
  return figure.isFigure && !touched && count(run.actions) < count(run.recipe.actions);
}

/** Presses Replay, and pauses at once. */
async function replay(figure: Figure): Promise<void> {
  figure.engine.session.clock.replay('opening');
  figure.pause();
  await settled(figure);
}

/** @returns The excused texts that did change. */
async function assertComesBack(form: Form, given: Case): Promise<string[]> {
  const figure = await played(given);
  const saved = await form.save(figure);
  await settled(figure);
  const reworded = [
    ...(form.adoptsActions ? rewordedIn(figure) : []),
    ...(isCutShort(figure) ? (['caption'] as const) : []),
  ];
  const [timeMs, endMs] = [figure.currentTime, endingOf(figure)];
  const [moment, ending] = [await sightAt(figure, timeMs), await sightAt(figure, endMs)];
  clear();
  errors.length = 0;

  const copy = await opened(form.open(saved, given.markup));
  const changed = new Set<string>();
  async function assertShows(expected: typeof moment, when: string, atMs = expected.timeMs): Promise<void> {
    const excused = Object.fromEntries(reworded.map((name) => [name, expected[name]]));
    const sight = await sightAt(copy, atMs);
    for (const name of reworded) if (sight[name] !== expected[name]) changed.add(name);
    assert.deepEqual({ ...sight, ...excused, when, saved }, { ...expected, when, saved });
  }
  await assertShows(moment, 'on opening', copy.currentTime);
  await assertShows(ending, 'at the ending');
  await replay(copy);
  await assertShows(moment, 'after Replay');
  await assertShows(ending, 'at the ending after Replay');

  const problems = [...((await form.problemsIn?.(saved)) ?? []), ...errors, ...messagesOf(copy)];
  assert.deepEqual(problems, [], saved);
  assert.ok(!saved.includes('A private remark'), saved);
  return [...changed].sort();
}

for (const form of forms)
  describe(`a diagram that is saved as ${form.name}`, () => {
    afterEach(() => {
      clear();
      form.close?.();
    });

    for (const [[number, given]] of savings.filter(([, each]) => each === form))
      it(`comes back with its state, sentence and ending in case ${number}, <ds-${given.slug} ${given.attributes}>`, async () => {
        await assertComesBack(form, given);
      });
  });

/** The random cases need not meet an excuse. If one of these tests fails because a text stays, delete its excuse. */
describe('a saved network-partition figure', () => {
  afterEach(() => {
    clear();
    link.close?.();
  });

  const caseOf = (scenario: string, moves: Case['moves']): Case => ({
    slug: 'network-partition',
    attributes: `scenario="${scenario}"`,
    children: '',
    markup: `<ds-network-partition id="saved" view="2d" paused scenario="${scenario}"></ds-network-partition>`,
    moves,
    early: undefined,
    isReopened: false,
  });

  it('needs the excuses of `rewordedIn()` as HTML, after a reader’s action', async () => {
    const given = caseOf('failure-detection', [
      { share: 0.3, deed: 'user', choice: 0.21 },
      { share: -0.07, deed: undefined, choice: 0 },
    ]);
    assert.deepEqual(await assertComesBack(html, given), ['caption', 'status']);
  });

  it('needs the excuse of `isCutShort()` as a link, after a script has replaced a reader’s action', async () => {
    const given = caseOf('split-brain', [
      { share: 0.1, deed: 'user', choice: 0 },
      { share: -0.05, deed: 'script', choice: 0 },
      { share: 0.6, deed: undefined, choice: 0 },
    ]);
    assert.deepEqual(await assertComesBack(link, given), ['caption']);
  });
});
