/**
 * The model of `<ds-overview>`: a system that keeps serving requests while its machines fail and recover.
 *
 * Each node is an alternating renewal process with exponential uptime and downtime, so its availability is mttf / (mttf +
 * mttr) (Trivedi, Probability and Statistics with Reliability, Queuing, and Computer Science Applications, chapter 6).
 * See also `detector.ts` and `requests.ts`. Simplifications are listed in docs/models.md.
 *
 * `invariants.ts` and the callers of `reportViolation` check safety. Tests check liveness: requests are served once their
 * replicas are up, crashed nodes are suspected, and a heartbeat clears a suspicion.
 */
import { withCounters } from '../kernel/counters.ts';
import { dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { hold } from '../kernel/network.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { check } from './invariants.ts';
import type { OverviewConfig } from './config.ts';
import { onBeat, onLateBeat, onTick } from './detector.ts';
import { failOrRepair, accrueUptime } from './failures.ts';
import { onClientTick, onTimeout, receive } from './requests.ts';
import type { Rules } from './rules.ts';
import { overviewRules } from './rules.ts';
import { takeOrder } from './shop.ts';
import { startOverview } from './start.ts';
import type { OverviewState, Context, Message } from './state.ts';
import { copyState } from './state.ts';
import { numberOf } from './topology.ts';
import type { Timers } from './world.ts';

export { overviewConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function overview(rules: Rules = overviewRules): Model<OverviewConfig, OverviewState> {
  return withCounters({
    slug: 'overview',
    actionTable,
    revision: 2,
    create: (config, world) => startOverview(config, world, rules),
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act({ state, world, rules }, action),
    configure(state, config, _changed, world) {
      const before = state.config;
      const context: Context = { state, world, rules };
      accrueUptime(context);
      // The nodes and their topology are fixed at the start.
      state.config = {
        ...config,
        nodes: before.nodes,
        regions: before.regions,
        degree: before.degree,
        replicas: Math.min(config.replicas, before.nodes),
      };
      configure(context, before);
    },
    copy: copyState,
    check,
  });
}

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver),
  beat: onBeat,
  tick: onTick,
  'late-beat': onLateBeat,
  fate: failOrRepair,
  client: onClientTick,
  order: ({ state, world }) => takeOrder(state.shop!, world),
  timeout: onTimeout,
});

function deliver(context: Context, envelope: Envelope<Message>): void {
  if (context.state.frozen[numberOf(envelope.message.to)] === 1) hold(context.state.network, envelope);
  else receive(context, envelope.message);
}
