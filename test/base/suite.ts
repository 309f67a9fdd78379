/**
 * Conformance tests for every diagram. Call from the element's own test file: `describeFigure('ds-hash-ring',
 * DsHashRing)`.
 *
 * Tests of base class behaviour run only on the toy element, unless `DS_DEEP=1` is set.
 */
import { assert } from '../assert.ts';
import { pairs } from '../sample.ts';
import { isDeep } from '../options.ts';
import { common } from '../../src/story/settings/common-settings.ts';
import type { DsDiagram } from '../../src/elements/base/diagram.ts';
import type { ErrorDetail } from '../../src/elements/base/events.ts';
import { forgetWarnings } from '../../src/elements/base/checks/problems.ts';
import { attributeOf, fallbackOf, wordsOf as choicesOf } from '../../src/models/kernel/settings.ts';
import { settingsOf } from '../../src/story/settings/settings.ts';
import type { SettingSpec, SettingValue } from '../../src/models/kernel/settings.ts';
import type { HasSettings } from '../../src/story/settings/settings.ts';
import { until } from '../until.ts';

const markup = '<img src=x onerror="document.documentElement.dataset.injected=1">';
const long = 'x'.repeat(100_000);
const nonsense: readonly string[] = [
  '',
  ' ',
  'NaN',
  '-1',
  '1e9',
  '999999999999',
  '0x10',
  markup,
  long,
  '{"a":1}',
  '__proto__',
  '\u0000\u202e',
  '🙂'.repeat(1000),
  'null',
  ';',
  '|',
];
/** Settings that get no sample value, because they control playback or loading. */
const steering = [
  'fault',
  'paused',
  'time',
  'until',
  'loop',
  'speed',
  'scenario',
  'src',
  'sync',
  'expect',
  'loading',
  'view',
];

/** Whether the element's own code sees the value of a setting. */
export const reachesConcept = (name: string): boolean =>
  !Object.hasOwn(common, name) || ['seed', 'scenario', 'names', 'expect'].includes(name);

/** Lists whose items the diagram checks. */
const commonSamples: { readonly [name: string]: string } = {
  bodies: 'drums',
  cargo: 'ticket',
  picture: 'whole',
  mention: 'changes',
  readout: 'none',
};

/** A sample attribute value for a setting, usually not its default. */
function sampleValue(spec: SettingSpec): string {
  switch (spec.kind) {
    case 'integer':
      return String(Math.min(spec.max ?? 3, Math.max(spec.min ?? 2, spec.fallback === 2 ? 3 : 2)));
    case 'number':
      return String(Math.min(spec.max ?? 2, Math.max(spec.min ?? 2, 2)));
    case 'share':
      return '10%';
    case 'duration':
      return `${Math.min(spec.max ?? 40, Math.max(spec.min ?? 40, 40))}ms`;
    case 'pair':
      return '200ms 400ms';
    case 'list':
      return spec.number ? '2,1' : spec.duration ? '20ms, 30ms' : spec.words ? (choicesOf(spec)[0] ?? '') : 'one, two';
    case 'groups':
      return '';
    case 'enum':
      return choicesOf(spec).at(-1) ?? '';
    case 'string':
      return 'seven';
    case 'boolean':
      return '';
  }
}

function propertyOf(figure: HasSettings, name: string): SettingValue {
  return figure.readSetting(name);
}

function assignTo(figure: HasSettings, name: string, value: unknown): void {
  (figure as unknown as { [key: string]: unknown })[name] = value;
}

/** Runs `work` and returns the warnings it logged. Any other console output still fails the test. */
async function warningsOf(work: () => Promise<void>): Promise<readonly string[]> {
  const lines: string[] = [];
  const { warn } = console;
  forgetWarnings();
  console.warn = (line: unknown) => lines.push(String(line));
  try {
    await work();
  } finally {
    console.warn = warn;
  }
  return lines;
}

const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));

/**
 * `written` overrides sample values by property name, for settings whose generated sample would conflict with others.
 */
