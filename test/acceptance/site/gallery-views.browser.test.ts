/** The gallery's opening view and topics, and the links that lead into them. */
import { sendKeys } from '@web/test-runner-commands';
import { entries } from '../../../src/story/catalogue/entries.ts';
import { assert } from '../../assert.ts';
import { pageViolations } from '../../axe.ts';
import { emulateMedia, needs, tapOrClick } from '../../driver.ts';
import { sample } from '../../sample.ts';
import { until } from '../../until.ts';
import { leave, visit } from '../visit.ts';
import type { Visit } from '../visit.ts';

const address = '/demo/elements.html';
const phone = { width: 390, height: 600 };
const source = new DOMParser().parseFromString(await (await fetch(address)).text(), 'text/html');

const shown = ({ all }: Visit, selector: string) => all(selector).filter(({ offsetHeight }) => offsetHeight > 0);
const cardsShown = (gallery: Visit) => shown(gallery, '.card').map(({ id }) => id);
const cardsOf = (name: string) => entries.filter(({ topic }) => topic === name).map(({ id }) => id);
const focusOn = ({ page, one }: Visit, selector: string) =>
  until(() => page.activeElement === one(selector), `the focus on ${selector}`);

/** Whether all of it is in the window, and not under the search field. */
function isInSight({ one, view }: Visit, selector: string): boolean {
  const { top, bottom, height } = one(selector).getBoundingClientRect();
  return height > 0 && top >= one('.search').getBoundingClientRect().bottom && bottom <= view.innerHeight;
}

async function tap({ one }: Visit, selector: string): Promise<void> {
  one(selector).scrollIntoView({ block: 'center' });
  const { x, y, width, height } = one(selector).getBoundingClientRect();
  await tapOrClick({ x: x + width / 2, y: y + height / 2 });
}

/** Gives every card the same still, because a browser takes long to draw so many pictures. They all have one size. */
function useOneStill({ all }: Visit): void {
  const stills = all<HTMLImageElement>('picture img');
  const { src } = stills[0]!;
  for (const darkStill of all('picture source')) darkStill.remove();
  for (const still of stills) still.src = src;
}

/** Other tests draw the figures, which would take minutes here. The loader fetches no code for a tag that is defined. */
function useEmptyDiagrams({ view }: Visit): void {
  const { customElements, HTMLElement } = view as typeof window;
  const tags = entries.flatMap(({ tag, scenario, script }) => ((scenario ?? script) ? tag : []));
  for (const tag of new Set([...tags, 'ds-sequence'])) customElements.define(tag, class extends HTMLElement {});
}

async function goTo({ view }: Visit, fragment: string): Promise<void> {
  const arrived = new Promise((resolve) => view.addEventListener('hashchange', resolve, { once: true }));
  view.location.hash = fragment;
  await arrived;
}

const entryOf = (id: string) => entries.find((entry) => entry.id === id)!;
const isPlayable = (id: string): boolean => Boolean(entryOf(id).scenario ?? entryOf(id).script);
const isCardInSight = (gallery: Visit, id: string): boolean =>
  isInSight(gallery, `#${id} h3 a`) && isInSight(gallery, `#${id} img`);

/** Checks that the viewer has opened with the figure of this card. */
async function expectViewer({ one, page }: Visit, id: string, diagramId = `${id}-run`): Promise<void> {
  const { title, tag, kind, scenario } = entryOf(id);
  await until(() => one<HTMLDialogElement>('#viewer').open, `the viewer of ${id}`);
  await until(() => one('#viewer').contains(page.activeElement), `the focus in the viewer of ${id}`);
  const live = one('#live > *');
  assert.deepEqual(
    [one('#viewer-title').textContent, live.localName, live.getAttribute('scenario'), live.id],
    [title, tag, kind === 'introduction' ? null : (scenario ?? null), diagramId],
  );
}

/** Checks where a link to this card has led, and closes the viewer if the card has one. */
async function arriveAt(gallery: Visit, id: string, diagramId = `${id}-run`): Promise<void> {
  if (isPlayable(id)) {
    await expectViewer(gallery, id, diagramId);
    const live = gallery.one('#live > *');
    gallery.one('#close').click();
    await until(() => !live.isConnected, 'the end of the diagram');
  }
  await focusOn(gallery, `#${id} h3 a`);
  assert.ok(isCardInSight(gallery, id), `${id} is in sight`);
}

