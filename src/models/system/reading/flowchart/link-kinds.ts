/** Infers what each arrow of a flowchart means from its style, its label and the nodes at its ends. */
import type { LinkKind } from '../../config.ts';
import type { Evidence, Heads } from '../../configuration/description.ts';
import { isPushed } from './data-flow.ts';
import { distancesFrom, maxLines, mergeLabels, withoutLoops } from './graph.ts';
import type { Arrow, Box } from './graph.ts';
import { isConsumer, isStore, jobSourceOf } from './node-kinds.ts';
import type { Kinds } from './node-kinds.ts';
import {
  isDeadLetters,
  isHosting,
  isMonitor,
  isNotifier,
  isRouter,
  isStandbyNode,
  isStorage,
  isTooling,
  isWorker,
  stemOf,
  subjectOf,
} from './roles.ts';
import { isNamedClient } from './senders.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

/** An arrow with its meaning. `from` is the sender, even where the arrow was drawn the other way. */
export interface Link extends Arrow {
  readonly kind: LinkKind;
  /** Undefined if a `<ds-link>` states the kind. */
  readonly evidence: Evidence | undefined;
}

type Guess = readonly [kind: LinkKind, evidence: Evidence | undefined, isReversed?: boolean];

export const isAwaited = ({ kind }: Link): boolean => kind === 'call' || kind === 'optional';

/** Whether the arrow leads from a part to its standby, which nothing else calls. */
export const leadsToStandby = ({ from, to, label }: Arrow, arrows: readonly Arrow[], kinds: Kinds): boolean =>
  from !== to &&
  kinds.get(from) === kinds.get(to) &&
  (isStandbyNode(to) || /fail-?\s?over|standby/i.test(label)) &&
  (isStore(kinds.get(from)) || stemOf(from) === stemOf(to)) &&
  !isStandbyNode(from) &&
  arrows.every((each) => each.to !== to || each.from === from || isMonitor(each.from) || isTooling(each.from));

/** Monitoring and deployment, which requests do not depend on. */
function guessOperations({ from, to, label }: Arrow, arrows: readonly Arrow[], kinds: Kinds): Guess | undefined {
  if (isTooling(from) || isTooling(to)) return ['drawn', isTooling(from) ? 'from-tooling' : 'to-tooling'];
  const feedsTooling = arrows.some((each) => each.from === to && isTooling(each.to));
  if (feedsTooling && (nodeIs.codeHost(to.heading) || /\b(?:git|repo|repository)\b/i.test(to.heading)))
    return ['drawn', 'to-tooling'];
  const isExporter = /exporter$/i.test(to.heading) && arrows.some((each) => each.from === to && isMonitor(each.to));
  // Whatever it is called, the only backend of a gateway serves its requests.
  if (isRouter(from) && label === '' && arrows.every((each) => each.from !== from || each.to === to)) return undefined;
  // A path or a host name routes people to the tool's own pages.
  if (isRouter(from) && /^\/(?!metrics|health|v1\/)\w|^[\w-]+(?:\.[a-z][\w-]*){2,}$/i.test(label)) return undefined;
  if (isMonitor(to) || isExporter) return ['telemetry', 'to-monitor'];
  if (!isMonitor(from)) return undefined;
  // A scrape arrow points against the flow of data.
  const isInUse = arrows.some((each) => (each.to === to && !isMonitor(each.from)) || each.from === to);
  const isWatched = kinds.get(to) !== 'clients' && kinds.get(to) !== 'external' && isInUse;
  return isWatched || /scrap/i.test(label) ? ['telemetry', 'to-monitor', true] : ['telemetry', 'from-monitor'];
}

