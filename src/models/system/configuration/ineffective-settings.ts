/** Finds attributes that have no effect because of another setting. It is not loaded for the first render. */
import type { LinkConfig, NodeConfig } from '../config.ts';
import { isOneWay } from '../config.ts';
import { isSharded } from '../fleet/shards.ts';
import type { Configured, Problem } from './index.ts';
import { linkAttributeFor } from './links.ts';

/** A list of attributes, and the markup of the setting that disables them, or false if the rule does not apply. */
type Rule = readonly [attributes: string, by: string | false | undefined];

function partRules({ config, source }: Configured, part: NodeConfig, at: number): readonly Rule[] {
  const { kind, balance } = part;
  const used = config.links.filter(({ closesCycle }) => !closesCycle);
  const incoming = used.filter(({ to }) => to === at);
  const outgoing = used.filter(({ from }) => from === at).map(({ id }) => source.links.get(id)?.attributes ?? {});
  const shadowed = ['timeout', 'retries', 'backoff', 'visibility'].map((name): Rule => {
    const shadow = linkAttributeFor(kind, name);
    return [name, shadow && outgoing.length > 0 && outgoing.every((link) => shadow in link) && `<ds-link ${shadow}>`];
  });
  const isFetching = incoming.length > 0 && incoming.every(({ from }) => config.nodes[from]!.kind === 'queue');
  const choosesReplica = !isSharded(part) && balance !== 'round-robin';
  return [
    ...shadowed,
    [
      'replicas workers time spread variation queue errors balance slow-share slow-time',
      kind === 'clients' && 'kind="clients"',
    ],
    ['balance', choosesReplica && kind === 'cache' && 'kind="cache"'],
    [
      'balance',
      choosesReplica &&
        balance !== 'least' &&
        isFetching &&
        `<ds-link from="${config.nodes[incoming[0]!.from]!.name}">`,
    ],
    ['lag', isSharded(part) && `balance="${balance}"`],
  ];
}

function linkRules({ config }: Configured, link: LinkConfig): readonly Rule[] {
  const { from, kind, hedgeUs = Infinity, timeoutUs, outbox } = link;
  const caller = config.nodes[from]!;
  const isQueue = caller.kind === 'queue';
  return [
    ['retries fan-out', isQueue && (kind ?? 'async') === 'async' && `from="${caller.name}"`],
    ['hedge deadline', !isQueue && isOneWay(link) && `kind="${kind}"`],
    ['hedge deadline retries backoff', outbox && 'outbox'],
    ['hedge', hedgeUs < Infinity && hedgeUs >= timeoutUs && `timeout="${timeoutUs / 1000}ms"`],
    ['deadline', timeoutUs === Infinity && 'timeout="never"'],
    ['retries', kind === 'startup' && 'kind="startup"'],
  ];
}

function problemsOf(place: string, written: Readonly<Record<string, string>> = {}, rules: readonly Rule[]): Problem[] {
  return Object.entries(written).flatMap(([attribute, text]): Problem[] => {
    const other = rules.find(([names, by]) => by && names.split(' ').includes(attribute))?.[1];
    // Do not warn about a value that only turns something off.
    if (!other || /^(?:0|never|false)$/.test(text)) return [];
    const value = text === '' ? attribute : `${attribute}="${text.slice(0, 40)}"`;
    return [{ place, value, code: 'defeated', values: { attribute, other } }];
  });
}

export function defeatedSettings(configured: Configured): readonly Problem[] {
  const { config, source } = configured;
  return [
    ...config.nodes.flatMap((part, at) =>
      problemsOf(part.name, source.nodes.get(part.id)?.attributes, partRules(configured, part, at)),
    ),
    ...config.links.flatMap((link) =>
      problemsOf(
        `${config.nodes[link.from]!.name} > ${config.nodes[link.to]!.name}`,
        source.links.get(link.id)?.attributes,
        linkRules(configured, link),
      ),
    ),
  ];
}