describe('the opening view of the gallery', () => {
  afterEach(leave);

  // A cached still is listed even if it is hidden, but nothing is transferred. So these come first, with the cache empty.
  for (const ending of ['#gossip-title', '?q=paxos', '#recipe-a-cold-cache', ''])
    it(`downloads only the stills that it shows: elements.html${ending}`, async () => {
      const gallery = await visit(address + ending, phone);
      const stills = shown(gallery, 'img') as HTMLImageElement[];
      await until(() => stills.some(({ naturalWidth }) => naturalWidth > 0), 'a still');
      const resources = [...gallery.view.performance.getEntriesByType('resource')] as PerformanceResourceTiming[];
      const downloads = resources.filter(({ name, transferSize }) => name.includes('/stills/') && transferSize > 0);
      assert.deepEqual(
        downloads.map(({ name }) => name).filter((name) => !stills.some(({ src }) => src === name)),
        [],
      );
    });

  it('shows the main elements with their tags and every topic with its count, in four phone screens', async () => {
    const gallery = await visit(address, { width: 390, height: 844 });
    const slugs = [
      'overview cap-theorem raft-cluster replication network-partition observability service-mesh hash-ring',
      'load-balancer message-queue two-phase-commit system script',
    ].flatMap((line) => line.split(' '));
    assert.deepEqual(
      shown(gallery, '.tile code').map(({ textContent }) => textContent),
      slugs.map((slug) => `<ds-${slug}>`),
    );
    assert.deepEqual(
      shown(gallery, '#topics a').map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim()),
      [...new Set(entries.map(({ topic }) => topic))].map((name) => `${name} ${cardsOf(name).length} figures`),
    );
    assert.deepEqual(cardsShown(gallery), []);
    assert.ok(gallery.page.documentElement.scrollHeight <= 4 * 844);
  });

  it('prints every card', async function () {
    await needs(this, 'print media');
    const gallery = await visit(address);
    useOneStill(gallery);
    try {
      await emulateMedia({ media: 'print' });
      assert.deepEqual(
        cardsShown(gallery),
        entries.map(({ id }) => id),
      );
    } finally {
      await emulateMedia({ media: 'screen' });
    }
  });
});

describe('a topic of the gallery', () => {
  afterEach(leave);

  it('opens by touch, leads to the other topics, and gives way to the reader’s place on Back', async () => {
    const gallery = await visit(address, phone);
    const { page, view } = gallery;
    await tap(gallery, '#main .to-topics');
    await focusOn(gallery, '#topics');
    await tap(gallery, '#topics [href="#raft-title"]');
    await focusOn(gallery, '#raft-title');
    assert.deepEqual([cardsShown(gallery), shown(gallery, '.tile')], [cardsOf('Consensus & Raft'), []]);
    assert.ok(isInSight(gallery, '.open .back') && isInSight(gallery, '#raft-title'));
    assert.match(page.title, /^Consensus & Raft · Gallery/);
    assert.equal((await pageViolations(page)).join('\n'), '');

    const next = '.open .ways [href="#replication-title"]';
    await tap(gallery, next);
    await focusOn(gallery, '#replication-title');
    assert.deepEqual(cardsShown(gallery), cardsOf('Replication'));
    view.history.back();
    await focusOn(gallery, '#raft-title');
    await until(() => isInSight(gallery, next), 'the end of the topic');
    view.history.back();
    await focusOn(gallery, '#topics [href="#raft-title"]');
    await until(() => isInSight(gallery, '#topics [href="#raft-title"]'), 'the list of topics');
    view.history.forward();
    await focusOn(gallery, '#raft-title');
    await tap(gallery, '.open .back');
    await focusOn(gallery, '#main-title');
    assert.ok(cardsShown(gallery).length === 0 && isInSight(gallery, '.tile'));
  });

  it('opens by keyboard, and stays open after the skip link, a search and a reload', async () => {
    const gallery = await visit(address);
    const { frame, one, view } = gallery;
    one('#topics [href="#mesh-title"]').focus();
    await sendKeys({ press: 'Enter' });
    await focusOn(gallery, '#mesh-title');
    assert.equal(one('#topics [aria-current=true]').getAttribute('href'), '#mesh-title');
    await sendKeys({ press: 'Tab' });
    await focusOn(gallery, '.open header a');
    assert.equal((await pageViolations(gallery.page)).join('\n'), '');

    one('.skip').focus();
    await sendKeys({ press: 'Enter' });
    await until(() => view.location.hash === '#figures', 'the skip link');
    assert.deepEqual(cardsShown(gallery), cardsOf('Service mesh'));

    one('#search').focus();
    await sendKeys({ type: 'paxos' });
    await sendKeys({ press: 'Enter' });
    assert.deepEqual([view.location.search, view.location.hash], ['?q=paxos', '']);
    assert.equal(cardsShown(gallery)[0], 'ds-paxos-rival-proposer');
    one('#clear').click();
    assert.deepEqual([view.location.search, view.location.hash], ['', '#mesh-title']);

    const loaded = new Promise((resolve) => frame.addEventListener('load', resolve));
    view.location.reload();
    await loaded;
    const cards = [...frame.contentDocument!.querySelectorAll<HTMLElement>('.card')];
    assert.deepEqual(
      cards.filter(({ offsetHeight }) => offsetHeight > 0).map(({ id }) => id),
      cardsOf('Service mesh'),
    );
  });
});

