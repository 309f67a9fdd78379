import { assert } from '../../../test/assert.ts';
import { optionalConfig } from './optional-config.ts';
import type { OptionalConfig } from './optional-config.ts';
import { settingsBy } from './settings.ts';
import type { SettingTable } from './settings.ts';
import { RandomSettings } from './testing/random-settings.ts';

const optional = { change: 'live', isOptional: true } as const;
const table = {
  nodes: { kind: 'integer', fallback: 3, change: 'live' },
  limit: { kind: 'integer', fallback: 2, min: 1, max: 1000, ...optional },
  loss: { kind: 'share', fallback: 0, ...optional },
  idle: { kind: 'duration', fallback: 100, min: 1, max: 3_600_000, never: true, ...optional },
  backoff: { kind: 'pair', fallback: '1ms 2ms', min: 1, max: 500, ...optional },
  delays: { kind: 'list', fallback: '', duration: { max: 500 }, ...optional },
  weights: { kind: 'list', fallback: '1', number: { min: 0, max: 9, fallback: 1 }, ...optional },
  order: { kind: 'enum', fallback: 'fifo', words: ['fifo', 'lifo'], ...optional },
  strict: { kind: 'boolean', change: 'restart', isOptional: true },
} as const satisfies SettingTable;

type Config = OptionalConfig<typeof table>;

const full: Required<Config> = {
  limit: 1,
  loss: 0.5,
  idleUs: 1500,
  backoffUs: [10_000, 20_000],
  delaysUs: [1000, 300_000],
  weights: [3, 0],
  order: 'lifo',
  strict: true,
};

describe('the configuration of optional settings', () => {
  it('is empty at the defaults', () => {
    assert.deepEqual(optionalConfig(table, settingsBy(table, { nodes: 9 })), {});
  });

  it('has every other value, with durations in µs', () => {
    const given = { limit: 1, loss: 0.5, idle: 1.5, backoff: '10ms 20ms', delays: '1ms 300ms', weights: '3 0' };
    assert.deepEqual(optionalConfig(table, { ...given, order: 'lifo', strict: true }), full);
    assert.deepEqual(optionalConfig(table, { idle: Infinity }), { idleUs: Infinity });
  });
});

describe('random optional settings', () => {
  const drawn = (from: SettingTable, given: Config = {}): readonly Config[] =>
    Array.from({ length: 200 }, (_, seed) => new RandomSettings(from, seed).addTo(given));

  it('cover every kind, with defaults, small values and both ends of a range', () => {
    const configs = drawn(table);
    assert.deepEqual(new Set(configs.flatMap(Object.keys).sort()), new Set(Object.keys(full).sort()));
    const limits = configs.flatMap(({ limit }) => limit ?? []);
    assert.deepEqual([Math.min(...limits), Math.max(...limits)], [1, 1000]);
    assert.ok(limits.some((limit) => limit > 2 && limit < 10));
    assert.ok(limits.length < configs.length / 2);
  });

  it('keep their values when a setting is added before them', () => {
    const more = drawn({ added: { kind: 'boolean', ...optional }, ...table });
    assert.deepEqual(
      more.map(({ added: _added, ...config }: Config & { added?: boolean }) => config),
      drawn(table),
    );
  });

  it("keep the values of a swarm's own draw", () => {
    assert.ok(drawn(table, { limit: 7 }).every(({ limit }) => limit === 7));
  });

  it('change during a run if they are live, and are removed by the resets', () => {
    const settings = new RandomSettings(table, 1);
    const reconfigure = settings.reconfigure<Config>();
    const apply = (config: Config, actions: ReturnType<typeof settings.resets>): Config =>
      actions.reduce((before, { args }) => reconfigure(before, String(args!['name']), args!['value'])!, config);
    const changed = apply({}, Array.from({ length: 100 }, () => settings.changes()).flat());
    assert.ok(Object.keys(changed).length > 0 && !('strict' in changed));
    assert.deepEqual(apply(changed, settings.resets()), {});
  });
});
