/** Messages that describe a setting's allowed values, and why a value was not accepted. */
import type { BadValue } from './settings.ts';
import { nearest } from '../../models/kernel/nearest.ts';
import { listedWords, wordsOf } from '../../models/kernel/settings.ts';
import type { SettingSpec } from '../../models/kernel/settings.ts';
import type { Phrase } from '../text/strings.ts';
import { message } from '../text/message.ts';

export function allowedOf(spec: SettingSpec): Phrase {
  switch (spec.kind) {
    case 'integer':
      return message('allowed.integer', { range: rangeOf(spec.min, spec.max) });
    case 'number':
      return message('allowed.number', { range: rangeOf(spec.min, spec.max) });
    case 'share':
      return message('allowed.share', { range: rangeOf(spec.min ?? 0, spec.max ?? 1) });
    case 'duration':
      return message(
        spec.never ? 'allowed.duration-or-never' : spec.end ? 'allowed.duration-or-end' : 'allowed.duration',
        {
          range: rangeOf(spec.min ?? 0, spec.max, 'ms'),
        },
      );
    case 'pair':
      return message('allowed.duration-range', { range: rangeOf(spec.min, spec.max, 'ms') });
    case 'list':
      if (spec.words)
        return wordsOf(spec).length > 0
          ? message('allowed.keywords', { words: wordsOf(spec).join(', ') })
          : message('allowed.nothing');
      if (spec.duration)
        return message('allowed.durations', {
          range: rangeOf(spec.duration.min, spec.duration.max, 'ms'),
        });
      return spec.number
        ? message('allowed.numbers', { range: rangeOf(spec.number.min, spec.number.max) })
        : message('allowed.list', { most: spec.items ?? 1024 });
    case 'groups':
      return message('allowed.groups');
    case 'enum':
      return message('allowed.keyword', { words: listedWords(spec).join(', ') });
    case 'string':
      return message('allowed.string', { most: spec.length ?? 64 });
    case 'boolean':
      return message('allowed.boolean');
  }
}

/** Problems that need a specific explanation, beyond the list of allowed values. */
const causes: { readonly [code in BadValue['code']]?: Parameters<typeof message>[0] } = {
  unit: 'attribute.missing-unit',
  ambiguous: 'attribute.ambiguous-number',
  quote: 'attribute.curly-quotes',
};

/** Gives the markup to write in place of a keyword that is not one of `known`. */
export type Suggest = (value: string, known: readonly string[]) => string | undefined;

/** The message for an invalid value. */
export function problemWithValue(
  { attribute, value, code }: BadValue,
  spec: SettingSpec,
  used: Phrase | string,
  suggest?: Suggest,
): Phrase {
  const cause = causes[code];
  if (cause) return message('attribute.replaced', { attribute, value, why: message(cause), used });
  const why = message('attribute.invalid', { attribute, value, allowed: allowedOf(spec), used });
  if (spec.kind !== 'enum') return why;
  const meant = nearest(value, listedWords(spec));
  const other = suggest?.(value, listedWords(spec)) ?? (meant && `${attribute}="${meant}"`);
  return other ? message('error.did-you-mean', { why, other }) : why;
}

function rangeOf(min: number | undefined, max: number | undefined, unit = ''): Phrase {
  const low = min !== undefined && min !== -Infinity ? `${min}${unit}` : null;
  const high = max !== undefined && max !== Infinity ? `${max}${unit}` : null;
  if (low !== null && high !== null) return message('allowed.range', { low, high });
  return low !== null
    ? message('allowed.min', { low })
    : high !== null
      ? message('allowed.max', { high })
      : { template: '' };
}
