import { assert } from '../../../../test/assert.ts';
import { nearestInDirection } from './node-layer.ts';
import type { NodePlace } from '../view-model.ts';
import { FakeViewModel } from '../../../../test/base/fake-view-model.ts';
import { mountDiagram, withControls } from '../../../../test/base/mount.ts';
import type { MountedDiagram } from '../../../../test/base/mount.ts';

const place = (id: string, x: number, y: number): NodePlace => ({ id, x, y, width: 50, height: 50, name: id });

function press(element: Element | null, key: string): KeyboardEvent {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, composed: true, cancelable: true });
  element?.dispatchEvent(event);
  return event;
}

describe('the node layer', () => {
  let view: FakeViewModel;
  let figure: MountedDiagram;
  const focused = (): string | undefined => (figure.root.activeElement as HTMLElement | null)?.dataset['id'];
  const button = (id: string): HTMLButtonElement => {
    const found = [...figure.root.querySelectorAll<HTMLButtonElement>('.node')].find(
      (each) => each.dataset['id'] === id,
    );
    if (!found) throw new Error(`There is no button for ${id}.`);
    return found;
  };

  beforeEach(() => {
    view = new FakeViewModel();
    figure = mountDiagram(view, document.body, (element) => {
      element.style.width = '900px';
    });
  });
  afterEach(() => {
    figure.shell.dispose();
    figure.element.remove();
  });

  it('finds the nearest node in an arrow key’s direction, or null if there is none', () => {
    const places = [place('top', 100, 0), place('left', 0, 100), place('right', 210, 110), place('far', 400, 100)];
    assert.equal(nearestInDirection(places, 'left', 'ArrowRight'), 'right');
    assert.equal(nearestInDirection(places, 'far', 'ArrowLeft'), 'right');
    assert.equal(nearestInDirection(places, 'top', 'ArrowUp'), null);
    assert.equal(nearestInDirection(places, 'top', 'ArrowDown'), 'left');
    assert.equal(nearestInDirection(places, 'gone', 'ArrowDown'), null);
  });

  it('fits a button to a tall body, without reaching into the button of a neighbour', () => {
    const tall = (id: string, x: number, y: number): NodePlace => ({ ...place(id, x, y), width: 60, height: 110 });
    figure.shell.nodes?.update([tall('alone', 100, 100), tall('back', 400, 100), tall('front', 410, 180)]);
    const sizes = ['alone', 'back'].map((id) => `${button(id).style.width} ${button(id).style.height}`);
    assert.deepEqual(sizes, ['60px 110px', '60px 80px']);
  });

  it('has one tab stop that follows focus', () => {
    const stops = (): string[] =>
      [...figure.root.querySelectorAll<HTMLElement>('.node')]
        .filter((each) => each.tabIndex === 0)
        .map((each) => each.dataset['id'] ?? '');
    assert.deepEqual(stops(), ['n1']);
    button('n1').focus();
    press(button('n1'), 'ArrowRight');
    assert.equal(focused(), 'n2');
    assert.deepEqual(stops(), ['n2']);
    press(button('n2'), 'End');
    assert.equal(focused(), 'n5');
    press(button('n5'), 'Home');
    assert.equal(focused(), 'n1');
  });

  it('stops the keys it handles from propagating, and lets others through', () => {
    const seen: string[] = [];
    const listen = (event: KeyboardEvent): void => void seen.push(event.key);
    document.addEventListener('keydown', listen);
    button('n1').focus();
    assert.ok(press(button('n1'), 'ArrowRight').defaultPrevented);
    assert.ok(!press(button('n2'), 'Tab').defaultPrevented);
    assert.ok(!press(button('n2'), 'x').defaultPrevented);
    document.removeEventListener('keydown', listen);
    assert.deepEqual(seen, ['Tab', 'x']);
  });

  it('opens the inspector on click, and closes it and restores focus on Escape', async () => {
    await withControls(figure, view);
    button('n3').focus();
    button('n3').click();
    assert.deepEqual(view.asked, ['select node n3']);
    assert.equal(button('n3').getAttribute('aria-expanded'), 'true');
    const inspector = figure.find('.inspector');
    assert.ok(figure.root.activeElement === inspector, 'the inspector has focus');
    press(inspector, 'Escape');
    assert.deepEqual(view.asked, ['select node n3', 'deselect']);
    assert.equal(figure.root.querySelector('.inspector'), null);
    assert.equal(focused(), 'n3');
  });

  it('keeps close targets apart and at least 24 px, and disables pointer events on one that does not fit', () => {
    figure.shell.nodes?.update([
      place('a', 100, 100),
      place('b', 130, 100),
      place('c', 131, 101),
      place('d', 400, 100),
    ]);
    const boxes = ['a', 'b', 'd'].map((id) => button(id).getBoundingClientRect());
    for (const box of boxes) assert.ok(box.width >= 24 && box.height >= 24, 'at least 24 px');
    assert.ok((boxes[0]?.right ?? 0) <= (boxes[1]?.left ?? 0), 'a ends before b begins');
    assert.ok(button('c').classList.contains('crowded'), 'c does not fit and leaves the pointer to what is below');
    assert.equal(getComputedStyle(button('c')).pointerEvents, 'none');
  });

  it('keeps a button and its focus while the node moves', () => {
    const kept = button('n2');
    kept.focus();
    figure.shell.nodes?.update([place('n1', 50, 80), place('n2', 300, 200), place('n9', 90, 300)]);
    assert.ok(button('n2') === kept, 'same element');
    assert.equal(focused(), 'n2');
  });

  it('moves focus to the first node when the focused one is removed', () => {
    button('n2').focus();
    figure.shell.nodes?.update([place('n1', 50, 80)]);
    assert.equal(focused(), 'n1');
  });

  it('selects a record in front of a node with the pointer, and the node with a key', () => {
    figure.shell.nodes?.update([place('n1', 100, 100)]);
    view.pick = (x, y) => ({ kind: 'entry', id: `${Math.round(x)}:${Math.round(y)}` });
    const { left, top } = button('n1').getBoundingClientRect();
    const at = { clientX: left + 25, clientY: top + 45 };
    for (const detail of [1, 0])
      button('n1').dispatchEvent(new PointerEvent('click', { ...at, detail, bubbles: true }));
    assert.deepEqual(view.asked, ['select entry 100:120', 'select node n1']);
  });

  it('deselects on a click on the empty stage', () => {
    view.selection = { kind: 'node', id: 'n1' };
    figure.find('.nodes').click();
    assert.deepEqual(view.asked, ['deselect']);
  });
});
