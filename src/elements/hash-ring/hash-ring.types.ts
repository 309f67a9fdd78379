/** The types that this diagram's picture and text are checked against. */
import type { HashRingState } from '../../models/hash-ring/state.ts';
import type { settings } from '../../models/hash-ring/settings.ts';
import type { MomentOf, PictureSpec } from '../../story/concept.ts';
import type * as english from '../../languages/en/hash-ring.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `hash-ring.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `hash-ring.${Prefix}`, Suffix>;

export type RingMoment = MomentOf<HashRingState, Id, typeof settings>;

/** What `follow` needs to know about a layout. */
export type Drawn = object & { readonly pointsAtOwner?: boolean };

export type RingPicture = PictureSpec<RingMoment, Id, Drawn>;
