import { assert } from '../../../../test/assert.ts';
import { BareDiagram, useIdleObservers } from '../../../../test/base/bare-diagram.ts';
import { conceptOf } from '../../../../test/golden.ts';
import { nextTask } from '../../../story/run/slices.ts';
import type { Player } from './player.ts';

/** Opens a diagram at its ending, or a second after its opening if it has none. */
async function opened(slug: string, attributes = '', preferences = { reduced: false }) {
  const diagram = new BareDiagram(await conceptOf(slug), `<ds-${slug} ${attributes}></ds-${slug}>`, preferences);
  await diagram.settled();
  const { session, frames } = diagram;
  const clock = session.clock as Player;
  const { openMs, endMs } = session.figure.span!;
  session.playhead.advance(endMs < Infinity ? endMs : openMs + session.pace);
  clock.pause('author');
  session.pacer.visible = true;

  async function act(action: string, target?: string) {
    assert.ok(session.actions.act(action, target, undefined, 'user').ok);
    await import('../../../story/fault/rehearse.ts');
    for (let tasks = 0; tasks < 200 && clock.stopMs === Infinity; tasks += 1) await nextTask();
  }
  return { session, clock, act, playFor: (seconds: number) => frames.pass(10 * seconds, 100) };
}

describe('a story after its reader’s action', () => {
  useIdleObservers();

  it('plays until it shows the result, rests there, and does so again after the next action', async () => {
    const { session, clock, act, playFor } = await opened('raft-cluster', 'fault="crash leader"');
    for (const _ of [1, 2]) {
      const { leader } = session.readouts;
      await act('crash', 'leader');
      assert.ok(clock.playing);
      playFor(40);
      assert.ok(!clock.playing);
      assert.notEqual(session.readouts['leader'], leader);
    }
  });

  it('waits for a long timer that the action has started', async () => {
    const { session, clock, act } = await opened('network-partition', 'fault="none" detect-timeout="40s" until="3s"');
    await act('cut');
    session.playhead.advance(clock.stopMs);
    assert.equal(session.readouts['primaryCount'], 2);
  });

  it('rests after the result in an element that takes no fault', async () => {
    const { session, clock, act } = await opened('two-phase-commit', 'scenario="coordinator-crash"');
    await act('recover', 'c1');
    session.playhead.advance(clock.stopMs);
    assert.equal(session.readouts['inDoubt'], 0);
  });

  it('keeps playing once the reader has played on from the result', async () => {
    const { clock, act, playFor } = await opened('hash-ring');
    await act('add');
    playFor(30);
    assert.ok(!clock.playing);

    clock.play('user');
    await act('add');
    playFor(30);
    assert.ok(clock.playing);
  });

  it('rests at once if playback has overtaken the search', async () => {
    const { session, clock, act } = await opened('hash-ring');
    const search = act('add');
    session.playhead.advance(session.nowMs + 60 * session.pace);
    await search;
    assert.equal(clock.stopMs, session.nowMs);
  });

  it('jumps to the result when it is played with reduced motion, and pauses there', async () => {
    const attributes = 'fault="none" detect-timeout="40s" until="3s"';
    const { session, clock, act } = await opened('network-partition', attributes, { reduced: true });
    await act('cut');
    const restMs = clock.stopMs;
    clock.play('user');
    clock.stepOn();
    clock.finishSeek();
    const { playing } = clock;
    // Otherwise a failure would leave its timer running.
    clock.pause('author');
    assert.deepEqual([session.nowMs, playing, session.readouts['primaryCount']], [restMs, false, 2]);
  });

  it('forgets the result when the story is played again', async () => {
    const { session, clock, act } = await opened('hash-ring');
    await act('add');
    clock.replay('opening');
    assert.equal(clock.stopMs, session.figure.span!.endMs);
  });

  for (const attribute of ['until="never"', 'loop'])
    it(`does not rest with ${attribute}`, async () => {
      const { clock, act } = await opened('hash-ring', attribute);
      await act('add');
      assert.equal(clock.stopMs, Infinity);
    });
});
