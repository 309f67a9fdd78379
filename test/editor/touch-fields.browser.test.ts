import { assert } from '../assert.ts';
import { fieldSelector, phone, smallFields } from '../small-fields.ts';
import { until } from '../until.ts';
import { closeEditors, openEditor } from './page.ts';

describe('on a touch screen, fields have text of at least 16 px', () => {
  afterEach(closeEditors);

  it('in the panels of the editor, and in its Share menu', async () => {
    const { page, one, tab } = await openEditor('<ds-hash-ring view="2d" paused>A ring.</ds-hash-ring>', phone);
    for (const name of ['Words', 'Settings', 'Record', 'Seeds', 'Colours']) {
      const panel = tab(name);
      await until(() => panel.querySelector(fieldSelector) !== null, `the fields under ${name}`);
    }
    one('#share').click();
    assert.deepEqual(smallFields(page), []);
  });
});
