import type { ActionArguments } from '../../models/kernel/model.ts';
import type { Networked } from '../../story/notation.ts';

export function isCut(state: unknown): boolean {
  const { network } = state as Partial<Networked>;
  return network !== undefined && (network.groups !== null || network.cutLinks.size > 0);
}

/** A cut from the controls keeps the earlier ones, unless it sets `add` itself. A first cut needs no `add`. */
export function cutArguments(state: unknown, args?: ActionArguments): ActionArguments | undefined {
  const { add = true, ...rest } = args ?? {};
  return isCut(state) ? { ...rest, add } : args && rest;
}
