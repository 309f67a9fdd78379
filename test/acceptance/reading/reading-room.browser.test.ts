/** Reading steps in short windows and scrolling panes: WCAG 1.4.10 (reflow) and 2.4.11 (focus not obscured). */
import { sendKeys } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import { frames, observersReported, until } from '../../until.ts';
import { leave, visitAfter } from '../visit.ts';
import type { Visit } from '../visit.ts';

const components = `
for (const [name, content] of Object.entries({
  'two-buttons': '<button>One</button><div style="height:90px"></div><button>Two</button>',
  'course-player': '<div id="pane" style="height:400px;margin-top:150px;overflow:auto"><slot></slot></div>',
}))
  customElements.define(name, class extends HTMLElement {
    constructor() { super(); this.attachShadow({ mode: 'open' }).innerHTML = content; }
  });`;

const text = 'The servers exchange messages, and the reader follows them.';
const diagram = (id: string): string =>
  `<ds-raft-cluster id="${id}" view="2d" scenario="none" speed="8">Five servers.</ds-raft-cluster>`;

function stepsOf(second = 'a'): string {
  const step = (at: number, content: string, id = 'a'): string =>
    `<div id="s${at}" data-ds-for="${id}" data-ds-time="${at}00ms">${text} ${content}</div>`;
  return [
    step(0, '<button id="first" commandfor="a" command="--crash n1">Crash</button>'),
    step(1, '<ds-slider for="a" name="nodes" min="3" max="7">Servers</ds-slider>'),
    step(2, '<two-buttons></two-buttons>'),
    '<p><two-buttons></two-buttons></p>',
    step(
      3,
      `<ds-challenge for="${second}" time="900ms" goal="term=2"><button id="move" command="--crash n1">Crash</button></ds-challenge>`,
      second,
    ),
    step(4, '<input id="last" aria-label="Guess">', second),
  ].join('');
}

const layouts = {
  'plain steps': `<div><div id="stage">${diagram('a')}</div>${stepsOf()}</div><style>[data-ds-for]{min-height:200px}</style>`,
  'ds-steps': `<ds-steps><div id="stage">${diagram('a')}</div>${stepsOf()}</ds-steps>`,
  'a stage with scenes': `<ds-steps stage><figure id="stage">${diagram('a')}${diagram('b')}</figure>${stepsOf('b')}</ds-steps>`,
};
const end = '<div style="height:100vh"></div>';

function load(body: string, width: number, height: number): Promise<Visit> {
  const style = '<style>body{margin:0 16px;font:16px/1.5 sans-serif}html{scroll-padding-top:80px}</style>';
  return visitAfter('/demo/blog-post.html', components, {
    width,
    height,
    edit: () =>
      `<!doctype html><html lang="en"><head>${style}<script type="module" src="/cdn/ds-elements.js"></script></head><body>${body}`,
  });
}

async function open(body: string, width: number, height: number): Promise<Visit> {
  const visit = await load(body, width, height);
  // Nothing should load in the middle of a test.
  for (const each of visit.all('ds-raft-cluster,ds-slider,ds-challenge')) {
    await visit.view.customElements.whenDefined(each.localName);
    (each as { wake?(): void }).wake?.();
  }
  visit.one('#s0').scrollIntoView({ block: 'end' });
  await until(() => current(visit) === 's0', 'the first step');
  await until(() => !!visit.one('ds-slider').shadowRoot?.querySelector('input'), 'the slider');
  return visit;
}

const current = ({ page }: Visit): string | undefined => page.querySelector('[aria-current=step]')?.id;

function focusedIn(root: DocumentOrShadowRoot): Element {
  const active = root.activeElement!;
  return active.shadowRoot?.activeElement ? focusedIn(active.shadowRoot) : active;
}

/** Presses a key until the focus is at `goal`. Each control on the way must be in sight, and its step current. */
async function tabTo(visit: Visit, press: 'Tab' | 'Shift+Tab', goal: string): Promise<void> {
  const { page, one } = visit;
  for (let presses = 0; page.activeElement !== one(goal); presses += 1) {
    assert.ok(presses < 20, `${press} reaches ${goal}`);
    if (press !== 'Tab') await sendKeys({ down: 'Shift' });
    await sendKeys({ press: 'Tab' });
    if (press !== 'Tab') await sendKeys({ up: 'Shift' });
    await frames(3);
    await observersReported(page);
    const [outer, focused] = [page.activeElement!, focusedIn(page)];
    const { top, bottom, left, width } = focused.getBoundingClientRect();
    const name = `${focused.localName} in ${outer.closest('[id]')?.id} after ${press}, at ${top}`;
    for (const y of [top + 2, bottom - 2])
      assert.ok(outer.contains(page.elementFromPoint(left + width / 2, y)), `${name} is in sight`);
    const step = outer.closest('[data-ds-for]');
    if (step) assert.equal(current(visit), step.id, name);
  }
}

