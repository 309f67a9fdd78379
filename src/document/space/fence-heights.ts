import { toHtml } from '../../fences/render.ts';
import { descendantsOf } from '../../fences/tree.ts';
import type { FenceElement } from '../../fences/tree.ts';
import { isSizedByText, sizedByText } from '../../loader/space-rules.ts';
import { cached } from '../../scene/cached.ts';
import { parseTree } from '../source/elements.ts';
import { heightsOf } from './measure.ts';

/** A generator that watches files renders every post again after each save. */
const byFence = new Map<string, string[]>();
const keptFences = 2000;

/** Gives each script and system in a rendered fence the style that carries its heights. */
export function addHeights(fence: FenceElement): void {
  const sized = descendantsOf([fence]).filter(({ tag }) => isSizedByText(tag));
  if (sized.length === 0) return;

  const html = toHtml(fence);
  const measure = () => parseTree(html, []).querySelectorAll(sizedByText).map(heightsOf);
  const heights = cached(byFence, html, measure, keptFences);
  for (const [at, { attributes }] of sized.entries()) if (heights[at]) attributes.set('style', heights[at]);
}
