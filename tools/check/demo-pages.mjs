/**
 * Opens the demo pages at phone size with the built files, and checks for console errors, overflow and diagrams that
 * never render. Also uses the editor on the built site, and counts the pages of the printed guide.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '../paths.mjs';
import { serveGzipped } from '../bench/gzip-server.mjs';
import { protocolFiles, slugs } from '../build/entries.mjs';
import { pages } from '../docs/pages.mjs';
import { startGuide } from './guide-start.mjs';

/** A phone's width, and widths near the layout breakpoints. */
const widths = [360, 640, 700, 1024];
/** The timeout for one element to appear. */
const timeoutMs = 15_000;
/**
 * The most A4 pages that each version of the guide may take, even if the system's font is as wide as DejaVu Sans. The
 * short one has a page for each chapter.
 */
const mostPages = { 'index.html': 64, 'short.html': 14 };
const guideProtocols = readdirSync(join(root, 'demo/protocols')).filter((name) => name.startsWith('mug-'));
const diagrams = [
  'ds-script',
  ...slugs().map((slug) => `ds-${slug}`),
  ...[...protocolFiles, ...guideProtocols].map((file) => basename(file, '.js')),
];
const editorPages = /^(?:editor|view|preview|playground|system)\./;
/** Without CORS headers, the editor's preview needs its page's origin to load, and Chromium warns of that. */
const sharedOrigin = /both allow-scripts and allow-same-origin/;
const demoPages = [
  ...readdirSync(join(root, 'demo'))
    .filter((name) => name.endsWith('.html') && !editorPages.test(name))
    .sort(),
  ...[...(await pages()).keys()].map((name) => `docs/${name}`),
];

/** Runs in the page. Scrolls each element into view and returns those that never get a picture or content. */
async function findEmptyElements(mostMs, diagrams) {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  const elements = [...document.querySelectorAll('*')].filter(
    ({ localName }) =>
      diagrams.includes(localName) || (localName.startsWith('ds-') && !['ds-at', 'ds-note'].includes(localName)),
  );
  const isAlive = (element) => {
    if (diagrams.includes(element.localName)) return element.shadowRoot?.querySelector('.canvas > *');
    // A slider inside a diagram becomes its switch.
    if (element.matches(`:is(${diagrams.join()}) > ds-slider:not([slot])`))
      return element.parentElement.shadowRoot?.querySelector('[role=switch]');
    // Reading steps have only the page's content.
    return element.matches(':defined') && element.shadowRoot?.firstElementChild !== null;
  };
  // A scene runs only while one of its steps is just below the stage.
  const reveal = (element) => {
    element.closest('details')?.setAttribute('open', '');
    const scene = element.closest('[data-steps-scene]');
    const step = scene && document.querySelector(`[data-ds-for="${scene.id}"]`);
    if (!step) return element.scrollIntoView({ block: 'center', behavior: 'instant' });
    window.scrollBy({ top: step.getBoundingClientRect().top - scene.offsetHeight - 64, behavior: 'instant' });
  };
  const dead = [];
  for (const [at, element] of elements.entries()) {
    const until = performance.now() + mostMs;
    while (!isAlive(element) && performance.now() < until) {
      // Scroll again each frame, since the content above it may still be growing.
      reveal(element);
      await frame();
    }
    if (!isAlive(element)) dead.push(`${element.localName} ${element.id || `number ${at + 1}`} stays empty`);
  }
  return dead;
}

/** Returns the iframes whose diagram never renders. They may have an opaque origin, so the page cannot inspect them. */
async function emptyFrames(tab) {
  const empty = [];
  for (const frame of await tab.$$('iframe')) {
    await frame.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
    const inside = await frame.contentFrame();
    await inside
      .waitForFunction(
        (tags) => document.querySelector(tags)?.shadowRoot?.querySelector('.canvas > *'),
        { timeout: timeoutMs },
        diagrams.join(),
      )
      .catch(() => empty.push(`the frame ${inside.url()} stays empty`));
  }
  return empty;
}

/** A tag that is only named in an attribute, such as the label of a table's column, does not count. */
function hasOurTags(html) {
  const body = html.split('</head>').at(-1);
  return body.replaceAll(/="[^"]*"/g, '').includes('<ds-');
}

