/** What a diagram's `time` asks for: a moment, the ending, or neither. */
import type { Settings } from './settings.ts';

type Tag = Pick<Settings, 'get' | 'textOf'>;

/** Whether the author wrote `time="end"`. Its story is the same as without a `time`. */
export const opensAtEnd = (settings: Pick<Tag, 'get'>): boolean => settings.get('time') === Infinity;

/** The author's `time` in ms, if it is a number. */
export const askedTime = (settings: Tag): number | undefined =>
  settings.textOf('time') === null || opensAtEnd(settings) ? undefined : Number(settings.get('time'));
