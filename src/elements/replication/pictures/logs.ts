/** The logs of any number of servers, in columns, so that they can be compared. */
import { isPeers } from '../../../models/replication/peers/state.ts';
import { drawTally } from '../drawing/client.ts';
import { drawLinks } from '../drawing/links.ts';
import { drawRowNotes } from '../drawing/notes.ts';
import { rowsOf } from '../drawing/rows-layout.ts';
import { drawSystem } from '../drawing/system.ts';
import type { ReplicationPicture } from '../replication.types.ts';

export const logs = {
  draw(moment, picture) {
    const layout = rowsOf(moment.state, moment.tall);
    drawLinks(moment, layout, picture);
    drawSystem(moment, layout, picture, '');
    drawRowNotes(moment, layout, picture);
    if (!moment.tall) drawTally(moment, layout, picture);
    return { ...layout, labelsReads: true };
  },
  omits: ['pins', 'latency', 'heartbeats', 'receipts'],
  isCropped: true,
  limit: { fits: ({ state }) => !isPeers(state), text: 'replication.limit.one-primary' },
} satisfies ReplicationPicture;
