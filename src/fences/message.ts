import type { Phrase, PhraseValues } from '../story/text/strings.ts';
import { fenceMessages } from '../languages/en/messages.ts';

export type MessageId = keyof typeof fenceMessages;

/** Avoids `defineMessages`, because fences are parsed before the code of the elements has loaded. */
export const message = (id: MessageId, values: PhraseValues): Phrase => ({ id, template: fenceMessages[id], values });
