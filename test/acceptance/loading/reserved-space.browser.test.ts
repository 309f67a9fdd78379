import { parseTree } from '../../../src/document/source/elements.ts';
import { heightComment, heightReaderTag } from '../../../src/document/space/height-comment.ts';
import { measure, withHeights } from '../../../src/document/space/measure.ts';
import { styleTag } from '../../../src/document/space/style-tag.ts';
import { stylesFor } from '../../../src/document/space/styles.ts';
import { HeldSpace } from '../../../src/elements/base/page/held-space.ts';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import { frames, until } from '../../until.ts';

const short = 'sequenceDiagram\nA->>B: Ping\nB-->>A: Pong';
const long = `sequenceDiagram\n%% ds state${'\nA->>B: Write\nNote over B: x = 1\nB->>C: Copy'.repeat(20)}`;
const script = (text: string) =>
  `<ds-script view="2d" paused><pre>${text}</pre><ds-sequence></ds-sequence></ds-script>`;
const flowchart = '<ds-system view="2d" paused><pre>flowchart TD\na --> b --> c --> d --> e --> f</pre></ds-system>';
const lowFlowchart = '<ds-system view="2d" paused><pre>flowchart LR\nusers --> api --> db</pre></ds-system>';
const lowFlow = '<ds-system view="2d" paused flow="clients > api > postgres"></ds-system>';
const diagrams = {
  'a bare tag': '<ds-hash-ring view="2d" paused></ds-hash-ring>',
  'a bare tag whose attribute chooses a strip': '<ds-checkout keep-note="outbox" view="2d" paused></ds-checkout>',
  'a figure with a strip': '<ds-network-partition scenario="split-brain" view="2d" paused></ds-network-partition>',
  'a protocol': '<ds-paxos view="2d" paused></ds-paxos>',
  'a flowchart without a first picture': flowchart.replace('paused', 'paused time="1s"'),
  'a short script': script(short),
  'a long script': script(long),
  'a script with a folded sequence': script(long).replace('<ds-sequence', '$& folded'),
  'a tall flowchart': flowchart,
  'a flowchart of one row': lowFlowchart,
  'a flow of one row': lowFlow,
  'a stand-in': `<div data-ds="script" data-ds-view="2d" data-ds-paused><pre>${short}</pre><div data-ds="sequence"></div></div>`,
};
/** Captions and readouts wrap differently with each system's fonts. */
const twoLines = 45;

