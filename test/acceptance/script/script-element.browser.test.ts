import { sendKeys } from '@web/test-runner-commands';
import '../../../src/elements/script/ds-script.ts';
import '../../../src/elements/sequence/ds-sequence.ts';
import type { DsScript } from '../../../src/elements/script/ds-script.ts';
import { assert } from '../../assert.ts';
import { violations } from '../../axe.ts';
import { expectConsole } from '../../console.ts';
import { tapOrClick } from '../../driver.ts';
import { until } from '../../until.ts';
import { wordsOf } from '../../visible-text.ts';

const source = `sequenceDiagram
  Ada->>Shop: Order<br>a mug
  alt in stock
    Shop-->>Ada: Shipped
  else sold out
    Shop->>Ada: Sorry
    Shop->>Ada: Refund
  end`;

describe('<ds-script>', () => {
  const box = document.createElement('div');
  box.style.width = '358px';
  afterEach(() => box.remove());

  async function mount(attributes: string, text = source, children = '') {
    box.innerHTML = `<ds-script view="2d" ${attributes}><pre>${text}</pre>${children}<ds-sequence></ds-sequence></ds-script>`;
    document.body.prepend(box);
    const script = box.firstElementChild as DsScript;
    const [root, sequence] = [script.shadowRoot!, script.querySelector('ds-sequence')!];
    await Promise.all([script.ready, sequence.ready]);
    await until(() => root.querySelector('.more-button') !== null, 'controls');
    const options = (): HTMLElement[] => [...root.querySelectorAll<HTMLElement>('.question button')];
    return { script, root, sequence, options };
  }
  const foldOf = (sequence: Element) => sequence.shadowRoot!.querySelector<HTMLElement>('[part=fold]');
  const drawnIn = (sequence: Element): string => sequence.shadowRoot!.querySelector('.plot')!.textContent.trim();
  const centreOf = (element: Element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  };
  const played = (script: DsScript): unknown[] =>
    script.events().flatMap(({ type, data }) => (type === 'script.message' ? [data['text']] : []));

  it('keeps the names of a long sequence in view, under the header of the page', async () => {
    box.innerHTML = `<ds-script id="long" hidden paused><pre>sequenceDiagram${'\nAda->>Shop: Order'.repeat(60)}</pre></ds-script>
      <ds-sequence for="long" style="--ds-top: 30px"></ds-sequence>`;
    document.body.prepend(box);
    const sequence = box.querySelector('ds-sequence')!;
    await sequence.ready;
    const names = sequence.shadowRoot!.querySelector('.names')!;
    const isShown = () => names.contains(sequence.shadowRoot!.elementFromPoint(centreOf(names).x, centreOf(names).y));
    await until(() => names.textContent === 'AdaShop', 'the names');
    scrollTo(0, 900);
    assert.deepEqual([names.getBoundingClientRect().top, isShown()], [30, true]);
    scrollTo(0, 0);
  });

  it('waits at a choice, and plays the branch that a reader taps to its end', async () => {
    const { script, options } = await mount('speed="16"');
    await until(() => !script.playing && options().length > 0, 'the question');
    assert.deepEqual([options().map(wordsOf), script.readouts.step], [['in stock', 'sold out'], 2]);
    await tapOrClick(centreOf(options()[1]!));
    await until(() => !script.playing && script.currentTime === 4999, 'the end');
    assert.deepEqual([played(script), script.duration], [['Order\na mug', 'Sorry', 'Refund'], 4999]);
    assert.equal(await script.restore(script.snapshot()), true);
    script.play();
    await until(() => !script.playing && options().length > 0, 'the question again');
    assert.equal(script.readouts.step, 2);
  });

  it('drops formatting that HTML has parsed, and keeps other tags and values as text', async () => {
    const lines = ['A->>B: <b>Pay</b>\\n<i>now</i>', 'Note over B: html = <b>x</b>', 'B->>A: Bearer <token> sent'];
    const { script } = await mount('paused state', ['sequenceDiagram', ...lines].join('\n'));
    await script.seek(2600);
    assert.deepEqual(played(script), ['Pay\nnow', 'Bearer <token> sent']);
    assert.deepEqual(Reflect.get(script.readouts, 'n2'), { html: '<b>x</b>' });
  });

  it('keeps the parameter of a type on the last line', async () => {
    const { script } = await mount('paused', 'sequenceDiagram\nB->>A: returns List<u> sorted');
    await script.seek(1600);
    assert.deepEqual(played(script), ['returns List<u> sorted']);
  });

  it('gives the question to a reader who plays by keyboard, and speaks each step', async () => {
    const { script, root, options } = await mount('paused speed="16"');
    const status = (): string => wordsOf(root.querySelector('.status')!);
    root.querySelector<HTMLElement>('.play')!.focus();
    await sendKeys({ press: '.' });
    await until(() => status() === 'Ada to Shop: Order a mug', 'the first step');
    await sendKeys({ press: 'Enter' });
    await until(() => root.activeElement === options()[0], 'focus on the first branch');
    await until(() => /in stock; sold out/.test(status()), 'the options');
    assert.deepEqual(await violations(script), []);
    await sendKeys({ press: 'Tab' });
    await sendKeys({ press: 'Enter' });
    await until(() => script.currentTime === 4999, 'the end of the second branch');
    assert.equal(root.activeElement, root.querySelector('.play'));
  });

  it('asks above the picture, with every branch in view, and moves nothing', async () => {
    const labels = ['the signature of the request is valid and has not expired yet', '422 validation_failed', 'no'];
    const text = `sequenceDiagram\nactor A\nactor C\nA->>B: hi\nC->>D: hi\nalt ${labels.join('\nelse ')}\nend`;
    for (const attributes of ['', 'style="--ds-compact: 1; height: 304px"']) {
      const { script, root, options } = await mount(`paused time="2s" ${attributes}`, text);
      const names = (): DOMRect[] =>
        [...root.querySelectorAll('.type > *')]
          .filter(({ textContent }) => /^[A-D]$/.test(textContent))
          .map((name) => name.getBoundingClientRect());
      await until(() => names().length === 4, 'the names');
      const before = script.offsetHeight;
      script.step();
      await until(() => options().length === 3, 'the question');
      const question = root.querySelector('.question')!;
      const { top, bottom } = question.getBoundingClientRect();
      assert.ok(top >= root.querySelector('.stage')!.getBoundingClientRect().top);
      assert.ok(
        [...names(), ...[...root.querySelectorAll('.node')].map((node) => node.getBoundingClientRect())].every(
          (each) => each.top >= bottom,
        ),
        attributes,
      );
      assert.deepEqual([script.offsetHeight, question.scrollHeight], [before, question.clientHeight]);
    }
  });

  it('tells the author about styling that has no effect, and shows readers nothing', async () => {
    expectConsole('warn', /Line 1 .*configures Mermaid/);
    const { root } = await mount('paused', `%%{init: {"theme": "forest"}}%%\n${source}`);
    assert.equal(wordsOf(root.querySelector('.error') ?? document.createElement('p')), '');
  });

  it('does not wait where the author has picked, or the reader cannot', async () => {
    for (const [attributes, children, last] of [
      ['', '<ds-at time="0" do="choose else"></ds-at>', 'Refund'],
      ['readonly', '', 'Shipped'],
    ] as const) {
      const { script } = await mount(`speed="16" ${attributes}`, source, children);
      await until(() => script.currentTime === script.duration, 'the end');
      assert.equal(played(script).at(-1), last);
    }
  });

  it('says that it is a script, and shows steps in place of times', async () => {
    const { script, root } = await mount('paused time="1s"');
    assert.match(wordsOf(root.querySelector('.line')!), /Step\s*1 of 3\s*Script\s*not a simulation/);
    assert.equal(root.querySelector('.scrubber input')!.getAttribute('aria-valuetext'), '1 of 3');
    assert.equal(script.act('crash', 'Shop').ok, false);
  });

  it('goes to the row that a reader taps in its sequence, and follows a new text', async () => {
    const { script, sequence } = await mount('paused');
    foldOf(sequence)!.click();
    const row = (text: string) =>
      [...sequence.shadowRoot!.querySelectorAll('text')].find((each) => each.textContent === text);
    await until(() => row('Shipped') !== undefined, 'the sequence');
    sequence.scrollIntoView();
    await tapOrClick(centreOf(row('Shipped')!));
    await until(() => script.readouts.step === 3, 'the step');
    script.source = 'sequenceDiagram\nA->>B: Hello';
    await until(() => row('Hello') !== undefined && row('Shipped') === undefined, 'the new text');
  });

  it('folds its sequence on a phone, behind a button for the pointer and the keys', async () => {
    const { script, sequence } = await mount('paused');
    const fold = foldOf(sequence)!;
    assert.deepEqual([fold.ariaExpanded, fold.offsetHeight, drawnIn(sequence)], ['false', 44, '']);
    fold.scrollIntoView();
    await tapOrClick(centreOf(fold));
    await until(() => fold.ariaExpanded === 'true' && drawnIn(sequence) !== '', 'the sequence');
    // Chromium ends a tap's active state up to 150 ms after the click. If Space is down then, its release does not click.
    await until(() => !fold.matches(':active'), 'the end of the tap');
    fold.focus();
    await sendKeys({ press: ' ' });
    await until(() => drawnIn(sequence) === '', 'the folded sequence');
    assert.equal(script.playing, false);
    script.style.width = '461px';
    await until(() => !foldOf(sequence) && drawnIn(sequence) !== '', 'the sequence of a wider diagram');
    script.style.width = '460px';
    await until(() => drawnIn(sequence) === '', 'the sequence to fold again');
  });

  it('folds a sequence in a wide diagram only while it has the attribute folded', async () => {
    const { script, sequence } = await mount('paused style="width: 720px"');
    await until(() => !foldOf(sequence) && drawnIn(sequence) !== '', 'the open sequence');
    const openHeight = script.offsetHeight;
    sequence.setAttribute('folded', '');
    await until(() => drawnIn(sequence) === '' && script.offsetHeight < openHeight, 'the folded sequence');
    foldOf(sequence)!.click();
    await until(() => drawnIn(sequence) !== '', 'the sequence that the reader opens');
    script.setAttribute('hide', 'picture');
    await until(() => !foldOf(sequence), 'a sequence that alone shows the order');
  });

  it('does not fold a sequence that alone shows the order', async () => {
    const crowd = Array.from({ length: 23 }, (_, at) => `\nP${at}->>P${at + 1}: hi`).join('');
    for (const [attributes, text] of [
      ['paused hide="picture"', source],
      ['paused', `sequenceDiagram${crowd}`],
    ] as const) {
      const { sequence } = await mount(attributes, text);
      await until(() => !foldOf(sequence) && drawnIn(sequence) !== '', 'the sequence');
    }
  });

  it('prints every branch of a folded sequence, and shows one at a steady height on screen', async () => {
    const text = 'sequenceDiagram\nalt a\nA->>B: One\nelse b\nA->>B: Two\nB->>A: Three\nend';
    const { root, sequence } = await mount('paused auto-pace', text);
    const messages = () =>
      drawnIn(sequence)
        .match(/One|Two/g)
        ?.join();
    dispatchEvent(new Event('beforeprint'));
    const printed = [messages(), foldOf(sequence)];
    dispatchEvent(new Event('afterprint'));
    assert.deepEqual(printed, ['One,Two', null]);
    await until(() => !!foldOf(sequence) && !!root.querySelector('[role=switch]'), 'the buttons');
    foldOf(sequence)!.click();
    await until(() => messages() === 'One', 'the first branch');
    const height = sequence.offsetHeight;
    root.querySelector<HTMLElement>('[role=switch]')!.click();
    await until(() => messages() === 'Two', 'the second branch');
    assert.equal(sequence.offsetHeight, height);
  });

  it('has its sequence after the controls, and opens its menu between the two', async () => {
    const { root, sequence } = await mount('paused style="height: 800px"');
    const [controls, slot] = [root.querySelector('.controls')!, sequence.assignedSlot!];
    assert.ok(controls.compareDocumentPosition(slot) & Node.DOCUMENT_POSITION_FOLLOWING);
    assert.ok(sequence.getBoundingClientRect().top >= controls.getBoundingClientRect().bottom);
    root.querySelector<HTMLElement>('.more-button')!.click();
    await until(() => root.querySelector('.sheet') !== null, 'the menu');
    const menu = root.querySelector('.sheet')!.getBoundingClientRect();
    assert.ok(menu.top >= controls.getBoundingClientRect().bottom - 1);
    assert.ok(menu.bottom <= sequence.getBoundingClientRect().top);
  });

  it('shares a fixed height between its picture and its sequence, and prints every row', async () => {
    const { script, sequence } = await mount(
      'paused style="height: 460px"',
      `sequenceDiagram${'\nA->>B: hi'.repeat(12)}`,
    );
    foldOf(sequence)!.click();
    const rows = (): number =>
      [...sequence.shadowRoot!.querySelectorAll('text')].filter((each) => each.textContent === 'hi').length;
    await until(() => rows() > 1 && sequence.offsetHeight < 250, 'a lower sequence');
    assert.ok(sequence.getBoundingClientRect().bottom <= script.getBoundingClientRect().bottom);
    dispatchEvent(new Event('beforeprint'));
    const printed = rows();
    dispatchEvent(new Event('afterprint'));
    assert.equal(printed, 12);
  });

  it('keeps text that HTML takes for a tag', async () => {
    const { script } = await mount(
      'paused time="2s"',
      '<code>sequenceDiagram\nA->>B: Bearer <my token>\nB->>A: <code></code></code>',
    );
    assert.deepEqual(played(script).slice(0, 1), ['Bearer <my token>']);
    assert.equal(script.summary(), 'B to A: <code>');
  });

  it('shows a mistake with its line, and plays the rest', async () => {
    expectConsole('warn', /Line 9/);
    const { script, root } = await mount('paused', `${source}\nAda => Shop`);
    await until(
      () => /Line 9 .*"Ada => Shop" is skipped/.test(wordsOf(root.querySelector('.error') ?? box)),
      'the message',
    );
    assert.equal(script.readouts.steps, 3);
  });
});
