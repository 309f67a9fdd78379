/** The other plausible readings of a system. A guess with strong evidence has none, however much depends on it. */
import type { Kind, LinkConfig, NodeConfig } from '../../../models/system/config.ts';
import type { Evidence, NodeEvidence, RoutingEvidence } from '../../../models/system/configuration/description.ts';
import { arrowSays, nodeIs } from '../../../models/system/reading/flowchart/vocabulary.ts';
import type { KeyIn } from '../../../story/languages/words.ts';
import { listOf } from './crash-table.ts';
import { isRequired, sendersOf } from './dependence.ts';
import { aboutLink, aboutPart, onLink, onPart, partGuesses } from './guesses.ts';
import type { Correction } from './guesses.ts';
import type { Subject } from './subject.ts';
import { reachableParts } from './trial.ts';
import type { Id } from '../system.types.ts';

export interface Alternative {
  /** What was guessed. */
  readonly about: KeyIn<Id, 'explain.doubtful.'>;
  /** The id of the part or link. */
  readonly id: string;
  readonly subject: string;
  readonly correction: Correction;
  /** Roughly how often such a guess is wrong, from 0 to 1. It is a judgement, and only the order matters much. */
  readonly odds: number;
}

/** The odds that a guess is wrong, by the rule that made it. A rule that is not listed leaves no doubt. */
type Odds<Rule extends string> = Readonly<Partial<Record<Rule, number>>>;

const notClients: Odds<NodeEvidence> = {
  uncalled: 0.6,
  reads: 0.4,
  peer: 0.3,
  loop: 0.15,
  subgraph: 0.15,
};
const idleClients: Odds<NodeEvidence> = {
  default: 0.35,
  name: 0.35,
  label: 0.35,
  shape: 0.35,
  scheduled: 0.35,
  aside: 0.3,
  worker: 0.2,
};
const otherKind: Odds<NodeEvidence> = { label: 0.2, subgraph: 0.3, jobs: 0.2, replication: 0.2 };
const notOne: Odds<RoutingEvidence> = {
  router: 0.4,
  subgraphs: 0.4,
  providers: 0.4,
  checks: 0.2,
  origins: 0.2,
  clients: 0.15,
  alike: 0.1,
  default: 0.15,
};
const notDrawn: Odds<Evidence> = {
  cycle: 0.4,
  setup: 0.25,
  peers: 0.15,
  response: 0.15,
  'dead-letters': 0.1,
  opposite: 0.3,
};
const notReversed: Odds<Evidence> = {
  read: 0.4,
  'data-flow': 0.3,
  'job-source': 0.3,
  consumer: 0.25,
  style: 0.3,
  label: 0.1,
};
/** By the kind of an idle sender's target. A service does not call an idle part back. */
const fetched: Odds<Kind> = { queue: 0.6, cache: 0.6, database: 0.3 };
const awaited: Odds<Evidence> = {
  style: 0.3,
  feed: 0.25,
  subgraph: 0.25,
  device: 0.2,
  notifier: 0.2,
  stores: 0.15,
  message: 0.15,
  opposite: 0.3,
};

const callersOf = ({ config }: Subject, at: number): readonly LinkConfig[] =>
  config.links.filter(({ to, closesCycle }) => to === at && !closesCycle);

function kindAlternatives(
  subject: Subject,
  node: NodeConfig,
  at: number,
  reachable: ReadonlySet<number>,
): readonly Alternative[] {
  const { config, source } = subject;
  const { inferred, attributes } = source.nodes.get(node.id)!;
  const as = (about: Alternative['about'], kind: string, odds = 0): readonly Alternative[] => [
    { about, ...aboutPart(subject, node), correction: onPart(subject, node, kind, { kind }), odds },
  ];
  if ('kind' in attributes) return [];
  const calls = config.links.some(({ from, closesCycle }) => from === at && !closesCycle);
  if (node.kind === 'cache' && node.steps.length > 0) return as('passes-on', 'service', 0.4);
  // The author of a flow wrote every call, and which end makes it.
  if (!inferred) return [];
  const { evidence, heading } = inferred;
  // Requests must start somewhere, so the only clients are not in doubt if they reach most of the system.
  const isOnlySource = sendersOf(config).length === 1 && reachable.size > config.nodes.length / 2;
  if (node.kind === 'clients')
    return isOnlySource || nodeIs.person(heading) ? [] : as('clients', 'service', notClients[evidence]);
  if (evidence === 'job-source') return as('jobs', 'cache', 0.35);
  if (evidence === 'label' && (node.kind === 'queue' || node.kind === 'cache')) return [];
  if (node.kind !== 'service')
    return as(
      'kind',
      'service',
      /\b(?:service|api)$/i.test(heading) && node.kind !== 'external' ? 0.5 : otherKind[evidence],
    );
  if (!reachable.has(at))
    return calls && callersOf(subject, at).length === 0 ? as('idle', 'clients', idleClients[evidence]) : [];
  // An arrow from a service to a device may be a push or a response.
  const isPushedTo = callersOf(subject, at).every((link) => {
    const { kind, label } = config.nodes[link.from]!;
    return link.kind !== 'telemetry' && kind !== 'clients' && !nodeIs.router(label);
  });
  // A `Payment Client` that a service calls is a library.
  const isUsers = nodeIs.client(heading.replace(/(\w\s?)client/gi, '$1')) || nodeIs.person(heading);
  return isPushedTo && isUsers ? as('not-clients', 'clients', 0.35) : [];
}

