/** Error messages for an invalid description. Lazy-loaded only if there are errors. */
import { cures } from '../../models/system/configuration/advice.ts';
import type { NodeDescription } from '../../models/system/configuration/description.ts';
import type { Problem } from '../../models/system/configuration/problems.ts';
import type { SourcedSyntaxProblem } from '../../models/system/reading/read.ts';
import { sentencesOf, wrap } from '../../models/system/reading/sentences.ts';
import { nearest } from '../../story/checks/nearest.ts';
import { unknownBody } from '../../story/checks/unknown-bodies.ts';
import type { Phrase } from '../../story/text/strings.ts';

/** Maximum number of items to list. */
const most = 8;

function phraseOf({ place, value, code, values = {} }: Problem): Phrase {
  const why = { id: `system.config.${code}`, template: cures[code], values };
  return value === ''
    ? wrap('system.error.in-child', { piece: place, why })
    : wrap('system.error.at-value', { place, value, why });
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
    const { id, template, values } = group[0]!;
    return { id, template, values: { ...values, line: list('line'), piece: list('piece'), place: list('place') } };
  });
}

export const bodyPhrases = (parts: readonly NodeDescription[]): readonly Phrase[] =>
  parts.slice(0, most).flatMap(({ name, body = '' }) => unknownBody(`<ds-node name="${name}">`, body));

/** Joins all messages into one phrase of complete sentences. */
export function phrasesOf(
  syntaxProblems: readonly SourcedSyntaxProblem[],
  problems: readonly Problem[],
): readonly Phrase[] {
  const all = merged([...sentencesOf(syntaxProblems, nearest), ...problems.map(phraseOf)]);
  if (all.length === 0) return [];
  const more: Phrase = wrap('system.error.more', { count: all.length - most });
  const phrases = all.length > most ? [...all.slice(0, most), more] : all;
  return [
    {
      template: phrases.map((_, at) => `{${at}}`).join(' '),
      values: Object.fromEntries(phrases.map((phrase, at) => [String(at), phrase])),
    },
  ];
}
