/**
 * Orders a flowchart from its clients inwards. The rules read it in this order, so that neither the order of its lines
 * nor which end of a two-way arrow is written first decides who calls whom.
 */
import type { Kind } from '../kinds.ts';
import { isTwoWay } from './arrow.ts';
import type { Chart, ChartLink } from './chart.ts';
import { byId, distancesFrom, graphOf, insideOf, withoutLoops } from './graph.ts';
import type { Arrow, Box, Graph } from './graph.ts';
import { holdsData, isStore, ownKindOf } from './node-kinds.ts';
import { isBackend, isMonitor, isRouter, isSetup, isStandbyNode, isTooling, isWorker, subjectOf } from './roles.ts';
import { isInClientZone, isNamedClient, isPerson } from './senders.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

/** What the author's tags say. */
export interface Stated {
  readonly kindOf: (box: Box) => Kind | undefined;
  /** Whether a `<ds-link>` with a kind or a direction leads from one id to the other. */
  readonly hasLink: (from: string, to: string) => boolean;
}

type KindOf = (box: Box) => Kind | undefined;

const isAgent = (box: Box): boolean => /agent/i.test(subjectOf(box));
const isOperations = (box: Box): boolean => isMonitor(box) || isTooling(box);

/** The nodes that are named as clients, except those that serve other clients, as a front end does. */
function clientsIn(boxes: readonly Box[], arrows: readonly Arrow[], kindOf: KindOf): readonly Box[] {
  const callersOf = (box: Box) => arrows.flatMap(({ from, to }) => (to === box && !isOperations(from) ? from : []));
  const calleesOf = (box: Box) => arrows.flatMap(({ from, to }) => (from === box ? to : []));
  // An app that only talks to a front end or a client library is its user.
  const isOutermost = (box: Box): boolean =>
    nodeIs.person(box.name) ||
    (/ app$/i.test(subjectOf(box)) &&
      calleesOf(box).every((to) => isNamedClient(to) && kindOf(to) === 'service' && calleesOf(to).length > 1));
  const isSure = (box: Box): boolean =>
    kindOf(box) === 'clients' ||
    (!isStore(kindOf(box)) &&
      (isPerson(box) ||
        (!isBackend(box) &&
          calleesOf(box).length === 1 &&
          callersOf(box).every((each) => each === calleesOf(box)[0]) &&
          isOutermost(box))));
  const named = boxes.filter(
    (box) =>
      calleesOf(box).length > 0 &&
      (isSure(box) || (!isOperations(box) && (isNamedClient(box) || isInClientZone(box, kindOf(box))))),
  );
  const isBefore = (caller: Box, box: Box): boolean =>
    isSure(caller) || !calleesOf(box).includes(caller) || calleesOf(caller).length < calleesOf(box).length;
  const outer = named.filter(
    (box) => isSure(box) || !callersOf(box).some((each) => named.includes(each) && isBefore(each, box)),
  );
  // An agent, a library or the pages behind a proxy can also be called by the node that they talk to.
  const isAtEdge = (box: Box): boolean =>
    !isAgent(box) &&
    callersOf(box).every((each) => calleesOf(box).every((to) => to === each) && !(isRouter(each) && kindOf(box)));
  const clear = outer.filter(
    (box) =>
      isSure(box) ||
      callersOf(box).length === 0 ||
      nodeIs.device(subjectOf(box)) ||
      isInClientZone(box, kindOf(box)) ||
      isAtEdge(box),
  );
  const served = distancesFrom(clear, arrows);
  const clients = outer.filter((box) => clear.includes(box) || !served.has(box));
  // An app that enters where the clients do is one of them, even if the system pushes to it.
  const isEntry = (box: Box): boolean => callersOf(box).some((each) => clients.includes(each));
  const isPeer = (box: Box): boolean =>
    / app$/i.test(subjectOf(box)) &&
    !isEntry(box) &&
    calleesOf(box).length > 0 &&
    calleesOf(box).every((to) => isEntry(to) && !callersOf(box).includes(to));
  // Beside a mobile app, a front end is a second kind of client. Behind a browser's proxy, it is a server.
  const isBesideDevice = (box: Box): boolean =>
    !isAgent(box) && callersOf(box).every((entry) => callersOf(entry).some((each) => nodeIs.device(subjectOf(each))));
  return [...clients, ...boxes.filter(isPeer), ...outer.filter(isBesideDevice)];
}

