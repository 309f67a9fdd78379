import { assert } from '../../../test/assert.ts';
import { forgetProtocols, restoreProtocolsAfterSuite } from '../../../test/protocol-registry.ts';
import { version } from '../../story/version.ts';
import { runCommand } from '../main.ts';
import { fs, Workspace } from '../preview/testing.ts';
import { bytes } from '../testing.ts';

/** A small library with the layout of `cdn/`. `test/acceptance/site/built-posts.test.ts` runs the real one. */
const library: { readonly [path: string]: string } = {
  'ds-elements.js': 'import("./elements/hash-ring.js");import("./chunks/raft-cluster.entry-12345678.js")',
  'elements/hash-ring.js': 'import"../chunks/base-12345678.js";"</script><!-- 100% #"',
  'elements/raft-cluster.js': 'import"../chunks/raft-cluster.entry-12345678.js"',
  'chunks/raft-cluster.entry-12345678.js': 'import"./base-12345678.js"',
  'chunks/base-12345678.js': 'import("./words-de-base-12345678.js");import("./words-es-base-12345678.js")',
  'chunks/words-de-base-12345678.js': '',
  'chunks/words-es-base-12345678.js': '',
  'protocol.js': '',
  'protocols/gossip.js': "import '../protocol.js';",
};

const ring = (attributes = ''): string =>
  `\n\n\`\`\`ds\n<ds-hash-ring until="1s" scenario="none" ${attributes}></ds-hash-ring>\n\`\`\`\n`;

