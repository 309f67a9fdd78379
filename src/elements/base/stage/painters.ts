/** Entry points to the painters. The 2D one is bundled with the element, and the 3D one is lazy-loaded. */
import { memoized } from '../../../models/kernel/memoized.ts';
import type { FlatMarks } from '../../../scene/flat/marks.ts';
import { FlatPainter } from '../../../scene/flat/painter.ts';
import { loadPart } from '../page/load-part.ts';
import { Page } from '../page/page.ts';
import { chosenView } from '../page/view-choice.ts';
import { withoutGpu } from './webgl-support.ts';
import type { FrameClock, Painter, Renderer } from '../../../scene/painter.ts';

/** The services shared by a document's diagrams, created on first use. */
export const pageOf = memoized(
  (document: Document): Page =>
    new Page(
      document,
      (clock) => loadRenderer(document, clock),
      undefined,
      () => withoutGpu(document),
    ),
);

async function loadRenderer(document: Document, clock: FrameClock): Promise<Renderer> {
  const { SharedRenderer } = await loadPart(() => import('../../../scene/webgl/index.ts'));
  return new SharedRenderer(document, clock, () => chosenView(document) === '3d');
}

export function flatPainter(document: Document, marks: readonly FlatMarks[]): Painter {
  return new FlatPainter(document, marks);
}
