/** Converts a flowchart to a system description. Lazy-loaded by pages that have one. */
import type {
  InferredLink,
  LinkDescription,
  NodeDescription,
  SystemDescription,
} from '../../configuration/description.ts';
import { fieldsOf } from '../children.ts';
import { directionOf, linkKindOf, proxyDefaults, statedKind } from '../kinds.ts';
import { keyOf } from '../names.ts';
import type { ChartRead } from '../read.ts';
import { callsOf } from './calls.ts';
import { readChart } from './chart.ts';
import { readCorrections } from './corrections.ts';
import { dataFlowOf } from './data-flow.ts';
import { doubtOf, dutyOf, isContested } from './doubts.ts';
import { distancesFrom, withoutLoops } from './graph.ts';
import type { Arrow, Box } from './graph.ts';
import { inferLinks, isAwaited, leadsToStandby } from './link-kinds.ts';
import type { Link, StatedLink } from './link-kinds.ts';
import type { Kinds } from './node-kinds.ts';
import { orderedGraphOf } from './order.ts';
import type { OrderedGraph, Stated } from './order.ts';
import { isRouter, isStorage, stemOf, subjectOf } from './roles.ts';
import { inferKinds, isNamedClient } from './senders.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

type Attributes = Readonly<Record<string, string>>;

/** Messages use a node's whole label up to this length, and otherwise its heading. */
const longestJoined = 24;

const labelOf = ({ label, heading }: Box): string =>
  (label.length > longestJoined ? heading : label).replace(/\n/g, ' ');

/** An id wins over another node's label. */
const boxNamed = (boxes: readonly Box[], name = ''): Box | undefined =>
  boxes.find((box) => keyOf(box.name) === keyOf(name)) ?? boxes.find((box) => keyOf(labelOf(box)) === keyOf(name));

/** Where requests enter if the chart draws no clients, or only clients of a minor part of the system. */
function entriesOf(
  boxes: readonly Box[],
  links: readonly Link[],
  kinds: Kinds,
  readers: readonly Box[],
  aside: readonly Box[],
): readonly Box[] {
  const used = links.filter(({ kind }) => kind !== 'drawn' && kind !== 'telemetry');
  const roots = boxes.filter((box) => used.some(({ from }) => from === box) && !used.some(({ to }) => to === box));
  const clients = roots.filter((box) => kinds.get(box) === 'clients');
  const others = roots.filter((box) => !clients.includes(box) && !aside.includes(box));
  const isData = (box: Box): boolean =>
    kinds.get(box) === 'database' || (kinds.get(box) === 'external' && isStorage(box));
  const services = others.filter((box) => !isData(box) && !nodeIs.scheduled(box.label) && !nodeIs.worker(box.heading));
  // A data store that only streams its changes is written by clients that the chart leaves out.
  const isChange = ({ to, kind, label }: Link): boolean =>
    kind === 'replication' ? kinds.get(to) !== 'database' : kind === 'async' && arrowSays.event(label);
  const sources = others.filter((box) => isData(box) && used.some((link) => link.from === box && isChange(link)));
  if (clients.length === 0)
    return services.length > 0
      ? [...services, ...sources]
      : others.length > 0
        ? others
        : boxes.filter((box) => kinds.get(box) !== 'clients').slice(0, 1);
  // Readers do not drive the nodes that write their data.
  if (clients.every((box) => readers.includes(box))) return services;
  const served = distancesFrom(clients, used);
  const isLarger = (box: Box): boolean =>
    [...distancesFrom([box], used).keys()].filter((each) => !served.has(each)).length > served.size;
  // Without its only producer, a queue and its consumers would be idle.
  const isProducer = (box: Box): boolean =>
    used.some(({ from, to }) => from === box && kinds.get(to) === 'queue' && !served.has(to));
  return [...services.filter((box) => isLarger(box) || isProducer(box)), ...sources];
}

/** Attributes that the chart implies. */
function defaultsOf(box: Box, links: readonly Link[], kinds: Kinds, isInstance: boolean): Attributes {
  const labels = links.filter(({ to }) => to === box).map(({ label }) => label);
  if (kinds.get(box) === 'database')
    return labels.some((label) => arrowSays.read(label) && arrowSays.write(label)) ? { writes: '20%' } : {};
  if (kinds.get(box) !== 'service') return {};
  const count =
    /(?:[\s(]x|×) ?([1-9]\d?)\b(?![.:_-])|(?<![\w.–-])([1-9]\d?)(?: (?:replica|instance|pod)s\b|[x×](?=\)?$))/i.exec(
      box.label,
    );
  const replicas = Number(count?.[1] ?? count?.[2]);
  // A collector receives telemetry from every service, and must not be the bottleneck of an idle system.
  const isCollector = links.some(({ to, kind }) => to === box && kind === 'telemetry');
  return {
    ...(replicas < 64 ? { replicas: String(replicas) } : isInstance && { replicas: '1', workers: '8' }),
    ...(isRouter(box) && proxyDefaults),
    ...(isCollector && { time: '1ms' }),
  };
}

