/** Tests how flowcharts are found on a page, how the stage adapts to them, and how parse errors are reported. */
import '../../../src/elements/system/system.late.ts';
import { show as showFirstPicture } from '../../../src/elements/system/system.loading.ts';
import { HEADER } from '../../../src/story/picture/breakpoints.ts';
import { assert } from '../../assert.ts';
import { frames, until } from '../../until.ts';
import { clear, figureIn, inside, put, warningsOf } from '../support.ts';

const chart = `flowchart TD
accTitle: Warehouse
accDescr: Orders reach the records.
users --> a[Content Delivery Edge] --> b[Public Entry Gateway] --> c[Web &#40EU&#41] --> d["📦<br>Order Intake"]
d -->|reserves| e[Stock Keeping Service] & f[Price Finding Service] & g[Parcel Booking Service] --> h[(Records)]`;

async function show(content: string, style = 'width:760px', attributes = '') {
  const figure = figureIn(put(`<ds-system paused view="2d" style="${style}" ${attributes}>${content}</ds-system>`));
  await figure.ready;
  const all = (selector: string) => [...inside(figure).querySelectorAll<HTMLElement>(selector)];
  const box = (selector: string) => all(selector)[0]!.getBoundingClientRect();
  function shows(id: string): boolean {
    const [node, stage] = [box(`.node[data-id="${id}"]`), box('.stage')];
    return node.left > stage.left && node.right < stage.right && node.top > stage.top && node.bottom < stage.bottom;
  }
  return { figure, all, box, shows };
}

