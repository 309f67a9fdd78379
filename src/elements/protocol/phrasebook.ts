/**
 * Translates what a built-in protocol's code says. The code is a file that authors copy, and its texts are part of the
 * run, so it speaks English and knows no string ids. A text is recognized by its English template instead.
 */
import type { StringId } from '../../languages/words.ts';
import { namesOf } from '../../story/text/faults-in-force.ts';
import { onlyNodes } from '../../story/text/names.ts';
import type { Strings, Translate } from '../../story/text/strings.ts';

const placeholder = /\{(\w+)(?:\|([^{}]*))?\}/g;
/** Such as `n1, n2 and n3`. */
const nodeList = /^n\d+(?:, n\d+)* and n\d+$/;

function patternOf(template: string): RegExp {
  const source = template.replace(/[.*+?^$()[\]\\]|\|(?![^{}]*\})/g, '\\$&');
  const groupOf = (_: string, name: string, forms?: string): string =>
    forms === undefined ? `(?<${name}>${/^(count|number)/.test(name) ? '\\d+' : '.+?'})` : `(?:${forms})`;
  return new RegExp(`^${source.replace(placeholder, groupOf)}$`);
}

/** @param templates - What the code says, by the id of the string to show for it. */
export function phrasebook(templates: Strings) {
  // The template with the most words of its own wins.
  const phrases = Object.entries(templates)
    .map(([id, each]) => ({ id, pattern: patternOf(each), weight: each.replace(placeholder, '').length }))
    .filter(({ weight }) => weight > 0)
    .sort((a, b) => b.weight - a.weight);
  const phraseOf = (own: string) => phrases.find(({ pattern }) => pattern.test(own));

  function say(own: string, text: Translate): string {
    if (nodeList.test(own)) return namesOf({ text, name: onlyNodes() }, own.split(/, | and /)).names;

    const phrase = phraseOf(own);
    if (!phrase) return text.wording?.label(own) ?? own;
    const values = Object.entries(phrase.pattern.exec(own)!.groups ?? {}).map(
      ([name, value]) => [name, name.startsWith('count') ? Number(value) : say(value, text)] as const,
    );
    return text(phrase.id as StringId, Object.fromEntries(values));
  }

  return { say, idOf: (own: string) => phraseOf(own)?.id as StringId | undefined };
}
