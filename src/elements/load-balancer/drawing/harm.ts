/** The callout that counts the failed requests while a backend has a fault. */
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import { hasOccurredSinceChange } from '../../../story/reader-actions.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { failed } from '../load-balancer.words.ts';
import { endings } from '../present-readouts.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';

/** Otherwise a harmless fault would seem to have caused the failures of an earlier one. */
const hasFailedSinceChange = (moment: BalancingMoment): boolean =>
  endings.some((type) => hasOccurredSinceChange(moment, type, ({ data: { status = 500 } }) => Number(status) >= 500));

/** It points at the first balancer. The answer to a reader's own request takes its place. */
export function drawHarm(moment: BalancingMoment, picture: PictureBuilder, layout: Layout): void {
  const { state, text, readerActions } = moment;
  const isAsked = readerActions && readerActions.at(-1)?.action !== 'request';
  if (!layout.namesHarm || !isAsked || !shows(moment, 'faults') || !showsNode(moment, 'm1')) return;

  const count = failed(moment);
  const hasFault = [...state.backends.values()].some(
    ({ up, frozenSinceUs, slow }) => !up || frozenSinceUs !== null || slow > 1,
  );
  if (count === 0 || !hasFault || !hasFailedSinceChange(moment)) return;
  const words = text('load-balancer.verdict.failed', { count });
  picture.label({
    id: 'harm',
    node: 'm1',
    at: { ...placeOf(layout, 'm1'), y: 0 },
    text: words,
    role: 'fail',
    ...causeLook,
  });
}