describe('a flowchart in a <ds-system>', () => {
  afterEach(clear);

  for (const width of [760, 390])
    it(`fits all twelve labels inside the stage at 12 px or more, at a width of ${width} px`, async () => {
      const { figure, all, box } = await show(`<pre>${chart}</pre>`, `width:${width}px`);
      const stage = box('.stage');
      assert.equal(all('.type .block').length, 12);
      for (const text of all('.type .block')) {
        const { left, right, bottom } = text.getBoundingClientRect();
        assert.ok(left > stage.left && right < stage.right && bottom < stage.bottom, text.textContent);
        assert.ok(parseFloat(text.style.fontSize) >= 12);
      }
      assert.ok(all('.node').every(({ offsetWidth }) => offsetWidth >= 32));
      assert.deepEqual(all('.tools button, .error li'), []);
      assert.equal(all('.title')[0]!.textContent, 'Warehouse');
      assert.match(await (await figure.toImage({ type: 'svg' })).text(), /<desc>Orders reach the records.*>reserves</);
    });

  it('pans and zooms within a fixed height, and does not capture the wheel without Ctrl', async () => {
    const { figure, all, box } = await show(`<pre>${chart}</pre>`, 'width:390px;height:400px');
    assert.equal(figure.offsetHeight, 400);
    const before = box('.node');
    all('[aria-label="Pan down"], [aria-label="Pan right"]')[0]!.click();
    await until(() => box('.node').x + box('.node').y < before.x + before.y - 50, 'the pan');
    const wheel = (ctrlKey: boolean) =>
      all('.nodes')[0]!.dispatchEvent(
        new WheelEvent('wheel', { deltaY: -100, ctrlKey, bubbles: true, cancelable: true }),
      );
    assert.deepEqual([wheel(false), wheel(true)], [true, false]);
    await until(() => box('.node').width > before.width, 'the zoom');
  });

  for (const style of ['width:340px;height:400px', 'width:390px;height:260px;--ds-compact:1'])
    it(`shows all of it at one press, with no button over the picture: ${style}`, async () => {
      const { all, box, shows } = await show(`<pre>${chart}</pre>`, style);
      await until(() => all('[aria-label="Show all"]').length > 0, 'the button');
      assert.equal(shows('users') && shows('h'), false);
      all('[aria-label="Show all"]')[0]!.click();
      await until(() => shows('users') && shows('h'), 'the whole chart');
      const [stage, others] = [box('.stage'), all('.node, .type .block, .controls > .button')];
      assert.ok(all('.type .block').some(({ textContent }) => textContent === 'reserves'));
      for (const button of all('.tools button')) {
        const { left, right, top, bottom, width } = button.getBoundingClientRect();
        assert.ok(width >= 24 && left >= stage.left && right <= stage.right, button.title);
        for (const other of others.map((each) => each.getBoundingClientRect()))
          assert.ok(
            other.right <= left || other.left >= right || other.bottom <= top || other.top >= bottom,
            button.title,
          );
      }
    });

  it('follows the part that a caption is about, until the reader pans', async () => {
    const notes = '<ds-note time="1s">Records is full.</ds-note><ds-note time="2s" look="">Quiet.</ds-note>';
    const { figure, all, shows } = await show(`<pre>${chart}</pre>${notes}`, 'width:390px;height:400px');
    assert.deepEqual([shows('users'), shows('h')], [true, false]);
    await figure.seek(1100);
    await until(() => shows('h'), 'the part');
    await figure.seek(2100);
    await until(() => shows('users'), 'the first view');
    await figure.seek(1100);
    await until(() => shows('h'), 'the part again');
    for (let presses = 0; presses < 3; presses++)
      for (const button of all('[aria-label="Pan up"], [aria-label="Pan left"]')) button.click();
    await figure.seek(1200);
    await until(() => !shows('h'), 'the reader’s view');
  });

  it('follows the crash of its fault, however few its parts are', async () => {
    const few = 'flowchart LR\nusers --> a[Entry Gateway] --> b[Order Service] --> c[Stock Service] --> db[(Records)]';
    const { figure, shows } = await show(`<pre>${few}</pre>`, 'width:300px;height:300px', 'fault="crash db"');
    assert.equal(shows('db'), false);
    await figure.seek(12_900);
    await until(() => shows('db'), 'the crashed part');
  });

  it('zooms to the target of `look`, and back out', async () => {
    const notes = '<ds-note time="1s" look="E">Stock.</ds-note><ds-note time="2s">Quiet.</ds-note>';
    const { figure, all, box } = await show(`<pre>${chart}</pre>${notes}`);
    const node = () =>
      all('.type .block')
        .find(({ textContent }) => textContent.startsWith('Stock'))!
        .getBoundingClientRect();
    const [{ width }, height] = [node(), figure.offsetHeight];
    await figure.seek(1100);
    await until(() => node().width > 1.5 * width, 'the close-up');
    assert.ok(node().left > box('.stage').left && node().bottom < box('.stage').bottom);
    await figure.seek(0);
    await until(() => Math.abs(node().width - width) < 1, 'the whole system');
    assert.equal(figure.offsetHeight, height);
  });

  for (const style of ['width:760px', 'width:390px;height:400px'])
    it(`has a first picture with the same height and end-node positions as the live diagram: ${style}`, async () => {
      const centres = (host: Element, selector: string) =>
        ['users', 'Records'].flatMap((name) => {
          const text = [...host.shadowRoot!.querySelectorAll(selector)].find((each) => each.textContent === name);
          const [box, around] = [text?.getBoundingClientRect(), host.getBoundingClientRect()];
          return box ? [box.x + box.width / 2 - around.x, box.y + box.height / 2 - around.y] : [];
        });
      const waiting = put(`<div style="min-height:400px;${style}"><pre>${chart}</pre></div>`).querySelector('div')!;
      await showFirstPicture(waiting);
      const [first, height] = [centres(waiting, 'text'), waiting.offsetHeight];
      waiting.remove();
      const { figure, box } = await show(`<pre>${chart}</pre>`, style);
      await frames(3);
      // The first picture has no pan buttons. Where they wrap below the title, the picture is centred in what is left.
      const lower = (box('.header').height - HEADER) / 2;
      const live = centres(figure, '.type .block').map((value, at) => (at % 2 ? value - lower : value));
      assert.ok(live.length > 0);
      live.forEach((value, at) => assert.closeTo(first[at]!, value, 4, `${first} and ${live}`));
      assert.closeTo(height, figure.offsetHeight, 1);
    });

  it('prefers its title to its accTitle as the heading', async () => {
    const { all } = await show(`<pre>---\ntitle: Stock\n---\n${chart}</pre>`);
    assert.equal(all('.title')[0]!.textContent, 'Stock');
  });

  it('is found outside a <pre>', async () => {
    const text = 'graph LR\nguests --> desk';
    for (const content of [
      `<div class="mermaid">${text}</div>`,
      `<div class="mermaid"><pre>${text}</pre></div>`,
      `<code>${text}</code>`,
      `A desk.\n${text}<ds-note time="1s">Busy now.</ds-note>`,
    ]) {
      const { figure, all } = await show(content);
      assert.deepEqual(
        all('.node').map(({ dataset }) => dataset['id']),
        ['guests', 'desk'],
        content,
      );
      figure.remove();
    }
  });

  it('identifies an unsupported format in one expandable line above an empty stage', () =>
    warningsOf(async () => {
      const { all, box } = await show('<pre>services:\n  desk:\n    image: desk</pre>', 'width:390px');
      await until(() => all('.error li').length > 0, 'the message');
      assert.match(all('.error li')[0]!.textContent, /Docker Compose/);
      assert.deepEqual(all('.node'), []);
      const collapsed = box('.error');
      assert.ok(collapsed.height < 36 && collapsed.bottom <= box('.stage').top);
      all('.error button')[0]!.click();
      assert.ok(box('.error').height > collapsed.height);
    }));

  it('reports a repeated mistake once, with its line numbers', () =>
    warningsOf(async () => {
      const { all } = await show('<pre>graph LR\na -> b\nb -> c</pre>');
      await until(() => all('.error li').length > 0, 'the message');
      assert.match(all('.error li')[0]!.textContent, /^Flowchart, line 2, 3: [^:]*$/);
    }));
});
