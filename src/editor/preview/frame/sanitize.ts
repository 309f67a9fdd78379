/** Parses a stranger's HTML, and removes whatever could run, navigate or contact another host. */
import createPurifier from 'dompurify';
import type { Config, RemovedAttribute, RemovedElement } from 'dompurify';
import { protocolScripts } from '../../protocols.ts';

export interface Sanitized {
  /** In a document of its own, where nothing loads. */
  readonly body: HTMLElement;
  /** What was removed, in words for the author. */
  readonly leftOut: readonly string[];
}

const config = {
  // The nodes go straight into the page and are never parsed again, so `-->` in a value cannot end a comment.
  RETURN_DOM: true,
  SAFE_FOR_XML: false,
  // Without forms and named images, nothing can shadow a member of `document`. So a figure may have `id="timeline"`.
  SANITIZE_DOM: false,
  FORBID_TAGS: ['form', 'template', 'audio', 'video', 'source', 'track'],
  FORBID_ATTR: ['srcset', 'background'],
  // Fences have `v-pre`, which keeps Vue out of them.
  ADD_ATTR: ['command', 'commandfor', 'v-pre'],
  ADD_URI_SAFE_ATTR: ['command', 'commandfor'],
  CUSTOM_ELEMENT_HANDLING: { tagNameCheck: () => true },
} satisfies Config;

const purifier = createPurifier(window);
const inertTags = new Set<string>();

// A sequence diagram reads `Bearer <token>` back from the tag that HTML makes of it. Such a tag does nothing.
purifier.addHook('uponSanitizeElement', (node, { tagName, allowedTags }) => {
  if (node instanceof HTMLUnknownElement && !allowedTags[tagName]) inertTags.add(tagName);
  // Decided for each node, because the same name may be an active element inside an `<svg>`.
  if (inertTags.has(tagName)) allowedTags[tagName] = node instanceof HTMLUnknownElement;
});

function isLocal(address: string): boolean {
  try {
    const { origin, protocol } = new URL(address, location.href);
    return origin === location.origin || protocol === 'data:';
  } catch {
    return false;
  }
}

function isRefused({ localName }: Element, name: string, value: string): boolean {
  // A browser may connect to a link's host as soon as the pointer is over it.
  if (/^(?:xlink:)?href$/.test(name)) return !/^[ \t\n]*#/.test(value);
  if (/^(?:data-ds-)?src$/.test(name)) return !isLocal(value);
  // No event has a hyphen in its name, but `on-failure` is ours.
  return /^on(?!-)|^(?:is|nonce|(?:data-ds-)?autofocus)$/.test(name) || (name === 'name' && localName === 'img');
}

purifier.addHook('uponSanitizeAttribute', (element, event) => {
  const name = event.attrName;
  if (isRefused(element, name, element.getAttribute(name) ?? '')) event.keepAttr = false;
  // These values are text to the browser. The sanitizer would trim them, and take `web: 3` for a URL.
  else if (element.localName.includes('-') || element instanceof HTMLUnknownElement || name.startsWith('data-ds'))
    event.forceKeepAttr = true;
});

/** The frame loads the library and the site's protocols itself. */
function isOwnScript(script: Element): boolean {
  const address = script.getAttribute('src') ?? '';
  const name = /([^/]*)\.js(?:[?#]|$)/.exec(address)?.[1] ?? '';
  return /(?:^|\/)(?:ds-elements(?:[.@/]|$)|cdn\/elements\/)/.test(address) || protocolScripts.has(name);
}

const otherSites = 'files from other sites';

function describe(removed: RemovedElement | RemovedAttribute): string | undefined {
  if ('element' in removed) {
    const { element } = removed;
    if (!(element instanceof Element) || element.localName === 'body') return undefined;
    if (element.localName === 'script') return isOwnScript(element) ? undefined : 'scripts';
    return `<${element.localName}>`;
  }
  const name = removed.attribute?.name;
  if (!name || !removed.from.isConnected) return undefined;
  if (name.startsWith('on')) return 'event handlers';
  if (/^javascript:/i.test(removed.attribute!.value.replace(/[\0- ]/g, ''))) return 'scripts';
  if (name.endsWith('href') && removed.from.nodeName.toLowerCase() === 'a') return 'link targets';
  return /(?:src|href)$/.test(name) ? otherSites : `the ${name} attribute`;
}

/** Only for the notice. It is the Content Security Policy that blocks these files. */
const hasRemoteStyles = (body: HTMLElement): boolean =>
  [...body.querySelectorAll('style,[style]')].some((each) =>
    /(?:url\(|image-set\(|@import)[\s'"]*(?:https?:)?\/\//i.test(each.getAttribute('style') ?? each.textContent),
  );

export function sanitize(html: string): Sanitized {
  inertTags.clear();
  // Without `<body>`, the parser would move a leading `<style>` or `<script>` to the head.
  const body = purifier.sanitize(`<!doctype html><body>${html}`, config) as HTMLElement;
  const leftOut = new Set(purifier.removed.flatMap((each) => describe(each) ?? []));
  // The sanitizer does not visit the root, but a page that gets this text would take over the attributes of `<html>`.
  if (body.ownerDocument.documentElement.getAttributeNames().some((name) => name.startsWith('on')))
    leftOut.add('event handlers');
  if (hasRemoteStyles(body)) leftOut.add(otherSites);
  return { body, leftOut: [...leftOut] };
}
