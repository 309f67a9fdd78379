/** What the shell does around a tag's story: its caption, its hint, its notices, and its response to the pointer. */
import { sendMouse, setViewport } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { pairs } from '../../sample.ts';
import { CAPTION_LINE } from '../../../src/story/picture/breakpoints.ts';
import { clear, frames, inside, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const find = (figure: Figure, selector: string) => inside(figure).querySelector<HTMLElement>(selector);
const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
const open = (slug: string, attributes = '', width = 720): Promise<Figure> =>
  show(`<ds-${slug} paused view="2d" ${attributes}></ds-${slug}>`, width);

async function seek(figure: Figure, ms: number): Promise<void> {
  await figure.seek(ms);
  await frames(3);
}

const toEnding = (figure: Figure): Promise<void> => seek(figure, figure.engine.session.figure.span!.endMs);

describe('the shell of a tag', () => {
  // Without glides, the picture is in its final place at once.
  before(() => emulateMedia({ reducedMotion: 'reduce' }));
  before(() => setViewport({ width: 1232, height: 800 }));
  after(() => emulateMedia({ reducedMotion: 'no-preference' }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  describe('shows a caption', () => {
    for (const [width, language] of [
      [1200, 'en'],
      [720, 'en'],
      [360, 'de'],
    ] as const)
      it(`as large as a figure's, on a steady line within the usual height, at ${width} px in ${language}`, async () => {
        const lookOf = (figure: Figure) => getComputedStyle(find(figure, '.line p')!).font;
        const look = lookOf(await open('hash-ring', 'scenario="consistent-hashing"', width));
        clear();
        const { offsetHeight: usual } = await open('raft-cluster', 'scenario="none"', width);
        clear();

        const tag = await open('network-partition', `lang="${language}"`, width);
        await until(() => find(tag, '.root')!.lang === language, 'the translation');
        const heights = new Set<number>();
        for (const ms of tag.engine.session.figure.stops) {
          await seek(tag, ms);
          heights.add(find(tag, '.stage')!.offsetHeight);
          const [line, words] = [boxOf(find(tag, '.line')!), boxOf(find(tag, '.line p')!)];
          assert.equal(lookOf(tag), look);
          assert.ok(words.width >= line.width - 32 && words.bottom <= line.bottom, `the row at ${ms} ms`);
          assert.closeTo(tag.offsetHeight, usual, 1);
        }
        assert.equal(heights.size, 1, [...heights].join());
      });

    it('beside cards only once, on a line as high as the first picture expects', async () => {
      const tag = await open('raft-cluster', '', 1000);
      assert.equal(inside(tag).querySelectorAll('.told').length, 1);
      assert.equal(find(tag, '.line')!.offsetHeight, CAPTION_LINE);
    });
  });

  describe('says that nodes can be selected', () => {
    const hintOf = (figure: Figure) => (find(figure, '[part=hint]')?.offsetWidth ? find(figure, '[part=hint]') : null);

    it('from the end of the story until the first selection', async () => {
      const tag = await open('raft-cluster');
      await seek(tag, tag.engine.session.figure.stops[0]!);
      assert.equal(hintOf(tag), null);
      await toEnding(tag);
      assert.equal(hintOf(tag)?.textContent, 'Select a node to inspect it or act on it.');

      find(tag, '.node')!.click();
      await until(() => find(tag, '.inspector') !== null, 'the inspector');
      tag.engine.view.deselect();
      await until(() => find(tag, '.inspector') === null, 'the closed inspector');
      await frames(3);
      assert.equal(hintOf(tag), null);
    });

    for (const [slug, width] of pairs(['replication', 'cap-theorem', 'observability'], [720, 360], 'hints'))
      it(`without covering a label or a node of ${slug} at ${width} px`, async () => {
        const tag = await open(slug, '', width);
        await toEnding(tag);
        await frames(3);
        const hint = boxOf(hintOf(tag)!);
        const covered = [...inside(tag).querySelectorAll('.type > *, .node')].filter((each) => {
          const { left, right, bottom } = boxOf(each);
          return bottom > hint.top + 1 && right > hint.left && left < hint.right;
        });
        assert.deepEqual(
          covered.map(({ textContent }) => textContent),
          [],
        );
      });

    for (const attribute of ['readonly', 'no-controls'])
      it(`unless it has ${attribute}`, async () => {
        const tag = await open('raft-cluster', attribute);
        await toEnding(tag);
        assert.equal(hintOf(tag), null);
      });
  });

  describe('responds to a mouse', () => {
    async function pointAt(figure: Figure, { x, y }: { x: number; y: number }): Promise<[number, number]> {
      const stage = boxOf(find(figure, '.stage')!);
      const position: [number, number] = [Math.round(stage.left + x), Math.round(stage.top + y)];
      await sendMouse({ type: 'move', position });
      return position;
    }
    const hasHand = (figure: Figure): boolean => getComputedStyle(find(figure, '.nodes')!).cursor === 'pointer';

    it('on a name, which selects its node, and not on an empty spot', async () => {
      const tag = await open('raft-cluster');
      const name = [...inside(tag).querySelectorAll('.type .name')].find((each) => /Server 4/.test(each.textContent))!;
      const [box, stage] = [boxOf(name), boxOf(find(tag, '.stage')!)];
      const position = await pointAt(tag, { x: box.left + 8 - stage.left, y: box.top + 8 - stage.top });
      await until(() => hasHand(tag), 'the hand');
      assert.equal(find(tag, '.node.pointed')!.dataset['id'], 'n4');

      await pointAt(tag, { x: 10, y: 100 });
      await until(() => !hasHand(tag) && find(tag, '.pointed') === null, 'the usual cursor');
      await sendMouse({ type: 'click', position });
      assert.deepEqual(tag.engine.view.selection, { kind: 'node', id: 'n4' });
    });

    it('on a key of the ring, which looks itself up', async () => {
      const tag = await open('hash-ring');
      const { left, right, top, bottom } = tag.engine.stage.bodies.find((body) => 'id' in body && body.id === 'key/2')!;
      const position = await pointAt(tag, { x: (left + right) / 2, y: (top + bottom) / 2 });
      await until(() => hasHand(tag) && !find(tag, '.hover-ring')!.hidden, 'the hand and the ring');

      await sendMouse({ type: 'click', position });
      await until(() => /cart:9/.test(find(tag, '.outcome')?.textContent ?? ''), 'the answer');
    });
  });

  it('withdraws a notice when the story is played again', async () => {
    const tag = await open('raft-cluster');
    assert.ok(tag.engine.view.act('crash', 'n3').ok);
    await until(() => find(tag, '.status.answer') !== null, 'the notice');
    tag.engine.view.reset();
    await tag.updateComplete;
    assert.equal(find(tag, '.status.answer'), null);
  });

  it('only speaks a notice that the sentence says word for word', async () => {
    const tag = await open('service-mesh');
    assert.ok(tag.engine.view.act('slow', 'h1').ok);
    await until(() => /times as long/.test(find(tag, '.line p')!.textContent), 'the sentence');
    assert.match(find(tag, '.status')!.textContent, /times as long/);
    assert.equal(find(tag, '.status.answer'), null);
  });

  it('keeps the count of replicas beside a panel', async () => {
    const tag = await open('system', 'flow="users > api x2 > redis, postgres"');
    find(tag, '.node')!.click();
    await until(() => tag.engine.stage.size.isNarrowed, 'the inspector');
    await frames(3);
    assert.match(find(tag, '.type')!.textContent, /api\s×\s2/);
  });
});
