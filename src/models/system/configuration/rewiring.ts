/** Applies `sometimes`, `routing` and `standby-for`, which change who calls whom. */
import { cycleClosingEdges } from './cycles.ts';
import type { Calls, LinkDescription, NodeDescription } from './description.ts';
import { kindOfLink } from './links.ts';
import { keyOf } from './naming.ts';
import { withNeeds } from './needs.ts';
import { mostLinks } from './parts.ts';
import type { Parts } from './parts.ts';
import type { Problem } from './problems.ts';
import { routed, routings } from './routing.ts';
import type { Targets } from './routing.ts';

type ReportProblem = (problem: Problem) => void;

export interface Wiring extends Parts {
  readonly links: readonly LinkDescription[];
  /** The parts that have a standby. */
  readonly primaries: ReadonlySet<number>;
}

const linkBetween = (links: readonly LinkDescription[], from: string, to: string): LinkDescription | undefined =>
  links.find((link) => keyOf(link.from) === keyOf(from) && keyOf(link.to) === keyOf(to));

function indexOf(parts: readonly NodeDescription[], name: string): number {
  const at = parts.findIndex((part) => keyOf(part.name) === keyOf(name));
  return at >= 0 ? at : parts.findIndex(({ label = '' }) => keyOf(label) === keyOf(name));
}

export const targetsOf = ({ parts, kinds, links }: Pick<Wiring, 'parts' | 'kinds' | 'links'>, at: number): Targets => ({
  caller: kinds[at]!,
  kindOf: (name) => kinds[indexOf(parts, name)] ?? 'service',
  isThrough: (name) => (parts[indexOf(parts, name)]?.calls.length ?? 0) > 0,
  linkKindOf: (name) => kindOfLink(linkBetween(links, parts[at]!.name, name)),
});

function withRouting(part: NodeDescription, targets: Targets, tell: ReportProblem): NodeDescription {
  const written = part.attributes['routing'];
  if (written === undefined) return part;
  const routing = routings.find((each) => each === keyOf(written));
  if (routing) return { ...part, calls: routed(part.calls, routing, targets) };
  const values = { attribute: 'routing', allowed: routings.join(', '), used: 'calls' };
  tell({ place: part.name, value: `routing="${written.slice(0, 40)}"`, code: 'value', values });
  return part;
}

/** The standby joins each choice that has the primary, and gets no requests while that one is up. */
function withFallback(calls: Calls, primary: string, standby: string): Calls {
  return calls.map((together) =>
    together.map((choice) => {
      const others = choice.filter(({ to }) => keyOf(to) !== keyOf(standby));
      const own = others.find(({ to }) => keyOf(to) === keyOf(primary));
      if (!own) return others;
      const fallbacks = [...new Set([...(own.fallbacks ?? []), standby])];
      return [...others.map((each) => (each === own ? { ...each, fallbacks } : each)), { to: standby, share: 0 }];
    }),
  );
}

/** The index of the part that this one is a standby for, or -1. */
function primaryOf(parts: readonly NodeDescription[], standby: NodeDescription, tell: ReportProblem): number {
  const name = standby.attributes['standby-for'] ?? standby.inferred?.standbyFor ?? '';
  if (/^(?:none)?$/.test(keyOf(name))) return -1;
  const at = indexOf(parts, name);
  if (at >= 0 && parts[at] !== standby) return at;
  const value = `standby-for="${name.slice(0, 40)}"`;
  const values = { attribute: 'standby-for', allowed: 'the name of another part', used: 'none' };
  tell({ place: standby.name, value, code: 'value', values });
  return -1;
}

export function rewired(known: Parts, described: readonly LinkDescription[], tell: ReportProblem): Wiring {
  const links = [...described];
  const parts = known.parts.map((written, at) => {
    const targets = targetsOf({ ...known, links }, at);
    const statedKindOf = (to: string) => linkBetween(links, written.name, to)?.attributes['kind'];
    const { part, links: implied } = withNeeds(written, { ...targets, parts: known.parts, statedKindOf }, tell);
    for (const [to, attributes] of implied) {
      const own = linkBetween(links, part.name, to);
      const link = { from: part.name, to, ...own, attributes: { ...attributes, ...own?.attributes } };
      links[own ? links.indexOf(own) : links.length] = link;
    }
    return withRouting(part, targets, tell);
  });
  const edges = [...known.edges];
  const primaries = new Set<number>();
  const kindOf = ({ from, to }: Parts['edges'][number]) =>
    kindOfLink(linkBetween(links, parts[from]!.name, parts[to]!.name));
  for (const to of parts.keys()) {
    const primary = primaryOf(parts, parts[to]!, tell);
    if (primary < 0 || known.kinds[to] === 'clients') continue;
    const active = edges.filter((edge) => kindOf(edge) !== 'drawn');
    for (const edge of active.filter((each) => each.to === primary && each.from !== to)) {
      const { from } = edge;
      const isNew = !edges.some((each) => each.from === from && each.to === to);
      const isCycle =
        cycleClosingEdges(parts.length, [...active, { from, to }]).size > cycleClosingEdges(parts.length, active).size;
      if (kindOf(edge) === 'startup' || (isNew && (isCycle || edges.length >= mostLinks))) continue;
      const caller = parts[from]!;
      const main = parts[primary]!.name;
      const spare = parts[to]!.name;
      parts[from] = { ...caller, calls: withFallback(caller.calls, main, spare) };
      primaries.add(primary);
      if (!isNew) continue;
      edges.push({ from, to });
      // Inherit the settings of the primary's link, unless a `<ds-link>` overrides them.
      const own = linkBetween(links, caller.name, spare);
      const { inferred, attributes } = linkBetween(links, caller.name, main) ?? {};
      if (own) links.splice(links.indexOf(own), 1);
      links.push({
        from: caller.name,
        to: spare,
        attributes: { ...attributes, ...own?.attributes },
        ...(inferred && { inferred: { ...inferred, fromZone: undefined, toZone: undefined } }),
        isImplied: true,
      });
    }
  }
  return { ...known, parts, edges, links, primaries };
}
