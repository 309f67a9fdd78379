/** Where a flowchart leaves open who sends the requests, or whether any reach a part. */
import type { LinkConfig, SystemConfig } from '../config.ts';
import type { NodeDescription } from '../configuration/description.ts';
import type { Described } from './dependencies.ts';

export interface Traffic {
  /** The groups of clients that send requests in the simulation, by index. */
  readonly senders: readonly number[];
  /** The senders that the chart does not name as clients. */
  readonly guessed: readonly number[];
  /** Those of them that no verdict relies on. */
  readonly unconfirmed: readonly number[];
  /** The author's parts that send requests only by a guess. No text names them as a source. */
  readonly unnamed: readonly number[];
  /** Parts behind added clients, which may themselves be the clients. */
  readonly entries: readonly number[];
  /** Parts that no arrow brings a request to, although nothing says that they work apart from requests. */
  readonly unreached: readonly number[];
  /** The part where requests start only because it is written first. No verdict holds until that is confirmed. */
  readonly guessedStart: number | undefined;
  /** The links whose calls may also go the other way. */
  readonly contested: readonly LinkConfig[];
}

function closure(
  { links }: SystemConfig,
  starts: Iterable<number>,
  [near, far]: readonly ['from', 'to'] | readonly ['to', 'from'],
  follows: (link: LinkConfig) => boolean,
): ReadonlySet<number> {
  const parts = new Set(starts);
  for (const at of parts) for (const link of links) if (link[near] === at && follows(link)) parts.add(link[far]);
  return parts;
}

const isUsed = ({ closesCycle, kind }: LinkConfig): boolean => !closesCycle || kind === 'startup';

/** The parts and everything that they send to, directly or not. */
export const downstreamOf = (config: SystemConfig, parts: Iterable<number>, follows = isUsed): ReadonlySet<number> =>
  closure(config, parts, ['from', 'to'], follows);

/** The parts and everything that sends to them, directly or not. */
export const upstreamOf = (config: SystemConfig, parts: Iterable<number>, follows = isUsed): ReadonlySet<number> =>
  closure(config, parts, ['to', 'from'], follows);

export const sendersOf = ({ nodes }: SystemConfig): readonly number[] =>
  nodes.flatMap(({ rate, users }, at) => (rate + users > 0 ? at : []));

const hasStatedKind = ({ attributes }: NodeDescription): boolean =>
  ['kind', 'rate', 'users'].some((name) => name in attributes);

/** Whether neither its name, nor its shape, nor the author says what kind of part it is. */
export const isKindGuessed = (part?: NodeDescription): boolean => !!part?.inferred?.isGuess && !hasStatedKind(part);

export const isDecision = ({ source }: Described, id: string): boolean => !!source.nodes.get(id)?.inferred?.isDecision;

