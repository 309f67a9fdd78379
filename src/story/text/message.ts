/** Builds and formats warnings and errors for authors. */
import { messages } from '../../languages/en/messages.ts';
import { fill } from './strings.ts';
import type { Phrase, PhraseValues } from './strings.ts';

export type MessageId = keyof typeof messages;

/** Returns a function that builds the messages of an English table. */
export const defineMessages =
  <Id extends string>(english: Readonly<Record<Id, string>>) =>
  (id: Id, values?: PhraseValues): Phrase => ({ id, template: english[id], ...(values && { values }) });

export const message = defineMessages(messages);

/** The ids of a message and of the messages nested in it, outermost first. */
export const idsOf = ({ id, values = {} }: Phrase): readonly string[] => [
  ...(id === undefined ? [] : [id]),
  ...Object.values(values).flatMap((value) => (typeof value === 'object' ? idsOf(value) : [])),
];

/** Formats a phrase in English. */
export function inEnglish({ template, values }: Phrase): string {
  return values
    ? fill(template, values, (value) => (typeof value === 'object' ? inEnglish(value) : String(value)))
    : template;
}

/** Joins phrases as consecutive sentences. */
export const joinMessages = (phrases: readonly Phrase[]): Phrase => ({
  template: phrases.map((_, n) => `{${n}}`).join('. '),
  values: Object.fromEntries(phrases.map((phrase, n) => [String(n), phrase])),
});

/** An error whose message is a phrase. */
export class PhraseError extends TypeError {
  readonly phrase: Phrase;
  constructor(phrase: Phrase) {
    super(inEnglish(phrase));
    this.phrase = phrase;
  }
}

export class MessageError extends PhraseError {
  constructor(id: MessageId, values?: PhraseValues) {
    super(message(id, values));
  }
}

/** An error's message as a phrase. Browser messages are not translated. */
export function errorMessage(error: unknown): Phrase {
  return error instanceof PhraseError
    ? error.phrase
    : { template: error instanceof Error ? error.message : String(error) };
}
