/** The types that this diagram's picture and text are checked against. */
import type { TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import type { settings } from '../../models/two-phase-commit/settings.ts';
import type { MomentOf, PictureSpec } from '../../story/concept.ts';
import type * as english from '../../languages/en/two-phase-commit.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `two-phase-commit.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `two-phase-commit.${Prefix}`, Suffix>;

export type CommitMoment = MomentOf<TwoPhaseCommitState, Id, typeof settings>;

export type CommitPicture = PictureSpec<CommitMoment, Id>;
