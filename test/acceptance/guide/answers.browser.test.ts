/** The guide's slider steps as a reader sees them, compared with what the page prints. */
import { setViewport } from '@web/test-runner-commands';
import type { DsSlider } from '../../../src/elements/slider/ds-slider.ts';
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { leave } from '../visit.ts';
import { visitExcerpt } from './excerpt.ts';

const reducedMotion = `{ const real = matchMedia; matchMedia = (query) => real(/reduced-motion/.test(query) ? 'all' : query); }`;
const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** What a reader can choose, in the order and in the words on screen. */
function optionsOf(slider: DsSlider) {
  const radios = [...slider.shadowRoot!.querySelectorAll<HTMLInputElement>('[type=radio]')];
  const { values, textOf, choose, value } = slider.handle!;
  return radios.length > 0
    ? radios.map((radio) => ({
        text: tidy(radio.parentElement!.textContent),
        isOpening: radio.checked,
        choose: () => radio.click(),
      }))
    : values.map((each) => ({ text: tidy(textOf(each)), isOpening: each === value, choose: () => choose(each) }));
}

/** Reads a label such as "Retries 1–3 / 5:". */
function namedBy(label: string, title: string, options: readonly string[]): string[] {
  return tidy(label)
    .slice(0, -1)
    .split(' / ')
    .map((part) => (options.includes(part) ? part : part.replace(`${title} `, '')))
    .flatMap((part) => {
      const [from, to] = part.split('–').map((end) => options.indexOf(end));
      return to === undefined || options.includes(part) ? part : options.slice(from, to + 1);
    });
}

const guide = new DOMParser().parseFromString(await (await fetch('/demo/index.html')).text(), 'text/html');

describe('a step of the guide with a slider', () => {
  // A slider starts when it comes into view, so the whole frame must fit the window.
  before(() => setViewport({ width: 500, height: 844 }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(leave);

  for (const chapter of guide.querySelectorAll('.chapter:has([data-ds-answer])'))
    it(`opens with its answer, and prints each answer under the options that give it, in #${chapter.id}`, async () => {
      const visited = await visitExcerpt([chapter.id], { script: reducedMotion, width: 390, height: 844 });
      for (const step of visited.all(`#${chapter.id} [data-ds-for]:has([data-ds-answer]):has(ds-slider)`)) {
        const sliders = [...step.querySelectorAll('ds-slider')];
        const shown = () => step.querySelector('[data-ds-shown]');
        await until(() => {
          step.scrollIntoView({ block: 'center', behavior: 'instant' });
          return Boolean(shown() && sliders[0]!.handle);
        }, `the opening answer of #${step.id}`);
        assert.equal(step.querySelector('[data-ds-notice]'), null);
        if (sliders.length > 1) continue;
        const [slider, opening] = [sliders[0]!, shown()];
        await slider.updateComplete;
        const options = optionsOf(slider);
        const given = new Map<Element, string[]>();
        for (const { text, isOpening, choose } of options) {
          await choose();
          await slider.updateComplete;
          await until(() => Boolean(shown()?.matches(':not([data-ds-shown=opening])')), `#${step.id}: ${text}`);
          if (isOpening) assert.ok(shown() === opening, `#${step.id} opens with the answer for ${text}`);
          given.set(shown()!, [...(given.get(shown()!) ?? []), text]);
        }
        for (const [answer, texts] of given) {
          const label = answer.querySelector('[data-ds-position]')!.textContent;
          const named = namedBy(
            label,
            tidy(slider.textContent),
            options.map(({ text }) => text),
          );
          assert.deepEqual([step.id, named], [step.id, texts]);
        }
      }
    });
});
