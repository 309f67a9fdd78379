/** Everything that was inferred about a system, with the markup to override it. */
import { kinds, linkKinds } from '../../../models/system/config.ts';
import type { LinkConfig, NodeConfig } from '../../../models/system/config.ts';
import type { Calls, NodeDescription } from '../../../models/system/configuration/description.ts';
import type { Configured } from '../../../models/system/configuration/index.ts';
import { targetsOf } from '../../../models/system/configuration/rewiring.ts';
import { routable, routed, routings } from '../../../models/system/configuration/routing.ts';
import { guessKind } from '../../../models/system/reading/kinds.ts';
import { keyOf } from '../../../models/system/reading/names.ts';
import { escapeCode, reference } from '../../../scene/escape.ts';
import type { Translate } from '../../../story/text/strings.ts';
import type { KeyIn } from '../../../languages/words.ts';
import { isolated } from '../../../story/text/strings.ts';
import type { Id } from '../system.types.ts';

type CacheKey = KeyIn<Id, 'explain.cache.'>;

export interface Correction {
  readonly value: string;
  /** A `<ds-node>` or `<ds-link>`. For a flowchart, it is written as a comment. */
  readonly line: string;
}

export interface Guess {
  readonly about: 'traffic' | 'part' | 'link' | 'direction' | 'routing' | 'cache' | 'standby';
  /** The id of the part or link. */
  readonly id: string;
  readonly subject: string;
  readonly value: string;
  readonly reason: string;
  /** One for each other valid value. */
  readonly corrections: readonly Correction[];
}

export interface Named extends Configured {
  /** Only `explain` loads the strings for reasons and descriptions. The inspector shows just the markup. */
  readonly text: Translate<Id>;
  readonly nameOf: (id: string) => string;
}

type Attributes = Readonly<Record<string, string>>;

export function lineOf({ source }: Configured, tag: 'node' | 'link', attributes: Attributes): string {
  const written = Object.entries(attributes).map(([name, value]) =>
    value || tag === 'node' ? ` ${name}="${escapeCode(value).replace(/"/g, reference)}"` : ` ${name}`,
  );
  return `${source.chart ? '%% ' : ''}<ds-${tag}${written.join('')}></ds-${tag}>`;
}

const onPart = (system: Named, { name }: NodeConfig, value: string, attributes: Attributes): Correction => ({
  value,
  line: lineOf(system, 'node', { name, ...attributes }),
});

/** Names the link as it was drawn, and preserves an inferred direction when its kind is corrected. */
export function onLink(system: Named, link: LinkConfig, value: string, attributes: Attributes): Correction {
  const { inferred, attributes: stated = {} } = system.source.links.get(link.id) ?? {};
  const [from, to] = (inferred?.isReversed ? [link.to, link.from] : [link.from, link.to]).map(
    (at) => system.config.nodes[at]!.name,
  );
  const keeps = inferred?.isReversed && 'kind' in attributes && !('direction' in stated);
  return {
    value,
    line: lineOf(system, 'link', { from: from!, to: to!, ...attributes, ...(keeps && { direction: 'reverse' }) }),
  };
}

const aboutPart = ({ nameOf }: Named, { id }: NodeConfig) => ({ id, subject: nameOf(id) });

const aboutLink = ({ config, nameOf }: Named, { id, from, to }: LinkConfig) => ({
  id,
  subject: [from, to].map((at) => isolated(nameOf(config.nodes[at]!.id))).join(' → '),
});

/** Quotes a name if the `calls` syntax requires it. */
const inFlow = (name: string): string => (/^[\p{L}\d_ ]+$/u.test(name) ? name : `"${name}"`);

function trafficGuess(system: Named, node: NodeConfig, at: number): Guess {
  const { config, nameOf, text } = system;
  const entries = config.links.flatMap(({ from, to }) => (from === at ? config.nodes[to]! : []));
  const roots = config.nodes.filter(
    ({ kind }, part) =>
      kind !== 'clients' &&
      config.links.every(({ from, to, closesCycle }) => to !== part || from === at || closesCycle),
  );
  return {
    about: 'traffic',
    ...aboutPart(system, node),
    value: text('explain.traffic.added', { names: entries.map(({ id }) => nameOf(id)).join(text.comma) }),
    reason: text('explain.traffic.reason', { count: entries.length }),
    corrections: roots
      .filter((root) => entries.length > 1 || root !== entries[0])
      .map((root) => onPart(system, node, nameOf(root.id), { calls: inFlow(root.name) })),
  };
}

