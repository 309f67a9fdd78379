/** Converts a part's calls to the steps that its requests take. */
import type { Kind, Option, Step } from '../config.ts';
import type { Calls, Choice } from './description.ts';

/** The information about callees that is needed to build steps. */
export interface Callees {
  /** The link to the named part, or undefined if it carries no requests. */
  readonly linkTo: (name: string) => number | undefined;
  readonly kindOf: (link: number) => Kind;
  /** Whether it has callees, which makes a cache read-through. */
  readonly isThrough: (link: number) => boolean;
  readonly isAlways: (link: number) => boolean;
}

export function optionsOf(choice: Choice, { linkTo }: Pick<Callees, 'linkTo'>): readonly Option[] {
  const known = choice.flatMap(({ to, share, fallbacks: names = [] }) => {
    const link = linkTo(to);
    const fallbacks = names.flatMap((name) => linkTo(name) ?? []);
    return link === undefined ? [] : [{ link, share, ...(fallbacks.length > 0 && { fallbacks }) }];
  });
  const sum = known.reduce((total, { share }) => total + share, 0);
  return known.map((option) => ({ ...option, share: sum > 0 ? option.share / sum : 1 / known.length }));
}

/**
 * A service looks up its cache-aside caches first, in sequence, and calls its databases only if all of them miss,
 * regardless of the written order.
 */
export function stepsOf(calls: Calls, callees: Callees, kind: Kind): readonly Step[] {
  const { kindOf, isThrough, isAlways } = callees;
  const written = calls.map((together) =>
    together.map((choice) => optionsOf(choice, callees)).filter(({ length }) => length),
  );
  const is = (options: readonly Option[], wanted: Kind): boolean =>
    options.every(({ link }) => kindOf(link) === wanted && !isAlways(link));
  const isLookup = (options: readonly Option[]): boolean =>
    kind === 'service' && is(options, 'cache') && !options.some(({ link }) => isThrough(link));
  if (!written.some((choices) => choices.some(isLookup)))
    return written.filter(({ length }) => length).map((choices) => ({ when: 'always', choices }));
  const last = written.reduce((latest, choices, at) => (choices.some(isLookup) ? at : latest), 0);
  const steps: Step[] = [];
  const behind: (readonly Option[])[][] = [];
  written.forEach((choices, at) => {
    const lookups = choices.filter(isLookup);
    const misses = choices.filter((options) => is(options, 'database'));
    const others = choices.filter((options) => !lookups.includes(options) && !misses.includes(options));
    if (others.length > 0) steps.push({ when: 'always', choices: others });
    steps.push(...lookups.map((options): Step => ({ when: 'lookup', choices: [options] })));
    if (misses.length > 0) behind.push(misses);
    if (at >= last) steps.push(...behind.splice(0).map((choices): Step => ({ when: 'miss', choices })));
  });
  return steps;
}

/** `sometimes` gives no share, so this one is an example. A query after a cache miss is occasional already. */
export const withShares = (steps: readonly Step[], occasional: readonly number[]): readonly Step[] =>
  steps.map((step) =>
    step.when === 'always' && step.choices.flat().some(({ link }) => occasional.includes(link))
      ? { ...step, share: 1 / Math.max(2, occasional.length) }
      : step,
  );
