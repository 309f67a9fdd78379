/** Builds the post with each site generator. Everything about ds-elements comes from the recipes in docs/markdown.md. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { codeOf, tokensOf } from '../docs/markdown.mjs';
import { root } from '../paths.mjs';
import { listenOn, loopback } from '../serve/listen.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { clauses, deck, markdown, markdownSteps, pandocSteps, plainMermaid, steps } from './post.mjs';
import {
  checkBelow,
  checkClauses,
  checkDeck,
  checkMarkdownSteps,
  checkPost,
  checkSpace,
  checkSteps,
  shows,
  withPage,
} from './reader.mjs';
import { checkSharedFigure, sharedFor } from './shared-figure.mjs';
import { append, install, requirePrograms, run } from './workspace.mjs';

const layout = (head, content) => `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Post</title>
<meta name="viewport" content="width=device-width">${head}</head>
<body style="max-width:760px;margin:auto;padding:16px;font-family:sans-serif">${content}</body></html>`;

const react = ['react-markdown@10.1.0', 'react@19', 'react-dom@19', 'esbuild@0.27.7'];
const appScript = '<div id="app"></div><script type="module" src="/main.js"></script>';
const app = (imports, element) => `import { createRoot } from 'react-dom/client';
import text from './post.md';
${imports}
createRoot(document.getElementById('app')).render(${element});`;
/** The page before and after the place where the recipe adds its script tag. */
const mdxPage = layout('HEAD', appScript).split('HEAD');
const bundle =
  'npx esbuild main.jsx --bundle --minify --splitting --format=esm --jsx=automatic --loader:.md=text --outdir=out';

/**
 * `programs` must be on the `PATH`. `posts` exist before the recipe is followed, and `files` are the rest of the site.
 * `hasRouter` means that links are followed without a page load. `reserved` selects a block that must have a diagram's
 * height before the library arrives.
 */
