/** Stops a server. Flushed records survive, everything in memory is lost, and messages in flight still arrive. */
import { forget } from '../kernel/network.ts';
import { disconnect } from './connect.ts';
import { endOf, truncate } from './log.ts';
import type { Server } from './state.ts';
import type { Context } from './context.ts';
import { positionsOf } from './state.ts';
import { recordCrash } from './invariants.ts';

export function stop(server: Server, context: Context): void {
  const { state, world, rules } = context;
  truncate(server.log, rules.endAfterCrash(positionsOf(server)));
  if (server.role === 'primary') forgetWaiting(server, context);
  Object.assign(server, {
    up: false,
    frozen: false,
    flush: null,
    apply: null,
    degraded: false,
    degradeUs: -1,
    tickUs: -1,
    lagging: 0,
    heardUs: 0,
    helloTries: 1,
  });
  server.links.clear();
  disconnect(server);
  forget(state.network, server.id, world);
  recordCrash(state, server, world.nowUs);
}

/** These writes will never be confirmed. Flushed ones stay in the log, so the ledger marks them as skipped. */
function forgetWaiting(server: Server, { state }: Context): void {
  state.stats.writesUnknown += server.waiting.length;
  const flushed = server.waiting.map(({ lsn }) => lsn).filter((lsn) => lsn <= endOf(server.log));
  if (server.id === state.primary) state.ledger.skipped = [...state.ledger.skipped, ...flushed];
  server.waiting = [];
}