/** Returns a page's errors, or null. `use(tab)` runs first. */
async function visit(browser, address, use) {
  const tab = await browser.newPage();
  const said = [];
  tab.on(
    'console',
    (message) =>
      ['warn', 'error'].includes(message.type()) &&
      !(use && sharedOrigin.test(message.text())) &&
      said.push(message.text()),
  );
  tab.on('pageerror', (error) => said.push(error.message));
  tab.on('requestfailed', (request) => {
    // Chromium reports a HEAD request as aborted once it has the response.
    if (request.method() !== 'HEAD' || !request.response()?.ok())
      said.push(`${request.url()}: ${request.failure()?.errorText}`);
  });
  try {
    await tab.setViewport({ width: widths[0], height: 740 });
    await tab.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    const response = await tab.goto(address);
    if (use) await use(tab).catch((error) => said.push(error.message));
    else if (hasOurTags(await response.text()))
      await tab.waitForSelector(diagrams.join(), { timeout: timeoutMs }).catch(() => said.push('no diagram comes'));
    said.push(...(await tab.evaluate(findEmptyElements, timeoutMs, diagrams)), ...(await emptyFrames(tab)));
    for (const width of widths) {
      await tab.setViewport({ width, height: 740 });
      const wide = await tab.evaluate(
        () =>
          new Promise((resolve) =>
            requestAnimationFrame(() => requestAnimationFrame(() => resolve(document.documentElement.scrollWidth))),
          ),
      );
      if (wide > width) said.push(`${wide} px wide in a window of ${width}`);
    }
  } finally {
    await tab.close();
  }
  return said.length > 0 ? said.join('\n') : null;
}

/** Prints a version as it loads, and again after reading in it. Returns the printouts that are too long, or null. */
export async function printGuide(browser, address, file) {
  const most = mostPages[file];
  const tab = await browser.newPage();
  const said = [];
  const print = async (when) => {
    const pdf = Buffer.from(await tab.pdf({ preferCSSPageSize: true, timeout: 4 * timeoutMs })).toString('latin1');
    const count = pdf.match(/\/Type \/Page\b/g)?.length ?? 0;
    if (count === 0 || count > most) said.push(`${count} pages ${when}, expected at most ${most}`);
  };
  try {
    await tab.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    await tab.goto(`${address}/demo/${file}`);
    await print('after loading');
    for (const place of await tab.$$('.chapter:nth-of-type(3n + 1) :is(.steps > .challenge, .short .whole > p + *)')) {
      await place.evaluate((element) => element.scrollIntoView({ behavior: 'instant' }));
      await tab.waitForFunction(
        (element) =>
          (document.getElementById(element.dataset.dsFor) ?? element).shadowRoot?.querySelector('.canvas > *'),
        { timeout: timeoutMs },
        place,
      );
    }
    await print('after reading');
  } finally {
    await tab.close();
  }
  return said.length > 0 ? said.join('\n') : null;
}

/** Waits for a check without problems, and returns a form of the text from the Share menu. */
async function share(tab, destination) {
  await tab.waitForSelector('#status::-p-text(No problems)', { timeout: 4 * timeoutMs });
  await tab.click('#share');
  await tab.click(`.share label::-p-text(${destination})`);
  await tab.waitForSelector('#share-text');
  const text = await tab.$eval('.share textarea', ({ value }) => value);
  await tab.keyboard.press('Escape');
  await tab.waitForFunction(() => !document.querySelector('.share'));
  return text;
}

/**
 * Builds the site, and serves it from a subfolder without CORS headers. There it opens a chapter's source, and takes
 * figures from the editor to a post.
 */
export async function checkEditor(browser, report) {
  execFileSync(process.execPath, ['tools/docs/site.mjs'], { cwd: root });
  const posts = { '/favicon.ico': '' };
  const { address, stop } = await serveGzipped(join(root, 'site'), posts, '/sub/folder');
  const links = [
    'editor.html#example=guide/raft-sold-twice',
    'editor.html#new=script',
    'playground.html#element=ds-checkout',
    'system.html',
  ];
  try {
    const source = `${address}/sub/folder/demo/source.html#02-consensus`;
    report('a chapter’s source on the site', await visit(browser, source, (tab) => tab.waitForSelector('pre .tag')));
    for (const [at, link] of links.entries()) {
      let view;
      const copy = async (tab) => {
        posts[`/post-${at}.html`] = `<!doctype html>${await share(tab, 'Web page')}`;
        view = await share(tab, 'Link');
      };
      report(`${link} on the site`, await visit(browser, `${address}/sub/folder/demo/${link}`, copy));
      if (!view) continue;
      report(`the HTML from ${link}`, await visit(browser, `${address}/post-${at}.html`));
      report(`the view link from ${link}`, await visit(browser, view, (tab) => tab.waitForSelector('iframe')));
    }
  } finally {
    stop();
  }
}

/** Calls `report(title, problem)` for each page, given a server for the built files. */
export async function checkDemoPages(browser, address, report) {
  for (const name of demoPages) {
    report(`demo/${name} on a phone`, await visit(browser, `${address}/demo/${name}`));
  }
  await checkEditor(browser, report);
  report('the start of the guide', await startGuide(browser, address));
  for (const file of Object.keys(mostPages)) report(`demo/${file} on paper`, await printGuide(browser, address, file));
}
