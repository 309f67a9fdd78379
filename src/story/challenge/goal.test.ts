import { assert } from '../../../test/assert.ts';
import { strings } from '../../languages/en/challenge.ts';
import { addStrings, translator } from '../text/strings.ts';
import { parseGoal, standings } from './goal.ts';
import { onlyNodes } from '../text/names.ts';

describe('the standings of a challenge', () => {
  it('read "none" for a readout without a value, whatever it is compared with', () => {
    addStrings('en', strings);
    const found = standings(parseGoal('leaders=n1; leaders!=n1; leaders=none; latency<200ms'), {
      readouts: { leaders: [], latency: null },
      measures: { leaders: 'name', latency: 'ms' },
      text: translator('en'),
      nameOf: onlyNodes(),
      idOf: String,
    });
    assert.deepEqual(
      found.map(({ actual, holds }) => `${actual} ${holds}`),
      ['none false', 'none true', 'none true', 'none false'],
    );
  });
});
