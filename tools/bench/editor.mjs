/** The editor: from a keystroke to the painted preview beside Mermaid, typing in a long text, and memory over many edits. */
import { launchBrowser } from '../browser/browser.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { flowchart } from './flowchart.mjs';

const keystrokes = 11;
const warmUps = 3;
const edits = 200;
const chart = flowchart(20);
const example = 'raft-cluster/intro';
const tenFigures = [
  'raft-cluster',
  'hash-ring',
  'load-balancer',
  'replication',
  'message-queue',
  'cap-theorem',
  'network-partition',
  'two-phase-commit',
  'service-mesh',
  'observability',
];

const quantile = (values, share) => values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))];
const letter = (n) => String.fromCharCode(97 + (n % 26));

/** Runs in the page. Records when each key was pressed, and how long the page took to paint after it. */
function watchKeys() {
  window.latencies = [];
  const record = ({ timeStamp }) => {
    window.pressedAt = performance.timeOrigin + timeStamp;
    requestAnimationFrame(() => setTimeout(() => window.latencies.push(performance.now() - timeStamp)));
  };
  window.addEventListener('keydown', record, true);
}

/** Runs where the picture is. Both libraries are timed until after the first frame that shows the word. */
function watchFor(word) {
  window.paintedAt = new Promise((resolve) => {
    const look = () => {
      const picture = document.querySelector('[data-preview]')?.shadowRoot ?? document.querySelector('output');
      if (!document.querySelector('.preview-cover') && picture?.textContent.includes(word))
        setTimeout(() => resolve(performance.timeOrigin + performance.now()));
      else requestAnimationFrame(look);
    };
    look();
  });
}

/** Replaces the letter before the cursor, which follows `stem`. Each text is new, so that no cache can answer. */
async function timeKeystrokes(tab, frame, stem, rest) {
  const times = [];
  for (let n = 0; n < warmUps + keystrokes; n++) {
    await tab.keyboard.down('Shift');
    await tab.keyboard.press('ArrowLeft');
    await tab.keyboard.up('Shift');
    await rest?.();
    // A single keystroke, and not one of a quick series, which the editor draws only at its end.
    await tab.waitForFunction('!(performance.timeOrigin + performance.now() - window.pressedAt < 500)');
    await frame.evaluate(watchFor, stem + letter(n));
    await tab.keyboard.press(letter(n));
    times.push((await frame.evaluate('paintedAt')) - (await tab.evaluate('pressedAt')));
  }
  return quantile(times.slice(warmUps), 0.5);
}

async function newTab(browser, url) {
  const tab = await browser.newPage();
  tab.setDefaultTimeout(120_000);
  await tab.setViewport({ width: 1280, height: 860 });
  await tab.goto(url);
  await tab.evaluate(watchKeys);
  return tab;
}

async function timeMermaid(browser, address) {
  // Any file gives the tab the server's origin.
  const tab = await newTab(browser, `${address}/package.json`);
  await tab.evaluate(async (text) => {
    const { default: mermaid } = await import('/node_modules/mermaid/dist/mermaid.esm.min.mjs');
    mermaid.initialize({ startOnLoad: false });
    document.body.innerHTML = '<textarea></textarea><output style="display: block; width: 700px"></output>';
    const [field, output] = document.body.children;
    let count = 0;
    field.oninput = async () => (output.innerHTML = (await mermaid.render(`chart${count++}`, field.value)).svg);
    field.value = text;
    field.focus();
    field.selectionStart = field.selectionEnd = text.indexOf('Customers') + 'Customers'.length;
  }, chart);
  const ms = await timeKeystrokes(tab, tab, 'Customer');
  await tab.close();
  return ms;
}

/** In MB. An isolated frame may have a process of its own, or share the page's heap. */
async function heapOf(tab) {
  const sizes = new Map();
  for (const { client } of tab.frames()) {
    for (let pass = 0; pass < 3; pass++) await client.send('HeapProfiler.collectGarbage');
    const { usedSize, embedderHeapUsedSize = 0 } = await client.send('Runtime.getHeapUsage');
    sizes.set((await client.send('Runtime.getIsolateId')).id, (usedSize + embedderHeapUsedSize) / 1e6);
  }
  return [...sizes.values()];
}

async function measureEditor(browser, address, mermaidMs) {
  const tab = await newTab(browser, `${address}/demo/editor.html#example=${example}`);
  await tab.waitForFunction('window.session');
  const shown = () => tab.evaluate('session.preview.shown().then(() => true)');
  const checked = () =>
    tab.waitForFunction(`session.report?.text === session.post.text && session.report.state !== 'checking'`);
  const rest = () => checked().then(shown);
  await rest();
  const frame = tab.frames()[1];
  const figure = await tab.evaluate('session.post.text');
  const named = figure.replace(/ names="[^"]*"/, '').replace('<ds-raft-cluster', '$& names="Oslo"');

  /** Opens a text, paused, with the cursor after a word. */
  async function open(text, word) {
    await tab.evaluate(
      async (doc, offset) => {
        const { session } = window;
        session.open(doc);
        await session.preview.seek(0, (await session.preview.state(0)).time);
        session.reveal(offset);
      },
      text,
      text.indexOf(word) + word.length,
    );
    await rest();
  }

  const results = [];
  for (const [name, text, word] of [
    ['flowchart of 20 parts', chart, 'Customers'],
    ['gallery figure, a name', named, 'Oslo'],
    ['gallery figure, a caption', figure.replace(/<ds-note(?:"[^"]*"|[^>])*>/, '$&Oslo '), 'Oslo'],
  ]) {
    await open(text, word);
    const value = await timeKeystrokes(tab, frame, word.slice(0, -1), rest);
    results.push({ name: `key to picture: ${name}`, value, unit: 'ms', goal: mermaidMs });
  }

  await open([named, ...tenFigures.slice(1).map((slug) => `<ds-${slug}></ds-${slug}>`)].join('\n\n'), 'Oslo');
  await tab.evaluate('latencies.length = 0');
  for (let n = 0; n < 60; n++) await tab.keyboard.press(n % 20 < 10 ? letter(n) : 'Backspace', { delay: 100 });
  const latencies = await tab.evaluate('latencies');
  results.push(
    { name: 'key to text with ten figures, median', value: quantile(latencies, 0.5), unit: 'ms', goal: 33 },
    { name: 'key to text with ten figures, 95th percentile', value: quantile(latencies, 0.95), unit: 'ms', goal: 100 },
  );

  async function heapAfter(count) {
    for (let n = 0; n < count; n++) await tab.keyboard.press(n % 10 < 5 ? letter(n) : 'Backspace').then(shown);
    await rest();
    return heapOf(tab);
  }
  await open(named, 'Oslo');
  // The first edits compile code and fill caches.
  const [before, after] = [await heapAfter(50), await heapAfter(edits)];
  for (const [at, part] of (before.length === 1 ? ['page and frame'] : ['page', 'frame']).entries())
    results.push(
      { name: `heap of the ${part}`, value: before[at], unit: 'MB' },
      { name: `heap of the ${part}, ${edits} edits later`, value: after[at], unit: 'MB', goal: before[at] },
    );
  return results;
}

export async function editorResults({ built }) {
  const server = await servePages({ built });
  const browser = await launchBrowser();
  try {
    const value = await timeMermaid(browser, server.address);
    const results = await measureEditor(browser, server.address, value);
    return [{ name: 'Mermaid, key to picture: flowchart of 20 parts', value, unit: 'ms' }, ...results];
  } finally {
    await browser.close();
    await server.stop();
  }
}
