import { checkMessages } from '../../languages/en/messages.ts';
import { defineMessages } from '../text/message.ts';

/** Messages of the lazy-loaded checks, which a page without mistakes does not download. */
export const checkMessage = defineMessages(checkMessages);
