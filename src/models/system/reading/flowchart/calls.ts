/** Decides whether a node uses all of its arrows for each request or picks one, and which targets replace each other. */
import type { Calls, Choice, RoutingEvidence } from '../../configuration/description.ts';
import { byId } from './graph.ts';
import type { Box } from './graph.ts';
import type { Link } from './link-kinds.ts';
import { isStore, kindNamed } from './node-kinds.ts';
import type { Kinds } from './node-kinds.ts';
import { isCheck, isRouter, isStandbyNode, isStorage, stemOf, subjectOf } from './roles.ts';
import { arrowSays, nodeIs, wordsIn } from './vocabulary.ts';

/** Links whose targets do the same job. */
type Pool = readonly Link[];

/** `90%` on an arrow is a share. */
export function shareIn({ label }: Link): number | undefined {
  const [, number] = /^\s*(\d{1,3}(?:[.,]\d{1,9})?)\s*%(?: (?:of )?traffic)?\s*$/i.exec(label) ?? [];
  return number === undefined ? undefined : Number(number.replace(',', '.')) / 100;
}

export const isStandby = ({ label, to }: Link): boolean => arrowSays.standby(label) || isStandbyNode(to);

function groupBy(links: readonly Link[], keyOf: (link: Link) => string): readonly Pool[] {
  const groups = new Map<string, Pool>();
  for (const link of links) groups.set(keyOf(link), [...(groups.get(keyOf(link)) ?? []), link]);
  return [...groups.values()];
}

/** Labels that differ by more than a number, such as `/api` and `/admin`, are different routes. */
const routeOf = (link: Link): string => (shareIn(link) === undefined ? link.label.replace(/\d+/g, '') : '');

const isTopic = ({ label, zone = '' }: Box): boolean =>
  nodeIs.topic(label) || (nodeIs.topic(zone) && !nodeIs.queue(label));

/** What a consumer does: the same for `w1` and `w2` or `Worker East` and `Worker West`, but not `Mail Worker`. */
function jobOf({ to, label }: Link): string {
  const words = wordsIn(subjectOf(to)).filter((word, at) => at === 0 || !/^(?:\d+|[a-z])$/.test(word));
  if (/compet|round.?robin|balanc/i.test(label) || nodeIs.worker(words[0]!)) return '';
  return stemOf(to).startsWith('#') ? (words.join(' ').length > 1 ? words.join(' ') : '') : stemOf(to);
}

/** A topic sends a message to every subscriber. On a work queue, consumers that do the same job compete for it. */
function consumerPools(queue: Box, own: readonly Link[], kinds: Kinds): readonly Pool[] {
  const isWorkQueue = !isTopic(queue) && !nodeIs.log(queue.label) && nodeIs.workQueue(queue.label);
  return groupBy(own, (link) => {
    if (isTopic(queue) || nodeIs.topic(link.label) || isStore(kinds.get(link.to))) return `#${link.to.name}`;
    if (isWorkQueue) return `${jobOf(link)} ${routeOf(link)}`;
    // Kafka delivers to every consumer group, so consumers compete only where the chart names their group.
    if (nodeIs.log(queue.label) && /group/i.test(link.label || (link.to.zone ?? '')))
      return link.label || link.to.zone!;
    return nodeIs.log(queue.label) ? `#${link.to.name}` : stemOf(link.to);
  });
}

function calleePools(caller: Box, own: readonly Link[], links: readonly Link[], kinds: Kinds): readonly Pool[] {
  const primaryOf = (box: Box): Box =>
    links.flatMap(({ from, to, kind }) => (to === box && kind === 'replication' ? from : [])).sort(byId)[0] ?? box;
  const pools = groupBy(own, (link) => {
    const kind = kinds.get(link.to);
    const isCluster =
      nodeIs.shard(link.to.label) ||
      links.some((each) => each.kind === 'replication' && [each.from, each.to].includes(link.to));
    // `db1` and `db2` hold different data unless the chart says otherwise.
    const isSeparate =
      kind === 'external' || (isStore(kind) && !isCluster && !isRouter(caller) && !nodeIs.replica(link.to.label));
    return isSeparate ? `#${link.to.name}` : `${kind} ${stemOf(primaryOf(link.to))} ${routeOf(link)}`;
  });
  const isBalancer = nodeIs.balancer(`${subjectOf(caller)} ${caller.name}`) || /balanc/i.test(caller.label);
  if (!isBalancer || pools.length < own.length) return pools;
  // Backends with unrelated names are still a pool, unless their names or dependencies suggest different jobs.
  return groupBy(own, (link) => {
    const { heading } = link.to;
    const job = /\w\w (?:service|api)\b/i.test(heading) ? heading : /api|backend/i.test(heading);
    const needs = links
      .filter(({ from, kind }) => from === link.to && kind === 'call')
      .map(({ to }) => stemOf(primaryOf(to)));
    return JSON.stringify([kinds.get(link.to), job, routeOf(link), needs.sort()]);
  });
}

