/** A trace file can hold tokens, queries and user ids, so a build publishes only the run that its diagram replays. */
import { isLocal } from '../assets/references.ts';
import type { Folder } from '../assets/folder.ts';
import { attributeOf, descendants, parseDocument } from '../../document/article/tree.ts';
import type { Element } from '../../document/article/tree.ts';
import { decode, encode } from '../../document/source/encoding.ts';
import { snapshotOf } from '../../elements/observability/observability.imports.ts';
import { parseSource } from '../../story/run/recorded-run.ts';

const replaysTraces = (element: Element): boolean =>
  element.tagName === 'ds-observability' || attributeOf(element, 'data-ds')?.trim().toLowerCase() === 'observability';

/** The files that a post's diagrams read traces from, as absolute paths, so that another URL of one is known too. */
export async function tracesOf(
  post: { path: string; html: string },
  sources: { readonly folder: Folder; pathOf(url: string, from: string): Promise<string> },
): Promise<string[]> {
  const urls = descendants(parseDocument(post.html))
    .filter(replaysTraces)
    .flatMap((element) => ['src', 'data-ds-src'].map((name) => attributeOf(element, name)?.trim() ?? ''))
    .filter(isLocal);
  const traces: string[] = [];
  for (const url of urls) {
    const entry = await sources.folder.find(await sources.pathOf(url, post.path));
    if (entry) traces.push(entry.path);
  }
  return traces;
}

/** The run that a page makes of a trace file. Undefined if the file is a saved run already. Throws if it is neither. */
export function reducedTrace(bytes: Uint8Array): Uint8Array | undefined {
  let reduced: Uint8Array | undefined;
  parseSource(decode(bytes), (text) => (reduced = encode(JSON.stringify(snapshotOf(text)))));
  return reduced;
}
