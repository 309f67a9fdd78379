import type { Moment } from '../concept.ts';
import type { SharedId } from '../../languages/words.ts';
import type { Field } from './format.ts';

interface End {
  readonly id: string;
  readonly up: boolean;
  readonly frozen: boolean;
}

/** Fields for the ends of a link that are not running, because an intact link would otherwise seem to work. */
export const stoppedEnds = (
  { text, name }: Pick<Moment<unknown, SharedId>, 'text' | 'name'>,
  nodes: ReadonlyMap<string, End>,
  ends: readonly string[],
): Field[] =>
  [...nodes.values()]
    .filter(({ id, up, frozen }) => ends.includes(id) && (!up || frozen))
    .map(({ id, up }) => ({ label: name(id), value: text(up ? 'role.frozen' : 'role.crashed') }));