function kindGuess(system: Named, node: NodeConfig, at: number, part: NodeDescription): Guess {
  const { links, nodes } = system.config;
  const called = links.some(({ from, to }) => to === at && !system.source.nodes.get(nodes[from]!.id)!.isAdded);
  const standing = { called: called && node.kind !== 'clients', calling: links.some(({ from }) => from === at) };
  // A caller outside the flowchart overrules the guess that a node is a group of clients.
  const evidence = part.inferred?.kind === node.kind ? part.inferred.evidence : guessKind(part, standing)[1];
  // A flowchart turns arrows to clients into responses. Anywhere else they are mistakes.
  const valid = [...kinds.slice(1), ...(part.inferred || !called ? ['clients'] : [])];
  const others = valid.filter((kind) => kind !== node.kind);
  return {
    about: 'part',
    ...aboutPart(system, node),
    value: node.kind,
    reason: system.text(`explain.part.${evidence}`),
    corrections: others.map((kind) => onPart(system, node, kind, { kind })),
  };
}

function routingGuess(
  system: Named,
  node: NodeConfig,
  at: number,
  { calls, inferred }: NodeDescription,
): readonly Guess[] {
  const { config, source, nameOf, text } = system;
  const parts = [...source.nodes.values()];
  const links = [...source.links.values()].flatMap((link) => link ?? []);
  const targets = targetsOf({ parts, links, kinds: config.nodes.map(({ kind }) => kind) }, at);
  const named = (to: string): string => nameOf(config.nodes.find(({ name }) => keyOf(name) === keyOf(to))?.id ?? to);
  // A standby gets its own guess, and is routed wherever its primary is.
  const spares = links.flatMap((link) =>
    link.isImplied && keyOf(link.from) === keyOf(node.name) ? keyOf(link.to) : [],
  );
  const choicesIn = (all: Calls) => {
    const among = routable(all, targets).filter(({ to }) => !spares.includes(keyOf(to)));
    return all
      .flat()
      .map((choice) => choice.filter((each) => among.includes(each)))
      .filter(({ length }) => length > 0);
  };
  const stepsIn = (all: Calls) =>
    choicesIn(all).map((choice) => {
      const skips = choice.filter(({ fallbacks }) => fallbacks).length;
      const form = skips === 0 ? 'one' : skips === choice.length || choice.length === 2 ? 'pool' : 'mixed';
      const options = choice.map(({ to, share }) => ({ name: named(to), isStandby: share === 0 }));
      return { form: choice.length > 1 ? form : null, options };
    });
  const steps = stepsIn(calls);
  const choices = choicesIn(calls);
  if (!inferred?.routing || parts[at]!.occasional || choices.flat().length < 2) return [];
  const single = choices[0]!.every(({ fallbacks, share }) => fallbacks || share === 0) ? 'pool' : 'one';
  const value = choices.every(({ length }) => length === 1) ? 'all' : choices.length > 1 ? 'mixed' : single;
  const others = routings.filter(
    (routing) =>
      routing !== value && JSON.stringify(stepsIn(routed(calls, routing, targets))) !== JSON.stringify(steps),
  );
  const plan = node.kind === 'queue' ? 'message' : node.kind === 'cache' ? 'origin' : 'request';
  const afterMiss = node.steps
    .flatMap(({ when, choices: saved }) => (when === 'miss' ? saved.flat() : []))
    .map(({ link }) => nameOf(config.nodes[config.links[link]!.to]!.id));
  const described = steps
    .map(({ form, options }) => {
      const names = options
        .map(({ name, isStandby }) => (isStandby ? text('explain.plan.standby', { name }) : name))
        .join(text.comma);
      const name = form ? text(`explain.plan.${form as KeyIn<Id, 'explain.plan.'>}`, { names }) : names;
      return afterMiss.includes(options[0]!.name) ? text('explain.plan.miss', { name }) : name;
    })
    .reduce((first, next) =>
      text(`explain.plan.${plan !== 'message' && afterMiss.length === 0 ? 'then' : 'and'}`, { first, next }),
    );
  return [
    {
      about: 'routing',
      ...aboutPart(system, node),
      value,
      reason: `${text(`explain.plan.${plan}`, { steps: described })} ${text(`explain.routing.${inferred.routing}`)}`,
      corrections: others.map((routing) => onPart(system, node, routing, { routing })),
    },
  ];
}

