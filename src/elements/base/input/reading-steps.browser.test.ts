import { assert } from '../../../../test/assert.ts';
import { frames, observersReported, until } from '../../../../test/until.ts';
import { hysteresis, readingLine } from '../place/reading-line.ts';
import { viewOf } from '../place/view.ts';
import { ReadingSteps } from './reading-steps.ts';
import type { StepRequest } from '../../../story/markup/reading-plan.ts';

/** Creates a column of steps, each 400 px high, in a scrollable page. */
async function setUp() {
  const list = document.createElement('ol');
  for (let i = 0; i < 5; i++) {
    const step = document.createElement('li');
    step.style.height = '400px';
    step.dataset['dsFor'] = 'figure';
    step.dataset['dsTime'] = `${i}s`;
    step.innerHTML = '<a href="#figure">go</a>';
    list.append(step);
  }
  list.style.cssText = 'margin: 0; padding: 0 0 3000px';
  const figure = document.createElement('div');
  figure.id = 'figure';
  document.body.append(figure, list);
  let plan: readonly StepRequest[] = [];
  const orders: (StepRequest | undefined)[] = [];
  const panels = { open: false };
  const steps = new ReadingSteps(
    figure,
    {
      useSteps: (all) => {
        plan = all;
      },
      stepDriver: { isAhead: false, arrive: () => undefined, goTo: (step) => void orders.push(plan[step]) },
    },
    {
      closePanels: () => {
        panels.open = false;
      },
      report: () => undefined,
      loadControls: () => assert.fail('no step has a control'),
      loadTempo: () => Promise.resolve(() => ({})),
      loadWords: () => assert.fail('these steps have no pointing words'),
    },
  );
  steps.hostConnected();
  await until(() => list.hasAttribute('data-ds-steps'), 'the tracker');
  const current = () => [...list.children].map((step) => (step.hasAttribute('aria-current') ? 1 : 0)).join('');
  const comesTo = (marks: string, what = 'there') => until(() => current() === marks, `${marks} (${what})`);
  return {
    figure,
    list,
    orders,
    steps,
    panels,
    current,
    comesTo,
    end: () => {
      steps.hostDisconnected();
      figure.remove();
      list.remove();
      scrollTo(0, 0);
    },
  };
}

