/** `fault` on a page, in copies and in saved runs. `fault.test.ts` checks its stories in Node. */
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { wordsOf } from '../../visible-text.ts';
import { clear, figureIn, inside, messagesOf, put, show, until, warningsOf } from '../support.ts';
import type { Figure } from '../support.ts';

const note = '<ds-note>Orders go on.</ds-note>';
const raft = `<ds-raft-cluster nodes="3" fault="crash follower" view="2d" paused>${note}</ds-raft-cluster>`;

const captionOf = (figure: Figure): string => wordsOf(inside(figure).querySelector('[part~=readouts]')!);

const faultsOf = (figure: Figure): string[] =>
  figure.events().flatMap(({ type, node, time }) => (type.startsWith('fault.') ? `${type} ${node} at ${time}` : []));

/** For tests that need no controls. */
async function started(markup: string): Promise<Figure> {
  const figure = figureIn(put(markup));
  await figure.ready;
  return figure;
}

/** The last note is that of the ending. */
async function toEnd(figure: Figure): Promise<Figure> {
  await figure.seek(figure.currentTime);
  await figure.seek(figure.notes.at(-1)!.time + 1);
  return figure;
}

const withoutScript = (html: string): string => html.slice(html.indexOf('<ds-'));

describe('a tag with fault on a page', () => {
  afterEach(clear);

  it('opens healthy, and ends on its note at the same height', async () => {
    const figure = await show(raft, 390);
    const { offsetHeight } = figure;
    assert.deepEqual(faultsOf(figure), []);

    await toEnd(figure);
    await until(() => captionOf(figure).includes('Orders go on.'), 'the note');
    assert.deepEqual([faultsOf(figure).length, figure.offsetHeight, messagesOf(figure)], [1, offsetHeight, []]);
  });

  for (const tag of [
    'raft-cluster fault="crash leader"',
    'load-balancer health-interval="30s" fault="crash b2"',
    'replication mode="async" fault="crash primary"',
    'message-queue fault="crash member"',
  ])
    it(`plays the opening of ${tag} before its rehearsal, and tells the same story`, async () => {
      const markup = (more: string): string => `<ds-${tag} view="2d" ${more}></ds-${tag.split(' ')[0]}>`;
      const figure = figureIn(put(markup('')));
      const { figure: story, playhead } = figure.engine.session;
      const { onWaiting } = story;
      let early = undefined as { openMs: number; ms: number; events: unknown } | undefined;
      story.onWaiting = () => {
        onWaiting();
        if (early || story.knownMs === Infinity) return;
        figure.engine.session.clock.finishSeek();
        const openMs = figure.currentTime;
        playhead.advance(Infinity);
        figure.pause();
        early = { openMs, ms: figure.currentTime, events: figure.events() };
      };
      await figure.ready;
      assert.ok(early);
      assert.deepEqual([figure.currentTime, faultsOf(figure)], [early.ms, []]);

      const waited = await started(markup('paused'));
      assert.equal(waited.currentTime, early.openMs);
      await waited.seek(early.ms);
      assert.deepEqual(early.events, waited.events());
      assert.deepEqual((await toEnd(figure)).events(), (await toEnd(waited)).events());
    });

  describe('with reduced motion', () => {
    before(() => emulateMedia({ reducedMotion: 'reduce' }));
    after(() => emulateMedia({}));

    it('shows its ending', async () => {
      const figure = await show(raft.replace(' paused', ''));

      await until(() => captionOf(figure).includes('Orders go on.'), 'the note');
      assert.equal(faultsOf(figure).length, 1);
    });
  });

  it('does not undo a crash with the second click of a double click', async () => {
    const figure = await show(raft.replace('crash follower', 'none'));
    await figure.seek(2000);
    const button = () =>
      [...inside(figure).querySelectorAll('button')].find((each) => /^(?:Crash|Restart)/.test(wordsOf(each)));
    await until(() => button() !== undefined, 'the button');

    button()!.dispatchEvent(new MouseEvent('click', { detail: 1 }));
    await until(() => wordsOf(button()!).startsWith('Restart'), 'the repair');
    button()!.dispatchEvent(new MouseEvent('click', { detail: 2 }));
    await figure.seek(2100);
    assert.deepEqual(
      faultsOf(figure).map((each) => each.split(' ')[0]),
      ['fault.crash'],
    );
  });

  it('waits until its caption is in view', async () => {
    const figure = await show(raft.replace(' paused', ''), 390);
    const caption = () => inside(figure).querySelector('[part~=readouts]')!.getBoundingClientRect();
    const moveCaptionTo = (bottom: number): void => {
      figure.style.marginTop = `${parseFloat(figure.style.marginTop || '0') + bottom - caption().bottom}px`;
    };
    const { figure: story } = figure.engine.session;
    await until(() => !story.isWaiting, 'the start');

    moveCaptionTo(innerHeight + 20);
    await until(() => story.isWaiting, 'the wait');
    moveCaptionTo(innerHeight - 40);
    await until(() => !story.isWaiting, 'the story');
  });

  it('starts anew when the attribute changes', async () => {
    const figure = await toEnd(await started(raft));
    figure.setAttribute('fault', 'freeze n3');
    await figure.updateComplete;

    assert.match(faultsOf(await toEnd(figure)).join(), /^fault\.freeze n3 at [\d.]+$/);
  });

  it('is kept by Copy HTML, with its note', async () => {
    const figure = await toEnd(await started(raft));
    const html = withoutScript(await figure.toHtml());
    assert.match(html, /fault="crash follower"/);
    assert.ok(html.includes(note) && !html.includes('<ds-at'), html);

    const copy = await started(html);
    await until(() => faultsOf(copy).length > 0, 'the crash');
    assert.deepEqual(faultsOf(copy), faultsOf(figure));
  });

  it('is written out by Copy HTML once a reader has added a fault', async () => {
    const figure = await toEnd(await started(raft));
    figure.act('crash', 'leader');
    await figure.seek(figure.currentTime + 500);

    const copy = await started(withoutScript(await figure.toHtml()));
    await until(() => faultsOf(copy).length === 2, 'both crashes');
    assert.deepEqual([faultsOf(copy), messagesOf(copy)], [faultsOf(figure), []]);
  });

  it('is written out once by Copy source', async () => {
    const figure = await toEnd(await started(raft));
    const copy = await started(withoutScript(await figure.toHtml({ source: true })));
    await copy.seek(figure.currentTime);

    assert.deepEqual([faultsOf(copy), messagesOf(copy)], [faultsOf(figure), []]);
  });

  for (const tag of ['<ds-system flow="users > api > db"', '<ds-load-balancer fault="none"'])
    it(`has a source and a copy in which nothing breaks: ${tag}>`, async () => {
      const figure = await started(`${tag} view="2d" paused>`);
      for (const source of [true, false]) {
        const copy = await started(withoutScript(await figure.toHtml({ source })));
        await copy.seek(copy.currentTime + 10_000);
        assert.deepEqual([faultsOf(copy), messagesOf(copy)], [[], []]);
      }
    });

  for (const other of [raft, '<ds-raft-cluster view="2d" paused></ds-raft-cluster>'])
    it(`saves a run that opens in a tag ${other === raft ? 'with' : 'without'} fault`, async () => {
      const figure = await toEnd(await started(raft));
      const opened = await started(other);

      assert.ok(await opened.restore(figure.snapshot()));
      assert.deepEqual(opened.events(), figure.events());
    });

  it('gives a follower its fault at the same moment, whatever its own timers', async () => {
    const box = put(`
      <ds-raft-cluster id="quick" fault="crash n2 then recover" view="2d" paused>${note}</ds-raft-cluster>
      <ds-raft-cluster id="slow" sync="quick" election-timeout="500ms" view="2d" paused></ds-raft-cluster>`);
    const [leader, follower] = [figureIn(box, '#quick'), figureIn(box, '#slow')];
    await Promise.all([leader.ready, follower.ready]);

    await toEnd(leader);
    await until(() => faultsOf(follower).length === 2, 'the follower');
    assert.deepEqual(faultsOf(follower), faultsOf(leader));
  });

  it('opens a run of an own system that was saved with the crash of its introduction', async () => {
    const tag = (more: string) => `<ds-system flow="users > api > db" view="2d" paused ${more}></ds-system>`;
    const earlier = await started(tag('scenario="intro"'));
    await earlier.seek(9000);
    const opened = await started(tag(''));

    assert.ok(await opened.restore(earlier.snapshot()));
    assert.notDeepEqual(faultsOf(earlier), []);
    assert.deepEqual(opened.events(), earlier.events());
  });

  for (const [markup, said] of [
    [
      '<ds-raft-cluster fault="crash folower">',
      /^fault="crash folower" has no effect: .* Did you mean fault="crash follower"\?/,
    ],
    ['<ds-gossip fault="crash n1">', /^fault="crash n1".*<ds-at/],
    [`<ds-raft-cluster fault="${Array(9).fill('slow n1 factor=2').join(' then ')}">`, /8 steps/],
  ] as const)
    it(`reports the mistake in ${markup.slice(0, 50)}`, async () => {
      await warningsOf(async () => {
        const figure = await started(markup.replace('>', ' view="2d" paused>'));
        await until(() => messagesOf(figure).length > 0, 'a message');
        assert.match(messagesOf(figure).join('\n'), said);
      });
    });
});
