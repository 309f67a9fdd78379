/** The answers that the questions are filled in with. */
import type { NodeConfig } from '../config.ts';
import { kindOfShape } from '../reading/kinds.ts';
import { none, some } from './dependencies.ts';
import type { Dependency, Described } from './dependencies.ts';
import { analysisOf } from './index.ts';
import { listsFor, simulated } from './readings.ts';

/**
 * What the simulation does, unless no request would then need a database. Few systems work like that, and a pasted
 * answer would make it a statement.
 */
export function suggestionFor(system: Described, at: number, nameOf: (part: NodeConfig) => string) {
  const { nodes, links } = system.config;
  const { dependencies, senders, verdictOn } = analysisOf(system);
  const targetOf = ({ options }: Dependency): NodeConfig => nodes[links[options[0]!.link]!.to]!;
  const unusedBy = (part: number) => dependencies[part]!.filter(({ doubt, use }) => doubt && use === none);
  const isCylinder = ({ id }: NodeConfig): boolean =>
    kindOfShape(system.source.nodes.get(id)!.shape ?? '') === 'database';
  // An endpoint in front of databases is often named like one.
  const isEndpoint = (part: number): boolean => {
    const behind = unusedBy(part)
      .map(targetOf)
      .filter(({ kind }) => kind === 'database');
    return (
      nodes[part]!.kind === 'database' && behind.length > (isCylinder(nodes[part]!) || !behind.some(isCylinder) ? 1 : 0)
    );
  };
  const databases = nodes.flatMap(({ kind }, part) => (kind === 'database' && !isEndpoint(part) ? part : []));
  const needed = new Set(senders);
  for (const part of needed)
    for (const { use, options } of dependencies[part]!)
      for (const { link, share } of options) if (use !== none && share > 0) needed.add(links[link]!.to);
  const { failures } = verdictOn(...databases);
  const isLacking = isEndpoint(at) || (nodes[at]!.kind !== 'database' && !databases.some((part) => needed.has(part)));
  const added = unusedBy(at).filter((each) => isLacking && failures.ofDependency(each, 'worst', 'worst') !== none);
  const stems = new Set(added.map((each) => targetOf(each).label.replace(/\d+/g, '')));
  const isPool = isEndpoint(at) && stems.size === 1 && !/shard|partition/i.test([...stems].join());
  const useOf = (each: Dependency) => (added.includes(each) && !isPool ? some : each.use);
  const { needs, sometimes } = listsFor(system, at, { ...simulated, useOf }, nameOf);
  const pool = isPool ? added.map((each) => nameOf(targetOf(each))).join(' | ') : '';
  return {
    lists: { needs: [needs, pool].filter(Boolean).join(', '), sometimes },
    unlisted: unusedBy(at).flatMap((each) => (added.includes(each) ? [] : targetOf(each).name)),
  };
}
