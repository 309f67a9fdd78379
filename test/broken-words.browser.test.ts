import { assert } from './assert.ts';

const { brokenWords } = await import('../tools/pictures/broken-words.js' as string);

describe('the check of the words in a picture of the guide', () => {
  const box = document.createElement('div');
  before(() => document.body.append(box));
  after(() => box.remove());

  for (const [subject, style, problems] of [
    ['accepts lines that end between words', 'width: 12ch', []],
    ['reports a broken word', 'width: 10ch; overflow-wrap: break-word', ['“Distributed” takes more than one line.']],
    ['reports a word that its box cuts at the side', 'width: 10ch; overflow: hidden', ['“Distributed” is clipped.']],
    ['reports a word that its box cuts below', 'width: 12ch; height: 2em; overflow: clip', ['“Systems” is clipped.']],
    ['reports a word that leaves the window', 'left: -1ch', ['“Distributed” is clipped.']],
    ['ignores hidden words', 'left: -1ch; visibility: hidden', []],
  ] as const)
    it(subject, () => {
      box.innerHTML = `<div style="position: fixed; top: 0; left: 0; font: 16px/1.5 monospace; ${style}"><b>Distributed Systems</b></div>`;
      assert.deepEqual(brokenWords(box), problems);
    });
});
