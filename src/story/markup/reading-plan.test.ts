import { assert } from '../../../test/assert.ts';
import { planReading } from './reading-plan.ts';
import type { StepRequest } from './reading-plan.ts';

/** `200 crash`: a time, an action, both or neither. */
const steps = (...written: string[]): StepRequest[] =>
  written.map((step) => {
    const [time = '', action = ''] = /^(\d*) ?(.*)$/.exec(step)!.slice(1);
    return { timeMs: time === '' ? null : Number(time), untilMs: null, commands: action === '' ? [] : [{ action }] };
  });
/** Plans at a pace of 25 simulated ms per second. */
const plan = (...written: string[]) => planReading(steps(...written), () => 25, 0);
const moments = (...written: string[]): number[] => plan(...written).steps.map(({ atMs }) => atMs);

describe('the reading plan', () => {
  it('starts each step at its time, and plays until the next', () => {
    const { steps, actions } = plan('0', '160', '625');
    assert.deepEqual(
      steps.map(({ atMs, untilMs }) => [atMs, untilMs]),
      [
        [0, 159.999],
        [160, 624.999],
        [625, Infinity],
      ],
    );
    assert.deepEqual(actions, []);
  });

  it('starts an untimed step at most four seconds of playback after the previous one', () => {
    assert.deepEqual(moments('200', 'crash', 'recover'), [200, 300, 400]);
    assert.deepEqual(moments('200', 'crash', '900'), [200, 300, 900]);
    assert.deepEqual(
      moments('200', 'crash', 'recover', '260'),
      [200, 220, 240, 260],
      'room for all before the next time',
    );
    assert.deepEqual(moments('', 'crash'), [0, 100], 'prose that asks for nothing stands where the diagram opens');
    assert.deepEqual(moments('crash'), [100]);
  });

  it('adds model actions to the run, and keeps view commands with their step', () => {
    const { steps, actions } = plan('200 crash', '300 pause', 'pace');
    assert.deepEqual(actions, [
      { action: 'crash', timeMs: 200 },
      { action: 'pace', timeMs: 400 },
    ]);
    assert.deepEqual(
      steps.map(({ view }) => view.map(({ action }) => action)),
      [[], ['pause'], []],
    );
  });

  it('stops early at a step’s until, but never before its start', () => {
    const until = (untilMs: number): number | undefined =>
      planReading([{ timeMs: 200, untilMs, commands: [] }, ...steps('900')], () => 25, 0).steps[0]?.untilMs;
    assert.deepEqual([until(500), until(2000), until(100)], [500, 899.999, 200]);
  });

  it('sets the rest time just before the next step, at a pause, at the story’s end, or four seconds into an endless last step', () => {
    const rests = (endMs: number): number[] =>
      planReading(steps('0', '200 pause', '500'), () => 25, 0, endMs).steps.map(({ restMs }) => restMs);
    assert.deepEqual(rests(900), [199.999, 200, 900]);
    assert.deepEqual(rests(Infinity), [199.999, 200, 600]);
  });

  it('gives an endless last step an end time if it has an expectation', () => {
    const last = { timeMs: 500, untilMs: null, commands: [], expect: 'term=1' };
    assert.equal(planReading([last], () => 25, 0).steps[0]?.untilMs, 600);
  });

  it('lets steps with the same time play until a later one', () => {
    const { steps } = plan('200', '200', '500');
    assert.deepEqual([steps[0]!.untilMs, steps[1]!.untilMs], [499.999, 499.999]);
  });

  it('gives an untimed step its four seconds even without a command, or if the next time leaves no room', () => {
    assert.deepEqual(moments('200', ''), [200, 300]);
    assert.deepEqual(moments('200', 'crash', '200'), [200, 300, 200]);
    assert.deepEqual(moments('0', '900', '200', 'crash'), [0, 900, 200, 300]);
  });

  it('lets a step with an expectation play on to the next step, even if it pauses', () => {
    const paused = { timeMs: 0, untilMs: null, commands: [{ action: 'pause' }], expect: 'term=1' };
    assert.equal(planReading([paused, ...steps('500')], () => 25, 0).steps[0]?.untilMs, 499.999);
  });

  it('allows steps to go back in time', () => {
    assert.deepEqual(
      plan('500', 'crash', '0').steps.map(({ atMs, untilMs }) => [atMs, untilMs]),
      [
        [500, 599.999],
        [600, Infinity],
        [0, Infinity],
      ],
    );
  });
});