/** Data stores do not wait for other nodes, except a database for another store and a cache for its origin. */
function guessFromStore(arrow: Arrow, arrows: readonly Arrow[], kinds: Kinds): Guess | undefined {
  const { from, to, label } = arrow;
  const kindOf = (box: Box) => (kinds.get(box) === 'external' && isStorage(box) ? 'database' : kinds.get(box));
  const source = kindOf(from);
  const target = kindOf(to);
  if (source === 'external' && arrowSays.event(label)) return ['async', 'label'];
  if (!isStore(source)) return undefined;
  if (arrowSays.replication(label)) return ['replication', 'label'];
  // Stores of one name may be shards, tiers or stages, unless only the first is called the primary.
  const isPrimary = (box: Box): boolean => /primary|active/i.test(box.label);
  const isTwin = label === '' && stemOf(from) === stemOf(to) && isPrimary(from) && !isPrimary(to);
  if (source === target && (nodeIs.replica(to.label) || isTwin)) return ['replication', 'copy'];
  if (source === 'queue') {
    if (/zookeeper/i.test(to.label)) return ['drawn', 'setup'];
    return nodeIs.deadLetters(subjectOf(to)) ? ['drawn', 'dead-letters'] : ['async', 'delivery'];
  }
  if (source === 'cache')
    return nodeIs.disk(to.heading) || nodeIs.worker(to.heading) || (arrowSays.event(label) && !isRouter(from))
      ? ['async', 'feed']
      : undefined;
  if (target === 'database') return nodeIs.disk(to.label) ? ['call', 'disk'] : undefined;
  // A service with callers of its own reads this database, unless the arrow is the response to its query.
  const calls = arrows.filter((each) => !isStore(kindOf(each.from)));
  const isWritten = arrows.some((each) => each.to === from);
  const isRead =
    calls.some((each) => each.to === to) &&
    !nodeIs.balancer(to.heading) &&
    !arrowSays.upload(label) &&
    !(isWritten && (isPushed(arrow) || distancesFrom([to], calls).has(from)));
  if (!isRead || target !== 'service') return ['async', 'feed'];
  return arrow.isDotted && !arrowSays.read(label) ? ['optional', 'style', true] : ['call', 'read', true];
}

/** Targets that a request can do without, although a plain arrow leads to them. */
function guessDispensable(arrow: Arrow, arrows: readonly Arrow[], kinds: Kinds): Guess | undefined {
  const { from, to, label } = arrow;
  const isLeaf = arrows.every((each) => each.from !== to || each.to === from || kinds.get(each.to) === 'clients');
  if (kinds.get(from) !== 'service' || !isLeaf) return undefined;
  const others = arrows.filter((each) => each.from === from && each.to !== to && !isMonitor(each.to));
  if (kinds.get(to) === 'service' && nodeIs.directory(to.label) && others.length > 0 && !label.includes('/'))
    return ['optional', 'setup'];
  if (isRouter(from)) return undefined;
  const isDevice = nodeIs.device(subjectOf(to)) || (isNamedClient(to) && arrowSays.push(label));
  if (kinds.get(to) === 'service' && isDevice && !isNamedClient(from)) return ['async', 'device'];
  // To a part that exists to notify, the provider is essential.
  const notifies = (each: Arrow): boolean => isNotifier(each.to) || nodeIs.notifier(each.label);
  const isSideJob =
    !isNotifier({ ...from, label: from.heading }) &&
    !isWorker(from) &&
    !nodeIs.scheduled(from.label) &&
    !others.every(notifies);
  return kinds.get(to) === 'external' && notifies(arrow) && isSideJob ? ['optional', 'notifier'] : undefined;
}

function guessFromLabelAndStyle(arrow: Arrow, arrows: readonly Arrow[], kinds: Kinds): Guess {
  const { from, to, label, isDotted } = arrow;
  const target = kinds.get(to);
  const isQuery = target === 'database' && (arrowSays.read(label) || arrowSays.write(label));
  if (isQuery && !/\basync(?:hronous(?:ly)?)?\b/i.test(label)) return ['call', 'label'];
  for (const kind of ['telemetry', 'replication', 'async'] as const) if (arrowSays[kind](label)) return [kind, 'label'];
  if (target === 'service' && arrowSays.enqueue(label)) return ['async', 'label'];
  if (target === 'service' && from.zone !== to.zone && arrowSays.async(to.zone ?? '')) return ['async', 'subgraph'];
  if (!isDotted) return guessDispensable(arrow, arrows, kinds) ?? ['call', 'default'];
  // A dotted arrow to a standby is the route after a failover.
  const hasPrimary = arrows.some((each) => each.from === from && !each.isDotted && kinds.get(each.to) === target);
  if (isStandbyNode(to) && hasPrimary) return ['call', 'standby-route'];
  return target === 'queue' || arrowSays.event(label) ? ['async', 'message'] : ['optional', 'style'];
}

