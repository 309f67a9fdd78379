/**
 * Replication in which every server takes writes.
 *
 * Rules of `multi-leader`: each leader confirms by itself and sends its writes to the others, as PostgreSQL's and MySQL's
 * circular or group-less set-ups and CouchDB do; concurrent writes conflict. Rules of `leaderless`: Dynamo (DeCandia and
 * others, 2007): quorums (§4.5), version vectors (§4.4), hinted handoff (§4.6), and read repair (§5). Concurrent versions stay
 * beside each other, or the later timestamp wins, as in Riak. Simplified: every server has every key; hints are kept by who
 * took the write, as in Cassandra; clients stand beside the servers and take turns asking them; storing takes no time.
 *
 * Safety, checked after every event: a confirmed write is on a write quorum; overlapping quorums read the latest write.
 * Liveness, checked by tests: once all is repaired every server holds the same.
 */
import type { Model, Scheduled, World } from '../../kernel/model.ts';
import { InvariantViolation } from '../../kernel/model.ts';
import { arrive, hold, lose, loseOnArrival } from '../../kernel/network.ts';
import { actOnPeers, configurePeers } from './actions.ts';
import { reconcile } from './anti-entropy.ts';
import { onReadBack, onTick, scheduleTick } from './client.ts';
import type { PeerConfig } from './config.ts';
import { onPatience, onRetry, receive } from './coordinator.ts';
import { countLosses } from './losses.ts';
import type { PeerContext, PeerState } from './state.ts';
import { copyPeers, makePeers, runs } from './state.ts';
import type { PeerRules } from './versions.ts';
import { peerRules } from './versions.ts';

export function startPeers(config: PeerConfig, world: World): PeerState {
  const state = makePeers(config);
  scheduleTick({ state, world });
  return state;
}

export function peerReplication(rules: PeerRules = peerRules): Model<PeerConfig, PeerState> {
  return {
    slug: 'replication',
    create: startPeers,
    handle(state, event, world) {
      handle({ state, world, rules }, event);
      countLosses(state);
    },
    act(state, action, world) {
      const result = actOnPeers({ state, world, rules }, action);
      countLosses(state);
      return result;
    },
    configure: (state, config, _changed, world) => configurePeers({ state, world, rules }, config),
    copy: copyPeers,
    check({ broken }) {
      if (broken !== null) throw new InvariantViolation(broken.rule, broken.detail);
    },
  };
}

function handle(context: PeerContext, { kind, data }: Scheduled): void {
  const { state, world } = context;
  switch (kind) {
    case 'network.deliver':
      deliver(context, data as string);
      break;
    case 'network.lose':
      lose(state.network, data as string, world);
      break;
    case 'peer.client':
      onTick(context);
      break;
    case 'peer.read':
      onReadBack(context, data as string);
      break;
    case 'peer.retry': {
      const peer = state.peers.get(data as string);
      if (peer !== undefined) onRetry(context, peer);
      break;
    }
    case 'peer.patience': {
      const { node, request } = data as { readonly node: string; readonly request: number };
      const peer = state.peers.get(node);
      if (peer !== undefined) onPatience(context, peer, request);
      break;
    }
  }
}

function deliver(context: PeerContext, id: string): void {
  const { network, peers } = context.state;
  const envelope = arrive(network, id, context.world);
  const peer = peers.get(envelope?.message.to ?? '');
  if (envelope === null || peer === undefined) return;
  if (!peer.up) loseOnArrival(network, envelope, context.world);
  else if (!runs(peer)) hold(network, envelope);
  else {
    receive(context, peer, envelope.message);
    reconcile(context, envelope.message.key);
  }
}
