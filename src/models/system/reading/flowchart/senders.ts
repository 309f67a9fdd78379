/** Infers which nodes of a flowchart send the requests. */
import type { NodeEvidence } from '../../configuration/description.ts';
import type { Kind } from '../kinds.ts';
import { distancesFrom } from './graph.ts';
import type { Arrow, Box, Graph } from './graph.ts';
import { describeKinds, isConsumer, isStore, jobSourceOf, kindNamed } from './node-kinds.ts';
import type { KindGuess } from './node-kinds.ts';
import {
  isBackend,
  isHosting,
  isMonitor,
  isRouter,
  isSetup,
  isStorage,
  isTooling,
  stemOf,
  subjectOf,
} from './roles.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

type Described = (box: Box) => Kind | undefined;

export const isPerson = (box: Box): boolean => box.shape === 'person' || nodeIs.person(subjectOf(box));

export function isNamedClient(box: Box): boolean {
  const subject = subjectOf(box);
  return (
    isPerson(box) ||
    nodeIs.person(subject.replace(/ app$/i, '')) ||
    /(?:api|http|rest) (?:client|consumer)s?$/i.test(subject) ||
    (!isBackend(box) && !isStore(kindNamed(subject)) && nodeIs.client(subject))
  );
}

export const isInClientZone = (box: Box, kind: Kind | undefined): boolean =>
  /\b(?:clients?|devices|users|front-?end)$|客户端|前端/i.test(box.zone ?? '') &&
  !isBackend(box) &&
  !isStore(kind) &&
  !nodeIs.router(subjectOf(box));

/**
 * Whether the arrows into a node can all be responses or pushes: they are labelled as such, or come from parts that its
 * own requests reach. A caller would come first, unless the node is a device.
 */
function onlyHearsBack(box: Box, incoming: readonly Arrow[], arrows: readonly Arrow[], kindOf: Described): boolean {
  const downstream = distancesFrom([box], arrows);
  const sendsFirst = arrows.find(({ from, to }) => from === box || to === box)!.from === box;
  const isDevice = nodeIs.device(subjectOf(box)) || (isNamedClient(box) && / app$/i.test(subjectOf(box)));
  return (
    downstream.size > 1 &&
    !isMonitor(box) &&
    incoming.every(({ from, label, isStatedCall }) => {
      if (isStatedCall) return false;
      if (arrowSays.response(label)) return true;
      if (isNamedClient(from) && !downstream.has(from)) return false;
      const isPush = arrowSays.push(label) || nodeIs.notifier(from.heading) || kindOf(from) === 'queue';
      if (isPush && (isDevice || (sendsFirst && !isRouter(from)))) return true;
      return downstream.has(from) && (sendsFirst || (isDevice && !isRouter(from)));
    })
  );
}

/** Classifies a node with incoming arrows. It is a client if they only carry its responses. */
function asCalled(box: Box, incoming: readonly Arrow[], arrows: readonly Arrow[], kindOf: Described) {
  const kind = kindOf(box);
  const isNamed = isNamedClient(box);
  const own = arrows.filter(({ from, to }) => (from === box) !== (to === box));
  const outgoing = own.filter(({ from }) => from === box);
  const downstream = distancesFrom([box], arrows);
  if (own[0]?.from === box && incoming.every(({ from }) => downstream.has(from))) {
    // The first arrow of a loop is the request. If no other arrow leads into the loop, nothing else could start it.
    const first = arrows.find(({ to }) => distancesFrom([to], arrows).has(box));
    const isClosed = arrows.every(({ from, to }) => downstream.has(from) || !distancesFrom([to], arrows).has(box));
    // A named client further along would start the loop instead.
    const hasClient = arrows.some(
      (arrow) =>
        isNamedClient(arrow.from) &&
        downstream.has(arrow.from) &&
        arrows.find(({ from, to }) => from === arrow.from || to === arrow.from) === arrow,
    );
    if (isPerson(box) || (own[0] === arrows[0] && (isNamed || (kind === undefined && !hasClient)))) return 'loop';
    if (isNamed && own.length === 2 && incoming[0]!.from === own[0].to) return 'loop';
    if (own[0] === first && isClosed && (isNamed || isInClientZone(box, kind))) return 'loop';
  }
  if ((isNamed || isInClientZone(box, kind)) && onlyHearsBack(box, incoming, arrows, kindOf)) return 'pushed';
  const isRouted = outgoing.length > 0 && incoming.some(({ from }) => nodeIs.router(from.heading));
  const isRecipient = /^\P{L}*(?:end )?(?:user|reader|customer|visitor)(?:$| (?:sees|gets|receives) )/iu.test(
    subjectOf(box),
  );
  return isRecipient && !isRouted && kind === undefined && !outgoing.some(({ to }) => isStore(kindOf(to)))
    ? 'name'
    : undefined;
}

