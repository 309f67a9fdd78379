/** Draws the client's reads, which only a running system has. */
import { clientId } from '../../../models/replication/state.ts';
import type { Floor, LabelMark, LinePaint, PictureBuilder } from '../../../scene/picture.ts';
import type { ReplicationMoment } from '../replication.types.ts';
import type { readAnswer } from '../values.ts';
import { askedRead } from './client.ts';
import { wayOf } from './layout.ts';
import type { Layout } from './layout.ts';

/** How long a stale read is shown, in ms of playback. */
const READ_MS = 1400;

/** The latest read-back that missed the client's own write, while it is recent. */
function staleRead({ state, nowUs, usPerViewingMs }: ReplicationMoment) {
  const read = state.client.reads.filter(({ expected, seen }) => seen < expected).at(-1);
  return read && nowUs - read.atUs < READ_MS * usPerViewingMs ? read : undefined;
}

function drawArrow(
  layout: Layout,
  node: string,
  look: Pick<LinePaint, 'tone' | 'dash'>,
  picture: PictureBuilder,
): void {
  const { from, to } = wayOf(layout, clientId, node);
  picture.paint({ form: 'line', id: 'read', ...look, arrow: true, points: [from, to] });
}

/** A line to the server, with what it answered. That of a read-back is dotted. */
export function drawRead(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const { text, tall } = moment;
  const from = layout.client;
  const asked = askedRead(moment);
  if (asked) {
    drawArrow(layout, asked.node, { tone: asked.outcome }, picture);
    const label = readLabel(clientId, from, asked);
    // Over a client at the front, a callout would cover the links.
    picture.label(
      from.z > layout.places.get(moment.state.primary)!.z
        ? { ...label, side: 'right', ground: 'rim', small: tall }
        : label,
    );
    return;
  }
  const read = staleRead(moment);
  if (!read) return;
  const to = layout.places.get(read.node)!;
  drawArrow(layout, read.node, { tone: 'warn', dash: 'dots' }, picture);
  picture.label({
    id: 'read',
    at: tall ? { x: from.x + 1.4, y: 0, z: from.z + 0.4 } : { x: (from.x + to.x) / 2, y: 0, z: (from.z + to.z) / 2 },
    text: text('replication.stale', { seen: read.seen, expected: read.expected }),
    role: 'warn',
    priority: 'detail',
    side: 'below',
    ground: 'pill',
    small: tall,
  });
}

/** An arrow to the server that the client's answer names, until the next write replaces that answer. */
export function drawReadArrow(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const asked = askedRead(moment);
  const stale = staleRead(moment);
  if (asked) drawArrow(layout, asked.node, { tone: asked.outcome }, picture);
  else if (stale && moment.state.ledger.confirmed <= stale.expected)
    drawArrow(layout, stale.node, { tone: 'fail' }, picture);
}

export const readLabel = (node: string, at: Floor, { text, outcome }: ReturnType<typeof readAnswer>): LabelMark => ({
  id: `${node}/read`,
  node,
  at: { ...at, y: 0 },
  text,
  role: outcome,
  side: 'above',
  priority: 'answer',
  ground: 'pill',
  strong: true,
});
