/** The types that this diagram's picture and text are checked against. */
import type { QueueState } from '../../models/message-queue/cluster.ts';
import type { settings } from '../../models/message-queue/settings.ts';
import type { MomentOf, PictureSpec } from '../../story/concept.ts';
import type * as english from '../../languages/en/message-queue.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `message-queue.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `message-queue.${Prefix}`, Suffix>;

export type QueueMoment = MomentOf<QueueState, Id, typeof settings>;

/** Its `draw` returns true if it points at a crashed consumer or its successor. */
export type QueuePicture = PictureSpec<QueueMoment, Id, boolean | void>;

/** A status sentence, whose reason has the same key with `-rest`. */
export type SentenceKey = Key<''> & Key<'', '-rest'>;