const incomingOf = (box: Box, arrows: readonly Arrow[]): readonly Arrow[] =>
  arrows.filter(({ from, to }) => to === box && !isTooling(from) && !isMonitor(from));

/** Why a node that has only outgoing arrows is still part of the system, or undefined if it may be clients. */
function asInternal(box: Box, arrows: readonly Arrow[], kindOf: Described): NodeEvidence | undefined {
  const outgoing = arrows.filter(({ from }) => from === box);
  const zone = box.zone ?? '';
  if (arrows.some(({ to }) => to === box)) return 'operated';
  if (nodeIs.scheduled(box.label)) return 'scheduled';
  if (nodeIs.router(subjectOf(box))) return 'name';
  if (outgoing.every(({ to }) => isTooling(to) || isMonitor(to))) return 'operated';
  if (outgoing.some((arrow) => kindOf(arrow.to) === 'queue' && isConsumer(arrow, arrows))) return 'worker';
  if (jobSourceOf(box, arrows, kindOf)) return 'worker';
  const isServerSide = /endpoint|back.?end|server|services/i.test(zone) && !nodeIs.external(zone);
  return kindOf(box) === undefined && isServerSide ? 'subgraph' : undefined;
}

const clients = (evidence: NodeEvidence | undefined): KindGuess | undefined => evidence && ['clients', evidence];

/** Decides between clients and a service. Undefined if the node's place in the chart decides nothing. */
function placedKind(box: Box, arrows: readonly Arrow[], kindOf: Described): KindGuess | undefined {
  const kind = kindOf(box);
  const outgoing = arrows.filter(({ from }) => from === box);
  const incoming = incomingOf(box, arrows);
  const service = (evidence: NodeEvidence): KindGuess | undefined => (kind ? undefined : ['service', evidence]);
  if (incoming.length > 0) {
    const isDemoted = isNamedClient(box) && (kind ?? 'service') === 'service' && !isMonitor(box) && !isTooling(box);
    return clients(asCalled(box, incoming, arrows, kindOf)) ?? (isDemoted ? ['service', 'inner'] : undefined);
  }
  if (isMonitor(box) || (isTooling(box) && !isPerson(box))) return service('operations');
  if (outgoing.length === 0 && kind !== undefined)
    return kind === 'service' && isNamedClient(box) ? ['service', 'silent'] : undefined;
  if (isNamedClient(box)) return clients(box.shape === 'person' ? 'shape' : 'name');
  if (outgoing.length === 0) return /caller|client|user/i.test(box.zone ?? '') ? clients('subgraph') : undefined;
  if (outgoing.every((arrow) => isHosting(arrow, arrows))) return service('host');
  if (isInClientZone(box, kind)) return clients('subgraph');
  const internal = asInternal(box, arrows, kindOf);
  if (internal) return service(internal);
  // An external service that no node calls sends webhooks, unless it only stores files.
  return kind === undefined || (kind === 'external' && !isStorage(box)) ? clients('uncalled') : undefined;
}

/** A node that is not named as a client is one if it sends to the same nodes as clients do, and only hears back. */
function isLikeClients(box: Box, arrows: readonly Arrow[], known: readonly Box[], kindOf: Described): boolean {
  const targetsOf = (each: Box): readonly Box[] => arrows.flatMap(({ from, to }) => (from === each ? to : []));
  const targets = targetsOf(box);
  const incoming = incomingOf(box, arrows);
  return (
    (kindOf(box) === undefined || /app$/i.test(subjectOf(box))) &&
    incoming.length > 0 &&
    incoming.every(
      ({ from, label }) => !targets.includes(from) || arrowSays.push(label) || arrowSays.response(label),
    ) &&
    known.some((each) => each.zone === box.zone && targets.every((to) => targetsOf(each).includes(to))) &&
    onlyHearsBack(box, incoming, arrows, kindOf)
  );
}

