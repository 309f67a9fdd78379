/** Where a saved run goes in the URL of a page. */
import { elementsWithId } from '../../../story/markup/find-diagram.ts';
import { recipeInAddress } from '../../../story/run/snapshot.ts';
import { linkName, mayBeLinked } from '../page/link-target.ts';

/** Common servers reject request lines over 8 kB. */
const longestQuery = 7000;

/** Whether the site chooses its page by the fragment, as in `#/guide`, `#!guide`, or `#guide` with no such element. */
function routesByFragment(page: Document): boolean {
  const { hash } = page.location;
  if (/^#[/!]/.test(hash) || page.querySelector('a[href^="#/"],a[href^="#!/"]')) return true;
  return /^#[\w/-]+$/.test(hash) && !page.getElementById(hash.slice(1));
}

/**
 * What identifies a diagram in a URL: its id, with a number if an earlier post on the page has that id too. Without an
 * id, it is its place among the page's tags of its kind, as in `raft-cluster~1`. One in a shadow root has no such place.
 */
export function idInUrl(diagram: Element): string {
  if (!diagram.id) {
    const place = [...diagram.ownerDocument.getElementsByTagName(diagram.localName)].indexOf(diagram) + 1;
    return place > 0 ? `${linkName(diagram)}~${place}` : '';
  }
  const earlier = elementsWithId(diagram, diagram.id).indexOf(diagram);
  return earlier > 0 ? `${diagram.id}~${earlier + 1}` : diagram.id;
}

/** Parameters that usually choose what a page shows. Many sites leave them out of their canonical addresses. */
const choosing = /^(?:p|page.*|(?:.*_)?id|lang|v|version|tab)$/i;
/** Parameters that usually belong to one visit: tokens, previews and tracking. */
const ofVisit = /token|nonce|secret|key$|auth(?!or)|(?<![a-z])sig(?:nature)?$|session|preview|clid|^utm_|^mc_|^_/i;

/** A path without the endings that a server takes for the same page. It is empty for the home page. */
const pageAt = ({ pathname }: URL | HTMLAnchorElement): string =>
  pathname.replace(/(?:\/|\/index)?(?:\.html|\.php)?$/, '');

/**
 * The address under which the page is shared. It is the page's own, because a canonical address may lead anywhere. That
 * one only shows which parameters the page can do without.
 */
function publicUrl(page: Document): URL {
  const url = new URL(page.location.href);
  // Any other fragment than a route may be private.
  if (!/^#(?:[/!]|[\w/-]+(?:\?|$))/.test(url.hash)) url.hash = '';

  const link = page.querySelector<HTMLLinkElement>('link[rel~="canonical" i][href]');
  // Unlike `new URL()`, an anchor does not throw if the address is invalid.
  const canonical = Object.assign(page.createElement('a'), { href: link?.href ?? '' });
  if (!link || !/^https?:$/.test(canonical.protocol)) return url;

  // Many sites give every page the address of their home page, which then says nothing about this one.
  const isOfPage = pageAt(url) !== '' && pageAt(url) === pageAt(canonical);
  const listed = new URLSearchParams(canonical.search);
  const isNeeded = (name: string): boolean =>
    listed.has(name) || (!ofVisit.test(name) && (!isOfPage || choosing.test(name)));
  url.search = url.search
    .slice(1)
    .split('&')
    .filter((part) => isNeeded(part.split('=')[0]!))
    .join('&');
  return url;
}

/** The URL of the page with a run in its fragment, or in its query if a router needs the fragment. */
export function linkTo(page: Document, id: string, run: string): string {
  const key = `ds-${encodeURIComponent(id)}=`;
  const url = publicUrl(page);
  const others = (query: string): string[] => query.split('&').filter((part) => part && !part.startsWith(key));
  const query = others(url.search.slice(1));
  if (routesByFragment(page)) {
    const [route, rest = ''] = url.hash.split(/\?(.*)/);
    const routeQuery = others(rest);
    (run.length > longestQuery ? routeQuery : query).push(key + run);
    url.hash = routeQuery.length > 0 ? `${route || '#/'}?${routeQuery.join('&')}` : route!;
  } else url.hash = key + run;
  url.search = query.join('&');
  return url.href;
}

/** The run that the page's URL holds for a diagram, or null. Throws `TypeError` if it is corrupt or too long. */
export function linkedRun(diagram: Element): string | null {
  const { location } = diagram.ownerDocument;
  // Most pages are opened without a link, and need not count their diagrams.
  const id = diagram.id || mayBeLinked(diagram) ? idInUrl(diagram) : '';
  // The fragment comes first, so it wins.
  return id && location ? recipeInAddress(location.hash + location.search, id) : null;
}
