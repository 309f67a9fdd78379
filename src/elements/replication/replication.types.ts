/** The types that this diagram's picture and text are checked against. */
import type { ReplicationState } from '../../models/replication/state.ts';
import type { PeerState } from '../../models/replication/peers/state.ts';
import type { settings } from '../../models/replication/settings.ts';
import type { MomentOf, PictureSpec } from '../../story/concept.ts';
import type * as english from '../../languages/en/replication.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `replication.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `replication.${Prefix}`, Suffix>;

export type ReplicationMoment = MomentOf<ReplicationState, Id, typeof settings>;
export type PeersMoment = MomentOf<PeerState, Id, typeof settings>;
export type AnyMoment = MomentOf<ReplicationState | PeerState, Id, typeof settings>;

/** It draws a system with one primary, but its limit is asked about any system. */
export type ReplicationPicture = Omit<PictureSpec<AnyMoment, Id>, 'draw'> &
  Pick<PictureSpec<ReplicationMoment>, 'draw'>;