/** Whether a node that nothing points at only supplies others with configuration, credentials or schemas. */
function onlySupplies(box: Box, arrows: readonly Arrow[], [kind, evidence]: KindGuess): boolean {
  const own = arrows.filter(({ from }) => from === box);
  if (own.length === 0 || isPerson(box) || incomingOf(box, arrows).length > 0) return false;
  const isQuery = ({ label }: Arrow): boolean => arrowSays.read(label) || arrowSays.write(label);
  if (own.some((arrow) => isQuery(arrow) && !arrowSays.supply(arrow.label))) return false;
  if (kind === 'clients')
    return isSetup(box) || (evidence === 'uncalled' && own.every(({ label }) => arrowSays.supply(label)));
  return kind === 'service' && isSetup(box);
}

/**
 * Hosts and consoles have no callers either. Unlike clients, they bypass the entry point: their arrows are dotted or
 * have no head, or point at one instance of a pool that the real clients reach through a balancer.
 */
function isAside(box: Box, arrows: readonly Arrow[], guesses: ReadonlyMap<Box, KindGuess>, kindOf: Described): boolean {
  const own = arrows.filter(({ from }) => from === box);
  const isClients = (each: Box): boolean => guesses.get(each)![0] === 'clients';
  const isQuery = ({ label }: Arrow): boolean => arrowSays.read(label) || arrowSays.write(label);
  if (own.length === 0 || isPerson(box) || kindOf(box) === 'external' || own.some(isQuery)) return false;
  const named = [...guesses].flatMap(([each, [kind, why]]) => (kind === 'clients' && why !== 'uncalled' ? each : []));
  const depths = distancesFrom(
    named.filter((each) => each !== box),
    arrows,
  );
  const feeders = (to: Box): readonly Box[] =>
    arrows.flatMap((each) => (each.to === to && !each.isDotted ? each.from : []));
  const isInner = ({ to }: Arrow): boolean => feeders(to).length > 0 && !feeders(to).some(isClients);
  const isInstance = (to: Box): boolean =>
    guesses.get(to)![0] === 'service' && [...guesses.keys()].some((each) => each !== to && stemOf(each) === stemOf(to));
  if (named.includes(box)) return own.every((arrow) => arrow.isDotted && isInner(arrow) && !depths.has(arrow.to));
  return own.every((arrow) =>
    arrow.isDotted || (arrow.heads === 'none' && arrows.some(({ heads }) => heads !== 'none'))
      ? isInner(arrow) || (depths.size > 0 && depths.get(arrow.to) !== 1)
      : (depths.get(arrow.to) ?? 0) > 1 && isInstance(arrow.to),
  );
}

/** @param stated - The kind that a `<ds-node>` sets, which overrides any guess. */
export function inferKinds(graph: Graph, stated: (box: Box) => Kind | undefined): Map<Box, KindGuess> {
  const { boxes, arrows } = graph;
  const described = describeKinds(graph, stated);
  const kindOf: Described = (box) => described.get(box)?.[0];
  const guesses = new Map(
    boxes.map((box): [Box, KindGuess] => {
      const placed = stated(box) ? undefined : placedKind(box, arrows, kindOf);
      return [box, placed ?? described.get(box) ?? ['service', 'default']];
    }),
  );
  const open = boxes.filter((box) => !stated(box));
  for (const box of open) if (onlySupplies(box, arrows, guesses.get(box)!)) guesses.set(box, ['service', 'setup']);
  const known = boxes.filter((box) => guesses.get(box)![0] === 'clients');
  for (const box of open)
    if (!known.includes(box) && isLikeClients(box, arrows, known, kindOf)) guesses.set(box, ['clients', 'peer']);
  const aside = open.filter((box) => guesses.get(box)![0] === 'clients' && isAside(box, arrows, guesses, kindOf));
  for (const box of aside) guesses.set(box, ['service', 'aside']);
  return guesses;
}
