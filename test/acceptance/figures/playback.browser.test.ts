/** How a figure starts, ends and answers its reader, on manual frames. */
import { define } from '../../../src/elements/base/page/define.ts';
import { Page } from '../../../src/elements/base/page/page.ts';
import { DsNetworkPartition } from '../../../src/elements/network-partition/ds-network-partition.ts';
import { assert } from '../../assert.ts';
import { HandFrames } from '../../base/frames.ts';
import { emulateMedia } from '../../driver.ts';
import { withoutDelays } from '../../timers.ts';
import { clear, frames as realFrames, put, until } from '../support.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), frames);

class DsTold extends DsNetworkPartition {
  static override page(): Page {
    return page;
  }
}
define('ds-told', DsTold);

const tag = (attributes = '', children = '') =>
  `<ds-told scenario="split-brain" view="2d" ${attributes}>${children}</ds-told>`;
/** For tests that play a whole story, but not for its captions. Each frame on the way is drawn. */
const fast = 'speed="8"';
const part = (figure: DsTold, selector: string) => figure.shadowRoot?.querySelector<HTMLElement>(selector);
const captionOf = (figure: DsTold) => part(figure, '.told')?.textContent;
const spanOf = (figure: DsTold) => figure.engine.session.figure.span!;

/** Passes a second of playback at a time. */
const playUntil = (holds: () => unknown, what: string) =>
  until(() => {
    if (holds()) return true;
    frames.pass(4, 250);
    return false;
  }, what);

/** Renders without advancing the story. */
const renderUntil = (holds: () => unknown, what: string) =>
  until(() => {
    frames.pass(1, 0);
    return Boolean(holds());
  }, what);

const playToEnding = (figure: DsTold) =>
  playUntil(() => !figure.playing && part(figure, '.play')!.ariaLabel === 'Replay', 'the ending');

/** For tests of what comes at the ending or after it. Each frame on the way there would be drawn. */
async function skipAhead(figure: DsTold): Promise<void> {
  await playUntil(() => figure.currentTime > spanOf(figure).openMs, 'the start');
  await figure.seek(spanOf(figure).endMs - 1);
}

async function skipToEnding(figure: DsTold): Promise<void> {
  await skipAhead(figure);
  await playToEnding(figure);
}

async function show(markup: string): Promise<DsTold> {
  const figure = put(markup, 358).querySelector<DsTold>('ds-told')!;
  await renderUntil(() => part(figure, '.more-button') && figure.notes.length > 0, 'its captions');
  await realFrames(3);
  return figure;
}

