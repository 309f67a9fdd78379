/** Smoke tests for the demo pages. */
import { encodeLink } from '../../../src/editor/links/link.ts';
import { playedSlugs } from '../../../src/story/markup/tags.ts';
import { assert } from '../../assert.ts';
import { sample } from '../../sample.ts';
import { violations } from '../../axe.ts';
import { docsPages } from '../docs/docs-site.ts';
import { isDeep } from '../../options.ts';
import { observersReported, until } from '../../until.ts';
import { leave, resize, visit, visitAfter } from '../visit.ts';
import type { Visit } from '../visit.ts';

declare global {
  interface Window {
    heard?: string[];
  }
}

/** Injected before any of the page's own scripts run. */
const recorder = `heard = [];
for (const level of ['log', 'info', 'warn', 'error', 'debug']) console[level] = (...values) => { if (!/Lit is in dev mode/.test(values.join(' '))) heard.push(level + ': ' + values.join(' ')); };
addEventListener('error', (event) => heard.push('error: ' + (event.message ?? 'could not load ' + (event.target.src ?? event.target.href))), true);
addEventListener('unhandledrejection', (event) => heard.push('rejection: ' + event.reason));
addEventListener('securitypolicyviolation', (event) => heard.push('policy: ' + event.violatedDirective));`;

const diagrams = [...playedSlugs.map((slug) => `ds-${slug}`), 'logical-clocks'].join();

const pages = [
  'index',
  'blog-post',
  'elements',
  'side-by-side',
  'outages',
  'protocols',
  ...docsPages.map((name) => `docs/${name}`),
  'short',
];
const wide = ['index', 'short', 'blog-post', 'elements', 'side-by-side', 'outages', 'docs/authors-guide'];

/** Every page opens at the first of its widths, and then its window grows. */
function widthsOf(page: string): readonly number[] {
  if (isDeep && page === 'index') return [360, 640, 1280];
  return wide.includes(page) ? [360, 1280] : [360];
}

/** The docs share a template, and other tests run their examples, so only these load the library. */
const liveDocs = ['docs/authors-guide', 'docs/reading-steps', 'docs/ds-hash-ring'];

/** An audit takes a second, or longer with colours, and the pages share their template. */
const audited = [...liveDocs, 'docs/ds-chart', ...sample(docsPages, 4, 'audits').map((name) => `docs/${name}`)];

function auditOf(page: string): 'all' | 'markup' | null {
  if (isDeep || page === 'docs/ds-hash-ring') return 'all';
  return audited.includes(page) ? 'markup' : null;
}

const withoutLibrary = (source: string): string =>
  source.replace('<script type="module" src="/cdn/ds-elements.js"></script>', '');

function assertFits({ documentElement: { scrollWidth, clientWidth } }: Document): void {
  assert.ok(scrollWidth <= clientWidth, `${scrollWidth} px in ${clientWidth}`);
}

async function showFirstDiagram({ all, one, page }: Visit): Promise<void> {
  await until(() => all(diagrams).length > 0, 'diagrams');
  const first = one(diagrams);
  // Content above may still be growing.
  await until(() => {
    first.scrollIntoView({ behavior: 'instant' });
    return Boolean(first.shadowRoot?.querySelector('.canvas > *'));
  }, 'the first diagram');
  await observersReported(page);
}

async function checkDocsPage({ all, page, view }: Visit, audit: 'all' | 'markup' | null): Promise<void> {
  view.scrollTo({ top: 0, behavior: 'instant' });
  const ids = all('[id]').map(({ id }) => id);
  assert.deepEqual(
    ids.filter((id, at) => ids.indexOf(id) !== at),
    [],
    'ids that are there twice',
  );
  if (audit) assert.equal((await violations(page.body, audit)).join('\n'), '');
}

afterEach(leave);

for (const [at, name] of pages.entries()) {
  // Every other page starts wide, because a diagram can also fail only at its start.
  const widths = at % 2 === 0 ? widthsOf(name) : [...widthsOf(name)].reverse();
  const isDocs = name.startsWith('docs/');
  const isStatic = isDocs && !isDeep && !liveDocs.includes(name);

  it(`the ${name} page at ${widths.join(' and ')} px logs nothing, renders its first diagram if it is live, and does not scroll horizontally`, async () => {
    let isLive = false;
    function edit(source: string): string {
      isLive = !isStatic && /<ds-|class="live"/.test(source);
      return isStatic ? withoutLibrary(source) : source;
    }
    const visited = await visitAfter(`/demo/${name}.html`, recorder, { width: widths[0]!, edit });
    await until(() => visited.all<HTMLLinkElement>('link[rel=stylesheet]').every(({ sheet }) => sheet), 'the styles');
    for (const width of widths) {
      await resize(visited, { width });
      if (isLive) await showFirstDiagram(visited);
      assertFits(visited.page);
      assert.equal(visited.view.heard?.join('\n'), '');
      if (isDocs) await checkDocsPage(visited, auditOf(name));
    }
  });
}

