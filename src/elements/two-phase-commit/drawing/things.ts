/** Draws what stands beside a machine: a participant's row, lock and vote, and a coordinator's decision. */
import type { Coordinator } from '../../../models/two-phase-commit/state.ts';
import { openPadlock, padlock } from '../../../scene/kits/padlock.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { CommitMoment } from '../two-phase-commit.types.ts';
import type { Layout, RoomyLayout } from './layouts.ts';
import { disk, ruledOut } from './signs.ts';
import { decisionAt } from './status.ts';
import type { Progress } from './status.ts';

/** The least size of a disk that has room for a word, or for a sign. */
const legibleDisk = { word: 1.3, sign: 1 };

export function drawDecision(moment: CommitMoment, layout: Layout, coordinator: Coordinator, picture: PictureBuilder) {
  const { id } = coordinator;
  const { decision } = decisionAt(moment.state, coordinator) ?? {};
  if (!decision || !shows(moment, 'disks')) return;
  const spot = layout.decisionOf(id);
  const sign = spot.size < legibleDisk.sign ? '' : decision === 'commit' ? '✓' : '✕';
  const text = spot.size < legibleDisk.word ? sign : moment.text(`two-phase-commit.disk.${decision}`);
  picture.prop({
    id: `${id}/decision`,
    node: id,
    ...spot,
    body: disk,
    role: decision === 'commit' ? 'ok' : 'fail',
    text,
  });
}

export function labelDecisions(moment: CommitMoment, layout: Layout, picture: PictureBuilder): void {
  for (const [id, coordinator] of moment.state.coordinators) {
    const { decision } = decisionAt(moment.state, coordinator) ?? {};
    if (!decision || !shows(moment, 'disks')) continue;
    const { x, z, size } = layout.decisionOf(id);
    picture.label({
      id: `${id}/decision/label`,
      node: id,
      at: { x: x - 0.5 * size, y: 0.5 * size, z },
      text: moment.text(`two-phase-commit.logged-${decision}`),
      role: 'text',
      priority: 'detail',
      side: 'left',
      ground: 'pill',
    });
  }
}

export function drawLock(layout: Layout, { participant: { id, locks }, status }: Progress, picture: PictureBuilder) {
  const role = status === 'in-doubt' ? 'fail' : 'leader';
  if (locks.size > 0) picture.prop({ id: `${id}/lock`, node: id, ...layout.lockOf(id), body: padlock, role });
}

const hasVoted = ({ status }: Progress): boolean => status !== 'ready' && status !== 'waiting';

/** The vote then no longer matters, and in its place the open shackle is clear of the machine and the row. */
const isReleased = ({ participant, status }: Progress): boolean => status !== 'abort' && participant.locks.size === 0;

/** What a participant changes: locked, committed or undone. */
export function drawRow(moment: CommitMoment, layout: RoomyLayout, progress: Progress, picture: PictureBuilder) {
  if (!hasVoted(progress) || !shows(moment, 'rows')) return;
  const { participant, status } = progress;
  const { id } = participant;
  const row = { id: `${id}/row`, node: id, ...layout.rowOf(id) };
  const goods = cargoOf(moment, 'item', [...moment.state.participants.keys()].indexOf(id));
  picture.prop({ ...row, body: goods ?? (status === 'commit' ? 'record' : 'draft'), role: 'primary' });
  if (status === 'abort') picture.prop({ ...row, id: `${id}/undone`, z: row.z + 0.5, body: ruledOut, role: 'fail' });
  if (!isReleased(progress)) return;
  const { x, z, size } = layout.voteOf(id);
  const left = x - (x < layout.places.get(id)!.x ? 0.45 : 0.05) * size;
  picture.prop({ id: `${id}/lock`, node: id, x: left, z, size, body: openPadlock, role: 'ok' });
}

export function drawVote(moment: CommitMoment, layout: RoomyLayout, progress: Progress, picture: PictureBuilder) {
  if (!hasVoted(progress) || !shows(moment, 'disks') || (includes(moment, 'rows') && isReleased(progress))) return;
  const { participant, transaction } = progress;
  const { id } = participant;
  const spot = { id: `${id}/vote`, node: id, ...layout.voteOf(id) };
  if (participant.disk.has(transaction))
    return picture.prop({ ...spot, body: disk, role: 'ok', text: moment.text('two-phase-commit.disk.yes') });
  const vote = moment.last?.('tpc.vote', ({ node, data }) => node === id && data['transaction'] === transaction);
  // A no promises nothing, so it is not drawn as a disk.
  if (vote?.data['vote'] === 'no')
    picture.prop({ ...spot, body: 'card', role: 'fail', text: moment.text('two-phase-commit.disk.no') });
}
