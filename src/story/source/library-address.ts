/** Where a page has the library, and how markup for another page names that place. Copy HTML and Share both use this. */

/** Matches the path of a script that is the library. */
export const libraryFile = /(?:^|\/)ds-elements(?:@[^/]+|(?:\.classic|\.all|\.min)?\.js)?$/;

const loopback = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/** A file's URL for a published page. Readers cannot reach the author's computer, so a URL there loses its host. */
export function publicAddress(url: string): string {
  const [, host = '', rest = ''] = /^https?:\/\/([^/]+?)(?::\d+)?\/+(.*)/.exec(url) ?? [];
  return loopback.test(host) ? `/${rest}` : url;
}
