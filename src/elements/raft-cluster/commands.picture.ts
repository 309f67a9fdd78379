/** The logs of a small cluster, with room for the command of each entry. */
import { entryAt } from '../../models/raft-cluster/log.ts';
import { tray } from '../../scene/kits/tray.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { shows } from '../../story/picture/layers.ts';
import { lanesOf } from './lanes.ts';
import type { Layout } from './layout.ts';
import { placeOf } from './raft-cluster.picture.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

/** In world units. The empty entry that starts a term is a thin divider, so that it is not mistaken for a write. */
const size = { log: 3.9, divider: 0.12, letter: 0.25, gap: 0.06, depth: 0.56 } as const;
const longestCommand = 10;

const shorten = (command: string): string =>
  [...command].length > longestCommand ? `${[...command].slice(0, longestCommand - 1).join('')}…` : command;

export function drawCommands(moment: RaftMoment, layout: Layout, picture: PictureBuilder): void {
  const hasTerms = shows(moment, 'terms');
  for (const { member, cells, first } of lanesOf(moment.state, layout.slots)) {
    const { id, durable } = member.node;
    const place = placeOf(layout, id);
    const z = place.z + layout.laneOffset + 0.1;
    tray(picture, { id: `${id}/log`, x: place.x, z, width: size.log, depth: size.depth + 0.16, corner: 0.12 });
    const tiles = cells.flatMap((cell, at) => {
      const entry = entryAt(durable.log, first + at);
      if (!entry) return [];
      const text = shorten(entry.command);
      const width = text === '' ? size.divider : 0.15 + size.letter * Math.max(2, [...text].length);
      return [{ ...cell, index: entry.index, text, width }];
    });
    while (tiles.reduce<number>((sum, { width }) => sum + width + size.gap, size.gap) > size.log) tiles.shift();
    let left = place.x - size.log / 2 + size.gap;
    for (const { state, tint, index, text, width } of tiles) {
      const isCommitted = state === 'solid';
      picture.solid({
        id: `${id}/entry-${index}`,
        entry: `${id}:${index}`,
        shape: 'tile',
        x: left + width / 2,
        z,
        y: 0.004,
        width,
        depth: size.depth,
        height: text === '' ? 0.05 : isCommitted ? 0.18 : 0,
        text,
        shadow: false,
        role: state === 'conflict' ? 'fail' : isCommitted ? 'follower' : 'text',
        ...(text !== '' && !isCommitted
          ? { finish: 'outline', contour: 2 }
          : { tone: member.up ? `term-${hasTerms ? tint : 1}` : 'idle' }),
      });
      left += width + size.gap;
    }
  }
}
