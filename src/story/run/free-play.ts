/** The requests that follow an action, so that there is something to show its effect. */
import type { Action } from '../../models/kernel/model.ts';
import type { Concept, Moment } from '../concept.ts';

/** @param isWritten - Whether the author wrote a setting. Such a rate is part of the system, and free play leaves it alone. */
export function freePlayAfter<State>(
  concept: Pick<Concept<object, State>, 'freePlay'>,
  moment: Moment<State>,
  isWritten: (name: string) => boolean,
): Action[] {
  const overridesAuthor = ({ action, args }: Action): boolean =>
    action === 'set'
      ? isWritten(String(args?.['name']))
      : isWritten(`${action}Rate`) && moment.settings[`${action}Rate`] === 0;

  return (concept.freePlay?.(moment) ?? []).filter((action) => !overridesAuthor(action));
}
