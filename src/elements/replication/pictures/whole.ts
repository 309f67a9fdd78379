/** A row for each server, with its log and its status. */
import { drawTally } from '../drawing/client.ts';
import { drawLinks } from '../drawing/links.ts';
import { drawStatuses } from '../drawing/notes.ts';
import { rowsOf } from '../drawing/rows-layout.ts';
import { drawSystem } from '../drawing/system.ts';
import type { ReplicationPicture } from '../replication.types.ts';

export const whole: ReplicationPicture = {
  draw(moment, picture) {
    const { state, tall } = moment;
    const layout = rowsOf(state, tall);
    drawLinks(moment, layout, picture);
    drawSystem(moment, layout, picture, '');
    drawStatuses(moment, layout, picture);
    if (!tall) drawTally(moment, layout, picture);
    return { ...layout, labelsReads: true };
  },
  omits: ['latency', 'receipts'],
};
