import { assert } from '../../../test/assert.ts';
import { unfold } from '../../../test/base/menu.ts';
import { closeEditors, openEditor } from '../../../test/editor/page.ts';
import { closePreviews, openPreview } from '../../../test/editor/preview.ts';
import { frames, until } from '../../../test/until.ts';
import { rowOf } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';

const ring = (id: string): string => `<ds-hash-ring id="${id}" view="2d" scenario="none" servers="4" until="20s" paused>
  <ds-at time="2s" do="crash s1"></ds-at>
  <ds-note time="3s">A server is down.</ds-note>
</ds-hash-ring>\n`;
const steps = (
  id: string,
): string => `<div data-ds-for="${id}" data-ds-time="1s" data-ds-until="1500ms"><p>Before</p></div>
<div data-ds-for="${id}" data-ds-time="4s" data-ds-until="5s">
  <p>After <ds-slider for="${id}" name="servers" values="4; 5; 6">Servers</ds-slider></p>
</div>\n`;
const chart = '<ds-system view="2d" paused><pre>flowchart LR\nusers --> api[Orders]\napi --> db</pre></ds-system>';
const shop = `<ds-script id="shop" view="2d" state auto-pace><pre>sequenceDiagram
  Shop->>DB: Sell two
  alt No check
    Note over DB: Both are sold
  else Check first
    DB->>Shop: Sold out
    Note over DB: stock = 0
    Shop->>DB: Order more
  end</pre></ds-script>`;

let shared: Awaited<ReturnType<typeof openPreview>> | undefined;

/** Starts a text in the preview that the previous test used, because a new one has to load the library again. */
async function sharedPreview(text: string, { width = 700, height = 450 } = {}) {
  if (shared) {
    await shared.show('');
    Object.assign(shared.preview.frame.style, { width: `${width}px`, height: `${height}px` });
    await Promise.all([shared.show(text), shared.preview.reset()]);
    await shared.preview.state(0);
  }
  shared ??= await openPreview(text, { width, height });
  const { show } = shared;
  return { ...shared, edit: (from: string, to: string) => show((text = text.replace(from, to))) };
}

