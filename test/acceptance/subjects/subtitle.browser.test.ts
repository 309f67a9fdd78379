/** A tag says its settings at every width, without taking more of the page. */
import { assert } from '../../assert.ts';
import { clear, frames, inside, show, until } from '../support.ts';

const tags = [
  ['ds-hash-ring', 'servers="12" vnodes="8"', '8 virtual nodes each'],
  ['ds-load-balancer', 'algorithm="weighted-round-robin" backends="3" weights="5 3 1"', 'weighted round robin'],
  ['ds-message-queue', 'topic="orders" partitions="6" groups="billing:8"', 'orders'],
] as const;

describe('the subtitle of a tag', () => {
  afterEach(clear);

  for (const [tag, attributes, words] of tags)
    it(`of <${tag} ${attributes}> is whole, clear of the title and the legend, and adds no height`, async () => {
      for (const width of [328, 720, 1200]) {
        const figure = await show(`<${tag} ${attributes} view="2d" paused></${tag}>`, width);
        const subtitle = inside(figure).querySelector<HTMLElement>('.subtitle')!;
        await until(() => subtitle.textContent.toLowerCase().includes(words), `the words "${words}"`);

        const box = subtitle.getBoundingClientRect();
        assert.ok(box.height > 0 && subtitle.scrollWidth <= subtitle.clientWidth, `it is whole at ${width} px`);
        const header = subtitle.closest('.header')!.getBoundingClientRect();
        assert.ok(box.right <= header.right + 1, `it stays within the header at ${width} px`);
        for (const other of inside(figure).querySelectorAll('.header > :is(.title, .legend)')) {
          const { top, bottom } = other.getBoundingClientRect();
          assert.ok(bottom <= box.top + 1 || top >= box.bottom - 1, `${other.className} at ${width} px`);
        }

        // The caption below the stage is measured at a time of its own, so it stays out of the comparison.
        const stage = subtitle.closest<HTMLElement>('.stage')!;
        const height = stage.offsetHeight;
        subtitle.style.display = 'none';
        await frames(3);
        assert.equal(stage.offsetHeight, height, `the height at ${width} px`);
        clear();
      }
    });

  it('leaves the room on a phone to a figure, which has its own heading', async () => {
    const figure = await show('<ds-hash-ring scenario="consistent-hashing" view="2d" paused></ds-hash-ring>', 358);
    assert.equal(inside(figure).querySelector<HTMLElement>('.subtitle')!.offsetHeight, 0);
  });
});
