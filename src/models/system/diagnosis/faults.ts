/** Completes a diagnosis with the replicas that are down, frozen or cut off, even if no client notices them yet. */
import { ownsData } from '../fleet/shards.ts';
import type { TimeWindow } from '../measures/window.ts';
import { cutShare, isServing, isStarting, isUnnoticed, replicasOf } from '../requests/reach.ts';
import type { SystemState } from '../state.ts';
import { frozenReplicas } from './causes.ts';
import type { Finding } from './finding.ts';

/** The links that carry requests to a part. */
const linksTo = ({ config }: SystemState, at: number): readonly number[] =>
  config.links.flatMap(({ to, closesCycle }, link) => (to === at && !closesCycle ? link : []));

function downReplicas({ state }: TimeWindow, at: number): Finding | undefined {
  const all = replicasOf(state, at);
  // A replica that was just added is not a fault.
  const down = all.filter((replica) => !replica.up && !(isStarting(replica) && replica.life!.cause === null));
  if (down.length === 0) return undefined;
  const values = { count: down.length, replicas: all.length };
  return { key: all.some(({ up }) => up) ? 'down-part' : 'down', parts: { name: at }, values };
}

function cutReplicas({ state }: TimeWindow, at: number): Finding | undefined {
  const link = linksTo(state, at).find((each) => cutShare(state, each) > 0);
  if (link === undefined) return undefined;
  const parts = { from: state.config.links[link]!.from, name: at };
  return { key: cutShare(state, link) === 1 ? 'cut' : 'cut-part', parts };
}

/** Each fault of a part, and the findings that already tell of it. */
const faults = [
  [downReplicas, /^(?:down|unready|over-down|fleet\.(?:restart|overflowed|needs))/],
  [frozenReplicas, /^frozen/],
  [cutReplicas, /^cut/],
] as const;

/** Dead replicas that callers still choose. A queue never does. */
function unnoticedReplicas({ state }: TimeWindow, at: number): Finding | undefined {
  const { nodes, links } = state.config;
  const count = replicasOf(state, at).filter(isUnnoticed).length;
  const isCalled = linksTo(state, at).some((link) => nodes[links[link]!.from]!.kind !== 'queue');
  return count > 0 && isCalled ? { key: 'fleet.unnoticed', parts: { name: at }, values: { count } } : undefined;
}

/** Why a part with dead replicas still works. */
function takeover({ state }: TimeWindow, at: number): Finding | undefined {
  const others = replicasOf(state, at).filter(({ up }) => up);
  const isMoved = !ownsData(state.config.nodes[at]!) && others.every(isServing);
  return isMoved ? { key: 'down-part-rest', parts: { name: at }, values: { count: others.length } } : undefined;
}

export function withFaults(window: TimeWindow, found: readonly Finding[]): readonly Finding[] {
  const [headline] = found;
  if (headline!.key === 'limit') return found;
  // A finding without parts is about the part in the headline.
  const about = (at: number): readonly Finding[] =>
    found.filter(({ parts = headline!.parts }) => parts?.['name'] === at);
  const untold = window.state.nodes.flatMap((_, at) => {
    const unnoticed = unnoticedReplicas(window, at);
    const own = faults
      .flatMap(([faultOf, told]) => (about(at).some(({ key }) => told.test(key)) ? [] : (faultOf(window, at) ?? [])))
      .filter(({ key, values }) => key !== 'down-part' || values!['count'] !== unnoticed?.values!['count'])
      .concat(unnoticed ?? []);
    // What fails requests comes first, then the parts that the diagnosis already blames.
    return own.length === 0 ? [] : { at, own, weight: unnoticed ? 2 : Math.min(1, about(at).length) };
  });
  const [first, ...others] = untold.sort((a, b) => b.weight - a.weight);
  if (first === undefined) return found;
  // A lost zone takes replicas from many parts, and a phone has no room to name them all.
  const rest: readonly Finding[] =
    others.length > 1 ? [{ key: 'more-faults', values: { count: others.length } }] : (others[0]?.own ?? []);
  const added = [...first.own, ...rest];
  const isHarmless = headline!.key === 'steady' && added.length === 1 && added[0]!.key === 'down-part';
  const reason = isHarmless ? takeover(window, first.at) : undefined;
  return [...found.filter(({ key }) => !/^(?:steady-|failing-rest)/.test(key)), ...added, ...(reason ? [reason] : [])];
}
