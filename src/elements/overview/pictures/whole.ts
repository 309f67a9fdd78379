/** Every island with its name, and the heartbeats of its machines. */
import type { PictureSpec } from '../../../story/concept.ts';
import { drawOverview } from '../drawing/archipelago.ts';
import type { Id, OverviewMoment } from '../overview.types.ts';

export const whole: PictureSpec<OverviewMoment, Id> = { draw: drawOverview };
