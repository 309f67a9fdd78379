/** Ways to show the records that a group has yet to commit. */
import type { LabelMark, Point } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import type { Bookmark } from './bookmarks.ts';
import { TRAY_FRONT, tileX } from './layout.ts';
import type { Scene } from './layout.ts';

/** Dashes under those records, `gap` in front of the lane. Returns where they end, if there is room for them. */
function underline({ state, layout, picture }: Scene, mark: Bookmark, gap: number) {
  const { id, lane, x, index, lag, role } = mark;
  const end = {
    x: tileX(layout, lane.placeOf(lane.highWatermark) - 0.5),
    z: lane.z + (TRAY_FRONT + gap + 0.24 * index) * layout.size,
  };
  if (lag === 0 || end.x <= x || layout.rows.length > 4 || state.groups.size > 3) return undefined;
  const points = [{ x, z: lane.z + TRAY_FRONT * layout.size }, { x, z: end.z }, end];
  picture.paint({ form: 'line', id: `${id}/lag`, tone: ROLES[role].line, points, dash: 'dash' });
  return end;
}

const labelOf = ({ lane }: Bookmark, at: Point, text: string, side: LabelMark['side']) =>
  ({ id: `${lane.id}/lag`, at, text, role: 'text', side, ground: 'plain' }) as const;

/** Writes under the dashes from their start, as far as the names at both ends of the lane allow. */
function nameUnderline({ tall, layout, picture }: Scene, mark: Bookmark, z: number, text: string): void {
  const x = Math.min(Math.max(mark.x, layout.tilesX + 0.3), layout.endX - (tall ? 0.36 : 0.19) * text.length);
  const label = labelOf(mark, { x, y: -0.35 * layout.size, z }, text, 'right');
  picture.label({ ...label, role: mark.role, priority: 'note', sure: true, small: true });
}

/** Underlines each group's lag. The first lane names the longest line. */
export function drawLagLines(scene: Scene, marks: readonly Bookmark[]): void {
  const { text, tall, layout } = scene;
  const [oldest] = [...marks].sort((a, b) => a.offset - b.offset);
  for (const mark of marks) {
    const end = underline(scene, mark, 0.5);
    if (!end || tall || mark !== oldest || mark.place < 0 || mark.lane.id !== layout.rows[0]!.id) continue;
    const front = end.z + 0.24 * (marks.at(-1)!.index - mark.index) * layout.size;
    nameUnderline(scene, mark, front, text('message-queue.lag'));
  }
}

/** Underlines the lag of a lane's only group, and counts it. Returns whether there is room for that. */
export function drawLagCount(scene: Scene, mark: Bookmark): boolean {
  const end = underline(scene, mark, 0.4);
  if (end) nameUnderline(scene, mark, end.z, scene.text('message-queue.lag-count', { count: mark.lag }));
  return end !== undefined;
}

/** A bracket under the log, from a lone bookmark to the end of the pile of later records. */
export function drawLagBracket({ text, layout, picture }: Scene, [mark, other]: readonly Bookmark[]): void {
  // Further along the lane, the bracket's name would cover the results.
  if (!mark || other || mark.place < 0 || mark.place > 1) return;
  const { lane, x, role } = mark;
  if (lane.later === 0 || lane.highWatermark !== lane.endOffset) return;
  const from = x + 0.3;
  const to = tileX(layout, layout.slots - 0.6);
  const z = lane.z + TRAY_FRONT * layout.size + 0.05;
  const points = [
    { x: from, y: 0, z },
    { x: from, y: -0.3, z },
    { x: to, y: -0.3, z },
    { x: to, y: 0, z },
  ];
  // Under the pile, no arrow leads to a result.
  const label = labelOf(mark, { x: from + 0.88 * (to - from), y: -0.3, z }, text('message-queue.lag-short'), 'centre');
  picture.paint({ form: 'line', id: label.id, tone: ROLES[role].line, over: true, points });
  picture.label({ ...label, link: label.id, role, priority: 'note', ground: 'disc', sure: true });
}
