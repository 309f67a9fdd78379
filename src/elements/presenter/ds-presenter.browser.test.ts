/** Tests presenter mode on the toy diagram, advancing frames manually. */
import { assert } from '../../../test/assert.ts';
import { violations } from '../../../test/axe.ts';
import { expectConsole } from '../../../test/console.ts';
import { define } from '../base/page/define.ts';
import { Page } from '../base/page/page.ts';
import { forgetWarnings } from '../base/checks/problems.ts';
import { HandFrames } from '../../../test/base/frames.ts';
import { DsToy } from '../../../test/base/toy.ts';
import type { DsPresenter, PresentDetail } from './ds-presenter.ts';
import './ds-presenter.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), frames);

class DsTalked extends DsToy {
  static override page(): Page {
    return page;
  }
}
define('ds-talked', DsTalked);

const boxes: HTMLElement[] = [];
const still = 'view="2d" paused style="height: 260px; width: 400px"';
const notes = '<ds-note time="0s" until="400ms">All blink.</ds-note><ds-note time="1s">One goes dark.</ds-note>';

async function settled(): Promise<void> {
  for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
}

interface Fixture {
  readonly presenter: DsPresenter;
  readonly figure: (id: string) => DsTalked;
  readonly box: HTMLElement;
  readonly told: PresentDetail[];
  readonly inside: <Found extends HTMLElement>(selector: string) => Found;
}

async function show(markup: string): Promise<Fixture> {
  const box = document.createElement('div');
  box.innerHTML = markup;
  document.body.append(box);
  boxes.push(box);
  for (const figure of box.querySelectorAll<DsTalked>('ds-talked')) await figure.ready;
  const presenter = box.querySelector('ds-presenter')!;
  await presenter.updateComplete;
  const told: PresentDetail[] = [];
  presenter.addEventListener('ds-present', (event) => told.push((event as CustomEvent<PresentDetail>).detail));
  return {
    presenter,
    box,
    told,
    figure: (id) => box.querySelector<DsTalked>(`#${id}`)!,
    inside: (selector) => presenter.shadowRoot!.querySelector(selector)!,
  };
}

/** Dispatches a keydown, and returns whether its default action was prevented. */
function press(key: string, on: EventTarget = document.body, more: KeyboardEventInit = {}): boolean {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, composed: true, cancelable: true, ...more });
  on.dispatchEvent(event);
  return event.defaultPrevented;
}

const sizeOfType = (): number => parseFloat(getComputedStyle(document.documentElement).fontSize);

