/** A link into the guide scrolls to its target, even though the steps above it grow while the page loads. */
import { assert } from '../../assert.ts';
import { frames, until } from '../../until.ts';
import { leave, visit } from '../visit.ts';
import type { Visit } from '../visit.ts';

describe('a link into the guide', () => {
  afterEach(leave);

  for (const [id, width] of [
    ['yours', 1280],
    ['storm-3', 390],
  ] as const)
    it(`scrolls to #${id} at ${width} px`, async () => {
      const { page, view, one } = await visit(`/demo/index.html#${id}`, { width, height: 800 });
      await until(
        () => one('ds-steps').matches(':defined') && one('#storm-calm').matches(':defined'),
        'the diagram',
        3000,
      );
      await frames(3);
      const target = one(`#${id}`);
      const offset =
        parseFloat(view.getComputedStyle(page.documentElement).scrollPaddingTop) +
        parseFloat(view.getComputedStyle(target).scrollMarginTop);
      const { top } = target.getBoundingClientRect();
      assert.ok(Math.abs(top - offset) <= 2, `${top} px from the top, expected ${offset}`);
    });
});

describe('a link to a step that another has replaced', () => {
  afterEach(leave);

  /** Waits until the step is current and as far from the top as a link to the step itself would put it. */
  async function landsOn(step: HTMLElement, { page, view }: Visit): Promise<void> {
    const offset = (): number =>
      step.getBoundingClientRect().top -
      parseFloat(view.getComputedStyle(page.documentElement).scrollPaddingTop) -
      parseFloat(view.getComputedStyle(step).scrollMarginTop);
    await until(() => step.matches('[aria-current=step]') && Math.abs(offset()) <= 1, `#${step.id} in place`, 3000);
  }

  for (const width of [390, 1200])
    it(`lands on that step at ${width} px, on load and later`, async () => {
      const visited = await visit('/demo/index.html#votes-no', { width, height: 800 });
      const { page, view, one, all } = visited;
      await landsOn(one('.steps > li:has(h3 > #votes-no)'), visited);
      page.documentElement.style.scrollBehavior = 'auto';
      const formerIds = all('.steps h3 > [id]:empty');
      for (const former of formerIds)
        assert.closeTo(former.getBoundingClientRect().top, former.closest('li')!.getBoundingClientRect().top, 0.5);
      for (const former of [formerIds[0]!, formerIds.at(-1)!]) {
        view.location.hash = former.id;
        await landsOn(former.closest('li')!, visited);
      }
    });
});
