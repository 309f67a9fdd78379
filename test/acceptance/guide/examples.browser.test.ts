/** Quizzes and "Show me" buttons play their diagram inside the viewport. */
import { assert } from '../../assert.ts';
import { frames, until } from '../../until.ts';
import type { Figure } from '../support.ts';
import { leave } from '../visit.ts';
import { visitExcerpt } from './excerpt.ts';

describe("the guide's examples", () => {
  afterEach(leave);

  it('play inside the viewport, and a quiz grades the answer', async function () {
    const { page, view, one, all } = await visitExcerpt(['cap', 'consensus'], { width: 390, height: 800 });
    page.documentElement.style.scrollBehavior = 'auto';
    const playsInView = (selector: string) =>
      until(
        () => {
          const diagram = page.querySelector<Figure>(selector);
          const box = diagram?.shadowRoot?.querySelector('.stage')?.getBoundingClientRect();
          return (
            !!diagram && !!box && box.top >= 0 && box.bottom <= view.innerHeight && diagram.currentTime > diagram.time
          );
        },
        selector,
        3000,
      );

    // Wait for the diagrams above to load, since their layout shifts would push the button out of view.
    await until(
      () => all('ds-steps, ds-steps > [id]').every((element) => element.matches(':defined')),
      'the diagrams',
      3000,
    );
    one('.quiz .run').scrollIntoView({ block: 'center' });
    await frames(10);
    one('.quiz input:not([data-correct])').click();
    const signs = () => all('#cap > .quiz label').map((label) => view.getComputedStyle(label, '::after').content);
    assert.equal(one('.quiz output').textContent, 'Incorrect. Try another answer.');
    assert.deepEqual(signs(), ['"✗"', 'none', 'none', 'none'], 'the correct answer waits for the run');
    one('.quiz .run').click();
    await playsInView('.quiz ds-cap-theorem');
    const example = one<Figure>('.quiz ds-cap-theorem');
    await example.seek(example.duration - 10);
    example.play();
    await until(() => one('.quiz').matches('.answered'), 'the answer');
    assert.deepEqual(signs(), ['"✗"', '"✓"', 'none', 'none']);
    assert.equal(one('.quiz output').textContent, 'Incorrect. The answer is: Both reads, but neither write.');
    one('.quiz input[data-correct]').click();
    assert.equal(one('.quiz output').textContent, 'Correct.');

    one('button[data-example="pre-vote"]').click();
    await playsInView('dialog ds-raft-cluster');
    one('dialog [autofocus]').click();
    await until(() => all('dialog').length === 0, 'the dialog to close');
  });
});
