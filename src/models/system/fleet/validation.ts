/** Finds optional attributes that have no effect or contradict each other. It is not loaded for the first render. */
import type { Configured, Problem } from '../configuration/index.ts';
import { policyOf } from './policy.ts';

/** Keyed by the attribute that they depend on. It only has to be present, because a story can turn it on later. */
const dependants = {
  'health-interval': ['health-timeout', 'unhealthy-after', 'healthy-after', 'health-check', 'probe', 'fail-open'],
  restart: ['max-restart'],
  shed: ['shed-target', 'shed-interval'],
  needs: ['renew'],
  autoscale: ['min-replicas', 'max-replicas', 'target-load', 'scale-interval', 'scale-down-after'],
  balance: ['keys', 'skew'],
};

export function fleetProblems({ config, source }: Configured): readonly Problem[] {
  return config.nodes.flatMap((node): Problem[] => {
    const { name: place, kind, needs, minReplicas, maxReplicas, lagUs } = policyOf(node);
    const { attributes = {}, needs: named = [] } = source.nodes.get(node.id) ?? {};
    if (kind === 'clients')
      return needs.length === 0 ? [] : [{ place, value: named.join(', '), code: 'clients-never-start' }];
    const written = (name: string): string => (attributes[name] ? `${name}="${attributes[name].slice(0, 40)}"` : name);
    const missing = (attribute: string, required: string): Problem[] =>
      attribute in attributes && !(required in attributes)
        ? [{ place, value: written(attribute), code: 'missing-attribute', values: { attribute, required } }]
        : [];
    const isUsed = (attribute: string, required: string): boolean =>
      (required === 'needs' && needs.length > 0) ||
      (required === 'balance' && (kind === 'cache' || lagUs > 0)) ||
      (attribute === 'fail-open' && 'renew' in attributes);
    const problems = Object.entries(dependants).flatMap(([required, names]) =>
      names.flatMap((name) => (isUsed(name, required) ? [] : missing(name, required))),
    );
    if (node.probe === 'liveness') problems.push(...missing('probe', 'restart'));
    const values = { attribute: 'min-replicas', allowed: `1–${maxReplicas} (max-replicas)`, used: maxReplicas };
    if (minReplicas > maxReplicas) problems.push({ place, value: written('min-replicas'), code: 'value', values });
    return problems;
  });
}

export function linkProblems({ config: { nodes, links } }: Configured): readonly Problem[] {
  return links.flatMap(({ from, to, burst, limit, outbox }): Problem[] => {
    const place = `${nodes[from]!.name} > ${nodes[to]!.name}`;
    if (outbox && ['clients', 'queue'].includes(nodes[from]!.kind))
      return [
        { place, value: 'outbox', code: 'wrong-kind', values: { attribute: 'outbox', kinds: 'service, database' } },
      ];
    const values = { attribute: 'burst', required: 'limit' };
    return burst && limit === undefined
      ? [{ place, value: `burst="${burst}"`, code: 'missing-attribute', values }]
      : [];
  });
}
