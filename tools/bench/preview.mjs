/** The time from saving a post with five diagrams to the first frame that shows the edit in `ds-elements preview`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launchBrowser } from '../browser/browser.mjs';
import { edit, startPreview } from '../check/first-post.mjs';
import { root } from '../paths.mjs';

const saves = 7;
const pausedAtMs = 15_000;
const others = ['raft-cluster', 'hash-ring', 'load-balancer', 'replication'].map(
  (slug) => `\n## ${slug}\n\n\`\`\`ds\n<ds-${slug}></ds-${slug}>\n\`\`\`\n`,
);

/** For each kind of edit: the text of save `n`, and an expression that is true once the page shows it. */
const edits = {
  'a paragraph': [(n) => `one query${'!'.repeat(n)} for`, (text) => `page.body.textContent.includes('${text}')`],
  'a caption': [
    (n) => `does not drain${'!'.repeat(n)}.`,
    (text) => `system.shadowRoot.textContent.includes('${text}')`,
  ],
  'a setting, replayed to 15 s': [
    (n) => `rate="${140 + n}"`,
    (text) => `system.innerHTML.includes('${text}') && system.shadowRoot?.querySelector('[part~=node]')`,
  ],
};

/** Runs in the page. Resolves to the wall-clock time after the first frame in which the expression is true. */
const whenShown = (expression) => `new Promise((resolve) => {
  const look = () => {
    const [page, system] = [document, document.querySelector('ds-system')];
    if (system.currentTime === ${pausedAtMs} && ${expression}) setTimeout(() => resolve(Date.now()));
    else requestAnimationFrame(look);
  };
  look();
})`;

export async function previewResults({ built }) {
  const folder = mkdtempSync(join(tmpdir(), 'ds-elements-bench-'));
  const post = join(folder, 'post.md');
  writeFileSync(post, readFileSync(join(root, 'templates/outage.md'), 'utf8') + others.join(''));
  const preview = await startPreview(join(root, built ? 'bin/ds-elements.mjs' : 'tools/cli.mjs'), folder, ['preview']);
  const browser = await launchBrowser();
  try {
    const tab = await browser.newPage();
    const checked = () => tab.waitForSelector('#verdict:not([data-state=unknown])[data-state]', { timeout: 120_000 });
    await tab.setViewport({ width: 1280, height: 860 });
    await tab.goto(preview.url);
    await checked();
    const frame = tab.frames()[1];
    // Load every diagram, and leave the first in view.
    for (const fence of [...(await frame.$$('.ds-fence > :first-child:not(p)'))].reverse()) {
      await fence.evaluate((diagram) => diagram.scrollIntoView());
      await fence.evaluate((diagram) => customElements.whenDefined(diagram.localName).then(() => diagram.ready));
    }
    await frame.$eval('ds-system', (system, ms) => (system.pause(), system.seek(ms)), pausedAtMs);

    const results = [];
    for (const [name, [textOf, expressionOf]] of Object.entries(edits)) {
      const times = [];
      for (let n = 1; n <= saves; n++) {
        const shown = frame.evaluate(whenShown(expressionOf(textOf(n))));
        const savedAt = Date.now();
        edit(post, textOf(n - 1), textOf(n));
        times.push((await shown) - savedAt);
        await checked();
      }
      const median = times.sort((a, b) => a - b)[saves >> 1];
      results.push({ name: `save to picture: ${name}`, value: median, unit: 'ms', goal: 500 });
    }
    return results;
  } finally {
    await browser.close();
    await preview.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
