/** Infers what each node of a flowchart is from its label, shape, subgraph and arrows. */
import type { NodeEvidence } from '../../configuration/description.ts';
import { kindIn, kindOfShape } from '../kinds.ts';
import type { Kind } from '../kinds.ts';
import type { Arrow, Box, Graph } from './graph.ts';
import { isMonitor, isRouter, isStandbyNode, isStorage, isTooling, isWorker, stemOf, subjectOf } from './roles.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

export type Kinds = ReadonlyMap<Box, Kind>;

export type KindGuess = readonly [kind: Kind, evidence: NodeEvidence];

export const isStore = (kind: Kind | undefined): boolean => kind === 'database' || kind === 'cache' || kind === 'queue';

export function kindNamed(text: string): Kind | undefined {
  // `Save to Redis` is a step that uses a product.
  if (nodeIs.code(text) || /^(?:check|invalidate|persist|save|validate|verify) \S+ \S/i.test(text)) return 'service';
  if (/\bcache (?:database|db|store|storage)$/i.test(text)) return 'cache';
  const known = kindIn(text, { called: true, calling: true });
  if (isStore(known) && nodeIs.helper(text)) return 'service';
  if (known === 'external' && /table$/i.test(text)) return 'database';
  if (nodeIs.external(text) && !isStore(known) && !nodeIs.balancer(text)) return 'external';
  if (nodeIs.vendor(text) || nodeIs.codeHost(text)) return 'external';
  // A queue is often named after what it holds.
  if (nodeIs.queue(text) && /(?:job|webhook)s$/i.test(text)) return 'queue';
  if (known !== undefined) return known;
  if (nodeIs.queue(text) || nodeIs.broker(text)) return 'queue';
  return nodeIs.database(text) || nodeIs.store(text) ? 'database' : undefined;
}

/** Whether a node looks like a database, a cache or storage by itself. A CDN passes requests on instead. */
export function holdsData(box: Box): boolean {
  const kind = kindNamed(subjectOf(box));
  return box.shape === 'cylinder' || ((kind === 'database' || kind === 'cache' || isStorage(box)) && !isRouter(box));
}

/** An `Oracle Service` or a `Partner Service` with a data store of its own is an ordinary service. */
function isServiceWithStore(box: Box, arrows: readonly Arrow[]): boolean {
  const targets = arrows.filter(({ from, label }) => from === box && !arrowSays.replication(label)).map(({ to }) => to);
  const isUncalled = kindNamed(subjectOf(box)) === 'database' && !arrows.some(({ to }) => to === box);
  return (
    /services?$/i.test(subjectOf(box)) &&
    kindOfShape(box.shape ?? '') === undefined &&
    !isStorage(box) &&
    targets.some((to) => isUncalled || (holdsData(to) && !nodeIs.replica(to.label) && !nodeIs.disk(to.label)))
  );
}

/**
 * Infers the kind from the node's own text and shape. Later lines often list what a service uses, so they count only
 * for leaves.
 */
function describedKind(box: Box, arrows: readonly Arrow[]): KindGuess | undefined {
  const isLeaf = !arrows.some(({ from, label }) => from === box && !arrowSays.response(label));
  const subject = subjectOf(box);
  const shaped = kindOfShape(box.shape ?? '');
  const named = kindNamed(subject);
  const remarks = box.label.replace(subject, '').trim().split('\n').map(kindNamed);
  // An `Order Client` is a library, but a bare `client` is not.
  const byId = /^clients?$/i.test(box.name) ? undefined : kindNamed(box.name);
  if (named === 'cache' && (nodeIs.queue(box.label) || nodeIs.broker(box.label)) && !/cach|session/i.test(box.label))
    return ['queue', nodeIs.queue(subject) || nodeIs.broker(subject) ? 'name' : 'label'];
  if (box.shape === 'diamond' && box.label.includes('?')) return ['service', 'shape'];
  if (isStore(shaped)) {
    const store = [named, ...remarks, byId].find(isStore);
    return store && store !== shaped ? [store, store === named ? 'name' : 'label'] : [shaped!, 'shape'];
  }
  if (isMonitor(box) || nodeIs.delivery(subject))
    return nodeIs.codeHost(subject) ? ['external', 'name'] : ['service', 'operations'];
  if (!isStore(named) && isLeaf && nodeIs.external(box.zone ?? '')) return ['external', 'subgraph'];
  // A job framework names both its queue and its workers. A queue would have a producer.
  if (
    named === 'queue' &&
    !isLeaf &&
    nodeIs.worker(subject) &&
    !nodeIs.queue(subject) &&
    !arrows.some(({ to }) => to === box)
  )
    return ['service', 'name'];
  if (named !== undefined) return [isServiceWithStore(box, arrows) ? 'service' : named, 'name'];
  if (isLeaf && nodeIs.signIn(subject)) return ['external', 'name'];
  if (nodeIs.disk(subject) && (isLeaf || !/^claims? /i.test(subject))) return ['database', 'name'];
  const [remark] = remarks;
  const isList = box.label.replace(subject, '').includes('+');
  if (remark !== undefined && !isList && (isLeaf || remark === 'queue')) return [remark, 'label'];
  return byId ? [byId, 'label'] : shaped && [shaped, 'shape'];
}

/** The kind that a node has before its arrows are known. */
export const ownKindOf = (box: Box): Kind | undefined => {
  const named = kindNamed(subjectOf(box));
  return isStore(named) ? named : (kindOfShape(box.shape ?? '') ?? named);
};

