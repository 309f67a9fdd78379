/**
 * Combines all `ds-replication` modes into one model: a single primary with a log, or peers that all accept writes.
 * Switching to an incompatible mode restarts the system at the current time.
 */
import type { Model, World } from '../kernel/model.ts';
import { actionTable } from './action-table.ts';
import type { ReplicationConfig, ReplicationSettings } from './config.ts';
import { replicationConfig } from './config.ts';
import { replication } from './model.ts';
import type { PeerConfig } from './peers/config.ts';
import { isPeerMode, peerConfig } from './peers/config.ts';
import { peerReplication } from './peers/model.ts';
import type { PeerState } from './peers/state.ts';
import { isPeers } from './peers/state.ts';
import type { ReplicationState } from './state.ts';

export type StrategyConfig = ReplicationConfig | PeerConfig;
export type StrategyState = ReplicationState | PeerState;

export const strategyConfig = (settings: ReplicationSettings): StrategyConfig =>
  isPeerMode(settings['mode']) ? peerConfig(settings) : replicationConfig(settings);

const forPeers = (config: StrategyConfig): config is PeerConfig => isPeerMode(config.mode);

export function strategies(): Model<StrategyConfig, StrategyState> {
  const log = replication();
  const peers = peerReplication();
  const create = (config: StrategyConfig, world: World): StrategyState =>
    forPeers(config) ? peers.create(config, world) : log.create(config, world);
  return {
    slug: 'replication',
    actionTable,
    revision: 5,
    create,
    handle: (state, event, world) =>
      isPeers(state) ? peers.handle(state, event, world) : log.handle(state, event, world),
    act: (state, action, world) => (isPeers(state) ? peers.act(state, action, world) : log.act(state, action, world)),
    configure(state, config, changed, world) {
      if (isPeers(state) && forPeers(config) && state.config.mode === config.mode)
        peers.configure(state, config, changed, world);
      else if (!isPeers(state) && !forPeers(config)) log.configure(state, config, changed, world);
      else replace(state, create(config, world));
    },
    copy: (state) => (isPeers(state) ? peers.copy(state) : log.copy(state)),
    hashed: (state) => (isPeers(state) ? peers.hashed!(state) : log.hashed!(state)),
    check: (state, scope) => (isPeers(state) ? peers.check(state, scope) : log.check(state, scope)),
  };
}

/** Replaces the state in place. Message and request ids continue, because events with older ids are still queued. */
function replace(state: StrategyState, fresh: StrategyState): void {
  fresh.network.nextId = state.network.nextId;
  if (isPeers(state) && isPeers(fresh)) fresh.nextRequest = state.nextRequest;
  for (const key of Object.keys(state)) Reflect.deleteProperty(state, key);
  Object.assign(state, fresh);
}