function standbyGuess(system: Named, node: NodeConfig, at: number, { inferred }: NodeDescription): readonly Guess[] {
  const { config, nameOf, text } = system;
  const sources = config.links.flatMap(({ from, to, kind }) =>
    to === at && kind === 'replication' ? config.nodes[from]! : [],
  );
  const primary =
    config.nodes.find(({ name }) => name === inferred?.standbyFor) ?? sources.find(({ kind }) => kind === node.kind);
  if (!primary) return [];
  const takesOver = text('explain.standby.for', { name: nameOf(primary.id) });
  const none = text('explain.standby.none');
  const guess = inferred?.standbyFor
    ? {
        value: takesOver,
        reason: text('explain.standby.named'),
        corrections: [onPart(system, node, none, { 'standby-for': 'none' })],
      }
    : {
        value: none,
        reason: text('explain.standby.copy'),
        corrections: [onPart(system, node, takesOver, { 'standby-for': primary.name })],
      };
  return [{ about: 'standby', ...aboutPart(system, node), ...guess }];
}

export function partGuesses(system: Named, at: number): readonly Guess[] {
  const node = system.config.nodes[at]!;
  const part = system.source.nodes.get(node.id)!;
  if (part.isAdded) return [trafficGuess(system, node, at)];
  const isOpen = (attribute: string): boolean => !(attribute in part.attributes);
  return [
    ...(isOpen('kind') ? [kindGuess(system, node, at, part)] : []),
    ...(isOpen('routing') ? routingGuess(system, node, at, part) : []),
    ...(isOpen('standby-for') ? standbyGuess(system, node, at, part) : []),
  ];
}

function cacheGuess(system: Named, link: LinkConfig, at: number): readonly Guess[] {
  const { inferred, attributes = {} } = system.source.links.get(link.id) ?? {};
  const { steps } = system.config.nodes[link.from]!;
  const when = steps.find(({ choices }) => choices.flat().some((option) => option.link === at))?.when;
  const guess = (value: CacheKey, reason: CacheKey, other: CacheKey, stated: Attributes): readonly Guess[] => {
    const say = (key: CacheKey): string => system.text(`explain.cache.${key}`);
    const corrections = [onLink(system, link, say(other), stated)];
    return [{ about: 'cache', ...aboutLink(system, link), value: say(value), reason: say(reason), corrections }];
  };
  if ('always' in attributes || 'miss-only' in attributes || when === undefined) return [];
  if (when === 'miss') return guess('after-miss', when, 'always', { always: '' });
  if (when === 'lookup') return guess('optional', when, 'required', { always: '' });
  if (inferred?.always === 'only-store')
    return 'kind' in attributes ? [] : guess('required', inferred.always, 'optional', { kind: 'optional' });
  const hasCache = steps.some((step) => step.when === 'lookup');
  return inferred?.always && hasCache ? guess('always', inferred.always, 'after-miss', { 'miss-only': '' }) : [];
}

/** The rules that decide the direction of a link as well as its kind. */
const reversing = ['read', 'data-flow', 'consumer', 'job-source'] as const;

export function linkGuesses(system: Named, at: number): readonly Guess[] {
  const link = system.config.links[at]!;
  const { inferred, attributes = {}, isImplied } = system.source.links.get(link.id) ?? {};
  if (isImplied) return [];
  const guesses: Guess[] = [];
  const [from, to] = [link.from, link.to].map((end) => system.nameOf(system.config.nodes[end]!.id));
  const because = (rule: KeyIn<Id, 'explain.link.'>): string =>
    system.text(`explain.link.${rule}`, { from: from!, to: to! });
  const isDirected = 'direction' in attributes || link.from === link.to;
  if (inferred?.evidence && !('kind' in attributes)) {
    // Clients receive nothing, and a part does not call itself.
    const isFixed = system.config.nodes[link.to]!.kind === 'clients' || link.from === link.to;
    const others = isFixed ? [] : linkKinds.filter((kind) => kind !== inferred.kind && kind !== 'startup');
    const reverse =
      inferred.isReversed || isDirected ? [] : [onLink(system, link, 'reverse', { direction: 'reverse' })];
    guesses.push({
      about: 'link',
      ...aboutLink(system, link),
      value: inferred.kind,
      reason: because(inferred.evidence),
      corrections: [...others.map((kind) => onLink(system, link, kind, { kind })), ...reverse],
    });
  }
  if (inferred?.isReversed && !isDirected)
    guesses.push({
      about: 'direction',
      ...aboutLink(system, link),
      value: 'reverse',
      reason: because(reversing.find((rule) => rule === inferred.evidence) ?? 'reversed'),
      corrections: [onLink(system, link, 'forward', { direction: 'forward' })],
    });
  return [...guesses, ...cacheGuess(system, link, at)];
}
