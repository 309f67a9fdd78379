import { assert } from '../../../../test/assert.ts';
import { emulateMedia } from '../../../../test/driver.ts';
import { materialColours } from '../../../scene/bodies/materials.ts';
import { contrast, TOKENS } from '../../../scene/palette.ts';
import { formatTime } from '../../../story/text/format.ts';
import { insetsAt, layoutAt } from '../../../story/picture/breakpoints.ts';
import { FakeViewModel } from '../../../../test/base/fake-view-model.ts';
import { mountDiagram } from '../../../../test/base/mount.ts';
import type { MountedDiagram } from '../../../../test/base/mount.ts';
import { readColours, tokenRules } from '../style/tokens.ts';

describe('the shell', () => {
  const figures: MountedDiagram[] = [];
  const mount = (width: number, view = new FakeViewModel(), setUp?: (element: HTMLElement) => void): MountedDiagram => {
    const figure = mountDiagram(view, document.body, (element) => {
      element.style.width = `${width}px`;
      setUp?.(element);
    });
    figures.push(figure);
    return figure;
  };
  const press = (element: Element, key: string): boolean =>
    !element.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, composed: true, cancelable: true }));

  afterEach(() => {
    for (const figure of figures.splice(0)) {
      figure.shell.dispose();
      figure.element.remove();
    }
  });

  it('handles the play, step and reset shortcuts, and ignores Ctrl+R', () => {
    const view = new FakeViewModel();
    const figure = mount(700, view);
    const play = figure.find('.play');
    for (const key of ['k', ',', '.', 'r']) assert.ok(press(play, key), `${key} is handled`);
    assert.deepEqual(view.asked, ['pause', 'step -1', 'step 1', 'reset']);
    play.dispatchEvent(new KeyboardEvent('keydown', { key: 'r', ctrlKey: true, bubbles: true }));
    assert.equal(view.asked.length, 4);
  });

  it('keeps keys that its own fields and buttons use from the page, and lets others through', () => {
    const figure = mount(700);
    const heard: string[] = [];
    const listen = ({ type, key }: KeyboardEvent): void => void heard.push(`${type} ${key}`);
    const types = ['keydown', 'keypress', 'keyup'] as const;
    /** Returns the key events that reach the page from an element inside the diagram or slotted by the author. */
    const heardOf = (markup: string, keys: readonly string[], into: Node = figure.find('.base')): string => {
      const box = document.createElement('div');
      box.slot = 'caption';
      box.innerHTML = markup;
      into.appendChild(box);
      heard.length = 0;
      for (const key of keys)
        for (const type of types)
          box.firstElementChild!.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true, composed: true }));
      box.remove();
      return heard.join();
    };
    for (const type of types) document.addEventListener(type, listen);
    try {
      for (const field of ['<input type="text">', '<textarea></textarea>', '<select></select>'])
        assert.equal(heardOf(field, ['/', 's', 'Enter', ' ', 'Escape']), '', field);
      assert.equal(heardOf('<input type="range">', ['/', 'ArrowLeft']), '');
      assert.equal(heardOf('<button></button>', [' ', 'Enter']), '');
      assert.equal(heardOf('<button></button>', ['x']), 'keydown x,keypress x,keyup x');
      assert.equal(
        heardOf('<input type="text">', ['x'], figure.element),
        'keydown x,keypress x,keyup x',
        'not its own',
      );
    } finally {
      for (const type of types) document.removeEventListener(type, listen);
    }
  });

  it('shows cards beside the stage if there is room, and otherwise a line of facts below it', () => {
    const wide = mount(1000);
    assert.ok(wide.find('.cards').offsetHeight > 0, 'cards are seen');
    assert.equal(wide.root.querySelector('.line'), null);
    const middle = mount(640);
    assert.equal(middle.root.querySelector('.cards'), null);
    assert.ok(middle.find('.line').textContent.includes('Entry 7 is on S1 and S5.'));
    assert.equal(layoutAt(861), 'wide');
    assert.equal(layoutAt(860), 'middle');
    assert.equal(layoutAt(460), 'phone');
    assert.equal(insetsAt(900).right, 286);
    assert.equal(insetsAt(900, true).left, 286);
  });

  it('makes the stage 8:5, or 1:1 on phones, and fits it to the author’s height down to 80 px', () => {
    assert.equal(mount(640).find('.stage').offsetHeight, 400);
    assert.equal(mount(360).find('.stage').offsetHeight, 360);
    const sized = mount(640, new FakeViewModel(), (element) => {
      element.style.height = '420px';
    });
    assert.equal(sized.find('.root').offsetHeight, 420);
    assert.ok(sized.find('.stage').offsetHeight < 400, 'the stage gave way');
    const low = mount(640, new FakeViewModel(), (element) => {
      element.style.height = '200px';
    });
    assert.ok(low.find('.stage').offsetHeight >= 80, 'not less');
    const tall = mount(640, new FakeViewModel(), (element) => {
      element.style.height = '700px';
    });
    assert.equal(tall.find('.base').offsetHeight, 700);
    assert.ok(tall.find('.stage').offsetHeight > 500, 'the stage took what was left');
  });

  it('keeps its height when the controls load', async () => {
    for (const width of [1000, 640, 360]) {
      const figure = mount(width);
      const before = figure.element.offsetHeight;
      await figure.shell.loadControls();
      assert.equal(figure.element.offsetHeight, before, `${width} px`);
    }
  });

  it('keeps controls and text within bounds at 320 px and at double text size', async () => {
    for (const [width, size] of [
      [320, 1],
      [320, 2],
      [640, 2],
      [1000, 2],
    ] as const) {
      const figure = mount(width);
      figure.shell.root!.style.setProperty('--_px', `${size}px`);
      await figure.shell.loadControls();
      // The controls are measured only after their first render.
      figure.draw();
      const base = figure.find('.base').getBoundingClientRect();
      for (const part of figure.root.querySelectorAll<HTMLElement>(
        '.controls .button, .scrubber, .time, .line p, .line dd, .title',
      )) {
        if (part.offsetParent === null) continue;
        const box = part.getBoundingClientRect();
        assert.ok(
          box.left >= base.left - 1 && box.right <= base.right + 1 && box.bottom <= base.bottom + 1,
          `${part.className} at ${width} px and type × ${size}: ${Math.round(box.left)}–${Math.round(box.right)}`,
        );
      }
    }
  });

  it('replaces the sentence with the current caption, or shows both if there is room', async () => {
    const view = new FakeViewModel();
    view.caption = { fromMs: 0, untilMs: 1_000, text: 'Now watch S1.' };
    assert.equal(mount(640, view).find('.line p').textContent, 'Now watch S1.');
    const wide = mount(1000, view);
    await wide.shell.loadControls();
    const said = [...wide.root.querySelectorAll('.cards p:not(.card-title)')].map((each) => each.textContent);
    assert.deepEqual(said, ['Entry 7 is on S1 and S5. It needs one more replica to commit.', 'Now watch S1.']);
  });

  it('lists recent events below the table, newest first', () => {
    const view = new FakeViewModel();
    view.printing = true;
    view.recentEvents = [
      { timeUs: 100_000, seq: 1, type: 'raft.candidate', data: {} },
      { timeUs: 120_000, seq: 2, type: 'raft.leader', data: {} },
    ];
    const items = [...mount(640, view).root.querySelectorAll('ol.log li')].map((each) => each.textContent);
    assert.deepEqual(items, ['120\u202fms raft.leader', '100\u202fms raft.candidate']);
  });

  it('shrinks the stage for a longer sentence, so that the content below does not move', () => {
    const view = new FakeViewModel();
    for (const width of [360, 640]) {
      const { sentence } = new FakeViewModel();
      view.sentence = sentence;
      const figure = mount(width, view);
      const [whole, line, stage] = [figure.element, figure.find('.line'), figure.find('.stage')];
      const before = [whole, line, stage].map((each) => each.offsetHeight);
      view.sentence = {
        strong: 'A very long sentence that goes on and on, about one thing and another.',
        rest: 'It needs five lines at this width, or six, and says the same again and again until there is no room left for it in two lines.',
      };
      figure.draw();
      const grown = line.offsetHeight - before[1]!;
      assert.ok(grown > 0, `the line grows by ${grown} px`);
      assert.deepEqual([whole.offsetHeight, stage.offsetHeight], [before[0], before[2]! - grown]);
      view.sentence = { strong: 'Short.', rest: '' };
      figure.draw();
      assert.equal(line.offsetHeight, before[1]! + grown, 'and does not shrink back');
    }
  });

  it('replaces the cards with a line of readouts if panels are disabled, without changing its height', () => {
    const view = new FakeViewModel();
    const figure = mount(1200, view);
    const height = figure.find('.base').offsetHeight;
    view.allowsCards = false;
    figure.draw();
    assert.equal(figure.root.querySelector('.cards'), null);
    assert.ok(figure.find('.line').offsetHeight > 0);
    assert.closeTo(figure.find('.base').offsetHeight, height, 1);
  });

  it('keeps the play icon visible on a transparent surface', () => {
    const figure = mount(640);
    figure.find('.root').style.setProperty('--ds-surface', 'transparent');
    const { color } = getComputedStyle(figure.find('.play svg'));
    const { backgroundColor } = getComputedStyle(figure.find('.play'));
    assert.match(color, /^rgb\(/);
    assert.ok(color !== backgroundColor);
  });

  it('renders its four slots, and hides an empty caption', () => {
    const figure = mount(640);
    assert.deepEqual(
      [...figure.root.querySelectorAll('slot')].map((slot) => slot.name),
      ['description', '', 'strip', 'caption'],
    );
    assert.ok(figure.find('.caption').hidden);
  });

  it('shows a slotted caption', async () => {
    const figure = mount(640);
    const caption = document.createElement('span');
    caption.slot = 'caption';
    caption.textContent = 'Five servers.';
    figure.element.append(caption);
    await new Promise((resolve) =>
      figure.find('slot[name=caption]').addEventListener('slotchange', resolve, { once: true }),
    );
    await Promise.resolve();
    assert.ok(!figure.find('.caption').hidden);
  });

  it('fills the table when it is opened, and refreshes it on pause', async () => {
    const view = new FakeViewModel();
    const figure = mount(640, view);
    assert.equal(figure.root.querySelector('table'), null);
    const details = figure.find('details');
    const toggled = new Promise((resolve) => details.addEventListener('toggle', resolve, { once: true }));
    details.setAttribute('open', '');
    await toggled;
    assert.equal(figure.root.querySelectorAll('tbody tr').length, 3);
    view.table = { ...view.table, rows: [['S1', 'Follower', '5', '7']] };
    figure.draw();
    assert.equal(figure.root.querySelectorAll('tbody tr').length, 3, 'a running table stands for a second');
    view.pause();
    assert.equal(figure.root.querySelectorAll('tbody tr').length, 1, 'a pause brings it up to date');
  });

  it('prints no raw data', () => {
    const view = new FakeViewModel();
    view.table = { caption: 'State', columns: ['Node', 'orders'], rows: [['Shop', '[{name: "7"}]']], rawFrom: 1 };
    view.printing = true;
    const cells = [...mount(640, view).root.querySelectorAll('th, td')];
    assert.deepEqual(
      cells.map(({ textContent }) => textContent),
      ['Node', 'Shop'],
    );
  });

  it('prints its table even if it was closed, and closes it afterwards', async () => {
    const view = new FakeViewModel();
    const figure = mount(640, view);
    view.printing = true;
    figure.draw();
    assert.equal(figure.root.querySelectorAll('tbody tr').length, 3);
    view.printing = false;
    figure.draw();
    await new Promise((resolve) => setTimeout(resolve));
    assert.equal(figure.root.querySelector('table'), null);
    assert.ok(!figure.find('details').hasAttribute('open'));
  });

  it('hides the control bar with no-controls, but keeps a pause button that covers no text', async () => {
    const view = new FakeViewModel();
    view.noControls = true;
    const figure = mount(640, view);
    await figure.shell.loadControls();
    assert.equal(figure.root.querySelectorAll('.base > .controls').length, 0);
    figure.find('.play').click();
    assert.deepEqual(view.asked, ['pause']);
    const pause = figure.find('.play').getBoundingClientRect();
    for (const word of figure.root.querySelectorAll('.line dt, .line dd, .line p')) {
      const { left, top } = word.getBoundingClientRect();
      assert.ok(left >= pause.right || top >= pause.bottom, `${word.textContent} is covered`);
    }
  });

  it('resolves the author’s named and hsl() colours to hex', () => {
    const figure = mount(640, new FakeViewModel(), (element) => {
      element.style.setProperty('--ds-leader', 'rebeccapurple');
      element.style.setProperty('--ds-surface', 'hsl(0 100% 50%)');
    });
    const { root } = figure.shell;
    if (!root) throw new Error('The shell has no root.');
    const { childElementCount } = root;
    const colours = readColours(root, 'dark');
    assert.equal(colours['leader'], '#663399');
    assert.equal(colours['leader-body'], '#663399', 'the lit face follows its hue');
    assert.equal(colours['surface'], '#ff0000');
    assert.equal(colours['follower'], '#38cdeb');
    assert.equal(root.childElementCount, childElementCount);
  });

  afterEach(() => emulateMedia({ colorScheme: 'no-preference' }));

  it('keeps enough contrast between bodies, background and ink in forced colours', async () => {
    const asForced = new CSSStyleSheet();
    asForced.replaceSync(tokenRules().replaceAll('(forced-colors:active)', 'all'));
    for (const scheme of ['dark', 'light'] as const) {
      await emulateMedia({ colorScheme: scheme });
      const view = new FakeViewModel();
      view.scheme = scheme;
      const figure = mount(640, view);
      figure.root.adoptedStyleSheets = [...figure.root.adoptedStyleSheets, asForced];
      const colours = readColours(figure.shell.root!, scheme);
      const apart = (one: string, other: string): number => contrast(colours[one]!, colours[other]!);
      for (const token of TOKENS.filter((each) => each.endsWith('-body'))) {
        assert.ok(apart(token, 'ink') >= 4.5, `${scheme}: ink on ${token}`);
        assert.ok(contrast(colours[token]!, materialColours.paper) >= 2, `${scheme}: white details on ${token}`);
        // On a light background, the outline provides the contrast.
        const seen = scheme === 'dark' ? token : token.replace(/-body$/, '');
        assert.ok(apart(seen, 'plate') >= 3, `${scheme}: ${seen} on the plate`);
      }
    }
  });

  it('formats simulated times with a unit, at a precision that suits the span', () => {
    assert.equal(formatTime(320.9, 'en', 2_400), '320\u202fms');
    assert.equal(formatTime(1_280, 'en', 2_400), '1.28\u202fs');
    assert.equal(formatTime(12_800, 'en', 60_000), '12.8\u202fs');
    assert.equal(formatTime(320, 'en', 60_000), '0.3\u202fs');
    assert.equal(formatTime(12_800, 'de', 60_000), '12,8\u202fs');
    assert.equal(formatTime(252_000, 'en', 3_000_000), '4\u202fmin 12\u202fs');
    assert.equal(formatTime(28_800_000, 'en'), '8\u202fh 00\u202fmin');
    assert.equal(formatTime(Infinity, 'en'), '∞');
  });
});
