/** Every element, loaded by the script tag as on an author's page. The slow tier tests each in detail. */
import type { DsDiagram } from '../../src/elements/base/diagram.ts';
import { companions } from '../../src/loader/elements.ts';
import { diagramSlugs, isOurs } from '../../src/story/markup/tags.ts';
import { assert } from '../assert.ts';
import { until } from '../until.ts';

const loader = '/cdn/ds-elements.js';
await import(loader);

const ring = '<ds-hash-ring id="ring" scenario="server-joins" time="4s" view="2d" paused></ds-hash-ring>';
const raft = '<ds-raft-cluster id="raft" scenario="leader-crash" time="785ms" view="2d" paused></ds-raft-cluster>';

/** The elements that need content or a diagram, each with a selector for what it draws in its shadow root. */
const others: Record<string, { readonly markup: string; readonly draws: string }> = {
  script: {
    markup: '<ds-script view="2d" paused><pre>sequenceDiagram\nCustomer->>Shop: Order</pre></ds-script>',
    draws: '.canvas svg path',
  },
  chart: { markup: `${ring}<ds-chart for="ring" name="lastMove.share"></ds-chart>`, draws: 'svg path' },
  sequence: { markup: `${raft}<ds-sequence for="raft"></ds-sequence>`, draws: 'svg path' },
  timeline: { markup: `${raft}<ds-timeline for="raft" milestones></ds-timeline>`, draws: 'td' },
  slider: { markup: `<ds-slider for="ring" name="vnodes">Virtual nodes</ds-slider>${ring}`, draws: 'input' },
  value: {
    markup: `<ds-value for="ring" name="lastMove.share"></ds-value>${ring}`,
    draws: '[part=value]:not([hidden])',
  },
  presenter: { markup: `<ds-presenter for="raft"></ds-presenter>${raft}`, draws: 'button' },
  challenge: {
    markup: `${ring}
      <ds-challenge for="ring" time="5s" goal="lastMove.share<1%: Keys moved">
        <p>Move hardly any keys.</p>
        <ds-slider name="vnodes">Virtual nodes</ds-slider>
      </ds-challenge>`,
    draws: 'button',
  },
};

const box = document.body.appendChild(document.createElement('div'));

/** Adds the markup to the page, and waits until the element with this tag has drawn. A warning fails the test. */
async function open(markup: string, tag: string, draws: string): Promise<Element> {
  box.innerHTML = markup;
  const element = box.querySelector(tag)!;
  await customElements.whenDefined(tag);
  await until(() => Boolean(element.shadowRoot?.querySelector(draws)), `${draws} in <${tag}>`);
  return element;
}

const problemsOf = (element: Element): string[] =>
  [...element.shadowRoot!.querySelectorAll('[part~=error]')].flatMap(({ textContent }) => textContent.trim() || []);

async function openDiagram(tag: string, view: string, draws: string): Promise<void> {
  const diagram = (await open(`<${tag} view="${view}" paused></${tag}>`, tag, draws)) as DsDiagram;
  await diagram.ready;
  assert.ok(diagram.shadowRoot!.querySelector(draws), 'the live picture');
  assert.deepEqual(problemsOf(diagram), []);
}

describe('an element on a page with the script tag', () => {
  afterEach(() => box.replaceChildren());

  for (const slug of diagramSlugs)
    it(`opens and draws in 2D, if it is <ds-${slug}>`, () => openDiagram(`ds-${slug}`, '2d', '.canvas svg path'));

  it('opens and draws in 3D', () => openDiagram('ds-raft-cluster', '3d', '.canvas canvas'));

  for (const [slug, { markup, draws }] of Object.entries(others))
    it(`opens and draws, if it is <ds-${slug}>`, async () => {
      assert.deepEqual(problemsOf(await open(markup, `ds-${slug}`, draws)), []);
    });

  it('keeps its diagram beside the text, if it is <ds-steps>', async () => {
    const step = '<p data-ds-for="ring" data-ds-time="5s">A fifth server has joined.</p>';
    const diagram = await open(`<ds-steps>${ring}${step}</ds-steps>`, 'ds-hash-ring', '.canvas svg path');
    await customElements.whenDefined('ds-steps');
    assert.equal(getComputedStyle(diagram).position, 'sticky');
  });

  it('is one of those above, if the loader knows it', () => {
    const known = [...companions.keys()].filter((slug) => isOurs(`ds-${slug}`) && !diagramSlugs.includes(slug));
    assert.deepEqual(known.sort(), [...Object.keys(others), 'steps'].sort());
  });
});
