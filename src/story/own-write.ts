/** Follows a reader's write to a store, so that its value never disappears without a word. */
import type { Action, Command, ModelEvent } from '../models/kernel/model.ts';
import type { Moment } from './concept.ts';
import { isRequest, latestChange, topicOf } from './reader-actions.ts';

export const isRepair = ({ action }: Action): boolean => ['heal', 'recover', 'thaw'].includes(action);

/** A slowdown also ends with a factor of 1. */
export const endsFault = (each: Action): boolean =>
  isRepair(each) || (each.action === 'slow' && each.args?.['factor'] === 1);

/** A repair or more traffic decides what becomes of a write. Any other change starts a new experiment. */
const movesOn = (action: Action): boolean => !isRequest(action) && !isRepair(action) && topicOf(action) !== 'writeRate';

/** The event that confirmed the reader's latest write, until they move on. */
export function ownConfirmation(
  moment: Pick<Moment<unknown>, 'readerActions'>,
  find: (write: Command) => ModelEvent | null | undefined,
): ModelEvent | null {
  const write = latestChange(moment, ({ action }) => action === 'write');
  const event = write && find(write);
  if (!event) return null;

  const later = moment.readerActions!.slice(moment.readerActions!.indexOf(write));
  // After a wipe, a node may hold another value although no write replaced this one.
  return later.some((each) => each.action === 'wipe' || (movesOn(each) && each.timeUs >= event.timeUs)) ? null : event;
}