describe('the preview', () => {
  after(() => {
    closePreviews();
    closeEditors();
  });

  it('keeps the moment, the scroll position and other figures, and always shows a picture', async () => {
    const { preview, page, one, edit } = await sharedPreview(ring('a') + ring('b'));
    await preview.reveal(1);
    await preview.seek(1, 4000);
    const [first, top] = [one('#a'), one('#b').getBoundingClientRect().top];
    const update = { isDone: false };
    void edit('id="b"', 'id="b" names="Oslo" class="new"').then(() => (update.isDone = true));
    for (; !update.isDone; await frames(1)) {
      assert.ok(page.querySelector('.preview-cover') ?? one('#b').shadowRoot?.querySelector('.node'));
      assert.ok(Math.abs(one('#b').getBoundingClientRect().top - top) <= 1);
    }
    const { time, playing } = await preview.state(1);
    assert.deepEqual([time, playing, one('#a') === first, one('#b').nameOf('s1')], [4000, false, true, 'Oslo']);

    const second = one('#b');
    await edit('A server is down', 'Oslo is down');
    assert.ok(one('#a') === first && one('#b') === second);
    await until(() => first.notes[0]?.text === 'Oslo is down.', 'the caption');
  });

  it('shows the clock in the bar, so that an author can copy a time', async () => {
    const { preview, one } = await sharedPreview(ring('a'));
    await preview.seek(0, 4000);
    const clock = () => one('#a').shadowRoot!.querySelector('.controls .time');
    await until(() => clock()?.checkVisibility() === true && clock()!.textContent.startsWith('4.0'), 'the clock');
  });

  it('writes an edit into the running diagram, unless steps or controls depend on that', async () => {
    const { preview, one, edit } = await sharedPreview(ring('a'));
    const diagram = one('#a');
    await preview.seek(0, 4000);
    await edit('servers="4"', 'servers="5"');
    assert.deepEqual([diagram.snapshot().config['servers'], diagram.currentTime, diagram.playing], [5, 4000, false]);
    await edit('servers="5"', 'time="1s"');
    assert.deepEqual([diagram.hasAttribute('servers'), diagram.currentTime], [false, 1000]);
    diagram.play();
    await edit('crash s1', 'crash s2');
    assert.deepEqual([diagram.snapshot().actions[0]?.target, diagram.playing, diagram.isConnected], ['s2', true, true]);
    await edit('</ds-hash-ring>', `$&${steps('a')}`);
    assert.equal(diagram.isConnected, false);
  });

  it('shows a mistake that an edit makes, until another one mends it', async () => {
    const { one, edit } = await sharedPreview(ring('a'));
    const problem = () => one('#a').shadowRoot?.querySelector('[part~=error]')?.textContent.trim() ?? '';
    for (const [good, bad, word] of [
      ['servers="4"', 'servers="four"', 'four'],
      ['crash s1', 'crsh s1', 'crsh'],
      ['<ds-at ', '<ds-node></ds-node><ds-at ', 'ds-node'],
    ] as const) {
      await edit(good, bad);
      await until(() => problem().includes(word), `the message about ${word}`);
      await edit(bad, good);
      await until(() => problem() === '', 'the mended figure');
    }
  });

  it('shows a figure and its caption in a small frame, and again when the frame grows', async () => {
    const text = '<ds-replication scenario="read-repair" view="2d" paused></ds-replication>';
    const { preview, one } = await sharedPreview(text, { width: 390, height: 340 });
    const heightOf = (part: string) => one('ds-replication').shadowRoot!.querySelector(part)?.clientHeight ?? 0;
    await until(() => heightOf('.compact .told') > 0 && heightOf('.stage') > 150, 'the compact figure');
    preview.frame.style.height = '700px';
    await until(() => heightOf('.root:not(.compact) .stage') > 200, 'the whole figure');
  });

  it('equals a fresh page after edits, whatever was tried in the picture', async () => {
    const { preview, one, edit } = await sharedPreview('<ds-hash-ring id="a" view="2d" paused></ds-hash-ring>');
    async function run() {
      await preview.seek(0, 4000);
      return [one('#a').snapshot(), one('#a').picture];
    }
    for (const [from, to] of [
      ['</ds-hash-ring>', '$&<button commandfor="a" command="--reset">Reset</button>'],
      ['</ds-hash-ring>', '<ds-at time="1s" do="crash s1"></ds-at>$&'],
      ['</button>', `$&${steps('a')}`],
      ['data-ds-time="1s"', '$& data-ds-do="crash s3"'],
    ] as const) {
      one('#a').act('crash', 's2');
      await edit(from, to);
      const edited = await run();
      await preview.reset();
      assert.deepEqual(edited, await run());
    }
  });

  for (const [name, text, figure] of [
    ['a plain page', ring('b') + steps('b'), 0],
    ['scenes', `<ds-steps><figure>${ring('a')}${ring('b')}</figure>${steps('a')}${steps('b')}</ds-steps>`, 1],
  ] as const)
    it(`stays at a step of ${name} while it is edited`, async () => {
      const { preview, show, one } = await sharedPreview(text);
      await preview.call('showStep', figure, 1);
      assert.equal((await preview.state(figure)).time, 5000);
      await show(text.replace('"b" data-ds-time="4s" data-ds-until="5s"', '"b" data-ds-time="4s" data-ds-until="6s"'));
      const { time, playing } = await preview.state(figure);
      assert.deepEqual([time, playing, one('[aria-current]').dataset['dsUntil']], [6000, false, '6s']);
    });

  it('shows only the last of the texts that arrive together', async () => {
    const { preview, page, show, one } = await sharedPreview(ring('a'));
    let added = 0;
    new MutationObserver((records) => (added += records.filter(({ addedNodes }) => addedNodes.length).length)).observe(
      page.querySelector('main')!,
      { childList: true },
    );
    for (const id of 'bcdef') void show(ring(id));
    await preview.state(0);
    assert.deepEqual([added, one('ds-hash-ring').id], [1, 'f']);
  });

  it('keeps the last good picture of half-typed text, and says so', async () => {
    const { host, preview, show, one, notice } = await sharedPreview(chart);
    const good = one('ds-system');
    for (const text of [
      chart.slice(0, -5),
      chart.replace('paused', 'label="a paused'),
      chart.replace('</pre>', '\n%% &lt;ds-node name=api kind=nothing&gt;$&'),
      chart.replace('Orders]', 'Ord'),
    ]) {
      await show(chart);
      assert.equal(notice(), '');
      await show(text);
      assert.match(notice(), /last good picture/);
      assert.deepEqual([good.isConnected, (await preview.shown())?.text], [true, chart]);
    }
    host.querySelector('button')!.click();
    await preview.shown();
    assert.deepEqual([good.textContent.includes('Orders'), notice()], [false, '']);
  });

  it('keeps no picture of a text that was replaced or emptied', async () => {
    const { show, one, notice } = await sharedPreview(ring('a'));
    await show(chart.replace('Orders]', 'Ord'));
    assert.ok(one('ds-system'));
    await show('');
    assert.equal(one('main').childNodes.length, 0);
    assert.match(notice(), /^Paste/);
  });

  it('fits picture and caption on a phone, and offers no export that would fail', async () => {
    const standIn = '<div data-ds="hash-ring" data-ds-view="2d" data-ds-scenario="none" data-ds-paused></div>';
    const { one } = await sharedPreview(standIn, { width: 390, height: 260 });
    const root = one('ds-hash-ring').shadowRoot!;
    const box = (selector: string) => root.querySelector(selector)!.getBoundingClientRect();
    assert.ok(box('.stage').height > 150 && box('.line').height > 20 && box('.line').bottom <= 260);
    await until(() => !!root.querySelector('[aria-label^=More]'), 'the controls');
    root.querySelector<HTMLElement>('[aria-label^=More]')!.click();
    await unfold(root);
    const { innerText } = root.querySelector<HTMLElement>('.more')!;
    assert.ok(innerText !== '' && !/Copy|Save|Share/.test(innerText), innerText);
  });

  it('says once on a phone that a script is not a simulation', async () => {
    const { one } = await sharedPreview('sequenceDiagram\n  A->>B: Hello', { width: 390, height: 260 });
    const [stage, line] = ['.stage', '.base > .line'].map((part) => one('ds-script').shadowRoot!.querySelector(part)!);
    await until(() => getComputedStyle(stage!, '::after').content !== 'none', 'the label on the picture');
    assert.match((line as HTMLElement).innerText, /^\s*Step\W*\d of 1(?![^]*simulation)/);
  });

  it('shows the moment of the action, caption or step at the cursor', async () => {
    const text = ring('a') + ring('b') + steps('b');
    const { session } = await openEditor(text);
    for (const [piece, ms] of [
      ['crash', 2000],
      ['After', 5000],
      ['is down', 3000],
      ['Before', 1500],
    ] as const) {
      session.reveal(text.lastIndexOf(piece));
      await until(async () => (await session.preview.state(1)).time === ms, `the moment of "${piece}"`);
      assert.equal(session.selected, 1);
    }
  });

  it('shows the branch at the cursor, also while its line is edited', async () => {
    const { session } = await openEditor(shop);
    const shows = (time: number, value: string) =>
      until(async () => {
        const state = await session.preview.state(0);
        return state.time === time && JSON.stringify(state.readouts).includes(value);
      }, value);
    const from = shop.indexOf('0\n');
    session.reveal(from);
    await shows(3600, '"stock":');
    session.view.dispatch({ changes: { from, to: from + 1, insert: 'empty' } });
    await shows(3600, '"stock":"empty"');
    session.reveal(shop.indexOf('Both'));
    await until(async () => !(await session.preview.call('isPlayedWith', 0)), 'the first branch');
  });

  it('returns to the branch at the cursor when the author comes back from the picture', async () => {
    const { session } = await openEditor(shop);
    const isAtCursor = async () => (await session.preview.state(0)).time === 3600;
    const from = shop.indexOf('0\n');
    session.reveal(from);
    await until(isAtCursor, 'the moment at the cursor');
    await session.preview.call('showRow', 0, 0);
    assert.equal(await isAtCursor(), false);
    session.view.contentDOM.dispatchEvent(new FocusEvent('focus'));
    session.view.dispatch({ selection: { anchor: from + 1 } });
    await until(isAtCursor, 'the same moment again');
    assert.ok(await session.preview.call('isPlayedWith', 0));
  });

  for (const [kind, text] of Object.entries({
    'changes in place': shop,
    'is replaced': `${shop}<ds-value for="shop" name="DB.stock">?</ds-value>`,
    'has reading steps': `${shop.replace(' auto-pace', '')}<p data-ds-for="shop" data-ds-time="3s" data-ds-until="3600ms">Sold</p>`,
  }))
    it(`keeps the branch of a row in a script that ${kind}`, async () => {
      const { preview, one, edit } = await sharedPreview(text);
      const lastText = () => rowOf(one('#shop').engine.session.state as ScriptState)?.text;
      await preview.call('showRow', 0, 6);
      assert.equal(lastText(), 'Order more');
      await edit('Order more', 'Order ten');
      assert.deepEqual([(await preview.state(0)).time, lastText()], [4600, 'Order ten']);
      await (text.includes('data-ds-for') ? preview.call('showStep', 0, 0) : preview.seek(0, 3600));
      assert.equal(lastText(), 'Both are sold');
    });
});
