/** The model accepts every action that a system's buttons and inspector offer, and Recover repairs. */
import '../../../../src/elements/system/system.late.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import { inspect } from '../../../../src/elements/system/system.inspector.ts';
import { at, momentAt } from '../../../../src/elements/system/testing.ts';
import type { Action } from '../../../../src/models/kernel/model.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { run } from '../../../models/system.ts';
import { offeredActions } from '../../../../src/story/action-spec.ts';
import { assert } from '../../../assert.ts';
import { drawAction, drawSystem } from './schema.ts';

describe('the controls of a system', () => {
  it('offer only actions that the model accepts', () => {
    const base = momentAt(0, {});
    for (let seed = 1; seed <= 25; seed += 1) {
      const random = Stream.named(seed, 'schema');
      const settings = drawSystem(random);
      const simulation = run(concept.configure(settings), seed);
      for (let round = 0; round < 6; round += 1) {
        simulation.act(drawAction(simulation.state, random));
        simulation.runTo(simulation.nowUs + 50_000);
        const moment = { ...base, settings, state: simulation.state, nowUs: simulation.nowUs };
        const { nodes, links } = moment.state.config;
        const offered = [
          ...offeredActions(concept.actions, moment).flatMap(({ action, verb }) =>
            verb ? ({ action, target: verb.target, args: verb.args } as Action) : [],
          ),
          // `set` needs the reader's input.
          ...[...nodes, ...links].flatMap(({ id: target }) =>
            inspect(moment, target.includes('>') ? 'link' : 'node', target)!.actions.flatMap((action) =>
              action === 'set' ? [] : { action, target },
            ),
          ),
        ];
        const before = simulation.snapshot();
        for (const action of offered) {
          assert.ok(simulation.act(action).ok, `seed ${seed}, round ${round}: ${JSON.stringify(action)}`);
          simulation.restore(before);
        }
      }
    }
  });

  it('repair slow and frozen parts with one press', () => {
    const faults = [at(1, 'slow', 'postgres'), at(1, 'freeze', 'postgres'), at(1, 'slow', 'api-1')];
    const { action, verb } = offeredActions(concept.actions, momentAt(2, { actions: faults })).find(
      (spec) => spec.verb,
    )!;
    assert.equal(verb!.label, 'system.recover');
    const { state } = momentAt(3, { actions: [...faults, at(2, action)] });
    for (const { slow, frozenSinceUs } of state.nodes.flatMap(({ replicas }) => replicas))
      assert.deepEqual([slow, frozenSinceUs], [1, null]);
  });
});
