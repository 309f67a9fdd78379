import { drawStage } from '../../../scene/kits/server-ring.ts';
import { drawSpokes } from '../drawing/links.ts';
import { drawLogs } from '../drawing/logs.ts';
import { isTrio, trioLayout } from '../drawing/trio-layout.ts';
import { ringLayout } from '../drawing/ring-layout.ts';
import { drawServers, termBadges, termInWords } from '../drawing/servers.ts';
import type { RaftPicture } from '../raft-cluster.types.ts';

/** Every server with its timer, term and log, and all messages between servers. */
export const whole: RaftPicture = {
  omits: ['client', 'voters'],
  draw(moment, picture) {
    const layout = isTrio(moment)
      ? trioLayout(moment, { records: 'indexes', size: 1.28, count: moment.tall ? 4 : 6 })
      : ringLayout(moment);
    drawStage(picture, layout);
    drawSpokes(moment, layout, picture);
    drawLogs(moment, layout, picture);
    // A large ring, or any ring on a phone, has room only for the short form of a term.
    drawServers(
      moment,
      layout,
      picture,
      termBadges(moment, moment.state.members.size > (moment.tall ? 3 : 5) ? undefined : termInWords),
    );
    return { ...layout, entriesLabel: 'AppendEntries', namesMajority: true };
  },
};
