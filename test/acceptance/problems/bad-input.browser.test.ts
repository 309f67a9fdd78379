/** Given bad input, a diagram keeps running and reports the problem and the fallback value. */
import type { ErrorDetail } from '../../../src/elements/base/events.ts';
import { attributeOf, fallbackOf } from '../../../src/models/kernel/settings.ts';
import { settingsOf } from '../../../src/story/settings/settings.ts';
import type { SettingSpec } from '../../../src/models/kernel/settings.ts';
import { assert } from '../../assert.ts';
import {
  clear,
  elements,
  figureIn,
  firstLike,
  forgetWarnings,
  inside,
  isRepresentative,
  messagesOf,
  put,
  warningsOf,
} from '../support.ts';
import type { Figure } from '../support.ts';
import { pairs, sample } from '../../sample.ts';
import { withoutDelays } from '../../timers.ts';

const markup =
  '<img src=x onerror="document.documentElement.dataset.ran=1"><script>document.documentElement.dataset.ran=1</script>';
const long = 'y'.repeat(100_000);
const table: readonly string[] = ['', '-1', '9'.repeat(40), 'NaN', '1e9', 'sideways', markup, long];
/** Settings of these kinds must reject every value in `never`. */
const strict: readonly SettingSpec['kind'][] = ['integer', 'number', 'share', 'duration', 'pair', 'enum'];
const never = ['-1', 'NaN', '1e9', 'sideways', markup, long];
const commands = [
  ...table,
  'crash nobody',
  'crash "',
  'seek never',
  'step 1e9x',
  'no-such-thing',
  `crash ${markup}`,
  `set name=__proto__ value=1`,
  `set name=seed value=2`,
];
const commandCases = pairs(elements, commands, 'invalid commands');

/** Each value reaches each setting, either as an attribute or as a property. */
const rowsFor = (name: string, route: 'attribute' | 'property') =>
  pairs([...table.entries()], ['attribute', 'property'], name).flatMap(([row, each]) => (each === route ? [row] : []));

function assign(figure: Figure, name: string, value: unknown): void {
  (figure as unknown as { [name: string]: unknown })[name] = value;
}

/** Some errors are detected at the end of one render and reported in the next. */
async function settled(figure: Figure): Promise<void> {
  await figure.updateComplete;
  await Promise.resolve();
  await figure.updateComplete;
}