/** An arrow by which requests arrive is a call, even if its label or style suggests otherwise. */
function guessCall(arrow: Arrow, arrows: readonly Arrow[], kinds: Kinds): Guess {
  const { from, to, label, isDotted } = arrow;
  if (arrowSays.optional(label)) return ['optional', 'label'];
  if (arrowSays.standby(label)) return ['call', 'label'];
  const plain = guessFromLabelAndStyle(arrow, arrows, kinds);
  if (plain[1] === 'setup' || (plain[0] === 'call' && !isMonitor(to))) return plain;
  const isEntry = kinds.get(from) === 'clients' || isRouter(from);
  if (isEntry && !(isDotted && arrows.some((each) => each.from === from && !each.isDotted))) return ['call', 'entry'];
  const isOnlyWay = isRouter(to) && label === '' && arrows.every((each) => each.to !== to || each === arrow);
  return isOnlyWay ? ['call', 'only-way'] : plain;
}

function guess(arrow: Arrow, arrows: readonly Arrow[], kinds: Kinds, hasOperations: boolean): Guess {
  const { from, to, label } = arrow;
  if (from === to) return ['drawn', 'self'];
  if (kinds.get(to) === 'clients') return ['drawn', distancesFrom([to], arrows).has(from) ? 'response' : 'to-clients'];
  if (arrow.isCrossed) return ['drawn', 'style'];
  // A balancer sends its requests to the nodes that it checks, unless the chart draws other routes.
  const isRoute =
    isRouter(from) &&
    (arrowSays.standby(label) || arrows.every((each) => each.from !== from || /health/i.test(each.label)));
  if (hasOperations && arrowSays.drawn(label) && !isRoute) return ['drawn', 'label'];
  if (isHosting(arrow, arrows)) return ['drawn', 'label'];
  // Only failed messages go to a dead-letter queue.
  if (kinds.get(to) === 'queue' && isDeadLetters(to, arrows) && !isConsumer(arrow, arrows))
    return ['drawn', 'dead-letters'];
  // Members of a cluster talk to each other, but a request does not pass through all of them.
  if (arrow.heads === 'both' && kinds.get(from) === 'service' && stemOf(from) === stemOf(to)) return ['drawn', 'peers'];
  if (leadsToStandby(arrow, arrows, kinds)) return ['replication', 'standby'];
  const operations = hasOperations ? guessOperations(arrow, arrows, kinds) : undefined;
  if (operations) return operations;
  if (kinds.get(to) === 'queue' && kinds.get(from) === 'service' && isConsumer(arrow, arrows))
    return ['async', arrowSays.consume(label) || arrowSays.take(label) ? 'label' : 'consumer', true];
  if (jobSourceOf(from, arrows, (box) => kinds.get(box)) === arrow) return ['async', 'job-source', true];
  return guessFromStore(arrow, arrows, kinds) ?? guessCall(arrow, arrows, kinds);
}

const turned = (heads: Heads): Heads => (heads === 'end' ? 'start' : heads);

function reversed(link: Link): Link {
  const { from, to, fromZone, toZone, heads, lines } = link;
  return {
    ...link,
    from: to,
    to: from,
    fromZone: toZone,
    toZone: fromZone,
    heads: turned(heads),
    lines: lines.map((line) => ({ ...line, heads: turned(line.heads) })),
    isReversed: true,
  };
}

/** Merges the duplicates that reversing arrows can create. */
function merged(links: readonly Link[]): readonly Link[] {
  const unique = new Map<string, Link>();
  for (const link of links) {
    const key = JSON.stringify([link.from.name, link.to.name]);
    const earlier = unique.get(key);
    unique.set(
      key,
      earlier
        ? {
            ...earlier,
            place: Math.min(earlier.place, link.place),
            label: mergeLabels(earlier.label, link.label),
            caption: mergeLabels(earlier.caption, link.caption),
            heads: 'both',
            lines: [...earlier.lines, ...link.lines].slice(0, maxLines),
            isReversed: true,
          }
        : link,
    );
  }
  return [...unique.values()];
}

