import { concept } from '../../../../src/elements/replication/replication.concept.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { Simulation } from '../../../../src/models/kernel/simulation.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { parseEntries } from '../../../../src/models/replication/entries.ts';
import type { ReplicationState } from '../../../../src/models/replication/state.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { translator } from '../../../../src/story/text/strings.ts';
import { assert } from '../../../assert.ts';
import { isDeep } from '../../../options.ts';
import { loadOracle } from '../support/oracles.ts';
import { at, faultsThenRepair, play } from '../support/scripts.ts';
import type { Timed } from '../support/scripts.ts';
import { onlyNodes } from '../../../../src/story/text/names.ts';

const keys = ['name', 'home town', '__proto__'];
const values = ['Sam', 'Sam Lee', '東京', 'سارة', '007', '<b>{key}</b>', 'x'.repeat(64)];
const profile = { initial: 'name=Alex', writeRate: '0', latency: '200ms', replicas: '2' };
const save = (ms: number, node?: string): Timed => at(ms, 'write', node, { key: 'name', value: 'Sam' });
const seeds = isDeep ? 150 : 8;

/** Runs actions without the oracle, which tells the writes of peers apart by their numbers. */
function simulate(settings: { readonly [name: string]: string | number }, actions: readonly Timed[], restMs = 0) {
  const config = concept.configure({ ...profile, replicas: 2, writeRate: 0, ...settings } as never);
  const simulation = new Simulation({ model: concept.model, config, seed: 1 });
  const results = actions.map(({ timeMs, ...action }) => {
    simulation.runTo(timeMs * 1000);
    return simulation.act(action);
  });
  simulation.runTo(simulation.nowUs + restMs * 1000);
  const events = simulation.takeEvents();
  const { state, nowUs } = simulation;
  const last = (type: string, matches?: (event: (typeof events)[number]) => boolean) =>
    events.filter((event) => event.type === type && matches?.(event) !== false).at(-1) ?? null;
  const view = { tall: true, usPerViewingMs: 100, name: onlyNodes(), text: translator('en'), selected: null };
  return { results, events, moment: { ...view, state, nowUs, settings, last } as never };
}

