/** The load that retries add, and the waves in which they come. */
import type { SystemPicture } from '../drawing/system-picture.ts';
import { capacity } from './capacity.ts';

export const retries: SystemPicture = { ...capacity, omits: ['workers', 'traced'] };