/** Sorts the boxes by their distance from where requests start. Two-way arrows must be present in both directions. */
function inwards({ boxes, arrows: drawn }: Graph, kindOf: KindOf) {
  const isPassive = (box: Box): boolean => holdsData(box) || kindOf(box) === 'database';
  // Neither a response nor the data from a store leads a request further in.
  const arrows = withoutLoops(drawn).filter(({ from, to, label, heads }) =>
    isPassive(from) ? isPassive(to) : heads === 'both' || !arrowSays.response(label),
  );
  const reaches = new Map(boxes.map((box) => [box, distancesFrom([box], arrows)]));
  const isInner = (box: Box): boolean =>
    isStore(kindOf(box)) || isPassive(box) || isOperations(box) || isSetup(box) || nodeIs.scheduled(box.label);
  const active = boxes.filter((box) => !isInner(box));
  const isSource = (box: Box, among: readonly Box[]): boolean =>
    among.every((other) => !reaches.get(other)!.has(box) || reaches.get(box)!.has(other));
  const sources = active.filter((box) => reaches.get(box)!.size > 1 && isSource(box, active));
  const roots = sources.filter((box) => active.every((other) => other === box || !reaches.get(other)!.has(box)));
  const clients = clientsIn(boxes, arrows, kindOf);
  // Only the order of the lines is left to say where a loop starts, which is too little for a verdict.
  const guessedStart =
    clients.length + roots.length > 0
      ? undefined
      : withoutLoops(drawn).length === 0 && boxes.length > 1
        ? boxes[0]
        : drawn.find(({ from }) => sources.includes(from))?.from;

  const roleOf = (box: Box): number => {
    if (kindOf(box) === 'clients' || isPerson(box)) return 0;
    if (isInner(box) || kindOf(box) === 'external') return nodeIs.replica(box.label) || isStandbyNode(box) ? 6 : 5;
    return isNamedClient(box) ? 1 : isRouter(box) ? 2 : isWorker(box) || isStandbyNode(box) ? 4 : 3;
  };
  // Calls tend to lead towards the data.
  const stores = new Set(boxes.filter(isPassive));
  const toData = (box: Box): number => [...reaches.get(box)!].find(([each]) => stores.has(each))?.[1] ?? boxes.length;
  const ranks = new Map(boxes.map((box) => [box, roleOf(box) * (boxes.length + 1) - toData(box)]));
  const ranked = [...boxes].sort((a, b) => ranks.get(a)! - ranks.get(b)! || byId(a, b));
  // A worker that shares a store with others gets its work from there.
  const workers = ranked.filter((box) => isWorker(box) && toData(box) === 1);
  const rest = [...workers, ...ranked].flatMap((box) => (sources.includes(box) || isSource(box, boxes) ? [[box]] : []));
  const order = [clients, guessedStart ? [guessedStart] : roots, ...rest].flatMap((starts) => {
    const depths = distancesFrom(starts, arrows);
    // A queue that has its own producers delivers to the services beside it.
    const depthOf = (box: Box): number => depths.get(box)! - (kindOf(box) === 'queue' ? 0.5 : 0);
    return ranked.filter((box) => depths.has(box)).sort((a, b) => depthOf(a) - depthOf(b));
  });
  return { order: [...new Set(order)], guessedStart, isPassive };
}

export interface OrderedGraph extends Graph {
  /** The boxes from the clients inwards. */
  readonly order: readonly Box[];
  /** The id of the box that comes first only because it is written first. */
  readonly guessedStart: string | undefined;
}

const turned = (link: ChartLink): ChartLink => ({ ...link, from: link.to, to: link.from });

/** The graph of a chart, with each two-way arrow leading from its likely caller. */
export function orderedGraphOf(chart: Chart, statedFor: (boxes: readonly Box[]) => Stated): OrderedGraph {
  const bothWays = chart.links.flatMap((link) => (isTwoWay(link) ? [link, turned(link)] : link));
  const open = graphOf({ ...chart, links: bothWays }, holdsData, false);
  const stated = statedFor(open.boxes);
  const kinds = new Map(open.boxes.map((box) => [box, stated.kindOf(box) ?? ownKindOf(box)]));
  const { order, guessedStart, isPassive } = inwards(open, (box) => kinds.get(box));
  const places = new Map(order.map(({ id }, at) => [id, at]));
  // A database is called, however near to the clients it is.
  const called = new Set(order.flatMap((box) => (isPassive(box) ? box.id : [])));
  const membersOf = (id: string): readonly string[] => (places.has(id) ? [id] : insideOf(chart, id));
  const placeOf = (id: string): number =>
    Math.min(...membersOf(id).map((each) => (places.get(each) ?? 0) + (called.has(each) ? order.length : 0)));
  const isStated = ({ from, to }: ChartLink): number =>
    Number(membersOf(from).some((one) => membersOf(to).some((other) => stated.hasLink(one, other))));
  const isBackwards = (link: ChartLink): boolean =>
    (isStated(turned(link)) - isStated(link) || placeOf(link.from) - placeOf(link.to) || Number(link.from > link.to)) >
    0;
  const links = chart.links.map((link) => (isTwoWay(link) && isBackwards(link) ? turned(link) : link));
  const graph = graphOf({ ...chart, links }, holdsData);
  return {
    ...graph,
    order: [...graph.boxes].sort((a, b) => places.get(a.id)! - places.get(b.id)!),
    guessedStart: guessedStart?.id,
  };
}
