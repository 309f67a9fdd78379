import { assert } from '../../../test/assert.ts';
import { Pace, WARM_UP } from './quality.ts';

const frameOf = (frame: number, lastFrameMs: number | null) => ({ frame, lastFrameMs });

/** Counts frames that cost `gap` ms until quality must drop. Infinity if it has not after `most` frames. */
function framesUntilSlow(pace: Pace, gap: number, follows = true, most = 500): number {
  for (let i = 1; i <= most; i += 1) if (pace.note(frameOf(follows ? i : 2 * i, gap))) return i;
  return Infinity;
}

describe('Pace', () => {
  it('lowers quality after repeated late frames, and sooner if they are slower', () => {
    const late = framesUntilSlow(new Pace(), 50);
    const later = framesUntilSlow(new Pace(), 320);
    assert.ok(late < 60, `${late} frames of 50 ms`);
    assert.ok(later < late && later <= WARM_UP + 8, `${later} frames of 320 ms`);
  });

  it('lowers quality quickly at 500 ms per frame', () => {
    assert.ok(framesUntilSlow(new Pace(), 500) <= WARM_UP + 8);
  });

  it('accepts 30 frames per second', () => {
    assert.equal(framesUntilSlow(new Pace(), 33.4), Infinity);
  });

  it('tolerates occasional slow frames', () => {
    const pace = new Pace();
    for (let i = 0; i < 400; i += 1) assert.ok(!pace.note(frameOf(i, i % 8 === 0 ? 200 : 16.7)), `frame ${i}`);
  });

  it('ignores frames that are not consecutive', () => {
    assert.equal(framesUntilSlow(new Pace(), 90, false), Infinity);
  });

  it('counts several diagrams in the same frame once', () => {
    const pace = new Pace();
    let verdicts = 0;
    for (let i = 1; i <= 14; i += 1)
      for (let figure = 0; figure < 20; figure += 1) if (pace.note(frameOf(i, 60))) verdicts += 1;
    assert.equal(verdicts, 0);
  });

  it('does not count a long sleep as a slow frame', () => {
    const pace = new Pace();
    for (let i = 1; i <= 40; i += 1) assert.ok(!pace.note(frameOf(i, 3_600_000)));
  });
});
