/** Elements far from the viewport must not load, simulate or render until the reader or a script needs them. */
import type { DsDiagram } from '../../../src/elements/base/diagram.ts';
import type { DsChart } from '../../../src/elements/chart/ds-chart.ts';
import { assert } from '../../assert.ts';
import { frames, until } from '../../until.ts';
import { leave, visitAfter } from '../visit.ts';
import type { Visit } from '../visit.ts';

const size = { width: 400, height: 600 };
/** Removes the delay from the page's timers, so that a test need not wait for deferred work. */
const withoutDelays = `performance.setResourceTimingBufferSize(2000);
  { const later = setTimeout; window.setTimeout = (work) => later(work); }`;
const gap = '<div style="height: 4000px"></div>';
/** An element without a still starts once the page is quiet, so that it can be printed. */
const still = '<img class="ds-poster" alt="">';
const raft = (attributes = ''): string => `<ds-raft-cluster view="2d" paused ${attributes}>${still}</ds-raft-cluster>`;
const ring = `<ds-hash-ring id="ring" view="2d" paused>${still}</ds-hash-ring>`;

async function open(body: string): Promise<Visit> {
  const head = '<!doctype html><head><script type="module" src="/cdn/ds-elements.js"></script></head>';
  const visit = await visitAfter('/demo/blog-post.html', withoutDelays, {
    ...size,
    edit: () => `${head}<body>${body}`,
  });
  await until(() => visit.page.adoptedStyleSheets.length > 0, 'the loader', 3000);
  return visit;
}

/** The elements among `slugs` whose code or first picture the page has requested. */
const requested = ({ view }: Visit, slugs: readonly string[]): string[] =>
  slugs.filter((slug) =>
    view.performance.getEntriesByType('resource').some(({ name }) => name.includes('/cdn/') && name.includes(slug)),
  );

/** The tags of the elements that have a shadow root. Without one, an element has neither a run nor a picture. */
const started = (visit: Visit): string[] =>
  visit.all('*').flatMap(({ localName, shadowRoot }) => (shadowRoot && localName.startsWith('ds-') ? localName : []));

async function settled(visit: Visit, selector: string): Promise<void> {
  await until(() => Boolean(visit.one(selector).shadowRoot?.querySelector('.canvas path')), selector, 3000);
  await frames(10);
}

describe('a diagram on screen', () => {
  afterEach(leave);

  it('starts after the task that defines it, and its first picture stays in place until then', async () => {
    const visit = await open(`<style>:not(:defined) { padding: 24px }</style>${ring}<script type="module">
      while (!ring.shadowRoot) await new Promise(requestAnimationFrame);
      await customElements.whenDefined('ds-hash-ring');
      const { ready } = ring;
      const picture = ring.shadowRoot.querySelector('.first-picture');
      const offset = picture.getBoundingClientRect().x - ring.getBoundingClientRect().x;
      const isDormant = ring.dormant !== null;
      await ready;
      document.title = JSON.stringify({ offset, isDormant });</script>`);
    await until(() => visit.page.title !== '', 'the first frame', 3000);
    assert.deepEqual(JSON.parse(visit.page.title), { offset: 0, isDormant: true });
    assert.ok(!visit.one('#ring').hasAttribute('data-ds-distant'));
  });

  it('still starts if a script moves it far away in that time', async () => {
    const visit = await open(`${ring}<div id="far" style="margin-top: 900vh"></div><script type="module">
      while (!ring.shadowRoot) await new Promise(requestAnimationFrame);
      await customElements.whenDefined('ds-hash-ring');
      const { dormant } = ring;
      far.append(ring);
      await dormant;
      document.title = String(dormant !== null);</script>`);
    await until(() => visit.page.title !== '', 'the move', 3000);
    assert.equal(visit.page.title, 'true');
  });
});

