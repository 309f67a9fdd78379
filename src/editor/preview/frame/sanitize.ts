/** Parses a stranger's HTML, and removes whatever could run, navigate or contact another host. */
import createPurifier from 'dompurify';
import type { Config, RemovedAttribute, RemovedElement } from 'dompurify';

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
  ADD_ATTR: ['command', 'commandfor'],
  ADD_URI_SAFE_ATTR: ['command', 'commandfor'],
  CUSTOM_ELEMENT_HANDLING: { tagNameCheck: () => true },
} satisfies Config;

const purifier = createPurifier(window);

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
  return /^on|^(?:is|nonce|(?:data-ds-)?autofocus)$/.test(name) || (name === 'name' && localName === 'img');
}

purifier.addHook('uponSanitizeAttribute', (element, event) => {
  const name = event.attrName;
  if (isRefused(element, name, element.getAttribute(name) ?? '')) event.keepAttr = false;
  // These values are text to the browser. The sanitizer would trim them, and take `web: 3` for a URL.
  else if (element.localName.includes('-') || name.startsWith('data-ds')) event.forceKeepAttr = true;
});

function describe(removed: RemovedElement | RemovedAttribute): string[] {
  return 'element' in removed ? [removed.element.nodeName] : [];
}

export function sanitize(html: string): Sanitized {
  // Without `<body>`, the parser would move a leading `<style>` or `<script>` to the head.
  const body = purifier.sanitize(`<!doctype html><body>${html}`, config) as HTMLElement;
  return { body, leftOut: [...new Set(purifier.removed.flatMap(describe))] };
}
