/** The callout on a client whose request a partition has rejected, or answered with a stale value. */
import { hasUnknownOutcome } from '../../../models/cap-theorem/service.ts';
import { hasCuts } from '../../../models/kernel/network-state.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { latest } from '../../../story/picture/answers.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { isOutdated } from './held.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { entry } from './stock.ts';

/** It stays while the client waits for its next answer, so that it does not blink under a steady load. */
function harmTo(moment: CapMoment, client: string): string | undefined {
  const answer = latest(moment, ['cap.response', 'cap.refused'], ({ data }) => data['client'] === client);
  if (!answer) return undefined;

  const { op, key, value, stale, reason } = answer.data;
  if (stale) return moment.text('cap-theorem.harm.stale', { entry: entry(moment, key, value) });
  // A request that got no answer was not rejected, and a write may yet take effect.
  const isRejected = reason && reason !== 'timed-out' && reason !== 'down' && !hasUnknownOutcome(op, reason);
  return isRejected && !isOutdated(moment, answer) ? moment.text('cap-theorem.harm.rejected') : undefined;
}

export function drawHarm(moment: CapMoment, layout: Layout, picture: PictureBuilder): void {
  if (!layout.namesHarm || !shows(moment, 'cause') || !hasCuts(moment.state)) return;

  for (const { id } of moment.state.clients) {
    const text = showsNode(moment, id) && harmTo(moment, id);
    if (text)
      return picture.label({
        id: 'harm',
        node: id,
        at: { ...placeOf(layout, id), y: 0 },
        text,
        role: 'fail',
        ...causeLook,
      });
  }
}
