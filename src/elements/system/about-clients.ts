import { isNamedIn } from '../../models/system/verdicts/index.ts';
import type { EventSentence } from '../../story/text/event-sentence.ts';
import { withNodeNames } from '../../story/text/names.ts';
import { systemOf } from './description.ts';
import type { Id } from './system.types.ts';

/** A sentence about clients, which does not name those that are only guessed. */
export const aboutClients =
  (sentenceOf: EventSentence<Id>): EventSentence<Id> =>
  (event, text, name, settings) => {
    const isNamed = (id: string): boolean => !settings || isNamedIn(systemOf(settings))(id);
    let example: string | undefined;
    const names = withNodeNames(name, (id) => (isNamed(id) ? name(id) : (example = text('system.example-clients'))));
    const said = sentenceOf(event, text, names, settings);
    return example && said.startsWith(example) ? said.charAt(0).toUpperCase() + said.slice(1) : said;
  };
