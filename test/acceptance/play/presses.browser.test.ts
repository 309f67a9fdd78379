/** Breaking a tag with real presses. `sweep.test.ts` tries every other action in Node. */
import { assert } from '../../assert.ts';
import { tapOrClick } from '../../driver.ts';
import { clear, frames, inside, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

/** Presses a control once it has stopped moving. */
async function press(figure: Figure, selector: string, words = /^/): Promise<void> {
  const find = () =>
    [...inside(figure).querySelectorAll(selector)].find(
      (each) => words.test(each.textContent.trim()) && getComputedStyle(each).visibility === 'visible',
    );
  await until(() => find() !== undefined, `${selector} ${words}`);
  find()!.scrollIntoView({ block: 'nearest' });

  const place = () => JSON.stringify(find()!.getBoundingClientRect());
  for (let before = ''; before !== place(); await frames()) before = place();
  const { x, y, width, height } = find()!.getBoundingClientRect();
  await tapOrClick({ x: x + width / 2, y: y + height / 2 });
}

const hasActed = (figure: Figure): boolean => figure.snapshot().actions.some(({ by }) => by === 'user');

/** The faults and repairs between two times. */
async function faultsOf(figure: Figure, fromMs: number, untilMs: number): Promise<string[]> {
  figure.pause();
  await figure.seek(untilMs);
  const events = figure.engine.session.run.events(fromMs, untilMs);
  return events.map(({ type }) => type).filter((type) => type.startsWith('fault.'));
}

describe('a reader who presses', () => {
  afterEach(clear);

  it('keeps the Raft leader down that they crash after the story, until they press Replay', async () => {
    const raft = await show('<ds-raft-cluster paused view="2d"></ds-raft-cluster>', 720);
    const planned = raft.snapshot().actions;
    const { endMs } = raft.engine.session.figure.span!;
    await raft.seek(endMs);

    await press(raft, `.node[data-id="${String(raft.readouts['leader'])}"]`);
    await press(raft, '.inspector .button', /^Crash$/);
    await until(() => hasActed(raft), 'the crash');
    assert.deepEqual(await faultsOf(raft, endMs, 4000), ['fault.crash']);

    await press(raft, '.replay');
    await until(() => !hasActed(raft), 'the story');
    assert.deepEqual(raft.snapshot().actions, planned);
  });

  it("keeps CAP's partition after AP is chosen in the menu, also in the saved run", async () => {
    const tag = '<ds-cap-theorem paused view="2d"></ds-cap-theorem>';
    const cap = await show(tag, 720);
    await cap.seek(1200);

    await press(cap, '.more-button');
    await press(cap, '.setting .button', /AP/);
    await until(() => hasActed(cap), 'the switch');
    assert.deepEqual(await faultsOf(cap, 1200, 4000), []);

    const copy = await show(tag, 720);
    assert.ok(await copy.restore(cap.snapshot()));
    assert.deepEqual(copy.readouts, cap.readouts);
    assert.equal(copy.engine.session.pace, cap.engine.session.pace);
  });

  it('ends the stories of both diagrams of a pair', async () => {
    const leader = await show(
      '<ds-raft-cluster id="first" scenario="default" paused view="2d"></ds-raft-cluster>',
      720,
    );
    const follower = await show('<ds-raft-cluster sync="first" view="2d"></ds-raft-cluster>', 720);
    const earlyMs = leader.snapshot().actions.find(({ action }) => action === 'crash')!.time - 1;
    await leader.seek(earlyMs);
    await until(() => follower.currentTime === earlyMs, 'the follower');

    await press(follower, '.verb', /^Crash the leader$/);
    await until(() => follower.readouts['leader'] === null, 'the crash');
    for (const figure of [leader, follower]) {
      const later = figure.snapshot().actions.filter(({ time }) => time > earlyMs);
      assert.deepEqual(
        later.filter(({ action }) => action !== 'write'),
        [],
      );
    }
  });
});