describe('reading steps', () => {
  it('mark one current step as the page scrolls, and drive the diagram to its time', async function () {
    const { list, orders, current, comesTo, end } = await setUp();
    const driven = (...times: number[]) =>
      until(() => orders.map((order) => order?.timeMs).join() === times.join(), `the orders ${times.join()}`);
    try {
      const { top } = list.getBoundingClientRect();
      assert.equal(list.getAttribute('data-ds-steps'), 'figure');
      assert.equal(current(), '10000');
      await driven(0);
      scrollTo(0, top + 800 - innerHeight * 0.5);
      await comesTo('00100');
      await driven(0, 2000);
      scrollTo(0, 5000);
      await comesTo('00001');
      await driven(0, 2000, 4000);
      scrollTo(0, 0);
      await comesTo('10000');
      await driven(0, 2000, 4000, 0);
    } finally {
      end();
    }
  });

  it('are not skipped when the page scrolls one pixel at a time, in either direction', async () => {
    const { list, comesTo, end } = await setUp();
    const steps = [...list.querySelectorAll('li')];
    // Chromium's observers round the position of an ancestor with containment.
    list.style.cssText += ';contain:paint;padding-top:100vh;position:relative;top:.45px';
    // Each step then crosses the line at another fraction of a pixel.
    for (const step of steps) step.style.height = '400.22px';
    const cross = async (at: number, direction: 1 | -1) => {
      const edge = readingLine(0, viewOf(list)) - (direction * hysteresis) / 2;
      const offset = Math.round(scrollY + steps[at]!.getBoundingClientRect().top - edge);
      for (let px = -3; px <= 7; px++) {
        scrollTo(0, offset + direction * px);
        await observersReported();
      }
    };
    const only = (current: number) => steps.map((_, at) => Number(at === current)).join('');
    try {
      for (const at of [1, 2, 3, 4]) {
        await cross(at, 1);
        await comesTo(only(at), 'down');
      }
      for (const at of [4, 3, 2, 1]) {
        await cross(at, -1);
        await comesTo(only(at - 1), 'up');
      }
    } finally {
      end();
    }
  });

  it('close an open panel and keep driving the diagram', async () => {
    const { orders, panels, end } = await setUp();
    try {
      await until(() => orders.length === 1, 'the first step');
      panels.open = true;
      scrollTo(0, 5000);
      await until(() => orders.at(-1)?.timeMs === 4000, 'the last step');
      assert.equal(panels.open, false);
    } finally {
      end();
    }
  });

  it('become current when they get keyboard focus', async () => {
    const { list, orders, current, end } = await setUp();
    try {
      for (const index of [3, 1]) {
        list.children[index]!.querySelector('a')!.focus({ preventScroll: true });
        await until(() => orders.at(-1)?.timeMs === index * 1000, `step ${index}`);
        assert.equal(current().indexOf('1'), index);
      }
    } finally {
      end();
    }
  });

  it('become current when the caret enters them, unless a pointer put it there', async () => {
    const { list, orders, current, end } = await setUp();
    const moveCaret = (index: number): Promise<unknown> => {
      getSelection()!.collapse(list.children[index]!.querySelector('a')!.firstChild, 1);
      return new Promise((resolve) => document.addEventListener('selectionchange', resolve, { once: true }));
    };
    try {
      await moveCaret(3);
      assert.equal(current(), '00010');
      await until(() => orders.at(-1)?.timeMs === 3000, 'the step with the caret');
      list.children[1]!.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
      await moveCaret(1);
      assert.equal(current(), '00010');
      await moveCaret(2);
      assert.equal(current(), '00100');
    } finally {
      getSelection()!.removeAllRanges();
      end();
    }
  });

  it('stay current while a screen reader scrolls the caret to the top, but not when the reader scrolls', async () => {
    const { list, comesTo, current, end } = await setUp();
    const link = list.children[2]!.querySelector('a')!;
    link.style.cssText = 'position: relative; top: 350px';
    try {
      getSelection()!.collapse(link.firstChild, 1);
      await new Promise((resolve) => document.addEventListener('selectionchange', resolve, { once: true }));
      link.scrollIntoView();
      await until(() => link.getBoundingClientRect().top > 50, 'the step back at the line');
      // The observers must see the step at the line before it leaves again.
      await frames();
      assert.equal(current(), '00100');
      list.dispatchEvent(new WheelEvent('wheel', { bubbles: true }));
      link.scrollIntoView();
      await comesTo('00010');
    } finally {
      getSelection()!.removeAllRanges();
      end();
    }
  });

  it('become current a third of the way down the space below a sticky diagram', async () => {
    const { figure, list, comesTo, end } = await setUp();
    try {
      figure.style.cssText = 'position: sticky; top: 50px; height: 250px';
      dispatchEvent(new Event('resize'));
      const { top } = list.getBoundingClientRect();
      const line = 300 + (innerHeight - 300) * 0.35;
      scrollTo(0, top + 800 - line - 20);
      await comesTo('01000', 'twenty px below it');
      scrollTo(0, top + 800 - line + 20);
      await comesTo('00100', 'twenty px above it');
    } finally {
      end();
    }
  });

  it('prevent their link from scrolling while the diagram is in view', async () => {
    const { figure, list, end } = await setUp();
    try {
      const pressed = (): boolean => {
        const event = new MouseEvent('click', { bubbles: true, cancelable: true });
        // Suppress the browser's fragment navigation, which is not under test.
        addEventListener('click', (late) => late.preventDefault(), { once: true });
        let kept = false;
        list.addEventListener('click', ({ defaultPrevented }) => (kept = defaultPrevented), { once: true });
        list.children[1]?.querySelector('a')?.dispatchEvent(event);
        return kept;
      };
      figure.style.cssText = 'position: sticky; top: 0; height: 200px';
      assert.equal(pressed(), true);
      figure.style.cssText = 'position: absolute; top: -500px; height: 200px';
      assert.equal(pressed(), false);
    } finally {
      end();
    }
  });

  it('drive the diagram immediately when their link is clicked', async () => {
    const { list, orders, current, end } = await setUp();
    try {
      const link = list.children[3]?.querySelector('a');
      link?.addEventListener('click', (event) => event.preventDefault());
      link?.click();
      assert.equal(current(), '00010');
      assert.deepEqual(
        orders.map((order) => order?.timeMs),
        [3000],
      );
    } finally {
      end();
    }
  });

  it('remove their attributes on disconnect', async () => {
    const { list, steps, end } = await setUp();
    steps.hostDisconnected();
    assert.equal(list.querySelectorAll('[aria-current]').length, 0);
    assert.equal(list.hasAttribute('data-ds-steps'), false);
    end();
  });
});