/** Stated shares are kept, the rest is divided equally, and a standby gets nothing until it is needed. */
function choiceOf(pools: readonly Pool[], links: readonly Link[], kinds: Kinds): Choice {
  const options = pools.flat();
  const given = options.map((link) => shareIn(link) ?? (isStandby(link) ? 0 : undefined));
  const sum = given.reduce<number>((total, share = 0) => total + share, 0);
  const open = given.filter((share) => share === undefined).length;
  const rest = open > 0 ? Math.max(0, 1 - sum) / open : 0;
  const total = sum + rest * open;
  const isReplica = (box: Box): boolean =>
    nodeIs.replica(box.label) ||
    links.some(
      ({ from, to, kind, heads }) => kind === 'replication' && (to === box || (from === box && heads === 'both')),
    );
  return options.map((link, at) => {
    // A replica cannot take the primary's writes, nor one shard another's keys.
    const isUnique = nodeIs.shard(link.to.label) || (kinds.get(link.to) === 'database' && !isReplica(link.to));
    const others = pools
      .find((pool) => pool.includes(link))!
      .filter((other) => other !== link && (!isUnique || isStandby(other)));
    return {
      to: link.to.name,
      share: total > 0 ? (given[at] ?? rest) / total : 1 / options.length,
      ...(others.length > 0 && { fallbacks: others.map(({ to }) => to.name) }),
    };
  });
}

/** `2. Save` is a step of one request. A larger number is a port or a status. */
const isStep = ({ label }: Link): boolean => /^\W*1?\d(?:[.):\s]|$)(?![\d%])/.test(label);

