import { assert } from '../../../test/assert.ts';
import { briefNotes } from './brief-notes.ts';
import { claimsOf } from './claims.ts';
import { looksOf } from './looks.ts';
import { planReading } from './reading-plan.ts';
import type { StepRequest } from './reading-plan.ts';
import type { Caption } from './timed-children.ts';

const note = (fromMs: number, untilMs = Infinity, more: Partial<Caption> = {}): Caption => ({
  fromMs,
  untilMs,
  text: '',
  ...more,
});
const step = (timeMs: number, more: Partial<StepRequest> = {}): StepRequest => ({
  timeMs,
  untilMs: null,
  commands: [],
  ...more,
});
const planOf = (steps: readonly StepRequest[]) => planReading(steps, () => 100, 0, 900);

describe('what notes and steps say about a run', () => {
  it('is checked when a note appears, and when a step rests', () => {
    const steps = [
      step(0, { expect: 'term=1', readout: { name: '', label: '' } }),
      step(500, { readout: { name: 'leaders', label: '' } }),
    ];
    assert.deepEqual(claimsOf([note(50), note(100, 200, { expect: 'term=0' })], steps, planOf(steps)), [
      { attribute: 'expect', expect: 'term=0', timeMs: 100, nextStepMs: undefined },
      { attribute: 'data-ds-expect', expect: 'term=1', timeMs: 499.999, nextStepMs: 500 },
      { attribute: 'data-ds-readout', expect: 'leaders', timeMs: 900, nextStepMs: undefined },
    ]);
  });

  it('names targets for the camera at its start, and for pointing words at its rest', () => {
    const notes = [note(50), note(100, 200, { look: 'n1' })];
    const actions = [
      { timeMs: 300, action: 'look', target: 'n2' },
      { timeMs: 400, action: 'crash', target: 'n5' },
    ];
    const steps = [step(0), step(500, { look: 'n3', points: ['n4'] })];
    assert.deepEqual(looksOf({ notes, actions }, steps, planOf(steps)), [
      { timeMs: 100, look: 'n1', attribute: 'look' },
      { timeMs: 300, look: 'n2', attribute: 'target' },
      { timeMs: 500, look: 'n3', attribute: 'data-ds-look' },
      { timeMs: 900, look: 'n4', attribute: 'data-ds-point', step: steps[1] },
    ]);
  });
});

describe('a note is too brief to read', () => {
  /** At this pace, a quarter of a second of playback is 25 ms. */
  const brief = (notes: Caption[], steps: StepRequest[] = []) =>
    briefNotes(notes, steps, () => 100).map(({ fromMs }) => fromMs);

  it('if it ends or is replaced within a quarter of a second of playback', () => {
    assert.deepEqual(brief([note(100, 124), note(200, 225)]), [100]);
    assert.deepEqual(brief([note(149), note(100), note(124)]), [100]);
  });

  it('unless it comes back after the next one, or the next one may not show', () => {
    assert.deepEqual(brief([note(100), note(110, 200)]), []);
    assert.deepEqual(brief([note(100), note(110, Infinity, { when: 'term=1' })]), []);
  });

  it('unless reading steps pause the story', () => {
    assert.deepEqual(brief([note(100, 101)], [step(0)]), []);
  });
});