/** What is doubtful about a part's routing if `other` replaced its `value`, and the odds. */
function routingOdds(
  subject: Subject,
  at: number,
  value: string,
  other: string,
): readonly [Alternative['about'], number] {
  const { config, source } = subject;
  const { id, kind, label } = config.nodes[at]!;
  const reason = source.nodes.get(id)!.inferred?.routing ?? 'default';
  const callees = config.links.flatMap((link) =>
    link.from === at && isRequired(config, link) ? config.nodes[link.to]! : [],
  );
  const hasSeveral = (wanted: Kind): boolean => callees.filter((each) => each.kind === wanted).length > 1;
  const areNumbered = new Set(callees.map((each) => each.label.replace(/\d+/g, ''))).size === 1;
  if (reason === 'shares' || reason === 'routes') return ['one', 0];
  if (kind === 'queue')
    return value === 'all'
      ? ['topic', other === 'pool' && reason === 'unlike' ? 0.25 : 0]
      : ['compete', other === 'all' ? 0.3 : 0];
  if (value === 'pool') return ['pool', other === 'one' && !areNumbered ? 0.15 : 0];
  if (other === 'pool') return ['no-failover', value === 'one' && nodeIs.balancer(label) ? 0.3 : 0];
  if (other === 'all') return ['one', notOne[reason] ?? 0];
  if (reason === 'checks' || reason === 'one-route' || reason === 'steps') return ['all', 0.2];
  return ['all', hasSeveral('service') ? 0.4 : hasSeveral('external') || hasSeveral('database') ? 0.15 : 0];
}

function partAlternatives(subject: Subject, at: number, reachable: ReadonlySet<number>): readonly Alternative[] {
  const { nodes, links } = subject.config;
  const node = nodes[at]!;
  const { inferred, isAdded } = subject.source.nodes.get(node.id)!;
  const isFallback =
    inferred?.standbyFor !== undefined ||
    nodes
      .flatMap(({ steps }) => steps.flatMap(({ choices }) => choices.flat()))
      .some(({ fallbacks = [] }) => fallbacks.some((link) => links[link]!.to === at));
  const callerNames = nodes.flatMap(({ id, steps }) => (steps.length > 0 ? subject.nameOf(id) : []));
  const guessed = partGuesses(subject, at).flatMap(({ about, id, subject: name, value, corrections }) =>
    corrections.flatMap((correction): readonly Alternative[] => {
      const as = (topic: Alternative['about'], odds = 0) => [{ about: topic, id, subject: name, correction, odds }];
      if (about === 'routing') {
        const [topic, odds] = routingOdds(subject, at, value, correction.value);
        return as(value === 'mixed' && (topic === 'all' || topic === 'one') ? 'mixed' : topic, odds);
      }
      if (about === 'standby') return isFallback || nodeIs.archive(node.label) ? [] : as('standby', 0.4);
      return about === 'traffic' && callerNames.includes(correction.value) ? as('entry', 0.2) : [];
    }),
  );
  return [...(isAdded ? [] : kindAlternatives(subject, node, at, reachable)), ...guessed];
}