async function tabThrough(visit: Visit): Promise<void> {
  visit.one('#first').focus();
  await tabTo(visit, 'Tab', '#last');
  await tabTo(visit, 'Shift+Tab', '#first');
}

describe('reading steps in little room', () => {
  afterEach(leave);

  const sizes = [
    [320, 256],
    [320, 460],
    [560, 256],
  ] as const;
  for (const [[name, markup], [width, height]] of pairs(Object.entries(layouts), sizes, 'little room'))
    it(`keeps the focus in sight and its step current, given ${name} at ${width} × ${height}`, async () => {
      await tabThrough(await open(markup + end, width, height));
    });

  for (const name of ['ds-steps', 'a stage with scenes'] as const)
    it(`shows each step's picture below its text at 400% zoom, given ${name}`, async () => {
      const visit = await open(layouts[name] + end, 320, 256);
      const box = (selector: string): DOMRect => visit.one(selector).getBoundingClientRect();
      for (const id of ['s1', 's4', 's0']) {
        visit.view.scrollBy(0, box(`#${id}`).bottom - 256);
        await until(() => current(visit) === id && box('#stage').top >= 0 && box('#stage').bottom <= 256, id);
        assert.ok(box(`#${id} > *`).bottom <= box('#stage').top);
        assert.equal(visit.page.documentElement.scrollWidth, visit.page.documentElement.clientWidth);
      }
    });

  const answered = `<ds-steps><div id="stage">${diagram('a')}</div><div id="s0" data-ds-for="a" data-ds-time="0s"><a id="first" href="#a">Replay</a></div>
    <div id="s1" data-ds-for="a" data-ds-time="100ms" data-ds-until="200ms"><p style="height:270px;margin:0">${text}</p>
      <p><button id="last" commandfor="a" command="--recover n1; recover n2" data-ds-turn="10ms">Restart</button></p>
      <p id="answer" data-ds-answer data-ds-when="term>=0" style="height:90px">They were up.</p>
    </div></ds-steps>${end}`;

  for (const [width, height] of [
    [390, 844],
    [360, 640],
    [1200, 700],
  ] as const)
    it(`leaves room for the answer to a focused control, and keeps refusals off the text, at ${width} × ${height}`, async () => {
      const visit = await load(answered, width, height);
      const box = (selector: string): DOMRect => visit.one(selector).getBoundingClientRect();
      const status = () => visit.one('#a').shadowRoot?.querySelector('.status');
      await until(() => current(visit) !== undefined && !!status(), 'the diagram');
      visit.one('#first').focus();
      await tabTo(visit, 'Tab', '#last');
      assert.ok(box('#answer').bottom <= height, 'the answer is in view');
      if (height === 844) assert.ok(box('#s1').top >= box('#stage').bottom, 'so is the start of a step that fits');
      await sendKeys({ press: 'Enter' });
      await until(() => status()!.matches('.refusal'), 'the refusal');
      assert.match(status()!.textContent, /^Server 1 [^.]+\. Server 2 [^.]+\.$/);
      assert.ok(status()!.getBoundingClientRect().bottom <= box('#stage').bottom);
    });

  it('keeps the step while the reader scrolls to the menu below its picture, but not beyond', async () => {
    const visit = await open(layouts['ds-steps'] + end, 320, 256);
    const find = (selector: string) => visit.one('#a').shadowRoot!.querySelector<HTMLElement>(selector);
    await until(() => !!find('.more-button'), 'the controls');
    find('.more-button')!.focus();
    await sendKeys({ press: 'Enter' });
    await until(() => !!find('.sheet:focus-within'), 'the menu');
    visit.view.scrollBy(0, find('.sheet')!.getBoundingClientRect().top - 8);
    await observersReported(visit.page);
    assert.equal(current(visit), 's0');
    visit.view.scrollBy(0, 260);
    await until(() => current(visit) !== 's0', 'a later step');
  });

  it('makes a challenge current when it is used from below the reading line, without moving its button', async () => {
    const visit = await open(layouts['a stage with scenes'] + end, 375, 553);
    const top = (): number => visit.one('#s3').getBoundingClientRect().top;
    visit.view.scrollBy(0, top() - 400);
    await until(() => current(visit) === 's2', 'the step before');
    const before = top();
    visit.one('#move').click();
    assert.deepEqual([current(visit), top()], ['s3', before]);
    const played = visit.one<HTMLElement & { currentTime: number }>('#b');
    await until(() => played.currentTime === 900 && played.dataset['stepsScene'] === 'current', 'the attempt', 900);
    await frames(3);
    assert.equal(current(visit), 's3');
  });
});

