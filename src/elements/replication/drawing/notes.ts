/** What a picture says about each server: a status at the end of its log, or notes under it. */
import { atRisk, destroyed, lostInAll, lagOf } from '../../../models/replication/lag.ts';
import type { Server } from '../../../models/replication/state.ts';
import type { LabelMark, PictureBuilder, Role } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { divergent, isOver, lostOn, statusOf } from '../lanes.ts';
import { hasExampleTimes } from '../example-times.ts';
import type { ReplicationMoment } from '../replication.types.ts';
import { slotX } from './layout.ts';
import type { Layout } from './layout.ts';
import type { Rows } from './rows-layout.ts';

interface Note {
  readonly kind: string;
  readonly layer?: string;
  readonly text: string;
  /** Shown instead of `text` if that does not fit, or if the layer is hidden. */
  readonly brief?: string;
  readonly role: Role;
  /** The server that the text names, which then needs no name label of its own. */
  readonly node?: string;
}

/** A loss matters more than the client's last answer. */
const callout = { priority: 'cause', ground: 'pill' } as const;

/** Among a phone's close rows, a callout's line would strike out numbers. */
const lookInRow = ({ tall }: ReplicationMoment, note?: Note): Partial<LabelMark> =>
  !tall && note?.kind === 'loss' ? callout : {};

const serversOf = ({ state }: ReplicationMoment, { places }: Layout): Server[] =>
  [...places.keys()].map((id) => state.servers.get(id)!);

/** A status at the end of each log, and notes under it. */
export function drawStatuses(moment: ReplicationMoment, layout: Rows, picture: PictureBuilder): void {
  const { state, tall } = moment;
  const { isCrowded } = layout;
  for (const server of serversOf(moment, layout)) {
    const problem = problemOf(moment, server);
    const merged = mergedNote(moment, server, problem);
    // On a phone only a number fits at the end of the log, and only one note under it. Crowded rows have room for none.
    const notes = isCrowded ? [] : tall ? [merged] : notesOf(moment, server);
    for (const note of notes) drawNote(moment, layout, server, note, lookInRow(moment, note), picture);
    const brief = problem === null ? progressOf(moment, server) : tall && !isCrowded ? '' : problem;
    const text = (isCrowded && !tall && textOf(moment, merged)) || brief;
    // Beside its lost writes, a server's cross says enough about its crash.
    if (text === '' || (!server.up && notes.some((note) => note?.kind === 'loss'))) continue;
    const log = layout.logOf(server.id);
    picture.label({
      id: `${server.id}/row`,
      node: server.id,
      at: { x: log.x + layout.rail.length + 0.25, y: 0.25, z: log.z },
      text,
      brief,
      role: server.id === state.primary && atRisk(state) > 0 ? 'fail' : 'text',
      priority: 'detail',
      side: 'right',
      ground: 'pill',
    });
  }
}

/** One note under each log, which includes the status, because a cropped plate ends with the log. */
export function drawRowNotes(moment: ReplicationMoment, layout: Rows, picture: PictureBuilder): void {
  for (const server of serversOf(moment, layout)) {
    const note = mergedNote(moment, server, problemOf(moment, server));
    drawNote(moment, layout, server, note, lookInRow(moment, note), picture);
  }
}