describe('an element far from the viewport', () => {
  afterEach(leave);

  it('is neither requested nor started, and keeps its space, until the reader scrolls to it', async () => {
    const visit = await open(
      `${raft()}${gap}${raft('id="far" time="2s"')}${ring}<ds-chart for="ring" name="maxOverMean">${still}</ds-chart>`,
    );
    await settled(visit, 'ds-raft-cluster');
    assert.deepEqual(requested(visit, ['raft-cluster', 'hash-ring', 'ds-chart']), ['raft-cluster']);
    assert.deepEqual(started(visit), ['ds-raft-cluster']);
    const far = visit.one<DsDiagram>('#far');
    const reserved = far.offsetHeight;
    far.scrollIntoView();
    await settled(visit, '#far');
    assert.equal(far.currentTime, 2000);
    assert.closeTo(far.offsetHeight, reserved, 2);
    await settled(visit, '#ring');
  });

  it('works for a script that waits for its tag, and stays dormant until it is used', async () => {
    const visit = await open(`${gap}${raft('time="1s"')}`);
    await visit.view.customElements.whenDefined('ds-raft-cluster');
    await frames(10);
    assert.deepEqual(started(visit), []);
    const diagram = visit.one<DsDiagram>('ds-raft-cluster');
    assert.equal(diagram.currentTime, 1000);
    assert.ok(diagram.act('crash', 'leader').ok);
  });

  it('loads for an inline script that called `whenDefined()` before the loader ran', async () => {
    const visit = await open(
      `${gap}${ring}<script>customElements.whenDefined('ds-hash-ring').then(() => (document.title = ring.seed))</script>`,
    );
    await until(() => visit.page.title !== '', 'the script', 3000);
  });

  it('loads for an external script that asked before the loader ran', async () => {
    const code = encodeURIComponent(
      `customElements.whenDefined('ds-hash-ring').then(() => (document.title = 'asked'))`,
    );
    const visit = await open(`${gap}${ring}<script src="data:text/javascript,${code}"></script>`);
    await until(() => visit.page.title === 'asked', 'the script');
  });

  it('keeps the newest property, can be removed, and starts for `ready` while it is dormant', async () => {
    const visit = await open(
      `${gap}${ring}<ds-chart for="ring">${still}</ds-chart><ds-presenter></ds-presenter><script>document.querySelector('ds-chart').name = 'servers'</script>`,
    );
    const tags = ['ds-hash-ring', 'ds-chart', 'ds-presenter'];
    await Promise.all(tags.map((tag) => visit.view.customElements.whenDefined(tag)));
    assert.deepEqual(started(visit), []);
    assert.equal(visit.one<DsChart>('ds-chart').name, 'servers');
    visit.one<HTMLElement & { stop(): void }>('ds-presenter').stop();
    visit.one('ds-presenter').remove();
    void visit.one<DsDiagram>('#ring').ready;
    assert.deepEqual(started(visit), ['ds-hash-ring']);
  });

  it('runs the methods that a script calls before it has loaded, in order', async () => {
    const visit = await open(`${gap}${raft()}<ds-chart for="ring" name="maxOverMean">${still}</ds-chart>${ring}`);
    const diagram = visit.one<DsDiagram>('ds-raft-cluster');
    void diagram.seek(1000);
    diagram.act('crash', 'n3');
    await diagram.seek(1500);
    assert.equal(diagram.currentTime, 1500);
    assert.ok(diagram.events().some(({ node, time }) => node === 'n3' && time === 1000));
    const chart = visit.one<DsChart>('ds-chart');
    await chart.ready;
    assert.ok(chart.series[0]!.points.length > 0);
  });

  it('starts for a value or a command button in view that refers to it', async () => {
    const visit = await open(
      `<ds-value for="ring" name="servers">?</ds-value><button commandfor="raft" command="--seek 1s">Go</button>
      ${gap}${ring}${raft('id="raft"')}`,
    );
    await until(() => started(visit).length === 3 && visit.one('#raft').matches(':defined'), 'both diagrams', 3000);
    visit.one('button').click();
    await until(() => visit.one<DsDiagram>('#raft').currentTime === 1000, 'the command');
  });

  it('starts for a command, even if no diagram is running', async () => {
    const visit = await open(`${gap}<button commandfor="raft" command="--seek 1s">Go</button>${raft('id="raft"')}`);
    await visit.view.customElements.whenDefined('ds-raft-cluster');
    assert.deepEqual(started(visit), []);
    visit.one('button').click();
    assert.deepEqual(started(visit), ['ds-raft-cluster']);
    await until(() => visit.one<DsDiagram>('#raft').currentTime === 1000, 'the command');
  });

  it('is printed if its code has loaded, and starts when the reader uses the Tab key', async () => {
    const visit = await open(`${raft()}${gap}${raft('id="far"')}${ring}`);
    await settled(visit, 'ds-raft-cluster');
    visit.view.dispatchEvent(new Event('beforeprint'));
    assert.ok(visit.one('#far').shadowRoot!.querySelectorAll('.canvas path').length > 20);
    visit.view.dispatchEvent(new Event('afterprint'));
    visit.view.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab' }));
    await until(() => Boolean(visit.one('#ring').shadowRoot?.querySelector('button')), 'a tab stop', 3000);
  });

  it('starts for printing only once the reader has stopped scrolling', async () => {
    const visit = await open(`<script>
      // The reader scrolls without a pause, on a clock that stands still.
      const { now } = Performance.prototype;
      performance.now = () => (window.isScrolling ? 0 : now.call(performance) + 1000);
      window.isScrolling = true;
      const listen = addEventListener;
      window.addEventListener = (type, call, options) => (listen(type, call, options), type === 'wheel' && call(new Event(type)));
      </script>${gap}<ds-hash-ring view="2d" paused></ds-hash-ring>`);
    await until(() => requested(visit, ['keep-place']).length > 0, 'the code that prepares for printing');
    await frames(30);
    assert.deepEqual([requested(visit, ['hash-ring']), started(visit)], [[], []]);
    Object.assign(visit.view, { isScrolling: false });
    await settled(visit, 'ds-hash-ring');
  });

  it('is found in a shadow root at the end of a long page, and has its methods at once outside one', async () => {
    const visit = await open(`${'<p></p>'.repeat(3000)}${gap}${raft()}
      <div id="host"></div><script>host.attachShadow({ mode: 'open' }).innerHTML = '${ring}'</script>
      <script type="module">document.title = typeof document.querySelector('ds-raft-cluster').seek</script>`);
    await until(() => visit.page.title !== '', 'the script');
    assert.equal(visit.page.title, 'function');
    await until(() => 'seek' in visit.one('#host').shadowRoot!.firstElementChild!, 'the scan');
  });

  it('is not observed while its steps are far away, and a page at rest requests no frames', async () => {
    const counting = `${withoutDelays} window.observed = new Map(); window.requests = 0;
      const { prototype } = IntersectionObserver, { observe, unobserve, disconnect } = prototype, request = requestAnimationFrame;
      prototype.observe = function (target) { observed.set(this, (observed.get(this) ?? new Set()).add(target)); observe.call(this, target); };
      prototype.unobserve = function (target) { observed.get(this)?.delete(target); unobserve.call(this, target); };
      prototype.disconnect = function () { observed.delete(this); disconnect.call(this); };
      window.requestAnimationFrame = (call) => (requests++, request(call));`;
    const visit = await visitAfter('/demo/index.html', counting, size);
    const view = visit.view as Window & { observed: Map<unknown, Set<Element>>; requests: number };
    const observedIn = (id: string) =>
      [...view.observed.values()].flatMap((targets) => [...targets]).filter((each) => each.matches(`#${id} ds-steps *`))
        .length;
    await settled(visit, 'ds-overview');
    assert.equal(observedIn('consensus'), 0);
    visit.one('#raft-2').scrollIntoView({ behavior: 'instant' });
    await until(() => observedIn('consensus') > 0, 'the near chapter');
    assert.equal(observedIn('queues'), 0);
    visit.one('footer').scrollIntoView({ behavior: 'instant' });
    await until(() => observedIn('consensus') === 0, 'the chapter that was left');
    let [before, quiet] = [-1, 0];
    await until(() => {
      quiet = view.requests === before ? quiet + 1 : 0;
      before = view.requests;
      return quiet === 30;
    }, 'thirty frames without a request');
  });

  it('is neither requested nor started in the guide, where only the overview starts', async () => {
    const visit = await visitAfter('/demo/index.html', withoutDelays, size);
    await settled(visit, 'ds-overview');
    const later = ['raft-cluster', 'hash-ring', 'message-queue', 'ds-system', 'ds-challenge', 'ds-slider', 'ds-chart'];
    assert.deepEqual(requested(visit, later), []);
    assert.deepEqual(started(visit), ['ds-overview']);
  });
});
