/** `recover slow=true`, for models whose plain `recover` leaves a node slow. Saved runs rely on that. */
import { flag, taking } from './action-table.ts';
import type { Faults } from './faults.ts';
import type { ActionArguments } from './model.ts';

export const isSlowOnNetwork = (
  { id }: { readonly id: string },
  { state }: { readonly state: { readonly network: { readonly slow: ReadonlyMap<string, number> } } },
): boolean => state.network.slow.has(id);

export function restoringSpeed<Node, Call extends { readonly args: ActionArguments }>(
  faults: Faults<Node, Call>,
  isSlow: (node: Node, call: Call) => boolean,
): Faults<Node, Call> {
  return {
    ...faults,
    recover: taking({ slow: flag }, (args, node: Node, call: Call) => {
      const result = faults.recover(node, call);
      return args.slow && isSlow(node, call) ? faults.slow(node, { ...call, args: { factor: 1 } }) : result;
    }),
  };
}
