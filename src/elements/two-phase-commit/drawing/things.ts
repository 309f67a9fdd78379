/** Draws what stands beside a machine: a participant's row, lock and vote, and a coordinator's decision. */
import type { Coordinator } from '../../../models/two-phase-commit/state.ts';
import { openPadlock, padlock } from '../../../scene/kits/padlock.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { CommitMoment } from '../two-phase-commit.types.ts';
import { beside, decisionOf } from './layouts.ts';
import type { Layout } from './layouts.ts';
import { disk, ruledOut } from './signs.ts';
import { decisionAt } from './status.ts';
import type { Progress } from './status.ts';

export function drawDecision(moment: CommitMoment, layout: Layout, coordinator: Coordinator, picture: PictureBuilder) {
  const { id } = coordinator;
  const { decision } = decisionAt(moment.state, coordinator) ?? {};
  if (!decision || !shows(moment, 'disks')) return;
  const spot = decisionOf(moment, layout, id);
  const sign = decision === 'commit' ? '✓' : '✕';
  const text = moment.state.coordinators.size > 1 ? sign : moment.text(`two-phase-commit.disk.${decision}`);
  picture.prop({
    id: `${id}/decision`,
    node: id,
    ...spot,
    body: disk,
    role: decision === 'commit' ? 'ok' : 'fail',
    text,
  });
}

/** A participant's row and lock stand on its left. Two participants have them on the outer side, clear of the links. */
const sideOf = ({ state }: CommitMoment, { places }: Layout, id: string): number =>
  state.participants.size === 2 && places.get(id)!.x > 0 ? 1 : -1;

/** The lock hangs in front of the row that it locks. */
export function lockOf(moment: CommitMoment, layout: Layout, id: string) {
  const spot = beside(layout, id, sideOf(moment, layout, id), 0.65);
  return layout.hasVotes && includes(moment, 'rows')
    ? { ...spot, x: spot.x + 0.15 * Math.sign(spot.x - layout.places.get(id)!.x), z: spot.z + 0.8 }
    : spot;
}

export function drawLock(moment: CommitMoment, layout: Layout, progress: Progress, picture: PictureBuilder) {
  const { id, locks } = progress.participant;
  const role = progress.status === 'in-doubt' ? 'fail' : 'leader';
  if (locks.size > 0) picture.prop({ id: `${id}/lock`, node: id, ...lockOf(moment, layout, id), body: padlock, role });
}

const voteOf = (moment: CommitMoment, layout: Layout, id: string) =>
  beside(layout, id, -sideOf(moment, layout, id), 0.85);

const hasVoted = ({ status }: Progress): boolean => status !== 'ready' && status !== 'waiting';

/** The vote then no longer matters, and in its place the open shackle is clear of the machine and the row. */
const isReleased = ({ participant, status }: Progress): boolean => status !== 'abort' && participant.locks.size === 0;

/** What a participant changes: locked, committed or undone. */
export function drawRow(moment: CommitMoment, layout: Layout, progress: Progress, picture: PictureBuilder) {
  if (!hasVoted(progress) || !shows(moment, 'rows')) return;
  const { participant, status } = progress;
  const { id } = participant;
  const row = { id: `${id}/row`, node: id, ...beside(layout, id, sideOf(moment, layout, id), 0.9) };
  const goods = cargoOf(moment, 'item', [...moment.state.participants.keys()].indexOf(id));
  picture.prop({ ...row, body: goods ?? (status === 'commit' ? 'record' : 'draft'), role: 'primary' });
  if (status === 'abort') picture.prop({ ...row, id: `${id}/undone`, z: row.z + 0.3, body: ruledOut, role: 'fail' });
  if (!isReleased(progress)) return;
  // Its shackle swings out to the right.
  const side = -sideOf(moment, layout, id);
  const spot = beside(layout, id, side, 0.65, side < 0 ? 1.1 : 0.8);
  picture.prop({ id: `${id}/lock`, node: id, ...spot, body: openPadlock, role: 'ok' });
}

export function drawVote(moment: CommitMoment, layout: Layout, progress: Progress, picture: PictureBuilder) {
  if (!hasVoted(progress) || !shows(moment, 'disks') || (includes(moment, 'rows') && isReleased(progress))) return;
  const { participant, transaction } = progress;
  const { id } = participant;
  const spot = { id: `${id}/vote`, node: id, ...voteOf(moment, layout, id) };
  if (participant.disk.has(transaction))
    return picture.prop({ ...spot, body: disk, role: 'ok', text: moment.text('two-phase-commit.disk.yes') });
  const vote = moment.last?.('tpc.vote', ({ node, data }) => node === id && data['transaction'] === transaction);
  // A no promises nothing, so it is not drawn as a disk.
  if (vote?.data['vote'] === 'no')
    picture.prop({ ...spot, body: 'card', role: 'fail', text: moment.text('two-phase-commit.disk.no') });
}
