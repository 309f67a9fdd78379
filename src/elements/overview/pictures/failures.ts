/** Machines that fail and are suspected, without the names of the guide's chapters. */
import { whole } from './whole.ts';

export const failures: typeof whole = { ...whole, omits: ['names'] };
