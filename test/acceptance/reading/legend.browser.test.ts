/** The legend follows the picture, without flickering or moving it. */
import { assert } from '../../assert.ts';
import { clear, inside, show, until } from '../support.ts';

describe('the legend of a playing diagram', () => {
  afterEach(clear);

  it('only grows until the diagram rests, and never changes the height of the header', async () => {
    const tag = '<ds-system scenario="exponential-backoff" view="2d" speed="4" paused></ds-system>';
    const figure = await show(tag, 480);
    const header = inside(figure).querySelector<HTMLElement>('.header')!;
    const entries = () => [...header.querySelectorAll('.legend li')].map(({ textContent }) => textContent.trim());
    const heights = () => [figure.offsetHeight, header.offsetHeight];
    const before = heights();

    // A busy machine may draw all later entries in one frame, so the first list counts too.
    const lists = [entries()];
    const observer = new MutationObserver(() => {
      if (figure.playing) lists.push(entries());
    });
    observer.observe(header, { subtree: true, childList: true, characterData: true });
    figure.play();
    await until(() => entries().includes('Failure'), 'an entry for the first failure');
    assert.deepEqual(heights(), before);
    await until(() => !figure.playing && !entries().includes('Failure'), 'an ending without failures');
    observer.disconnect();

    assert.deepEqual(heights(), before);
    assert.ok(lists.length > 1);
    for (const [at, list] of lists.slice(1).entries()) assert.ok(lists[at]!.every((entry) => list.includes(entry)));
  });
});
