/** Words the problems in a script. It loads only for a script that has some. */
import type { Problem } from '../../models/script/script.ts';
import { problemWords } from '../../languages/en/script.ts';
import { defineMessages } from '../../story/text/message.ts';
import type { Phrase } from '../../story/text/strings.ts';

const message = defineMessages(problemWords);

/** A problem of the text, or one between the text and its tag. */
export type Worded = Omit<Problem, 'code' | 'fault'> & { readonly code: Problem['code'] | 'pace-in-text' };

export const phraseOf = ({ line, code, values }: Worded): Phrase =>
  message('script.error.at-line', { line: String(line), why: message(`script.error.${code}`, values) });
