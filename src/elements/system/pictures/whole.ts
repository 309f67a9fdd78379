/** Any system, with its workers, its rates and one traced request. */
import { compact, designOf } from '../drawing/design.ts';
import { drawIdle } from '../drawing/idle.ts';
import { layoutOf } from '../drawing/layout.ts';
import type { SystemPicture } from '../drawing/system-picture.ts';

export const whole: SystemPicture = {
  omits: ['tickets', 'patience', 'relief', 'cause'],
  draw: (moment, picture, live) => (live?.drawSystem ?? drawIdle)(moment, designOf(layoutOf(moment), compact), picture),
};
