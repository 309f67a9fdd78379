/** Draws what stands beside a machine: a participant's row, lock and vote, and a coordinator's decision. */
import type { Coordinator, Participant } from '../../models/two-phase-commit/state.ts';
import { openPadlock, padlock } from '../../scene/kits/padlock.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { follows, shows } from '../../story/picture/layers.ts';
import { besideOf, placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { disk, ruledOut } from './signs.ts';
import { decisionAt } from './status.ts';
import type { Status } from './status.ts';
import type { CommitMoment } from './two-phase-commit.types.ts';

export function drawDecision(moment: CommitMoment, layout: Layout, coordinator: Coordinator, picture: PictureBuilder) {
  const { state, text } = moment;
  const { id } = coordinator;
  const { decision } = decisionAt(state, coordinator) ?? {};
  if (!decision || !shows(moment, 'disks')) return;
  const place = besideOf(layout, id, 'decision');
  const look = { body: disk, role: decision === 'commit' ? 'ok' : 'fail' } as const;
  // In a row of coordinators, a disk is too small for a word.
  const word = layout.spread > 0 && !layout.coordinatorScale ? text(`two-phase-commit.disk.${decision}`) : '';
  picture.prop({ id: `${id}/decision`, node: id, ...place, ...look, text: word });
  if (layout.spread > 0 || follows(moment)) return;
  picture.label({
    id: `${id}/decision/label`,
    node: id,
    at: { x: place.x - 0.25 * place.size, y: 0.5 * place.size, z: place.z },
    text: text(`two-phase-commit.logged-${decision}`),
    role: 'text',
    priority: 28,
    side: 'left',
    ground: 'pill',
  });
}

/** @param status - As the participant's caption has it. */
export function drawHoldings(
  moment: CommitMoment,
  layout: Layout,
  participant: Participant,
  { status, transaction }: { readonly status: Status; readonly transaction: string },
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const { id } = participant;
  const thing = (name: 'lock' | 'row' | 'vote') => ({ id: `${id}/${name}`, node: id, ...besideOf(layout, id, name) });
  const isLocked = participant.locks.size > 0;
  if (isLocked) picture.prop({ ...thing('lock'), body: padlock, role: status === 'in-doubt' ? 'fail' : 'leader' });
  if (layout.spread === 0 || status === 'ready' || status === 'waiting') return;
  if (shows(moment, 'rows')) {
    const row = thing('row');
    const goods = cargoOf(moment, 'item', [...state.participants.keys()].indexOf(id));
    picture.prop({ ...row, body: goods ?? (status === 'commit' ? 'record' : 'draft'), role: 'primary' });
    if (status === 'abort') picture.prop({ ...row, id: `${id}/undone`, z: row.z + 0.5, body: ruledOut, role: 'fail' });
    else if (!isLocked) {
      // The vote no longer matters, and in its place the open shackle is clear of the machine and the row.
      const { x, size, ...place } = thing('vote');
      const left = x - (x < placeOf(layout, id).x ? 0.45 : 0.05) * size;
      picture.prop({ ...place, id: `${id}/lock`, x: left, size, body: openPadlock, role: 'ok' });
      return;
    }
  }
  if (!shows(moment, 'disks')) return;
  if (participant.disk.has(transaction))
    picture.prop({ ...thing('vote'), body: disk, role: 'ok', text: text('two-phase-commit.disk.yes') });
  // A no promises nothing, so it is not drawn as a disk.
  else if (
    moment.last?.('tpc.vote', ({ node, data }) => node === id && data['transaction'] === transaction)?.data['vote'] ===
    'no'
  )
    picture.prop({ ...thing('vote'), body: 'card', role: 'fail', text: text('two-phase-commit.disk.no') });
}