describe('a link into the gallery', () => {
  afterEach(leave);

  // Each topic gets a page of its own, because browsers limit how often a page may change its URL.
  for (const section of source.querySelectorAll('#sections > section')) {
    const { id: topicId, textContent: name } = section.querySelector('h2')!;
    const anchors = [...section.querySelectorAll('.card, .alias')].map((anchor) => ({
      id: anchor.id,
      cardId: anchor.closest('.card')!.id,
    }));
    const aliases = anchors.filter(({ id, cardId }) => id !== cardId);

    it(`reaches ${name} and each of its cards by every anchor, and opens permalinks`, async () => {
      const gallery = await visit(`${address}#${topicId}`, phone);
      assert.deepEqual(cardsShown(gallery), cardsOf(name));
      assert.ok(isInSight(gallery, `#${topicId}`));
      useOneStill(gallery);
      useEmptyDiagrams(gallery);

      // Opening and closing the viewer restyles the whole page, so it stays open from one anchor to the next.
      for (const { id, cardId } of anchors) {
        await goTo(gallery, id);
        await (isPlayable(cardId) ? expectViewer(gallery, cardId) : focusOn(gallery, `#${cardId} h3 a`));
        assert.ok(isCardInSight(gallery, cardId), `${id} is in sight`);
      }

      for (const { id, cardId } of new Set([...sample(anchors, 1, name), ...sample(aliases, 1, name)])) {
        await goTo(gallery, 'main-title');
        await focusOn(gallery, '#main-title');
        await goTo(gallery, id);
        await arriveAt(gallery, cardId);
        if (!isPlayable(cardId)) continue;
        // gallery.browser.test.ts checks that a real run is restored.
        await goTo(gallery, `ds-${id}=`);
        await arriveAt(gallery, cardId, id);
        assert.equal(gallery.view.location.hash, `#${topicId}`);
      }
    });
  }

  for (const [ending, id, diagramId] of [
    ['#ds-replication-hinted-handoff', 'ds-replication-hinted-handoff'],
    ['#ds-paxos', 'ds-paxos-rival-proposer'],
    ['#ds-ds-hash-ring=', 'ds-hash-ring', 'ds-hash-ring'],
    ['?q=paxos#ds-hash-ring', 'ds-hash-ring'],
    ['#recipe-a-cold-cache', 'recipe-a-cold-cache'],
    ['#outage-autoscaler', 'outage-autoscaler'],
    ['#comparison-votes', 'comparison-votes'],
  ] as const)
    it(`leaves the reader at the card when it comes from another page: ${ending}`, async () => {
      await arriveAt(await visit(address + ending, phone), id, diagramId);
    });

  it('reaches the parts of the page that are not topics', async () => {
    for (const id of ['topics-title', 'common-title'])
      assert.ok(isInSight(await visit(`${address}#${id}`, phone), `#${id}`), id);
  });
});
