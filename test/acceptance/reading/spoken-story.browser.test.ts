/** What a listener hears of the story that a tag plays. */
import { sendKeys } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { clear, inside, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const ring = '<ds-hash-ring servers="4" vnodes="8" view="2d" speed="8" paused></ds-hash-ring>';
const balancer = '<ds-load-balancer algorithm="round-robin" view="2d" speed="8" paused></ds-load-balancer>';
const figureMarkup = '<ds-raft-cluster scenario="heartbeats" view="2d"></ds-raft-cluster>';

const find = (figure: Figure, selector: string) => inside(figure).querySelector<HTMLElement>(selector)!;
const captionOf = (figure: Figure): string => figure.engine.session.narration.caption?.text ?? '';
const otherPosition = '[part=switch] [aria-pressed=false], button[part=switch]';

/** Collects each text that the live region gets. */
function listenTo(figure: Figure): string[] {
  const heard: string[] = [];
  const region = find(figure, '.status');
  const observer = new MutationObserver(() => region.textContent && heard.push(region.textContent.trim()));
  observer.observe(region, { subtree: true, childList: true, characterData: true });
  return heard;
}

async function press(figure: Figure, selector: string): Promise<void> {
  await until(() => find(figure, selector) !== null, selector);
  find(figure, selector).focus();
  await sendKeys({ press: 'Enter' });
}

/** Waits for the story's end, and returns its last caption. */
async function endingOf(figure: Figure): Promise<string> {
  await until(() => figure.engine.view.story.isAtEnding && captionOf(figure) !== '', 'the ending');
  await figure.updateComplete;
  return captionOf(figure);
}

/** Presses the switch, and waits until the story has started again. */
async function moveSwitch(figure: Figure): Promise<void> {
  const changed = new Promise((resolve) => figure.addEventListener('ds-change', resolve, { once: true }));
  await press(figure, otherPosition);
  await changed;
}

describe('a listener', () => {
  afterEach(clear);

  for (const markup of [ring, balancer])
    it(`hears only captions, and the ending in both positions of the switch: ${markup}`, async () => {
      const figure = await show(markup);
      const heard = listenTo(figure);
      const captions = (): string[] => figure.engine.session.narration.notes.map(({ text }) => text);

      await press(figure, '.play');
      const first = await endingOf(figure);
      const known = captions();
      assert.equal(heard.at(-1), first);

      await moveSwitch(figure);
      const second = await endingOf(figure);
      assert.equal(heard.at(-1), second);
      assert.ok(first !== second);
      for (const text of heard) assert.ok([...known, ...captions()].includes(text), text);
    });

  it('hears milestones, but no caption, from a tag that does not have the focus', async () => {
    const figure = await show(ring);
    const heard = listenTo(figure);
    figure.play();
    await endingOf(figure);
    const captions = figure.engine.session.narration.notes.map(({ text }) => text);
    assert.ok(heard.length > 0);
    for (const text of heard) assert.ok(!captions.includes(text), text);
  });

  it('hears what their own action causes', async () => {
    const figure = await show('<ds-raft-cluster view="2d" paused></ds-raft-cluster>');
    const heard = listenTo(figure);
    find(figure, '.play').focus();
    figure.engine.view.act('crash', 'leader');
    await figure.updateComplete;
    assert.match(heard.join(), /crashes/);
    assert.equal(figure.engine.session.spokenCaptions.tellStory, false);
  });

  it('can still read the notice of a new setting while the story starts again', async () => {
    const figure = await show(balancer);
    find(figure, '.play').focus();
    const { menu } = figure.engine.view;
    menu.choose(
      menu.settings.find(({ name }) => name === 'algorithm')!,
      'random',
    );
    await until(() => captionOf(figure) !== '', 'the first caption');
    await figure.updateComplete;
    assert.match(find(figure, '.status.answer').textContent, /starts again/);
  });

  describe('who prefers reduced motion', () => {
    before(() => emulateMedia({ reducedMotion: 'reduce' }));
    after(() => emulateMedia({ reducedMotion: 'no-preference' }));

    for (const markup of [ring, balancer, figureMarkup])
      it(`hears the ending that the switch leads to, and the caption that they step to: ${markup}`, async () => {
        const figure = await show(markup, 1200);
        const heard = listenTo(figure);
        for (const count of [1, 2]) {
          await moveSwitch(figure);
          await until(() => heard.length === count, 'the announcement');
          assert.equal(heard.at(-1), await endingOf(figure));
        }

        await figure.seek(figure.engine.session.figure.stops[0]!);
        const first = captionOf(figure);
        await until(
          async () => {
            await press(figure, '[aria-label="Next caption"]');
            return ![first, ''].includes(captionOf(figure));
          },
          'the next caption',
          10,
        );
        await figure.updateComplete;
        assert.equal(heard.at(-1), captionOf(figure));
      });
  });
});
