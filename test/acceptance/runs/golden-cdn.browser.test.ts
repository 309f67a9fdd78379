/** The files in `/cdn/` give the golden runs. With `--built`, this shows that minifying them has changed no run. */
import { assert } from '../../assert.ts';
import { goldenRuns, slugs } from '../../golden.ts';
import type { GoldenRun } from '../../golden.ts';
import { isBuilt, isDeep } from '../../options.ts';
import { sample } from '../../sample.ts';
import type { Figure } from '../support.ts';
import { frameOf, leave } from '../visit.ts';

const scripts = {
  'the loader': '<script type="module" src="/cdn/ds-elements.js"></script>',
  ...(isBuilt && { 'the single file': '<script src="/cdn/ds-elements.all.js"></script>' }),
};

/**
 * golden-models checks the sources in every run and at every time. So for the sources, it is enough that each element
 * plays its run with actions to the end, and starts one of the others in the same way.
 */
async function runsToPlay(slug: string): Promise<readonly GoldenRun[]> {
  const runs = await goldenRuns(slug);
  if (isBuilt || isDeep) return runs;
  const withActions = runs.filter(({ acts }) => acts.length > 0);
  const others = runs.filter((run) => !withActions.includes(run));
  const starts = sample(others, 1, slug).map((run) => ({ ...run, times: run.times.slice(0, 2) }));
  return [...withActions, ...starts];
}

for (const [name, script] of Object.entries(scripts))
  describe(`with ${name}`, () => {
    let page: Document;
    before(async () => {
      const frame = Object.assign(frameOf(1000, 600), { srcdoc: `<!doctype html><html lang="en">${script}` });
      await new Promise((resolve) => document.body.appendChild(frame).addEventListener('load', resolve));
      page = frame.contentDocument!;
    });
    after(leave);

    for (const slug of slugs)
      it(`<ds-${slug}> matches its golden runs`, async () => {
        const tag = `ds-${slug}`;
        for (const { scenario, seed, acts, times, hashes } of await runsToPlay(slug)) {
          page.body.innerHTML = `<${tag} paused loading="eager" view="2d" scenario="${scenario}" seed="${seed}"></${tag}>`;
          await page.defaultView!.customElements.whenDefined(tag);
          const figure = page.querySelector<Figure>(tag)!;
          const left = [...acts];
          for (const [at, time] of times.entries()) {
            while (left[0] && left[0].timeMs <= time) {
              const { timeMs, action, target, args } = left.shift()!;
              await figure.seek(timeMs);
              assert.deepEqual({ ...figure.act(action, target, args) }, { ok: true }, `${scenario}: ${action}`);
            }
            await figure.seek(time);
            assert.equal(figure.snapshot().hash, hashes[at], `${scenario} at ${time} ms (see golden-models)`);
          }
        }
      });
  });
