/**
 * The client `c1` writes to the current primary at a steady rate, and reads its writes back a little later. As a
 * simplification, its requests have no latency, and it always knows the current primary.
 */
import type { ActionResult } from '../kernel/model.ts';
import { takeWrite } from './primary.ts';
import { refused } from './reasons.ts';
import { scheduleWrite } from './start.ts';
import type { Server } from './state.ts';
import type { Context } from './context.ts';
import { sharedUpTo } from './state.ts';

const SHOWN_READS = 8;

export function onClientTick(context: Context): void {
  const { state, world } = context;
  if (state.client.tickUs !== world.nowUs) return;
  if (!takeWrite(context, state.servers.get(state.primary)!, true).ok) state.stats.writesRefused += 1;
  scheduleWrite(context);
}

/** The running servers that `read-from` allows reads on. */
function readable({ state }: Context): readonly Server[] {
  const { readFrom } = state.config;
  const running = [...state.servers.values()].filter(({ up, frozen }) => up && !frozen);
  return running.filter(({ id, role }) =>
    role === 'primary' ? id === state.primary && readFrom !== 'replica' : readFrom !== 'primary',
  );
}

export function onRead(context: Context, lsn: number): void {
  const servers = readable(context);
  const at = context.world.random('read from').next();
  const server = servers[Math.floor(at * servers.length)];
  if (server !== undefined) read(context, server, Math.min(lsn, context.state.client.lastConfirmed));
}

/** The position that a read sees. A write is visible on a primary once confirmed, and on a standby once applied. */
function seenOn({ state }: Context, server: Server): number {
  if (server.role === 'standby') return sharedUpTo(state, server, server.applied);
  const first = server.waiting[0];
  return sharedUpTo(state, server, Math.min(server.flushed, first === undefined ? Infinity : first.lsn - 1));
}

/** Reads, expecting to see at least position `expected`. */
export function read(context: Context, server: Server, expected: number): ActionResult {
  const { state, world } = context;
  if (!server.up || server.frozen)
    return server.up ? refused('refusal.frozen', { id: server.id }) : refused('refusal.down', { id: server.id });
  const seen = seenOn(context, server);
  state.stats.reads += 1;
  state.client.reads = [...state.client.reads, { node: server.id, atUs: world.nowUs, expected, seen }].slice(
    -SHOWN_READS,
  );
  if (seen < expected) state.stats.staleReads += 1;
  world.emit(seen < expected ? 'replication.stale-read' : 'replication.read', { node: server.id, lsn: expected, seen });
  return { ok: true };
}
