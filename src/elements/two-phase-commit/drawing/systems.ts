/** Draws every machine with the things beside it, in either kind of layout. */
import type { Coordinator, Participant } from '../../../models/two-phase-commit/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { CommitMoment } from '../two-phase-commit.types.ts';
import type { Layout, RoomyLayout } from './layouts.ts';
import { drawCoordinator, drawLinks, drawParticipant } from './machines.ts';
import { briefProgress } from './status.ts';
import type { Progress } from './status.ts';
import { drawDecision, drawLock, drawRow, drawVote } from './things.ts';

type Caption = (moment: CommitMoment, coordinator: Coordinator) => string;

function drawCoordinators(moment: CommitMoment, layout: Layout, captionOf: Caption, picture: PictureBuilder): void {
  picture.plate(layout.plate);
  drawLinks(moment, layout, picture);
  for (const coordinator of moment.state.coordinators.values()) {
    drawCoordinator(moment, layout, coordinator, captionOf(moment, coordinator), picture);
    drawDecision(moment, layout, coordinator, picture);
  }
}

export function drawCompact(
  moment: CommitMoment,
  layout: Layout,
  captionOf: Caption,
  progressOf: (moment: CommitMoment, participant: Participant) => Progress,
  picture: PictureBuilder,
): Layout {
  drawCoordinators(moment, layout, captionOf, picture);
  for (const participant of moment.state.participants.values()) {
    const progress = progressOf(moment, participant);
    drawParticipant(moment, layout, progress, picture);
    drawLock(layout, progress, picture);
  }
  return layout;
}

export function drawRoomy(
  moment: CommitMoment,
  layout: RoomyLayout,
  captionOf: Caption,
  picture: PictureBuilder,
): Layout {
  const { coordinators, participants } = moment.state;
  // In a row of coordinators, the crown says it, and a caption would lie on the links. A phone has room for none.
  const unlessPlain: Caption = (_, each) =>
    coordinators.size > 1 && (moment.tall || (each.up && !each.frozen)) ? '' : captionOf(moment, each);
  drawCoordinators(moment, layout, unlessPlain, picture);
  for (const participant of participants.values()) {
    const progress = briefProgress(moment, participant);
    drawParticipant(moment, layout, progress, picture);
    drawLock(layout, progress, picture);
    drawRow(moment, layout, progress, picture);
    drawVote(moment, layout, progress, picture);
  }
  return layout;
}