describe('reading steps in a scrolling pane', () => {
  afterEach(leave);

  const pane = (content: string): string =>
    `<main id="pane" style="height:400px;margin-top:150px;overflow:auto">${content}${end}</main>`;
  const pages = {
    'plain steps in a pane': pane(layouts['plain steps']),
    'a pane in a pane': `<div style="height:600px;overflow:auto">${pane(layouts['ds-steps'])}${end}</div>`,
    'a pane in a shadow root': `<course-player>${layouts['a stage with scenes']}${end}</course-player>`,
  };

  for (const [name, markup] of Object.entries(pages))
    it(`follows the keyboard, a button and then the scrolling, given ${name}`, async () => {
      const visit = await open(markup + end, 1000, 800);
      const { page, one, view } = visit;
      const scroller = (page.querySelector('course-player')?.shadowRoot ?? page).querySelector('#pane')!;
      const read = async (id: string): Promise<void> => {
        scroller.scrollBy(0, one(`#${id}`).getBoundingClientRect().top - scroller.getBoundingClientRect().top - 150);
        await until(() => current(visit) === id, id, 300);
      };
      view.scrollTo(0, 0);
      await tabThrough(visit);
      await read('s3');
      await read('s0');
      one('#first').click();
      await read('s4');
      await read('s2');
      assert.equal(view.scrollY, 0);
      if (!page.querySelector('ds-steps')) return;
      const [stage, around] = [one('#stage').getBoundingClientRect(), scroller.getBoundingClientRect()];
      assert.ok(stage.top >= around.top && stage.bottom <= around.bottom, 'the diagram fits the pane');
    });

  it('keeps the step when the pane gets narrower, and when something above grows without scroll anchoring', async () => {
    const visit = await open(pane(`<div id="above"></div>${layouts['ds-steps']}`), 1000, 800);
    const [scroller, step] = [visit.one('#pane'), visit.one('#s2')];
    const top = (): number => Math.round(step.getBoundingClientRect().top);
    scroller.style.overflowAnchor = 'none';
    scroller.scrollBy(0, top() - 300);
    await until(() => current(visit) === 's2', 'the step');
    await observersReported(visit.page);
    const before = top();
    visit.one('#above').style.height = '700px';
    await until(() => Math.abs(top() - before) <= 1, 'the same place', 60);
    scroller.style.width = '300px';
    await until(() => visit.one('#stage').offsetHeight === 180, 'the short layout');
    await observersReported(visit.page);
    assert.equal(current(visit), 's2');
    assert.ok(top() > 150 && top() < 550, `in view at ${top()}`);
  });

  it('finds steps that are in a shadow root with their diagram', async () => {
    const { one } = await load('<div id="host"></div>', 1000, 800);
    const root = one('#host').attachShadow({ mode: 'open' });
    root.innerHTML = pane(layouts['ds-steps']);
    one('body').append(one('#host'));
    await until(() => root.querySelector('[aria-current]')?.id === 's0', 'the first step');
  });

  it('loads a diagram that is near the visible part of the pane, but not a distant one', async () => {
    // Without a still, a diagram would load for printing.
    const still = '<img class="ds-poster" alt="">';
    const gap = (px: number): string => `<div style="height:${px}px"></div>`;
    const { view } = await load(
      pane(`${gap(700)}<ds-hash-ring>${still}</ds-hash-ring>${gap(3000)}<ds-raft-cluster>${still}</ds-raft-cluster>`),
      1000,
      800,
    );
    await until(() => !!view.customElements.get('ds-hash-ring'), 'the near diagram', 1800);
    assert.equal(view.customElements.get('ds-raft-cluster'), undefined);
  });
});
