/** The cracks or seams in the floor, and the words beside them. */
import { isCut } from '../../../models/kernel/network-state.ts';
import type { PartitionState } from '../../../models/network-partition/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import type { Layout } from './layout.ts';

/** Whether there is a partition, a flapping one or any cut link. */
export const isParted = ({ wall, flapping, links }: PartitionState): boolean =>
  wall !== null || flapping !== null || links.size > 0;

/** Whether the network was partitioned earlier, which leaves a seam. */
const wasPartitioned = ({ state: { config, flapping, stats }, nowUs }: PartitionMoment): boolean =>
  flapping !== null ||
  stats.vanished > 0 ||
  (config.partition.length > 1 && nowUs > (config.partitionAtUs ?? Infinity));

/** The crack alone would show a cut in both directions. Among more servers, no two names would describe it. */
function drawDirection({ state, text, name }: PartitionMoment, { cracks }: Layout, picture: PictureBuilder): void {
  const ids = [...state.nodes.keys()];
  const [from, ...others] = ids.filter((id) => ids.some((other) => isCut(state.network, id, other)));
  const to = ids.find((id) => id !== from);
  if (ids.length !== 2 || !from || !to || others.length > 0 || !cracks[0]) return;
  picture.label({
    id: 'direction',
    at: { ...cracks[0][cracks[0].length >> 1]!, y: 1.3 },
    text: text('network-partition.one-direction', { from: name(from), to: name(to) }),
    role: 'fail',
    priority: 'answer',
    side: 'above',
    ground: 'disc',
  });
}

export function drawCracks(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const { wall } = moment.state;
  picture.plate(layout.plate);
  if (wall || wasPartitioned(moment))
    layout.cracks.forEach((points, at) => {
      picture.wall({ id: `crack-${at}`, points, state: wall ? 'open' : 'healed' });
    });
  if (wall?.kind === 'one-way') drawDirection(moment, layout, picture);
  if (layout.seam && !isParted(moment.state) && wasPartitioned(moment))
    picture.label({
      id: 'healed',
      at: { ...layout.seam, y: 0 },
      text: moment.text('network-partition.seam'),
      role: 'muted',
      priority: 'hint',
      side: 'centre',
      ground: 'plain',
    });
}

export function drawCrackName({ state, text }: PartitionMoment, { cracks }: Layout, picture: PictureBuilder): void {
  if (!state.wall || state.stats.vanished === 0) return;
  picture.label({
    id: 'dropped',
    at: { ...cracks[0]![0]!, y: 1.3 },
    text: text('network-partition.messages-dropped'),
    role: 'fail',
    priority: 'detail',
    side: 'above',
    ground: 'rim',
  });
}

/** `A`, `B`, … */
export const sideName = (side: number): string => 'ABCDEFGHI'[side] ?? String(side + 1);

export function drawSideNames(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  if (!shows(moment, 'sides')) return;
  layout.yards.forEach((yard, at) => {
    picture.label({
      id: `side-${at}`,
      at: { ...yard, y: 0 },
      text: moment.text('network-partition.side', { side: sideName(at) }),
      role: 'muted',
      priority: 'hint',
      side: 'centre',
      ground: 'plain',
    });
  });
}