/** Sessions, locks and rate limits are not copies of a database, so a hit does not save a query. */
function cachesOnlyState(caller: Box, links: readonly Link[], kinds: Kinds): boolean {
  const uses = links
    .filter(({ from, to }) => from === caller && kinds.get(to) === 'cache')
    .map(({ to, label }) => (label === '' ? to.label : label));
  return (
    uses.length > 0 &&
    uses.every((use) => arrowSays.sharedState(use) && !/(?:^|[,&/+]\s*)cach|cach\w*\s*[,&/+]/i.test(use))
  );
}

/** Why a call is made whether or not a cache has the answer. */
function reasonForAlways({ from, to, label }: Link, links: readonly Link[], kinds: Kinds): InferredLink['always'] {
  if (kinds.get(to) === 'database') {
    if (arrowSays.write(label) && !arrowSays.read(label)) return 'write';
    return cachesOnlyState(from, links, kinds) ? 'state' : undefined;
  }
  if (kinds.get(to) !== 'cache' || kinds.get(from) !== 'service' || isRouter(from)) return undefined;
  // After a miss, the caller would have nowhere else to look.
  const others = links.filter((each) => [from, to].includes(each.from) && isAwaited(each) && each.to !== to);
  const isOnly = others.every((each) => kinds.get(each.to) === 'queue');
  return isOnly && !/cach|缓存/i.test(`${label} ${to.label.replace(/elasticache|memcache/gi, '')}`)
    ? 'only-store'
    : undefined;
}

/** A dotted line can mean anything, and the names at its ends can only say that one holds a copy of the other. */
function isKindSaid({ from, label, kind, evidence }: Link, kinds: Kinds): boolean {
  if (evidence === undefined || (kind === 'telemetry' && arrowSays.telemetry(label))) return true;
  // A service's standby need not hold a copy of anything.
  if (evidence === 'standby') return kinds.get(from) !== 'service';
  return kind !== 'drawn' && (evidence === 'label' || evidence === 'copy');
}

function describeLink(link: Link, links: readonly Link[], kinds: Kinds): LinkDescription {
  const { from, to, caption, kind, evidence, heads, lines, isReversed, fromZone, toZone } = link;
  const always = isAwaited(link) ? reasonForAlways(link, links, kinds) : undefined;
  return {
    from: from.name,
    to: to.name,
    ...(caption !== '' && { label: caption }),
    attributes: {},
    inferred: {
      kind,
      evidence,
      isSaid: isKindSaid(link, kinds),
      doubt: doubtOf(link, links, kinds),
      ...(isContested(link, links, kinds) && { isContested: true }),
      always,
      heads,
      lines,
      isReversed,
      fromZone,
      toZone,
    },
  };
}

/** Authors also draw load balancers and other parts as diamonds, but those ask no question. */
const isDecision = (box: Box, arrows: readonly Arrow[], isNamed: boolean): boolean =>
  /^(?:diam|decision|question)/.test(box.shape ?? '') &&
  (!isNamed ||
    /[?？]/.test(box.label) ||
    arrows.some(({ from, label }) => from === box && /^(?:yes|是)$/i.test(label)));

const isStatement = (child: Attributes): boolean => 'kind' in child || 'direction' in child;

/** The kinds and directions that the author has set explicitly. Later ones win. */
function statementsIn(children: readonly Attributes[], boxes: readonly Box[]) {
  const all = children
    .filter(isStatement)
    .map((child) => ({ child, ends: ['name', 'from', 'to'].map((key) => boxNamed(boxes, child[key])) }))
    .reverse();
  const about = ({ from, to }: Arrow, key: string): string | undefined =>
    all.find(({ child, ends }) => ends[1] === from && ends[2] === to && key in child)?.child[key];
  return {
    nodeKind: (box: Box) => statedKind(all.find(({ ends }) => ends[0] === box)?.child['kind']),
    statedLink(arrow: Arrow): StatedLink {
      const direction = directionOf(about(arrow, 'direction'));
      return { kind: linkKindOf(about(arrow, 'kind')), isReversed: direction && direction === 'reverse' };
    },
  };
}

function statedIn(children: readonly Attributes[], boxes: readonly Box[]): Stated {
  const { nodeKind } = statementsIn(children, boxes);
  const pairs = children
    .filter(isStatement)
    .map((child) => ['from', 'to'].map((key) => boxNamed(boxes, child[key])?.id));
  return { kindOf: nodeKind, hasLink: (from, to) => pairs.some((ends) => ends[0] === from && ends[1] === to) };
}

