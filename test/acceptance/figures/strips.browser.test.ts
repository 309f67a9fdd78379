/** The chart or sequence diagram that a built-in figure has in its source, on the figure's tag. */
import { setViewport } from '@web/test-runner-commands';
import '../../../src/elements/checkout/ds-checkout.ts';
import '../../../src/elements/load-balancer/ds-load-balancer.ts';
import '../../../src/elements/script/ds-script.ts';
import '../../../src/elements/two-phase-commit/ds-two-phase-commit.ts';
import '../../../src/elements/abd/ds-abd.ts';
import '../../../src/elements/raft-cluster/ds-raft-cluster.ts';
import '../../../src/elements/system/ds-system.ts';
import type { DsSequence } from '../../../src/elements/sequence/ds-sequence.ts';
import type { DsTwoPhaseCommit } from '../../../src/elements/two-phase-commit/ds-two-phase-commit.ts';
import { distantAttribute } from '../../../src/loader/requests.ts';
import { Reserve } from '../../../src/loader/reserve.ts';
import { scriptTexts } from '../../../src/story/catalogue/script-texts.ts';
import { assert } from '../../assert.ts';
import { expectConsole } from '../../console.ts';
import { pairs } from '../../sample.ts';
import { clear, frames, put, until } from '../support.ts';

const tag = (attributes = '', children = '') =>
  `<ds-two-phase-commit scenario="atomic-commit" view="2d" paused time="540ms" ${attributes}>${children}</ds-two-phase-commit>`;
const stripOf = (figure: Element) => figure.shadowRoot?.querySelector<DsSequence>('ds-sequence,ds-chart') ?? null;
const wordsOf = (figure: Element): string => stripOf(figure)?.shadowRoot?.querySelector('svg')?.textContent ?? '';

async function show(markup: string): Promise<DsTwoPhaseCommit> {
  const figure = put(markup, 358).firstElementChild as DsTwoPhaseCommit;
  await figure.ready;
  await frames(3);
  return figure;
}

describe('the strip of a two-phase-commit figure', () => {
  afterEach(clear);

  it('is not downloaded if the author hides it', async () => {
    const figure = await show(tag('hide="strip"'));
    assert.deepEqual([stripOf(figure), typeof customElements.get('ds-sequence')], [null, 'undefined']);
  });

  it('follows the switch, and adds no child to the page', async () => {
    const figure = await show(tag());
    await until(() => wordsOf(figure).includes('prepare'), 'the sequence');
    assert.ok(!wordsOf(figure).includes('abort'));
    await until(() => figure.shadowRoot!.querySelector('[role=switch]') !== null, 'the switch');
    figure.shadowRoot!.querySelector<HTMLElement>('[role=switch]')!.click();
    await until(() => figure.shadowRoot!.querySelector('[aria-checked=true]') !== null, 'the other position');
    await figure.seek(540);
    await until(() => wordsOf(figure).includes('abort'), 'the other outcome');
    assert.equal(figure.childElementCount, 0);
  });

  it('is drawn after the picture, in the space that it had while empty', async () => {
    const figure = put(tag(), 358).firstElementChild as DsTwoPhaseCommit;
    await figure.ready;
    assert.deepEqual([wordsOf(figure), stripOf(figure)!.offsetHeight], ['', 176]);
    await until(() => wordsOf(figure).includes('prepare'), 'the sequence');
    assert.equal(stripOf(figure)!.offsetHeight, 176);
  });

  it('has the language and the names of the figure', async () => {
    const figure = await show(tag('lang="de" names="p1=Kasse"'));
    await until(() => /Kasse.*Koordinator/.test(wordsOf(figure)), 'the names');
  });

  it('gives way to the author’s own', async () => {
    assert.equal(stripOf(await show(tag('', '<ds-chart></ds-chart>'))), null);
  });

  it('gives way to the picture while the page sets a low height', async () => {
    const figure = await show(tag('style="height: 400px"'));
    await until(() => stripOf(figure)!.offsetHeight === 0, 'its removal');
    figure.style.height = '';
    await until(() => stripOf(figure)!.offsetHeight > 0, 'its return');
  });

  it('takes the place of a hidden picture', async () => {
    const figure = await show(tag('hide="picture"'));
    await until(() => wordsOf(figure).includes('prepare'), 'the sequence');
    assert.ok(stripOf(figure)!.closest('.stage'));
  });

  it('is left out, with only a note in the console, while an edit defeats it', async () => {
    expectConsole('warn', /there is no node "n3"/);
    const figure = await show(
      `<ds-raft-cluster scenario="deposed-leader" view="2d" paused nodes="2"></ds-raft-cluster>`,
    );
    await until(() => stripOf(figure) === null, 'its removal');
    assert.ok(!(await figure.toHtml({ source: true })).includes('<ds-sequence'));
    figure.removeAttribute('nodes');
    await until(() => wordsOf(figure).includes('Server 3'), 'its return');
  });

  it('has the scrubber part, whether it is built in or the author’s own', async () => {
    for (const [owner, child] of [
      ['ds-two-phase-commit', ''],
      ['ds-sequence', '<ds-sequence></ds-sequence>'],
    ]) {
      const figure = await show(`${tag('', child)}<style>${owner}::part(scrubber) { cursor: grab }</style>`);
      const strip = stripOf(figure) ?? figure.firstElementChild!;
      const area = () => strip.shadowRoot?.querySelector('.scrubber:not([hidden])');
      await until(() => Boolean(area()), 'the time axis');
      area()!.scrollIntoView();
      const { x, y, width, height } = area()!.getBoundingClientRect();
      assert.equal(getComputedStyle(strip.shadowRoot!.elementFromPoint(x + width / 2, y + height / 2)!).cursor, 'grab');
      clear();
    }
  });

  it('is in the copied source', async () => {
    assert.match(await (await show(tag())).toHtml({ source: true }), /<ds-sequence.*><\/ds-sequence>/);
  });
});

