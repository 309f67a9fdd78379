/** Custom element registration. */
import { version } from '../../../story/version.ts';

const warned = new Set<string>();

/**
 * Defines a tag unless it is already defined, so that two copies of the library can share a page. Warns once if their
 * versions differ. Does nothing without custom element support (Node).
 */
export function define(tag: string, element: CustomElementConstructor): void {
  if (typeof customElements === 'undefined') return;
  const known = customElements.get(tag) as (CustomElementConstructor & { readonly version?: string }) | undefined;
  if (!known) {
    customElements.define(tag, element);
    return;
  }
  if (known === element || known.version === version || warned.has(tag)) return;
  warned.add(tag);
  console.warn(
    `ds-elements: <${tag}> is already defined by version ${known.version ?? 'unknown'}; version ${version} will not redefine it.`,
  );
}
