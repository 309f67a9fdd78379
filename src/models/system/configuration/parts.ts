/** Determines a system's parts, their kinds and the calls between them. */
import type { Kind } from '../config.ts';
import type { Callee, NodeDescription, SystemDescription } from './description.ts';
import { keyOf, kindOf, statedKind } from './naming.ts';
import type { Problem } from './problems.ts';

export const mostParts = 48;
export const mostLinks = 128;

/** A call, as the indexes of its caller and callee. */
export interface Edge {
  readonly from: number;
  readonly to: number;
}

export interface Parts {
  readonly parts: readonly NodeDescription[];
  readonly edges: readonly Edge[];
  readonly kinds: readonly Kind[];
}

type ReportProblem = (problem: Problem) => void;

/** The described parts, plus those that only appear as callees. */
function allOf({ nodes }: SystemDescription, tell: ReportProblem): readonly NodeDescription[] {
  const parts = new Map<string, NodeDescription>();
  for (const node of nodes) if (!parts.has(keyOf(node.name))) parts.set(keyOf(node.name), node);
  for (const { to } of nodes.flatMap(({ calls }) => calls.flat(2)))
    if (!parts.has(keyOf(to))) parts.set(keyOf(to), { name: to, zones: [], calls: [], attributes: {} });
  const all = [...parts.values()];
  const over = all[mostParts];
  if (over !== undefined)
    tell({ place: over.name, value: String(all.length), code: 'parts', values: { most: mostParts } });
  return all.slice(0, mostParts);
}

function edgesOf(parts: readonly NodeDescription[], tell: ReportProblem): readonly Edge[] {
  const places = new Map(parts.map(({ name }, at) => [keyOf(name), at]));
  const edges = new Map<string, Edge>();
  parts.forEach(({ calls }, from) => {
    for (const { to: name } of calls.flat(2)) {
      const to = places.get(keyOf(name));
      if (to !== undefined) edges.set(`${from} ${to}`, { from, to });
    }
  });
  const all = [...edges.values()];
  const over = all[mostLinks];
  if (over !== undefined)
    tell({ place: placeOf(parts, over), value: String(all.length), code: 'links', values: { most: mostLinks } });
  return all.slice(0, mostLinks);
}

export const placeOf = (parts: readonly { readonly name: string }[], { from, to }: Edge): string =>
  `${parts[from]!.name} > ${parts[to]!.name}`;

/** The parts that have a caller. A back edge counts as a response, because flowcharts often draw those too. */
const calledBy = (edges: readonly Edge[]): ReadonlySet<number> =>
  new Set(
    edges.flatMap(({ from, to }, at) => {
      const back = edges.findIndex((edge) => edge.from === to && edge.to === from);
      return back >= 0 && back <= at ? [] : [to];
    }),
  );

/** Whether a part outside the flowchart calls this one, which the flowchart's inference could not see. */
const hasOutsideCaller = (parts: readonly NodeDescription[], edges: readonly Edge[], at: number): boolean =>
  edges.some(({ from, to }) => to === at && !parts[from]!.inferred);

function kindsOf(parts: readonly NodeDescription[], edges: readonly Edge[]): readonly Kind[] {
  const called = calledBy(edges);
  return parts.map((part, at) =>
    part.inferred && !(part.inferred.kind === 'clients' && hasOutsideCaller(parts, edges, at))
      ? (statedKind(part.attributes['kind']) ?? part.inferred.kind)
      : kindOf(part, { called: called.has(at), calling: edges.some(({ from, to }) => from === at && to !== at) }),
  );
}

/** The parts that need clients added in front of them. */
function entriesOf(parts: readonly NodeDescription[], edges: readonly Edge[]): readonly NodeDescription[] {
  const inferred = parts.filter((part, at) => part.inferred?.needsClients && !hasOutsideCaller(parts, edges, at));
  if (inferred.length > 0 || kindsOf(parts, edges).includes('clients')) return inferred;
  const called = calledBy(edges);
  const first = parts.filter((_, at) => !called.has(at));
  return first.length > 0 ? first : parts.slice(0, 1);
}

/** Puts clients in front of the entries. A `<ds-node>` with their name configures them, and may choose other entries. */
function withClients(
  parts: readonly NodeDescription[],
  entries: readonly NodeDescription[],
): readonly NodeDescription[] {
  const isChart = entries.some(({ inferred }) => inferred);
  const names = new Set(parts.filter(({ inferred }) => inferred || !isChart).map(({ name }) => keyOf(name)));
  let name = 'clients';
  for (let more = 2; names.has(name); more += 1) name = `clients ${more}`;
  const own = parts.find((part) => keyOf(part.name) === name);
  if (own && own.calls.length > 0) return parts;
  const choice = entries.map(({ name: to }): Callee => ({ to, share: 1 / entries.length }));
  const attributes = { kind: 'clients', ...own?.attributes };
  return [
    { name, zones: [], ...own, calls: [[choice]], attributes, isAdded: true },
    ...parts.filter((part) => part !== own),
  ];
}

export function partsOf(description: SystemDescription, tell: ReportProblem): Parts {
  const described = allOf(description, tell);
  const edges = edgesOf(described, () => {});
  const entries = entriesOf(described, edges);
  // Added clients do not count against the limit, or they would displace one of the author's parts.
  const parts = entries.length === 0 ? described : withClients(described, entries);
  const all = edgesOf(parts, tell);
  return { parts, edges: all, kinds: kindsOf(parts, all) };
}