describe('ds-elements build', () => {
  let space: Workspace;
  let stamp = 'first';
  /** The posts that have been checked and drawn. */
  const drawn: string[] = [];
  beforeEach(() => void (space = new Workspace()));
  afterEach(() => space.remove());

  const write = (files: Record<string, string>): void =>
    Object.entries(files).forEach(([path, text]) => space.write(path, text));
  const read = (path: string): string => fs.readFileSync(`${space.root}/${path}`, 'utf8');
  const list = (folder = ''): string[] =>
    fs
      .readdirSync(`${space.root}/${folder}`, { recursive: true })
      .map((path) => path.replaceAll('\\', '/'))
      .filter((path) => !path.startsWith('ds-elements'))
      .sort();
  const cached = (): string =>
    list('.ds-elements-cache')
      .map((name) => read(`.ds-elements-cache/${name}`))
      .join();
  const urlsIn = (path: string): string[] => read(path).match(/(?<= (?:href|src)=")(?!data:)[^"]*/g) ?? [];
  const importsOf = (path: string): Record<string, string> =>
    (
      JSON.parse(/<script type="importmap">([^]*?)<\/script>/.exec(read(path))![1]!) as {
        imports: Record<string, string>;
      }
    ).imports;

  const build = (source: string, out: string, ...options: string[]): Promise<string> =>
    run('build', source, '--out', `${space.root}/${out}`, ...options);

  /** Runs in the workspace, as the current folder. Returns the exit code and the output. */
  async function run(command: string, source: string, ...options: string[]): Promise<string> {
    const real = await space.machine.host();
    const readPackage = async (path: string) => {
      if (!path.startsWith('cdn/')) return real.readPackage(path.replace('dist/', 'src/'));
      return path.slice(4) in library ? bytes(library[path.slice(4)]!) : null;
    };
    const host = {
      ...real,
      readPackage,
      packageStamp: async () => stamp,
      inspect: (path: string) => real.inspect(path === '.' ? space.root : path),
    };
    const code = await runCommand([command, `${space.root}/${source}`, ...options], {
      ...space.machine,
      host: () => Promise.resolve(host),
      progress: (line) => void drawn.push(...(/^Building .*\/(.+)/.exec(line)?.slice(1) ?? [])),
      rasterize: () => Promise.resolve({ pixels: new Uint8Array(), asPng: () => bytes('PNG') }),
    });
    return `${code} ${space.output.splice(0).join('\n').replaceAll(`${space.root}/`, '')}`;
  }

  describe('a second time', () => {
    restoreProtocolsAfterSuite();
    afterEach(forgetProtocols);

    const trace = (name: string): string =>
      JSON.stringify([
        { traceId: 'a1', id: 'b1', name, timestamp: 1e15, duration: 5000, localEndpoint: { serviceName: name } },
      ]);
    const protocol = (label: string): string => `import { defineProtocol } from 'ds-elements';
      defineProtocol('my-counter', { init: () => ({}), label: () => '${label}' });`;
    const contentsOf = (folder: string) =>
      list(folder).flatMap((path) => (/\.\w+$/.test(path) ? [[path, read(`${folder}/${path}`)]] : []));

    /** Builds over the earlier output, and compares it with a build without a cache. Returns the posts that were redone. */
    async function rebuild(...options: string[]): Promise<string[]> {
      drawn.length = 0;
      const output = await build('posts', 'site', ...options);
      const redone = [...drawn];
      for (const folder of ['clean', '.ds-elements-cache'])
        fs.rmSync(`${space.root}/${folder}`, { recursive: true, force: true });

      assert.match(output, /^0/);
      assert.equal((await build('posts', 'clean', ...options)).replace('clean:', 'site:'), output);
      assert.deepEqual(contentsOf('site'), contentsOf('clean'));
      return redone;
    }

    beforeEach(async () => {
      write({
        'posts/a.md': `# A\n\n![A photo](photo.svg) [Next](b.md)${ring()}`,
        'posts/b.md': '# B\n\n<ds-observability src="trace.json">A trace.</ds-observability>\n',
        'posts/photo.svg': '<svg/>',
        'posts/trace.json': trace('orders'),
      });
      assert.match(await build('posts', 'site'), /^0/);
    });

    it('redoes only an edited post', async () => {
      assert.deepEqual(await rebuild(), []);
      write({ 'posts/a.md': `# A${ring('servers="5"')}` });
      assert.deepEqual(await rebuild(), ['a.md']);
    });

    it('follows the files that a post refers to', async () => {
      write({ 'posts/trace.json': trace('billing'), 'posts/photo.svg': '<svg id="new"/>' });
      assert.deepEqual(await rebuild(), ['b.md']);
    });

    it('follows the options, the other posts and the package', async () => {
      assert.deepEqual(await rebuild('--url', 'https://example.com/'), []);
      fs.rmSync(`${space.root}/posts/b.md`);
      assert.deepEqual(await rebuild(), ['a.md']);
      stamp = 'second';
      assert.deepEqual(await rebuild(), ['a.md']);
    });

    it('follows the code of an imported protocol', async () => {
      write({ 'posts/c.md': '# C\n\n<my-counter until="1s">A counter.</my-counter>\n' });
      // Node runs a module only once, so each version has its own file.
      for (const label of ['First', 'Second']) {
        forgetProtocols();
        write({ [`${label}.js`]: protocol(label) });
        assert.ok((await build('posts', 'site', '--import', `${space.root}/${label}.js`)).startsWith('0'));
        assert.ok(read('site/c.still-1.svg').includes(label));
      }
    });

    it('keeps no comment, no deleted or private post, and no entry of an earlier version in the cache', async () => {
      write({ 'posts/c.md': 'Secret', 'posts/d.md': 'Secret' });
      await build('posts', 'site');
      fs.rmSync(`${space.root}/posts/c.md`);
      write({
        'posts/d.md': '---\nprivate: true\n---\nSecret',
        'posts/e.md': '---\n# Secret\ntitle: E\n---\n<!-- Secret -->\n\n~~~ds\n%% Secret\nusers > api # Secret\n~~~\n',
        [`.ds-elements-cache/${'0'.repeat(64)}.json`]: 'Secret',
        '.ds-elements-cache/.ds-elements-0123456789ab.tmp': 'Secret',
      });
      assert.match(await build('posts', 'site'), /^0/);
      const entries = contentsOf('.ds-elements-cache');
      assert.deepEqual([entries.length, entries.filter(([, text]) => text!.includes('Secret'))], [4, []]);
    });

    it('ignores a damaged cache, and keeps it out of Git', async () => {
      assert.equal(read('.ds-elements-cache/.gitignore'), '*\n');
      for (const name of list('.ds-elements-cache')) write({ [`.ds-elements-cache/${name}`]: '{"key' });
      assert.deepEqual(await rebuild(), ['a.md', 'b.md']);
    });
  });

  it('publishes no comment, in the text or in the source', async () => {
    write({
      'posts/a.mdx': '# A {/* secret */}\n\n{/* secret */}\n\n<!-- secret -->\n\nText',
      'posts/b.md': '---\ntitle: "B {# secret #}"\ndescription: <!-- secret --> Text\n---\n{# ![](secret.png) #}',
      'posts/c.html': '<!-- secret --><!doctype html><template><!-- secret --></template><p>Text',
      'posts/d.html': '---\ntitle: D # secret\n---\n<p>Text',
    });
    assert.match(await build('posts', 'site'), /^0/);
    for (const name of ['a', 'b', 'c', 'd', 'index']) {
      assert.ok(!read(`site/${name}.html`).includes('secret'), name);
      assert.match(read(`site/${name}.html`), /Text/);
    }
    assert.ok(!cached().includes('secret'));
  });

  it('publishes no comment of a diagram, but keeps the lines that have an effect', async () => {
    const fences = [
      'mermaid\n%% secret\nflowchart LR\n%% ds id="a"\n  %%secret\nusers --> db\n%% <ds-node name="db" kind="cache"></ds-node>',
      'ds\nsequenceDiagram\n%% ds state\n%% ds is secret\n# secret\nloop Twice\nA->>B: 5 %% 2; %% secret\nend %% secret',
      'ds\n// secret\nusers > api # secret',
      'text\n%% sample',
    ];
    write({ 'a.md': fences.map((text) => `~~~${text}\n~~~\n`).join('\n') });
    assert.match(await build('a.md', 'site'), /^0/);
    assert.ok(!(read('site/index.html') + cached()).includes('secret'));
    assert.match(read('site/index.html'), /%% &lt;ds-node[^]*%% ds state\n[^]*A-&gt;&gt;B: 5 %% 2\n[^]*%% sample/);
  });

  it('keeps the first line break of preformatted text as it was', async () => {
    write({ 'a.html': '<pre>\n\n\nText</pre><pre>Text</pre>' });
    await build('a.html', 'site');
    assert.match(read('site/index.html'), /<pre>\n\nText<\/pre><pre>Text<\/pre>/);
  });

  describe('with a trace', () => {
    const trace = JSON.stringify([
      {
        traceId: 'a',
        id: 'b',
        name: 'pay?token=secret',
        timestamp: 1,
        duration: 900,
        tags: { authorization: 'secret' },
      },
    ]);
    const diagram = (src: string): string => `<ds-observability src="${src}">A trace.</ds-observability>\n\n`;
    const withData = (text: string): string =>
      text + [...text.matchAll(/base64,([\w+/=]+)/g)].map(([, code]) => atob(code!)).join();
    const published = (folder: string): string =>
      read(`${folder}/.ds-elements-build`)
        .trim()
        .split('\n')
        .map((path) => withData(read(`${folder}/${path}`)))
        .join();

    for (const [form, post] of Object.entries({
      'a tag': diagram('trace.json'),
      'a fence': `~~~ds\n${diagram('trace.json')}~~~\n`,
      'a stand-in': '<div data-ds="observability" data-ds-src="trace.json?v=2"></div>',
      'a template': `<template>${diagram('trace.json')}</template>`,
      'a URL from the root': diagram('/trace.json'),
      'a link before the tag': `[Download](./trace.json)\n\n${diagram('trace.json')}`,
    }))
      it(`publishes only the run of a trace in ${form}`, async () => {
        write({ 'a.md': post, 'trace.json': trace });
        assert.match(await build('a.md', 'site'), /^0/);
        assert.match(await build('a.md', 'a.html'), /^0/);
        for (const output of [published('site'), withData(read('a.html'))]) {
          assert.match(output, /"ds-snapshot".*"pay"/);
          assert.ok(!output.includes('secret'));
        }
      });

    it('checks and draws the same file in every command, if its URL starts with a slash', async () => {
      write({ 'posts/a.md': diagram('/trace.json') });
      assert.match(await run('check', 'posts'), /^1.*src="\/trace.json"/s);
      assert.match(await build('posts', 'site'), /^1.*src="\/trace.json".* root is taken to be/s);

      // Each of these files comes before the previous one.
      for (const [folder, serviceName] of Object.entries({ 'static/': 'third', './': 'second', 'posts/': 'first' })) {
        write({
          [`${folder}trace.json`]: JSON.stringify([{ ...JSON.parse(trace)[0], localEndpoint: { serviceName } }]),
        });
        assert.match(await run('check', 'posts'), /^0/);
        assert.match(await run('image', 'posts/a.md', '--out', `${space.root}/a.svg`), /^0/);
        assert.match(await build('posts', 'site'), /^0/);
        const copy = /<ds-observability src="([^"]+)"/.exec(read('site/index.html'))![1]!;
        for (const path of ['a.svg', 'site/index.still-1.svg', `site/${copy}`])
          assert.ok(read(path).includes(serviceName), path);
      }
    });

    it('reduces it for the links and frames of other posts, but not a file that is only a download', async () => {
      write({
        'posts/a.md': '[Trace](trace.json) [Copy](copy.json)\n\n<iframe src="trace.json"></iframe>',
        'posts/b.md': diagram('trace.json'),
        'posts/trace.json': trace,
        'posts/copy.json': trace.replaceAll('secret', 'open'),
      });
      assert.match(await build('posts', 'site'), /^0 posts\/a\.md:1: note: the link to trace\.json: it leads to only/);
      assert.ok(!published('site').includes('secret'));
      assert.equal(read('site/copy.json'), read('posts/copy.json'));
    });

    it('does not make a page of a Markdown file that holds it, even for a draft', async () => {
      const fenced = `~~~json\n${trace}\n~~~\n`;
      write({
        'posts/a.md': `${diagram('trace.md')}[Trace](trace.md)`,
        'posts/b.md': `---\ndraft: true\n---\n${diagram('other.md')}`,
        'posts/trace.md': fenced,
        'posts/other.md': fenced,
      });
      assert.match(await build('posts', 'site'), /^0 [^]*trace\.md: note: skipped, because it is the trace of/);
      assert.ok(!published('site').includes('secret'));
    });

    it('writes nothing if it cannot be reduced', async () => {
      write({ 'a.md': diagram('/trace.json'), 'trace.json': '{"secret":1}' });
      assert.match(await build('a.md', 'site'), /^1 [^]*trace\.json": not OTLP[^]*not written/);
    });

    it('builds the same page again from the file that it published', async () => {
      write({ 'a.md': diagram('trace.json'), 'trace.json': trace });
      await build('a.md', 'first');
      write({ 'trace.json': read('first/trace.json') });
      assert.match(await build('a.md', 'second'), /^0/);
      assert.equal(published('second'), published('first'));
    });
  });

  it("links the author's name in the byline", async () => {
    write({ 'a.md': '---\nauthor: "[A <b>](https://a.test/), [C](javascript:go())"\n---\nText' });
    await build('a.md', 'a.html');
    assert.match(
      read('a.html'),
      /name="author" content="A [^"[]*, C"[^]*<a href="https:\/\/a.test\/">A &lt;b&gt;<\/a>, C</,
    );
  });

  it('keeps or drops the images of other sites on request', async () => {
    write({ 'a.md': '[![Tests pass](https://ci.test/badge.svg)](https://ci.test/)\n\nText' });
    assert.match(await build('a.md', 'a.html'), /^1 a\.md:1: .*--remote-images keep or drop/);
    assert.match(await build('a.md', 'a.html', '--remote-images', 'keep'), /^0/);
    assert.deepEqual(urlsIn('a.html'), ['https://ci.test/', 'https://ci.test/badge.svg']);
    assert.match(await build('a.md', 'a.html', '--remote-images', 'drop'), /^0/);
    assert.match(read('a.html'), /<a href="https:\/\/ci\.test\/">Tests pass<\/a>/);
  });

  it('notes an image with a space in its address, and does not describe the post with it', async () => {
    write({ 'a.md': '# A\n\n![Plan](art/floor plan.png)\n\nThe opening.' });
    assert.match(await build('a.md', 'a.html'), /^0 a\.md:3: note: !\[Plan\].* Write %20/);
    assert.match(read('a.html'), /name="description" content="The opening\."/);
  });

  it('writes one file with its images, styles and stills, and states its size', async () => {
    write({
      'posts/a.md': `![](../ü%20b.png?v=1) <img srcset="c.png 2x, /c.png 3x"> [PDF](d.pdf)\n\n<link rel="stylesheet" href="css/e.css">${ring()}`,
      'posts/css/e.css': "/* url(no.png) */ @import 'f.css'; p { background: url(../c.png) }",
      ...Object.fromEntries(['ü b.png', 'posts/c.png', 'posts/d.pdf', 'posts/css/f.css'].map((path) => [path, 'x'])),
    });
    assert.match(await build('posts/a.md', 'a.html'), /^0 a\.html: \d+ kB$/);
    const html = read('a.html');
    assert.deepEqual(urlsIn('a.html'), []);
    assert.match(html, /srcset="data:image\/png;base64,eA== 2x, data:image\/png;base64,eA== 3x"/);
    assert.match(html, /href="data:application\/pdf;base64,eA==" download="d\.pdf"/);
    assert.match(
      atob(/text\/css[^,]*,([^"]*)/.exec(html)![1]!),
      /no\.png.*@import url\("data:text\/css.*url\("data:image\/png/,
    );
    assert.match(html, /<ds-hash-ring[^>]*><img class="ds-poster" src="data:image\/svg/);
  });

  it("holds only the code of the page's elements and language, unchanged", async () => {
    write({ 'a.md': `---\nlang: de-AT\n---\n\`<ds-raft-cluster>\`${ring()}` });
    await build('a.md', 'a.html');
    const modules = Object.entries(importsOf('a.html')).slice(1);
    assert.deepEqual(
      modules.map(([url]) => url.replace(/.*\/|-1.*/g, '')),
      ['ds-elements.js', 'hash-ring.js', 'base', 'words-de-base', 'preload.js'],
    );
    assert.match(await (await fetch(modules[1]![1])).text(), /";"<\/script><!-- 100% #"\n/);
  });

  it("gives a page's modules the one copy of the library, but keeps an edited protocol", async () => {
    write({
      'a.html': `<!doctype html><script src="https://cdn.test/ds-elements@1"></script><script type="module" src="js/a.js"></script>
        <script type="module">import 'ds-elements/protocols/gossip.js'; import './cdn/protocols/own.js';</script>`,
      'js/a.js': "import './b.js'; import '../cdn/protocol.js';",
      'js/b.js': "import './a.js';",
      'cdn/protocol.js': 'an old copy',
      'cdn/protocols/own.js': "import '../protocol.js';",
    });
    assert.match(await build('a.html', 'b.html'), /^0 /);
    assert.deepEqual(
      Object.keys(importsOf('b.html'))
        .map((url) => new URL(url).pathname)
        .sort(),
      [
        '/',
        '/cdn/ds-elements.js',
        '/cdn/elements/preload.js',
        '/cdn/protocol.js',
        '/cdn/protocols/gossip.js',
        '/post/cdn/protocols/own.js',
        '/post/js/a.js',
        '/post/js/b.js',
      ],
    );
    assert.deepEqual(urlsIn('b.html'), []);
  });

  it('refuses a module that a browser could not import', async () => {
    write({ 'a.html': `<script type="module">\nimport 'lodash';\nimport 'node:fs';\nimport './gone.js';</script>` });
    assert.match(
      await build('a.html', 'site'),
      /^1 a\.html:2: lodash: .*by name.*\na\.html:3: node:fs: .*\na\.html:4: \.\/gone\.js: no such/,
    );
  });

  it('writes a folder with an index, relative links, and only the files that posts use', async () => {
    write({
      'posts/old.md':
        '---\ntitle: <Old>\ndate: 2020-01-02\n---\n[a](new/README.md#top) [b](/new/) [c](./) ![](../logo.png)',
      'posts/new/README.md': `---\ndate: 2024-01-02\n---\n# New\n\nFirst.[^1]\n\n[a](../old) [b](/old.html) ![](<a b.png>)${ring()}\n[^1]: Note`,
      'posts/draft.md': '---\ndraft: true\n---\nSecret',
      ...Object.fromEntries(
        ['logo.png', 'posts/new/a b.png', 'posts/private.txt', 'posts/.hidden.md'].map((path) => [path, 'x']),
      ),
    });
    assert.match(
      await build('posts', 'site'),
      /^0 posts\/draft\.md: note: skipped, because it is a draft\nsite: 3 pages/,
    );
    assert.equal(
      list('site').join(),
      '.ds-elements-build,.nojekyll,assets,assets/logo.png,index.html,new,new/a b.png,new/index.html,new/index.preview.png,new/index.still-1.svg,old.html',
    );
    assert.deepEqual(urlsIn('site/old.html'), [
      './index.html',
      './new/index.html#top',
      './new/index.html',
      './index.html',
      './assets/logo.png',
    ]);
    assert.deepEqual(
      urlsIn('site/new/index.html').filter((url) => url[0] !== '#'),
      [
        `../ds-elements/${version}/ds-elements.js`,
        '../index.html',
        '../old.html',
        '../old.html',
        './a%20b.png',
        './index.still-1.svg',
      ],
    );
    assert.match(read('site/index.html'), /">New<\/a>[^]*January 2, 2024<\/p>\n<p>First\.<\/p>[^]*">&lt;Old&gt;<\/a>/);
    assert.equal(read(`site/ds-elements/${version}/elements/raft-cluster.js`), library['elements/raft-cluster.js']);
  });

  it('keeps an emoji image in the title that it takes from a heading', async () => {
    write({ 'a.md': '# Ship <img class="emoji" alt="🚀" src="data:,"> it<img alt="Logo" src="data:,">\n\nText.' });
    await build('a.md', 'a.html');
    assert.match(read('a.html'), /<title>Ship 🚀 it<\/title>/);
  });

  it('describes a page for link previews, and keeps what the author wrote', async () => {
    write({
      'a.md': `# A "b"\n\nText & more.${ring()}`,
      'b.html': '<!doctype html><meta charset="latin1"><title>B</title><meta property="og:title" content="Own">',
    });
    const metadata = (path: string) =>
      Object.fromEntries(
        [...read(path).matchAll(/property="og:(\w+)" content="([^"]*)"/g)].map(([, name, value]) => [name, value]),
      );
    const shared = { type: 'article', title: 'A &quot;b&quot;', description: 'Text &amp; more.' };
    await build('a.md', 'site', '--url', 'https://a.test/blog');
    assert.deepEqual(metadata('site/index.html'), {
      ...shared,
      url: 'https://a.test/blog/',
      image: 'https://a.test/blog/index.preview.png',
    });
    await build('a.md', 'c.html', '--url', 'https://a.test/x/c.html');
    assert.deepEqual(metadata('c.html'), {
      ...shared,
      url: 'https://a.test/x/c.html',
      image: 'https://a.test/x/c.preview.png',
    });
    assert.equal(read('c.preview.png'), 'PNG');
    await build('b.html', 'd.html');
    assert.deepEqual(
      [metadata('d.html'), read('d.html').match(/charset=[^>]*/g)],
      [{ type: 'article', title: 'Own' }, ['charset="utf-8"']],
    );
  });

  it('reports the mistakes of every post with their lines, and writes nothing', async () => {
    write({
      'posts/a.md': ring('srvers="3"'),
      'posts/b.md': 'Text\n\n![](nope.png)\n![](.env)\n![](../../up.png)',
      'posts/.env': 'x',
    });
    const lines = (await build('posts', 'site')).split('\n');
    const expected = [
      /^1 posts\/a\.md:4: .*Did you mean servers/,
      /^posts\/b\.md:3: nope\.png: no such file/,
      /:4: .*with a dot/,
      /:5: .*it is outside/,
      /^site: not written, because of 4 problems$/,
    ];
    for (const [at, pattern] of expected.entries()) assert.match(lines[at]!, pattern);
    assert.ok(!list().includes('site'));
  });

  it('refuses what a single file would have to request, and only notes a broken link', async () => {
    write({ 'a.md': '![](https://a.test/b.png) [c](https://a.test/)\n\n[b](b.md)\n\n[gone](gone.md)', 'b.md': 'B' });
    assert.match(
      await build('a.md', 'a.html'),
      /^1 a\.md:3: note: the link to b\.md: .*\na\.md:5: note: .*\na\.md:1: https:\/\/a\.test\/b\.png: a single file makes no requests/,
    );
    assert.match(await build('a.md', 'site'), /^0 /);
  });

  it('never overwrites a source, or any file that it did not write', async () => {
    const files = { 'a.md': 'A', 'a.html': '<p>Own', 'posts/b.html': '<p>B', 'site/index.html': 'Own' };
    write(files);
    fs.symlinkSync('a.html', `${space.root}/link.html`);
    for (const [source, out] of [
      ['a.html', 'a.html'],
      ['a.html', 'link.html'],
    ])
      assert.match(await build(source!, out!), /^1 .* is a source of this build/);
    for (const [source, out] of [
      ['a.md', 'a.html'],
      ['posts', 'site'],
    ])
      assert.match(await build(source!, out!), /^1 .*html already exists, and build did not write it/);
    assert.match(await build('a.md', 'a.md'), /^1 .*must be a \.html file, or a folder/);
    for (const [path, text] of Object.entries(files)) assert.equal(read(path), text);
    assert.deepEqual(list('site'), ['index.html']);
  });

  it('replaces its earlier output, does not read it as posts, and leaves other files alone', async () => {
    write({ 'a.md': 'A', 'sub/b.md': 'B', 'c.md': 'C', 'site/CNAME': 'a.test' });
    for (const _ of [1, 2])
      assert.match((await build('a.md', 'one.html')) + (await build('', 'site/')), /^0 .*0 site\/: 4 pages/);
    fs.rmSync(`${space.root}/sub/b.md`);
    write({ 'site/.ds-elements-build': `${read('site/.ds-elements-build')}../one.html\n` });
    assert.match(await build('', 'site'), /^0 site: 3 pages/);
    assert.equal(list('site').join(), '.ds-elements-build,.nojekyll,CNAME,a.html,c.html,index.html');
    assert.match(await build('one.html', 'two.html'), /^1 one\.html was written by build/);
  });

  it('does not write through a link that has replaced an earlier file', async () => {
    write({ 'posts/a.md': 'A', 'own.txt': 'Own' });
    assert.match(await build('posts', 'site'), /^0 /);
    fs.rmSync(`${space.root}/site/index.html`);
    fs.symlinkSync('../own.txt', `${space.root}/site/index.html`);
    assert.match(await build('posts', 'site'), /^1 site\/index\.html already exists/);
    assert.equal(read('own.txt'), 'Own');
  });

  it("replaces its own link preview, but not the author's picture of that name", async () => {
    write({ 'a.md': ring(), 'a.preview.png': 'Own' });
    const publish = () => build('a.md', 'a.html', '--url', 'https://a.test/');
    assert.match(await build('a.md', 'a.html'), /^0 /);
    assert.match(await publish(), /^1 a\.preview\.png already exists/);
    fs.rmSync(`${space.root}/a.preview.png`);
    for (const _ of [1, 2]) assert.match(await publish(), /^0 /);
  });

  it('says that the diagrams of a folder need a server', async () => {
    write({ 'a.md': ring(), 'b.md': 'B' });
    assert.match(await build('a.md', 'site'), /need a web server/);
    assert.ok(!(await build('b.md', 'site')).includes('need a web server'));
  });

  it('builds a draft only if it is named alone, and only into a single file', async () => {
    write({ 'p/a.md': 'A', 'p/b.md': '---\ndraft: true\n---\nB', 'p/_drafts/c.md': 'C' });
    for (const source of ['p', 'p/**/*.md']) {
      const output = await build(source, 'site');
      assert.equal(output.match(/(b|c)\.md: note: skipped, because it is a draft/g)?.length, 2);
      assert.match(output, /site: 1 page,/);
    }
    for (const source of ['p/b.md', 'p/_drafts/c.md']) {
      assert.match(await build(source, 'a.html'), /^0 .*note: built because you named it, although it is a draft\na/);
      assert.match(await build(source, 'other'), /^1 .*it is a draft\. To build it anyway, give --out a file/);
    }
  });

  it('skips the drafts of a pattern or a folder that has nothing else', async () => {
    write({ 'p/a.md': '---\ndraft: true\n---\nA', 'p/drafts/b.md': 'B', 'p/drafts/c.md': 'C' });
    for (const out of ['site', 'a.html']) {
      for (const source of ['p/*.md', 'p/*/b.md', 'p/*/*.md', 'p/drafts'])
        assert.match(await build(source, out), /^1 .*skipped, because it is a draft\n[^]*has no post/, source);
      assert.match(await build('p/drafts/b.md', out, `${space.root}/p/drafts/c.md`), /^1 [^]*has no post/);
    }
    assert.deepEqual(list(), ['p', 'p/a.md', 'p/drafts', 'p/drafts/b.md', 'p/drafts/c.md']);
  });

  it('skips a post whose front matter cannot be read, and builds the others', async () => {
    write({ 'p/a.md': 'A', 'p/b.md': '---\ntitle: B: C\n---\nB' });
    assert.match(await build('p', 'site'), /^0 p\/b\.md: note: skipped, because line 2 cannot be read.*\nsite: 1 page/);
  });

  it('does not copy a withheld post that is outside the build, or one that a symbolic link leads to', async () => {
    write({ 'p/a.md': '![](../b.md)', 'b.md': '---\nprivate: true\n---\nSecret', 'q/a.md': 'A', 'drafts/c.md': 'C' });
    assert.match(await build('p', 'site'), /^1 p\/a\.md:1: \.\.\/b\.md: it is not published, because it is private/);
    fs.symlinkSync('../drafts/c.md', `${space.root}/q/c.md`);
    assert.match(await build('q', 'site'), /^0 q\/c\.md: note: skipped, because it is a draft\nsite: 1 page/);
  });

  it('removes the last post of a site, with its files, when that becomes private', async () => {
    write({ 'p/a.md': `# Secret\n\n![](secret.svg)${ring()}`, 'p/secret.svg': '<svg/>' });
    await build('p', 'site');
    write({ 'p/a.md': `---\nprivate: true\n---\n${read('p/a.md')}` });
    assert.match(await build('p/a.md', 'site'), /^0 /);
    assert.deepEqual(list('site'), ['.ds-elements-build', '.nojekyll', 'index.html']);
    assert.ok(!read('site/index.html').includes('Secret'));
    assert.deepEqual(list('.ds-elements-cache'), ['.gitignore']);
  });

  it('removes the link preview of the post that a single file held before', async () => {
    write({ 'a.md': ring(), 'b.md': 'B' });
    await build('a.md', 'out/post.html', '--url', 'https://a.test/');
    assert.deepEqual(list('out'), ['post.html', 'post.preview.png']);
    await build('b.md', 'out/post.html');
    assert.deepEqual(list('out'), ['post.html']);
  });

  it('publishes no withheld post, not even through a link, the index or an earlier build', async () => {
    const withheld = {
      'drafts/b.md': 'Secret',
      'c.md': '---\ntitle: Secret\nprivate: true\n---\n',
      'd.md': '---\ndate: 2999-01-01\n---\nSecret',
      'e.html': '---\ndraft: true\n...\n<p>Secret</p>',
    };
    write({ 'p/z.md': 'Z', 'p/c.md': 'Secret' });
    await build('p', 'site');
    for (const [path, text] of Object.entries(withheld)) space.write(`p/${path}`, text);
    write({ 'p/a.md': [...Object.keys(withheld), 'drafts/', 'c', 'c.html'].map((url) => `[A](${url})`).join(' ') });
    assert.deepEqual((await build('p', 'site')).match(/(?<=skipped, because ).*/g), [
      'it is private',
      'its date, 2999-01-01, is in the future',
      'it is a draft',
      'it is a draft',
    ]);
    assert.equal(list('site').join(), '.ds-elements-build,.nojekyll,a.html,index.html,z.html');
    assert.ok(list('site').every((path) => !read(`site/${path}`).includes('Secret')));
    for (const markup of ['![](c.md)', '<iframe src="c.md"></iframe>', '<script src="c.md"></script>']) {
      write({ 'p/a.md': markup });
      assert.match(await build('p', 'site'), /^1 [^]*a\.md:1: c\.md: it is not (published|one of the built)/, markup);
    }
    for (const path of Object.keys(withheld)) assert.match(await build(`p/${path}`, 'a.html'), /^0 .*\na\.html/);
  });

  it('changes nothing if one file cannot be written', async () => {
    write({ 'posts/a.md': 'A', 'posts/z/b.md': 'B', 'site/z': 'a file' });
    assert.match(await build('posts', 'site'), /^1 site\/z\/b\.html: cannot be written/);
    assert.deepEqual(list('site'), ['z']);
  });

  it('refuses two posts with one address, and several posts in one file', async () => {
    write({ 'posts/a.md': 'A', 'posts/b.md': 'B' });
    assert.match(await build('posts', 'a.html'), /^1 .*can hold one post, but there are 2/);
    write({ 'posts/A.html': 'A' });
    assert.match(await build('posts', 'site'), /^1 posts\/A\.html and posts\/a\.md would both become/);
  });
});
