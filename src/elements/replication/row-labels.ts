/** The labels of a server's row: its status at the end of the log, and notes behind the log. */
import { atRisk, destroyed } from '../../models/replication/lag.ts';
import type { Server } from '../../models/replication/state.ts';
import { offsetX } from '../../scene/kits/offset-lane.ts';
import type { OffsetLaneSpec } from '../../scene/kits/offset-lane.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import { divergent, isOver, lagNow, lostOn, statusOf } from './lanes.ts';
import type { Layout } from './layout.ts';
import { isSparse, isTerse, shows } from '../../story/picture/layers.ts';
import type { ReplicationMoment } from './replication.types.ts';

interface Note {
  readonly kind: string;
  readonly text: string;
  /** Shown instead of `text` if that does not fit. */
  readonly brief?: string;
  readonly role: Role;
  /** The server that the text names, which then needs no name label of its own. */
  readonly node?: string;
}

export function drawRowLabels(
  moment: ReplicationMoment,
  layout: Layout,
  lane: OffsetLaneSpec,
  server: Server,
  picture: PictureBuilder,
): void {
  const { state, tall } = moment;
  const problem = problemOf(moment, server);
  const notes = notesOf(moment, server);
  if (isSparse(moment)) {
    // A cropped plate ends with the log, so the status goes behind it too.
    const [note = progressNote(moment, server)] = mergeNotes(server, problem, notes);
    if (note) drawNote(moment, lane, note, picture);
    return;
  }
  // On a phone only a number fits at the end of the log, and only one label fits between two rows.
  for (const note of tall ? mergeNotes(server, problem, notes) : notes) drawNote(moment, lane, note, picture);
  const text = problem === null ? progressOf(moment, server) : tall ? '' : problem;
  if (text === '') return;
  picture.label({
    id: `${server.id}/row`,
    node: server.id,
    at: { x: layout.lanesX + layout.slots * layout.slotPitch + 0.05, y: 0.1, z: lane.z },
    text,
    role: server.id === state.primary && atRisk(state) > 0 ? 'fail' : 'text',
    priority: 28,
    side: 'right',
    ground: 'pill',
  });
}

/** Why a server is not replicating, or null if it is. */
function problemOf({ state, text, name }: ReplicationMoment, server: Server): string | null {
  if (server.id === state.primary && server.up) return null;
  const count = server.up ? divergent(state, server) : 0;
  if (count > 0) return text('replication.row.tail', { count });
  const status = statusOf(state, server);
  if (status === 'replica' || status === 'primary') return null;
  return text(`replication.row.${status}`, { name: name(server.id) });
}

/** The writes at risk on the primary, or how far a replica is behind. */
function progressOf({ state, nowUs, text, tall }: ReplicationMoment, server: Server): string {
  if (server.id === state.primary) return tall ? '' : text('replication.at-risk', { count: atRisk(state) });
  const { entries: count } = lagNow(state, server, nowUs);
  if (count === 0) return tall ? '' : text('replication.row.level');
  return text(tall ? 'replication.row.short' : 'replication.row.behind', { count });
}

function progressNote(moment: ReplicationMoment, server: Server): Note | undefined {
  const { state, nowUs, text } = moment;
  const isPrimary = server.id === state.primary;
  const count = isPrimary ? atRisk(state) : lagNow(state, server, nowUs).entries;
  if (count === 0 || !shows(moment, isPrimary ? 'risk' : 'lag')) return undefined;
  return {
    kind: 'progress',
    text: text(isPrimary ? 'replication.at-risk' : 'replication.row.behind', { count }),
    role: 'fail',
  };
}

function notesOf(moment: ReplicationMoment, server: Server): readonly Note[] {
  const { state, nowUs, text } = moment;
  const notes: Note[] = [];
  const lag = lagNow(state, server, nowUs);
  if (server.up && server.role === 'standby' && isOver(lag) && shows(moment, 'lag'))
    notes.push({ kind: 'lag', text: text('replication.row.late', { ms: Math.round(lag.ms) }), role: 'fail' });
  const timeline = state.ledger.history.at(-1)?.timeline ?? 1;
  if (server.id === state.primary && timeline > 1 && shows(moment, 'timeline'))
    notes.push({ kind: 'timeline', text: text('replication.row.timeline', { timeline }), role: 'primary' });
  const count = server.id === state.primary ? destroyed(state) : lostOn(state, server).length;
  if (count > 0) notes.push({ kind: 'loss', text: text('replication.row.lost', { count }), role: 'fail' });
  return notes;
}

/** Returns at most one note. A loss note is already long, and the server's cross shows that it is down. */
function mergeNotes({ id, up }: Server, problem: string | null, notes: readonly Note[]): readonly Note[] {
  const note = notes.at(-1);
  if (problem === null || note?.kind === 'loss') return notes.slice(-1);
  if (!note) return [{ kind: 'problem', text: problem, role: 'text', ...(!up && { node: id }) }];
  return [{ ...note, text: `${problem} · ${note.text}`, brief: problem }];
}

function drawNote(
  moment: ReplicationMoment,
  lane: OffsetLaneSpec,
  { kind, ...note }: Note,
  picture: PictureBuilder,
): void {
  picture.label({
    id: `${lane.id}/${kind}`,
    // Labels keep their size on a phone, so they need more distance from the tray there.
    at: {
      x: offsetX(lane, lane.first + lane.cells.length / 2 + (isTerse(moment) ? 0.6 : isSparse(moment) ? -0.5 : 0)),
      y: 0,
      z: lane.z - (isSparse(moment) ? 0.8 : moment.tall ? 0.95 : 0.55),
    },
    ...note,
    priority: 27,
    side: 'centre',
    ground: 'pill',
    small: true,
    strong: kind === 'loss',
  });
}
