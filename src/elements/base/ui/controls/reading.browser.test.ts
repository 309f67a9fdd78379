import { MessageError } from '../../../../story/text/message.ts';
import { assert } from '../../../../../test/assert.ts';
import { violations } from '../../../../../test/axe.ts';
import { until } from '../../../../../test/until.ts';
import { FakeViewModel } from '../../../../../test/base/fake-view-model.ts';
import { unfold } from '../../../../../test/base/menu.ts';
import { mountDiagram, withControls } from '../../../../../test/base/mount.ts';
import type { MountedDiagram } from '../../../../../test/base/mount.ts';
import { commonWords } from '../../../../languages/en/base.ts';
import { addDefaults } from '../../../../story/text/strings.ts';
import { cutBy } from './cut-line.ts';

addDefaults('en', commonWords);

class RecordingView extends FakeViewModel {
  override readonly things = { message: ['m1', 'm2', 'm3'], entry: ['n1:1'], link: [] };
  override places = [
    ['n1', 100, 100],
    ['n2', 300, 100],
    ['n3', 300, 240],
    ['n4', 100, 240],
    ['n5', 40, 170],
  ].map(([id, x, y]) => ({ id: String(id), x: Number(x), y: Number(y), width: 40, height: 40, name: String(id) }));
}

const asClipboard = (value: Partial<Clipboard>): (() => void) => {
  Object.defineProperty(navigator, 'clipboard', { value, configurable: true });
  return () => void Reflect.deleteProperty(navigator, 'clipboard');
};

