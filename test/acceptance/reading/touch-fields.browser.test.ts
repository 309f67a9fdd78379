import { assert } from '../../assert.ts';
import { phone, smallFields } from '../../small-fields.ts';
import { until } from '../../until.ts';
import { leave, visitAfter } from '../visit.ts';

describe('on a touch screen, fields have text of at least 16 px', () => {
  afterEach(leave);

  it("in a diagram's menu, and in a slider inside small text", async () => {
    const { page, one } = await visitAfter('/demo/blog-post.html', '', {
      ...phone,
      edit: () => `<!doctype html><head><script type="module" src="/cdn/ds-elements.js"></script></head>
        <p style="font-size: 12px"><ds-slider for="a" name="algorithm"></ds-slider></p>
        <ds-load-balancer id="a" view="2d" paused></ds-load-balancer>`,
    });
    const inside = (tag: string, selector: string) => one(tag).shadowRoot?.querySelector<HTMLElement>(selector);
    await until(() => Boolean(inside('#a', '[aria-label^=More]') && inside('ds-slider', 'select')), 'the controls');
    inside('#a', '[aria-label^=More]')!.click();
    await until(() => Boolean(inside('#a', '.sheet select')), 'the menu');
    assert.deepEqual(smallFields(page), []);
  });
});
