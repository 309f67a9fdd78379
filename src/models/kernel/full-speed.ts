/** Lets `recover slow` repair a node that is running, but has been slowed down. */
import type { Fault } from './faults.ts';
import type { ActionArguments, ActionResult } from './model.ts';

interface OnNetwork {
  readonly state: { readonly network: { readonly slow: ReadonlyMap<string, number> } };
  readonly target?: string | undefined;
  readonly args: ActionArguments;
}

type Verbs<Call> = (fault: Fault) => (call: Call) => ActionResult;

export const withFullSpeed =
  <Call extends OnNetwork>(verbFor: Verbs<Call>): Verbs<Call> =>
  (fault) =>
  (call) => {
    const result = verbFor(fault)(call);
    const isAsked = fault === 'recover' && String(call.args['slow']) === 'true';
    if (result.ok || !isAsked || !call.state.network.slow.has(call.target ?? '')) return result;
    return verbFor('slow')({ ...call, args: { factor: 1 } });
  };
