/** Reserves the space of the fences that a Markdown plugin renders. */
import { toHtml } from '../../fences/render.ts';
import { descendantsOf, element } from '../../fences/tree.ts';
import type { FenceElement } from '../../fences/tree.ts';
import { sizedByText } from '../../loader/space-rules.ts';
import { parseTree } from '../source/elements.ts';
import { heightsOf } from './measure.ts';
import { stylesFor } from './styles.ts';

/**
 * Adds the heights to a rendered fence, and returns the elements that go before it. The rules are in a link, because
 * Vue rejects a `<style>` element in a template, and React escapes its text.
 *
 * @param linked - The rules that the file already has.
 */
export function reserveSpaceFor(fence: FenceElement, linked: Set<string>): FenceElement[] {
  const root = parseTree(toHtml(fence), []);
  const heights = root.querySelectorAll(sizedByText).map(heightsOf);
  const sized = descendantsOf([fence]).filter(({ tag }) => sizedByText.split(',').includes(tag));
  for (const [at, { attributes }] of sized.entries()) if (heights[at]) attributes.set('style', heights[at]);
  const css = stylesFor(root);
  if (linked.has(css)) return [];
  linked.add(css);
  const href = `data:text/css,${encodeURI(css).replaceAll('&', '%26')}`;
  return [element('link', Object.entries({ rel: 'stylesheet', href }), [])];
}
