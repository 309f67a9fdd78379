/** How far each replica is behind, and the writes that this puts at risk. */
import { isPeers } from '../../../models/replication/peers/state.ts';
import { drawTally } from '../drawing/client.ts';
import { drawLatencies, drawLinks } from '../drawing/links.ts';
import { drawStackNotes } from '../drawing/notes.ts';
import { fitsTrio, trioOf } from '../drawing/trio-layout.ts';
import { drawSystem } from '../drawing/system.ts';
import type { ReplicationPicture } from '../replication.types.ts';

export const lag = {
  draw(moment, picture) {
    const layout = trioOf(moment.state, moment.tall);
    drawLinks(moment, layout, picture);
    drawLatencies(moment, layout, picture);
    drawSystem(moment, layout, picture);
    drawStackNotes(moment, layout, picture);
    drawTally(moment, layout, picture);
    return { ...layout, labelsReads: true };
  },
  omits: ['pins', 'timeline', 'heartbeats', 'receipts'],
  isCropped: true,
  limit: {
    fits: ({ state }) => !isPeers(state) && fitsTrio(state),
    text: 'replication.limit.two-replicas',
    otherwise: 'logs',
  },
} satisfies ReplicationPicture;
