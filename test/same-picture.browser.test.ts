import { assert } from './assert.ts';
import { needs } from './driver.ts';

const { isSamePicture } = await import('../tools/pictures/same-picture.js' as string);

function imageOf({ text = 'Term 3', ground = '#1a1f45', height = 60, quality = 0.88 } = {}): string {
  const canvas = Object.assign(document.createElement('canvas'), { width: 200, height });
  const context = canvas.getContext('2d')!;
  Object.assign(context, { fillStyle: ground }).fillRect(0, 0, 200, height);
  Object.assign(context, { fillStyle: '#aab4c8', font: '12px sans-serif' }).fillText(text, 20, 30);
  return canvas.toDataURL('image/webp', quality).split(',')[1]!;
}

describe('a regenerated image', () => {
  for (const [change, other, isSame] of [
    ['only its compression', () => imageOf({ quality: 0.9 }), true],
    ['one digit', () => imageOf({ text: 'Term 8' }), false],
    ['the shade of its background', () => imageOf({ ground: '#22274d' }), false],
    ['its size', () => imageOf({ height: 61 }), false],
    ['the type of the file', () => btoa('not an image'), false],
  ] as const)
    it(`is ${isSame ? 'the same' : 'a new'} picture if ${change} differs`, async function () {
      await needs(this, 'ImageDecoder');
      assert.notEqual(other(), imageOf());
      assert.equal(await isSamePicture('image/webp', other(), imageOf()), isSame);
    });
});
