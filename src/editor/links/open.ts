import { decodeLink } from './link.ts';

/** The text that a URL's fragment opens, or null if it is not a link to a text. Rejects with a message for the user. */
export async function textOfFragment(fragment: string): Promise<string | null> {
  return decodeLink(fragment);
}
