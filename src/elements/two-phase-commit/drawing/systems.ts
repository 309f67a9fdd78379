/** Draws every machine with the things beside it. */
import type { Coordinator } from '../../../models/two-phase-commit/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { CommitMoment } from '../two-phase-commit.types.ts';
import { commitLayout } from './layouts.ts';
import type { Layout } from './layouts.ts';
import { drawCoordinator, drawLinks, drawParticipant, newsOf, roleWord } from './machines.ts';
import { briefProgress } from './status.ts';
import { drawDecision, drawLock, drawRow, drawVote } from './things.ts';

interface Detail {
  /** The picture follows a story, so it has a callout, and says that a coordinator has restarted. */
  readonly follows?: boolean;
  /** Each participant has its vote and its row beside it. */
  readonly hasVotes?: boolean;
  readonly progressOf?: typeof briefProgress;
}

export function drawSystem(
  moment: CommitMoment,
  picture: PictureBuilder,
  { follows, hasVotes, progressOf = briefProgress }: Detail = {},
): Layout {
  const { coordinators, participants } = moment.state;
  const layout = { ...commitLayout(moment, follows), hasVotes };
  // In a row of coordinators, the crown says it. A phone has no room for a caption there.
  const isPlain = ({ up, frozen }: Coordinator): boolean => coordinators.size > 1 && (moment.tall || (up && !frozen));
  picture.plate(layout.plate);
  drawLinks(moment, layout, picture);
  for (const coordinator of coordinators.values()) {
    const caption = isPlain(coordinator) ? '' : (follows ? newsOf : roleWord)(moment, coordinator);
    drawCoordinator(moment, layout, coordinator, caption, picture);
    drawDecision(moment, layout, coordinator, picture);
  }
  for (const participant of participants.values()) {
    const progress = progressOf(moment, participant);
    drawParticipant(moment, layout, progress, picture);
    drawLock(moment, layout, progress, picture);
    if (!hasVotes) continue;
    drawRow(moment, layout, progress, picture);
    drawVote(moment, layout, progress, picture);
  }
  return layout;
}
