/** `needs` with `sometimes`: which of a part's targets every request needs, and which only some do. */
import type { Callee, Choice, LinkDescription, NodeDescription } from './description.ts';
import { idsOf } from './ids.ts';
import { keyOf } from './naming.ts';
import type { Problem } from './problems.ts';
import { split } from './routing.ts';
import type { Targets } from './routing.ts';

type Attributes = LinkDescription['attributes'];

export interface Needs {
  readonly part: NodeDescription;
  /** The attributes that follow for its links, by the name of the target. */
  readonly links: ReadonlyMap<string, Attributes>;
}

interface Caller extends Targets {
  readonly parts: readonly NodeDescription[];
  /** The `kind` that a `<ds-link>` gives the link to a target. */
  readonly statedKindOf: (name: string) => string | undefined;
}

/** `a | b, c` is a pool of two, and a third target. */
const poolsIn = (list: string): readonly (readonly string[])[] =>
  (list.match(/(?:"[^"]*"|[^,，、;])+/g) ?? [])
    .map((pool) => (pool.match(/(?:"[^"]*"|[^|])+/g) ?? []).flatMap((name) => name.replace(/"/g, '').trim() || []))
    .filter(({ length }) => length > 0);

/** Resolves both lists to the part's callees, and reports their problems. */
function listsOf(part: NodeDescription, caller: Caller, tell: (problem: Problem) => void): readonly Choice[][] {
  const callees = part.calls.flat(2);
  const names = caller.parts.map(({ name }) => name);
  const aliases = [names, idsOf(names), caller.parts.map(({ label = '' }) => label)];
  const seen = new Set<Callee>();
  return ['needs', 'sometimes'].map((attribute) => {
    const list = part.attributes[attribute] ?? '';
    const report = (code: Problem['code'], values: Attributes): void =>
      tell({
        place: part.name,
        value: `${attribute}="${list.slice(0, 40)}"`,
        code,
        values: { attribute, ...values },
      });
    if (attribute === 'sometimes' && caller.caller === 'queue') report('defeated', { other: 'kind="queue"' });
    if (attribute === 'sometimes' && 'routing' in part.attributes) report('defeated', { other: 'routing' });
    const resolve = (name: string): Choice => {
      const [callee] = aliases.flatMap((each) =>
        callees.filter(({ to }) => keyOf(each[names.indexOf(to)] ?? '') === keyOf(name)),
      );
      const kind = (callee && caller.statedKindOf(callee.to)) ?? 'call';
      const targets = callees.map(({ to }) => to).join(', ') || '–';
      if (!callee) report('not-a-target', { name: name.slice(0, 40), from: part.name, targets });
      else if (seen.has(callee)) report('listed-twice', { name });
      else if (keyOf(kind) !== 'call') report('defeated', { other: `<ds-link to="${callee.to}" kind="${kind}">` });
      else seen.add(callee);
      return callee ? [callee] : [];
    };
    return poolsIn(list).map((pool) => pool.flatMap(resolve));
  });
}

export function withNeeds(part: NodeDescription, caller: Caller, tell: (problem: Problem) => void): Needs {
  const { needs: _, sometimes: written, ...attributes } = part.attributes;
  if (written === undefined) return { part, links: new Map() };
  const problems: Problem[] = [];
  const lists = listsOf(part, caller, (problem) => problems.push(problem));
  problems.forEach(tell);
  // A misspelt name would otherwise state that no request needs the part that was meant.
  if (problems.length > 0) return { part: { ...part, attributes }, links: new Map() };

  const callees = part.calls.flat(2);
  const has = (pools: readonly Choice[], { to }: Callee): boolean => pools.flat().some((each) => each.to === to);
  const standbys = callees.filter((each) => each.share === 0 && !has(lists.flat(), each));
  const pooled = (members: Choice): Choice =>
    [...members, ...standbys.filter(({ to }) => members.some(({ fallbacks }) => fallbacks?.includes(to)))].map(
      ({ to, share }, _at, pool) => ({
        to,
        share: Math.sign(share),
        ...(pool.length > 1 && { fallbacks: pool.flatMap((other) => (other.to === to ? [] : other.to)) }),
      }),
    );
  const [needed = [], sometimes = []] = lists.map((pools) => pools.map(pooled));
  const isListed = (callee: Callee): boolean => has([...needed, ...sometimes], callee);
  const others = part.calls.flat().map((choice) => choice.filter((each) => !isListed(each)));
  const is = (pools: readonly Choice[], kind: string) => pools.flat().some(({ to }) => caller.kindOf(to) === kind);
  // Shares that the author wrote stay as they are.
  const hasShares = (part.inferred?.routing ?? 'shares') === 'shares';
  const splits = part.calls
    .flat()
    .filter((choice) => hasShares && choice.length > 1 && choice.every((each) => has(sometimes, each)));
  const rest = sometimes.filter(([first]) => !has(splits, first!));
  const picksOne =
    needed.length + splits.length === 0 && rest.length > 1 && !(is(others, 'cache') && is(rest, 'database'));
  const placeOf = ([first]: Choice): number => callees.findIndex(({ to }) => to === first!.to);
  const calls = [...others, ...needed, ...splits, ...(picksOne ? [split(rest)] : rest)]
    .filter(({ length }) => length > 0)
    .sort((a, b) => placeOf(a) - placeOf(b))
    .map((choice) => [split([choice])]);
  const attributesFor = (callee: Callee): Attributes => {
    const kind = caller.kindOf(callee.to);
    if (!isListed(callee)) return caller.linkKindOf(callee.to) === 'call' ? { kind: 'optional' } : {};
    return { kind: 'call', ...((kind === 'cache' || (kind === 'database' && has(needed, callee))) && { always: '' }) };
  };
  return {
    part: { ...part, calls, attributes, occasional: picksOne ? [] : rest.map(([first]) => first!.to) },
    links: new Map(callees.map((callee) => [callee.to, attributesFor(callee)])),
  };
}