export const generators = {
  vitepress: {
    packages: ['vitepress@1.6.4'],
    files: { 'index.md': '[Read](post.md)', 'post.md': markdown(), 'clauses.md': clauses },
    build: 'npx vitepress build --outDir out',
    path: '/post.html',
    themeSwitch: '.VPSwitchAppearance',
    hasRouter: true,
    async checkMore(page, address) {
      await page.goto(`${address}/clauses.html`);
      await shows(page, '#vote');
      await checkClauses(page);
    },
  },
  docusaurus: {
    packages: ['@docusaurus/core@3.10.2', '@docusaurus/preset-classic@3.10.2', 'react@19', 'react-dom@19'],
    files: {
      'src/pages/index.md': '[Read](/docs/post/)',
      'src/pages/jsx.mdx': markdown(steps),
      'docs/post.md': markdown(),
    },
    build: 'npx docusaurus build --out-dir out',
    path: '/docs/post/',
    themeSwitch: '[class*=colorModeToggle] button',
    hasRouter: true,
    async checkMore(page, address) {
      await page.goto(`${address}/jsx/`);
      await page.waitForSelector('[data-has-hydrated=true]');
      await checkSteps(page);
    },
  },
  mkdocs: {
    programs: ['mkdocs'],
    mermaidFolder: 'docs',
    files: {
      'docs/index.md': '[Read](post.md)',
      'docs/post.md': markdown() + plainMermaid,
      'mkdocs.yml': `  font: false
  features: [content.code.copy, navigation.instant]
  palette:
    - { scheme: default, toggle: { icon: material/brightness-7, name: Dark } }
    - { scheme: slate, toggle: { icon: material/brightness-4, name: Light } }
site_url: !ENV SITE_URL
extra_javascript: [mermaid.min.js]
`,
    },
    build: 'mkdocs build --site-dir out',
    path: '/post/',
    themeSwitch: '[for^=__palette]:not([hidden])',
    hasRouter: true,
  },
  hugo: {
    programs: ['hugo'],
    mermaidFolder: 'static',
    files: {
      'hugo.toml': '[markup.highlight]\nlineNos = true\nguessSyntax = true',
      'content/post.md': markdown() + plainMermaid,
      'layouts/_default/single.html': layout(
        '<script src="/mermaid.min.js"></script>{{ partial "diagrams.html" . }}',
        '{{ .Content }}',
      ),
      'layouts/_default/_markup/render-codeblock-mermaid.html': '<pre class="mermaid">{{ .Inner }}</pre>',
    },
    build: 'hugo --minify --destination out',
    path: '/post/',
  },
  jekyll: {
    programs: ['jekyll'],
    files: { '_config.yml': 'theme: minima', 'post.md': markdown() },
    build: 'jekyll build --destination out',
    path: '/post.html',
  },
  astro: {
    packages: ['astro@5.18.2'],
    files: {
      'src/Layout.astro': `---\nimport Diagrams from './components/Diagrams.astro';\n---\n${layout('<Diagrams />', '<slot />')}`,
      'src/pages/post.md': `---\nlayout: ../Layout.astro\n---\n${markdown()}`,
    },
    build: 'npx astro build --outDir out',
    path: '/post/',
    reserved: 'pre:has(.language-ds)',
  },
  starlight: {
    packages: ['astro@5.18.2', '@astrojs/starlight@0.37'],
    files: {
      'src/content.config.mjs': `import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema } from '@astrojs/starlight/schema';
import { defineCollection } from 'astro:content';
export const collections = { docs: defineCollection({ loader: docsLoader(), schema: docsSchema() }) };`,
      'src/content/docs/post.md': `---\ntitle: Post\n---\n${markdown()}`,
    },
    build: 'npx astro build --outDir out',
    path: '/post/',
    themeSwitch: () => {
      const select = document.querySelector('starlight-theme-select select');
      select.value = select.value === 'light' ? 'dark' : 'light';
      select.dispatchEvent(new Event('change'));
    },
    checkMore: (page) => checkBelow(page, 'mobile-starlight-toc nav'),
  },
  mdx: {
    packages: ['vite@7.1.12', '@mdx-js/rollup@3.1.1', 'react@19', 'react-dom@19'],
    posts: { 'index.html': mdxPage[0] },
    files: {
      'index.html': mdxPage[1],
      'post.mdx': markdown(steps),
      'main.js': `import { createRoot } from 'react-dom/client';
import Post from './post.mdx';
createRoot(document.getElementById('app')).render(Post());`,
    },
    build: 'npx vite build --outDir out',
    path: '/',
    reserved: '#raft',
  },
  eleventy: {
    packages: ['@11ty/eleventy@3.1.8'],
    posts: { 'post.md': `---\nlayout: post.liquid\n---\n${markdown(markdownSteps)}` },
    files: { '_includes/post.liquid': layout('{% include "diagrams.html" %}', '{{ content }}') },
    build: 'npx eleventy --output out',
    path: '/post/',
    async checkMore(page) {
      await checkMarkdownSteps(page);
      await page.setJavaScriptEnabled(false);
      await page.reload();
      const stills = await page.$$eval('img.ds-poster', (images) => images.map(({ src }) => src));
      assert.equal(stills.length, 5);
      for (const still of stills) assert.equal((await fetch(still)).status, 200, still);
    },
  },
  mdbook: {
    programs: ['mdbook'],
    files: { 'src/SUMMARY.md': '- [Post](notes/post.md)', 'src/notes/post.md': markdown(markdownSteps) },
    build: 'mdbook build --dest-dir out',
    path: '/notes/post.html',
    themeSwitch: 'html.light #mdbook-theme-navy, html.navy #mdbook-theme-light',
    async check(page, ...rest) {
      // The sidebar would stay open when the window narrows, and push the post off the screen.
      await page.click('#mdbook-sidebar-toggle');
      await checkPost(page, ...rest);
    },
    checkMore: checkMarkdownSteps,
  },
  quarto: {
    programs: ['quarto'],
    files: {
      '_quarto.yml': '    theme: { light: flatly, dark: darkly }\n',
      'notes/post.qmd': `---\ntitle: Post\n---\n${markdown(pandocSteps)}`,
    },
    build: 'quarto render --output-dir out',
    path: '/notes/post.html',
    themeSwitch: '.quarto-color-scheme-toggle',
    checkMore: checkMarkdownSteps,
  },
  marp: {
    packages: ['@marp-team/marp-cli@4.5.1'],
    files: { 'deck.md': deck },
    build: 'npx marp --no-stdin deck.md --output out/index.html && cp ds-elements.all.js out',
    path: '/',
    check: checkDeck,
  },
  'react-markdown': {
    packages: react,
    files: {
      'post.md': markdown(),
      'main.jsx': app("import { Post } from './Post.jsx';", '<Post text={text} />'),
      'out/index.html': layout('', appScript),
    },
    build: bundle,
    path: '/',
    checkMore: async (page) => assert.ok(!(await page.$('#app link')), 'the post has a link without its styles'),
  },
  sanitizer: {
    packages: [...react, 'rehype-sanitize@6.0.0'],
    files: {
      'post.md': markdown(),
      'main.jsx': app(
        "import Markdown from 'react-markdown';\nimport sanitize from 'rehype-sanitize';",
        '<Markdown rehypePlugins={[sanitize]}>{text}</Markdown>',
      ),
      'template.html': layout('\nHEAD\n', appScript),
    },
    build: `${bundle} && cp -R public/cdn out && sed -e '/^HEAD$/{r index.html' -e 'd;}' template.html > out/index.html`,
    path: '/',
  },
};