function inferSystem(graph: OrderedGraph, children: readonly Attributes[]): Pick<SystemDescription, 'nodes' | 'links'> {
  const { boxes, order } = graph;
  const { nodeKind, statedLink } = statementsIn(children, boxes);
  const arrows = graph.arrows.map((arrow): Arrow => {
    const { kind, isReversed } = statedLink(arrow);
    return { ...arrow, isStatedCall: isReversed === undefined ? kind === 'call' || kind === 'optional' : !isReversed };
  });
  arrows.sort((a, b) => order.indexOf(a.from) - order.indexOf(b.from) || order.indexOf(a.to) - order.indexOf(b.to));
  // Kinds follow from who calls whom, so they are inferred from the corrected directions.
  const directed = arrows.map((each) =>
    statedLink(each).isReversed ? { ...each, from: each.to, to: each.from } : each,
  );
  const guesses = inferKinds({ ...graph, boxes: order, arrows: withoutLoops(directed) }, nodeKind);
  const kinds = new Map([...guesses].map(([box, [kind]]) => [box, kind]));
  const awaited = arrows.filter((arrow) => ['call', 'optional'].includes(statedLink(arrow).kind ?? 'call'));
  const { readers, reads } = dataFlowOf(withoutLoops(awaited), kinds, (box) => nodeKind(box) !== undefined);
  for (const box of readers) kinds.set(box, 'clients');
  const aside = boxes.filter((box) => ['aside', 'setup'].includes(guesses.get(box)![1]));
  // A part makes its calls in the order in which they are written.
  const links = [...inferLinks(arrows, kinds, statedLink, reads)].sort((a, b) => a.place - b.place);
  const routings = boxes.map((box) => callsOf(box, links, kinds));
  const pooled = new Set(routings.flatMap(({ calls }) => calls.flat(2)).flatMap(({ fallbacks = [] }) => fallbacks));
  const stems = boxes.map(stemOf);
  const entries = entriesOf(order, links, kinds, readers, aside);
  const nodes = boxes.map((box, at): NodeDescription => {
    const { name, shape, zone, heading, detail } = box;
    const hasTwin = stems.indexOf(stems[at]!) !== stems.lastIndexOf(stems[at]!);
    const isInstance = pooled.has(name) || hasTwin || /(?:[ #_-]|\p{Ll}{2})0?\d$/u.test(subjectOf(box));
    const [guessed, evidence] = guesses.get(box)!;
    const kind = kinds.get(box)!;
    const isNamed = (kind === guessed && /name|shape/.test(evidence)) || (kind === 'clients' && isNamedClient(box));
    const duty = dutyOf(box);
    // A node is set aside before it is known which arrows are reversed and where clients are added.
    const isUsed = entries.includes(box) || links.some((link) => link.to === box && link.kind !== 'drawn');
    return {
      name,
      ...(labelOf(box) !== name && { label: labelOf(box) }),
      ...(shape !== undefined && { shape }),
      zones: zone === undefined ? [] : [zone],
      calls: routings[at]!.calls,
      attributes: {},
      inferred: {
        kind,
        evidence: kind !== guessed ? 'reads' : evidence === 'aside' && isUsed ? 'called' : evidence,
        routing: routings[at]!.evidence,
        standbyFor: arrows.find((each) => each.to === box && leadsToStandby(each, arrows, kinds))?.from.name,
        defaults: defaultsOf(box, links, kinds, isInstance),
        heading,
        detail,
        isGuess: !isNamed || (kind === 'clients' && box.id === graph.guessedStart),
        needsClients: entries.includes(box),
        ...(box.id === graph.guessedStart && { isGuessedStart: true }),
        ...(!nodeKind(box) && isDecision(box, arrows, isNamed) && { isDecision: true }),
        ...(duty && { duty }),
      },
    };
  });
  return { nodes, links: links.map((link) => describeLink(link, links, kinds)) };
}

/**
 * Reads a flowchart. Never throws.
 *
 * @param children - Attributes of the `<ds-node>` and `<ds-link>` elements next to it. A stated kind changes what is
 * inferred for its neighbours too.
 */
export function readFlowchart(text: string, children: readonly Attributes[] = []): ChartRead {
  const chart = readChart(text);
  const { corrections, problems } = readCorrections(chart.source);
  const stated = [...corrections.map((each) => Object.fromEntries(fieldsOf(each))), ...children];
  const graph = orderedGraphOf(chart, (boxes) => statedIn(stated, boxes));
  const { title, accTitle, accDescr, direction } = chart;
  return {
    description: {
      ...inferSystem(graph, stated),
      chart: { title, accTitle, accDescr, direction, zones: graph.zones },
    },
    corrections,
    problems: [...chart.problems, ...problems].map((problem) => ({ ...problem, source: 'flowchart' as const })),
  };
}
