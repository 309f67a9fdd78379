import { assert } from '../../../../test/assert.ts';
import { Pacer } from './pacer.ts';
import type { Playable } from './pacer.ts';
import { HandFrames, TimedFrames } from '../../../../test/base/frames.ts';
import { Ticker } from '../page/frame-loop.ts';

class FakeRun implements Playable {
  nowMs = 0;
  stopMs = Infinity;
  pace = 100;
  /** The paces to come, as `[time, pace]`. */
  paces: [number, number][] = [];
  nextEventMs = Infinity;
  halted = false;
  steps = 0;
  ends = 0;
  /** Simulates a model that always exhausts the frame budget. */
  heavy = false;

  get nextChangeMs(): number {
    return this.paces[0]?.[0] ?? Infinity;
  }

  advance(toMs: number, deadline: () => boolean): boolean {
    if (this.heavy) {
      while (!deadline()) this.nowMs += 0.001;
      return false;
    }
    this.nowMs = toMs;
    while (this.nextChangeMs <= toMs) [, this.pace] = this.paces.shift()!;
    return true;
  }

  stepOn(): void {
    this.steps += 1;
  }
  ended(): void {
    this.ends += 1;
  }
}

function setUp(frames = new HandFrames()) {
  const run = new FakeRun();
  const pacer = new Pacer(new Ticker(frames), run, () => undefined);
  pacer.visible = true;
  return { frames, run, pacer };
}

describe('pacer', () => {
  it('converts playback time to simulated time using pace and speed', () => {
    const { frames, run, pacer } = setUp();
    pacer.play();
    frames.pass(1);
    frames.pass(100, 10);
    assert.closeTo(run.nowMs, 100, 0.01);
    pacer.speed = 4;
    frames.pass(100, 10);
    assert.closeTo(run.nowMs, 500, 0.01);
  });

  it('does not accumulate rounding error at a very slow pace', () => {
    const { frames, run, pacer } = setUp();
    run.pace = 0.01;
    pacer.play();
    frames.pass(1);
    frames.pass(6000, 1000 / 60);
    assert.closeTo(run.nowMs, 1, 0.002);
  });

  it('plays each stretch of a frame at its own pace', () => {
    const { frames, run, pacer } = setUp();
    run.paces = [
      [1, 10_000],
      [101, 100],
    ];
    pacer.play();
    frames.pass(2, 30);
    assert.closeTo(run.nowMs, 102, 0.002);
  });

  it('requests no frames while paused or off screen', () => {
    const { frames, pacer } = setUp();
    assert.equal(frames.asked, 0);
    pacer.play();
    assert.equal(frames.asked, 1);
    pacer.visible = false;
    assert.equal(frames.asked, 0);
    assert.equal(pacer.playing, true, 'being off screen changes no intent');
    pacer.visible = true;
    pacer.pause();
    assert.equal(frames.asked, 0);
  });

  it('does not count the time it was off screen', () => {
    const { frames, run, pacer } = setUp();
    pacer.play();
    frames.pass(3);
    const { nowMs } = run;
    pacer.visible = false;
    frames.pass(10, 1000);
    pacer.visible = true;
    frames.pass(1, 1000);
    assert.equal(run.nowMs, nowMs);
  });

  it('slows down and reports lagging when the model exceeds its budget', () => {
    const { frames, run, pacer } = setUp();
    run.heavy = true;
    frames.tick = 1;
    pacer.play();
    frames.pass(3);
    assert.equal(pacer.lagging, true);
    assert.ok(run.nowMs < 1);
    run.heavy = false;
    frames.pass(100);
    assert.equal(pacer.lagging, false);
  });

  it('stops exactly at the end and calls ended()', () => {
    const { frames, run, pacer } = setUp();
    run.stopMs = 3;
    pacer.play();
    frames.pass(10, 10);
    assert.equal(run.nowMs, 3);
    assert.ok(run.ends > 0);
  });

  it('requests no frames with reduced motion', () => {
    const { frames, run, pacer } = setUp();
    pacer.reduced = true;
    pacer.play();
    frames.pass(10, 100);
    assert.equal(frames.asked, 0);
    assert.equal(run.nowMs, 0);
    pacer.pause();
  });
});

describe('pacer, while nothing moves', () => {
  function asleep(prepare?: (run: FakeRun) => unknown) {
    const frames = new TimedFrames();
    const { run, pacer } = setUp(frames);
    prepare?.(run);
    pacer.play();
    frames.pass(1);
    assert.deepEqual([frames.asked, frames.timers.size], [0, 1]);
    return { frames, run, pacer };
  }

  it('advances five times a second without frames', () => {
    const { frames, run } = asleep();
    for (const ms of [20, 40, 60]) {
      frames.pass(20, 10);
      assert.deepEqual([run.nowMs, frames.asked], [ms, 0]);
    }
  });

  for (const [what, prepare] of Object.entries({
    'the next event': (run: FakeRun): unknown => (run.nextEventMs = 7),
    'a change of pace': (run: FakeRun) => run.paces.push([7, 10_000]),
    'its stop': (run: FakeRun): unknown => (run.stopMs = 7),
  }))
    it(`wakes at ${what}`, () => {
      const { frames, run } = asleep(prepare);
      frames.pass(69, 1);
      assert.equal(run.nowMs, 0);
      frames.pass(1, 1);
      assert.equal(run.nowMs, 7);
    });

  it('loses no time if its timer is late', () => {
    const { frames, run } = asleep((each) => each.paces.push([20, 1]));
    frames.pass(1, 400);
    assert.closeTo(run.nowMs, 20.2, 0.002);
  });

  it('wakes for a change of view, and stays awake while a viewer moves', () => {
    const { frames, run, pacer } = asleep();
    frames.pass(10, 10);
    pacer.viewers.add(() => 0);
    pacer.notice('view');
    frames.pass(1, 10);
    assert.deepEqual([run.nowMs, frames.asked, frames.timers.size], [11, 1, 0]);
  });

  it('plays an action from its start, and is not held up by many', () => {
    const { frames, run, pacer } = asleep();
    frames.pass(10, 10);
    for (const ms of [8, 18, 28]) {
      pacer.notice('act');
      frames.pass(5, 20);
      assert.equal(run.nowMs, ms);
    }
  });

  it('leaves no timer when it is paused', () => {
    const { frames, pacer } = asleep();
    pacer.pause();
    assert.equal(frames.timers.size, 0);
  });
});
