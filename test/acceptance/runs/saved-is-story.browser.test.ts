/** A run is saved only once it is rehearsed, and a saved run is its diagram's story. */
import '../../../src/elements/script/ds-script.ts';
import type { Snapshot } from '../../../src/story/run/snapshot.ts';
import { assert } from '../../assert.ts';
import { wordsOf } from '../../visible-text.ts';
import { clear, figureIn, inside, messagesOf, put, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const { fetch } = globalThis;
const lostWrite = '<ds-replication view="2d" failover="auto" fault="crash primary" paused></ds-replication>';
const ring = (more = ''): string => `<ds-hash-ring view="2d" servers="4" vnodes="8" ${more}></ds-hash-ring>`;

const serve = (file: object) => (globalThis.fetch = () => Promise.resolve(Response.json(file)));
const runOf = ({ actions, time, hash }: Snapshot) => ({ actions, time, hash });
const actionsOf = (figure: Figure): string[] =>
  figure.snapshot().actions.map(({ action, time }) => `${action} ${time}`);

/** For tests that need no controls. */
async function opened(markup: string): Promise<Figure> {
  const figure = figureIn(put(markup));
  await figure.ready;
  return figure;
}

async function press(figure: Figure, label: string): Promise<void> {
  const button = () =>
    [...inside(figure).querySelectorAll('button')].find((each) => [wordsOf(each), each.ariaLabel].includes(label));
  await figure.updateComplete;
  if (!button()) inside(figure).querySelector<HTMLElement>('.more-button')!.click();
  await until(() => button() !== undefined, `the button ${label}`);
  button()!.click();
}

/** Saves the ring after its story has ended, and after its reader has crashed another server. */
async function saveCrashedRing() {
  const figure = await opened(ring('paused'));
  const { session } = figure.engine;
  await figure.seek(session.figure.span!.endMs);
  assert.ok(session.concept.nodes(session.state).some((id) => session.actions.act('crash', id, undefined, 'user').ok));
  figure.pause();
  await figure.seek(figure.currentTime + 500);
  return { saved: figure.snapshot(), link: figure.permalink(), actions: actionsOf(figure) };
}

function tidy(): void {
  clear();
  globalThis.fetch = fetch;
  history.replaceState(null, '', location.href.split('#', 1)[0]);
}

describe('a run that is not rehearsed yet', () => {
  afterEach(tidy);

  const readers: Record<string, (figure: Figure) => unknown> = {
    'snapshot()': (figure) => figure.snapshot(),
    'export()': (figure) => figure.export(),
    'permalink()': (figure) => figure.permalink(),
    'step()': (figure) => [figure.step(50), figure.readouts],
    'act()': (figure) => [figure.act('crash', 'r1'), figure.engine.session.run.actions],
    'events()': (figure) => figure.events(),
    'seek()': (figure) => [void figure.seek(3000), figure.engine.session.run.actions],
    'the menu’s link': (figure) => figure.engine.view.menu.permalink(),
    'the menu’s file': (figure) => figure.engine.view.menu.savedRun(),
  };
  for (const [name, read] of Object.entries(readers)) {
    let result: Promise<unknown> | undefined;
    const whenReady = () => (result ??= opened(lostWrite).then(read));

    it(`gives ${name} the same result as after \`ready\``, async () => {
      const early = await read(figureIn(put(lostWrite)));
      clear();
      assert.deepEqual(early, await whenReady());
    });

    it(`gives ${name} the story of a \`fault\` that was just changed`, async () => {
      const figure = await opened(lostWrite.replace('crash primary', 'freeze r1'));
      figure.setAttribute('fault', 'crash primary');
      const changed = await read(figure);
      clear();
      assert.deepEqual(changed, await whenReady());
    });
  }

  it('is saved with its rehearsed actions during the opening that plays early', async () => {
    const figure = figureIn(put(lostWrite.replace(' paused', '')));
    const { figure: story } = figure.engine.session;
    const { onWaiting } = story;
    const early = await new Promise<Snapshot>((resolve) => {
      story.onWaiting = () => {
        onWaiting();
        if (story.knownMs < Infinity) queueMicrotask(() => resolve(figure.snapshot()));
      };
    });
    const waited = await opened(lostWrite);
    await waited.seek(early.time);
    assert.deepEqual(runOf(early), runOf(waited.snapshot()));
  });

  it('is saved with the times that its waits find, even if it is on no page', async () => {
    const figure = document.createElement('ds-raft-cluster');
    figure.setAttribute('fault', 'crash leader then recover');
    const shown = await opened(
      '<ds-raft-cluster view="2d" fault="crash leader then recover" paused></ds-raft-cluster>',
    );
    assert.deepEqual(actionsOf(figure as Figure), actionsOf(shown));
  });

  it('is still copied if its diagram leaves the page during the rehearsal', async () => {
    const figure = figureIn(put(lostWrite));
    const { pending } = figure.engine.session;
    figure.remove();
    await pending;
    assert.match(await figure.toHtml(), /fault="crash primary"/);
  });

  it('has the actions of a `<ds-at>` that waits for a readout', async () => {
    const markup = `<ds-raft-cluster view="2d" scenario="none" paused>
      <ds-at time="1ms" when="term>0" do="crash n1"></ds-at></ds-raft-cluster>`;
    const early = actionsOf(figureIn(put(markup)));
    assert.equal(early.length, 1);
    assert.deepEqual(early, actionsOf(await opened(markup)));
  });

  it('is exported as telemetry with its rehearsed fault', async () => {
    const markup = '<ds-observability view="2d" fault="crash collector" time="20s" paused></ds-observability>';
    const [format] = figureIn(put(markup)).engine.session.concept.exports!.keys();
    assert.equal(figureIn(put(markup)).export(format), (await opened(markup)).export(format));
  });
});

describe('a saved run', () => {
  let crashed: Awaited<ReturnType<typeof saveCrashedRing>>;
  before(async () => {
    crashed = await saveCrashedRing();
    clear();
  });
  afterEach(tidy);

  const ways: Record<string, (saved: Snapshot, link: string) => Promise<Figure>> = {
    'a link': (_, link) => (history.replaceState(null, '', link), show(ring())),
    'a file': (saved) => (serve(saved), show('<ds-hash-ring view="2d" src="run.json"></ds-hash-ring>')),
    'restore()': async (saved) => {
      const figure = await show(ring());
      assert.ok(await figure.restore(saved));
      return figure;
    },
  };
  for (const [way, open] of Object.entries(ways))
    it(`from ${way} opens paused, and Replay plays it again, also after a healthy start`, async () => {
      const { saved, link, actions } = crashed;
      const figure = await open(saved, link);
      const { session } = figure.engine;
      assert.deepEqual([figure.playing, runOf(figure.snapshot())], [false, runOf(saved)]);

      await press(figure, 'Replay');
      assert.deepEqual([figure.playing, session.playhead.destinationMs], [true, session.figure.span!.openMs]);
      assert.deepEqual(actionsOf(figure), actions);
      // Playback must not rest where the built-in story ends, which is before the saved crash.
      assert.equal(session.clock.goesOn, true);

      await press(figure, figure.engine.view.text('ui.healthy'));
      await until(() => !actionsOf(figure).some((each) => each.startsWith('crash')), 'a healthy ring');
      await press(figure, 'Replay');
      figure.pause();
      await figure.seek(saved.time);
      assert.deepEqual([runOf(figure.snapshot()), messagesOf(figure)], [runOf(saved), []]);
    });

  it('plays on if it was playing, or if an earlier version saved it', async () => {
    const { paused, ...playing } = crashed.saved;
    assert.equal(paused, true);
    for (const saved of [playing, { ...playing, formatVersion: 2 }]) {
      serve(saved);
      assert.equal((await show('<ds-hash-ring view="2d" src="run.json"></ds-hash-ring>')).playing, true);
    }
  });

  it('plays on from a link that opens before its diagram has started', async () => {
    const source = await opened(ring());
    assert.ok(await source.restore(source.snapshot()));
    history.replaceState(null, '', source.permalink());
    clear();
    const figure = await show(ring());
    assert.deepEqual([figure.engine.session.restored, figure.playing], [true, true]);
  });

  for (const asked of ['time="0"', 'loop'])
    it(`plays in a tag with ${asked}, although it was saved while paused`, async () => {
      serve(crashed.saved);
      assert.equal((await show(`<ds-hash-ring view="2d" src="run.json" ${asked}></ds-hash-ring>`)).playing, true);
    });

  it('returns when its reader follows the same link again', async () => {
    const { saved, link } = crashed;
    const figure = await ways['a link']!(saved, link);
    await figure.seek(0);
    Object.assign(document.createElement('a'), { href: link }).click();
    await until(() => figure.currentTime === saved.time, 'the saved moment');
    assert.deepEqual(runOf(figure.snapshot()), runOf(saved));
  });

  it('returns when its reader moves the switch there and back', async () => {
    const { saved, actions } = crashed;
    const figure = await ways['a file']!(saved, '');
    const control = () => figure.engine.view.story.switch!;
    const { position } = control();
    await control().choose(1 - position);
    assert.notDeepEqual(actionsOf(figure), actions);
    await control().choose(position);
    assert.deepEqual(actionsOf(figure), actions);
  });

  it('tells its own fault, from a file of this version or of the one before', async () => {
    const source = await opened(
      '<ds-raft-cluster view="2d" paused><ds-at time="600ms" do="cut leader"></ds-at></ds-raft-cluster>',
    );
    await source.seek(650);
    const said = ({ engine: { view } }: Figure): string => view.caption?.text ?? view.sentence.strong;
    assert.match(said(source), /cut off/);

    const saved = source.snapshot();
    const { tagActions: _, paused: __, ...earlier } = { ...saved, formatVersion: 2 };
    for (const file of [saved, earlier]) {
      serve(file);
      const bare = await opened('<ds-raft-cluster view="2d" paused></ds-raft-cluster>');
      assert.ok(await bare.restore(file));
      const withSource = await opened('<ds-raft-cluster view="2d" src="run.json" paused></ds-raft-cluster>');
      assert.deepEqual([said(bare), said(withSource)], [said(source), said(source)]);
    }
  });

  it('of a script opens from a file without an error', async () => {
    serve(figureIn(put('<ds-script><pre>sequenceDiagram\nA->>B: Hello</pre></ds-script>'), 'ds-script').snapshot());
    const errors: Event[] = [];
    const figure = figureIn(put('<ds-script src="run.json"></ds-script>'), 'ds-script');
    figure.addEventListener('ds-error', (event) => errors.push(event));
    await figure.ready;
    await figure.seek(1500);
    assert.deepEqual([errors, messagesOf(figure), figure.summary().includes('Hello')], [[], [], true]);
  });

  describe('beside a run that a search found', () => {
    const tag = (more = '') =>
      `<ds-replication view="2d" mode="async" scenario="none" paused ${more}></ds-replication>`;
    let plain: Snapshot;
    let found: Snapshot;
    before(async () => {
      const figure = await opened(tag());
      assert.ok(figure.act('crash', 'r1').ok);
      await figure.seek(300);
      plain = figure.snapshot();
      figure.reset();
      found = (await figure.findViolation({ runs: 200 })).snapshot!;
    });

    it('is the one of the later `restore()`, although the earlier one takes longer', async () => {
      const figure = await opened(tag());
      assert.deepEqual(await Promise.all([figure.restore(found), figure.restore(plain)]), [false, true]);
      assert.deepEqual(runOf(figure.snapshot()), runOf(plain));
    });

    it('returns when the found run is left', async () => {
      serve(plain);
      const figure = await opened(tag('src="run.json"'));
      assert.ok(await figure.restore(found));
      figure.reset();
      assert.deepEqual(figure.snapshot().actions, plain.actions);
    });

    it('stays if it is itself the found run of a link', async () => {
      const source = await opened(tag('id="found"'));
      assert.ok(await source.restore(found));
      history.replaceState(null, '', source.permalink());
      clear();
      const figure = await opened(tag('id="found"'));
      figure.engine.view.reset();
      assert.deepEqual(figure.snapshot().actions, found.actions);
    });

    it('stays if it is itself the found run of a file', async () => {
      serve(found);
      const figure = await opened(tag('src="run.json"'));
      figure.reset();
      assert.deepEqual(figure.snapshot().actions, found.actions);
    });
  });
});
