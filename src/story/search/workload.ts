import type { Action } from '../../models/kernel/model.ts';
import type { Concept } from '../concept.ts';
import type { SearchSpace } from './space.ts';

/** A concept's own search space, or one made from its `workload`. */
export async function searchSpaceOf(concept: Concept<object, unknown>): Promise<SearchSpace> {
  if (concept.forProtocol) return concept.forProtocol.searchSpace();
  const { workload = [], actions } = concept;
  const specs = new Map(workload.map((action) => [action, actions.find((spec) => spec.action === action)]));
  // An operator acts only while the diagram offers the button, as in promoting a replica after the primary has failed.
  const isOffered = (action: string, state: unknown): boolean => specs.get(action)?.verb?.when?.(state) ?? true;
  const choices = (action: string, state: unknown): Action[] => {
    const { needs, verb } = specs.get(action) ?? {};
    return needs === 'node' && !verb ? concept.nodes(state).map((target) => ({ action, target })) : [{ action }];
  };
  return {
    verbs: workload,
    allows: (state, { action }) => isOffered(action, state),
    operations: (state) => workload.map((action) => (isOffered(action, state) ? choices(action, state) : [])),
  };
}