const isPath = (label: string): boolean => /(?:^|\s)\/[\w*{:]|^\/$/.test(label);

/** The `example.com` of `shop.example.com`. */
const domainOf = (label: string): string | undefined =>
  /^(?:https?:\/\/)?[\w*-]+\.((?:[\w-]+\.)+(?:com|org|net|dev|app|[a-z]{2}))\/?$/.exec(label)?.[1];

/** A gateway calls its checks for every request, and also a part that all of its other targets need. */
function isDependency(link: Link, own: readonly Link[], links: readonly Link[], kinds: Kinds): boolean {
  if (link.kind !== 'call' || kinds.get(link.to) !== 'service' || isPath(link.label)) return false;
  if (isCheck(link)) return true;
  const others = own.filter(
    (each) => each !== link && each.kind === 'call' && kinds.get(each.to) === 'service' && !isCheck(each),
  );
  const needs = ({ to }: Link): boolean =>
    links.some((each) => each.from === to && each.to === link.to && each.kind === 'call');
  return (
    others.length > 1 && others.every(needs) && !links.some(({ from, kind }) => from === link.to && kind === 'call')
  );
}

/**
 * Whether only some requests are likely to need this outside target. Numbered arrows are steps of one request, and
 * storage or a `Customer Service` of another team is no provider.
 */
const isProvider = ({ to, label, isStatedCall }: Link, kinds: Kinds): boolean =>
  kinds.get(to) === 'external' &&
  !isStatedCall &&
  !isStorage(to) &&
  !/^\W*\d/.test(label) &&
  (!/service$/i.test(subjectOf(to)) || kindNamed(subjectOf(to)) === 'external');

/** Why this arrow is one of several alternatives for a request, or undefined if every request takes it. */
function reasonToChoose(link: Link, own: readonly Link[], kinds: Kinds): RoutingEvidence | undefined {
  const caller = kinds.get(link.from);
  const target = kinds.get(link.to);
  const calls = own.filter(({ kind }) => kind === 'call');
  if (shareIn(link) !== undefined && link.from !== link.to) return 'shares';
  if (link.kind !== 'call') return undefined;
  if (caller === 'clients') return calls.length > 1 && calls.every(isStep) ? undefined : 'clients';
  if (caller === 'cache') return 'origins';
  if (isRouter(link.from) && (target === 'service' || isPath(link.label) || isStorage(link.to))) return 'router';
  if ((caller === 'service' || caller === 'external') && isProvider(link, kinds)) return 'providers';
  if (target !== 'service') return undefined;
  if (link.fromZone !== undefined && link.toZone !== undefined) return 'subgraphs';
  const services = calls.filter(({ to }) => kinds.get(to) === 'service');
  const domain = domainOf(link.label);
  const isRoute = ({ label }: Link): boolean => isPath(label) || (domain !== undefined && domainOf(label) === domain);
  return services.length > 1 && services.every(isRoute) ? 'routes' : undefined;
}

/** Why a part that chooses among no routes uses its targets as it does. */
function reasonForAll(caller: Box, pools: readonly Pool[], kinds: Kinds): RoutingEvidence {
  const hasPool = pools.some(({ length }) => length > 1);
  if (kinds.get(caller) === 'clients' && !hasPool && pools.flat().filter(isStep).length > 1) return 'steps';
  if (kinds.get(caller) !== 'queue') return hasPool ? 'alike' : isRouter(caller) ? 'one-route' : 'default';
  return hasPool ? 'queue' : isTopic(caller) || nodeIs.log(caller.label) ? 'topic' : 'unlike';
}

/** The calls that a standby may replace: those to its primary if the chart shows one, or else any to its own kind. */
export function replacedBy(spare: Link, links: readonly Link[], kinds: Kinds): readonly Link[] {
  const peers = links.filter(
    (each) =>
      each.from === spare.from &&
      each.kind === 'call' &&
      !isStandby(each) &&
      kinds.get(each.to) === kinds.get(spare.to),
  );
  const primaries = peers.filter(
    ({ to }) =>
      stemOf(to) === stemOf(spare.to) ||
      links.some((each) => each.from === to && each.to === spare.to && each.kind === 'replication'),
  );
  return primaries.length > 0 ? primaries : peers;
}

export interface Routing {
  readonly calls: Calls;
  readonly evidence: RoutingEvidence;
}

/** Each request calls one of the alternative pools, and each of the other pools in sequence. */
export function callsOf(caller: Box, links: readonly Link[], kinds: Kinds): Routing {
  const kind = kinds.get(caller);
  const own = links.filter(({ from }) => from === caller);
  const regular = own.filter((link) => link.kind === (kind === 'queue' ? 'async' : 'call') && !isStandby(link));
  const isGateway = kind === 'service' && isRouter(caller);
  const checks = regular.filter(
    (link) => isGateway && shareIn(link) === undefined && isDependency(link, own, links, kinds),
  );
  const rest = regular.filter((link) => !checks.includes(link));
  const found =
    kind === 'queue'
      ? consumerPools(caller, regular, kinds)
      : [...groupBy(checks, ({ to }) => stemOf(to)), ...calleePools(caller, rest, links, kinds)];
  const pools = found.map((pool) => [...pool]);
  for (const link of own.filter((each) => !regular.includes(each))) {
    const primaries = replacedBy(link, links, kinds);
    const peers = pools.filter((pool) =>
      pool.some((each) =>
        primaries.length > 0
          ? primaries.includes(each)
          : each === pool[0] && each.kind === 'call' && kinds.get(each.to) === kinds.get(link.to),
      ),
    );
    const only = regular.length === 1 && arrowSays.standby(link.label) ? pools[0] : undefined;
    const replaced = peers.filter(([first]) => own.indexOf(first!) < own.indexOf(link)).at(-1) ?? peers[0] ?? only;
    if (replaced && link.kind === 'call') replaced.push(link);
    else pools.push([link]);
  }
  // A part publishes once its other calls have succeeded, unless the chart numbers them.
  const isNumbered = own.some(isStep);
  const rankOf = ([first]: Pool): number =>
    own.indexOf(first!) + (kinds.get(first!.to) === 'queue' && !isNumbered ? own.length : 0);
  pools.sort((a, b) => rankOf(a) - rankOf(b));
  const reasonFor = (pool: Pool) =>
    checks.includes(pool[0]!) ? [] : pool.flatMap((link) => reasonToChoose(link, own, kinds) ?? []);
  const isProviders = (pool: Pool): boolean => reasonFor(pool)[0] === 'providers';
  const providers = pools.filter(isProviders).length > 1 ? pools.filter(isProviders) : [];
  const routes = pools.filter((pool) => reasonFor(pool).length > 0 && !isProviders(pool));
  const steps = pools.filter((pool) => !routes.includes(pool) && !providers.includes(pool)).map((pool) => [pool]);
  const [reason] = routes.length > 1 ? routes.flatMap(reasonFor) : providers.flatMap(reasonFor);
  return {
    calls: [...steps, providers, routes]
      .filter(({ length }) => length > 0)
      .map((step) => [choiceOf(step, links, kinds)]),
    evidence: checks.length > 0 ? 'checks' : (reason ?? reasonForAll(caller, pools, kinds)),
  };
}
