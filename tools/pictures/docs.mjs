/**
 * `npm run images -- docs`: screenshots the pictures of the docs to `docs/images/`, for readers on sites that run no
 * scripts. Each shows the example that follows it in the Markdown, or a view of the site. Arguments filter them, as in
 * `docs ds-chart`. A tag also selects the images of that element's pictures, such as `ds-hash-ring-whole`.
 * `docs readme` selects the pictures of the README.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launchBrowser } from '../browser/browser.mjs';
import { protocolSlugs } from '../build/entries.mjs';
import { codeOf, tokensOf } from '../docs/markdown.mjs';
import { documents } from '../docs/pages.mjs';
import { picturesOfExamples } from '../docs/render-page.mjs';
import { root } from '../paths.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { saveImage } from './save-image.mjs';
import { siteViews } from './site-views.mjs';

/** The moment to show in ms, for an example that does not set its `time`. */
const times = {
  bodies: 560,
  challenges: 1000,
  'ds-cap-theorem': 1000,
  'ds-chart': 25000,
  'ds-hash-ring': 4000,
  'ds-load-balancer': 6000,
  'ds-message-queue': 6000,
  'ds-network-partition': 5000,
  'ds-observability': 8000,
  'ds-presenter': 300,
  'ds-raft-cluster': 600,
  'ds-timeline': 5000,
  'ds-two-phase-commit': 100,
  'figure-changed': 5000,
  'install-ring': 500,
  'script-tiers': 5999,
  'scripts-with-state': 6999,
  'story-attributes': 1000,
  'story-own': 560,
  'story-value': 4000,
};

/** Unless they have a time above, protocols, the examples of brands, figures and scripts, and the stories of tags show their ending. */
const showsEnding = (name) =>
  /^(brand-|faults|figure-|first-post-|script-|readme-)/.test(name) || protocolSlugs().includes(name.slice(3));

/** The width in px of a picture that shows the layout of a phone, or that stands beside another. */
const widths = { 'readme-async': 640, 'readme-sync': 640, 'script-tiers': 390 };

/** The greatest height in px of a picture that needs more than the usual window. */
const heights = { 'story-compared': 1700 };

/** Runs in the page. Without a time, it shows the figure's ending. */
async function mount(markup, time, view) {
  const template = document.createElement('template');
  template.innerHTML = markup;
  const elements = [...template.content.querySelectorAll('*')].filter(({ localName }) => localName.includes('-'));
  const companion = /^ds-(at|note|node|link|steps|sequence|timeline|chart|slider|challenge|value|presenter)$/;
  const diagrams = elements.filter(({ localName }) => !companion.test(localName));
  for (const diagram of diagrams)
    for (const [name, value] of Object.entries({ loading: 'eager', paused: '', view, camera: 'still' }))
      if (!diagram.hasAttribute(name)) diagram.setAttribute(name, value);
  document.body.style.cssText = 'color: #edf1f8; font: 16px system-ui, sans-serif';
  document.body.replaceChildren(template.content);
  await Promise.all(diagrams.map((diagram) => customElements.whenDefined(diagram.localName).then(() => diagram.ready)));
  await Promise.all(
    diagrams.map(
      (diagram) => diagram.hasAttribute('time') || diagram.seek(time ?? diagram.engine.session.figure.span.endMs),
    ),
  );
  // Wait for companions and transitions.
  await new Promise((resolve) => setTimeout(resolve, 2000));
  return Math.min(window.innerHeight, document.body.offsetHeight);
}

/** The name of each picture that shows the code block before it, and the markup of that block. */
function examplesBeforePictures(file) {
  const tokens = tokensOf(readFileSync(join(root, file), 'utf8'));
  return tokens.flatMap(({ content }, at) => {
    const name = /images\/([\w-]+)\.webp/.exec(content)?.[1];
    if (!name || name in siteViews) return [];
    const { text } = codeOf(tokens.slice(0, at).findLast(codeOf));
    // The loader's tag comes before the diagram.
    return [[name, text.slice(text.indexOf('<ds-'))]];
  });
}

const examples = [...documents().values()].flatMap((text) =>
  picturesOfExamples(tokensOf(text)).map(({ name, markup }) => [name, markup]),
);
examples.push(...['README.md', 'docs/install.md'].flatMap(examplesBeforePictures), [
  'protocols',
  '<chord-ring seed="2" time="300ms"><ds-at time="100ms" do="lookup N4 key=9"></ds-at></chord-ring>',
]);
const words = process.argv.slice(2);
const isAsked = ([name]) => words.length === 0 || words.some((word) => `${name}-`.startsWith(`${word}-`));

const server = await servePages();
const browser = await launchBrowser({ protocolTimeout: 120_000 });
try {
  const page = await browser.newPage();
  await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: 'dark' }]);
  for (const [name, markup] of examples.filter(isAsked)) {
    const width = widths[name] ?? 760;
    await page.setViewport({ width, height: heights[name] ?? 1100 });
    await page.goto(`${server.address}/tools/pictures/shots.html`);
    if (name === 'protocols') await page.addScriptTag({ url: '/cdn/protocols/chord-ring.js', type: 'module' });
    const height = await page.evaluate(
      mount,
      markup,
      times[name] ?? (showsEnding(name) ? null : 3000),
      // The first pictures that an author meets show what a reader with a GPU sees.
      /^(readme|install)-/.test(name) ? '3d' : '2d',
    );
    const image = await page.screenshot({
      type: 'webp',
      quality: 88,
      clip: { x: 0, y: 0, width, height },
      captureBeyondViewport: false,
    });
    await saveImage(page, `docs/images/${name}.webp`, image);
  }

  page.setDefaultTimeout(120_000);
  await page.setViewport({ width: 1200, height: 680 });
  await page.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'dark' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  for (const [name, open] of Object.entries(siteViews).filter(isAsked)) {
    await open(page, server.address);
    // Painters load after the diagram is ready.
    await page.waitForNetworkIdle({ idleTime: 5000, concurrency: 1 });
    await saveImage(page, `docs/images/${name}.webp`, await page.screenshot({ type: 'webp', quality: 88 }));
  }
} finally {
  await browser.close();
  await server.stop();
}
process.exit(0);