describe('markup that reserves its space', () => {
  let frame: HTMLIFrameElement;
  afterEach(() => frame.remove());

  /** Writes a post without the library, and returns a column for each pair of a width and its markup. */
  function post(columns: [number, string][], sandbox?: string): HTMLElement[] {
    frame = Object.assign(document.createElement('iframe'), { width: 1200, height: 844 });
    if (sandbox) frame.setAttribute('sandbox', sandbox);
    const page = document.body.appendChild(frame).contentDocument!;
    const body = columns
      .map(([width, html]) => `<section style="float:left;width:${width}px">${html}</section>`)
      .join('');
    page.write(`<!doctype html><body>${styleTag(stylesFor(parseTree(body, [])))}${body}`);
    page.close();
    // On a busy machine, the library may take longer than the page would wait.
    page.head.insertAdjacentHTML('beforeend', '<style>pre { animation-play-state: paused !important }</style>');
    return [...page.querySelectorAll('section')];
  }

  async function load(): Promise<void> {
    const page = frame.contentDocument!;
    page.head.append(Object.assign(page.createElement('script'), { type: 'module', src: '/cdn/ds-elements.js' }));
    const all = () => [...page.querySelectorAll<Element & { ready: Promise<unknown> }>('[view],ds-sequence')];
    await until(() => page.querySelector('[view]:defined') !== null, 'the library');
    await Promise.all(all().map((each) => each.ready));
    await frames(3);
  }

  async function assertSteady(columns: HTMLElement[]): Promise<void> {
    const seen = columns.map((column) => [column.offsetHeight]);
    const sizes = new ResizeObserver(() => columns.forEach((column, at) => seen[at]!.push(column.offsetHeight)));
    for (const column of columns) sizes.observe(column);
    await load();
    sizes.disconnect();
    for (const heights of seen) assert.ok(Math.max(...heights) - Math.min(...heights) <= twoLines, heights.join());
  }

  for (const [[name, html], width] of pairs(Object.entries(diagrams), [358, 720], 'reserved space'))
    it(`keeps the height of ${name} from the first paint until it is drawn, in a column of ${width} px`, async () => {
      await assertSteady(post([[width, withHeights(html)]]));
    });

  const low = { flowchart: lowFlowchart, flow: lowFlow };
  for (const [[name, html], width] of pairs(Object.entries(low), [600, 1100], 'other columns'))
    it(`keeps the height of a low ${name} in a column of ${width} px, which was not measured`, async () => {
      await assertSteady(post([[width, withHeights(html)]]));
    });

  for (const [language, html] of Object.entries({
    ds: diagrams['a script with a folded sequence'],
    mermaid: flowchart,
  }))
    it(`gives a ${language} fence the height in its comment, until its diagram is drawn or its text appears`, async () => {
      const diagram = parseTree(html, []).querySelector('[view]')!;
      const heights = measure(diagram).map(({ px }) => px);
      const text = `${diagram.textContent}\n%% ds view="2d" paused\n${heightComment(heights)}`;
      const block = `<pre><code class="language-${language}">${text}</code></pre>`;
      const last = `${block}<script data-ds-fences></script>${heightReaderTag}`;
      const columns = post([
        [358, block],
        [720, block],
        [100, last],
      ]);
      await new Promise((resolve) => frame.contentWindow!.requestAnimationFrame(resolve));
      for (const animation of frame.contentDocument!.getAnimations()) animation.pause();
      const abandoned = columns.pop()!.querySelector('pre')!;
      assert.equal(getComputedStyle(abandoned).opacity, '0');
      abandoned.getAnimations()[0]!.finish();
      assert.equal(getComputedStyle(abandoned).opacity, '1');
      abandoned.remove();
      assert.deepEqual(
        columns.map((column) => column.querySelector('pre')!.offsetHeight),
        heights,
      );
      await assertSteady(columns);
    });

  for (const html of [script(short), flowchart])
    it(`gives ${/ds-\w+/.exec(html)} its natural height, whatever height it carries`, async () => {
      const carrying = (height: string) => html.replace('>', ` style="--ds-narrow-height: ${height}">`);
      const columns = post([carrying('40px'), carrying('3000px'), html].map((each) => [358, each]));
      assert.deepEqual([columns[0]!.offsetHeight, columns[1]!.offsetHeight], [40, 3000]);
      await load();
      await until(() => new Set(columns.map((column) => column.offsetHeight)).size === 1, 'the same height');
    });

  it('keeps the space of a sequence that is still loading when the script shows a warning', async () => {
    const host = post([[720, withHeights(script(short))]])[0]!.firstElementChild as HTMLElement;
    const space = new HeldSpace(host);
    const root = host.attachShadow({ mode: 'open' });
    root.innerHTML = '<div class="base"></div><slot></slot>';
    const isHeld = () => root.adoptedStyleSheets[0]!.cssRules.length > 0;
    let draw = (): void => undefined;
    Object.assign(host.lastElementChild!, { ready: new Promise<void>((resolve) => (draw = resolve)) }).append(
      'Loading',
    );
    const painted = Promise.resolve();
    space.hold(root, painted);
    await painted;
    host.dispatchEvent(new Event('ds-error'));
    assert.ok(isHeld());
    draw();
    await until(() => !isHeld(), 'the end of the reservation');
  });

  it('hides the source of a script at first, and shows all of it if the library never arrives', () => {
    const column = post([[358, withHeights(script(long))]])[0]!;
    const source = column.querySelector('pre')!;
    assert.equal(getComputedStyle(source).opacity, '0');
    for (const animation of source.getAnimations()) animation.finish();
    assert.equal(getComputedStyle(source).opacity, '1');
    assert.ok(source.offsetHeight > 600 && column.offsetHeight >= source.offsetHeight);
  });

  it('shows the source at once and leaves no gap without JavaScript', () => {
    const column = post([[358, withHeights(script(short))]], 'allow-same-origin')[0]!;
    assert.equal(getComputedStyle(column.querySelector('pre')!).opacity, '1');
    assert.ok(column.offsetHeight < 100);
  });
});
