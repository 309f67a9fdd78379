/** Recorded runs from a file named by `src`. */
import { savedRunError } from './saved-run-message.ts';
import { MessageError } from '../text/message.ts';
import { utf8Text } from '../text/utf8.ts';
import { longestFile } from './snapshot.ts';

/**
 * Fetches a recorded run, or a file that `imports` converts to one. Rejects with a message that explains the problem.
 */
export async function fetchSource(
  address: string,
  base: string,
  signal: AbortSignal,
  imports?: (text: string) => unknown,
): Promise<unknown> {
  let url: URL;
  try {
    url = new URL(address, base);
  } catch {
    throw savedRunError('saved-run.invalid-url');
  }
  if (url.protocol !== 'https:' && url.protocol !== 'http:') throw savedRunError('saved-run.invalid-protocol');
  const response = await fetch(url, { signal, credentials: 'same-origin' });
  if (!response.ok) throw savedRunError('saved-run.http-status', { status: String(response.status) });
  if (Number(response.headers.get('content-length') ?? 0) > longestFile)
    throw new MessageError('saved-run.file-too-large');
  const text = utf8Text(new Uint8Array(await response.arrayBuffer()));
  if (text === null) throw savedRunError('saved-run.invalid-encoding');
  return parseSource(text, imports);
}

/** Reads the text of a `src` file, for the page and the commands alike. Throws a message that explains the problem. */
export function parseSource(text: string, imports?: (text: string) => unknown): unknown {
  if (text.length > longestFile) throw new MessageError('saved-run.file-too-large');
  // Our own snapshots start with their format name.
  if (imports && !text.slice(0, 64).includes('"ds-snapshot"')) return imports(text);
  const depth = nestingDepth(text);
  if (depth > 16) throw savedRunError('saved-run.too-deep');
  try {
    return JSON.parse(text.replace(/^\ufeff/, ''));
  } catch {
    throw savedRunError('saved-run.file-not-json');
  }
}

/** The maximum nesting depth of brackets outside strings, in one pass. */
export function nestingDepth(text: string): number {
  let depth = 0;
  let most = 0;
  let quoted = false;
  for (let i = 0; i < text.length; i++) {
    const character = text[i];
    if (quoted) {
      if (character === '\\') i += 1;
      else if (character === '"') quoted = false;
    } else if (character === '"') quoted = true;
    else if (character === '{' || character === '[') most = Math.max(most, (depth += 1));
    else if (character === '}' || character === ']') depth -= 1;
  }
  return most;
}
