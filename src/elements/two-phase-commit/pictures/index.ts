import type { ImpliedPicture } from '../../../story/concept.ts';
import { includesNode } from '../../../story/picture/layers.ts';
import type { CommitMoment } from '../two-phase-commit.types.ts';
import { durability } from './durability.ts';
import { locks } from './locks.ts';
import { outcomes } from './outcomes.ts';
import { states } from './states.ts';
import { votes } from './votes.ts';
import { whole } from './whole.ts';

export const pictures = { whole, votes, locks, outcomes, states, durability };

/** For markup that is older than `picture`. A new element needs none. */
export const impliedPicture: ImpliedPicture<CommitMoment> = ({ follows }, moment) => {
  const { coordinators, participants } = moment.state;
  const isComplete = [...coordinators.keys(), ...participants.keys()].every((id) => includesNode(moment, id));
  if (follows) return isComplete ? 'locks' : 'outcomes';
  return isComplete ? 'durability' : 'states';
};
