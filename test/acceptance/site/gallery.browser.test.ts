/** The gallery as a visitor uses it. gallery.test.ts checks its content, and gallery-views.browser.test.ts its links. */
import { sendKeys } from '@web/test-runner-commands';
import { withoutSpace } from '../../../src/document/space/style-tag.ts';
import { assert } from '../../assert.ts';
import { pageViolations } from '../../axe.ts';
import { clear, figureIn, put, until } from '../support.ts';
import type { Figure } from '../support.ts';
import { frameOf, leave, visit } from '../visit.ts';
import type { Visit } from '../visit.ts';

const address = '/demo/elements.html';

async function liveIn({ page, one }: Visit): Promise<Figure> {
  await until(() => page.querySelector('#live > :first-child:defined') !== null, 'the diagram');
  const figure = one<Figure>('#live > *');
  await figure.ready;
  return figure;
}

describe('the gallery on a phone', () => {
  let gallery: Visit;
  before(async () => void (gallery = await visit(address, { width: 390, height: 700 })));
  after(leave);
  after(() => localStorage.removeItem('ds-share'));
  afterEach(clear);

  it('opens on a picture, loads no diagram, and passes an audit', async () => {
    const { one, view, page } = gallery;
    const still = one<HTMLImageElement>('.tile img');
    await until(() => still.naturalWidth > 0, 'the first still');
    assert.ok(still.getBoundingClientRect().bottom <= 700);
    const loaded = [...view.performance.getEntriesByType('resource')].map(({ name }) => name);
    assert.deepEqual(
      loaded.filter((name) => /\.loading|\/editor\/|\/cdn\/.*ds-(?!elements)/.test(name)),
      [],
    );
    assert.equal((await pageViolations(page)).join('\n'), '');
  });

  it('switches its stills with the theme', async () => {
    for (const theme of ['dark', 'light']) {
      gallery.page.documentElement.dataset['theme'] = theme;
      await until(() => gallery.one<HTMLImageElement>('.tile img').currentSrc.endsWith(`-${theme}.svg`), theme);
    }
  });

  it('counts the matches, lists the best first, and offers a way back from none', () => {
    const { one, all } = gallery;
    const shown = () =>
      all('.card, .tile')
        .filter(({ offsetHeight }) => offsetHeight > 0)
        .map(({ id, textContent }) => id || textContent);
    const search = (value: string) => Object.assign(one('#search'), { value }).dispatchEvent(new Event('input'));
    const every = shown();
    search('PARTITIONS');
    assert.match(one('#found h3').textContent, /partition/i);
    assert.ok(shown().includes('ds-cap-theorem') && !shown().includes('ds-load-balancer'));
    const [found, related] = ['#found', '#related'].map((list) => one(list).childElementCount);
    assert.equal(one('#count').textContent, `${found} found, ${related} related`);
    assert.equal(found! + related!, shown().length);
    assert.equal(one('#nothing').offsetHeight, 0);
    const offer = one<HTMLAnchorElement>('#own a');
    assert.deepEqual([offer.textContent, offer.hash], ['Draw your own', '#new=script']);
    assert.ok(offer.getBoundingClientRect().top > one('#related').getBoundingClientRect().bottom);
    search('postgres vacuum');
    assert.equal(one('#found').childElementCount, 0);
    assert.ok(one('#nothing').offsetHeight > 0 && one('#related-title').offsetHeight > 0);
    search('sticky sessions');
    assert.equal(one('#found small').textContent, 'Setting');
    assert.equal(one('#found a').getAttribute('href'), 'editor.html#example=feature/sticky-sessions');
    search('xylophone');
    assert.deepEqual(shown(), []);
    assert.ok(one('#nothing').offsetHeight > 0 && offer.offsetHeight > 0);
    one('#clear').click();
    assert.deepEqual(shown(), every);
  });

  for (const [selector, opener, hash] of [
    ['#ds-raft-cluster', '.tile a[href="#ds-raft-cluster"]', ''],
    ['.card[data-scenario]', '.card[data-scenario] a', '#cap-title'],
  ] as const)
    it(`plays the tag that it copies, and returns to the card, by keyboard: ${selector}`, async () => {
      const { one, page, view } = gallery;
      if (hash) {
        view.location.hash = hash;
        await until(() => page.activeElement === one(hash), 'the topic');
      }
      const link = one(opener);
      link.focus();
      await sendKeys({ press: 'Enter' });
      const live = await liveIn(gallery);
      assert.ok(live.playing);
      live.pause();
      assert.equal(view.location.hash, `#${one(selector).id}`);
      assert.equal((await pageViolations(page, one('dialog'))).join('\n'), '');

      const copies: string[] = [];
      const value = { writeText: async (text: string) => copies.push(text) };
      Object.defineProperty(view.navigator, 'clipboard', { configurable: true, value });
      const click = (name: string) =>
        gallery
          .all('.share :is(label, button)')
          .find(({ textContent }) => textContent.trim() === name)!
          .click();
      one('#share').focus();
      await sendKeys({ press: 'Enter' });
      await until(() => page.querySelector('.share') !== null, 'the menu');
      click('WordPress');
      await until(() => page.querySelector('#share-text') !== null, 'the markup');
      for (const name of ['Copy', 'Markdown site', 'Copy', 'Copy script']) click(name);
      assert.equal((await pageViolations(page, one('.share'))).join('\n'), '');
      for (const name of ['Link', 'Gallery link', 'Copy']) click(name);
      await until(() => one('.share [role=status]').textContent === 'Copied.', 'the confirmation');
      const [tag, fence, script, url] = copies;
      assert.equal(url, view.location.href);
      const linksIn = (parent: string) => gallery.all<HTMLAnchorElement>(`${parent} a`).map(({ href }) => href);
      assert.deepEqual(
        linksIn('#further'),
        linksIn(`#${one(selector).id} .further`).filter((href) => !href.includes('editor.html')),
      );
      assert.equal(fence, `\`\`\`ds\n${tag}\n\`\`\`\n`);
      assert.match(script!, /^<script defer src="\/cdn\/ds-elements\.classic\.js" data-ds-fences>/);
      const pasted = figureIn(put(tag!));
      await pasted.ready;
      pasted.pause();
      await pasted.seek(live.currentTime);
      assert.deepEqual(
        [pasted.snapshot().hash, pasted.picture, pasted.pace],
        [live.snapshot().hash, live.picture, live.pace],
      );
      assert.equal(pasted.textContent.trim(), one('#viewer-summary').textContent);
      for (const name of ['WordPress', 'Full source']) click(name);
      await until(() => page.querySelector('#share-text') !== null, 'the source');
      assert.match(one<HTMLTextAreaElement>('#share-text').value, /^<ds-[a-z-]+\n {4}scenario="none"\n[^]*<ds-note /);
      assert.equal(one<HTMLAnchorElement>('#edit').hash, `#example=${live.localName.slice(3)}/${pasted.scenario}`);

      click('Close');
      await until(() => !page.querySelector('.share') && page.activeElement === one('#share'), 'the focus on Share');
      await sendKeys({ press: 'Escape' });
      await until(() => !live.isConnected && view.location.hash === hash, 'the gallery');
      assert.ok(page.activeElement === link);
    });
});

