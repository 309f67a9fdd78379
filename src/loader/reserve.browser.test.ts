import { assert } from '../../test/assert.ts';
import { conceptOf, slugs } from '../../test/golden.ts';
import { pairs } from '../../test/sample.ts';
import { frames, until } from '../../test/until.ts';
import { stylesForTags } from '../document/space/styles.ts';
import { companions, importers } from './elements.ts';
import { textWidth } from '../scene/layout/widths.ts';
import { distantAttribute } from './requests.ts';
import { Reserve } from './reserve.ts';

/**
 * The readouts and sentence wrap differently depending on system fonts. Allow one line of difference, or one line in
 * each if the font is wider than the label layout assumes.
 */
function tolerance(): number {
  const context = document.createElement('canvas').getContext('2d');
  assert.ok(context);
  const sample = 'shares differ by about 22% from even';
  context.font = '100px ui-sans-serif, system-ui, sans-serif';
  return context.measureText(sample).width > textWidth(sample, 100) ? 40 : 20;
}

function heightAt(element: HTMLElement, width: number): number {
  element.style.width = `${width}px`;
  return element.getBoundingClientRect().height;
}

describe('the space that the loader reserves', () => {
  // Each diagram gets a width of each layout: for phones, in between, and with the readouts on the stage.
  const cases = [
    [328, 358, 440],
    [560, 720, 860],
    [900, 1100, 1400],
  ].flatMap((widths) => pairs(slugs, widths, `reserved from ${widths[0]}`));

  for (const slug of slugs) {
    it(`is within a line or two of the height of ds-${slug}, from phone to desktop widths`, async () => {
      const widths = cases.filter(([each]) => each === slug).map(([, width]) => width);
      const place = new Reserve([`ds-${slug}`]);
      place.keepIn(document);
      const element = document.createElement(`ds-${slug}`);
      element.setAttribute('paused', '');
      element.setAttribute('view', '2d');
      element.setAttribute('loading', 'eager');
      document.body.append(element);
      const kept = widths.map((width) => heightAt(element, width));
      place.release(document);
      await (importers.get(slug) ?? companions.get(slug))!.element();
      await (element as HTMLElement & { readonly ready: Promise<unknown> }).ready;
      // A figure also has captions, which can take a line more or less.
      const most = tolerance() + ((await conceptOf(slug)).scenarios.has('intro') ? 0 : 20);
      for (const [at, width] of widths.entries()) {
        element.style.width = `${width}px`;
        // One frame for the resize observer, one for text to rewrap, and one to spare.
        await frames(3);
        // A picture that sets its own height lays itself out a few frames after the frame around it.
        const isNear = (): boolean => Math.abs(element.getBoundingClientRect().height - kept[at]!) <= most;
        await until(isNear, `a height within ${most} px of ${kept[at]} at a width of ${width}`);
      }
      element.remove();
    });
  }
});

describe('an element whose attributes change its height', () => {
  type Waiting = HTMLElement & { readonly ready: Promise<unknown> };
  const reserve = new Reserve(['ds-overview', 'ds-raft-cluster', 'ds-script']);
  const page = document.createElement('div');

  before(async () => {
    for (const slug of ['overview', 'raft-cluster', 'hash-ring', 'cap-theorem']) await importers.get(slug)!.element();
    for (const slug of ['chart', 'sequence', 'timeline', 'script']) await companions.get(slug)!.element();
    reserve.keepIn(document);
    document.body.append(page);
  });

  after(() => {
    reserve.release(document);
    page.remove();
  });

  for (const width of [358, 600])
    it(`has the room that the sequence below a script takes at ${width} px`, async () => {
      const text = `<pre>sequenceDiagram${'\nA->>B: Hello'.repeat(9)}</pre>`;
      page.style.width = `${width}px`;
      page.innerHTML = ['', `<ds-sequence ${distantAttribute}></ds-sequence>`]
        .map((child) => `<ds-script view="2d" paused ${distantAttribute}>${text}${child}</ds-script>`)
        .join('');
      const [alone, both] = [...page.children] as [Waiting, Waiting];
      const reserved = both.offsetHeight - alone.offsetHeight;
      await Promise.all([alone.ready, both.ready, both.querySelector('ds-sequence')!.ready]);
      await frames(3);
      assert.closeTo(both.offsetHeight - alone.offsetHeight, reserved, 1);
    });

  const ring = '<ds-hash-ring id="source" view="2d" paused></ds-hash-ring>';
  const store = '<ds-cap-theorem id="source" view="2d" paused></ds-cap-theorem>';
  for (const [tag, attributes, source] of [
    ['overview', 'view="2d" paused no-controls', ''],
    ['raft-cluster', 'view="2d" paused no-controls', ''],
    ['chart', 'for="source"', ring],
    ['chart', 'for="source" name="maxOverMean"', ring],
    ['chart', 'for="source" name="maxOverMean" style="height: 140px"', ring],
    ['chart', 'for="source" name="maxOverMean" vary="vnodes" values="1 2" seeds="1"', ring],
    ['sequence', 'for="source"', store],
    ['sequence', 'for="source" direction="down"', store],
    ['timeline', 'for="source"', ring],
    ['timeline', 'for="source" style="height: 200px"', ring],
  ] as const)
    it(`stays within a line or two of its reserved height while <ds-${tag} ${attributes}> starts`, async () => {
      for (const width of tag === 'overview' ? [358, 560, 720, 1100] : [358, 1100]) {
        page.style.width = `${width}px`;
        page.innerHTML = `<ds-${tag} ${attributes} ${distantAttribute}></ds-${tag}>${source}`;
        const element = page.firstElementChild as Waiting;
        const reserved = element.offsetHeight;
        const seen = new Set<number>();
        const sizes = new ResizeObserver(() => seen.add(element.offsetHeight));
        sizes.observe(element);
        await until(() => element.shadowRoot !== null, 'the start');
        await element.ready;
        await frames(3);
        sizes.disconnect();
        const most = element.style.height ? 0 : tolerance();
        for (const height of seen) assert.closeTo(height, reserved, most, `of ${[...seen].join()} at ${width} px`);
      }
    });
});

describe('a tag whose code has failed to load', () => {
  it('gives back the space that the styles of its snippet reserve', () => {
    const post = document.body.appendChild(document.createElement('div'));
    post.innerHTML = `<style>${stylesForTags(['lost-diagram'])}</style><lost-diagram>A ring.</lost-diagram>`;
    const reserve = new Reserve(['lost-diagram']);
    reserve.keepIn(document);
    const reserved = post.offsetHeight;
    reserve.giveUp('lost-diagram');
    const left = post.offsetHeight;
    reserve.release(document);
    post.remove();
    assert.ok(reserved > 300 && left < 40, `${reserved} px, and then ${left} px`);
  });
});