describe('a network-partition figure', () => {
  afterEach(clear);

  it('waits at its opening until most of it is in view, and pauses when the reader leaves', async () => {
    const figure = await show(`<div style="height: calc(100vh - 60px)"></div>${tag()}`);
    frames.pass(8, 250);
    assert.equal(figure.currentTime, spanOf(figure).openMs);
    figure.scrollIntoView();
    await playUntil(() => figure.currentTime > spanOf(figure).openMs, 'the start');
    scrollTo(0, 0);
    await until(() => !figure.engine.session.clock.running, 'the pause');
  });

  it('stops under its last caption, with its own heading, and replays from its opening', async () => {
    const figure = await show(tag());
    const ends: number[] = [];
    figure.addEventListener('ds-end', ({ detail }) => ends.push(detail.time));
    await playToEnding(figure);
    assert.deepEqual(ends, [spanOf(figure).endMs]);
    assert.equal(captionOf(figure), figure.notes.at(-1)!.text);
    assert.equal(part(figure, '.title')!.textContent, 'Split brain');
    part(figure, '.play')!.click();
    await renderUntil(() => figure.playing && figure.currentTime === spanOf(figure).openMs, 'the opening');
  });

  for (const [what, change] of Object.entries<(figure: DsTold) => unknown>({
    'play()': (figure) => figure.play(),
    'act()': (figure) => figure.act('crash', 'n1'),
    'seek()': (figure) => figure.seek(60_000),
  }))
    it(`lets ${what} go past its end`, async () => {
      const figure = await show(tag());
      await skipToEnding(figure);
      change(figure);
      await playUntil(() => figure.currentTime > spanOf(figure).endMs, 'a later time');
    });

  it('plays again when the page changes a setting after the end', async () => {
    const figure = await show(tag());
    await skipToEnding(figure);
    figure.setAttribute('seed', '2');
    await renderUntil(() => figure.playing && figure.currentTime === spanOf(figure).openMs, 'the new run');
  });

  it('holds its ending before it loops', async () => {
    const figure = await show(tag('loop'));
    let heldMs = 0;
    figure.addEventListener('ds-end', () => queueMicrotask(() => (heldMs = figure.currentTime)));
    await skipAhead(figure);
    await withoutDelays(() => playUntil(() => heldMs > 0, 'the ending'));
    assert.deepEqual([heldMs, figure.playing], [spanOf(figure).endMs, true]);
    await playUntil(() => figure.currentTime < heldMs, 'the next round');
  });

  it('replays with the change of its switch, which a saved run keeps', async () => {
    const figure = await show(tag());
    const usual = figure.notes.at(-1)!.text;
    part(figure, '[role=switch]')!.click();
    await renderUntil(() => part(figure, '[aria-checked=true]'), 'the other position');
    await skipToEnding(figure);
    const [saved, ending] = [figure.snapshot(), captionOf(figure)];
    assert.ok(ending && ending !== usual);
    assert.equal(saved.config['policy'], 'quorum');
    clear();
    const other = await show(tag('paused'));
    await other.restore(saved);
    await renderUntil(() => captionOf(other) === ending, 'the same ending');
    assert.equal(part(other, '[role=switch]')!.ariaChecked, 'true');
  });

  it('leaves out a switch that has no position for the author’s value', async () => {
    const figure = await show(tag('policy="stonith" paused'));
    assert.equal(part(figure, '[part=switch]'), null);
  });

  it('shows an author’s slider with labels as a list', async () => {
    const slider = '<ds-slider name="resolve" values="lww siblings" labels="Latest; Both">Keep</ds-slider>';
    const figure = await show(tag('paused', slider));
    await renderUntil(() => part(figure, '[part=switch] select'), 'the list');
    Object.assign(part(figure, '[part=switch] select')!, { selectedIndex: 1 }).dispatchEvent(new Event('change'));
    assert.equal(figure.snapshot().config['resolve'], 'siblings');
  });

  it('drops its script and captions when the reader acts, until Replay', async () => {
    const figure = await show(tag(fast));
    const { actions } = figure.snapshot();
    figure.engine.view.act('crash', 'n2');
    await playUntil(() => !figure.playing, 'the result');
    figure.play();
    await playUntil(() => figure.currentTime > spanOf(figure).endMs, 'a later time');
    assert.ok(figure.snapshot().actions.every(({ by }) => by !== 'scenario'));
    assert.equal(captionOf(figure), undefined);
    part(figure, '[aria-label=Replay]')!.click();
    await skipToEnding(figure);
    assert.deepEqual(figure.snapshot().actions, actions);
  });

  it('keeps its own captions beside the one that it follows', async () => {
    const leader = await show(tag('id="a"') + tag('sync="a" policy="quorum" loading="eager"'));
    const follower = leader.nextElementSibling as DsTold;
    await skipToEnding(leader);
    await playUntil(() => captionOf(follower) && captionOf(follower) === follower.notes.at(-1)?.text, 'both endings');
    assert.ok(captionOf(follower) !== captionOf(leader));
  });

  it('plays on to the last child of a figure that follows it', async () => {
    const leader = await show(
      tag(`id="a" ${fast}`) + tag('sync="a" loading="eager"', '<ds-note time="10s">Late</ds-note>'),
    );
    await playToEnding(leader);
    assert.ok(leader.currentTime > 10_000);
  });

  it('keeps the reader’s position until the page writes that setting', async () => {
    const figure = await show(tag());
    await figure.engine.view.story.switch!.choose(1);
    figure.setAttribute('seed', '2');
    assert.equal(figure.snapshot().config['policy'], 'quorum');
    figure.setAttribute('policy', 'dual-primary');
    assert.equal(figure.snapshot().config['policy'], 'dual-primary');
  });

  it('is a figure again after a saved run of another scenario', async () => {
    const figure = await show(tag('paused'));
    const { notes } = figure;
    await figure.restore({ ...figure.snapshot(), scenario: 'none' });
    await renderUntil(() => !part(figure, '[role=switch]'), 'the saved run');
    figure.engine.session.unrestore();
    await renderUntil(() => part(figure, '[role=switch]'), 'the figure');
    assert.deepEqual(figure.notes, notes);
  });

  it('prints its ending, and returns to where it was', async () => {
    const figure = await show(tag());
    await playUntil(() => figure.currentTime > spanOf(figure).openMs, 'the start');
    const { currentTime } = figure;
    dispatchEvent(new Event('beforeprint'));
    const printed = captionOf(figure);
    dispatchEvent(new Event('afterprint'));
    assert.deepEqual([printed, figure.currentTime], [figure.notes.at(-1)!.text, currentTime]);
  });

  it('prints the captions of the run that it shows, in place of the table', async () => {
    const figure = await show(tag('paused'));
    const printed = (selector: string): string[] => {
      dispatchEvent(new Event('beforeprint'));
      const texts = [...figure.shadowRoot!.querySelectorAll(selector)].map(({ textContent }) => textContent);
      dispatchEvent(new Event('afterprint'));
      return texts;
    };
    const texts = () => figure.notes.map(({ text }) => text);
    const usual = texts();
    assert.deepEqual([printed('.story li'), printed('table')], [usual, []]);
    assert.equal(part(figure, '.story'), null);

    await figure.seek(figure.engine.session.figure.beats[1]!.lastMs);
    assert.deepEqual(printed('.story li'), usual.slice(0, 2));

    await renderUntil(() => part(figure, '[role=switch]'), 'the switch');
    part(figure, '[role=switch]')!.click();
    await renderUntil(() => texts().length > 0 && texts().at(-1) !== usual.at(-1), 'the other story');
    await figure.seek(spanOf(figure).endMs);
    assert.deepEqual(printed('.story li'), texts());

    figure.engine.view.act('crash', 'n1');
    assert.deepEqual([printed('.story li'), printed('table').length], [[], 1]);
  });

  it('ends as an introduction too, which keeps its button', async () => {
    const figure = await show(`<ds-told view="2d" ${fast}></ds-told>`);
    await playToEnding(figure);
    assert.ok(captionOf(figure) && part(figure, '.main'));
  });

  describe('with reduced motion', () => {
    beforeEach(() => emulateMedia({ reducedMotion: 'reduce' }));
    afterEach(() => emulateMedia({ reducedMotion: 'no-preference' }));

    it('opens on its ending, steps by caption, and jumps to the outcome of a change', async () => {
      const figure = await show(tag());
      const { endMs } = spanOf(figure);
      assert.equal(figure.currentTime, endMs);
      for (const { text } of [...figure.notes].reverse()) {
        await renderUntil(() => captionOf(figure) === text, text);
        part(figure, '[aria-label="Previous caption"]')!.click();
      }
      part(figure, '[role=switch]')!.click();
      await renderUntil(() => figure.currentTime === endMs, 'the other ending');
      figure.engine.view.act('crash', 'n1');
      await renderUntil(() => figure.currentTime > endMs, 'the effect');
      assert.equal(figure.playing, false);
    });
  });
});
