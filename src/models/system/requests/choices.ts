import type { Option, Step } from '../config.ts';
import type { Context } from '../context.ts';
import { reroute } from './failover.ts';

/** Randomly picks the link for one choice, such as `a 90% | b 10%`. */
export function pick({ state, world }: Context, node: number, options: readonly Option[]): number {
  if (options.length === 1) return options[0]!.link;
  const current = reroute(state, options, world.nowUs);
  let left = world.random(`choice ${state.config.nodes[node]!.id}`).next();
  for (const { link, share } of current) {
    if (left < share) return link;
    left -= share;
  }
  return current.at(-1)!.link;
}

/** Picks a link for each choice. */
export const pickAll = (context: Context, node: number, choices: Step['choices']): readonly number[] =>
  choices.map((options) => pick(context, node, options));