export function describeFigure<Config extends object, State>(
  tag: string,
  element: new () => DsDiagram<Config, State>,
  written: { readonly [name: string]: string } = {},
): void {
  type Figure = DsDiagram<Config, State>;
  const specs = [...settingsOf(element)];
  const testsBase = isDeep || tag === 'ds-toy';
  const samples = specs
    .filter(([name, spec]) => !steering.includes(name) && spec.kind !== 'groups')
    // A mesh names its nodes after its services.
    .filter(([name]) => name !== 'names' || tag !== 'ds-service-mesh')
    // An element without optional layers accepts no value for `show`.
    .filter(([name, spec]) => name !== 'show' || (spec.kind === 'list' && choicesOf(spec).length > 0))
    .map(([name, spec]) => ({
      name,
      attribute: attributeOf(name, spec),
      text: written[name] ?? commonSamples[name] ?? sampleValue(spec),
      boolean: spec.kind === 'boolean',
    }));
  const bodies: HTMLElement[] = [];

  /** Mounts a diagram in the viewport, paused by default. */
  async function show(
    attributes: { readonly [name: string]: string } = { paused: '' },
    children: readonly Node[] = [],
  ): Promise<Figure> {
    const box = document.createElement('div');
    box.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 900px; height: 700px;';
    const figure = document.createElement(tag) as Figure;
    for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
    figure.append(...children);
    box.append(figure);
    document.body.append(box);
    bodies.push(box);
    await figure.updateComplete;
    return figure;
  }

  function removeDiagrams(): void {
    for (const box of bodies.splice(0)) box.remove();
  }

  /**
   * For a test that sets every sample at once. Some samples have no effect on a given diagram, and a background check
   * says so if it finishes before the test does. Removing the diagrams stops that check.
   */
  const allowingIdleSamples = (test: () => Promise<void>) => async (): Promise<void> => {
    const lines = await warningsOf(() => test().finally(removeDiagrams));
    assert.deepEqual(
      lines.filter((line) => !/has no trail|changed nothing in the picture/.test(line)),
      [],
    );
  };

  const keep = (figure: Figure) =>
    JSON.stringify({ ...figure.snapshot(), values: specs.map(([name]) => String(propertyOf(figure, name))) });
  const press = (target: Element, key: string) =>
    target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, composed: true, cancelable: true }));

  describe(`<${tag}>, like every diagram,`, () => {
    afterEach(removeDiagrams);

    it('renders a picture and reports its view', async () => {
      const figure = await show({ paused: '', view: '2d' });
      assert.deepEqual(await figure.ready, { view: '2d' });
      assert.ok(figure.shadowRoot?.querySelector('.canvas > *'), 'there is a surface');
      assert.ok(figure.summary().length > 10);
    });

    it(
      'reaches the same state regardless of how and in what order its attributes are set',
      allowingIdleSamples(async () => {
        const forward = await show();
        for (const { attribute, text } of samples) forward.setAttribute(attribute, text);
        const wanted = keep(forward);

        const backward = await show();
        for (const { attribute, text } of [...samples].reverse()) backward.setAttribute(attribute, text);
        assert.equal(keep(backward), wanted, 'backwards');

        const parsed = await show(
          Object.fromEntries([['paused', ''], ...samples.map(({ attribute, text }) => [attribute, text])]),
        );
        assert.equal(keep(parsed), wanted, 'before it was connected');

        const assigned = await show();
        for (const { name, text, boolean } of samples) assignTo(assigned, name, boolean ? true : text);
        assert.equal(keep(assigned), wanted, 'by property');

        for (const { attribute } of samples) forward.removeAttribute(attribute);
        const plain = await show();
        assert.equal(keep(forward), keep(plain), 'removed again');
      }),
    );

    it("keeps each setting's type and bounds for invalid attribute values, reports them, and repeats no warning", async () => {
      const figure = await show();
      const errors: ErrorDetail[] = [];
      figure.addEventListener('ds-error', ({ detail }) => errors.push(detail));
      const tested = specs.filter(
        ([name, spec]) => spec.kind !== 'boolean' && name !== 'src' && (testsBase || reachesConcept(name)),
      );
      const spread = pairs(tested, nonsense, tag);
      const lines = await warningsOf(async () => {
        for (const [name, spec] of tested) {
          const others = spread.flatMap(([[each], text]) => (each === name ? text : []));
          // Settings of one kind share their parser. The three fixed values test this setting's own message and bounds.
          const texts = testsBase ? nonsense : ['NaN', '-1', '999999999999', ...others];
          for (const text of new Set(texts)) {
            figure.setAttribute(attributeOf(name, spec), text);
            await figure.updateComplete;
            const value = propertyOf(figure, name);
            assert.equal(typeof value, typeof fallbackOf(spec), `${name}="${text.slice(0, 30)}"`);
            // A default may be out of bounds, as a sentinel that defers to other settings.
            if (typeof value === 'number' && value !== fallbackOf(spec)) {
              if ('min' in spec && spec.min !== undefined) assert.ok(value >= spec.min, `${name} is ${value}`);
              if ('max' in spec && spec.max !== undefined) assert.ok(value <= spec.max, `${name} is ${value}`);
            }
            assert.equal(figure.getAttribute(attributeOf(name, spec)), text, 'the attribute stays as it was written');
          }
          figure.removeAttribute(attributeOf(name, spec));
          await figure.updateComplete;
        }
      });
      assert.equal(new Set(lines).size, lines.length, 'each line once');
      for (const [name, spec] of specs)
        if (reachesConcept(name) && ['integer', 'number', 'share', 'duration', 'pair', 'enum'].includes(spec.kind))
          assert.ok(
            errors.some(({ attribute, value }) => attribute === attributeOf(name, spec) && value === 'NaN'),
            `${name} is reported`,
          );
      for (const line of lines) {
        assert.ok(line.startsWith(`${tag}: `), line);
        assert.ok(line.length < 700, `${line.length} characters`);
      }
      assert.ok(
        errors.length > 0 &&
          errors.every(
            ({ code, recoverable, message }) => code.startsWith('bad-') && recoverable && message.length < 700,
          ),
      );
      assert.equal(document.documentElement.dataset['injected'], undefined);
      assert.deepEqual(
        [...(figure.shadowRoot?.querySelectorAll('.error li') ?? [])].map((item) => item.textContent),
        [],
        'messages go with their cause',
      );
    });

    it('survives arbitrary commands, and rejects invalid actions with a reason', async () => {
      const figure = await show();
      for (const text of nonsense) figure.dispatchEvent(Object.assign(new Event('command'), { command: `--${text}` }));
      const result = figure.act('no-such-action', 'n1', { a: [1, { b: null }] });
      assert.ok(!result.ok && result.reason.length > 3, JSON.stringify(result));
      for (const [action, target] of [
        ['crash', long],
        ['crash', markup],
        ['heal', '__proto__'],
      ] as const)
        assert.equal(typeof figure.act(action, target).ok, 'boolean');
      assert.throws(() => figure.act(7 as unknown as string), TypeError);
      assert.throws(() => figure.act('crash', {} as unknown as string), TypeError);
      assert.throws(() => figure.seek(Number.NaN), TypeError);
      assert.throws(() => figure.seek(-1), RangeError);
      assert.throws(() => figure.step(0.5), TypeError);
      assert.throws(() => figure.export('xml'), RangeError);
      // The warnings about the commands come later, if the diagram is still on the page.
      figure.remove();
      forgetWarnings();
    });

    it('returns to the same state after stepping back and forward, and after seeking away and back', async () => {
      const figure = await show();
      figure.step(3);
      const { time, hash } = figure.snapshot();
      figure.step(-1);
      figure.step(1);
      assert.equal(figure.currentTime, time);
      assert.equal(figure.snapshot().hash, hash);
      figure.seek(time * 4);
      figure.seek(time);
      assert.equal(figure.snapshot().hash, hash);
    });

    it('requests no frames while paused', async () => {
      const figure = await show({ paused: '', view: '2d' });
      await figure.ready;
      for (let i = 0; i < 4; i++) await nextFrame();
      assert.equal((figure.constructor as typeof DsDiagram).page(document).ticker.active, false);
    });

    // test/acceptance/runs/sentences.test.ts checks the descriptions of these events.
    it('reports JSON-serializable events and readouts', async () => {
      const figure = await show();
      await figure.seek(figure.pace * 10);
      const events = figure.events();
      assert.ok(events.length > 0, 'something happened');
      for (const { type } of events) assert.match(type, /^[a-z]+(\.[a-z-]+)+$/);
      assert.ok(Object.isFrozen(figure.readouts));
      assert.ok(Object.keys(figure.readouts).length > 0);
      // An optional field may be undefined. JSON would also turn NaN into null, and a Map into an empty object.
      JSON.stringify([events, figure.readouts], (key, value: unknown) => {
        const isPlain =
          typeof value === 'object' && value !== null
            ? Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype
            : typeof value !== 'function' && (typeof value !== 'number' || Number.isFinite(value));
        if (!isPlain) assert.fail(`${key} is ${String(value)}`);
        return value;
      });
    });

    if (!testsBase) return;

    it(
      'adopts properties that were set before it was upgraded',
      allowingIdleSamples(async () => {
        const early = document.createElement(`${tag}-early`) as Figure;
        for (const { name, text, boolean } of samples) assignTo(early, name, boolean ? true : text);
        assignTo(early, 'paused', true);
        document.body.append(early);
        bodies.push(early);
        customElements.define(early.localName, class extends (element as CustomElementConstructor) {});
        await early.updateComplete;

        const usual = await show(
          Object.fromEntries([['paused', ''], ...samples.map(({ attribute, text }) => [attribute, text])]),
        );
        for (const { name } of samples) {
          assert.ok(!Object.hasOwn(early, name), `${name} no longer hides its accessor`);
          assert.equal(propertyOf(early, name), propertyOf(usual, name), name);
        }
        assert.equal(early.playing, false);
        assert.equal(early.snapshot().hash, usual.snapshot().hash);
      }),
    );

    it('coerces property values the same way as attributes', async () => {
      const byProperty = await show();
      const byAttribute = await show();
      await warningsOf(async () => {
        for (const [name, spec] of specs) {
          if (spec.kind === 'boolean' || name === 'src' || name === 'sync') continue;
          for (const text of nonsense) {
            assignTo(byProperty, name, text);
            byAttribute.setAttribute(attributeOf(name, spec), text);
            // A script may write back the automatic default that it has read, although it is out of range.
            const isAutomatic: boolean = text === '-1' && fallbackOf(spec) === -1;
            const expected: SettingValue = isAutomatic ? -1 : propertyOf(byAttribute, name);
            assert.equal(propertyOf(byProperty, name), expected, `${name} = ${text.slice(0, 30)}`);
          }
          for (const value of [Symbol('x'), {}, [], () => 1, NaN, Infinity, Object.create(null)])
            assignTo(byProperty, name, value);
          assignTo(byProperty, name, null);
          byAttribute.removeAttribute(attributeOf(name, spec));
        }
        await byProperty.updateComplete;
        await byAttribute.updateComplete;
      });
    });

    it('keeps running with invalid children, and logs one warning', async () => {
      const children = nonsense.map((text) => {
        const child = document.createElement('ds-at');
        child.setAttribute('time', text);
        child.setAttribute('do', text);
        return child;
      });
      const lines = await warningsOf(async () => {
        const figure = await show({ paused: '' }, children);
        figure.seek(100);
        assert.equal(figure.currentTime, 100);
      });
      assert.equal(lines.length, 1);
      assert.equal(document.documentElement.dataset['injected'], undefined);
    });

    it('logs nothing when a check ends after it was removed, and shows the message if it returns', async () => {
      const lines = await warningsOf(async () => {
        const figure = await show({ paused: '', view: '2d', readout: 'seven' });
        const box = figure.parentElement!;
        // The check starts after this event, and takes several tasks.
        figure.addEventListener('ds-ready', () => figure.remove());
        await new Promise((resolve) => figure.addEventListener('ds-error', resolve));
        assert.equal(figure.isConnected, false);

        box.append(figure);
        await until(() => figure.shadowRoot!.querySelector('.error')!.textContent.includes('seven'), 'the message');
      });
      assert.deepEqual(lines, []);
    });

    it('lets the page cancel actions', async () => {
      const figure = await show();
      figure.addEventListener('ds-act', (event) => event.preventDefault());
      const before = figure.snapshot().hash;
      assert.equal(figure.act('crash', 'n1').ok, false);
      assert.equal(figure.snapshot().hash, before);
    });

    it('restores its snapshot exactly, and provides a permalink', async () => {
      const figure = await show({ paused: '', id: 'saved' });
      figure.step(5);
      const saved = figure.snapshot();
      const other = await show();
      assert.equal(await other.restore(JSON.parse(JSON.stringify(saved)) as typeof saved), true);
      assert.equal(other.snapshot().hash, saved.hash);
      assert.ok(figure.permalink().includes('#ds-saved='));
      await assert.rejects(other.restore({ ...saved, tag: 'ds-other' }), TypeError);
    });

    it('handles keyboard shortcuts only while focus is inside', async () => {
      const figure = await show({ paused: '', time: '0' });
      await figure.ready;
      const passed: string[] = [];
      const listen = (event: KeyboardEvent) => passed.push(event.key);
      document.addEventListener('keydown', listen);
      try {
        press(document.body, '.');
        assert.equal(figure.currentTime, 0);
        const button = figure.shadowRoot?.querySelector('button');
        assert.ok(button);
        press(button, '.');
        assert.ok(figure.currentTime > 0, 'one event on');
        press(button, 'k');
        assert.equal(figure.playing, true);
        press(button, 'k');
        assert.equal(figure.playing, false);
        press(button, 'r');
        assert.equal(figure.currentTime, 0);
        press(button, 'Tab');
        assert.deepEqual(passed, ['.', 'Tab'], 'handled keys do not travel on');
      } finally {
        document.removeEventListener('keydown', listen);
      }
    });

    it('shows its label and hides the canvas from assistive technology', async () => {
      const figure = await show({ paused: '', label: 'Our cluster' });
      await figure.ready;
      assert.ok(figure.shadowRoot?.textContent?.includes('Our cluster'));
      assert.equal(figure.shadowRoot?.querySelector('.canvas')?.getAttribute('aria-hidden'), 'true');
    });

    it('keeps its state when moved, and does not advance while disconnected', async () => {
      const figure = await show();
      figure.seek(200);
      const { hash } = figure.snapshot();
      const elsewhere = document.createElement('section');
      document.body.append(elsewhere);
      bodies.push(elsewhere);
      elsewhere.append(figure);
      assert.equal(figure.snapshot().hash, hash);
      figure.remove();
      await nextFrame();
      assert.equal(figure.snapshot().hash, hash);
      elsewhere.append(figure);
      await until(() => !!figure.shadowRoot?.querySelector('.canvas > :not([opacity])'), 'the picture');
      assert.equal(figure.currentTime, 200);
    });

    it('can be disconnected and reconnected forty times without leaking surfaces', async () => {
      const figure = await show({});
      const box = figure.parentElement;
      assert.ok(box);
      for (let i = 0; i < 40; i++) {
        figure.remove();
        if (i % 10 === 0) await nextFrame();
        box.append(figure);
      }
      await figure.updateComplete;
      await nextFrame();
      assert.ok((figure.shadowRoot?.querySelectorAll('.canvas > *').length ?? 0) <= 2, 'no surface is left over');
      figure.remove();
      await nextFrame();
      await new Promise((resolve) => setTimeout(resolve));
      assert.equal(figure.shadowRoot?.querySelectorAll('.canvas > *').length, 0, 'nothing is kept while it is away');
    });
  });
}
