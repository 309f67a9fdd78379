/**
 * Creates the initial state with all nodes up, and schedules their first failures, heartbeats and the first request.
 */
import type { World } from '../kernel/model.ts';
import type { OverviewConfig } from './config.ts';
import { armTick, scheduleFailureOrRepair, scheduleRequest } from './timers.ts';
import type { Rules } from './rules.ts';
import { overviewRules } from './rules.ts';
import { openShop } from './shop.ts';
import type { OverviewState, Context } from './state.ts';
import { makeState } from './state.ts';

export function startOverview(config: OverviewConfig, world: World, rules: Rules = overviewRules): OverviewState {
  const state = makeState(config, world.random('lives').integer(0, 4294967295));
  const context: Context = { state, world, rules };
  for (let node = 0; node < config.nodes; node += 1) {
    scheduleFailureOrRepair(context, node);
    armTick(context, node, world.random('heartbeat start').integer(0, config.heartbeatUs - 1));
  }
  scheduleRequest(context);
  if (config.shop) state.shop = openShop(context.world);
  return state;
}
