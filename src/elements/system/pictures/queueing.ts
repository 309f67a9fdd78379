/** Requests that take a slot, wait in line or are turned away. */
import type { SystemPicture } from '../drawing/system-picture.ts';
import { capacity } from './capacity.ts';

export const queueing: SystemPicture = { ...capacity, omits: ['traced', 'patience', 'relief', 'cause'] };
