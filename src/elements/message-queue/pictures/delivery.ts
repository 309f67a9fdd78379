/** Whether each record of a log is processed once, twice or never, and why. */
import type { QueuePicture } from '../message-queue.types.ts';
import { PRODUCERS } from './empty.ts';
import { offsets } from './offsets.ts';

export const delivery = { ...offsets, omits: [...offsets.omits, ...PRODUCERS] } satisfies QueuePicture;