/** One note over each server, where a cross says enough about a crash. */
export function drawStackNotes(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  for (const server of serversOf(moment, layout)) {
    // A fan has no room to repeat what its broken links show.
    const isShown = layout.isFan && /cut|unreached/.test(statusOf(moment.state, server));
    const problem = server.up && !isShown ? problemOf(moment, server) : null;
    const note = mergedNote(moment, server, problem) ?? progressNote(moment, server);
    // Between three servers, a phone has no room for a callout.
    const isTight = moment.tall && layout.places.size > 2 && !layout.isFan;
    const place = { node: server.id, at: { ...layout.places.get(server.id)!, y: 0 }, side: 'above' } as const;
    const isCallout = note?.kind === 'loss' && !isTight;
    drawNote(moment, layout, server, note, { ...place, ...(isCallout && { ...callout, small: false }) }, picture);
  }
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
function progressOf(moment: ReplicationMoment, server: Server): string {
  const { state, nowUs, text, tall } = moment;
  if (server.id === state.primary)
    return tall || !shows(moment, 'risk') ? '' : text('replication.at-risk', { count: atRisk(state) });
  if (!shows(moment, 'lag')) return '';
  const { entries: count } = lagOf(state, server, nowUs);
  if (count === 0) return tall ? '' : text('replication.row.level');
  return text(tall ? 'replication.row.short' : 'replication.row.behind', { count });
}

function progressNote({ state, nowUs, text }: ReplicationMoment, server: Server): Note | undefined {
  const isPrimary = server.id === state.primary;
  const count = isPrimary ? atRisk(state) : lagOf(state, server, nowUs).entries;
  if (count === 0) return undefined;
  return {
    kind: 'progress',
    layer: isPrimary ? 'risk' : 'lag',
    text: text(isPrimary ? 'replication.at-risk' : 'replication.row.behind', { count }),
    role: 'fail',
  };
}

function notesOf(moment: ReplicationMoment, server: Server): readonly Note[] {
  const { state, nowUs, text } = moment;
  const notes: Note[] = [];
  const lag = lagOf(state, server, nowUs);
  if (server.up && server.role === 'standby' && isOver(lag) && includes(moment, 'lag') && !hasExampleTimes(moment))
    notes.push({
      kind: 'lag',
      layer: 'lag',
      text: text('replication.row.late', { ms: Math.round(lag.ms) }),
      role: 'fail',
    });
  const timeline = state.ledger.history.at(-1)?.timeline ?? 1;
  if (server.id === state.primary && timeline > 1 && includes(moment, 'timeline'))
    notes.push({
      kind: 'timeline',
      layer: 'timeline',
      text: text('replication.row.timeline', { timeline }),
      role: 'primary',
    });
  const loss = lossNote(moment, server);
  return loss ? [...notes, loss] : notes;
}

/** All of the run's lost writes, as in the readout, at the server that shows most of them. */
function lossNote({ state, text }: ReplicationMoment, server: Server): Note | undefined {
  const shownAt = (each: Server): number => (each.id === state.primary ? destroyed(state) : lostOn(state, each).length);
  const own = shownAt(server);
  if (own === 0 || [...state.servers.values()].sort((a, b) => shownAt(b) - shownAt(a))[0] !== server) return undefined;
  const count = lostInAll(state);
  return {
    kind: 'loss',
    text: text(count === own ? 'replication.row.lost' : 'replication.row.lost-in-all', { count }),
    role: 'fail',
  };
}

/** The problem and the last note in one. A loss note is already long, and the server's cross shows that it is down. */
function mergedNote(moment: ReplicationMoment, server: Server, problem: string | null): Note | undefined {
  const note = notesOf(moment, server).at(-1);
  if (problem === null || note?.kind === 'loss') return note;
  if (!note) return { kind: 'problem', text: problem, role: 'text', ...(!server.up && { node: server.id }) };
  return { ...note, text: `${problem} · ${note.text}`, brief: problem };
}

const textOf = (moment: ReplicationMoment, note: Note | undefined): string | undefined =>
  note?.layer && !shows(moment, note.layer) ? note.brief : note?.text;

/** @param look - How the label differs from a small one under the log. */
function drawNote(
  moment: ReplicationMoment,
  layout: Layout,
  server: Server,
  note: Note | undefined,
  look: Partial<LabelMark>,
  picture: PictureBuilder,
): void {
  const text = textOf(moment, note);
  if (!note || !text) return;
  const { state } = moment;
  const { kind, role, brief, node } = note;
  const log = layout.logOf(server.id);
  const lost = (lostOn(state, server)[0] ?? 0) - layout.first;
  const x =
    kind === 'loss' && lost >= 0 && lost < layout.slots
      ? slotX(layout, server.id, lost)
      : log.x + 0.6 * layout.rail.length;
  picture.label({
    id: `${server.id}/${kind}`,
    at: { x, y: 0, z: log.z + 0.6 * layout.scale },
    text,
    role,
    ...(brief && { brief }),
    ...(node && { node }),
    priority: 'note',
    side: 'below',
    ground: role === 'fail' ? 'rim' : 'pill',
    small: true,
    ...(kind === 'loss' && { strong: true }),
    ...look,
  });
}
