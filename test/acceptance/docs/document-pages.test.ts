/** Rendering Markdown docs as pages: live examples, links and unique ids. */
import { assert } from '../../assert.ts';

interface Tool {
  rendered(
    chapters: readonly (readonly [title: string, names: readonly string[]])[],
    texts: ReadonlyMap<string, string>,
  ): ReadonlyMap<string, string>;
}

// The tool has no types. A computed URL stops the compiler from looking for them.
const { rendered } = (await import(new URL('../../../tools/docs/render-page.mjs', import.meta.url).href)) as Tool;

const fenced = (markup: string, language = 'html'): string => `\`\`\`${language}\n${markup}\n\`\`\`\n`;

/** Renders `text` alongside the other documents and returns its HTML. */
function pageOf(text: string, others: { readonly [name: string]: string } = {}): string {
  const names = ['first', ...Object.keys(others)];
  const page = rendered([['Read', names]], new Map([['first', text], ...Object.entries(others)])).get('first.html');
  assert.ok(page);
  return page;
}

/** The markup of each live example on a page. */
const running = (page: string): readonly string[] =>
  [...page.matchAll(/<div class="live[^"]*">\n([\s\S]*?)\n<\/div>/g)].map(([, markup]) => markup ?? '');

describe('the docs renderer', () => {
  it('runs an example above its verbatim source', () => {
    const markup = '<ds-hash-ring servers="4">Keys & "owners".</ds-hash-ring>';
    const page = pageOf(`# Rings\n\n${fenced(markup)}`);
    assert.deepEqual(running(page), [markup]);
    const source = /<pre[^>]*><code>([\s\S]*?)<\/code>/.exec(page)?.[1] ?? '';
    const plain = source
      .replace(/<[^>]*>/g, '')
      .replace(/&(amp|lt|gt|quot);/g, (_all, name: string) => ({ amp: '&', lt: '<', gt: '>', quot: '"' })[name] ?? '');
    assert.equal(plain, markup);
    assert.ok(page.indexOf('class="live"') < page.indexOf('<pre'));
  });

  it('lets the first paint wait for the loader only if there is an example to reserve space for', () => {
    const waits = (text: string): boolean => /ds-elements\.js" blocking="render">[^]*<\/head>/.test(pageOf(text));
    assert.equal(waits(`# Rings\n\n${fenced('<ds-hash-ring>Keys.</ds-hash-ring>')}`), true);
    assert.equal(waits('# Rings\n\nOnly text.\n'), false);
  });

  it('highlights tags and attributes in source code, but not text', () => {
    const page = pageOf(`# Rings\n\n${fenced('<ds-hash-ring servers="4">Of servers: their keys.</ds-hash-ring>')}`);
    assert.ok(page.includes('<span class="tag">&lt;ds-hash-ring</span> <span class="name">servers</span>='));
    assert.ok(page.includes('</span>Of servers: their keys.<span class="tag">'));
  });

  it('renames an id that two examples share, and updates references to it', () => {
    const story = fenced(
      '<ds-raft-cluster id="raft">A.</ds-raft-cluster>\n<ds-timeline for="raft">B.</ds-timeline>\n<button commandfor="raft" command="--crash leader">C</button>',
    );
    const [first = '', second = ''] = running(pageOf(`# Stories\n\n## One\n\n${story}\n## Two\n\n${story}`));
    assert.deepEqual(
      [...first.matchAll(/\b(?:id|for|commandfor)="([^"]*)"/g)].map(([, id]) => id),
      ['raft', 'raft', 'raft'],
    );
    assert.deepEqual(
      [...second.matchAll(/\b(?:id|for|commandfor)="([^"]*)"/g)].map(([, id]) => id),
      ['raft-2', 'raft-2', 'raft-2'],
    );
  });

  it('renames a diagram id that collides with a heading anchor, even a later one', () => {
    const page = pageOf(`# Stories\n\n${fenced('<ds-raft-cluster id="split">A.</ds-raft-cluster>')}\n## Split\n`);
    assert.ok(page.includes('<h2 id="split">'));
    assert.ok(running(page)[0]?.includes('id="split-2"'));
  });

  it('gives identical headings distinct anchors', () => {
    const page = pageOf('# Elements\n\n## One\n\n### Events\n\n## Two\n\n### Events\n');
    assert.deepEqual(
      [...page.matchAll(/<h(\d) id="([^"]*)"/g)].map(([, depth, id]) => `${depth} ${id}`),
      ['1 elements', '2 one', '3 events', '2 two', '3 events-1'],
    );
  });

  it('does not run scripts, whole pages or other languages', () => {
    const inert = [
      '<script type="module" src="/cdn/ds-elements.js"></script>',
      '<!doctype html><ds-hash-ring></ds-hash-ring>',
      '<p>No diagram.</p>',
    ];
    assert.deepEqual(
      running(
        pageOf(
          `# Parts\n\n${inert.map((markup) => fenced(markup)).join('\n')}\n${fenced('<ds-hash-ring></ds-hash-ring>', 'jsx')}`,
        ),
      ),
      [],
    );
  });

  it('points an embed iframe at the local embed page', () => {
    const frame =
      '<iframe src="https://example.org/a/demo/embed.html?element=ds-hash-ring&servers=6" title="A ring"></iframe>';
    assert.deepEqual(running(pageOf(`# Frames\n\n${fenced(frame)}`)), [
      '<iframe src="../embed.html?element=ds-hash-ring&amp;servers=6" title="A ring"></iframe>',
    ]);
  });

  it('rewrites links to other documents and to the demo', () => {
    const page = pageOf('# A\n\n[b](second.md#part) [c](../demo/editor.html#example=hash-ring/intro)', {
      second: '# B\n\n## Part\n',
    });
    assert.ok(page.includes('href="second.html#part"'));
    assert.ok(page.includes('href="../editor.html#example=hash-ring/intro"'));
  });

  it('resolves links into and out of a subfolder, and to explicit anchors', () => {
    const page = pageOf('# A\n\n[b](sub/second.md#old)', {
      'sub/second': '# B\n\n<a id="old"></a>\n\n[a](../first.md)',
    });
    assert.ok(page.includes('href="sub-second.html#old"'));
  });

  it('serves the index and the reference pages from the root of the site', () => {
    const page = pageOf('# A\n\n[b](reference/ds-chart.md) [c](README.md)', {
      'reference/ds-chart': '# B\n\n[a](../first.md)',
      README: '# C\n',
    });
    assert.ok(page.includes('<a href="ds-chart.html">b</a> <a href="index.html">c</a>'));
  });

  it('rejects a link to a missing page or heading, or to a file outside the site', () => {
    assert.throws(() => pageOf('# A\n\n[b](missing.md)'), /missing\.html, which is not a page/);
    assert.throws(() => pageOf('# A\n\n[b](#nowhere)'), /no such heading/);
    assert.throws(() => pageOf('# A\n\n[b](../src/index.ts)'), /not a page/);
  });

  it('wraps a table in a labelled scroll container', () => {
    const page = pageOf('# A\n\n## Settings\n\n| Name | Meaning |\n|---|---|\n| `a` | b |\n\n| Name |\n|---|\n| c |\n');
    assert.deepEqual(
      [...page.matchAll(/class="table" tabindex="0" role="region" aria-label="([^"]*)"/g)].map(([, name]) => name),
      ['Table: Settings', 'Table: Settings 2'],
    );
    assert.ok(
      page.includes('<tr id="settings-a"><th scope="row"><code>a</code></th><td data-label="Meaning">b</td></tr>'),
    );
  });
});
