/** What each part's requests need, in the simulation and in the other readings of its description. */
import type { LinkConfig, Option, Step } from '../config.ts';
import type { ArrowDoubt } from '../configuration/description.ts';
import type { Configured } from '../configuration/index.ts';

/** How many of a part's requests need something, or fail. */
export type Extent = 0 | 1 | 2;
export const none = 0;
export const some = 1;
export const all = 2;

export type Described = Pick<Configured, 'config' | 'source'>;

/** One callee, or several that replace each other. */
export interface Dependency {
  readonly options: readonly Option[];
  /** How many of the caller's requests need it in the simulation. */
  readonly use: Extent;
  /** If the simulation sends each request to one of several dependencies, they have the same `choice`. */
  readonly choice?: readonly Option[];
  /** Undefined if there is no other reading. */
  readonly doubt: ArrowDoubt | undefined;
}

/** Any correction of the link or of its caller's routing counts as an answer. */
function doubtAbout({ config, source }: Described, { id, from, closesCycle }: LinkConfig): ArrowDoubt | undefined {
  const caller = source.nodes.get(config.nodes[from]!.id)!;
  const { attributes = {}, inferred } = source.links.get(id) ?? {};
  const isAnswered =
    caller.inferred?.routing === undefined ||
    caller.occasional !== undefined ||
    'routing' in caller.attributes ||
    ['kind', 'always', 'miss-only', 'outbox'].some((name) => name in attributes);
  return isAnswered || closesCycle ? undefined : inferred?.doubt;
}

function poolsIn(choice: readonly Option[]): readonly (readonly Option[])[] {
  let pools = choice.map((option) => [option]);
  for (const { link, fallbacks = [] } of choice) {
    const joined = pools.filter((pool) => pool.some((each) => each.link === link || fallbacks.includes(each.link)));
    pools = [...pools.filter((pool) => !joined.includes(pool)), joined.flat()];
  }
  return pools.filter((pool) => pool.some(({ share }) => share > 0));
}

export function dependenciesOf(system: Described, at: number): readonly Dependency[] {
  const { nodes, links } = system.config;
  const { kind, steps, sends = [] } = nodes[at]!;
  // A producer waits for a queue, but not for its consumers.
  if (kind === 'queue') return [];
  const ofChoice = (choice: readonly Option[], step?: Step): readonly Dependency[] =>
    poolsIn(choice).map((options, _, pools) => {
      const link = links[options.find(({ share }) => share > 0)!.link]!;
      const doubt = doubtAbout(system, link);
      const isForAll = step?.when === 'always' && step.share === undefined;
      const isNeeded = step && step.when !== 'lookup' && options.some((each) => isRequired(links[each.link]!));
      const use = !isNeeded ? none : isForAll && pools.length === 1 ? all : some;
      return { options, use, doubt, ...(isForAll && { choice }) };
    });
  return [
    ...steps.flatMap((step) => step.choices.flatMap((choice) => ofChoice(choice, step))),
    ...sends.flatMap((choice) => ofChoice(choice)),
  ];
}

export const isRequired = ({ kind, outbox }: LinkConfig): boolean => kind !== 'optional' && !outbox;