for (const { tag, type, node } of elements) {
  const specs = [...settingsOf(type)].filter(([name]) => name !== 'src');

  describe(`<${tag}> with bad input`, () => {
    beforeEach(forgetWarnings);
    afterEach(() => {
      clear();
      assert.equal(document.documentElement.dataset['ran'], undefined, 'nothing of it was run');
    });

    it('ignores invalid commands, and names the unknown node when it rejects an action', async () => {
      const figure = figureIn(put(`<${tag} paused view="2d"></${tag}>`));
      await figure.ready;
      const { hash } = figure.snapshot();
      await warningsOf(() =>
        withoutDelays(async () => {
          for (const [, text] of commandCases.filter(([element]) => element.tag === tag)) {
            figure.dispatchEvent(Object.assign(new Event('command'), { command: `--${text}` }));
            assert.equal(figure.snapshot().hash, hash, text.slice(0, 40));
          }
          await figure.updateComplete;
        }),
      );
      assert.equal(figure.snapshot().hash, hash);
      for (const [action, target] of [
        ['crash', 'nobody'],
        ['recover', 'n99'],
        ['crash', '__proto__'],
        ['crash', ''],
      ] as const) {
        const result = figure.act(action, target);
        assert.ok(!result.ok && result.reason.length > 5, `${action} ${target}`);
        if (target.length > 1) assert.ok(result.reason.includes(target), `${action} ${target}: ${result.reason}`);
      }
      const far = figure.act('crash', long);
      assert.ok(!far.ok && far.reason.length < 600);
      assert.equal(figure.snapshot().hash, hash, 'refusals leave no trace');
      // Otherwise a check that is still pending could warn before afterEach runs.
      clear();
    });

    // describeFigure() already tests invalid attributes on every element.
    if (!isRepresentative(tag)) return;

    /** Sets each of the settings to its values from the table. Returns the errors, keyed by row and attribute. */
    async function write(
      figure: Figure,
      route: 'attribute' | 'property',
      settings = specs,
    ): Promise<Map<string, ErrorDetail>> {
      const reported = new Map<string, ErrorDetail>();
      let at = '';
      figure.addEventListener('ds-error', ({ detail }) => reported.set(`${at} ${detail.attribute ?? ''}`, detail));
      for (const [name, spec] of settings) {
        const attribute = attributeOf(name, spec);
        if (spec.kind === 'boolean') continue;
        for (const [row, text] of rowsFor(name, route)) {
          at = `${row}`;
          if (route === 'attribute') figure.setAttribute(attribute, text);
          else assign(figure, name, text);
          await settled(figure);
          // The diagram loads the check of `fault` on demand.
          if (name === 'fault') await import('../../../src/story/checks/fault.ts').then(() => settled(figure));
          const detail = reported.get(`${row} ${attribute}`);
          // A script may write back the automatic default that it has read, although it is out of range.
          const isAutomatic: boolean = text === '-1' && fallbackOf(spec) === -1 && !figure.hasAttribute(attribute);
          if (strict.includes(spec.kind) && never.includes(text))
            assert.equal(Boolean(detail), !isAutomatic, `whether ${attribute}="${text.slice(0, 20)}" was reported`);
          if (!detail) continue;
          assert.equal(detail.attribute, attribute);
          assert.equal(detail.recoverable, true);
          const shown = messagesOf(figure).find((message) => message.includes(`${attribute}="`));
          assert.ok(shown, `${attribute}="${text.slice(0, 20)}" is told on the page`);
          assert.ok(shown.includes(text.slice(0, 8)), `${shown} names the value`);
          if (name === 'fault' && shown.includes('does not take fault')) assert.match(shown, /Write scenario="none"/);
          else assert.match(shown, / is not .+; using .+|: .+; .+/, 'what is allowed, and what holds');
          assert.ok(shown.length < 600, `${shown.length} characters`);
        }
        if (route === 'attribute') figure.removeAttribute(attribute);
        else assign(figure, name, null);
        await figure.updateComplete;
      }
      return reported;
    }

    it('reports an invalid attribute with a message on the page, an event and a single warning', async function () {
      const first = figureIn(put(`<${tag} paused view="2d"></${tag}>`));
      await first.ready;
      const lines = await warningsOf(async () => {
        const reported = await write(first, 'attribute');
        assert.ok(reported.size > 40, `${reported.size} reported`);
      });
      assert.equal(new Set(lines).size, lines.length, 'no line twice');
      for (const line of lines) assert.ok(line.startsWith(`${tag}: `), line);
      for (const [name, spec] of specs)
        if (strict.includes(spec.kind))
          assert.ok(
            lines.some((line) => line.includes(`${attributeOf(name, spec)}="`)),
            `${name} was warned of`,
          );
      const reasons = lines
        .map((line) => /^\S+ (\S+?)=".*?" is not (.*); /s.exec(line))
        .filter((match) => match !== null)
        .map(([, attribute, allowed]) => `${attribute} ${allowed}`);
      assert.ok(reasons.length > 20);

      const second = figureIn(put(`<${tag} paused view="2d"></${tag}>`));
      await second.ready;
      const again = await warningsOf(async () => {
        const reported = await write(second, 'attribute', sample(specs, 6, 'repeated warnings'));
        assert.ok(reported.size > 0);
      });
      assert.deepEqual(again, [], 'the same on another figure is on the page, not on the console again');
      second.reset();
      assert.equal(second.act('crash', firstLike(node)).ok, true, 'it works');
      assert.deepEqual(messagesOf(second), []);
    });

    it('survives invalid values in every setting property except `src`', async function () {
      const figure = figureIn(put(`<${tag} paused view="2d"></${tag}>`));
      await figure.ready;
      await warningsOf(async () => {
        const reported = await write(figure, 'property');
        assert.ok(reported.size > 40, `${reported.size} reported`);
        for (const [name] of specs)
          for (const value of [-1, 1e21, NaN, -Infinity, 1e9, undefined, null, {}, [], Symbol('s')])
            assign(figure, name, value);
        await figure.updateComplete;
        for (const [name] of specs) assign(figure, name, null);
        assign(figure, 'paused', true);
        await figure.updateComplete;
      });
      figure.reset();
      assert.equal(figure.act('crash', firstLike(node)).ok, true, 'it works');
    });

    it('shows a visible error message', async () => {
      const figure = figureIn(put(`<${tag} paused view="2d"></${tag}>`));
      await figure.ready;
      await warningsOf(async () => {
        figure.setAttribute('speed', 'sideways');
        await figure.updateComplete;
      });
      const item = inside(figure).querySelector('.error li');
      assert.ok(item);
      const { width, height } = item.getBoundingClientRect();
      assert.ok(width > 100 && height > 12, `${width} × ${height}`);
      assert.equal(getComputedStyle(item).visibility, 'visible');
      assert.match(item.textContent ?? '', /speed="sideways" is not a.*0\.1.*16.*; using 1/s);
    });

    it('reports an invalid URL and falls back to the attributes', async () => {
      const figure = figureIn(put(`<${tag} scenario="default" time="0" paused view="2d"></${tag}>`));
      await figure.ready;
      const { hash } = figure.snapshot();
      await warningsOf(async () => {
        for (const src of [
          'data:text/plain,nonsense',
          'javascript:document.documentElement.dataset.ran=1',
          'ftp://x',
          `data:application/json,${encodeURIComponent(JSON.stringify({ tag: 'ds-other' }))}`,
        ]) {
          const told = new Promise<ErrorDetail>((resolve) =>
            figure.addEventListener('ds-error', ({ detail }) => resolve(detail), { once: true }),
          );
          figure.setAttribute('src', src);
          const { code, attribute } = await told;
          assert.equal(`${code} ${attribute ?? ''}`, 'bad-source src', src);
          assert.equal(figure.snapshot().hash, hash);
        }
      });
    });

    it('keeps running with invalid children, and logs a single warning about them', async () => {
      const box = document.createElement('div');
      const figure = document.createElement(tag) as HTMLElement as Figure;
      figure.setAttribute('paused', '');
      figure.setAttribute('view', '2d');
      for (const text of table) {
        for (const name of ['ds-at', 'ds-note', 'div']) {
          const child = document.createElement(name);
          const prefix = name === 'div' ? 'data-ds-' : '';
          if (prefix) child.dataset['ds'] = text === '' ? 'at' : text === '-1' ? 'note' : text.slice(0, 200);
          child.setAttribute(`${prefix}time`, text);
          child.setAttribute(`${prefix}until`, text);
          child.setAttribute(`${prefix}do`, text);
          child.setAttribute(`${prefix}target`, text);
          child.textContent = text.slice(0, 5000);
          figure.append(child);
        }
      }
      box.append(figure);
      const lines = await warningsOf(async () => {
        put('').append(box);
        await figure.ready;
        figure.seek(3000);
        await figure.updateComplete;
      });
      // Several of the valid notes start at 0, which triggers a different warning.
      const unusable = lines.filter((line) => !line.includes('is replaced before it can be read'));
      assert.equal(unusable.length, 1, lines.join('\n'));
      assert.ok(messagesOf(figure).length >= 1);
      assert.equal(figure.currentTime, 3000);
      assert.equal(inside(figure).querySelector('img, script'), null);
      clear();
    });
  });
}