describe('a search that stays in view', () => {
  afterEach(leave);

  for (const [address, selector] of [
    ['elements.html', '.search input'],
    ['docs/architecture.html', '.open-search'],
  ] as const)
    it(`takes the focus without scrolling ${address}`, async () => {
      const { page, view, one } = await visit(`/demo/${address}`, { height: 600 });
      page.documentElement.style.scrollBehavior = 'auto';
      view.scrollTo(0, 700);
      one(selector).focus();
      assert.deepEqual([page.activeElement === one(selector), view.scrollY], [true, 700]);
    });
});

describe('a page with a preview', () => {
  for (const name of ['editor', 'view'])
    it(`${name} at 360 and 1280 px logs nothing, renders its diagram, and does not scroll horizontally`, async () => {
      const address = `/demo/${name}.html#${encodeLink('<ds-hash-ring view="2d" paused>A ring.</ds-hash-ring>')}`;
      // This runs before the page's policy applies. A written document starts with the URL of the test.
      const script = `${recorder}
history.replaceState(null, '', '${address}');
document.querySelector('base').remove();
frameElement.toggleAttribute('data-inspect');`;
      // In a written document, Firefox matches nothing with 'self'.
      const edit = (source: string) => source.replaceAll("'self'", origin);
      const visited = await visitAfter(address, script, { width: 360, edit });
      const { page, view, one } = visited;
      const preview = () => page.querySelector('iframe')?.contentDocument;
      for (const width of [360, 1280]) {
        await resize(visited, { width });
        await until(
          () => !!preview()?.querySelector('ds-hash-ring')?.shadowRoot?.querySelector('.canvas > *'),
          'the diagram',
        );
        if (name === 'editor') await until(() => one('#status').textContent.includes('No problems'), 'the check');
        assertFits(page);
        assertFits(preview()!);
        assert.equal(view.heard?.join('\n'), '');
      }
    });
});

it("the guide's navigation bar shows the current chapter, and closes when another is chosen", async function () {
  const frame = document.createElement('iframe');
  frame.style.cssText = 'position:fixed;inset:0 auto auto 0;border:0;width:360px;height:700px';
  frame.src = '/demo/index.html';
  document.body.append(frame);
  try {
    await until(
      () => frame.contentDocument?.readyState === 'complete' && frame.contentDocument.querySelector('.bar') !== null,
      'the page',
    );
    const inner = frame.contentDocument!;
    const bar = inner.querySelector<HTMLDetailsElement>('.bar')!;
    const shown = bar.querySelector<HTMLElement>('summary span')!;
    assert.equal(shown.textContent, 'Distributed Systems');
    const barHeight = bar.offsetHeight;
    assert.ok(barHeight >= 44, 'a thumb can hit it');
    for (const [id, name] of [
      ['consensus', '2Consensus & Raft'],
      ['queues', '9Event streaming'],
      ['overview', 'Distributed Systems'],
    ] as const) {
      await until(() => {
        inner.getElementById(id)!.scrollIntoView({ behavior: 'instant' });
        return shown.textContent === name;
      }, name);
      assert.ok(shown.scrollWidth <= shown.clientWidth, `${name} is whole`);
      assert.deepEqual(
        [...inner.querySelectorAll('.numbers [aria-current]')].map((link) => link.getAttribute('href')),
        id === 'overview' ? [] : [`#${id}`],
      );
      assert.equal(bar.offsetHeight, barHeight, 'the bar keeps its height');
    }
    // Smooth scrolling is not under test.
    inner.documentElement.style.scrollBehavior = 'auto';
    bar.open = true;
    bar.querySelector<HTMLElement>('a[href="#mesh"]')!.click();
    await until(() => shown.textContent === '6Service mesh', 'the chapter that was chosen');
    assert.equal(bar.open, false);
  } finally {
    frame.remove();
  }
});
