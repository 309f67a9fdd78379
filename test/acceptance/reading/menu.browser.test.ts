/** The ⋯ menu of real diagrams: what it opens on, when it closes, and its main settings. */
import { sendKeys } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { violations } from '../../axe.ts';
import { pick, unfold } from '../../base/menu.ts';
import { conceptOf } from '../../golden.ts';
import { wordsOf } from '../../visible-text.ts';
import { clear, elements, figureIn, frames, inside, put, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const seen = <Found extends HTMLElement>(figure: Figure, selector: string): Found[] =>
  [...inside(figure).querySelectorAll<Found>(selector)].filter((each) =>
    each.checkVisibility({ visibilityProperty: true }),
  );
const nameOf = (control: Element): string => control.getAttribute('aria-label') ?? wordsOf(control);
const buttonsOf = (figure: Figure): string[] => seen(figure, '.more button').map(nameOf);
const isOpen = (figure: Figure): boolean => seen(figure, '.more').length > 0;

async function press(figure: Figure, name: string): Promise<void> {
  const button = seen(figure, 'button').find((each) => nameOf(each) === name);
  assert.ok(button, name);
  button.focus();
  button.click();
  await frames();
}

async function opened(tag: string, attributes = '', width = 720): Promise<Figure> {
  const figure = await show(`<${tag} paused view="2d" ${attributes}></${tag}>`, width);
  await press(figure, 'More actions');
  return figure;
}

function actionsOf(figure: Figure): unknown[] {
  const done: unknown[] = [];
  figure.addEventListener('ds-act', ({ detail }) =>
    done.push(detail.target ? `${detail.action} ${detail.target}` : detail.args),
  );
  return done;
}

describe('the menu', () => {
  afterEach(clear);

  for (const { tag } of elements)
    it(`of <${tag}> opens on about a dozen controls that fit, and repeats none`, async () => {
      const figure = await opened(tag);
      const controls = seen(figure, '.more :is(button:not(.close, .switch *), .switch, select, [type=range], summary)');
      const { subjects } = await conceptOf(tag.slice(3));
      assert.equal(nameOf(controls[0]!), subjects ? 'Start a healthy system' : 'Restart the run');
      assert.ok(controls.length <= 14, controls.map(nameOf).join());
      const names = seen(figure, ':is(.more, .controls) button:not(.switch *)').map(nameOf);
      assert.deepEqual(names, [...new Set(names)]);

      await unfold(inside(figure));
      await frames();
      for (const each of seen(figure, '.more, .more button'))
        assert.ok(each.scrollWidth <= each.clientWidth + 1, `${nameOf(each)} spills`);
      assert.ok(!/parameter\.|NaN|undefined/.test(seen(figure, '.more')[0]!.textContent));
    });

  for (const [tag, attributes] of [
    ['ds-raft-cluster', ''],
    ['ds-cap-theorem', ''],
    ['ds-hash-ring', 'readonly'],
    ['ds-hash-ring', 'style="--ds-compact:1;height:230px"'],
  ] as const)
    it(`has exactly the playback controls that the bar of <${tag} ${attributes}> lacks, at every width`, async () => {
      const figure = await opened(tag, attributes);
      for (const width of [360, 490, 570, 700, 790]) {
        figure.parentElement!.style.width = `${width}px`;
        await frames();
        for (const name of ['Previous event', 'Next event', 'Speed'])
          assert.equal(seen(figure, `[aria-label="${name}"]`).length, 1, `${name} at ${width} px`);
      }
    });

  it('sends the example of an empty field, closes, and returns the focus to its button', async () => {
    const figure = await opened('ds-raft-cluster');
    const done = actionsOf(figure);
    await press(figure, 'Write');
    assert.match(JSON.stringify(done), /"command":"x=1"/);
    assert.ok(!isOpen(figure));
    assert.ok(inside(figure).activeElement?.matches('.more-button'));
  });

  it('stays open, with the values in force, if an action or a setting is rejected', async () => {
    const figure = await opened('ds-hash-ring');
    figure.addEventListener('ds-act', (event) => event.preventDefault());
    const select = seen<HTMLSelectElement>(figure, '.more select')[0]!;
    pick(select, wordsOf(select.options[1]!));
    await press(figure, 'Add server');
    assert.ok(isOpen(figure));
    assert.equal(select.selectedIndex, 0);
  });

  it('offers only what the inspector of a drawn node lacks, and leads to that inspector', async () => {
    const figure = await opened('ds-gossip', 'scenario="default"');
    await unfold(inside(figure));
    await frames();
    assert.deepEqual(
      buttonsOf(figure).filter((name) => /^(Crash|Recover|Thaw|Skew clock)$/.test(name)),
      ['Skew clock'],
    );

    await press(figure, 'Inspect the node');
    assert.ok(inside(figure).activeElement?.matches('.inspector'));
  });

  it('offers the actions that apply to a node that is not drawn', async () => {
    const figure = await opened('ds-message-queue');
    const done = actionsOf(figure);
    await unfold(inside(figure));
    await frames();
    assert.ok(!buttonsOf(figure).includes('Thaw'));
    await press(figure, 'Freeze');
    assert.deepEqual(done, ['freeze p1']);
    assert.ok(!isOpen(figure));
  });

  it('offers the actions of every node while a chart replaces the picture', async () => {
    await import('../../../src/elements/chart/ds-chart.ts');
    const figure = await show(
      '<ds-raft-cluster paused view="2d" hide="picture"><ds-chart></ds-chart></ds-raft-cluster>',
    );
    await press(figure, 'More actions');
    await unfold(inside(figure));
    await until(() => buttonsOf(figure).includes('Crash'), 'the actions');
  });

  it('has Heal in sight only while the network is cut', async () => {
    const figure = await opened('ds-gossip', 'scenario="default"');
    assert.ok(!buttonsOf(figure).includes('Heal'));
    assert.ok(figure.act('cut', 'n1-n2').ok);
    await until(() => buttonsOf(figure).includes('Heal'), 'the button');
  });

  it('has a switch for the camera', async () => {
    const figure = await opened('ds-hash-ring');
    await unfold(inside(figure));
    await until(() => seen(figure, '.more [role=switch]').length > 0, 'the switch');
    for (const checked of ['false', 'true']) {
      await press(figure, 'Camera follows the text');
      assert.equal(seen(figure, '.more [role=switch]')[0]!.getAttribute('aria-checked'), checked);
    }
  });

  for (const theme of ['light', 'dark'])
    it(`has no axe violations with every group open, in the ${theme} theme`, async () => {
      const figure = await opened('ds-raft-cluster', `theme="${theme}"`);
      await unfold(inside(figure));
      assert.deepEqual(await violations(seen(figure, '.more')[0]!), []);
    });
});

describe('a main setting', () => {
  afterEach(clear);

  const sliderOf = (figure: Figure) => seen<HTMLInputElement>(figure, '.more [type=range]')[0]!;
  const valueOf = (figure: Figure) => sliderOf(figure).getAttribute('aria-valuetext');
  async function move(figure: Figure, key: string): Promise<void> {
    sliderOf(figure).focus();
    await sendKeys({ press: key });
    await frames();
  }

  it('moves by keyboard in the open menu, and can return to an author’s unlisted value', async () => {
    const figure = await opened('ds-hash-ring', 'vnodes="7"');
    const done = actionsOf(figure);
    assert.equal(valueOf(figure), '7');
    await move(figure, 'ArrowRight');
    assert.deepEqual(done, [{ name: 'vnodes', value: Number(valueOf(figure)) }]);
    assert.ok(inside(figure).activeElement === sliderOf(figure));
    await move(figure, 'ArrowLeft');
    assert.equal(valueOf(figure), '7');
  });

  it('shows the value in force after a seek and a restart, and is kept by Copy HTML', async () => {
    const figure = await opened('ds-hash-ring');
    await figure.seek(1000);
    await move(figure, 'ArrowRight');
    const moved = valueOf(figure);
    assert.notEqual(moved, '1');
    await figure.seek(500);
    await until(() => valueOf(figure) === '1', 'the earlier value');
    await figure.seek(1500);
    await until(() => valueOf(figure) === moved, 'the later value');

    const copy = figureIn(put((await figure.toHtml()).replace(/<script[^]*?<\/script>/, '')));
    await copy.ready;
    await until(() => copy.currentTime === figure.currentTime, 'the same moment');
    assert.equal(copy.snapshot().hash, figure.snapshot().hash);

    await press(figure, 'Start a healthy system');
    assert.ok(!isOpen(figure));
    await press(figure, 'More actions');
    assert.equal(valueOf(figure), '1');
  });

  it('records only the value on which a dragged thumb rests', async () => {
    const figure = await opened('ds-hash-ring');
    const done = actionsOf(figure);
    const slider = sliderOf(figure);
    for (let moves = 0; moves < 200; moves++) {
      slider.value = String(moves % 4);
      slider.dispatchEvent(new Event('input'));
    }
    await until(() => done.length > 0, 'the change');
    slider.dispatchEvent(new Event('change'));
    assert.deepEqual(done, [{ name: 'vnodes', value: Number(valueOf(figure)) }]);
  });

  it('applies a choice without closing the menu', async () => {
    for (const tag of ['ds-load-balancer', 'ds-replication']) {
      const figure = await opened(tag);
      const select = seen<HTMLSelectElement>(figure, '.more select')[0]!;
      pick(select, wordsOf(select.options[2]!));
      await until(() => select.selectedIndex === 2, 'the new choice');
      assert.ok(select.isConnected);
      clear();
    }
  });

  it('is hidden by readonly', async () => {
    assert.deepEqual(
      seen(await opened('ds-hash-ring', 'readonly'), '.more :is(input, select:not(.speed), .switch)'),
      [],
    );
  });
});
