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
import { sharedUpTo, visibleData, visibleUpTo } from './state.ts';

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

/** The `read` action. Without a key, it expects to see the client's last confirmed write. */
export function takeRead(context: Context, server: Server, key?: string): ActionResult {
  const { state, world } = context;
  if (!server.up || server.frozen) return refused(server.up ? 'refusal.frozen' : 'refusal.down', { id: server.id });
  if (key === undefined) read(context, server, state.client.lastConfirmed);
  const value = key === undefined ? null : readKey(context, server, key);
  state.lastRead = { node: server.id, atUs: world.nowUs, value };
  return { ok: true };
}

/** Returns the server's value. It is stale if a later write of another value has been confirmed. */
function readKey({ state, world }: Context, server: Server, key: string): string | null {
  const { value = null, write = -1 } = visibleData(server)?.get(key) ?? {};
  const saved = state.client.saved?.get(key);
  const fields = { node: server.id, key, value };
  state.stats.reads += 1;
  if (saved && write < saved.write && value !== saved.value) {
    state.stats.staleReads += 1;
    world.emit('replication.stale-read', { ...fields, saved: saved.value });
  } else world.emit('replication.read', fields);
  return value;
}

/** Reads, expecting to see at least position `expected`. */
function read({ state, world }: Context, server: Server, expected: number): void {
  const seen = sharedUpTo(state, server, visibleUpTo(server));
  state.stats.reads += 1;
  state.client.reads = [...state.client.reads, { node: server.id, atUs: world.nowUs, expected, seen }].slice(
    -SHOWN_READS,
  );
  if (seen < expected) state.stats.staleReads += 1;
  world.emit(seen < expected ? 'replication.stale-read' : 'replication.read', { node: server.id, lsn: expected, seen });
}
