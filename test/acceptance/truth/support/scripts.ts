/** Scripted runs in which every sentence and readout is checked against the raw log. */
import type { ActionArguments, RandomStream } from '../../../../src/models/kernel/model.ts';
import { drawFault, pick } from '../../../../src/models/kernel/testing.ts';
import { playScript } from './verify.ts';
import type { Script } from './oracle.ts';
import { loadOracle } from './oracles.ts';
import { answersOf, viewOf } from './following.ts';

export type Timed = Script['actions'][number];

export const at = (timeMs: number, action: string, target?: string, args?: ActionArguments): Timed => ({
  timeMs,
  action,
  ...(target !== undefined && { target }),
  ...(args && { args }),
});

export const setAt = (timeMs: number, name: string, value: string | number): Timed =>
  at(timeMs, 'set', undefined, { name, value });

/** Plays a script and returns what the diagram shows at its end. */
export async function play<State>(slug: string, script: Script, seed = 1) {
  const { concept, oracle } = await loadOracle(slug);
  const moment = playScript(concept, oracle, script, seed);
  const { strong, rest } = concept.sentence(moment);
  return {
    state: moment.state as State,
    sentence: `${strong} ${rest}`,
    readouts: concept.readouts(moment),
    answers: answersOf(concept, viewOf(concept, moment)),
  };
}

/** Forty random faults and model-specific actions, in bursts so that they race, followed by a full repair. */
export function faultsThenRepair(
  random: RandomStream,
  nodes: readonly string[],
  choices: (timeMs: number, node: string) => readonly Timed[],
): { readonly actions: readonly Timed[]; readonly repairedMs: number } {
  const actions: Timed[] = [];
  let timeMs = 100;
  while (actions.length < 40) {
    actions.push(
      random.chance(0.25)
        ? { timeMs, ...drawFault(random, { nodes, except: ['slow'] }) }
        : pick(random, choices(timeMs, pick(random, nodes))),
    );
    timeMs += pick(random, [0, 3, 10, 26, 52, 450]);
  }
  actions.push(
    at(timeMs, 'heal'),
    at(timeMs, 'recover'),
    setAt(timeMs, 'loss', 0),
    ...nodes.map((node) => at(timeMs, 'thaw', node)),
  );
  return { actions, repairedMs: timeMs };
}
