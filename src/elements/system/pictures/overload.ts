/** Requests that queue up, time out or are shed. */
import type { SystemPicture } from '../drawing/system-picture.ts';
import { capacity } from './capacity.ts';

export const overload: SystemPicture = { ...capacity, omits: ['workers', 'rates', 'traced', 'tickets'] };
