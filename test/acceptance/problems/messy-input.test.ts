/**
 * Sloppily typed values must either parse to the intended value or be reported. They must never silently change the
 * run.
 */
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import { pick } from '../../../src/models/kernel/testing.ts';
import type { RandomStream } from '../../../src/models/kernel/model.ts';
import { parseSetting, wordsOf } from '../../../src/models/kernel/settings.ts';
import type { SettingSpec } from '../../../src/models/kernel/settings.ts';

/** Ways in which authors and their editors mangle text. */
const habits: readonly ((text: string) => string)[] = [
  (text) => ` ${text} `,
  (text) => `${text}\u00a0`,
  (text) => `“${text}”`,
  (text) => `”${text}″`,
  (text) => `'${text}'`,
  (text) => text.toUpperCase(),
  (text) => text.replace(/[!-~]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) + 0xfee0)),
  (text) => text.replace(/-/g, '–'),
  (text) => text.replace(/-/g, '−'),
  (text) => text.replace(/(\d)(ms|s|min|h)\b/g, '$1 $2'),
  (text) => text.replace(/(\d)(ms|s|min|h)\b/g, '$1\u202f$2'),
  (text) =>
    text
      .replace(/(\d)ms\b/g, '$1 milliseconds')
      .replace(/(\d)s\b/g, '$1 sec')
      .replace(/(\d)min\b/g, '$1 minutes'),
  (text) => text.replace(/%/g, ' %'),
  (text) => text.replace(/,/g, ', '),
  (text) => text.replace(/,/g, '，'),
  (text) => text.replace(/,/g, '; '),
  (text) => text.replace(/\|/g, ' ｜ '),
  (text) => (/[,\s]/.test(text) ? text : text.replace('.', ',')),
  (text) => text.replace(/-/g, ' '),
  (text) => text.replace(/-/g, '_'),
  (text) => `\ufeff${text}`,
];
/** Uppercasing is unsafe for node ids, and decimal commas are unsafe in lists. */
const inCapitals = habits[5]!;
const withComma = habits[17]!;

/** A random well-formed value for a setting, or null if it takes free text. */
function clean(spec: SettingSpec, random: RandomStream): string | null {
  const whole = (low = 0, high = low + 9): number => random.integer(low, Math.max(low, Math.min(high, low + 40)));
  const duration = (low = 0, high = 9000): string =>
    pick(random, [1, 1000]) === 1000 && high >= 2000 && low <= 1000
      ? `${pick(random, [1, 1.5, 2])}s`
      : `${Math.min(high, Math.max(low, whole(Math.max(1, low), high)))}ms`;
  switch (spec.kind) {
    case 'integer':
      return String(whole(spec.min, spec.max));
    case 'number':
      return String(Math.min(spec.max ?? 9, (spec.min ?? 0) + pick(random, [0.5, 1.25, 2])));
    case 'share':
      return pick(random, ['0.1', '2.5%', '40%', '1']);
    case 'duration':
      return duration(spec.min, spec.max);
    case 'pair':
      return pick(random, ['150ms 300ms', '1s 2s', '200ms']);
    case 'list':
      if (spec.duration) return pick(random, ['40ms,60ms', '1.5s', '10ms,2s']);
      return spec.number ? pick(random, ['1,2,4', '1.5', '3']) : null;
    case 'groups':
      return pick(random, ['n1|n2,n3', 'n1,n2|n3']);
    case 'enum':
      return pick(random, wordsOf(spec));
    default:
      return null;
  }
}

describe('sloppy values', () => {
  for (const slug of slugs)
    it(`of ${slug} parse like the clean ones, or are reported`, async () => {
      const { settings } = await conceptOf(slug);
      const random = Stream.named(20, slug);
      let understood = 0;
      let tried = 0;
      for (const [name, spec] of Object.entries(settings))
        for (let round = 0; round < 120; round++) {
          const wanted = clean(spec, random);
          if (wanted === null) break;
          const one = pick(random, habits);
          const other = pick(random, habits);
          if (spec.kind === 'groups' && [one, other].includes(inCapitals)) continue;
          if (spec.kind === 'list' && [one, other].includes(withComma)) continue;
          const careless = other(one(wanted));
          const meant = parseSetting(careless, spec);
          const { value } = parseSetting(wanted, spec);
          tried += 1;
          if (meant.fault === undefined) {
            assert.deepEqual(canonical(meant.value), canonical(value), `${name}="${careless}" for "${wanted}"`);
            understood += 1;
          }
        }
      assert.ok(understood >= 0.9 * tried, `${understood} of ${tried} understood`);
    });
});

/** Normalizes durations, so that `1500ms` equals `1.5s`. */
const canonical = (value: unknown): string =>
  String(value).replace(/(\d+(?:\.\d+)?)s\b/g, (all, digits: string) =>
    all.endsWith('ms') ? all : `${Number(digits) * 1000}ms`,
  );
