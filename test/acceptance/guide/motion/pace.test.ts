import { assert } from '../../../assert.ts';
import { assertCasesExist } from '../../../exceptions.ts';
import { motionOf, play, teachingSteps } from './played-steps.ts';

/** The paced steps whose messages are too many to give each its time, with the reason. Allow at most five. */
const quickFlights: Record<string, string> = {
  'mesh-3': 'It has ten calls a second, and several of them must fail before the host is ejected.',
};

describe('every teaching step of the guide', () => {
  it('is found', () => assert.ok(teachingSteps.length >= 81, `only ${teachingSteps.length} were found`));

  it('is excused for quick flights only if it is paced', () => {
    const paced = teachingSteps.filter(({ request }) => request.pace !== 'even').map(({ id }) => id);
    assertCasesExist(quickFlights, paced);
  });

  for (const step of teachingSteps)
    it(`can be followed in motion: ${step.id} (ds-${step.diagram.concept.slug})`, async () => {
      const { stall, flight = Infinity, seconds } = motionOf(await play(step));
      assert.ok(step.request.pace, 'it does not wait for its scene');
      assert.ok(stall < 2, `nothing moves for ${stall} s`);
      if (step.request.pace === 'even') return;

      assert.ok(seconds <= 10, `its result comes after ${seconds} s`);
      assert.equal(flight < 0.59, step.id in quickFlights, `its median flight takes ${flight} s`);
    });
});
