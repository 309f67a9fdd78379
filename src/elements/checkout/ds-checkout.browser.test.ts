import { clear, put, until } from '../../../test/acceptance/support.ts';
import { assert } from '../../../test/assert.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { DsCheckout } from './ds-checkout.ts';
import { dataOf } from './labels.ts';

describeFigure('ds-checkout', DsCheckout);

describe('ds-checkout orders', () => {
  afterEach(clear);

  it('get a new number from the built-in button, but not from an author’s', async () => {
    const page = put(
      `<ds-checkout id="shop" scenario="none" view="2d" paused></ds-checkout>
      <button commandfor="shop" command="--order">Order</button>`,
      900,
    );
    const shop = page.querySelector('ds-checkout')!;
    const builtIn = () => shop.shadowRoot?.querySelector<HTMLElement>('button.verb');
    await until(() => Boolean(builtIn()), 'the button');
    const own = page.querySelector('button')!;
    for (const button of [own, own, builtIn()!]) button.click();
    const names = () => dataOf(shop.engine.session.state).shop.orders.map(({ name }) => name);
    await until(() => names().length === 3, 'the orders');
    assert.deepEqual(names(), ['7', '7', '8']);
  });
});
