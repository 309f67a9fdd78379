import { assert } from '../../../../test/assert.ts';
import { lost } from '../../../../test/flaky-network.ts';
import { shortenDelays } from '../../../../test/timers.ts';
import { until } from '../../../../test/until.ts';
import type { DsDiagram } from '../diagram.ts';
import { PartUnavailable, loadPart } from './load-part.ts';
import { retryLater } from './retry-chance.ts';

const load = (address: string): Promise<unknown> => import(address);

describe('a lazy-loaded module', () => {
  it('loads after an initial network failure, and shares its dependencies with the page', async () => {
    const { at, find } = lost('late.js');
    const address = at('/test/fixtures/late-parts/late.js');
    const coming = loadPart(() => load(address));
    await load(address).catch(() => undefined);
    await find();
    const { kept } = (await coming) as { readonly kept: unknown };
    const shared = (await load(at('/test/fixtures/late-parts/shared.js'))) as { readonly kept: unknown };
    assert.equal(kept, shared.kept);
  });

  it('rejects instead of resolving to a dependency named in the error', async () => {
    const error = new TypeError(
      `error loading dynamically imported module: ${location.origin}/test/fixtures/late-parts/shared.js`,
    );
    await assert.rejects(
      loadPart(() => import('./retry-import.ts').then(() => Promise.reject(error)), []),
      PartUnavailable,
    );
  });

  it('rejects when out of retries, and can be requested again', async () => {
    const { at, find } = lost();
    const ask = (): Promise<unknown> => loadPart(() => load(at('/test/fixtures/late-parts/shared.js')), []);
    const error: unknown = await ask().catch((reason: unknown) => reason);
    assert.ok(error instanceof PartUnavailable);
    await find();
    assert.ok(await ask());
  });
});

describe('a failed download', () => {
  it('is retried once, when the network or the reader returns, but not when the page first appears', () => {
    const chances = [new Event('online'), new PageTransitionEvent('pageshow', { persisted: true })];
    for (const chance of chances) {
      let retries = 0;
      retryLater(() => (retries += 1));
      dispatchEvent(new PageTransitionEvent('pageshow'));
      assert.equal(retries, 0);
      dispatchEvent(chance);
      assert.equal(retries, 1, chance.type);
      for (const later of chances) dispatchEvent(later);
      assert.equal(retries, 1);
    }
  });
});

describe('a diagram whose lazy modules failed to load', () => {
  for (const [name, file, isThere] of [
    ['the 3D renderer', 'webgl.js', (root: ShadowRoot) => root.querySelector('canvas') !== null],
    ['its controls', 'controls.js', (root: ShadowRoot) => root.querySelector('.scrubber') !== null],
    ['the sheets', 'sheets.js', (root: ShadowRoot) => root.querySelector('.scrubber') !== null],
    [
      'the translations',
      'languages.js',
      (root: ShadowRoot) => root.querySelector('summary')?.textContent === 'Datentabelle',
    ],
  ] as const) {
    const isLeft = file === 'controls.js' || file === 'sheets.js';
    it(`reports the failure, and loads ${name} once the ${isLeft ? 'reader' : 'network'} is back`, async function () {
      const { at, find } = lost(file);
      const frame = document.createElement('iframe');
      frame.width = '900';
      frame.height = '700';
      document.body.append(frame);
      const page = frame.contentDocument;
      assert.ok(page && frame.contentWindow);
      shortenDelays(frame.contentWindow);
      if (file === 'languages.js') page.documentElement.lang = 'de';
      const script = page.createElement('script');
      script.type = 'module';
      script.src = at('/cdn/elements/hash-ring.js');
      const figure = page.createElement('ds-hash-ring') as DsDiagram;
      figure.setAttribute('view', file.startsWith('webgl') ? '3d' : '2d');
      figure.toggleAttribute('paused');
      page.body.append(figure);
      page.head.append(script);
      await until(() => figure.matches(':defined'), 'the element', 3000);
      const root = figure.shadowRoot;
      assert.ok(root);
      const openMore = async (): Promise<void> => {
        await until(() => root.querySelector('.more-button') !== null, 'the controls', 3000);
        root.querySelector<HTMLElement>('.more-button')?.click();
      };
      const isOpened = file === 'sheets.js';
      if (isOpened) await openMore();
      await until(() => root.querySelector('.error li') !== null, 'a message', 3000);
      await find();
      frame.contentWindow.dispatchEvent(
        isLeft ? new PageTransitionEvent('pageshow', { persisted: true }) : new Event('online'),
      );
      await until(() => isThere(root) && !root.querySelector('.error li'), name, 3000);
      if (isOpened) {
        assert.equal(root.querySelector('.sheet'), null, 'nothing opens long after it was asked for');
        await openMore();
        await until(() => root.activeElement?.matches('.sheet.more') === true, 'the sheet, with focus');
      }
      frame.remove();
    });
  }
});
