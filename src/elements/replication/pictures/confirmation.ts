/** When a write is confirmed: its copy travels out, an acknowledgement comes back, and the client gets a receipt. */
import { isPeers } from '../../../models/replication/peers/state.ts';
import type { ReplicationState } from '../../../models/replication/state.ts';
import { shows } from '../../../story/picture/layers.ts';
import { fanOf, fitsFan } from '../drawing/fan-layout.ts';
import { drawLatencies, drawLinks, isAnswering } from '../drawing/links.ts';
import { drawStackNotes } from '../drawing/notes.ts';
import { fitsTrio, trioOf } from '../drawing/trio-layout.ts';
import { keepReceiptsRoom } from '../drawing/client.ts';
import { drawSystem } from '../drawing/system.ts';
import type { ReplicationPicture } from '../replication.types.ts';

/**
 * @param mostInTrio - With more servers than this, the replicas stand in a row.
 * @param headroom - The room above the client.
 */
export function confirmationPicture(mostInTrio: number, headroom = 2.6): ReplicationPicture {
  const needsFan = ({ servers }: ReplicationState): boolean => servers.size > mostInTrio;

  return {
    draw(moment, picture) {
      const { state, tall } = moment;
      const hasReceipts = shows(moment, 'receipts');
      const layout = { ...(needsFan(state) ? fanOf(state, tall) : trioOf(state, tall, headroom)), hasReceipts };

      if (hasReceipts) keepReceiptsRoom(moment, layout, picture);
      drawLinks(moment, layout, picture, isAnswering);
      drawLatencies(moment, layout, picture);
      drawSystem(moment, layout, picture, layout.isFan && (tall || layout.places.size > 4) ? '' : undefined);
      // The receipts and the callout leave room for a lagging replica's dot, but not for its note.
      drawStackNotes({ ...moment, omitted: new Set(moment.omitted).add('lag') }, layout, picture);
      return layout;
    },
    omits: ['pins', 'risk', 'mode', 'timeline', 'heartbeats'],
    isCropped: true,
    follows: true,
    limit: {
      fits: ({ state }) => !isPeers(state) && (needsFan(state) ? fitsFan : fitsTrio)(state),
      text: 'replication.limit.five-replicas',
      otherwise: 'shipping',
    },
  };
}

export const confirmation = confirmationPicture(3);
