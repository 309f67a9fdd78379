import { assert } from '../../../test/assert.ts';
import { defaultsOf } from '../../models/kernel/scenario.ts';
import { parseCommands } from '../markup/commands.ts';
import { beyond } from './same-run.ts';
import { elementMarkup } from './write-element.ts';
import type { MarkupSource } from './write-element.ts';
import type { SettingSpec } from '../../models/kernel/settings.ts';

const specs = new Map<string, SettingSpec>([
  ['seed', { kind: 'string', fallback: '1', change: 'restart' }],
  ['scenario', { kind: 'enum', fallback: 'default', words: ['default', 'dark'], change: 'restart' }],
  ['time', { kind: 'duration', fallback: 0, change: 'view' }],
  ['paused', { kind: 'boolean', change: 'view' }],
  ['beacons', { kind: 'integer', fallback: 5, change: 'live' }],
  ['preBlink', { kind: 'boolean', change: 'live' }],
  ['interval', { kind: 'duration', fallback: 500, change: 'live' }],
  ['loss', { kind: 'share', fallback: 0, change: 'live' }],
  ['label', { kind: 'string', fallback: '', change: 'view' }],
]);
const usual = { seed: '1', scenario: 'default', beacons: 5, preBlink: false, interval: 500, loss: 0, label: '' };
const figured = (more: Partial<MarkupSource> = {}): MarkupSource => ({
  tag: 'ds-toy',
  specs,
  settings: usual,
  defaults: {},
  actions: [],
  notes: [],
  timeMs: 0,
  playing: true,
  text: '',
  ...more,
});

describe('a run as markup', () => {
  it('is a bare tag if nothing differs from the defaults', () => {
    assert.equal(elementMarkup(figured()), '<ds-toy>\n</ds-toy>');
  });

  it('writes non-default settings as escaped attributes, with the opening tag on its own line', () => {
    const settings = { ...usual, seed: 'a "b" <c>', preBlink: true, interval: 1200, loss: 1e-7, label: 'x & y' };
    assert.equal(
      elementMarkup(figured({ settings, timeMs: 1234.567, playing: false, text: 'Two &lt; three' })),
      [
        '<ds-toy seed="a &quot;b&quot; &lt;c&gt;" pre-blink interval="1.2s" loss="0.0000001" label="x &amp; y" time="1234.567ms" paused>',
        'Two &lt; three',
        '</ds-toy>',
      ].join('\n'),
    );
  });

  it('omits the scenario’s settings and actions, and writes the author’s overrides', () => {
    const scenario = {
      settings: { beacons: 3 },
      actions: [{ timeMs: 5, action: 'crash', target: 'n1' }],
      stillMs: 0,
      seed: 7,
    };
    const settings = { ...usual, scenario: 'dark', seed: '7', beacons: 3 };
    const actions = [
      { timeMs: 5, action: 'crash', target: 'n1' },
      { timeMs: 5, action: 'crash', target: 'n1' },
      { timeMs: 900, action: 'recover' },
    ];
    assert.equal(
      elementMarkup(figured({ defaults: defaultsOf(scenario), settings, actions: beyond(actions, scenario.actions) })),
      [
        '<ds-toy scenario="dark">',
        '  <ds-at time="5ms" do="crash" target="n1"></ds-at>',
        '  <ds-at time="900ms" do="recover"></ds-at>',
        '</ds-toy>',
      ].join('\n'),
    );
    assert.equal(
      elementMarkup(figured({ defaults: defaultsOf(scenario), settings: { ...settings, beacons: 5, seed: '1' } })),
      '<ds-toy seed="1" scenario="dark" beacons="5">\n</ds-toy>',
    );
  });

  it('writes action arguments as attributes, or inside do if the name is reserved', () => {
    const action = {
      timeMs: 10,
      action: 'do-it',
      args: { loadFactor: 1.25, value: 'a "b"', time: 3, title: 'it\'s "so"; x=1', on: true },
    };
    const written = elementMarkup(figured({ actions: [action] }));
    assert.equal(
      written.split('\n')[1],
      '  <ds-at time="10ms" do="do-it time=3 title=&quot;it\'s &quot;\'&quot;\'&quot;so&quot;\'&quot;\'&quot;; x=1&quot;" load-factor="1.25" value="a &quot;b&quot;" on="true"></ds-at>',
    );
    const parsed = parseCommands('do-it time=3 title="it\'s "\'"\'"so"\'"\'"; x=1"');
    assert.deepEqual(parsed.ok && parsed.commands[0]?.args, { time: 3, title: 'it\'s "so"; x=1' });
  });

  it('keeps captions', () => {
    assert.equal(
      elementMarkup(
        figured({
          notes: [
            { fromMs: 0, untilMs: 2000, text: 'a < b' },
            { fromMs: 5, untilMs: Infinity, text: 'c' },
          ],
        }),
      )
        .split('\n')
        .slice(1, 3)
        .join(),
      '  <ds-note time="0ms" until="2s">a &lt; b</ds-note>,  <ds-note time="5ms">c</ds-note>',
    );
  });

  it('keeps a written value that is the default or is off, because the story may have another', () => {
    const settings = { beacons: 5, preBlink: false };
    assert.equal(
      elementMarkup(figured({ settings, defaults: null })),
      '<ds-toy beacons="5" pre-blink="false">\n</ds-toy>',
    );
  });

  it('names `default` if a tag without `scenario` would play another story', () => {
    assert.equal(elementMarkup(figured({ needsScenario: true })), '<ds-toy scenario="default">\n</ds-toy>');
  });
});
