/** Right-to-left text keeps its order, on the page and in exported images. */
import '../../../src/elements/script/ds-script.ts';
import '../../../src/elements/sequence/ds-sequence.ts';
import { assert } from '../../assert.ts';
import { clear, figureIn, inside, put, until } from '../support.ts';

const words = ['אחת', 'API', 'اثنان', '!'];
const phrase = 'אחת API اثنان!';

/** For each element that shows the phrase, whether its words run from right to left. */
function ordersIn(root: ParentNode, selector: string): boolean[] {
  const nodes = [...root.querySelectorAll(selector)].flatMap((element) => [...element.childNodes]);
  return nodes.flatMap((node) => {
    if (!(node instanceof Text) || !node.data.includes(phrase)) return [];
    const lefts = words.map((word) => {
      const [range, at] = [new Range(), node.data.indexOf(word)];
      range.setStart(node, at);
      range.setEnd(node, at + word.length);
      return range.getBoundingClientRect().left;
    });
    return lefts.every((left, at) => at === 0 || left < lefts[at - 1]!);
  });
}

describe('right-to-left text', () => {
  afterEach(clear);

  for (const dir of ['ltr', 'rtl'])
    it(`keeps its order with dir="${dir}"`, async () => {
      const box = put(
        `<ds-script dir="${dir}" view="2d" label="${phrase}" time="1.6s" paused><pre>sequenceDiagram
          A->>B: ${phrase}
          opt ${phrase}
          B->>A: ok
          end</pre><ds-note time="0s">${phrase}</ds-note><ds-sequence></ds-sequence></ds-script>`,
        760,
      );
      const [figure, sequence] = [figureIn(box, 'ds-script'), box.querySelector('ds-sequence')!];
      await figure.ready;
      const inSequence = () => (sequence.shadowRoot ? ordersIn(sequence.shadowRoot, 'text') : []);
      await until(() => inSequence().length > 0 && ordersIn(inside(figure), '.type > *').length > 0, 'the texts');
      assert.deepEqual(inSequence(), [true, true], 'the message, and the condition inside a sentence');
      assert.deepEqual(ordersIn(inside(figure), '.title, .type > *, .told'), [true, true, true]);

      const image = put(await (await figure.toImage({ type: 'svg' })).text());
      assert.deepEqual(ordersIn(image, 'text'), [true, true, true], 'the title, the message and the caption');
      const [title, clause] = [...image.querySelectorAll('text')].map((text) => text.getBoundingClientRect());
      assert.ok(dir === 'rtl' ? clause!.right < title!.left : title!.right < clause!.left);
      const { left, right } = image.firstElementChild!.getBoundingClientRect();
      assert.ok([title!, clause!].every((each) => left < each.left && each.right < right));
    });

  it('does not reorder the value after a name in a sequence', async () => {
    const source = 'sequenceDiagram\nNote over B: מקומות = 3 of 4\nNote over B: יתרה = -5\nA->>B: Book';
    const box = put(
      `<ds-script state view="2d" paused><pre>${source}</pre><ds-sequence></ds-sequence></ds-script>`,
      760,
    );
    const sequence = box.querySelector('ds-sequence')!;
    await sequence.ready;
    for (const value of ['3 of 4', '-5']) {
      const text = [...sequence.shadowRoot!.querySelectorAll('text')].find((each) => each.textContent.includes(value))!;
      const [first, last] = [0, value.length - 1].map((offset) => {
        const [range, at] = [new Range(), text.textContent.indexOf(value) + offset];
        range.setStart(text.firstChild!, at);
        range.setEnd(text.firstChild!, at + 1);
        return range.getBoundingClientRect().left;
      });
      assert.ok(first! < last!, value);
    }
  });
});
