import type { PictureBuilder } from '../../../scene/picture.ts';
import type { PictureSpec } from '../../../story/concept.ts';
import type { Id, SystemMoment } from '../system.types.ts';
import type { Hops } from './inputs.ts';
import type * as Live from './live.ts';

export interface SystemPicture extends PictureSpec<SystemMoment, Id> {
  /** @param live - Absent in the first picture, which comes before any request and so does not load that code. */
  readonly draw: (moment: SystemMoment, picture: PictureBuilder, live?: typeof Live) => Hops | void;
}