/** A recipe shows the tags from the Share menu with an ellipsis for their content. */
const filledIn = (code, space) =>
  code.replace(/…(<\/\w+>)/g, (_, end) => new RegExp(`data-ds-space>(.*${end})`).exec(space)[1]);

/** Runs the commands of a recipe, and writes each other code block to the file named just before it. */
function followRecipe(name, folder, space) {
  const sections = readFileSync(join(root, 'docs/markdown.md'), 'utf8').split(/^##+ /m);
  const recipe = sections.find((section) => section.split('\n')[0].toLowerCase().includes(name));
  let file;
  for (const token of tokensOf(recipe)) {
    const code = codeOf(token);
    if (token.type === 'inline') file = /`([^`]+)`:$/.exec(token.content)?.[1];
    else if (code?.lang === 'sh') run(folder, 'sh', '-c', code.text);
    else if (code) append(folder, { [file]: `${filledIn(code.text, space)}\n` });
  }
}

/** Every generator gets the same copy, at the end of its post. */
let shared;

export async function checkGenerator(name, browser, tarball) {
  const { programs = [], packages = [], posts = {}, files, build, path } = generators[name];
  const { themeSwitch, hasRouter, mermaidFolder, reserved, check = checkPost, checkMore } = generators[name];
  requirePrograms(programs);
  const folder = install(name, [...packages, tarball]);
  append(folder, posts);
  shared ??= await sharedFor(browser, 'Markdown site');
  followRecipe(name, folder, shared.space);
  append(folder, files);
  const post = Object.keys({ ...posts, ...files }).find((file) => /(post|deck)\.q?mdx?$/.test(file));
  append(folder, { [post]: `\n\n---\n\n${shared.text}` });
  if (mermaidFolder) {
    const script = join(install('mermaid', ['mermaid@11.17.2']), 'node_modules/mermaid/dist/mermaid.min.js');
    append(folder, { [`${mermaidFolder}/mermaid.min.js`]: readFileSync(script) });
  }
  const rootDir = join(folder, 'out');
  const { address, stop } = await servePages({
    built: true,
    rootDir,
    middleware: [],
    plugins: [listenOn(loopback)],
    injectWebSocket: false,
  });
  try {
    run(folder, 'sh', '-c', `SITE_URL=${address}/ ${build}`);
    if (reserved) await withPage(browser, (page) => checkSpace(page, address + path, reserved));
    await withPage(browser, async (page) => {
      await page.goto(address + path);
      await check(page, name, themeSwitch);
      await checkSharedFigure(page, name);
      if (mermaidFolder) {
        await page.waitForSelector('div.mermaid, .mermaid svg');
        assert.equal((await page.$$('.mermaid')).length, 1, 'Mermaid must draw only the unmarked fence');
      }
      if (hasRouter) {
        // The elements are defined by now, so frameworks set properties instead of attributes.
        await page.setViewport({ width: 1200, height: 800 });
        await page.$eval('a.title, a.navbar__brand, a.md-logo', (home) => home.click());
        await page.locator('a::-p-text(Read)').click();
        await checkPost(page, `${name}-routed`, themeSwitch);
      }
      await checkMore?.(page, address);
    });
  } finally {
    await stop();
  }
}