describe('the diagram UI beyond the transport bar', () => {
  const figures: MountedDiagram[] = [];
  let restore: () => void = () => undefined;

  async function mount(view: FakeViewModel = new RecordingView()): Promise<MountedDiagram> {
    const figure = mountDiagram(view, document.body, (element) => {
      element.style.width = '700px';
    });
    figures.push(figure);
    return withControls(figure, view);
  }
  function open(figure: MountedDiagram): Promise<void> {
    figure.find('.more-button').click();
    return unfold(figure.root);
  }
  function button(figure: MountedDiagram, name: string): HTMLElement {
    const found = [...figure.root.querySelectorAll<HTMLElement>('button')].find(
      (each) => each.offsetParent && (each.getAttribute('aria-label') ?? each.textContent).trim() === name,
    );
    if (!found) throw new Error(`There is no button ${name}.`);
    return found;
  }
  const key = (element: Element, name: string): boolean =>
    !element.dispatchEvent(
      new KeyboardEvent('keydown', { key: name, bubbles: true, composed: true, cancelable: true }),
    );
  afterEach(() => {
    restore();
    restore = () => undefined;
    for (const figure of figures.splice(0)) {
      figure.shell.dispose();
      figure.element.remove();
    }
  });

  it('copies the run as HTML and as a link, and confirms it', async () => {
    const texts: string[] = [];
    restore = asClipboard({
      write: async ([item]) => void texts.push(await (await item!.getType('text/plain')).text()),
    });
    const view = new RecordingView();
    const figure = await mount(view);
    await open(figure);
    button(figure, 'Copy HTML').click();
    button(figure, 'Copy link').click();
    await until(() => texts.length === 2 && view.asked.length === 2, 'both are copied and told');
    assert.deepEqual(texts, ['<ds-fake></ds-fake>', 'https://a.test/#ds-x=1']);
    assert.deepEqual(view.asked, ['say Copied this run as HTML.', 'say Copied a link to this moment of the run.']);
    assert.equal(figure.root.querySelector('textarea'), null);
  });

  it('falls back to a text field if clipboard access is denied', async () => {
    restore = asClipboard({ write: () => Promise.reject(new DOMException('no', 'NotAllowedError')) });
    const figure = await mount();
    await open(figure);
    button(figure, 'Copy HTML').click();
    await until(() => figure.root.activeElement?.localName === 'textarea', 'a field to copy from');
    const field = figure.find('textarea') as HTMLTextAreaElement;
    assert.equal(field.value, '<ds-fake></ds-fake>');
    assert.ok(figure.root.activeElement === field, 'the field has focus');
    assert.equal(field.selectionEnd - field.selectionStart, field.value.length);
    assert.deepEqual(await violations(figure.element), []);
    key(field, 'Escape');
    await open(figure);
    assert.equal(figure.root.querySelector('textarea'), null, 'gone when the sheet is opened again');
  });

  it('tells the reader why a run does not fit into a link', async () => {
    restore = asClipboard({ write: async ([item]) => void (await item!.getType('text/plain')) });
    const view = new RecordingView();
    view.menu.permalink = async () => {
      throw new MessageError('saved-run.too-long-for-link');
    };
    const figure = await mount(view);
    await open(figure);
    button(figure, 'Copy link').click();
    await until(() => view.asked.length === 1, 'the notice');
    assert.match(view.asked[0]!, /^say Nothing was copied: .*64 KB.*fewer actions/);
  });

  it('hides the link button if there is no permalink', async () => {
    const view = new RecordingView();
    view.link = null;
    const figure = await mount(view);
    await open(figure);
    assert.throws(() => button(figure, 'Copy link'));
    button(figure, 'Copy HTML');
  });

  it('cycles through messages by keyboard, wrapping around and moving focus', async () => {
    const view = new RecordingView();
    const figure = await mount(view);
    const node = figure.find('.node');
    assert.ok(key(node, 'm'));
    assert.ok(key(figure.find('.inspector'), 'm'));
    assert.ok(figure.root.activeElement === figure.find('.inspector'), 'focus is on the panel of the second');
    key(figure.find('.inspector'), 'M');
    key(figure.find('.inspector'), 'M');
    key(figure.find('.inspector'), 'e');
    assert.deepEqual(
      view.asked.filter((each) => each !== 'deselect'),
      ['select message m1', 'select message m2', 'select message m1', 'select message m3', 'select entry n1:1'],
    );
    assert.equal(figure.find('.spot').style.transform, 'translate(100px, 120px)');
    key(figure.find('.inspector'), 'l');
    assert.equal(view.asked.at(-1), 'say No links are shown.');
  });

  it('cycles through messages with the buttons in the sheet and the inspector', async () => {
    const view = new RecordingView();
    const figure = await mount(view);
    await open(figure);
    button(figure, 'Messages (3)').click();
    assert.equal(figure.root.querySelector('.sheet.more'), null, 'the sheet gives way');
    assert.ok(figure.root.activeElement === figure.find('.inspector'), 'focus is on the inspector');
    button(figure, 'Next').click();
    button(figure, 'Previous').click();
    assert.deepEqual(view.asked, ['select message m1', 'select message m2', 'select message m1']);
    assert.deepEqual(await violations(figure.element), []);
  });

  it('shows in the inspector why an action was rejected', async () => {
    const view = new RecordingView();
    view.act = () => ({ ok: false, reason: 'S1 is already down' });
    const figure = await mount(view);
    view.select('node', 'n1');
    assert.equal(figure.root.querySelector('.refused'), null);
    button(figure, 'Crash').click();
    assert.equal(figure.find('.refused').textContent, 'Rejected: S1 is already down');
    view.select('node', 'n2');
    assert.equal(figure.root.querySelector('.refused'), null, 'it is about that node only');
  });

  it('turns a line into a partition, or into cuts of the links it crosses', () => {
    const { places, sides } = new RecordingView();
    const cuttable = { places, sides, drawn: [] };
    assert.deepEqual(cutBy({ x: 200, y: 0 }, { x: 200, y: 400 }, cuttable), { groups: 'n2,n3|n1,n4,n5', links: [] });
    assert.deepEqual(cutBy({ x: 200, y: 90 }, { x: 200, y: 110 }, cuttable), { groups: null, links: ['n1-n2'] });
    assert.deepEqual(
      cutBy({ x: 200, y: 0 }, { x: 200, y: 200 }, { ...cuttable, drawn: ['n2-n1', 'n3-n4'] }),
      { groups: null, links: ['n2-n1'] },
      'of those that are drawn',
    );
    assert.deepEqual(
      cutBy({ x: 200, y: 0 }, { x: 200, y: 400 }, { places, sides: ['n1', 'n2'], drawn: ['n3-n1'] }),
      { groups: 'n2|n1', links: ['n3-n1'] },
      'and of what stands on no side',
    );
    assert.equal(cutBy({ x: 500, y: 0 }, { x: 500, y: 400 }, cuttable), null);
  });

  /** Moves a mouse over the stage, which loads the drawing code. */
  async function comeOver(figure: MountedDiagram): Promise<void> {
    figure.find('.nodes').dispatchEvent(new PointerEvent('pointermove', { pointerType: 'mouse' }));
    await until(() => figure.root.querySelector('.cutline') !== null, 'a line to draw with');
  }

  function stroke(
    figure: MountedDiagram,
    from: readonly [number, number],
    to: readonly [number, number],
    pointerType = 'mouse',
    end = 'pointerup',
    shiftKey = false,
  ): void {
    const layer = figure.find('.nodes');
    const box = layer.getBoundingClientRect();
    const send = (type: string, [x, y]: readonly [number, number]): void => {
      layer.dispatchEvent(
        new PointerEvent(type, {
          clientX: box.left + x,
          clientY: box.top + y,
          pointerId: 1,
          isPrimary: true,
          pointerType,
          button: 0,
          shiftKey,
          bubbles: true,
        }),
      );
    };
    send('pointerdown', from);
    send('pointermove', [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]);
    send('pointermove', to);
    send(end, to);
  }

  const shiftDrag = (figure: MountedDiagram, from: [number, number], to: [number, number], end = 'pointerup'): void =>
    stroke(figure, from, to, 'mouse', end, true);

  it('draws a cut with Shift and the mouse, but not for a click, a cancelled drag or one that crosses nothing', async () => {
    const view = new RecordingView();
    const figure = await mount(view);
    await comeOver(figure);
    shiftDrag(figure, [200, 5], [200, 350]);
    assert.deepEqual(view.asked, ['act cut {"groups":"n2,n3|n1,n4,n5"}']);
    assert.equal(figure.find('.cutline path').getAttribute('d'), null);
    view.asked.length = 0;
    shiftDrag(figure, [200, 100], [203, 102]);
    shiftDrag(figure, [200, 5], [200, 350], 'pointercancel');
    assert.deepEqual(view.asked, []);
    shiftDrag(figure, [500, 5], [500, 350]);
    assert.deepEqual(view.asked, ['say The line does not cross a link that can be cut.']);
  });

  it('reports a line that makes several cuts in one sentence, which counts the links that were cut', async () => {
    const view = new RecordingView();
    const figure = await mount(view);
    await comeOver(figure);
    const linksCut = (): number => view.asked.filter((each) => /^act cut n/.test(each)).length;

    shiftDrag(figure, [200, 5], [200, 200]);
    assert.deepEqual([linksCut(), view.asked.at(-1)], [4, 'say 4 links are cut.']);

    view.asked.length = 0;
    Object.defineProperty(view, 'sides', { value: ['n1', 'n2'] });
    view.drawn = () => ['n3-n1'];
    shiftDrag(figure, [200, 5], [200, 350]);
    assert.deepEqual([linksCut(), view.asked.at(-1)], [1, 'say The network is partitioned, and 1 more link is cut.']);
  });

  it('draws a cut by touch only after the button is pressed, since swiping scrolls', async () => {
    const view = new RecordingView();
    const figure = await mount(view);
    stroke(figure, [200, 5], [200, 350], 'touch');
    assert.deepEqual(view.asked, []);
    await open(figure);
    button(figure, 'Draw the cut').click();
    await until(() => figure.find('.nodes').classList.contains('cutting'), 'a finger that draws');
    assert.equal(getComputedStyle(figure.find('.nodes')).touchAction, 'none');
    stroke(figure, [200, 5], [200, 350], 'touch');
    assert.equal(view.asked.at(-1), 'act cut {"groups":"n2,n3|n1,n4,n5"}');
    assert.equal(getComputedStyle(figure.find('.nodes')).touchAction, 'pan-y pinch-zoom', 'the page scrolls again');
    stroke(figure, [200, 5], [200, 350], 'touch');
    assert.equal(view.asked.length, 2);
  });

  it('turns the view by swipe, drag and Shift+arrow keys, and releases it', async () => {
    const view = new RecordingView();
    const turns: string[] = [];
    view.turn = (by) => turns.push(by ? `${Math.sign(by.aside)} ${Math.sign(by.up)}` : 'free');
    const figure = await mount(view);
    await comeOver(figure);
    stroke(figure, [100, 100], [300, 100], 'touch');
    assert.deepEqual(turns.splice(0), ['-1 0', '-1 0', 'free']);
    stroke(figure, [200, 5], [200, 350]);
    assert.deepEqual(turns.splice(0), ['0 1', '0 1', 'free']);
    stroke(figure, [200, 5], [200, 350], 'touch');
    assert.deepEqual(turns, [], 'a vertical swipe is left to the page');
    const layer = figure.find('.nodes');
    layer.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', shiftKey: true }));
    layer.dispatchEvent(new KeyboardEvent('keyup', { key: 'Shift' }));
    assert.deepEqual(turns.splice(0), ['1 0', 'free']);
    assert.deepEqual(view.asked, [], 'nothing is cut or chosen');
    shiftDrag(figure, [200, 5], [200, 350]);
    assert.deepEqual(turns, [], 'with Shift it is a cut');
  });

  it('handles a shortcut and a swipe that began before their code had loaded', async () => {
    const view = new RecordingView();
    const turns: boolean[] = [];
    view.turn = (by) => void turns.push(by !== null);
    const figure = mountDiagram(view, document.body);
    figures.push(figure);
    await figure.shell.loadControls();
    assert.ok(key(figure.find('.node'), 'm'));
    await until(() => figure.root.activeElement?.matches('.inspector') === true, 'the inspector, with focus');
    assert.deepEqual(view.asked, ['select message m1']);
    const slide = { bubbles: true, pointerType: 'touch', isPrimary: true, button: -1, buttons: 1, clientY: 50 };
    for (const clientX of [20, 60])
      figure.find('.nodes').dispatchEvent(new PointerEvent('pointermove', { ...slide, clientX }));
    figure.find('.nodes').dispatchEvent(new PointerEvent('pointerup', slide));
    assert.deepEqual(turns, [true, false]);
  });

  it('cancels a pending cut on Escape', async () => {
    const figure = await mount();
    await open(figure);
    button(figure, 'Draw the cut').click();
    await until(() => figure.find('.nodes').classList.contains('cutting'), 'a finger that draws');
    assert.ok(figure.root.activeElement === figure.find('.more-button'), 'focus is where the button was reached from');
    assert.ok(key(figure.find('.more-button'), 'Escape'));
    assert.ok(!figure.find('.nodes').classList.contains('cutting'));
    assert.ok(!key(figure.find('.node'), 'Escape'), 'nothing is open any more');
  });

  it('offers no cut in a diagram without a cut action', async () => {
    const view = new RecordingView();
    view.actions = view.actions.filter(({ action }) => action !== 'cut');
    const figure = await mount(view);
    shiftDrag(figure, [200, 5], [200, 350]);
    assert.deepEqual(view.asked, []);
    key(figure.find('.node'), '?');
    assert.ok(!figure.find('.sheet.keys').textContent.includes('Drag'));
  });

  it('requests full screen, and reports if the page does not allow it', async () => {
    const view = new RecordingView();
    const figure = await mount(view);
    let asked = 0;
    figure.element.requestFullscreen = () => {
      asked += 1;
      return asked === 1 ? Promise.resolve() : Promise.reject(new TypeError('no'));
    };
    assert.equal(document.fullscreenEnabled, true);
    assert.ok(key(figure.find('.node'), 'f'));
    await open(figure);
    button(figure, 'Full screen').click();
    await until(() => view.asked.length > 0, 'an answer');
    assert.equal(asked, 2);
    assert.deepEqual(view.asked, ['say This page does not allow full screen.']);
  });

  it('explains a fallback to 2D, and warns in the bar if the device is too slow', async () => {
    const view = new RecordingView();
    view.flatBecause = 'slow';
    view.lagging = true;
    const figure = await mount(view);
    assert.equal(figure.find('.lagging').getAttribute('aria-label'), 'This device is too slow for the chosen speed');
    await open(figure);
    assert.match(figure.find('.sheet.more').textContent, /Showing 2D: this device is too slow/);
    view.flatBecause = 'no WebGL 2';
    figure.draw();
    assert.match(figure.find('.sheet.more').textContent, /WebGL is not available/);
    view.flatBecause = null;
    figure.draw();
    assert.ok(!figure.find('.sheet.more').textContent.includes('Showing 2D'));
  });

  it('handles every listed shortcut, apart from Enter, Space and Drag', async () => {
    const figure = await mount();
    key(figure.find('.node'), '?');
    const listed = [...figure.root.querySelectorAll('kbd')].map((each) => each.textContent ?? '');
    key(figure.find('.sheet.keys'), 'Escape');
    figure.element.requestFullscreen = () => Promise.resolve();
    const names: { readonly [written: string]: readonly string[] } = {
      'Arrow keys': ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'],
      Home: ['Home'],
      End: ['End'],
      Esc: ['Escape'],
      Shift: ['M', 'E', 'L'],
    };
    let tried = 0;
    for (const written of listed) {
      // Buttons handle Enter and Space natively, and Drag is not a key.
      if (['Enter', 'Space', 'Drag'].includes(written)) continue;
      for (const name of names[written] ?? [written]) {
        key(figure.find('.node'), 'm');
        assert.ok(key(figure.find('.node'), name), `${written}: ${name}`);
        tried += 1;
      }
    }
    assert.ok(tried >= 18, `${tried} keys`);
  });
});
