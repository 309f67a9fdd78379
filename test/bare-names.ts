import { onlyNodes } from '../src/story/text/names.ts';
import type { NameOf } from '../src/story/text/names.ts';

/** The names of a story in which only nodes have any, by default their ids. */
export const bareNames = <State>(ofNode: (id: string, state: State) => string = (id) => id): NameOf<State> =>
  Object.assign(ofNode, { at: (state: State) => onlyNodes((id) => ofNode(id, state)) });
