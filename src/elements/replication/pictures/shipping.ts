/** A write on its way to any number of replicas, and what the client is told. */
import { drawLinks } from '../drawing/links.ts';
import { drawRowNotes } from '../drawing/notes.ts';
import { rowsOf } from '../drawing/rows-layout.ts';
import { drawSystem } from '../drawing/system.ts';
import type { ReplicationPicture } from '../replication.types.ts';
import { logs } from './logs.ts';

export const shipping: ReplicationPicture = {
  draw(moment, picture) {
    // The client stands beside the primary, so that its answer is in the sky and not on the links.
    const rows = rowsOf(moment.state, moment.tall, 0);
    const layout = { ...rows, plate: { ...rows.plate, headroom: 3.6 } };
    drawLinks(moment, layout, picture);
    drawSystem(moment, layout, picture, '');
    drawRowNotes(moment, layout, picture);
    return layout;
  },
  omits: ['pins', 'risk', 'lag', 'latency', 'mode', 'timeline', 'heartbeats', 'receipts'],
  isCropped: true,
  follows: true,
  limit: { ...logs.limit, otherwise: 'versions' },
};
