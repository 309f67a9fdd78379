/** What is wrong with a backend, whether or not the balancer has noticed. */
import { isSevered } from '../../models/kernel/network-state.ts';
import type { Backend, LoadBalancerState } from '../../models/load-balancer/state.ts';
import { shownBalancer } from '../../models/load-balancer/views.ts';

export function faultOf(state: LoadBalancerState, { id, up, frozenSinceUs, failingProbes }: Backend) {
  if (!up) return 'crashed';
  if (frozenSinceUs !== null) return 'frozen';
  if (isSevered(state, shownBalancer(state)!.id, id)) return 'cut';
  return failingProbes === 0 ? undefined : 'failing';
}
