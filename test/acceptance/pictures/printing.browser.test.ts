/** A page that the reader has not scrolled prints a picture for each figure. */
import type { DsDiagram } from '../../../src/elements/base/diagram.ts';
import { assert } from '../../assert.ts';
import { frames, until } from '../../until.ts';
import { leave, visitAfter } from '../visit.ts';
import type { Visit } from '../visit.ts';

const withoutDelays = '{ const later = setTimeout; window.setTimeout = (work) => later(work); }';
const raft = (attributes: string): string =>
  `<ds-raft-cluster scenario="none" nodes="3" client-rate="0" ${attributes}>
    <ds-at time="450ms" do="crash leader"></ds-at></ds-raft-cluster>`;

const figures = `
  ${raft('id="follower" sync="plain"')}
  <ds-sequence for="plain"></ds-sequence>
  ${raft('id="plain" until="2s"')}
  ${raft('id="trail" trail time="800ms"')}
  <pre><code class="language-mermaid">%% ds\nflowchart LR\n  users --> checkout</code></pre>
  <ds-steps>
    <div>${raft('id="first"')}${raft('id="second"')}${raft('id="third"')}</div>
    <p data-ds-for="first" data-ds-time="0" data-ds-until="10ms"></p>
    <p data-ds-for="first" data-ds-time="10ms" data-ds-until="300ms"></p>
    <p data-ds-for="second" data-ds-time="0" data-ds-until="20ms" data-ds-still></p>
    <p data-ds-for="second" data-ds-time="20ms" data-ds-until="40ms"></p>
    <p data-ds-for="third" data-ds-time="0" data-ds-until="800ms" data-ds-trail></p>
  </ds-steps>`;

describe('printing without scrolling', () => {
  let visit: Visit;
  const inside = (selector: string, part: string): string =>
    [...(visit.one(selector).shadowRoot?.querySelectorAll(part) ?? [])].map(({ textContent }) => textContent).join(' ');
  const timesOf = (...ids: string[]): number[] => ids.map((id) => visit.one<DsDiagram>(`#${id}`).currentTime);

  /** Reads the page between the two events, with no chance for a task or microtask, as `window.print()` does. */
  function printed<Result>(read: () => Result): Result {
    visit.view.dispatchEvent(new Event('beforeprint'));
    const result = read();
    visit.view.dispatchEvent(new Event('afterprint'));
    return result;
  }

  before(async () => {
    visit = await visitAfter('/demo/blog-post.html', withoutDelays, {
      edit: () => `<!doctype html><head><script type="module" src="/cdn/ds-elements.js" data-ds-fences></script></head>
        <div style="height: 5000px"></div>${figures}`,
    });
    const isDrawn = (selector: string): boolean =>
      Boolean(visit.page.querySelector(selector)?.shadowRoot?.querySelector('.canvas path'));
    await until(() => ['#plain', '#trail', 'ds-system'].every(isDrawn), 'the diagrams');
    await until(() => visit.all('[data-ds-distant]').length === 0, 'the other figures');
    await until(() => printed(() => inside('#plain', 'tbody')).includes('Server 1'), 'the data table');
  });

  after(leave);

  it('shows the key moment in the picture and the table, and goes back afterwards', async () => {
    const [times, picture, table] = printed(() => [
      timesOf('plain', 'follower'),
      inside('#plain', '.canvas text'),
      inside('#plain', 'tbody'),
    ]);
    assert.ok(times[0]! > 450);
    assert.equal(times[1], times[0]);
    assert.match(picture, /Crashed/);
    assert.match(table, /Crashed/);
    await frames();
    assert.deepEqual(timesOf('plain', 'follower', 'trail'), [0, 0, 800]);
  });

  it('shows each scene where its chosen step or its last step rests', () => {
    assert.deepEqual(
      printed(() => timesOf('first', 'second', 'third').map(Math.round)),
      [300, 20, 800],
    );
  });

  const parts = [
    ['a flowchart fence', 'ds-system', '.canvas text', /checkout/],
    ['a sequence diagram', 'ds-sequence', 'svg text', /Server 1/],
    ['the trail of a diagram', '#trail', '[part=trail] li', /crash/],
    ['the trail of a hidden scene', '#third', '[part=trail] li', /crash/],
  ] as const;
  /** Printing is slow, so a test prints again only if the last printout lacks its words. */
  let printout: string[] = [];
  const printAll = () => (printout = printed(() => parts.map(([, selector, part]) => inside(selector, part))));
  for (const [at, [name, , , words]] of parts.entries())
    it(`shows ${name}`, () => until(() => words.test(printout[at] ?? '') || words.test(printAll()[at]!), name));
});
