/** Builds each link's configuration from its `<ds-link>`, its caller's call settings and the defaults. */
import type { SettingSpec } from '../../kernel/settings.ts';
import type { Kind, LinkConfig, LinkKind, NodeConfig } from '../config.ts';
import { isOneWay } from '../config.ts';
import type { LinkDescription } from './description.ts';
import { directionOf, directions, keyOf, linkKindOf } from './naming.ts';
import { linkKinds } from '../kinds.ts';
import { linkSettings, usualLatency } from './settings.ts';
import type { Edge, Parts } from './parts.ts';
import { placeOf } from './parts.ts';
import type { Problem } from './problems.ts';
import { filled, given, valuesOf } from './values.ts';
import type { Values } from './values.ts';

export const linkSpecs: ReadonlyMap<string, SettingSpec> = new Map(Object.entries(linkSettings));

/** Indexes the described links by their endpoints, and reports those that match no call. */
export function describedLinks(
  { parts, edges }: Parts,
  links: readonly LinkDescription[],
  tell: (problem: Problem) => void,
): ReadonlyMap<string, LinkDescription> {
  const places = new Map(parts.map(({ name }, at) => [keyOf(name), at]));
  const known = new Map<string, LinkDescription>();
  for (const link of links) {
    const from = places.get(keyOf(link.from));
    const to = places.get(keyOf(link.to));
    const place = `${link.from} > ${link.to}`;
    // The author replaced this arrow with `calls`, or a limit dropped it and has been reported.
    const isGone = !edges.some((edge) => edge.from === from && edge.to === to);
    if (isGone && link.inferred && Object.keys(link.attributes).length === 0) continue;
    if (from === undefined || to === undefined) {
      const name = from === undefined ? link.from : link.to;
      tell({ place, value: name, code: 'unknown-part', values: { name } });
    } else if (isGone) {
      const isReversed = edges.some((edge) => edge.from === to && edge.to === from);
      const values = { from: link.from, to: link.to };
      tell({ place, value: link.to, code: isReversed ? 'reversed' : 'uncalled', values });
    } else known.set(`${from} ${to}`, link);
  }
  return known;
}

/** Settings that clients and queues pass on to all their links, mapped from the part's key to the link's. */
export const passedOn: Partial<Record<Kind, Readonly<Record<string, string>>>> = {
  clients: { timeoutUs: 'timeoutUs', retries: 'retries', backoffUs: 'backoffUs', jitterUs: 'backoffJitterUs' },
  queue: { visibilityUs: 'timeoutUs' },
};

/** The attribute of `<ds-link>` that takes precedence over this attribute of its caller, if any. */
export function linkAttributeFor(kind: Kind, attribute: string): string | undefined {
  const key = (passedOn[kind]?.[`${attribute}Us`] ?? passedOn[kind]?.[attribute])?.replace(/Us$/, '');
  return key !== undefined && linkSpecs.has(key) ? key : undefined;
}

const ofCaller = (kind: Kind, values: Values): Values =>
  Object.fromEntries(Object.entries(passedOn[kind] ?? {}).map(([name, key]) => [key, values[name] ?? 0]));

/** Sets each part's `writing` to the largest write share among the databases that it calls. */
export const withWrites = (nodes: readonly NodeConfig[], links: readonly LinkConfig[]): readonly NodeConfig[] =>
  nodes.map((node, from) => {
    const callees = links.filter(
      (link) => link.from === from && !link.closesCycle && !isOneWay(link) && link.kind !== 'startup',
    );
    return { ...node, writing: Math.max(0, ...callees.map(({ to }) => nodes[to]!.writes)) };
  });

/** The default one-way latency to a part, in ms. */
const distance = ({ kind }: NodeConfig): number =>
  kind === 'clients' || kind === 'external' ? usualLatency[kind] : linkSettings.latency.fallback;

export const kindOfLink = (link: LinkDescription | undefined): LinkKind =>
  linkKindOf(link?.attributes['kind']) ?? link?.inferred?.kind ?? 'call';

export function makeLink(
  { parts, nodes, edge, values }: { parts: Parts['parts']; nodes: readonly NodeConfig[]; edge: Edge; values: Values },
  described: LinkDescription | undefined,
  tell: (problem: Problem) => void,
): LinkConfig {
  const caller = nodes[edge.from]!;
  const callee = nodes[edge.to]!;
  const place = placeOf(parts, edge);
  const { kind: written, direction, 'miss-only': missOnly, ...attributes } = described?.attributes ?? {};
  const own = valuesOf(attributes, linkSpecs, place, tell);
  const kind = kindOfLink(described);
  if (written !== undefined && linkKindOf(written) === undefined)
    tell({
      place,
      value: `kind="${written.slice(0, 40)}"`,
      code: 'value',
      values: { attribute: 'kind', allowed: linkKinds.join(', '), used: kind },
    });
  const value = `direction="${direction?.slice(0, 40)}"`;
  if (direction !== undefined && !described?.inferred)
    tell({ place, value, code: 'wrong-kind', values: { attribute: 'direction', kinds: 'flowcharts' } });
  else if (direction !== undefined && !directionOf(direction)) {
    const used = described?.inferred?.isReversed ? 'reverse' : 'forward';
    tell({ place, value, code: 'value', values: { attribute: 'direction', allowed: directions.join(', '), used } });
  }
  return {
    ...filled(linkSpecs, { latency: Math.max(distance(caller), distance(callee)) }),
    backoffJitterUs: 0,
    ...ofCaller(caller.kind, values),
    ...(described?.inferred?.always && missOnly === undefined && { always: true }),
    ...given(linkSpecs, own),
    ...(kind !== 'call' && { kind }),
    id: `${caller.id}>${callee.id}`,
    ...edge,
    label: described?.label ?? '',
    isBeside: false,
    closesCycle: false,
  } as unknown as LinkConfig;
}
