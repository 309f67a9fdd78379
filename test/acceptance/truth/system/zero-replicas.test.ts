/** A part that is scaled to zero, from the start or during a run. */
import '../../../../src/elements/system/graph/index.ts';
import { actions as specs } from '../../../../src/elements/system/system.actions.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import { inspect } from '../../../../src/elements/system/system.inspector.ts';
import type { SystemMoment } from '../../../../src/elements/system/system.types.ts';
import { at, momentAt, settingsOf } from '../../../../src/elements/system/testing.ts';
import { analysisAt } from '../../../../src/elements/system/outage.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { cutShare } from '../../../../src/models/system/requests/reach.ts';
import { run } from '../../../models/system.ts';
import type { SystemState } from '../../../../src/models/system/state.ts';
import type { Moment } from '../../../../src/story/concept.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { assert } from '../../../assert.ts';
import { Audit } from './audit.ts';
import { drawAction, drawSystem } from './schema.ts';

const scale = (seconds: number, target: string, replicas: number) => at(seconds, 'scale', target, { replicas });
const status = (...given: Parameters<typeof momentAt>): string =>
  Object.values(concept.sentence(momentAt(...given))).join(' ');

const drawn = (moment: SystemMoment) => pictureOf(concept, moment as Moment<SystemState>);

const rollout = {
  flow: 'users > lb > v1 | v2',
  parts: { users: 'rate=20', lb: 'routing=pool', v1: 'replicas=2', v2: 'replicas=0 startup=1s' },
  actions: [scale(1, 'v2', 2), at(3, 'set', 'v1', { name: 'replicas', value: 0 })],
};

describe('a part without replicas', () => {
  it('is skipped by a pool, so a rolling update fails no request', () => {
    assert.equal(status(0.9, rollout), 'v2 has no replicas. lb uses the others instead.');
    assert.equal(status(6, rollout), 'v1 has no replicas. lb uses the others instead.');
    const { asked, answered } = momentAt(6, rollout).state.outcomes;
    assert.ok(answered > 100);
    assert.equal(answered + momentAt(6, rollout).state.open, asked);
  });

  it('is no fallback for a crash', () => {
    const moment = momentAt(0.5, rollout);
    const v1 = moment.state.config.nodes.findIndex(({ id }) => id === 'v1');
    assert.equal(analysisAt(moment).verdictOn(v1).effect, 'all');
  });

  it('fails the calls that need it until it is scaled up, which its autoscaler does not do', () => {
    const parts = { postgres: 'replicas=0 autoscale=cpu scale-interval=1s' };
    assert.equal(status(3, { parts }), 'postgres has no replicas. Every request from users fails.');
    assert.equal(concept.readouts(momentAt(6, { parts, actions: [scale(3, 'postgres', 1)] })).success, 1);
  });

  it('leaves its messages in the queue', () => {
    const setup = { flow: 'users > kafka > mailer', parts: { users: 'rate=10', mailer: 'replicas=0' } };
    assert.ok(momentAt(3, setup).state.nodes[1]!.inside > 15);
    assert.ok(momentAt(6, { ...setup, actions: [scale(3, 'mailer', 2)] }).state.nodes[1]!.inside < 3);
  });

  it('is still cut off when it comes back', () => {
    for (const target of ['postgres', 'api-postgres']) {
      const actions = [at(0, 'cut', target), scale(1, 'postgres', 0), scale(2, 'postgres', 3)];
      assert.equal(momentAt(4, { actions }).state.outcomes.answered, 0, target);
    }
  });

  it('comes back with the cuts that it had, unless they were healed', () => {
    const cutAfter = (...actions: ReturnType<typeof at>[]): number => {
      const all = [...actions, scale(1, 'postgres', 0), scale(2, 'postgres', 4)];
      return cutShare(momentAt(3, { parts: { postgres: 'replicas=3' }, actions: all }).state, 1);
    };
    assert.equal(cutAfter(at(0, 'cut', 'api>postgres-1')), 1 / 4);
    assert.equal(cutAfter(at(0, 'cut', 'postgres-1')), 1 / 4);
    for (const target of ['api>postgres', 'postgres']) {
      assert.equal(cutAfter(scale(0, 'postgres', 1), at(0.5, 'cut', target)), 1, target);
      assert.equal(cutAfter(at(0, 'cut', target), at(1.5, 'heal', target)), 0, target);
    }
  });

  it('hides only the buttons that aim at it', () => {
    const labels = (setup: Parameters<typeof momentAt>[1]) => {
      const { state, settings } = momentAt(0.2, setup);
      return specs.flatMap(({ verb }) => (verb?.when?.(state, settings) ? verb.label : []));
    };
    const without = (part: string) => labels({ scenario: 'slow-dependency', actions: [scale(0, part, 0)] });
    assert.ok(labels(rollout).includes('system.crash-part'));
    assert.ok(without('web').includes('system.slow-part'));
    assert.ok(!without('reviews').includes('system.slow-part'));
  });

  it('rejects a fault, and says why', () => {
    const simulation = run(concept.configure(settingsOf({ parts: { postgres: 'replicas=0' } })), 1);
    for (const action of [at(0, 'crash', 'postgres'), at(0, 'cut', 'api > postgres')]) {
      const result = simulation.act(action);
      assert.equal(!result.ok && result.reason, 'postgres has no replicas; scale it up first');
    }
  });

  it('is drawn as an empty place with its name', () => {
    const { nodes, labels } = drawn(momentAt(6, rollout));
    const { body, inlay } = nodes.find(({ id }) => id === 'v1')!;
    assert.deepEqual([body, inlay, labels.find(({ id }) => id === 'v1/fault')?.text], ['none', 'v1', 'No replicas']);
  });

  it('keeps every statement true and every number finite, in random systems', () => {
    const base = momentAt(0, {});
    for (let seed = 1; seed <= 8; seed += 1) {
      const random = Stream.named(seed, 'zero');
      const settings = drawSystem(random);
      const audit = new Audit(settings, seed);
      const { simulation } = audit;
      for (let round = 0; round < 5; round += 1) {
        audit.act(scale(0, pick(random, simulation.config.nodes).id, pick(random, [0, 0, 2])));
        audit.act(drawAction(simulation.state, random));
        audit.runTo(simulation.nowUs + random.integer(1, 1_500_000), 300);
        const { readouts } = audit.check();
        const { state, nowUs } = simulation;
        const moment = { ...base, state, nowUs, settings };
        const shown = [
          readouts,
          ...state.config.nodes.map(({ id }) => inspect(moment, 'node', id)),
          ...Object.keys(concept.pictures).map((picture) => drawn({ ...moment, settings: { ...settings, picture } })),
        ];
        JSON.stringify(shown, (key, value: unknown) => {
          const isBad = typeof value === 'number' ? !Number.isFinite(value) : /NaN|∞/.test(String(value));
          assert.ok(!isBad, `seed ${seed}, round ${round}: ${key}`);
          return value;
        });
      }
    }
  });
});