/**
 * Treats one arrow in each cycle as a response, preferably one labelled as such or leading back towards the clients.
 */
function withResponses(links: readonly Link[], kinds: Kinds): readonly Link[] {
  const active = links.filter(({ kind }) => kind !== 'drawn');
  const roots = active.map(({ from }) => from).filter((box) => !active.some(({ to }) => to === box));
  const clients = roots.filter((box) => kinds.get(box) === 'clients');
  const depths = distancesFrom(clients.length > 0 ? clients : roots, active);
  const doubt = ({ from, to, label, kind, evidence, isStatedCall }: Link): number => {
    if (evidence === undefined) return -1;
    if (isStatedCall) return 0;
    if (kind === 'telemetry') return 5;
    // A consumer that also publishes keeps consuming, if there is a pure producer.
    const consumes = (box: Box): boolean => active.some((each) => each.from === to && each.to === box);
    if (kinds.get(to) === 'queue' && consumes(from) && active.some((each) => each.to === to && !consumes(each.from)))
      return 3;
    if ((depths.get(to) ?? 0) > (depths.get(from) ?? Infinity)) return 1;
    // A queue has nothing to deliver without its only input.
    if (kinds.get(to) === 'queue' && active.every((each) => each.to !== to || each.from === from) && !consumes(from))
      return 1;
    return kinds.get(from) === 'queue' ? 2 : arrowSays.response(label) || isStore(kinds.get(from)) ? 4 : 3;
  };
  const kept: Link[] = [];
  for (const link of active.sort((a, b) => doubt(a) - doubt(b)))
    if (!distancesFrom([link.to], kept).has(link.from)) kept.push(link);
  return links.map((link) =>
    link.kind === 'drawn' || kept.includes(link) ? link : { ...link, kind: 'drawn', evidence: 'cycle' },
  );
}

/** The overrides that a `<ds-link>` sets for an arrow. */
export interface StatedLink {
  readonly kind: LinkKind | undefined;
  readonly isReversed: boolean | undefined;
}

/**
 * @param stated - Overrides every guess.
 * @param reads - Arrows that point from the callee to the caller.
 */
export function inferLinks(
  arrows: readonly Arrow[],
  kinds: Kinds,
  stated: (arrow: Arrow) => StatedLink,
  reads: ReadonlySet<Arrow>,
): readonly Link[] {
  const others = withoutLoops(arrows);
  const infer = (hasOperations: boolean): readonly Link[] =>
    arrows.map((arrow) => {
      const { kind, isReversed } = stated(arrow);
      const [guessed, evidence, isBackwards = false]: Guess = reads.has(arrow)
        ? [kind ?? 'call', 'data-flow', true]
        : guess(arrow, others, kinds, hasOperations);
      const link = { ...arrow, kind: kind ?? guessed, evidence: kind ? undefined : evidence };
      if (isReversed === undefined) return isBackwards && link.kind === guessed ? reversed(link) : link;
      const directed = isReversed ? reversed(link) : link;
      if (kind || isReversed === isBackwards) return directed;
      // The guess was made for the other direction.
      const [own, why, isOpposite] = guess(directed, others, kinds, hasOperations);
      return { ...directed, kind: own, evidence: isOpposite ? 'opposite' : why };
    });
  const links = infer(true);
  // If the chart shows only monitoring or deployment, that is the system to simulate.
  const hasSystem = links.some(
    (link) =>
      isAwaited(link) || (link.kind === 'telemetry' && kinds.get(link.from) === 'service' && !isMonitor(link.from)),
  );
  const promoted = (link: Link, at: number): Link =>
    link.evidence === 'default' && links[at]!.kind !== 'call' ? { ...link, evidence: 'only-operations' } : link;
  return withResponses(merged(hasSystem ? links : infer(false).map(promoted)), kinds);
}
