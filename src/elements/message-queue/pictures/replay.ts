/** Two consumers side by side, each with its own bookmark in one log. */
import type { QueuePicture } from '../message-queue.types.ts';
import { delivery } from './delivery.ts';

export const replay: QueuePicture = { ...delivery, omits: [...delivery.omits, 'results', 'b1'] };
