/** The types that this diagram's picture and text are checked against. */
import type { ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { settings } from '../../models/service-mesh/settings.ts';
import type { MomentOf, PictureSpec } from '../../story/concept.ts';
import type * as english from '../../languages/en/service-mesh.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';
import type { Layout } from './drawing/layout.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `service-mesh.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `service-mesh.${Prefix}`, Suffix>;

export type MeshMoment = MomentOf<ServiceMeshState, Id, typeof settings>;

export type MeshPicture = PictureSpec<MeshMoment, Id, Layout>;
