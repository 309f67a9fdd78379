import { assert } from '../../test/assert.ts';
import { lit } from './light.ts';
import { distance } from '../../test/colour-distance.ts';
import { blend, channels, colour, contrast, defaults, mix, TOKENS, type Scheme } from './palette.ts';
import { ROLES } from './roles.ts';

const SCHEMES: readonly Scheme[] = ['dark', 'light'];
const HUES = ['leader', 'follower', 'replica', 'client', 'fail', 'ok', 'owner-1', 'owner-2', 'owner-3', 'owner-4'];

function of(scheme: Scheme, token: string): string {
  return colour(defaults(scheme), token);
}

function least(scheme: Scheme, front: string, back: string, ratio: number): void {
  const found = contrast(of(scheme, front), of(scheme, back));
  assert.ok(found >= ratio, `${scheme}: ${front} on ${back} is ${found.toFixed(2)}, wanted ${ratio}`);
}

describe('palette', () => {
  it('measures contrast as WCAG does', () => {
    assert.closeTo(contrast('#000000', '#ffffff'), 21, 1e-9);
    // #767676 is the well-known lightest grey that passes 4.5 on white: 4.54.
    assert.closeTo(contrast('#767676', '#ffffff'), 4.54, 0.005);
  });

  it('has the same tokens in dark and in light, all six-digit colours', () => {
    for (const scheme of SCHEMES) {
      assert.deepEqual(Object.keys(defaults(scheme)), [...TOKENS]);
      for (const token of TOKENS) assert.match(of(scheme, token), /^#[0-9A-F]{6}$/i, token);
    }
  });

  it('has every token that a role uses', () => {
    for (const look of Object.values(ROLES))
      for (const token of [look.line, look.body, look.text]) assert.ok(TOKENS.includes(token), token);
  });

  it('keeps text readable on the surface and on pills', () => {
    for (const scheme of SCHEMES) {
      for (const back of ['surface', 'pill']) {
        least(scheme, 'text', back, 13);
        least(scheme, 'muted', back, 5.2);
        least(scheme, 'warn', back, 5);
        for (const hue of HUES) least(scheme, `${hue}-text`, back, scheme === 'dark' ? 6 : 4.9);
      }
      least(scheme, 'accent', 'surface', 4.5);
      least(scheme, 'focus', 'focus-gap', 15);
    }
  });

  it('keeps text readable on the ground and the sky', () => {
    for (const scheme of SCHEMES) {
      for (const back of ['plate', 'inlay', 'lane', 'surface-lit']) {
        least(scheme, 'text', back, 10);
        least(scheme, 'muted', back, 5.2);
        least(scheme, 'warn', back, 5);
        for (const hue of HUES) least(scheme, `${hue}-text`, back, 4.9);
      }
    }
  });

  it('gives the ground an edge that shows on the page, without a panel', () => {
    for (const scheme of SCHEMES) for (const back of ['page', 'plate']) least(scheme, 'plate-edge', back, 1.7);
  });

  it('keeps coloured text readable on badges tinted in the same hue', () => {
    for (const scheme of SCHEMES) {
      for (const hue of HUES) {
        const ground = mix(of(scheme, 'pill'), of(scheme, `${hue}-body`), scheme === 'dark' ? 0.24 : 0.2);
        const found = contrast(of(scheme, `${hue}-text`), ground);
        assert.ok(found >= 4.5, `${scheme}: ${hue}-text on its badge is ${found.toFixed(2)}`);
      }
    }
  });

  it('keeps strokes and glyphs visible on the ground and the sky', () => {
    for (const scheme of SCHEMES) {
      for (const back of ['plate', 'lane', 'surface', 'surface-lit']) {
        for (const hue of HUES) least(scheme, hue, back, 3);
        least(scheme, 'link', back, 3);
        least(scheme, 'idle', back, 3);
        least(scheme, 'key-line', back, 10);
      }
    }
  });

  it('keeps dark ink readable on node colours, lit or unlit, and on term colours', () => {
    for (const scheme of SCHEMES) {
      for (const hue of ['leader', 'follower', 'replica', 'client', 'owner-1', 'owner-2', 'owner-3', 'owner-4']) {
        least(scheme, 'ink', `${hue}-body`, scheme === 'dark' ? 5.2 : 4.6);
        const top = lit(of(scheme, `${hue}-body`), [0, 1, 0]);
        assert.ok(contrast(of(scheme, 'ink'), top) >= 4.6, `${scheme}: ink on lit ${hue}`);
      }
      for (let term = 1; term <= 6; term++) least(scheme, 'ink', `term-${term}`, 4.6);
    }
  });

  it('gives terms an outline that is visible on the plate and tray in the light theme', () => {
    for (let term = 1; term <= 6; term++) {
      least('light', `term-${term}-line`, 'plate', 4);
      least('light', `term-${term}-line`, 'lane', 3.4);
    }
  });

  it('keeps adjacent terms distinguishable with deuteranopia, including the last and the first', () => {
    for (const scheme of SCHEMES) {
      for (let term = 1; term <= 6; term++) {
        const next = (term % 6) + 1;
        for (const vision of ['full', 'deuteranopia'] as const) {
          const found = distance(of(scheme, `term-${term}`), of(scheme, `term-${next}`), vision);
          assert.ok(found >= 0.12, `${scheme}: terms ${term} and ${next} are ${found.toFixed(3)} apart (${vision})`);
        }
      }
    }
  });

  it('keeps ring owners distinguishable with deuteranopia', () => {
    for (const scheme of SCHEMES) {
      for (let a = 1; a <= 4; a++) {
        for (let b = a + 1; b <= 4; b++) {
          const found = distance(of(scheme, `owner-${a}`), of(scheme, `owner-${b}`), 'deuteranopia');
          assert.ok(
            found >= (scheme === 'dark' ? 0.13 : 0.1) - 0.005,
            `${scheme}: owners ${a} and ${b} are ${found.toFixed(3)} apart`,
          );
        }
      }
    }
  });

  it('blends gold and cyan through a near-neutral midpoint, and keeps the endpoints exact', () => {
    const [red, green, blue] = channels(blend(of('dark', 'leader'), of('dark', 'follower'), 0.5));
    assert.ok(Math.max(red, green, blue) - Math.min(red, green, blue) < 45, `${red} ${green} ${blue}`);
    assert.equal(blend('#102030', '#405060', 0), '#102030');
    assert.equal(blend('#102030', '#405060', 1), '#405060');
  });

  it('lights a face more brightly the more it faces the light', () => {
    const lightness = (normal: readonly [number, number, number]): number =>
      contrast(lit('#808080', normal), '#000000');
    assert.ok(lightness([0, 1, 0]) > lightness([0, 0, 1]));
    assert.ok(lightness([0, 0, 1]) > lightness([1, 0, 0]));
    assert.ok(lightness([-1, 0, 0]) > lightness([1, 0, 0]));
  });
});
