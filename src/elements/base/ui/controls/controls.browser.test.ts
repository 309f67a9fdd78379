import { resetMouse, sendMouse } from '@web/test-runner-commands';
import { assert } from '../../../../../test/assert.ts';
import { wordsOf } from '../../../../../test/visible-text.ts';
import { violations } from '../../../../../test/axe.ts';
import { until } from '../../../../../test/until.ts';
import { withRingWords, FakeViewModel } from '../../../../../test/base/fake-view-model.ts';
import { pick, unfold } from '../../../../../test/base/menu.ts';
import { mountDiagram, withControls } from '../../../../../test/base/mount.ts';
import type { MountedDiagram } from '../../../../../test/base/mount.ts';
import { spacedTicks } from './transport.ts';
import type { ActionSpec } from '../../../../story/action-spec.ts';

describe('the controls', () => {
  const figures: MountedDiagram[] = [];
  async function mount(view: FakeViewModel, width = 700): Promise<MountedDiagram> {
    const figure = mountDiagram(view, document.body, (element) => {
      element.style.width = `${width}px`;
    });
    figures.push(figure);
    return withControls(figure, view);
  }
  const isSeen = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true });
  function button(figure: MountedDiagram, name: string): HTMLElement {
    const found = [...figure.root.querySelectorAll<HTMLElement>('button')].find(
      (each) => (each.getAttribute('aria-label') ?? each.textContent).trim() === name && isSeen(each),
    );
    if (!found) throw new Error(`There is no button ${name}.`);
    return found;
  }
  const key = (element: Element, name: string): KeyboardEvent => {
    const event = new KeyboardEvent('keydown', { key: name, bubbles: true, composed: true, cancelable: true });
    element.dispatchEvent(event);
    return event;
  };

  afterEach(() => {
    for (const figure of figures.splice(0)) {
      figure.shell.dispose();
      figure.element.remove();
    }
  });

  it('load the drag gestures for a pointer that arrived before them', async () => {
    const view = new FakeViewModel();
    const figure = mountDiagram(view, document.body);
    figures.push(figure);
    const { x, y } = figure.find('.nodes').getBoundingClientRect();
    try {
      await sendMouse({ type: 'move', position: [Math.round(x + 40), Math.round(y + 100)] });
      await until(() => figure.find('.nodes').matches(':hover'), 'the pointer');
      view.lacks = undefined;
      await figure.shell.loadControls();
      await until(() => view.lacks === null, 'the gestures');
    } finally {
      await resetMouse();
    }
  });

  it('add no heading to the outline of the page', async () => {
    const figure = await mount(new FakeViewModel(), 1000);
    assert.ok(figure.find('.card-title'));
    assert.equal(figure.root.querySelector('h1, h2, h3, h4, h5, h6'), null);
  });

  it('leave the actions to the menu if that layer is hidden', async () => {
    const view = new FakeViewModel();
    view.lesson = { ...view.lesson, shows: (layer) => layer !== 'actions' };
    const figure = await mount(view, 1000);
    assert.equal(figure.root.querySelectorAll('.controls .verb').length, 0);
    assert.ok(figure.find('.scrubber'));
    button(figure, 'More actions').click();
    await until(() => figure.root.querySelector('.sheet .verb') !== null, 'the menu');
    assert.ok(button(figure, 'Crash leader'));
  });

  it('seek with the slider by pointer or keyboard, and expose the time in aria-valuetext', async () => {
    const view = new FakeViewModel();
    const figure = await mount(view);
    const slider = figure.find('.scrubber input') as HTMLInputElement;
    assert.equal(slider.getAttribute('aria-valuetext'), '320\u202fms of 560\u202fms');
    slider.value = '100';
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    key(slider, 'ArrowRight');
    key(slider, 'PageDown');
    key(slider, 'End');
    key(slider, 'Home');
    assert.deepEqual(view.asked, ['seek 100', 'seek 106', 'seek 50', 'seek 560', 'seek 0']);
    assert.ok(!key(slider, 'Tab').defaultPrevented, 'Tab leaves');
  });

  it('show the progress of a slow seek, and cancel it by button or Escape', async () => {
    const view = new FakeViewModel();
    const figure = await mount(view);
    const region = figure.find('.way');
    assert.deepEqual([region.getAttribute('aria-live'), wordsOf(region)], ['polite', '']);
    for (const end of [
      () => button(figure, 'Stop here').click(),
      () => key(figure.find('.scrubber input'), 'Escape'),
    ]) {
      view.progress = { toMs: 500, share: 0.25 };
      view.update();
      assert.match(wordsOf(region), /^Seeking to 500\u202fms/);
      assert.equal(region.querySelector('progress')?.value, 0.25);
      assert.equal(figure.find('.time').textContent, '500\u202fms', 'the slider stands where it was put');
      assert.deepEqual(await violations(figure.element), []);
      end();
      assert.deepEqual(view.asked.splice(0), ['stay', 'say aside Now at 320\u202fms.']);
      assert.equal(wordsOf(region), '');
    }
  });

  it('update the time and scrubber without a render while paused', async () => {
    const view = new FakeViewModel();
    view.playing = false;
    const figure = await mount(view);
    view.currentTime = 280;
    figure.shell.tick();
    assert.equal(figure.find('.time').textContent, '280\u202fms');
    assert.equal(figure.find('.scrubber').style.getPropertyValue('--at'), '0.5000');
  });

  it('skip DOM writes during playback until the thumb moves by a whole px', async () => {
    const view = new FakeViewModel();
    view.playing = true;
    const figure = await mount(view);
    const watch = new MutationObserver(() => undefined);
    watch.observe(figure.find('.controls'), { subtree: true, attributes: true, childList: true });
    const writesAfter = (px: number): number => {
      view.currentTime += (px * view.scrubberEnd) / figure.find('.scrubber').clientWidth;
      figure.shell.tick();
      return watch.takeRecords().length;
    };
    assert.deepEqual([0.4, 0.4, 0.4, 0.4, 20].map(writesAfter), [0, 0, 1, 0, 1]);
    view.update();
    assert.equal(figure.find('.time').textContent, `${Math.floor(view.currentTime)}\u202fms`);
  });

  it('run the concept’s actions on their targets, and step in both directions', async () => {
    const view = new FakeViewModel();
    const figure = await mount(view, 800);
    button(figure, 'Crash leader').click();
    button(figure, 'Heal').click();
    button(figure, 'Next event').click();
    button(figure, 'More actions').click();
    button(figure, 'Previous event').click();
    assert.deepEqual(view.asked, ['act crash leader', 'act heal', 'step 1', 'step -1']);
  });

  it('show a mode as a switch, with the current choice pressed', async () => {
    const view = new FakeViewModel();
    const choice = (label: string) =>
      ({
        action: 'choose',
        appears: 'bar',
        verb: { label, target: label.toLowerCase(), choice: { of: 'Kept' as string, inForce: () => false } },
      }) as ActionSpec;
    view.actions = [...view.actions, choice('CP'), choice('AP'), choice('CA')];
    view.chosen = 'AP';
    const figure = await mount(view, 800);
    const group = figure.find('.switch');
    assert.deepEqual([group.getAttribute('role'), group.getAttribute('aria-label')], ['group', 'Kept']);
    assert.deepEqual(
      [...group.querySelectorAll('button')].map((each) => [wordsOf(each), each.ariaPressed]),
      [
        ['CP', 'false'],
        ['AP', 'true'],
        ['CA', 'false'],
      ],
    );
    button(figure, 'CA').click();
    button(figure, 'AP').click();
    assert.deepEqual(view.asked, ['act choose ca'], 'what is in force is not chosen again');
    assert.throws(() => button(figure, 'Heal'), /no button/, 'it takes the room of a verb');
  });

  it('keep a switch in a narrow bar, but move it to the sheet if it does not fit beside the main action', async () => {
    const view = new FakeViewModel();
    const choice = (label: string) =>
      ({
        action: 'choose',
        appears: 'bar',
        verb: { label, choice: { of: 'Kept' as string, inForce: () => false } },
      }) as ActionSpec;
    view.actions = [...view.actions, choice('CP'), choice('AP')];
    const shows = (figure: MountedDiagram, text: string) => {
      try {
        return button(figure, text).getClientRects().length > 0;
      } catch {
        return false;
      }
    };
    for (const [width, there] of [
      [640, true],
      [320, false],
    ] as const) {
      const figure = await mount(view, width);
      assert.equal(shows(figure, 'CP'), there, `${width} px`);
      assert.ok(shows(figure, 'Crash leader'), 'the main button');
      button(figure, 'More actions').click();
      assert.ok(shows(figure, 'CP') && shows(figure, 'Crash leader'), `${width} px, everything`);
      figure.element.remove();
    }
    view.actions = [...new FakeViewModel().actions, choice('exactly once'), choice('at least once')];
    const long = await mount(view, 400);
    assert.equal(shows(long, 'exactly once'), false);
    button(long, 'More actions').click();
    assert.match(long.find('.more .group select').textContent, /exactly once/);
  });

  it('keep one action in a narrow bar, and move the other to the sheet', async () => {
    const figure = await mount(new FakeViewModel(), 340);
    assert.throws(() => button(figure, 'Heal'), /no button/);
    button(figure, 'Crash leader');
    button(figure, 'More actions').click();
    button(figure, 'Heal');
  });

  it('show a non-standard speed, and set a new one', async () => {
    const view = new FakeViewModel();
    view.speed = 3;
    const figure = await mount(view);
    button(figure, 'More actions').click();
    const select = figure.find('.more .speed') as HTMLSelectElement;
    assert.equal(select.selectedOptions[0]?.textContent, '3×');
    select.value = '0.25';
    select.dispatchEvent(new Event('change'));
    assert.deepEqual(view.asked, ['speed 0.25']);
  });

  it('crash a node, send text and partition the system from the actions sheet', async () => {
    const view = new FakeViewModel();
    const figure = await mount(view);
    const open = (): Promise<void> => {
      button(figure, 'More actions').click();
      return unfold(figure.root);
    };
    await open();
    pick(figure.find('.pick select') as HTMLSelectElement, 'S4');
    button(figure, 'Crash').click();
    await open();
    const field = figure.find('.field input') as HTMLInputElement;
    field.value = ' y=2 ';
    button(figure, 'Write').click();
    await open();
    const cut = button(figure, 'Cut in two') as HTMLButtonElement;
    assert.ok(cut.disabled, 'one side is empty');
    for (const box of [...figure.root.querySelectorAll<HTMLInputElement>('.check input')].slice(3)) box.click();
    cut.click();
    assert.deepEqual(view.asked, [
      'act crash n4',
      'act write {"command":"y=2"}',
      'act cut {"groups":"n1,n2,n3|n4,n5","add":false}',
    ]);
  });

  it('honour clicks made before the sheet’s code has loaded', async () => {
    const view = new FakeViewModel();
    const figure = mountDiagram(view, document.body);
    figures.push(figure);
    await figure.shell.loadControls();
    assert.equal(view.lacks, undefined, 'nothing else is fetched by itself');
    const more = button(figure, 'More actions');
    more.focus();
    for (let press = 0; press < 3; press++) more.click();
    assert.ok(figure.root.activeElement === more, 'focus waits');
    await until(() => figure.root.activeElement?.matches('.sheet.more') === true, 'the sheet, with focus');
    assert.equal(more.getAttribute('aria-expanded'), 'true');
  });

  it('close the sheet on Escape, and return focus to its button', async () => {
    const figure = await mount(new FakeViewModel());
    const more = button(figure, 'More actions');
    more.focus();
    more.click();
    const sheet = figure.find('.sheet.more');
    assert.ok(figure.root.activeElement === sheet, 'the sheet has focus');
    assert.equal(more.getAttribute('aria-expanded'), 'true');
    assert.ok(key(sheet, 'Escape').defaultPrevented);
    assert.equal(figure.root.querySelector('.sheet'), null);
    assert.ok(figure.root.activeElement === more, 'focus is back');
    assert.ok(!key(more, 'Escape').defaultPrevented, 'nothing is open: the page gets the key');
  });

  it('toggle the list of keyboard shortcuts with ?', async () => {
    const figure = await mount(new FakeViewModel());
    key(figure.find('.node'), '?');
    assert.ok(figure.find('.sheet.keys').textContent.includes('Play or pause'));
    key(figure.find('.sheet.keys'), '?');
    assert.equal(figure.root.querySelector('.sheet'), null);
  });

  it('ignore shortcuts while the reader is typing', async () => {
    const view = new FakeViewModel();
    const figure = await mount(view);
    button(figure, 'More actions').click();
    assert.ok(!key(figure.find('.field input'), 'k').defaultPrevented);
    assert.deepEqual(view.asked, []);
  });

  it('offer no crash, freeze or other faults in a readonly diagram', async () => {
    const view = new FakeViewModel();
    view.readonlyMode = true;
    view.selection = { kind: 'node', id: 'n1' };
    const figure = await mount(view);
    assert.throws(() => button(figure, 'Crash leader'));
    button(figure, 'More actions').click();
    assert.equal(figure.root.querySelector('.more :is(.verb, .field, .pick, .check)'), null);
    assert.throws(() => button(figure, 'Freeze'));
  });

  it('switch between branches', async () => {
    const view = new FakeViewModel();
    view.branches = [
      ...view.branches,
      { id: 'b1', parent: 'b0', forkedAtUs: 200_000, endUs: 300_000, label: 'crash n1' },
    ];
    const figure = await mount(view);
    button(figure, 'More actions').click();
    await unfold(figure.root);
    button(figure, 'crash n1 at 200\u202fms').click();
    assert.deepEqual(view.asked, ['seek 300 b1']);
  });

  it('omit overlapping ticks', () => {
    const tick = (
      timeMs: number,
      role: 'leader' | 'fail',
    ): { timeMs: number; role: 'leader' | 'fail'; label: string } => ({ timeMs, role, label: '' });
    const kept = spacedTicks(
      [tick(100, 'leader'), tick(101, 'leader'), tick(102, 'fail'), tick(200, 'leader'), tick(2_000, 'leader')],
      1_000,
    );
    assert.deepEqual(
      kept.map((each) => each.timeMs),
      [100, 102, 200],
    );
  });

  it('have buttons and fields of at least 24 × 24 px', async () => {
    for (const width of [1000, 640, 360]) {
      const figure = await mount(new FakeViewModel(), width);
      button(figure, 'More actions').click();
      await unfold(figure.root);
      for (const target of figure.root.querySelectorAll<HTMLElement>(
        'button, select, input:not([type=checkbox]), label.check',
      )) {
        if (target.offsetParent === null) continue;
        const { width: across, height } = target.getBoundingClientRect();
        assert.ok(across >= 24 && height >= 24, `${target.className || target.tagName} is ${across} × ${height}`);
      }
    }
  });

  it('stay on one line from 320 to 1280 px, and keep overflowing actions available in the sheet', async () => {
    const view = new FakeViewModel();
    const choice = (label: string) =>
      ({
        action: 'choose',
        appears: 'bar',
        verb: { label, choice: { of: 'Kept' as string, inForce: () => false } },
      }) as ActionSpec;
    view.actions = [...view.actions, choice('asynchronous'), choice('synchronous')];
    const figure = await mount(view, 300);
    const offered = ['asynchronous', 'synchronous', 'Crash leader', 'Heal'];
    const seen = new Set<string>();
    for (let width = 320; width <= 1280; width += 20) {
      figure.element.style.width = `${width}px`;
      figure.draw();
      const tops = [...figure.root.querySelectorAll('.controls > *')].filter(isSeen).map((part) => {
        const { top, bottom } = part.getBoundingClientRect();
        return Math.round((top + bottom) / 2);
      });
      assert.ok(Math.max(...tops) - Math.min(...tops) <= 4, `${width} px: a second line`);
      const inBar = offered.filter((name) => {
        try {
          return button(figure, name) !== null;
        } catch {
          return false;
        }
      });
      seen.add(inBar.join());
      button(figure, 'More actions').click();
      const options = [...figure.root.querySelectorAll('.more .group option')].map(wordsOf);
      for (const name of offered) if (!options.includes(name)) button(figure, name);
      button(figure, 'Close').click();
    }
    assert.deepEqual([...seen], ['Crash leader', 'asynchronous,synchronous,Crash leader']);
  });

  it('show only the leading cards that fit completely, and all of them on request', async () => {
    for (const [width, height] of [
      [861, ''],
      [1000, ''],
      [1000, '320px'],
      [1280, ''],
    ] as const) {
      const view = new FakeViewModel();
      const figure = mountDiagram(view, document.body, (element) => {
        element.style.width = `${width}px`;
        element.style.height = height;
      });
      figures.push(figure);
      await withControls(figure, view);
      const where = `${width} px, ${height || 'its own height'}`;
      const stage = figure.find('.stage').getBoundingClientRect();
      assert.ok(
        figure.find('.now').getBoundingClientRect().bottom <= stage.bottom,
        'the sentence ends within the stage',
      );
      const list = figure.find('.list').getBoundingClientRect();
      const cards = [...figure.root.querySelectorAll('.list > *')].map((card) => card.getBoundingClientRect());
      const whole = cards.map((card) => card.left < list.right && card.bottom <= list.bottom + 1);
      for (const [at, card] of cards.entries())
        assert.ok(whole[at] || card.left >= list.right, `${where}: card ${at + 1} is cut`);
      assert.deepEqual(
        [...whole].sort((a, b) => Number(b) - Number(a)),
        whole,
        `${where}: none is passed over`,
      );
      const all = figure.find('.all');
      assert.equal(all.hidden, whole.every(Boolean), where);
      if (all.hidden) continue;
      all.click();
      const sheet = figure.find('.sheet.readouts');
      assert.ok(figure.root.activeElement === sheet, 'the sheet has focus, so that keys scroll it');
      assert.equal(sheet.querySelectorAll('.column > *').length, cards.length);
      assert.deepEqual(await violations(figure.element), []);
      key(sheet, 'Escape');
      assert.ok(figure.root.activeElement === all, 'focus is back');
    }
  });

  it('do not clip readouts when text spacing is increased', async () => {
    const spaced = new CSSStyleSheet();
    spaced.replaceSync(
      '*{line-height:1.5!important;letter-spacing:.12em!important;word-spacing:.16em!important}p{margin-block-end:2em!important}',
    );
    const view = new FakeViewModel();
    view.cards = view.cards.map((card) =>
      card.kind === 'lanes'
        ? { ...card, rows: card.rows.map((row) => ({ ...row, label: 'replica-frankfurt' })) }
        : card,
    );
    for (const width of [360, 640, 1000]) {
      const figure = await mount(view, width);
      figure.root.adoptedStyleSheets = [...figure.root.adoptedStyleSheets, spaced];
      figure.draw();
      if (width === 1000) figure.find('.all').click();
      for (const part of figure.root.querySelectorAll<HTMLElement>('.line *, .cards .words *, .readouts *')) {
        if (!isSeen(part) || part.matches('.vh, .vh *, svg *') || getComputedStyle(part).display === 'inline') continue;
        assert.ok(
          part.scrollWidth <= part.clientWidth + 1,
          `${width} px: ${part.className} is cut: ${part.textContent}`,
        );
      }
    }
  });

  it('move focus to the More button when a render removes the focused one', async () => {
    const view = new FakeViewModel();
    const figure = await mount(view, 800);
    button(figure, 'Heal').focus();
    view.actions = view.actions.filter(({ action }) => action !== 'heal');
    figure.draw();
    assert.ok(figure.root.activeElement === button(figure, 'More actions'));
  });

  it('fail the axe check if a button in the shadow root has no name', async () => {
    const figure = await mount(new FakeViewModel());
    figure.find('.play').removeAttribute('aria-label');
    assert.ok(
      (await violations(figure.element)).some((each) => each.startsWith('button-name')),
      'a button without a name is found',
    );
  });

  for (const [scheme, width, open] of [
    ['dark', 1000, 'more'],
    ['light', 1000, 'inspector'],
    ['dark', 640, 'table'],
    ['light', 360, 'more'],
    ['light', 640, 'keys'],
  ] as const) {
    it(`have no axe violations: ${scheme}, ${width} px, ${open}`, async () => {
      const view = width === 640 ? withRingWords(new FakeViewModel()) : new FakeViewModel();
      view.scheme = scheme;
      document.body.style.background = scheme === 'dark' ? '#0a0e18' : '#fff';
      const figure = await mount(view, width);
      if (open === 'more') button(figure, 'More actions').click();
      else if (open === 'inspector') view.select('node', 'n2');
      else if (open === 'keys') key(figure.find('.node'), '?');
      else figure.find('details').setAttribute('open', '');
      await new Promise((resolve) => setTimeout(resolve));
      const found = await violations(figure.element);
      document.body.style.background = '';
      assert.deepEqual(found, []);
    });
  }
});
