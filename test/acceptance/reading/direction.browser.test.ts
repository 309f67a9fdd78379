/** On a right-to-left page without a translation, a diagram's English words keep their order. */
import { assert } from '../../assert.ts';
import { clear, inside, show, until } from '../support.ts';

/** Whether the first letter of an element's text stands to the left of its last one. */
function readsLeftToRight(element: Element): boolean {
  const text = [...element.childNodes].find((node) => node instanceof Text && node.data.trim()) as Text;
  const [first, last] = [text.data.search(/\S/), text.data.trimEnd().length - 1].map((at) => {
    const range = new Range();
    range.setStart(text, at);
    range.setEnd(text, at + 1);
    return range.getBoundingClientRect().left;
  });
  const all = new Range();
  all.selectNodeContents(text);
  return first! < last! && first! <= all.getBoundingClientRect().left + 1;
}

describe('English text on a right-to-left page', () => {
  afterEach(clear);

  for (const [name, tag, attributes, selector] of [
    ['a subtitle', 'ds-hash-ring', 'servers="4" vnodes="8"', '.subtitle span'],
    ['the title of a card', 'ds-observability', 'sampling="10%"', '.card-title span'],
    ['a button', 'ds-system', 'flow="users > api > db"', '.more .own'],
  ] as const)
    it(`keeps its numbers and its punctuation in place in ${name}`, async () => {
      const figure = await show(`<${tag} ${attributes} dir="rtl" view="2d" paused></${tag}>`);
      inside(figure).querySelector<HTMLElement>('.more-button')!.click();
      const texts = () =>
        [...inside(figure).querySelectorAll(selector)].filter(({ textContent }) => /^\d+ |…$/.test(textContent));
      await until(() => texts().length > 0, 'the text');
      for (const each of texts()) assert.ok(readsLeftToRight(each), each.textContent);
    });
});
