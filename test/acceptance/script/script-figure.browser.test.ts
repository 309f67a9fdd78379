import { sendKeys } from '@web/test-runner-commands';
import '../../../src/elements/script/ds-script.ts';
import '../../../src/elements/value/ds-value.ts';
import type { DsScript } from '../../../src/elements/script/ds-script.ts';
import { assert } from '../../assert.ts';
import { expectConsole } from '../../console.ts';
import { emulateMedia } from '../../driver.ts';
import { until } from '../../until.ts';
import { wordsOf } from '../../visible-text.ts';

const source = `sequenceDiagram
  Note over Shop: mugs = 1
  Ada->>Shop: Order
  Note over Shop: mugs = 0
  alt No check
    Ben->>Shop: Order too
    Note over Shop: mugs = -1 (wrong)
  else Check the stock
    Ben->>Shop: Order too
    Shop-->>Ben: Sold out
  end`;

describe('<ds-script> with state, and as a figure', () => {
  const box = document.createElement('div');
  box.style.width = '600px';
  afterEach(async () => {
    box.remove();
    await emulateMedia({ reducedMotion: 'no-preference' });
  });

  async function mount(attributes: string, text = source, children = '') {
    box.innerHTML = `<ds-script id="s" view="2d" state ${attributes}><pre>${text}</pre>${children}</ds-script>
      <ds-value for="s" name="shop.Mugs"></ds-value>`;
    document.body.prepend(box);
    const script = box.firstElementChild as DsScript;
    const root = script.shadowRoot!;
    await script.ready;
    await until(() => root.querySelector('.more-button') !== null, 'controls');
    const find = (selector: string) => root.querySelector<HTMLElement>(selector);
    const restsAt = (ms: number) => until(() => !script.playing && script.currentTime === ms, `a rest at ${ms}`);
    return { script, find, restsAt, value: box.querySelector('ds-value')! };
  }

  it('plays past its alt to the ending, and replays on the other branch from its switch', async () => {
    const { script, find, restsAt, value } = await mount('auto-pace speed="16"');
    await restsAt(3999);
    await until(() => value.said === '-1', 'the value');
    assert.equal(wordsOf(find('[role=switch]')!), 'Check the stock');
    find('[role=switch]')!.click();
    await restsAt(4999);
    assert.deepEqual([script.readouts['n1'], find('[role=switch]')!.ariaChecked], [{ mugs: '0' }, 'true']);

    const [saved, html] = [script.snapshot(), await script.toHtml()];
    assert.match(html, /<ds-script(?=[^>]* state\b)(?=[^>]* auto-pace)(?![^>]*until)[^]*choose/);
    find('.play')!.click();
    await until(() => script.currentTime < 4999, 'the replay');
    await restsAt(4999);
    const other = await mount('auto-pace paused');
    assert.equal(await other.script.restore(saved), true);
    await until(() => other.find('[role=switch]')?.ariaChecked === 'true', 'the saved position');
  });

  it('still asks at other choices, and then keeps its captions, pace and ending', async () => {
    const note = '<ds-note time="4s" when="Shop.mugs=0">Ben is too late.</ds-note>';
    const text = `${source}\nopt Thanks\nAda->>Shop: Thanks\nend`;
    const { script, find, restsAt } = await mount('auto-pace speed="16"', text, note);
    for (const [step, button] of [
      [2, 'last-of-type'],
      [5, 'first-of-type'],
    ] as const) {
      await until(() => !script.playing && script.readouts.step === step && !!find('[part=question]'), 'a question');
      find(`[part=question] button:${button}`)!.click();
    }
    await restsAt(6999);
    assert.deepEqual(
      [wordsOf(find('.told')!), find('[role=switch]'), find('.replay')],
      ['Ben is too late.', null, null],
    );
    const { run } = script.engine.session;
    assert.deepEqual([Math.round(run.paceAt(4000)), run.paceAt(4600) < 400], [688, true]);
  });

  it('steps to where each message has arrived, and speaks its changes', async () => {
    const { script, find } = await mount('paused');
    assert.deepEqual(
      [1, 1, 1, 1, -1, -1, -1].map((n) => script.step(n)),
      [1600, 2000, 3999, 3999, 2000, 1600, 0],
    );
    find('.play')!.focus();
    await script.seek(1100);
    await until(() => wordsOf(find('.status')!) === 'Ada to Shop: Order', 'the message');
    await sendKeys({ press: '.' });
    await until(() => wordsOf(find('.status')!) === 'Shop: mugs = 0, was 1.', 'its change');
    assert.equal(script.currentTime, 1600);
  });

  const parallel = source.replace(/Ada->>[^]*?= 0/, 'par\n$&\nand\nAda->>Bank: Pay\nNote over Bank: paid = 5\nend');

  for (const reducedMotion of ['no-preference', 'reduce'] as const)
    it(`speaks every message and change of one stop, with the motion setting ${reducedMotion}`, async () => {
      await emulateMedia({ reducedMotion });
      const { script, find, restsAt } = await mount('auto-pace paused', parallel);
      await script.seek(0);
      find('.play')!.focus();
      await sendKeys({ press: '.' });
      await restsAt(2600);
      await until(() => /Order.*mugs = 0, was 1.*Pay.*paid = 5/.test(wordsOf(find('.status')!)), 'both messages');
      await sendKeys({ press: '.' });
      await restsAt(4999);
    });

  const captioned =
    'sequenceDiagram\nAda->>Shop: Set\nNote over Shop: mugs = 1\nNote over Shop: Stored\nShop->>Ada: Done';

  for (const reducedMotion of ['no-preference', 'reduce'] as const)
    it(`takes a reader to a caption with its message, and a page to each, with the motion setting ${reducedMotion}`, async () => {
      await emulateMedia({ reducedMotion });
      const { script, find, restsAt } = await mount('auto-pace paused', captioned);
      await script.seek(0);
      find('.play')!.focus();
      await sendKeys({ press: '.' });
      await restsAt(2600);
      await until(() => /Set.*mugs = 1.*Stored/.test(wordsOf(find('.status')!)), 'the message and the caption');
      await sendKeys({ press: ',' });
      await restsAt(0);

      assert.deepEqual(
        [1, 1, 1, -1, -1, -1, 2].map((n) => script.step(n)),
        [1600, 2600, 3999, 2600, 1600, 0, 2600],
      );
      script.engine.session.actions.obey([{ action: 'step', target: '-1' }], 'user');
      await restsAt(1600);
    });

  it('goes from an answer to the stop of a message and its caption', async () => {
    const text = `${captioned.replace('\n', '\nopt Write\n')}\nend`;
    const { find, restsAt } = await mount('auto-pace paused time="1s"', text);
    await until(() => find('[part=question] button') !== null, 'the question');
    find('[part=question] button')!.click();
    await restsAt(3600);
  });

  it('stops for a caption that shows only at the chosen case', async () => {
    const note = '<ds-note time="3s" until="4s">Ben comes.</ds-note>';
    const { script } = await mount('auto-pace paused', parallel, note);
    await until(() => script.engine.session.figure.beats.length > 0, 'the captions');
    await script.seek(0);
    assert.deepEqual([script.step(), script.step(), script.step()], [2600, 3000, 4999]);
  });

  it('opens on its ending without motion, and goes to the other one at once', async () => {
    await emulateMedia({ reducedMotion: 'reduce' });
    await (await mount('')).restsAt(3999);
    const { find, restsAt } = await mount('auto-pace');
    await restsAt(3999);
    await until(() => find('[role=switch]') !== null, 'the switch');
    find('[role=switch]')!.click();
    await restsAt(4999);
  });

  it('prints its ending while it waits at a choice, and goes on after the answer', async () => {
    const { script, find, restsAt } = await mount('speed="16"');
    await until(() => !script.playing && find('div.question') !== null, 'the question');
    const askedMs = script.currentTime;
    for (const attempt of ['first', 'second']) {
      dispatchEvent(new Event('beforeprint'));
      const printedMs = script.currentTime;
      await script.updateComplete;
      dispatchEvent(new Event('afterprint'));
      await script.updateComplete;
      assert.deepEqual([printedMs, script.currentTime], [3999, askedMs], attempt);
    }
    find('div.question button:last-of-type')!.click();
    await restsAt(4999);
  });

  it('notes on the console that auto-pace belongs on the tag', async () => {
    expectConsole('warn', /Line 2 .*auto-pace has no effect/);
    const reported = new Promise((resolve) => box.addEventListener('ds-error', resolve, { once: true, capture: true }));
    await mount('paused', source.replace('\n', '\n%% ds state auto-pace\n'));
    await reported;
  });

  it('keeps a switch label of several lines clear of its border', async () => {
    const { script, find } = await mount(
      'auto-pace paused',
      source.replace('Check the stock', 'Add a thorough readiness probe'),
    );
    script.style.width = '328px';
    await until(() => find('[role=switch]') !== null, 'the switch');
    const words = document.createRange();
    words.selectNodeContents(find('[role=switch]')!);
    assert.ok(words.getClientRects().length > 3);
    assert.ok(words.getBoundingClientRect().top - find('[role=switch]')!.getBoundingClientRect().top >= 3);
  });

  it('prints its ending', async () => {
    const { script } = await mount('paused');
    dispatchEvent(new Event('beforeprint'));
    const printedMs = script.currentTime;
    dispatchEvent(new Event('afterprint'));
    assert.equal(printedMs, 3999);
  });
});
