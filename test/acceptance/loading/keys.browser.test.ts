/** Tab, Ctrl and ⌘ start the distant elements, but never all in one task. */
import { sendKeys } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { frames, until } from '../../until.ts';
import { leave, visitWritten } from '../visit.ts';
import type { Visit } from '../visit.ts';

const gap = '<div style="height: 4000px"></div>';
/** With a still, an element does not start by itself for printing. */
const ring = (id: string) => `<ds-hash-ring id="${id}" view="2d" paused><img class="ds-poster" alt=""></ds-hash-ring>`;
const link = `${gap}<p id="text">Some text and <a href="#">a link</a>.</p>${gap}`;
const article = `${gap}${ring('a')}${ring('b')}${link}${ring('c')}${ring('d')}`;

const ringsOf = ({ page }: Visit) =>
  [...page.querySelectorAll('*')].flatMap((each) =>
    each.id === 'host'
      ? [...each.shadowRoot!.querySelectorAll('ds-hash-ring')]
      : each.matches('ds-hash-ring')
        ? each
        : [],
  );
const startedIn = (visit: Visit) => ringsOf(visit).flatMap(({ id, shadowRoot }) => (shadowRoot ? id : []));

async function open(body: string, { hasCode = true } = {}) {
  const visit = await visitWritten(`<!doctype html><script type="module" src="/cdn/ds-elements.js"></script>${body}`);
  if (hasCode) await visit.view.customElements.whenDefined('ds-hash-ring');
  return visit;
}

/** The elements that start before the key's own task has ended. */
async function startedBy(visit: Visit, key: KeyboardEventInit, target = visit.page.activeElement!) {
  target.dispatchEvent(new KeyboardEvent('keydown', { bubbles: true, composed: true, ...key }));
  for (let turns = 0; turns < 100; turns += 1) await Promise.resolve();
  return startedIn(visit);
}

/** Waits until every element has started, and returns how many did so in each task. */
async function batchesOf(visit: Visit) {
  const batches: number[] = [];
  const observer = new MutationObserver((records) => batches.push(records.length));
  observer.observe(visit.page, { subtree: true, attributeFilter: ['data-ds-distant'] });
  await until(() => ringsOf(visit).every(({ shadowRoot }) => shadowRoot?.querySelector('.play')), 'every element');
  return batches;
}

describe('on a long page', () => {
  afterEach(leave);

  for (const key of ['Control', 'Meta'])
    it(`${key} starts no element at once, and then one at a time`, async () => {
      const visit = await open(article);
      assert.deepEqual(await startedBy(visit, { key }), []);
      assert.deepEqual(await batchesOf(visit), [1, 1, 1, 1]);
    });

  it('a key draws no first pictures off screen while their code loads', async () => {
    const visit = await open(article, { hasCode: false });
    await startedBy(visit, { key: 'Control' });
    assert.equal(visit.all('[data-ds-distant]').length, 4);
    assert.deepEqual(await batchesOf(visit), [1, 1, 1, 1]);
  });

  it('Tab loads only its next stop while a diagram on screen has not drawn', async () => {
    const sequence = '<ds-sequence id="sequence" for="a"></ds-sequence>';
    const visit = await open(`${ring('a')}${gap}${ring('b')}${ring('c')}${sequence}`);
    await until(() => Boolean(visit.one('#a').shadowRoot?.querySelector('.play')), 'the diagram on screen');
    let draw!: () => void;
    Object.defineProperty(visit.one('#a'), 'firstFrame', { value: new Promise<void>((resolve) => (draw = resolve)) });
    // The time limit of the wait must not pass on a slow machine.
    const { setTimeout: later } = visit.view;
    visit.view.setTimeout = (work, ms = 0) => (ms < 4000 ? later(work, ms) : 0);

    await startedBy(visit, { key: 'Tab' });
    await frames(20);
    assert.deepEqual(startedIn(visit), ['a', 'b']);
    assert.equal(visit.one('#sequence').matches(':defined'), false);
    draw();
    await until(() => visit.one('#sequence').matches(':defined') && startedIn(visit).length === 3, 'the others');
  });

  const focusLink = ({ one }: Visit) => one('a').focus({ preventScroll: true });
  const clickText = ({ page, one }: Visit) => page.getSelection()!.collapse(one('#text').firstChild, 2);
  for (const [from, prepare, shiftKey, next] of [
    ['the start of the page', () => undefined, false, 'a'],
    ['the end of the page', () => undefined, true, 'd'],
    ['a link', focusLink, false, 'c'],
    ['a link', focusLink, true, 'b'],
    ['a click in the text', clickText, false, 'c'],
  ] as const)
    it(`${shiftKey ? 'Shift+Tab' : 'Tab'} from ${from} starts only its next stop at once`, async () => {
      const visit = await open(article);
      prepare(visit);
      assert.deepEqual(await startedBy(visit, { key: 'Tab', shiftKey }), [next]);
      assert.deepEqual(await batchesOf(visit), [1, 1, 1]);
    });

  it('Tab passes over an element that cannot take the focus', async () => {
    const visit = await open(`${gap}<details>${ring('a')}</details><div inert>${ring('b')}</div>${ring('c')}`);
    assert.deepEqual(await startedBy(visit, { key: 'Tab' }), ['c']);
  });

  it('Tab finds its next stop inside a shadow root', async () => {
    const visit = await open(`<div id="host"></div>${ring('e')}
      <script>host.attachShadow({ mode: 'open' }).innerHTML = \`${article}\`</script>`);
    const focused = visit.one('#host').shadowRoot!.querySelector('a')!;
    assert.deepEqual(await startedBy(visit, { key: 'Tab' }, focused), ['c']);
  });

  it('a real press of Tab moves the focus into the next diagram', async () => {
    const visit = await open(article);
    visit.view.focus();
    focusLink(visit);
    await sendKeys({ press: 'Tab' });
    assert.equal(visit.page.activeElement!.id, 'c');
  });
});