export function trafficOf({ config, source }: Described): Traffic {
  const { nodes, links } = config;
  const parts = nodes.map(({ id }) => source.nodes.get(id)!);
  const isStated = (at: number): boolean => !parts[at]!.inferred?.routing || hasStatedKind(parts[at]!);
  const calleesOf = (at: number): readonly number[] => links.flatMap(({ from, to }) => (from === at ? to : []));
  const senders = sendersOf(config);
  const guessed = senders.filter((at) =>
    parts[at]!.isAdded ? !calleesOf(at).every(isStated) : !isStated(at) && parts[at]!.inferred!.evidence === 'uncalled',
  );
  // Somebody sends the requests. If the chart names nobody, it is whoever reaches the most parts.
  const namesClients = nodes.some(({ kind }, at) => kind === 'clients' && !guessed.includes(at));
  const reachOf = (at: number): number => downstreamOf(config, [at]).size;
  const furthest = Math.max(...guessed.map(reachOf));
  const dutyOf = (at: number) => parts[at]!.inferred?.duty;
  const isIdle = (at: number): boolean =>
    isStated(at) ||
    (senders.length > 0 && dutyOf(at) === 'operations') ||
    (senders.length > guessed.length && dutyOf(at) === 'background') ||
    links.some(({ id, from, to }) => {
      const { attributes, inferred } = source.links.get(id) ?? {};
      return (
        ((from === at || to === at) && attributes?.['kind'] === 'drawn') ||
        (to === at && inferred?.evidence === 'dead-letters')
      );
    });
  // A request may wait for the reply that a consumer sends back through a queue or a store.
  const isTwoWay = ({ id }: LinkConfig): boolean => {
    const { attributes = {}, inferred } = source.links.get(id) ?? {};
    return !('kind' in attributes) && inferred?.lines.some(({ heads }) => heads === 'both') === true;
  };
  const mayReply = (link: LinkConfig): boolean =>
    link.kind === 'async' &&
    ['queue', 'cache', 'database'].includes(nodes[link.from]!.kind) &&
    isTwoWay(link) &&
    links.some((each) => each.to === link.from && isTwoWay(each));
  // An arrow out of a data store may be a read, by a part whose own callers are not drawn.
  const isFollowed = (link: LinkConfig): boolean =>
    isUsed(link) &&
    (source.links.get(link.id)?.inferred?.evidence !== 'feed' ||
      nodes[link.to]!.kind === 'queue' ||
      dutyOf(link.to) === 'background');
  const confirmed = [...nodes.keys()].filter((at) => isStated(at) && !senders.includes(at));
  const known = new Set([
    ...downstreamOf(config, [...senders, ...[...nodes.keys()].filter(isIdle)], isFollowed),
    ...downstreamOf(config, confirmed),
  ]);
  // A server that calls nothing must get its answers somewhere, so an arrow into it may point against the call.
  const awaited = downstreamOf(config, senders, (link) => isUsed(link) && nodes[link.from]!.kind !== 'queue');
  const suppliers = links.flatMap(({ id, from, to, kind }) => {
    const isDeadEnd = dutyOf(to) === 'server' && nodes[to]!.kind === 'service' && nodes[to]!.steps.length === 0;
    const isGuess = !kind && !isStated(from) && !source.links.get(id)?.attributes['direction'];
    return isDeadEnd && isGuess && awaited.has(to) && !awaited.has(from) ? from : [];
  });
  const called = downstreamOf(config, senders, (link) => isUsed(link) && link.kind !== 'async');
  const repliers = links.flatMap((link) =>
    mayReply(link) && awaited.has(link.from) && !called.has(link.to) && !isStated(link.to) ? link.to : [],
  );
  // So may the arrow that leads back to a service from behind a queue.
  const closers = links.flatMap(({ id, from, to }) => {
    const isReply = source.links.get(id)?.inferred?.evidence === 'cycle' && nodes[to]!.kind === 'service';
    return isReply && called.has(to) && !called.has(from) ? from : [];
  });
  for (const at of [...downstreamOf(config, repliers), ...upstreamOf(config, closers)])
    if (!called.has(at) && !isStated(at)) known.delete(at);
  for (const at of downstreamOf(config, suppliers)) if (!awaited.has(at) && !isStated(at)) known.delete(at);
  return {
    senders,
    guessed,
    unnamed: senders.filter((at) => isKindGuessed(parts[at])),
    guessedStart: [...nodes.keys()].find((at) => parts[at]!.inferred?.isGuessedStart && !isStated(at)),
    contested: links.filter(({ id }) => source.links.get(id)?.inferred?.isContested),
    unconfirmed: guessed.filter((at) => namesClients || reachOf(at) < furthest),
    entries: guessed
      .flatMap((at) => (parts[at]!.isAdded ? calleesOf(at) : []))
      .filter((at) => !isStated(at) && dutyOf(at) !== 'server'),
    unreached: nodes.flatMap(({ kind }, at) => (kind === 'clients' || known.has(at) ? [] : at)),
  };
}
