/** What a flowchart does not say. The simulation runs one reading of it, but a verdict must hold in all of them. */
import type { ArrowDoubt, InferredNode } from '../../configuration/description.ts';
import { isStandby, replacedBy, shareIn } from './calls.ts';
import { distancesFrom } from './graph.ts';
import type { Box } from './graph.ts';
import { isAwaited } from './link-kinds.ts';
import type { Link } from './link-kinds.ts';
import { isStore } from './node-kinds.ts';
import type { Kinds } from './node-kinds.ts';
import { isBackend, isMonitor, isNotifier, isRouter, isStorage, isTooling, isWorker, stemOf } from './roles.ts';
import { isNamedClient, isPerson } from './senders.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

export function dutyOf(box: Box): InferredNode['duty'] {
  if (isMonitor(box) || isTooling(box)) return 'operations';
  if (isWorker(box) || nodeIs.scheduled(box.label)) return 'background';
  return isRouter(box) || isBackend(box) ? 'server' : undefined;
}

/** Whether the sender may wait for an arrow that is simulated as one-way. */
function mayWait({ from, to, kind, evidence, heads, isDotted, isReversed }: Link, kinds: Kinds): boolean {
  if (kind === 'drawn' || isDotted || isReversed) return false;
  // Something comes back, which may be a response.
  if (heads === 'both' && kind === 'async' && !isStore(kinds.get(from))) return true;
  if (evidence === 'subgraph' || evidence === 'device') return true;
  // A request often waits until its event or its log entry is stored.
  if (evidence === 'label') return !isStore(kinds.get(from)) && isStore(kinds.get(to));
  return kinds.get(from) === 'clients';
}

/** A plain arrow from clients or a gateway to a monitoring tool may lead people to its pages. */
const mayBeVisit = ({ from, label, evidence, isDotted, isReversed }: Link, kinds: Kinds): boolean =>
  evidence === 'to-monitor' &&
  !isDotted &&
  !isReversed &&
  !arrowSays.telemetry(label) &&
  (kinds.get(from) === 'clients' || (isRouter(from) && !isMonitor(from)));

/** Whether a side arrow of the same caller shows what happens when a call fails. It does not say which call. */
const mayFallBack = ({ from, to }: Link, links: readonly Link[], kinds: Kinds): boolean =>
  links.some((other) => {
    const spare = other.to;
    const isFallback =
      /fall-?back/i.test(`${spare.heading} ${spare.zone ?? ''}`) ||
      arrowSays.standby(other.label) ||
      (other.isDotted && arrowSays.failure(other.label));
    const canReplace = kinds.get(to) !== 'database' || kinds.get(spare) === 'database';
    return other.from === from && isAwaited(other) && isFallback && canReplace;
  });

/** An ordinary call is needed by the requests that make it. An event or an outside provider may not be. */
function isOrdinary({ to, label }: Link, kinds: Kinds): boolean {
  const kind = kinds.get(to);
  return kind === 'database' || isStorage(to) || (kind === 'service' && !arrowSays.event(label));
}

/** Whether either end may be the caller: arrows point both ways, and requests reach the callee without the caller. */
export function isContested(link: Link, links: readonly Link[], kinds: Kinds): boolean {
  const { from, to, heads, evidence, isStatedCall, isReversed } = link;
  const isBack = (each: Link): boolean =>
    each.from === to && each.to === from && each.evidence === 'cycle' && !arrowSays.response(each.label);
  if (!isAwaited(link) || evidence === undefined || isStatedCall || isReversed) return false;
  if (kinds.get(from) === 'clients' || kinds.get(to) !== 'service') return false;
  if (heads !== 'both' && !links.some(isBack)) return false;
  const used = links.filter(({ kind }) => kind !== 'drawn' && kind !== 'telemetry');
  const roots = used.map((each) => each.from).filter((box) => !used.some((each) => each.to === box));
  const ways = used.flatMap((each) =>
    each.heads === 'both' && kinds.get(each.to) === 'service'
      ? [each, { ...each, from: each.to, to: each.from }]
      : each,
  );
  return distancesFrom(
    roots,
    ways.filter((each) => each.from !== from),
  ).has(to);
}

/** At the far end of a two-way arrow, a node that is not named as a server may be another client. */
const mayBeClient = ({ from, to, heads, isStatedCall }: Link, links: readonly Link[], kinds: Kinds): boolean =>
  heads === 'both' &&
  !isStatedCall &&
  (kinds.get(from) !== 'clients' || (!isPerson(from) && links.some((each) => each.from === from && each.to !== to))) &&
  kinds.get(to) === 'service' &&
  dutyOf(to) !== 'server' &&
  (isNamedClient(to) || !links.some((each) => each.from === to));

/** Whether only the order of the lines tells if a standby replaces this call or another. */
const mayBeReplaced = (link: Link, links: readonly Link[], kinds: Kinds): boolean =>
  links.some((spare) => {
    const calls =
      spare.from === link.from && spare.kind === 'call' && isStandby(spare) ? replacedBy(spare, links, kinds) : [];
    return (
      calls.includes(link) &&
      calls.some(({ to }) => stemOf(to) !== stemOf(link.to) || (isStore(kinds.get(to)) && to !== link.to))
    );
  });

export function doubtOf(link: Link, links: readonly Link[], kinds: Kinds): ArrowDoubt | undefined {
  const { from, to, kind, evidence, heads } = link;
  const caller = kinds.get(from);
  const target = kinds.get(to);
  const isSaid = shareIn(link) !== undefined || (kind === 'optional' && evidence === 'label');
  if (mayBeVisit(link, kinds)) return { isNeeded: false, route: 'side', mayLackFailover: false };
  if (caller === 'queue' || isSaid || !(isAwaited(link) || mayWait(link, kinds))) return undefined;
  if (mayBeReplaced(link, links, kinds)) return { isNeeded: false, route: 'side', mayLackFailover: true };
  const isCalledByClients = links.some((each) => each.to === from && kinds.get(each.from) === 'clients');
  // These do no work of their own, so their arrows are where the requests go.
  const forwards =
    caller === 'clients' || isRouter(from) || isNamedClient(from) || (caller === 'cache' && isCalledByClients);
  const isSolid =
    kind === 'call' &&
    (forwards || !isStore(caller) || evidence === 'disk') &&
    (heads !== 'none' || target === 'database' || links.every((each) => each.heads === 'none'));
  const isBuffer = (target === 'cache' && !isRouter(to)) || target === 'queue';
  const isSide = caller !== 'clients' && (isBuffer || (!forwards && (dutyOf(to) === 'background' || isNotifier(to))));
  const isUnsure =
    arrowSays.optional(to.label) ||
    arrowSays.standby(to.label) ||
    isContested(link, links, kinds) ||
    mayBeClient(link, links, kinds);
  const isMain = isSolid && !isSide && !isUnsure && (forwards || !mayFallBack(link, links, kinds));
  return {
    isNeeded: isMain && (forwards || isOrdinary(link, kinds)),
    route: isMain ? 'main' : isSolid ? 'side' : undefined,
    mayLackFailover:
      (!isRouter(from) || isStore(target)) && !links.some((each) => each.from === from && isStandby(each)),
  };
}
