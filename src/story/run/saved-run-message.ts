/** Builds the messages about a saved run that cannot be read or replayed. */
import { savedRunMessages } from '../../languages/en/messages.ts';
import { defineMessages, PhraseError } from '../text/message.ts';

export const savedRunMessage = defineMessages(savedRunMessages);

export const savedRunError = (...message: Parameters<typeof savedRunMessage>): PhraseError =>
  new PhraseError(savedRunMessage(...message));
