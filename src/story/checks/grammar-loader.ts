/** Loads settings, alternatives and named conditions only for markup that has some. */
import type { Story } from '../story.ts';
import type { Measures } from '../text/measures.ts';
import { conditionsIn, isComparison } from './readout-conditions.ts';
import type { Grammar } from './readout-conditions.ts';

const loaders = new WeakMap<object, () => Promise<Grammar>>();

/** Undefined if the attributes only compare readouts. A concept always gets the same function, so it can be a key. */
export function grammarLoader(concept: Story['concept'], attributes: readonly string[], measures: Measures) {
  if (attributes.flatMap(conditionsIn).every((each) => isComparison(each, measures))) return undefined;
  if (!loaders.has(concept))
    loaders.set(concept, async () => (await import('./condition-grammar.ts')).loadGrammar(concept));
  return loaders.get(concept);
}
