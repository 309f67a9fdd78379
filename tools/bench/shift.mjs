/** How far the markup that we give authors moves the text of a post. bench/README.md describes the method. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import { launchBrowser } from '../browser/browser.mjs';
import { importFile, root } from '../paths.mjs';
import { flowchart } from './flowchart.mjs';
import { serveGzipped } from './gzip-server.mjs';
import { mermaidScript } from './lighthouse.mjs';
import { ownScript, postOf, sharedFor } from './posts.mjs';

const { default: plugin } = await importFile('src/plugins/markdown-it.ts');

const scriptDelayMs = 300;
const screens = [
  { width: 390, height: 844 },
  { width: 1280, height: 800 },
];
const texts = {
  'a bare tag': '<ds-hash-ring servers="4" vnodes="8"></ds-hash-ring>',
  'a figure with a strip': '<ds-network-partition scenario="split-brain"></ds-network-partition>',
  'a script': readFileSync(join(root, 'templates/script.mmd'), 'utf8'),
  'a short script': 'sequenceDiagram\nClient->>Server: Ping\nServer-->>Client: Pong',
  'a flowchart': flowchart(12),
};

async function pasted(destination, source, render = String) {
  const { script = '', space = '', text } = await sharedFor(destination, source);
  return postOf(script + space, [render(text)]);
}

/** Each returns a post with the diagram of a text. */
const ways = {
  'Web page': (text) => pasted('Web page', text),
  'Rich-text editor': (text) => pasted('Rich-text editor', text),
  'Markdown plugin': (text) => postOf(ownScript, [new MarkdownIt().use(plugin).render(`~~~ds\n${text}\n~~~`)]),
  'Markdown without a plugin': (text) => pasted('Markdown site', text, (fence) => new MarkdownIt().render(fence)),
};

/** Adds up all shifts until the diagram is drawn and the network is idle, which is never less than the page's CLS. */
export async function shiftOf(browser, url, screen) {
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    await page.setViewport(screen);
    await page.evaluateOnNewDocument(() => {
      window.shift = 0;
      window.addEventListener('ds-ready', () => (window.isDrawn = true), true);
      const add = (list) => list.getEntries().forEach(({ value }) => (window.shift += value));
      new PerformanceObserver(add).observe({ type: 'layout-shift', buffered: true });
    });
    await page.goto(url);
    await page.waitForFunction(() => window.isDrawn || document.querySelector('.mermaid .node'));
    await page.waitForNetworkIdle({ idleTime: 1000 });
    return await page.evaluate(() => window.shift);
  } finally {
    await context.close();
  }
}

export async function postShiftResults() {
  const posts = [
    ['yardstick: Mermaid, a flowchart', postOf('', [`${mermaidScript}<pre class="mermaid">${flowchart(12)}</pre>`])],
  ];
  for (const [way, make] of Object.entries(ways))
    for (const [name, text] of Object.entries(texts)) posts.push([`${way}, ${name}`, await make(text), 0.05]);
  const pages = Object.fromEntries(posts.map(([, html], at) => [`/${at}.html`, html]));
  const server = await serveGzipped(root, pages, '', scriptDelayMs);
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
  try {
    const tableOf = async (screen) => {
      const results = [];
      for (const [at, [name, , goal]] of posts.entries())
        results.push({ name, value: await shiftOf(browser, `${server.address}/${at}.html`, screen), unit: '', goal });
      return [`layout shift of a post at ${screen.width} px`, results];
    };
    return await Promise.all(screens.map(tableOf));
  } finally {
    await browser.close();
    server.stop();
  }
}
