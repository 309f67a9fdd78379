/** An argument that `act()` or a button cannot obey is reported on the diagram. */
import { assert } from '../../assert.ts';
import { clear, forgetWarnings, messagesOf, show, until, warningsOf } from '../support.ts';

const pool = '<ds-load-balancer id="pool" scenario="none" request-rate="0" view="2d" paused></ds-load-balancer>';

describe('an argument on a page', () => {
  afterEach(() => {
    clear();
    forgetWarnings();
  });

  it('makes act() reject its action if it cannot be read, and takes a unit', async () => {
    const diagram = await show(pool);
    assert.deepEqual(diagram.act('request', null, { count: 'five' }), {
      ok: false,
      id: 'refusal.invalid-count',
      reason: 'count must be a whole number, not "five"',
    });
    assert.deepEqual(diagram.act('warm-up', null, { ms: '2s' }), { ok: true });
    assert.deepEqual(messagesOf(diagram), []);
  });

  it('is reported if the action of act() does not have it', async () => {
    const diagram = await show(pool);
    const warnings = await warningsOf(async () => {
      assert.equal(diagram.act('request', null, { cuont: 3 }).ok, true);
      await until(() => messagesOf(diagram).length > 0, 'the message');
    });
    assert.match(warnings.join(), /cuont.*Did you mean.*count/);
  });

  it("is reported if a button's action cuts it to its limit", async () => {
    const diagram = await show(`${pool}<button commandfor="pool" command="--request count=500">Send</button>`);
    const warnings = await warningsOf(async () => {
      diagram.parentElement!.querySelector('button')!.click();
      await until(() => messagesOf(diagram).length > 0, 'the message');
    });
    assert.match(warnings.join(), /count must be a whole number.* 1 to 100, so it was changed/);
  });
});
