/** The guide's first screen: its still, its plug and its links. */
import type { DsOverview } from '../../../src/elements/overview/ds-overview.ts';
import { islands, nodesOf } from '../../../src/elements/overview/drawing/islands.ts';
import { idOf } from '../../../src/models/overview/topology.ts';
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { leave, resize } from '../visit.ts';
import type { Visit } from '../visit.ts';
import { visitExcerpt } from './excerpt.ts';

const phone = { width: 390, height: 844 };
const desktop = { width: 1440, height: 900 };
const withoutScripts = (source: string): string => source.replace(/<script .*?<\/script>/g, '');

/** Opens the guide with its scene paused, as reduced motion does. */
async function open(size: typeof phone): Promise<Visit> {
  const edit = (source: string): string => source.replace('<ds-overview', '<ds-overview paused view="2d"');
  const visit = await visitExcerpt(['overview'], { ...size, edit });
  await until(() => visit.one('.scene').classList.contains('live'), 'the live scene');
  return visit;
}

async function openStill(size: typeof phone): Promise<Visit> {
  const visit = await visitExcerpt(['overview'], { ...size, edit: withoutScripts });
  await until(() => visit.all<HTMLLinkElement>('link[rel=stylesheet]').every(({ sheet }) => sheet), 'the styles');
  return visit;
}

const boxesOf = ({ all }: Visit): string[] =>
  all('.hero h1, .hero .markup, .scene, .plug, .places a, .foot, .top').map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return [x, y, width, height].map(Math.round).join();
  });

describe("the guide's first screen, with its <ds-overview>,", () => {
  afterEach(leave);

  for (const [layout, size] of [
    ['tall', phone],
    ['wide', desktop],
  ] as const) {
    it(`shows a still in the scene's shape at ${size.width} px, and nothing moves when it comes alive`, async () => {
      const still = await openStill(size);
      const scene = still.one('.scene');
      const url = /"(.*)"/.exec(still.view.getComputedStyle(scene, '::before').backgroundImage)?.[1] ?? '';
      assert.match(url, new RegExp(`${layout}-(light|dark)\\.svg$`));
      const image = Object.assign(new Image(), { src: url });
      await image.decode();
      assert.closeTo(scene.offsetHeight, (scene.offsetWidth * image.naturalHeight) / image.naturalWidth, 1);
      const before = boxesOf(still);
      leave();
      assert.equal(boxesOf(await open(size)).join(' '), before.join(' '));
    });

    it(`has the plug in view at ${size.width} px, and each island under the link to its chapter`, async () => {
      const { page, one, all } = await open(size);
      assert.ok(one('.plug').getBoundingClientRect().bottom < size.height);
      const overview = one<DsOverview>('ds-overview');
      const layer = overview.shadowRoot!.querySelector<HTMLElement>('.nodes')!;
      layer.style.setProperty('display', 'block', 'important');
      const chapters = all('.chapter').map(({ id }) => `#${id}`);
      for (const at of islands.keys())
        for (const id of nodesOf(at, overview.nodes).map(idOf)) {
          const { left, top, width, height } = layer.querySelector(`[data-id=${id}]`)!.getBoundingClientRect();
          const link = page.elementFromPoint(left + width / 2, top + height / 2)?.closest('a');
          assert.equal(link?.getAttribute('href'), chapters[at], id);
        }
    });
  }

  it('starts with one row of navigation on a phone, and says that every diagram is one tag', async () => {
    const { one } = await openStill(phone);
    assert.equal(one('.top').offsetHeight, 44);
    const tops = ['.top', 'h1', '.markup', '.scene'].map((part) => one(part).getBoundingClientRect().top);
    assert.deepEqual(
      tops,
      [...tops].sort((a, b) => a - b),
    );
    assert.match(one('.markup').textContent, /Every diagram is one HTML tag/);
  });

  it('shows all of its markup at every width', async () => {
    const visit = await open(phone);
    for (const width of [360, 390, 1024, 1366, 1440, 1920]) {
      await resize(visit, { width, height: 900 });
      const { scrollWidth, clientWidth } = visit.one('.markup pre');
      assert.equal(scrollWidth, clientWidth, `at ${width} px`);
    }
  });

  it('serves no customer while the plug is pulled, even if it is paused', async () => {
    const { one } = await open(desktop);
    const shown = (): string => `${one('.plug').textContent}: ${one('.tally').textContent}`;
    assert.equal(shown(), 'Pull the plug: 4 served · 0 not served');
    for (const next of ['Plug it back in: 4 served · 2 not served', 'Pull the plug: 6 served · 2 not served']) {
      one('.plug').click();
      await until(() => shown() === next, next);
    }
    assert.equal(one<DsOverview>('ds-overview').playing, false);
  });

  for (const size of [
    phone,
    desktop,
    { width: 360, height: 640 },
    { width: 844, height: 390 },
    { width: 320, height: 256 },
  ])
    it(`says what the pulled plug teaches, in view and without moving the page, at ${size.width} px`, async () => {
      const visit = await open(size);
      const { page, view, one } = visit;
      const [plug, link] = [one('.plug'), one<HTMLAnchorElement>('.scene [role=status] a')];
      const place = (): string => [view.scrollY, one('.hero').offsetHeight, boxesOf(visit).slice(0, 2)].join();
      const isOnTop = (part: HTMLElement): boolean => {
        const { left, top, bottom, width } = part.getBoundingClientRect();
        return [top + 1, bottom - 1].every((y) => part.contains(page.elementFromPoint(left + width / 2, y)));
      };
      for (const block of ['end', 'start'] as const) {
        plug.scrollIntoView({ block, behavior: 'instant' });
        assert.equal(link.offsetHeight, 0);
        const before = place();
        plug.click();
        await until(() => link.offsetHeight > 0, 'the sentence');
        assert.equal(link.textContent.replace(/\s+/g, ' ').trim(), 'Your only machine is down. Add a second machine.');
        assert.equal(link.hash, `#${one('.chapter').id}`);
        assert.deepEqual([isOnTop(link), isOnTop(plug)], [true, true], `with the plug at the window's ${block}`);
        assert.equal(place(), before);
        plug.click();
        await until(() => link.offsetHeight === 0, 'the sentence to go');
      }
    });

  it("loads the shop's code only for a diagram with a shop", async () => {
    const loaded = ({ view }: Visit): boolean =>
      view.performance.getEntriesByType('resource').some(({ name }) => name.includes('shop-front'));
    const edit = (source: string): string => source.replace(/\sshop(?:="")?(?=\s+nodes=)/, '');
    const script = 'performance.setResourceTimingBufferSize(2000)';
    const visit = await visitExcerpt(['overview'], { ...desktop, script, edit });
    await until(() => visit.one('.scene').classList.contains('live'), 'the live scene');
    assert.equal(loaded(visit), false);
    visit.one<DsOverview>('ds-overview').shop = true;
    await until(() => loaded(visit), "the shop's code");
  });
});
