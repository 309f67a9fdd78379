import { assert } from '../../assert.ts';
import { leave, visit } from '../visit.ts';

describe('the header of the guide', () => {
  afterEach(leave);

  for (const width of [360, 390])
    it(`stays one row at ${width} px, with a wide font and the switch for 3D`, async () => {
      const { one, all } = await visit('/demo/short.html', { width, height: 664 });
      const viewSwitch = one('.top .view-switch');
      viewSwitch.hidden = false;
      viewSwitch.dataset['view'] = '3D';
      // The words are about this wide in DejaVu Sans, which the machine may not have.
      for (const link of all('.top li a')) link.innerHTML = '<span style="width: 43px"></span>';

      assert.equal(one('.top').offsetHeight, one('.top li a').offsetHeight);
    });
});
