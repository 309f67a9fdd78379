/** The types that this diagram's picture and text are checked against. */
import type { ClusterState } from '../../models/raft-cluster/cluster.ts';
import type { settings } from '../../models/raft-cluster/settings.ts';
import type { MomentOf, PictureSpec } from '../../story/concept.ts';
import type * as english from '../../languages/en/raft-cluster.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `raft-cluster.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `raft-cluster.${Prefix}`, Suffix>;

export type RaftMoment = MomentOf<ClusterState, Id, typeof settings>;

export type RaftPicture = PictureSpec<RaftMoment, Id>;
