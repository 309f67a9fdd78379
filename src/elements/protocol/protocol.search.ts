/** What the search for violations may do to a protocol. Lazy-loaded. */
import type { ActionArguments, Plain } from '../../models/kernel/model.ts';
import { wordsOf } from '../../models/kernel/settings.ts';
import type { SettingSpec } from '../../models/kernel/settings.ts';
import { Simulation } from '../../models/kernel/simulation.ts';
import { kebabCase } from '../../models/protocol/definition.ts';
import type { Protocol } from '../../models/protocol/definition.ts';
import { isSettling } from '../../models/protocol/liveness.ts';
import { protocolModel } from '../../models/protocol/model.ts';
import { violationsAt } from '../../models/protocol/observe.ts';
import { availableActions } from '../../models/protocol/own-actions.ts';
import type { OwnAction } from '../../models/protocol/roles.ts';
import { presentIn, roleOf } from '../../models/protocol/state.ts';
import type { ProtocolConfig, ProtocolState } from '../../models/protocol/state.ts';
import { toleranceOf } from '../../models/protocol/tolerance.ts';
import type { SearchSpace, Tolerance, Variation } from '../../story/search/space.ts';
import { isUndecided } from '../../models/protocol/run-view.ts';

/**
 * Picks a value that the declaration allows. Returns undefined to keep the default, or if no sensible value is known.
 */
function otherValue(name: string, spec: SettingSpec, { pick, fresh }: Variation): Plain | undefined {
  if (spec.kind === 'enum') return pick(wordsOf(spec));
  if (spec.kind === 'boolean') return pick([undefined, true]);
  if (spec.kind === 'string') return name === 'value' && spec.fallback !== '' ? `v${fresh}` : undefined;
  if (typeof spec.fallback !== 'number') return undefined;
  const { min, max } = spec as { readonly min?: number; readonly max?: number };
  if (min === undefined || max === undefined)
    return name === 'value' ? Math.min(max ?? Infinity, spec.fallback + fresh) : undefined;
  const value = min + (max - min) * pick([0, 0.2, 0.4, 0.6, 0.8, 1]);
  return spec.kind === 'integer' ? Math.round(value) : value;
}

/** An undeclared `value` is text, which would corrupt an action that does arithmetic with it. */
function takesText({ run }: OwnAction): boolean {
  const source = Function.prototype.toString.call(run);
  return (
    /\bvalue\b/.test(source) &&
    !/\bvalue\s*(?:=|\?\?|\|\|)\s*-?\d|[-+*]=?\s*(?:\w+\.)?value\b|\bvalue\s*[-+*]/.test(source)
  );
}

/** Writes and proposals need different values, or a violation would not show. */
function argumentsOf(action: OwnAction, vary: Variation): ActionArguments | undefined {
  if (!action.args) return takesText(action) ? { value: String(vary.fresh) } : undefined;
  const values = Object.entries(action.args)
    .map(([name, spec]) => [name, otherValue(name, spec, vary)] as const)
    .filter(([, value]) => value !== undefined);
  return values.length > 0 ? Object.fromEntries(values) : undefined;
}

/** Runs the protocol briefly, with each action, and watches whether a handler reads `now` or `clock`. */
function tellsTime(protocol: Protocol, config: ProtocolConfig): boolean {
  let isRead = false;
  const model = protocolModel({ ...protocol, onTimeRead: () => (isRead = true) }, 'invariants');
  const run = new Simulation({ model, config, seed: 1 });
  for (let round = 0; round < 12 && !isRead; round++) {
    for (const { action, nodes } of availableActions(protocol, run.state))
      run.act({ action, target: nodes[round % nodes.length]! });
    for (let event = 0; event < 50; event++) run.step();
  }
  return isRead;
}

/**
 * A protocol that tolerates any pause and any delay usually makes no assumption about time, so its timers may fire
 * early. The exception is one that reads a clock, or whose author says that it compares timers, as a lease does.
 */
function withEarlyTimers(protocol: Protocol, config: ProtocolConfig): Tolerance {
  const tolerance = toleranceOf(protocol, config);
  const { faults, down, links, earlyTimers } = tolerance;
  if (protocol.commands.has('timeout')) return { ...tolerance, faults: faults.filter((fault) => fault !== 'timeout') };
  const isAsynchronous = faults.includes('freeze') && faults.includes('delay') && down > 0 && links === Infinity;
  const hasTimers = [...protocol.roles.values()].some(({ behavior }) => behavior.onTimer);
  return earlyTimers && isAsynchronous && hasTimers && !tellsTime(protocol, config)
    ? { ...tolerance, faults: [...faults, 'timeout'] }
    : tolerance;
}

export const searchSpaceOf = (protocol: Protocol): SearchSpace<ProtocolConfig, ProtocolState> => ({
  model: protocolModel(protocol, 'invariants'),
  tolerance: (config) => withEarlyTimers(protocol, config),
  clients: (state) =>
    presentIn(state).flatMap((member) => (roleOf(protocol, member).shape === 'client' ? member.id : [])),
  fallible(state) {
    const { roles } = toleranceOf(protocol, state.config);
    return presentIn(state).flatMap((member) => (roles.includes(roleOf(protocol, member).name) ? member.id : []));
  },
  verbs: protocol.commands,
  operations: (state, vary) =>
    availableActions(protocol, state).map(({ action, nodes }) => {
      const targets = vary ? [vary.pick(nodes)] : nodes;
      return targets.map((target) => {
        const args = vary && argumentsOf(roleOf(protocol, state.members.get(target)!).actions.get(action)!, vary);
        return { action, target, ...(args && { args }) };
      });
    }),
  nodeStates: ({ members }) => members.values(),
  violated(state, endUs) {
    const violations = endUs === undefined ? state.violations : violationsAt(protocol, state, endUs);
    return violations.size === 0 ? [] : [...violations.keys()].map(kebabCase);
  },
  undecided: (state) => protocol.guarantees.filter((name) => isUndecided(state, name)).map(kebabCase),
  liveness: {
    guarantees: protocol.eventually.map(kebabCase),
    status: (state) => (!state.settling ? 'faulty' : isSettling(state) ? 'settling' : 'judged'),
  },
  goals: { names: protocol.goals.map(kebabCase), reached: ({ reached = [] }) => reached.map(kebabCase) },
  failure: ({ failure }) => failure?.text,
});
