import { loadSwitch } from '../../../src/story/figure/switch.ts';
import { assert } from '../../assert.ts';
import { sharedFigure } from './support.ts';

describe('a switch that varies an argument of an action', () => {
  it('loads the types of arguments through the page, which tries again if the request is lost', async () => {
    const figure = await sharedFigure('replication', 'replication-lag');
    let loads = 0;
    const found = await loadSwitch(figure, figure.story, (importer) => {
      loads += 1;
      return importer();
    });
    assert.deepEqual([loads, found?.values.length], [1, 2]);
  });
});
