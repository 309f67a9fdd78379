/** MD5 (RFC 1321). Importing this module registers it in `hashers`. */
import { utf8 } from '../kernel/fnv.ts';
import { hashers, rotate } from './hashes.ts';

/** floor(2^32 · |sin(n)|) for n = 1…64, from RFC 1321. Hard-coded because `Math.sin` differs between engines. */
const sines = Int32Array.from(
  (
    'd76aa478 e8c7b756 242070db c1bdceee f57c0faf 4787c62a a8304613 fd469501 698098d8 8b44f7af ffff5bb1 895cd7be 6b901122 fd987193 a679438e 49b40821 ' +
    'f61e2562 c040b340 265e5a51 e9b6c7aa d62f105d 02441453 d8a1e681 e7d3fbc8 21e1cde6 c33707d6 f4d50d87 455a14ed a9e3e905 fcefa3f8 676f02d9 8d2a4c8a ' +
    'fffa3942 8771f681 6d9d6122 fde5380c a4beea44 4bdecfa9 f6bb4b60 bebfbc70 289b7ec6 eaa127fa d4ef3085 04881d05 d9d4d039 e6db99e5 1fa27cf8 c4ac5665 ' +
    'f4292244 432aff97 ab9423a7 fc93a039 655b59c3 8f0ccc92 ffeff47d 85845dd1 6fa87e4f fe2ce6e0 a3014314 4e0811a1 f7537e82 bd3af235 2ad7d2bb eb86d391'
  ).split(' '),
  (word) => parseInt(word, 16) | 0,
);
/** Each step's rotation amount, and the index of the block word it reads. */
const turns = Uint8Array.from(
  sines,
  (_, n) => [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21][(n >> 4) * 4 + (n % 4)]!,
);
const taken = Uint8Array.from(sines, (_, n) => [n, 5 * n + 1, 3 * n + 5, 7 * n][n >> 4]! % 16);

/** The MD5 digest (RFC 1321) of a string's UTF-8 bytes, as four little-endian words. */
export function md5Words(text: string): readonly [number, number, number, number] {
  const bytes = utf8(text);
  const words = new Int32Array(((bytes.length + 8) >> 6) * 16 + 16);
  for (let at = 0; at < bytes.length; at += 1) words[at >> 2]! |= bytes[at]! << (8 * (at % 4));
  words[bytes.length >> 2]! |= 0x80 << (8 * (bytes.length % 4));
  words[words.length - 2] = bytes.length * 8;
  let one = 0x67452301;
  let two = 0xefcdab89 | 0;
  let three = 0x98badcfe | 0;
  let four = 0x10325476;
  for (let block = 0; block < words.length; block += 16) {
    let a = one;
    let b = two;
    let c = three;
    let d = four;
    for (let n = 0; n < 64; n += 1) {
      const mixed = n < 16 ? (b & c) | (~b & d) : n < 32 ? (d & b) | (~d & c) : n < 48 ? b ^ c ^ d : c ^ (b | ~d);
      const turned = rotate((a + mixed + sines[n]! + words[block + taken[n]!]!) | 0, turns[n]!);
      a = d;
      d = c;
      c = b;
      b = (b + turned) | 0;
    }
    one = (one + a) | 0;
    two = (two + b) | 0;
    three = (three + c) | 0;
    four = (four + d) | 0;
  }
  return [one >>> 0, two >>> 0, three >>> 0, four >>> 0];
}

hashers.md5 = (text) => md5Words(text)[0];
