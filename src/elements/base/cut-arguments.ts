import type { ActionArguments } from '../../models/kernel/model.ts';
import type { Networked } from '../../story/notation.ts';

/** A cut from the controls keeps the earlier ones, unless it sets `add` itself. A first cut needs no `add`. */
export function cutArguments(state: unknown, args?: ActionArguments): ActionArguments | undefined {
  const { network } = state as Partial<Networked>;
  const isCut = network !== undefined && (network.groups !== null || network.cutLinks.size > 0);
  const { add = true, ...rest } = args ?? {};
  return isCut ? { ...rest, add } : args && rest;
}
