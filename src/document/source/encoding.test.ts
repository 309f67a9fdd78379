import { assert } from '../../../test/assert.ts';
import { decode, encode, encodingOf } from './encoding.ts';

describe('the encoding of a file', () => {
  it('follows its byte order mark, which survives reading and writing', () => {
    for (const [encoding, ...bytes] of [
      ['utf-8', 0xef, 0xbb, 0xbf, 0xc3, 0xa9],
      ['utf-16le', 0xff, 0xfe, 0xe9, 0],
      ['utf-16be', 0xfe, 0xff, 0, 0xe9],
    ] as const) {
      const file = Uint8Array.from(bytes);
      assert.deepEqual(
        [encodingOf(file), decode(file), [...encode('\ufeffé', encoding)]],
        [encoding, '\ufeffé', bytes],
      );
    }
  });

  it('is UTF-8 with only half of a mark', () => {
    for (const bytes of [
      [0xff, 0x41],
      [0xfe, 0x41],
      [0x41, 0xff],
      [0x41, 0xfe],
    ])
      assert.equal(encodingOf(Uint8Array.from(bytes)), 'utf-8');
  });

  it('is named in the error for a file that cannot be decoded', () => {
    assert.throws(() => decode(Uint8Array.of(0x41, 0, 0x42, 0)), /UTF-16 without a byte order mark/);
    assert.throws(() => decode(Uint8Array.of(0xe9)), /it is not UTF-8/);
    assert.throws(() => decode(Uint8Array.of(0xff, 0xfe, 0x41)), /it is not valid UTF-16/);
  });
});
