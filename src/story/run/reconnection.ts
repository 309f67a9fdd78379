/** Detects a `cut` that undoes an earlier one, because a new partition replaces the current one. */
import type { Action, Model } from '../../models/kernel/model.ts';
import { isCut } from '../../models/kernel/network-state.ts';
import type { Cuts } from '../../models/kernel/network-state.ts';
import type { Networked } from '../notation.ts';

/** A sender and a receiver. */
export type Pair = readonly [from: string, to: string];

/** A direction that was cut before and is open after. */
function reopened(before: Cuts, after: Cuts): Pair | undefined {
  const ends = [...before.cutLinks].flatMap((way) => way.split('>'));
  const ids = [...new Set([...(before.groups ?? []).flat(), ...(after.groups ?? []).flat(), ...ends])];
  for (const from of ids) {
    const to = ids.find((id) => isCut(before, from, id) && !isCut(after, from, id));
    if (to !== undefined) return [from, to];
  }
  return undefined;
}

/** Returns a model that runs like the given one, and reports each `cut` that reconnects two nodes. */
export function watchingCuts<Config, State>(
  model: Model<Config, State>,
  report: (action: Action, pair: Pair) => void,
): Model<Config, State> {
  return {
    ...model,
    act(state, action, world) {
      const { network } = state as Partial<Networked>;
      if (action.action !== 'cut' || !network) return model.act(state, action, world);
      const before = { ...network, cutLinks: new Set(network.cutLinks) };
      const result = model.act(state, action, world);
      const pair = reopened(before, network);
      if (pair) report(action, pair);
      return result;
    },
  };
}
