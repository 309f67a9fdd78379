/** What is said of a description that cannot be used as it stands. Fetched when there is something to say. */
import { cures } from '../../models/system/configuration/cures.ts';
import type { Problem } from '../../models/system/configuration/problems.ts';
import type { SourcedSlip } from '../../models/system/reading/read.ts';
import type { faults, suggestion } from '../../models/system/reading/sentences.ts';
import { places, sentencesOf } from '../../models/system/reading/sentences.ts';
import { nearest } from '../base/checks/index.ts';
import type { Phrase } from '../base/text/index.ts';
import type { unread } from './flowcharts.ts';

const placed = '{place}, {value}: {why}';
const further = 'There are {count} more.';

/** Keys of their translations. */
export type SystemDoubt =
  | (typeof cures)[keyof typeof cures]
  | (typeof faults)[keyof typeof faults]
  | (typeof places)[keyof typeof places]
  | typeof suggestion
  | typeof placed
  | typeof unread
  | typeof further;

/** More than anybody reads at a time. */
const most = 8;

function phraseOf({ place, value, fault, values = {} }: Problem): Phrase {
  const why = { template: cures[fault], values };
  return value === ''
    ? { template: places.node, values: { piece: place, why } }
    : { template: placed, values: { place, value, why } };
}

/** The same mistake in several places is reported once, with a list of the places. */
function merged(phrases: readonly Phrase[]): readonly Phrase[] {
  const groups = new Map<string, readonly Phrase[]>();
  for (const phrase of phrases) {
    const { why, value, name } = phrase.values ?? {};
    const key = JSON.stringify([phrase.template, why, value, name]);
    groups.set(key, [...(groups.get(key) ?? []), phrase]);
  }
  return [...groups.values()].map((group) => {
    const list = (name: string): string => {
      const all = [...new Set(group.map(({ values }) => values?.[name]))];
      return [...all.slice(0, most), ...(all.length > most ? ['…'] : [])].join(', ');
    };
    const { template, values } = group[0]!;
    return { template, values: { ...values, line: list('line'), piece: list('piece'), place: list('place') } };
  });
}

/** One phrase of whole sentences. */
export function phrasesOf(slips: readonly SourcedSlip[], problems: readonly Problem[]): readonly Phrase[] {
  const all = merged([...sentencesOf(slips, nearest), ...problems.map(phraseOf)]);
  if (all.length === 0) return [];
  const more: Phrase = { template: further, values: { count: all.length - most } };
  const phrases = all.length > most ? [...all.slice(0, most), more] : all;
  return [
    {
      template: phrases.map((_, at) => `{${at}}`).join(' '),
      values: Object.fromEntries(phrases.map((phrase, at) => [String(at), phrase])),
    },
  ];
}