describe('replication of keys and values', () => {
  before(() => loadOracle('replication'));

  const lastRead = async (actions: Timed[], settings = {}) => {
    const script = {
      settings: { ...profile, ...settings },
      actions,
      untilMs: actions.at(-1)!.timeMs + 1,
      everyMs: 200,
    };
    const { readouts, state } = await play<ReplicationState>('replication', script);
    return { value: readouts['lastRead'], stale: readouts['staleReads'], state };
  };

  it('returns a value once it is applied, and on the primary once it is confirmed', async () => {
    assert.equal((await lastRead([save(100), at(330, 'read', 'r1')])).value, 'Alex');
    assert.equal((await lastRead([save(100), at(350, 'read', 'r1')])).value, 'Sam');
    const { value, stale } = await lastRead([save(100), at(350, 'read', 'p1')], { mode: 'sync' });
    assert.deepEqual([value, stale], ['Alex', 0]);
  });

  it('calls a read stale if a failover lost the write', async () => {
    const { value, stale } = await lastRead([at(50, 'cut', 'p1'), save(100), at(200, 'promote'), at(300, 'read')]);
    assert.deepEqual([value, stale], ['Alex', 1]);
  });

  it('restores a wiped replica from the primary, also after the log was trimmed', async () => {
    const wipe = [at(2000, 'wipe', 'r1'), at(2000, 'recover')];
    assert.equal((await lastRead([...wipe, at(2001, 'read', 'r1')])).value, null);
    assert.equal((await lastRead([...wipe, at(3200, 'read', 'r1')])).value, 'Alex');
    const { value, state } = await lastRead([save(1), ...wipe, at(3200, 'read', 'r1')], { writeRate: '100' });
    assert.deepEqual([value, state.servers.get('p1')!.log.base > 1], ['Sam', true]);
  });

  it('reads what a server has applied, under random faults', async () => {
    for (let seed = 1; seed <= seeds; seed += 1) {
      const random = Stream.named(seed, 'values');
      const { actions, repairedMs } = faultsThenRepair(random, ['p1', 'r1', 'r2'], (ms, node) => [
        ...[node, undefined].flatMap((target) => [
          at(ms, 'write', target, { key: pick(random, keys), value: pick(random, values) }),
          at(ms, 'read', target, { key: pick(random, keys) }),
        ]),
        at(ms, 'recover'),
        at(ms, pick(random, ['promote', 'rejoin', 'wipe', 'write', 'read']), node),
      ]);
      const settings = {
        ...profile,
        failover: 'auto',
        latency: '40ms',
        mode: pick(random, ['async', 'semi-sync', 'sync']),
      };
      await play('replication', { settings, actions, untilMs: repairedMs }, seed);
    }
  });

  for (const [mode, letter] of [
    ['multi-leader', 'l'],
    ['leaderless', 'r'],
  ] as const)
    it(`treats values as it does the numbers that the oracle checks, under random faults (${mode})`, async () => {
      for (let seed = 1; seed <= seeds; seed += 1) {
        const random = Stream.named(seed, mode);
        const { actions, repairedMs } = faultsThenRepair(random, [`${letter}1`, `${letter}2`], (ms, node) => [
          ...['write', 'read'].map((action) => at(ms, action, node, { key: pick(random, keys) })),
          at(ms, pick(random, ['recover', 'recover', 'wipe']), node),
        ]);
        const settings = { mode, resolve: pick(random, ['lww', 'siblings']), initial: pick(random, ['', 'name=0']) };
        await play('replication', { settings: { ...profile, ...settings }, actions, untilMs: repairedMs }, seed);
        const numbered = simulate(settings, actions, 2000);
        const written = ['0'];
        const withValues = actions.map((each, index) => {
          if (each.action !== 'write' || !numbered.results[index]!.ok) return each;
          written.push(pick(random, values));
          return { ...each, args: { ...each.args, value: written.at(-1)! } };
        });
        const inWords = (field: string, value: unknown): unknown =>
          /^(value|kept|versions)$/.test(field) && value !== null
            ? String(value).replace(/\d+/g, (n) => written[Number(n)]!)
            : value;
        assert.equal(
          JSON.stringify(simulate(settings, withValues, 2000).events),
          JSON.stringify(numbered.events, inWords),
        );
      }
    });

  for (const picture of Object.keys(concept.pictures))
    it(`draws the values, and a good read like a stale one (${picture})`, () => {
      const [mode, near, far] = picture === 'versions' ? ['multi-leader', 'l1', 'l2'] : ['async', 'p1', 'r1'];
      const draw = (node: string, write = save(100, near), initial = 'name=Alex') => {
        const drawn = pictureOf(
          concept as never,
          simulate({ mode, picture, initial }, [write, at(190, 'read', node)]).moment,
        );
        const answers = drawn.labels.filter(({ priority }) => priority === 'answer');
        return {
          answer: answers.map(({ role, text }) => `${role} ${text}`).join(),
          marks: JSON.stringify({ ...drawn, labels: [] }),
        };
      };
      assert.equal(draw(far).answer, 'fail Stale read: name=Alex');
      assert.equal(draw(near).answer, 'ok Read: name=Sam');
      for (const value of ['Alex', 'Sam']) assert.match(draw(far).marks, new RegExp(`"text":"(name=)?${value}"`));
      const plain = draw(near, at(100, 'write', near), '');
      assert.match(plain.answer, /^ok Read: (p1 had write 1|x=1)$/);
      assert.equal(plain.marks.includes('"id":"read","tone":"ok"'), mode === 'async');
    });

  it('rejects what it cannot store whole, in every mode', () => {
    for (const mode of ['async', 'multi-leader', 'leaderless']) {
      const writes = [{ value: 'x'.repeat(65) }, { key: 'a=b' }, ...[...'abcda'].map((key) => ({ key }))];
      const { results } = simulate(
        { mode },
        writes.map((args) => at(1, 'write', undefined, args)),
      );
      assert.deepEqual(
        results.map((result) => result.ok || result.id!.split('.').at(-1)),
        ['invalid-value', 'invalid-key', true, true, true, 'too-many-keys', true],
      );
    }
  });

  it('parses initial values as people type them', () => {
    const parsed = (text: string) => parseEntries(text)?.map(({ key, value }) => `${key}:${value}`);
    assert.deepEqual(parsed(' name = Lee, Sam, sum=$1,000;\n城市=東京, q="a=b", '), [
      'name:Lee, Sam',
      'sum:$1,000',
      '城市:東京',
      'q:a=b',
    ]);
    for (const text of ['Alex', 'name=', '=Alex', 'a=1 b=2', 'a=1, a=2', 'a=1,b=1,c=1,d=1,e=1'])
      assert.equal(parsed(text), undefined, text);
  });
});