describe('ds-presenter', () => {
  afterEach(() => {
    for (const box of boxes.splice(0)) box.remove();
    forgetWarnings();
    scrollTo(0, 0);
  });

  it('enlarges text, steps through notes with presentation remote keys, and exits on Escape', async () => {
    const { presenter, figure, told, inside } = await show(
      `<ds-presenter></ds-presenter><ds-talked id="a" ${still}>${notes}</ds-talked><ds-talked id="b" ${still}><ds-note time="700ms">Another.</ds-note></ds-talked>`,
    );
    const before = sizeOfType();
    assert.equal(press('PageDown'), false, 'not presenting: the key is the page’s');
    inside('button').click();
    await settled();
    assert.equal(presenter.presenting, true);
    assert.ok(sizeOfType() > before * 1.2);
    assert.ok(inside('.bar').matches(':popover-open'));
    assert.deepEqual([inside('.note').textContent, inside('.at').textContent], ['All blink.', '1 of 3']);
    assert.equal(press('PageDown'), true);
    assert.equal(figure('a').currentTime, 1000);
    assert.equal(press(' '), true);
    assert.equal(figure('b').currentTime, 700);
    assert.equal(figure('a').paused, true, 'the one that was shown stands');
    assert.equal(press('PageUp'), true);
    assert.equal(press(' ', document.body, { shiftKey: true }), true);
    assert.equal(figure('a').currentTime, 0);
    assert.deepEqual(
      told.map(({ at, count, diagram, time }) => `${at}/${count} ${diagram} ${time ?? ''}`),
      ['1/3 a 0', '2/3 a 1000', '3/3 b 700', '2/3 a 1000', '1/3 a 0'],
    );
    assert.equal(press('Escape'), true);
    await settled();
    assert.equal(presenter.presenting, false);
    assert.equal(sizeOfType(), before);
    assert.equal(inside('.bar').matches(':popover-open'), false);
    assert.equal(press('PageDown'), false);
    assert.equal(told.at(-1)?.presenting, false);
  });

  it('enlarges text inside diagrams, and restores it on exit', async () => {
    const { presenter, figure } = await show(
      `<ds-presenter></ds-presenter><ds-talked id="a" ${still}>${notes}</ds-talked>`,
    );
    // Measures a probe element of known size, because the toy's own labels scale to fill their nodes.
    const words = (): number => {
      const piece = figure('a').shadowRoot!.querySelector('.type')!.appendChild(document.createElement('span'));
      piece.style.font = '13px sans-serif';
      piece.textContent = 'S1';
      const { height } = piece.getBoundingClientRect();
      piece.remove();
      return height;
    };
    const until = async (done: () => boolean): Promise<void> => {
      for (let i = 0; i < 60 && !done(); i++) {
        frames.pass(1, 20);
        await new Promise(requestAnimationFrame);
      }
    };
    const before = words();
    presenter.start();
    await until(() => words() > before * 1.2);
    assert.ok(words() > before * 1.2);
    presenter.stop();
    await until(() => words() < before * 1.05);
    assert.ok(words() < before * 1.05);
  });

  it('plays a diagram to the end of its note and pauses, but keeps playing for a note without an end', async () => {
    const { presenter, figure } = await show(
      `<ds-presenter></ds-presenter><ds-talked id="a" ${still}>${notes}</ds-talked>`,
    );
    presenter.start();
    assert.equal(figure('a').playing, true);
    for (let i = 0; i < 80 && figure('a').playing; i++) {
      frames.pass(1, 20);
      await new Promise(requestAnimationFrame);
    }
    assert.equal(figure('a').playing, false);
    assert.equal(figure('a').currentTime, 399.999);
    presenter.next();
    assert.equal(figure('a').playing, true, 'the last note has no end');
  });

  it('does not capture keys in fields, on buttons, with modifiers or at either end of the talk', async () => {
    const { presenter, box, inside } = await show(
      `<ds-presenter></ds-presenter><input><button>Own</button><ds-talked id="a" ${still}>${notes}</ds-talked>`,
    );
    presenter.start();
    await settled();
    const field = box.querySelector('input')!;
    const button = box.querySelector('button')!;
    for (const key of ['PageDown', ' ', 'PageUp', 'a']) assert.equal(press(key, field), false, `${key} in a field`);
    assert.equal(press(' ', button), false);
    assert.equal(press('Tab'), false);
    assert.equal(press('PageDown', document.body, { ctrlKey: true }), false);
    assert.equal(press('PageUp'), false, 'before the first note');
    assert.equal(press('PageDown', button), true);
    assert.equal(press('PageDown'), false, 'after the last note');
    inside('.leave').click();
    assert.equal(presenter.presenting, false);
    presenter.start();
    presenter.remove();
    assert.equal(press('PageDown'), false, 'gone with the element');
    assert.equal(presenter.presenting, false);
  });

  it('moves focus to Next on start, and back to the start button on exit', async () => {
    const { presenter, inside } = await show(
      `<ds-presenter></ds-presenter><ds-talked id="a" ${still}>${notes}</ds-talked>`,
    );
    inside('.begin-button').focus();
    inside('.begin-button').click();
    await settled();
    assert.equal(presenter.shadowRoot?.activeElement, inside('.next'));
    presenter.shadowRoot?.activeElement?.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, composed: true, cancelable: true }),
    );
    await settled();
    assert.equal(presenter.shadowRoot?.activeElement, inside('.begin-button'));
  });

  it('presents synced diagrams as one, and only those listed in `for`', async () => {
    const { presenter, figure, told } =
      await show(`<ds-presenter for="b c"></ds-presenter><ds-talked id="a" ${still}>${notes}</ds-talked>
      <ds-talked id="b" ${still}>${notes}</ds-talked><ds-talked id="c" sync="b" ${still}><ds-note time="500ms">Its own.</ds-note></ds-talked>`);
    presenter.start();
    presenter.next();
    assert.deepEqual(
      told.map(({ diagram, time, text }) => `${diagram} ${time ?? ''} ${text}`),
      ['b 0 All blink.', 'b 500 Its own.'],
    );
    assert.deepEqual(
      ['a', 'b', 'c'].map((id) => figure(id).currentTime),
      [0, 500, 500],
    );
  });

  it('reports an unknown id and a lack of notes, without starting', async () => {
    expectConsole('warn', /there is no diagram with notes to present/);
    expectConsole('warn', /no element has the id "ghost"/);
    const { presenter, inside } = await show('<ds-presenter for="ghost"></ds-presenter>');
    inside('button').click();
    await settled();
    assert.equal(presenter.presenting, false);
    assert.equal(inside('.error').hidden, false);
    assert.match(inside('.error').textContent, /no element has the id "ghost".*there is no diagram with notes/s);
  });

  it('has no axe violations in either theme', async () => {
    for (const theme of ['light', 'dark']) {
      const { presenter, box } = await show(
        `<ds-presenter theme="${theme}"></ds-presenter><ds-talked id="a" ${still}>${notes}</ds-talked>`,
      );
      assert.deepEqual(await violations(presenter), []);
      presenter.start();
      await settled();
      assert.deepEqual(await violations(presenter), []);
      presenter.stop();
      box.remove();
    }
  });
});