function linkAlternatives(subject: Subject, at: number, reachable: ReadonlySet<number>): readonly Alternative[] {
  const { config, source, text } = subject;
  const link = config.links[at]!;
  const { inferred, attributes = {}, isImplied } = source.links.get(link.id) ?? {};
  const [from, to] = [config.nodes[link.from]!, config.nodes[link.to]!];
  if (isImplied || from === to || source.nodes.get(from.id)!.isAdded) return [];
  const found: Alternative[] = [];
  const add = (about: Alternative['about'], odds: number | undefined, name: string, value = '', said = value): void => {
    const stated = name === 'always' ? ['always', 'miss-only'] : [name];
    const correction = onLink(subject, link, said, { [name]: value });
    if (odds && !stated.some((each) => each in attributes))
      found.push({ about, ...aboutLink(subject, link), correction, odds });
  };
  const when = from.steps.find(({ choices }) => choices.flat().some((option) => option.link === at))?.when;
  const isCalledCache = /cach/i.test(`${to.label} ${link.label}`);
  if (when === 'miss') add('hit-rate', 0.7, 'always', '', text('explain.cache.always'));
  if (when === 'lookup' && !isCalledCache) add('cache', 0.2, 'always', '', text('explain.cache.required'));
  // No request depends on a standby, or on a target that others replace.
  const isSpare = from.steps.some(({ choices }) =>
    choices.flat().some((option) => option.link === at && (option.share === 0 || option.fallbacks)),
  );
  const isCall = isRequired(config, link) && from.kind !== 'clients' && !isSpare;
  if (isCall && to.kind === 'external') add('provider', inferred ? 0.6 : 0.3, 'kind', 'optional');
  if (!inferred) return found;

  const { kind, evidence = 'default', isReversed, fromZone, toZone, always } = inferred;
  const isSupport = ['setup', 'host', 'operations', 'operated', 'scheduled'].includes(
    source.nodes.get(from.id)!.inferred?.evidence ?? '',
  );
  const isStranded = !reachable.has(link.from) && reachable.has(link.to) && !isSupport;
  if (isReversed) add('reversed', notReversed[evidence], 'direction', 'forward');
  else if (isStranded && kind !== 'drawn' && kind !== 'telemetry')
    add('forward', fetched[to.kind], 'direction', 'reverse');
  if (to.kind === 'clients') return found;
  // An arrow straight back to a caller is a response beyond doubt, and a queue does not deliver to its own set-up.
  const isReply = config.links.some((each) => each.from === link.to && each.to === link.from && !each.closesCycle);
  if (kind === 'drawn' && ((isReply && evidence !== 'label') || (from.kind === 'queue' && evidence === 'setup')))
    return found;
  if (kind === 'drawn') add('drawn', notDrawn[evidence], 'kind', from.kind === 'queue' ? 'async' : 'call');
  else if (kind !== 'call' && from.kind !== 'queue')
    add('not-needed', from.kind === 'external' ? 0.3 : awaited[evidence], 'kind', 'call');
  if (!isRequired(config, link)) return found;
  const required = config.links.filter((each) => each.from === link.from && isRequired(config, each));
  const hasOthers = required.length > 1;
  // The first database that a service calls is usually its main one.
  const isSecondStore = required.find((each) => config.nodes[each.to]!.kind === 'database') !== link;
  if ((fromZone ?? toZone) !== undefined) add('subgraph', fromZone === undefined ? 0.2 : 0.4, 'kind', 'drawn');
  if (!isCall || to.kind === 'external') return found;
  // Nothing calls a store in order to reach a service, so that arrow is more likely an event.
  if (from.kind !== 'service' && to.kind === 'service' && from.kind !== 'cache') add('needed', 0.5, 'kind', 'async');
  else if (always === 'only-store') add('needed', 0.3, 'kind', 'optional');
  else if (to.kind === 'queue' && hasOthers) add('needed', 0.25, 'kind', 'async');
  else if (to.kind === 'service' && (nodeIs.worker(to.label) || arrowSays.event(`${to.label} ${link.label}`)))
    add('needed', 0.35, 'kind', 'async');
  else if (to.steps.length === 0 && from.steps.length > 1 && (to.kind === 'database' ? isSecondStore : hasOthers))
    add('needed', 0.2, 'kind', 'optional');
  return found;
}

/** Several callers of one part usually need it in the same way, so one line corrects all of their links. */
function mergedByCallee(subject: Subject, byLink: readonly (readonly Alternative[])[]): readonly Alternative[] {
  const { config, nameOf, text } = subject;
  const groups = new Map<string, readonly (readonly [LinkConfig, Alternative])[]>();
  for (const [at, link] of config.links.entries())
    for (const each of byLink[at]!) {
      const isShared = ['hit-rate', 'cache', 'provider', 'needed', 'not-needed'].includes(each.about);
      const key = JSON.stringify([each.about, each.correction.value, isShared ? link.to : link.id]);
      groups.set(key, [...(groups.get(key) ?? []), [link, each]]);
    }
  return [...groups.values()].map((group) => {
    const [{ to }, first] = group[0]!;
    const callers = group.map(([{ from }]) => nameOf(config.nodes[from]!.id));
    const tags = group.map(([, { correction }], at) =>
      at === 0 ? correction.line : correction.line.replace(/^%% /, ''),
    );
    return {
      ...first,
      subject: `${listOf(callers, text, 1)} → ${nameOf(config.nodes[to]!.id)}`,
      correction: { value: first.correction.value, line: tags.join('') },
    };
  });
}

/** The likeliest first. */
export function alternativesOf(subject: Subject): readonly Alternative[] {
  const { nodes, links } = subject.config;
  const reachable = reachableParts(subject.config);
  return [
    ...nodes.flatMap((_, at) => partAlternatives(subject, at, reachable)),
    ...mergedByCallee(
      subject,
      links.map((_, at) => linkAlternatives(subject, at, reachable)),
    ),
  ]
    .filter(({ odds }) => odds > 0)
    .sort((a, b) => b.odds - a.odds);
}
