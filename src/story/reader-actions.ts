/** What the diagrams of stores ask about a reader's actions, to choose their traffic and to describe the present. */
import type { Action, Command, ModelEvent } from '../models/kernel/model.ts';
import type { Moment } from './concept.ts';
import { isChange } from './moment.ts';

type Played = Pick<Moment<unknown>, 'readerActions'>;
type Changed = Pick<Moment<unknown>, 'changedUs' | 'last'>;

export const isRequest = ({ action }: Action): boolean => action === 'read' || action === 'write';

/** The reader's latest action that matches. By default, that is their latest fault, repair or change of a setting. */
export const latestChange = ({ readerActions = [] }: Played, matches = isChange): Command | undefined =>
  readerActions.filter(matches).at(-1);

/** Whether the reader has changed the system since an event, which then says nothing about their experiment. */
export const isEarlier = ({ changedUs = 0 }: Changed, event: { readonly timeUs: number } | null | undefined): boolean =>
  (event?.timeUs ?? 0) < changedUs;

/** The events of a type since the reader's last change, newest first. */
export function eventsSinceChange(moment: Changed, type: string, most = Infinity): ModelEvent[] {
  const found: ModelEvent[] = [];
  moment.last?.(type, (event) => isEarlier(moment, event) || found.push(event) >= most);
  return found;
}

/** Whether an event of this type has matched since the reader's last change. The search goes back no further. */
export function hasOccurredSinceChange(
  moment: Changed,
  type: string,
  matches: (event: ModelEvent) => boolean,
): boolean {
  const found = moment.last?.(type, (event) => isEarlier(moment, event) || matches(event));
  return Boolean(found) && !isEarlier(moment, found);
}

/** Whether an answer is to a request that was sent before the reader's last change. */
export const wasAskedEarlier = (moment: Changed, answer: ModelEvent | null | undefined): boolean =>
  isEarlier(moment, answer && { timeUs: answer.timeUs - Math.round(1000 * Number(answer.data['latency'])) });

export const hasWritten = ({ readerActions = [] }: Played): boolean =>
  readerActions.some(({ action }) => action === 'write');

/** The action that gives a rate this value, unless it has that value or the reader has chosen another. */
export function rateChange(moment: Played & { readonly settings: object }, name: string, value: number): Action[] {
  const isChosen = latestChange(moment, ({ args }) => args?.['name'] === name);
  return isChosen || Reflect.get(moment.settings, name) === value ? [] : [{ action: 'set', args: { name, value } }];
}

/** The rate at which a request starts once in so many seconds of playback. */
export const rateFor = (seconds: number, pace: number): number =>
  Math.min(50, Number((1000 / (seconds * pace)).toPrecision(2)));

/** What an action is about: the setting that it changes, or else its own name. */
export const topicOf = ({ action, args }: Action): string => (action === 'set' ? String(args?.['name']) : action);

/** The topics of the reader's actions, oldest first. */
export const topicsOf = ({ readerActions = [] }: Pick<Moment<unknown>, 'readerActions'>): readonly string[] =>
  readerActions.map(topicOf);

export const hasTried = (moment: Played, topic: string): boolean => topicsOf(moment).includes(topic);
