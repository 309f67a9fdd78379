/** Diagrams adapt to the theme, router, ids and wrappers of a host page. */
import '../../src/elements/hash-ring/ds-hash-ring.ts';
import '../../src/elements/steps/ds-steps.ts';
import '../../src/elements/value/ds-value.ts';
import type { DsDiagram } from '../../src/elements/base/diagram.ts';
import { schemeOf } from '../../src/elements/base/page/page-scheme.ts';
import { linkTo } from '../../src/elements/base/sharing/permalink.ts';
import { assert } from '../assert.ts';
import { emulateMedia } from '../driver.ts';
import { frames, until } from '../until.ts';

const ring = '<ds-hash-ring id="ring" view="2d" scenario="none" servers="3" paused>A ring.</ds-hash-ring>';
const { href } = location;
let box: HTMLElement;

async function show(markup: string): Promise<DsDiagram> {
  box.innerHTML = markup;
  const diagram = box.querySelector<DsDiagram>('ds-hash-ring')!;
  await diagram.ready;
  return diagram;
}

describe('a host page', () => {
  beforeEach(() => {
    box = document.body.appendChild(document.createElement('div'));
  });

  afterEach(async () => {
    box.remove();
    history.replaceState(null, '', href);
    scrollTo(0, 0);
    await emulateMedia({ colorScheme: 'no-preference' });
  });

  it('determines the colour scheme by its background, even if the OS is dark', async () => {
    await emulateMedia({ colorScheme: 'dark' });
    for (const [outer, inner, scheme] of [
      ['', '', 'light'],
      ['background:#111', '', 'dark'],
      ['background:#111', 'background:#fff', 'light'],
      ['background:#111', 'background:#fff1', 'dark'],
      ['', 'background:#000d', 'dark'],
      ['color-scheme:dark;background:#fff', '', 'light'],
      ['background:oklch(0.2 0.04 265)', '', 'dark'],
      ['background:oklch(0.98 0 none)', '', 'light'],
      ['background:oklch(0.55 0.04 257)', '', 'dark'],
      ['background:#fff', 'background:oklab(0.1 0 0 / 10%)', 'light'],
      ['background:color(srgb-linear 0.4 0.4 0.4)', '', 'light'],
      ['background:color(xyz 0.02 0.02 0.03)', '', 'dark'],
      ['background:color-mix(in oklch, navy, black)', '', 'dark'],
      ['background:hwb(200 90% 0%)', '', 'light'],
      ['background:lab(10 2 -9)', '', 'dark'],
      ['background:color(display-p3 0.1 0.1 0.2)', '', 'dark'],
      ['background:#fff', 'background:linear-gradient(#000,#123);color:#eee', 'dark'],
    ]) {
      box.innerHTML = `<div style="${outer}"><div style="${inner}"><i></i></div></div>`;
      assert.equal(schemeOf(box.querySelector('i')!), scheme, `${outer} > ${inner}`);
    }
  });

  it('may still be parsing a child when the diagram starts', async () => {
    const page = box.appendChild(document.createElement('iframe')).contentDocument!;
    const errors: string[] = [];
    page.open();
    page.addEventListener('ds-error', (event) =>
      errors.push((event as CustomEvent<{ message: string }>).detail.message),
    );
    page.write(`<!doctype html><script type="module" async src="${location.origin}/cdn/ds-elements.js"></script>`);
    page.write(ring.replace('</ds-hash-ring>', '<ds-note time="0">'));
    const diagram = page.querySelector<DsDiagram>('ds-hash-ring')!;
    await until(() => diagram.notes !== undefined, 'the diagram');
    await diagram.ready;
    page.write('Three servers.</ds-note></ds-hash-ring>');
    page.close();
    await until(() => diagram.notes.length === 1 && page.readyState !== 'loading', 'the note');
    assert.deepEqual(errors, []);
  });

  it('can switch the theme with a class or a style rule, unless the diagram sets one', async () => {
    const diagram = await show(`<style>.night{background:#111;transition:background 30ms}</style>${ring}`);
    const becomes = (scheme: string) => until(() => !!diagram.shadowRoot!.querySelector(`.root.${scheme}`), scheme);
    await becomes('light');
    box.className = 'night';
    await becomes('dark');
    box.className = '';
    await becomes('light');
    box.querySelector('style')!.sheet!.insertRule('body{background:#111;color:#eee}');
    await becomes('dark');
    diagram.theme = 'light';
    await becomes('light');
  });

  it('does not make a diagram read its styles when an unrelated transition ends or an image loads', async () => {
    await show(`<p><img alt=""></p>${ring}`);
    const { getComputedStyle } = window;
    let reads = 0;
    window.getComputedStyle = (element) => ((reads += 1), getComputedStyle(element));
    try {
      box.querySelector('p')!.dispatchEvent(new Event('transitionend', { bubbles: true }));
      box.querySelector('img')!.dispatchEvent(new Event('load'));
      assert.equal(reads, 0);
      box.dispatchEvent(new Event('transitionend', { bubbles: true }));
      assert.ok(reads > 0, 'a transition of an ancestor may have changed the background');
    } finally {
      window.getComputedStyle = getComputedStyle;
    }
  });

  for (const route of ['#/guide', '#!guide', '#guide', '#/guide?id=ring'])
    it(`keeps its route ${route} in a permalink`, async () => {
      history.replaceState(null, '', route);
      const diagram = await show(ring);
      diagram.act('add');
      const link = diagram.permalink();
      assert.equal(new URL(link).hash, route);
      history.replaceState(null, '', link);
      assert.equal((await show(ring)).permalink(), link);
    });

  it('gets permalinks in the fragment, unless it has a hash router and the run is short', () => {
    assert.equal(new URL(linkTo(document, 'ring', 'abc')).hash, '#ds-ring=abc');
    box.innerHTML = '<a href="#/guide">Guide</a>';
    assert.match(linkTo(document, 'ring', 'abc'), /[?&]ds-ring=abc$/);
    history.replaceState(null, '', '#/guide');
    assert.match(linkTo(document, 'ring', 'a'.repeat(9000)), /#\/guide\?ds-ring=a{9000}$/);
  });

  const permalinks: readonly (readonly [what: string, address: string, canonical: string, link: string])[] = [
    ['the home page', '/post/', '/', '/post/#'],
    ['the home page, and a query', '/view?doc=raft&utm_source=feed&access_token=a', '/', '/view?doc=raft#'],
    ['the home page, and a post in its query', '/?post=12&fbclid=a', '/', '/?post=12#'],
    ['the home page, and names like a secret’s', '/view?design=a&keyword=b&sig=c', '/', '/view?design=a&keyword=b#'],
    ['a newer manual', '/v1/raft?gclid=a', '/v2/raft', '/v1/raft#'],
    ['another site', '/post', 'https://example.org/post', '/post#'],
    ['another post', '/?p=12', '/?p=7', '/?p=12#'],
    ['its own path', '/post?invite=a&ref=b#token=c', '/post', '/post#'],
    ['its own path with a slash', '/post?invite=a', '/post/', '/post#'],
    ['the folder of its index', '/post/index.html?invite=a', '/post/', '/post/index.html#'],
    ['another protocol', '/post?invite=a', `https://${location.host}/post.html`, '/post#'],
    ['its first page', '/blog?page=2&invite=a', '/blog', '/blog?page=2#'],
    ['a part of its query', '/view?key=a%20b&invite=a', '/view?key=a+b', '/view?key=a%20b#'],
    ['a preview in WordPress', '/post/?preview_id=12&preview_nonce=a&preview=true', '/post/', '/post/#'],
    ['a preview by number in WordPress', '/?p=12&preview=1&_ppp=a', '/post/', '/?p=12#'],
    ['a router', '/?token=a#/guide', 'https://example.org/#/home', '/?'],
    ['nothing', '/post?invite=a', '', '/post?invite=a#'],
    ['an invalid URL', '/post?token=a', 'http://', '/post?token=a#'],
    ['an email address', '/post?token=a', 'mailto:a@example.org', '/post?token=a#'],
  ];
  for (const [what, address, canonical, link] of permalinks)
    it(`gets permalinks to itself if its canonical address is for ${what}`, () => {
      const { href, origin } = location;
      history.replaceState(null, '', address);
      box.innerHTML = canonical && `<link rel="Canonical" href="${canonical}">`;
      const given = linkTo(document, 'ring', 'abc');
      history.replaceState(null, '', href);
      assert.equal(given, `${origin}${link}ds-ring=abc${/#\/.*/.exec(address)?.[0] ?? ''}`);
    });

  it('can give a heading the same id as a diagram without breaking buttons or values', async () => {
    const diagram = await show(`<h2 id="ring">Ring</h2>${ring}<ds-value for="ring" name="servers"></ds-value>
      <button commandfor="ring" command="--add">Add</button><p data-ds-for="ring">A step.</p>`);
    box.querySelector('button')!.click();
    assert.equal(diagram.snapshot().actions.length, 1);
    await until(() => /[34]/.test(box.querySelector('ds-value')!.shadowRoot!.textContent), 'the value');
  });

  it('can move a diagram into an iframe and back without changing its size', async () => {
    const diagram = await show(
      `${ring.replace('>', ' style="width:600px">')}<iframe width="${innerWidth}" height="${innerHeight}"></iframe>`,
    );
    const root = diagram.shadowRoot!;
    await until(() => !!root.querySelector('.scrubber'), 'the controls');
    await frames(3);
    const measure = () => [diagram.offsetHeight, diagram.scrollHeight, root.querySelector('.scrubber')!.clientHeight];
    const before = measure();
    const { body } = box.querySelector('iframe')!.contentDocument!;
    // It need not be the only one of its kind there.
    body.innerHTML = '<ds-hash-ring hidden></ds-hash-ring>';
    for (const parent of [body, box]) {
      parent.append(diagram);
      await frames(3);
      assert.deepEqual(measure(), before);
    }
  });

  const steps = `<ds-steps>${ring}<p data-ds-for="ring" style="height:400vh">A step.</p></ds-steps>`;

  it('can wrap reading steps in overflow-x: hidden, and the diagram stays in view', async () => {
    box.style.overflowX = 'hidden';
    const diagram = await show(steps);
    scrollTo(0, innerHeight * 2);
    await until(() => scrollY > 0 && diagram.getBoundingClientRect().top >= 0, 'a diagram in view');
    box.replaceChildren();
    assert.equal(box.style.cssText, 'overflow-x: hidden;');
  });

  it('keeps the overflow of a wrapper that actually scrolls', async () => {
    box.style.cssText = 'overflow-x:hidden;height:90vh';
    await show(steps);
    await frames();
    assert.equal(getComputedStyle(box).overflowY, 'auto');
  });
});