/** A subgraph named after a store holds stores, except for the nodes that work with them. */
function kindOfZone(box: Box, arrows: readonly Arrow[]): KindGuess | undefined {
  const title = (box.zone ?? '').replace(/\s*\(.*/, '');
  const kind = kindNamed(title);
  const isSource = arrows.some(({ from }) => from === box) && !arrows.some(({ to }) => to === box);
  if (!isStore(kind) || /[&+,/]| and /.test(title) || isSource) return undefined;
  const peers = arrows.flatMap(({ from, to }) => (from === box ? to : to === box ? from : []));
  const isStoreLike =
    kind === 'queue'
      ? peers.every(({ zone }) => zone !== box.zone)
      : arrows.every(({ from, to }) => from !== box || stemOf(to) === stemOf(box));
  return isStoreLike ? [kind!, 'subgraph'] : undefined;
}

/** An uncalled node that points at a queue that others fill is its consumer. */
export function isConsumer(arrow: Arrow, arrows: readonly Arrow[]): boolean {
  const { from, to, label } = arrow;
  const takes = arrowSays.consume(label) || arrowSays.take(label);
  if (takes !== arrowSays.produce(label)) return takes;
  const isCalled = (box: Box): boolean => arrows.some((each) => each.to === box && !each.isDotted);
  const producers = arrows.filter((each) => each.to === to && each.from !== from);
  if (isCalled(from) || producers.length === 0 || nodeIs.scheduled(from.heading)) return false;
  if (isWorker(from)) return true;
  return label === '' && !arrows.some((each) => each.from === to) && producers.some((each) => isCalled(each.from));
}

/** Redis or a database table serves as a queue if jobs are enqueued and consumed there, and nothing else happens. */
function isUsedAsQueue(box: Box, arrows: readonly Arrow[]): boolean {
  const own = arrows.filter(({ from, to }) => (from === box || to === box) && !isMonitor(from) && !isMonitor(to));
  const others = own.filter(({ to, label }) => to !== box || !arrowSays.enqueue(label));
  return (
    others.length > 0 &&
    others.length < own.length &&
    others.every(({ from, to, label }) => arrowSays.consume(label) || (from === box && nodeIs.worker(to.heading)))
  );
}

/**
 * The arrow by which a worker fetches its jobs, if no arrow delivers them and it points at no queue. It leads to a
 * store that another part fills: the one that it is said to poll, or else a cache product, or else a database.
 */
export function jobSourceOf(
  box: Box,
  arrows: readonly Arrow[],
  kindOf: (box: Box) => Kind | undefined,
): Arrow | undefined {
  const own = arrows.filter(({ from }) => from === box);
  // A dotted arrow from a node that nothing leads to shows a host or a setting.
  const isAside = ({ from, isDotted }: Arrow): boolean =>
    isMonitor(from) || isTooling(from) || (isDotted && !isStore(kindOf(from)) && !arrows.some(({ to }) => to === from));
  const isFed = arrows.some((each) => each.to === box && !isAside(each));
  if (isFed || (kindOf(box) ?? 'service') !== 'service' || nodeIs.scheduled(box.label)) return undefined;
  if (own.some((arrow) => kindOf(arrow.to) === 'queue' && isConsumer(arrow, arrows))) return undefined;
  const shared = own.filter(
    ({ to, isStatedCall }) =>
      !isStatedCall &&
      (kindOf(to) === 'cache' || kindOf(to) === 'database') &&
      !isStorage(to) &&
      arrows.some((each) => each.to === to && !isWorker(each.from) && each.from !== box && !isMonitor(each.from)),
  );
  const taken = shared.find(({ label }) => arrowSays.take(label));
  if (!isWorker(box)) return nodeIs.client(box.label) || nodeIs.person(box.heading) ? undefined : taken;
  const open = shared.filter(
    ({ to, label }) =>
      arrowSays.consume(label) ||
      (!arrowSays.write(label) && !arrowSays.produce(label) && !isOnlyCache(`${label} ${to.label}`)),
  );
  return taken ?? open.find(({ to }) => kindOf(to) === 'cache') ?? open[0];
}

const isOnlyCache = (text: string): boolean => /\bcach|缓存/i.test(text) && !nodeIs.workQueue(text);

/** @param stated - The kind that a `<ds-node>` sets, which overrides any guess. */
export function describeKinds({ boxes, arrows }: Graph, stated: (box: Box) => Kind | undefined): Map<Box, KindGuess> {
  const guesses = new Map<Box, KindGuess>();
  for (const box of boxes) {
    const kind = stated(box);
    const guess: KindGuess | undefined = kind
      ? [kind, 'default']
      : (describedKind(box, arrows) ?? kindOfZone(box, arrows));
    if (!kind && guess?.[0] !== 'service' && isUsedAsQueue(box, arrows)) guesses.set(box, ['queue', 'jobs']);
    else if (guess) guesses.set(box, guess);
  }
  for (const { from, to, label } of arrows) {
    if (arrowSays.replication(label) && !guesses.has(from)) guesses.set(from, ['database', 'replication']);
    const [source] = guesses.get(from) ?? [];
    // A node that relays a database's log to a queue is not a replica.
    const isRelay = arrows.some((each) => each.from === to && guesses.get(each.to)?.[0] === 'queue');
    const isCopy = (arrowSays.replication(label) && !isRelay) || nodeIs.replica(to.label) || isStandbyNode(to);
    if (isCopy && isStore(source) && !guesses.has(to)) guesses.set(to, [source!, 'replication']);
  }
  const kindOf = (box: Box): Kind | undefined => guesses.get(box)?.[0];
  for (const { to } of boxes.flatMap((box) => jobSourceOf(box, arrows, kindOf) ?? []))
    if (kindOf(to) === 'cache' && !stated(to) && !isOnlyCache(to.label)) guesses.set(to, ['queue', 'job-source']);
  return guesses;
}