describe('a system figure that starts in short tasks', () => {
  afterEach(clear);

  for (const isUsedAtOnce of [true, false])
    it(`is at its opening ${isUsedAtOnce ? 'as soon as a script uses it' : 'in its first frame'}`, async () => {
      const markup = `<ds-system scenario="retry-storm" view="2d" paused ${distantAttribute}></ds-system>`;
      const figure = put(markup, 358).querySelector('ds-system')!;
      await (isUsedAtOnce ? figure.dormant : figure.firstFrame);
      assert.equal(figure.currentTime, 5000);
    });
});

describe('the marks of captions', () => {
  afterEach(clear);

  it('are read out, and end where the run leaves the story', async () => {
    const figure = await show(
      '<ds-load-balancer scenario="health-checks" view="2d" paused time="5s"></ds-load-balancer>',
    );
    const summary = () => stripOf(figure)?.shadowRoot?.querySelector('.summary')?.textContent ?? '';
    await until(() => /Probes start.*Out of rotation/.test(summary()), 'both marks');
    figure.act('recover', 'b2');
    await until(() => !summary().includes('Out of rotation'), 'the other run');
    assert.match(summary(), /Probes start/);
  });
});

describe('a screen of 390 × 664', () => {
  before(() => setViewport({ width: 390, height: 664 }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  for (const [slug, name] of [
    ['abd', 'linearizability'],
    ['checkout', 'dual-write'],
    ['checkout', 'outbox'],
    ['script', 'mapreduce'],
  ] as const)
    it(`holds all of ${name}`, async () => {
      const [scenario, text] =
        slug === 'script' ? ['state auto-pace', `<pre>${scriptTexts.get(name)}</pre>`] : [`scenario="${name}"`, ''];
      const figure = await show(`<ds-${slug} ${scenario} view="2d" paused>${text}</ds-${slug}>`);
      await until(() => figure.shadowRoot!.querySelector('[role=switch]') !== null, 'the switch');
      figure.seek(slug === 'script' ? figure.duration : 1000);
      await frames(3);
      assert.ok(figure.offsetHeight <= 664, `it is ${figure.offsetHeight} px tall`);
    });
});

describe('the space that the loader reserves', () => {
  const reserve = new Reserve(['ds-two-phase-commit', 'ds-system', 'ds-abd']);
  before(() => reserve.keepIn(document));
  after(() => reserve.release(document));
  afterEach(clear);

  const figures = [
    ['two-phase-commit', 'atomic-commit'],
    ['system', 'retry-storm'],
    ['abd', 'linearizability'],
    ['abd', ''],
  ];
  for (const [[slug, name], width] of pairs(figures, [358, 1100], 'reserved strips'))
    it(`includes the strip of ${slug} ${name || 'without a scenario'} at ${width} px`, async () => {
      const markup = `<ds-${slug} ${name && `scenario="${name}"`} view="2d" paused ${distantAttribute}></ds-${slug}>`;
      const figure = put(markup, width).firstElementChild as DsTwoPhaseCommit;
      const reserved = figure.offsetHeight;
      await figure.ready;
      await until(() => wordsOf(figure) !== '', 'the strip');
      // A caption may take two more lines.
      assert.closeTo(figure.offsetHeight, reserved, 40);
    });
});