describe('the gallery', () => {
  afterEach(leave);
  afterEach(clear);

  it('opens a link to a search, a figure or a saved run', async () => {
    const gallery = await visit(`${address}?q=raft#ds-raft-cluster`);
    const { one, page, view } = gallery;
    assert.equal((await liveIn(gallery)).localName, 'ds-raft-cluster');
    assert.ok(one('dialog').contains(page.activeElement), 'the focus is in the dialog');
    one('#close').click();
    await until(() => page.activeElement === one('#found #ds-raft-cluster a'), 'the card');

    const saved = figureIn(put('<ds-raft-cluster id="ds-raft-cluster" time="400ms" paused></ds-raft-cluster>'));
    await saved.ready;
    saved.act('crash', 'n2');
    view.location.hash = new URL(saved.permalink()).hash;
    const live = await liveIn(gallery);
    live.pause();
    await live.seek(400);
    assert.equal(live.snapshot().hash, saved.snapshot().hash);
  });

  for (const [id, width] of [
    ['ds-raft-cluster', 390],
    ['ds-script-write-skew', 1000],
  ] as const)
    it(`reopens ${id} at the moment of its own permalink, at ${width} px`, async () => {
      const saved = await liveIn(await visit(`${address}#${id}`, { width, height: 700 }));
      saved.pause();
      await saved.seek(1500);
      const [{ tag, hash }, link] = [saved.snapshot(), saved.permalink()];
      await leave();

      const live = await liveIn(await visit(link, { width, height: 700 }));
      await until(() => live.engine.session.restored, 'the saved run');
      live.pause();
      await live.seek(1500);
      assert.deepEqual([live.localName, live.snapshot().hash], [tag, hash]);
    });

  it('plays a script, and shares its text', async () => {
    const gallery = await visit(`${address}#ds-script-write-skew`);
    const { all, one, page } = gallery;
    const live = await liveIn(gallery);
    assert.ok(live.matches('ds-script[auto-pace]'));
    await until(() => live.playing, 'the script to play');
    live.pause();
    one('#share').click();
    await until(() => page.querySelector('.share') !== null, 'the menu');
    const labelled = (name: string) => all('.share label').find(({ textContent }) => textContent.trim() === name);
    labelled('Markdown site')!.click();
    await until(() => page.querySelector('#share-text') !== null, 'the measured fence');
    assert.ok(
      one<HTMLTextAreaElement>('#share-text').value.includes(`\n${one('#ds-script-write-skew pre').textContent}\n`),
    );
    assert.equal(labelled('Full source'), undefined);
    localStorage.removeItem('ds-share');
  });

  for (const [id, width] of [
    ['ds-cap-theorem-overlapping-quorums', 390],
    ['ds-script-write-skew', 1280],
  ] as const)
    it(`shows markup that plays the same figure on an empty page: ${id} at ${width} px`, async () => {
      const gallery = await visit(`${address}#${id}`, { width });
      const { one, view } = gallery;
      const live = await liveIn(gallery);
      live.pause();
      const [diagram, box] = [live.getBoundingClientRect(), one('.markup').getBoundingClientRect()];
      assert.ok(width < 1024 ? box.top >= diagram.bottom : box.left >= diagram.right && box.top < diagram.bottom);
      assert.ok(box.right <= width);
      assert.ok(gallery.all('#markup .tag').some(({ textContent }) => textContent === `<${live.localName}`));
      assert.equal(one('#reference').getAttribute('href'), `docs/${live.localName}.html#attributes`);

      let copied = '';
      const value = { writeText: async (text: string) => void (copied = text) };
      Object.defineProperty(view.navigator, 'clipboard', { value });
      one('.markup button').focus();
      await sendKeys({ press: 'Enter' });
      await until(() => one('.markup button').textContent === 'Copied', 'the confirmation');
      assert.equal(withoutSpace(copied), one('#markup').textContent);
      assert.match(copied, /<style data-ds-space>/);
      assert.equal(/ style="--ds-narrow-height/.test(copied), live.localName === 'ds-script');
      assert.match(copied, /^<script defer src="http[^"]+\/ds-elements\.classic\.js"><\/script>\n/);

      const other = frameOf(width, 800);
      other.srcdoc = copied;
      document.body.append(other);
      const find = () => other.contentDocument!.querySelector<Figure>(`${live.localName}:defined`);
      await until(() => find() !== null, 'the pasted diagram');
      const pasted = find()!;
      await pasted.ready;
      pasted.pause();
      for (const each of [live, pasted]) await each.seek(1000);
      assert.equal(pasted.snapshot().hash, live.snapshot().hash);
      assert.equal(pasted.textContent.trim(), (live.textContent || one('#viewer-summary').textContent).trim());
    });

  it('shares a picture of what the visitor has tried, with its chart', async () => {
    const gallery = await visit(`${address}#ds-load-balancer-health-checks`);
    const { one, page } = gallery;
    const live = await liveIn(gallery);
    live.pause();
    await live.seek(4000);
    live.act('crash', 'b1');
    await live.seek(8000);
    localStorage.setItem('ds-share', 'SVG');
    one('#share').click();
    await until(() => page.querySelector('.share a[download]') !== null, 'the picture');
    localStorage.removeItem('ds-share');
    const svg = await (await fetch(one<HTMLAnchorElement>('.share a[download]').href)).text();
    assert.match(svg, />Backend 1 down</);
    assert.ok(svg.includes(`font-weight="700">${live.readouts['errors']}</tspan>`));
  });

  it('goes from the search to the best match on Enter, and keeps the query for the way back', async () => {
    const { one, page, view } = await visit(address);
    one('#search').focus();
    await sendKeys({ type: 'autoscaler' });
    await sendKeys({ press: 'Enter' });
    assert.equal(page.activeElement?.getAttribute('href'), 'outages.html#autoscaler-title');
    assert.equal(view.location.search, '?q=autoscaler');
  });

  it('shows every card, with its still and tag, without JavaScript', async () => {
    const frame = frameOf(390, 700);
    frame.sandbox.add('allow-same-origin');
    // Without scripts, a browser loads every still at once. They all have one size, so the first stands for the others.
    const html = await (await fetch(address)).text();
    const stills = /stills\/gallery\/[\w-]+\.svg/g;
    frame.srcdoc = html
      .replace('<head>', `<head><base href="${origin}${address}">`)
      .replace(stills, html.match(stills)![0]);
    document.body.append(frame);
    await new Promise((resolve) => frame.addEventListener('load', resolve));
    const page = frame.contentDocument!;
    for (const link of page.querySelectorAll<HTMLAnchorElement>('#all a[href^="#"]'))
      assert.ok(link.offsetHeight > 0 && page.getElementById(link.hash.slice(1))!.offsetHeight > 0, link.hash);
    for (const { id, offsetHeight } of page.querySelectorAll<HTMLElement>('.card')) assert.ok(offsetHeight > 0, id);
    assert.equal(page.querySelector<HTMLElement>('.search')!.offsetHeight, 0);
    const card = page.getElementById('ds-overview')!;
    assert.ok(card.querySelector('img')!.height > 0);
    assert.match(card.innerText, /<ds-overview> \w.+ <\/ds-overview>/);
  });
});
