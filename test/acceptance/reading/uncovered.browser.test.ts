/** No menu, inspector or notice hides the result of a reader's action. The presses are real. */
import { sendKeys, sendMouse, setViewport } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { pairs } from '../../sample.ts';
import { clear, figureIn, frames, inside, put, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const screens = [
  { width: 1232, height: 800 },
  { width: 752, height: 800 },
  { width: 390, height: 664 },
];
const mainTags = [
  'raft-cluster',
  'hash-ring',
  'load-balancer',
  'cap-theorem',
  'replication',
  'network-partition',
  'observability',
  'service-mesh',
  'message-queue',
];

const COVERS = '.sheet, .status.answer, .outcome';
const RESULTS = '.node, .type > :not(i), .base > .line :is(p, dd), .cards .words p, .cards .list, .play, .more-button';

const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();

const shown = (figure: Figure, selector: string): HTMLElement[] =>
  [...inside(figure).querySelectorAll<HTMLElement>(selector)].filter((each) => boxOf(each).width > 1);

const nameOf = (element: HTMLElement): string => `${element.className} ${element.dataset['id'] ?? element.localName}`;

function overlap(one: DOMRect, other: DOMRect): boolean {
  const across = Math.min(one.right, other.right) - Math.max(one.left, other.left);
  const down = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
  return across > 1 && down > 1;
}

/** Lists what is covered or outside the window. */
function hiddenIn(figure: Figure): string[] {
  const covers = shown(figure, COVERS);
  return [...covers, ...shown(figure, RESULTS)].flatMap((each) => {
    const box = boxOf(each);
    if (box.top < -1 || box.bottom > innerHeight + 1) return `${nameOf(each)} is outside the window`;

    const over = covers.filter((cover) => cover !== each && overlap(boxOf(cover), box));
    return over.map((cover) => `${nameOf(cover)} covers ${nameOf(each)}`);
  });
}

async function assertUncovered(figure: Figure, cover: string): Promise<void> {
  await until(() => shown(figure, cover).length > 0 && !figure.engine.session.clock.underway, cover, 240);
  // The cover is measured after it renders, and the picture after that.
  await frames(5);
  assert.deepEqual(hiddenIn(figure), [], cover);
}

async function press(figure: Figure, selector: string, label = /(?:)/): Promise<void> {
  const control = shown(figure, selector).find((each) => label.test(each.textContent));
  assert.ok(control, `${selector} ${label}`);
  control.scrollIntoView({ block: 'nearest' });

  const { x, y, width, height } = boxOf(control);
  await sendMouse({ type: 'click', position: [Math.round(x + width / 2), Math.round(y + height / 2)] });
}

/** Opens the inspector and then the menu, and checks the diagram with each. */
async function tryPanels(figure: Figure): Promise<void> {
  await press(figure, '.node:not(.crowded)');
  await assertUncovered(figure, '.inspector');

  await press(figure, '.more-button');
  await assertUncovered(figure, '.sheet.more');
  const [menu] = shown(figure, '.sheet');
  assert.ok(menu!.offsetHeight >= Math.min(199, menu!.scrollHeight), 'enough of the menu shows');
  assert.ok(boxOf(menu!).bottom <= boxOf(figure).bottom + 1, 'the menu is inside the element');
}

describe('panels and notices', () => {
  // Without glides, the picture is in its final place at once.
  before(() => emulateMedia({ reducedMotion: 'reduce' }));
  after(() => emulateMedia({ reducedMotion: 'no-preference' }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  it('leave the nodes of a tall protocol in sight on the smallest phone', async () => {
    await Promise.all([import('../../../src/elements/paxos/ds-paxos.ts'), setViewport({ width: 320, height: 568 })]);
    const figure = figureIn(put('<ds-paxos paused view="2d"></ds-paxos>', 288), 'ds-paxos');
    await figure.ready;
    await until(() => shown(figure, '.more-button').length > 0, 'the controls', 240);
    await press(figure, '.node:not(.crowded)');
    await until(() => shown(figure, '.inspector').length > 0, 'the inspector', 240);
    await frames(5);
    assert.deepEqual(
      hiddenIn(figure).filter((each) => /covers|^node/.test(each)),
      [],
    );
  });

  type Open = (slug: string, attributes?: string) => Promise<Figure>;
  const checks: Record<string, (open: Open) => Promise<void>> = {};

  for (const slug of [...mainTags, 'system'])
    checks[`leave the nodes, sentence, readouts and Pause of ${slug} in sight`] = async (open) =>
      tryPanels(await open(slug));

  for (const attributes of [
    'dir="rtl"',
    'scenario="default"',
    'style="--ds-compact:1;height:260px"',
    'style="--ds-unboxed:1;height:520px"',
  ])
    checks[`cover nothing with ${attributes}`] = async (open) => tryPanels(await open('raft-cluster', attributes));

  checks['cover nothing in a figure with a strip'] = async (open) =>
    tryPanels(await open('system', 'scenario="rate-limited"'));

  checks['report a crash without moving the bar or the inspector'] = async (open) => {
    const figure = await open('raft-cluster', 'scenario="default"');
    const tops = (): number[] => shown(figure, '.play, .inspector').map((each) => Math.round(boxOf(each).top));
    await press(figure, '.node');
    await assertUncovered(figure, '.inspector');
    const before = tops();

    await press(figure, '.inspector button', /Crash/);
    await assertUncovered(figure, '.status.answer');
    assert.deepEqual(tops(), before);
  };

  checks['keep the picture in view while a setting is moved'] = async (open) => {
    const figure = await open('hash-ring');
    const changes: unknown[] = [];
    figure.addEventListener('ds-change', ({ detail }) => changes.push(detail));
    await press(figure, '.more-button');
    await assertUncovered(figure, '.sheet [type=range]');

    await press(figure, '.sheet [type=range]');
    await until(() => changes.length > 0, 'the change', 240);
    await assertUncovered(figure, '.sheet.more');
  };

  checks['show the answer to a request once, along with the sentence'] = async (open) => {
    const figure = await open('hash-ring');
    await press(figure, '.more-button');
    await assertUncovered(figure, '.sheet.more');

    await press(figure, '.sheet button', /Look up/);
    await assertUncovered(figure, '.outcome');
    assert.equal(shown(figure, '.status').length, 0);
    assert.equal(shown(figure, '.base > .line p, .cards .now').length, 1);
  };

  checks['replace the menu with the inspector of a node, and give the room back once it closes'] = async (open) => {
    const figure = await open('raft-cluster');
    const places = (): string[] => shown(figure, '.node').map(({ style }) => style.cssText);
    const before = places();
    await press(figure, '.more-button');
    await assertUncovered(figure, '.sheet.more');

    await press(figure, '.node');
    await assertUncovered(figure, '.inspector:focus');
    await sendKeys({ press: 'Escape' });
    await until(() => places().join() === before.join(), 'the picture as it was', 120);
  };

  for (const [[title, check], { width, height }] of pairs(Object.entries(checks), screens, 'uncovered'))
    it(`${title}, in a window of ${width} × ${height}`, async () => {
      await setViewport({ width, height });
      await check((slug, attributes = '') =>
        show(`<ds-${slug} paused view="2d" ${attributes}></ds-${slug}>`, width - 32),
      );
    });
});
