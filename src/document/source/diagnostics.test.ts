import { assert } from '../../../test/assert.ts';
import { message } from '../../story/text/message.ts';
import { problemOn } from './diagnostics.ts';

describe('a problem at a line', () => {
  const chart = { line: 3, label: '<ds-chart>' };

  it('starts with its element, unless its text already names that', () => {
    assert.deepEqual(problemOn(chart, 'is empty'), { line: 3, text: '<ds-chart> is empty' });
    assert.deepEqual(problemOn(chart, 'Write <ds-chart for>'), { line: 3, text: 'Write <ds-chart for>' });
  });

  it('has the ids of its message, as in a browser', () => {
    assert.deepEqual(problemOn(chart, message('child.too-many')).ids, ['child.too-many']);
  });
});
