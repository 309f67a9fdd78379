import { assert } from '../../../test/assert.ts';
import { Pace, Quality, restingRatio, WARM_UP } from './quality.ts';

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

type Look = 'full' | 'lowered' | '2d';

function onScreenWithRatio(devicePixelRatio: number): void {
  before(() => Object.assign(globalThis, { devicePixelRatio }));
  after(() => Reflect.deleteProperty(globalThis, 'devicePixelRatio'));
}

/** A quality, and a function that draws moving frames of one cost. */
function measured() {
  const clock = { frame: 0, lastFrameMs: 16, now: () => 0 };
  const quality = new Quality(clock);
  const draw = (frames: number, ms: number): void => {
    clock.lastFrameMs = ms;
    for (let left = frames; left > 0 && !quality.isTooSlow; left -= 1, clock.frame += 1) quality.noteFrame();
  };
  return { quality, draw };
}

/** Plays for some minutes. Returns each change of the look, and the seconds that each fallback to 2D lasted. */
function play(minutes: number, frameMs: (now: number, look: Look) => number) {
  let now = 0;
  let changedAt = 0;
  const clock = { frame: 0, lastFrameMs: 16, now: () => now };
  const quality = new Quality(clock);
  const looks: Look[] = ['full'];
  const pauses: number[] = [];

  while (now < minutes * 60_000) {
    quality.recover();
    if (!quality.isTooSlow) quality.noteFrame();
    const look = quality.isTooSlow ? '2d' : quality.ratio() === devicePixelRatio ? 'full' : 'lowered';
    if (look !== looks.at(-1)) {
      if (looks.at(-1) === '2d') pauses.push(Math.round((now - changedAt) / 1000));
      looks.push(look);
      changedAt = now;
    }
    clock.frame += 1;
    clock.lastFrameMs = frameMs(now, look);
    now += clock.lastFrameMs;
  }
  return { looks, pauses };
}

describe('the pixel ratio on a phone', () => {
  onScreenWithRatio(3);

  it('is that of the screen at rest, but no more than 3', () => {
    for (const enlarged of [1, 2]) assert.equal(restingRatio({ width: 390, height: 560, enlarged }), 3);
  });

  it('starts at 2 for a moving picture, and goes down in steps', () => {
    const { quality, draw } = measured();
    const ratios = new Set<number>();
    for (let frame = 0; frame < 200; frame += 1) {
      ratios.add(quality.ratio());
      draw(1, 70);
    }
    assert.deepEqual([...ratios], [2, 1.5, 1]);
  });

  it('is lower for a large picture, to limit its memory, but never below that of a moving one', () => {
    assert.equal(restingRatio({ width: 800, height: 500 }), 2.5);
    assert.equal(restingRatio({ width: 200, height: 1600 }) * 1600, 4096);
    assert.equal(restingRatio({ width: 1600, height: 900 }), 2);
  });
});

describe('Quality', () => {
  onScreenWithRatio(1.5);

  it('gives up resolution and then frames', () => {
    const { quality, draw } = measured();
    draw(1000, 70);
    assert.deepEqual([quality.ratio(), quality.isTooSlow], [1, false]);
    draw(1000, 100);
    assert.ok(quality.isTooSlow);
  });

  it('forgives one fallback, and another only after full quality has proved itself', () => {
    const { quality, draw } = measured();
    const isForgiven = (): boolean => {
      draw(1000, 200);
      assert.ok(quality.isTooSlow);
      quality.forgive();
      return !quality.isTooSlow;
    };
    assert.ok(isForgiven());
    draw(1300, 16);
    assert.deepEqual([isForgiven(), isForgiven()], [true, false]);
  });

  it('is full again ten seconds after a busy moment ended 3D', () => {
    const played = play(1, (now) => (now < 9000 ? 100 : 16));
    assert.deepEqual(played, { looks: ['full', 'lowered', '2d', 'full'], pauses: [10] });
  });

  it('is full again after it was only lowered', () => {
    assert.deepEqual(play(1, (now) => (now < 2000 ? 50 : 16)).looks, ['full', 'lowered', 'full']);
  });

  it('does not try again while the page is still busy', () => {
    assert.deepEqual(play(2, (now) => (now < 100_000 ? 100 : 16)).looks, ['full', 'lowered', '2d', 'full']);
  });

  it('does not add up separate busy moments', () => {
    for (const everyMs of [5000, 20_000, 60_000]) {
      const { looks } = play(20, (now) => (now % everyMs > everyMs - 1500 ? 60 : 16));
      assert.ok(looks.includes('lowered') && !looks.includes('2d'), `every ${everyMs} ms`);
    }
  });

  it('keeps the pause short if full quality works in between', () => {
    assert.deepEqual(play(4, (now) => (now % 60_000 < 9000 ? 100 : 16)).pauses, [10, 10, 10, 10]);
  });

  it('tries a slow GPU ever more rarely', () => {
    for (const ms of [100, 1000])
      assert.deepEqual(play(20, (_, look) => (look === '2d' ? 16 : ms)).pauses, [10, 40, 160, 640]);
  });

  it('settles on the level that a weak GPU can manage', () => {
    const { looks } = play(20, (_, look) => (look === 'full' ? 60 : 16));
    assert.deepEqual(looks, Array.from({ length: 5 }, () => ['full', 'lowered']).flat());
  });

  it('falls back to 2D if a level that kept up becomes slow and stays so', () => {
    const { looks } = play(1, (now) => (now < 2000 ? 50 : now > 7000 ? 100 : 16));
    assert.deepEqual(looks, ['full', 'lowered', '2d']);
  });
});
