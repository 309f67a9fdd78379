/** The processes, folders and loopback ports of an experiment. Processes and folders are removed on exit. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { cache } from '../hosts/workspace.mjs';

export const host = '127.0.0.1';

/** Loads a client library that `record.mjs` has installed outside the project. */
export const library = createRequire(join(cache, 'recorders/package.json'));

/** Each running process, and the signal that ends it with its own children. */
const children = new Map();
const folders = [];

export function start(program, args, { signal = 'SIGKILL', ...options } = {}) {
  const child = spawn(program, args, { stdio: 'ignore', detached: true, ...options });
  children.set(child, signal);
  child.once('exit', () => children.delete(child));
  return child;
}

export async function stop(child) {
  if (!children.has(child)) return;
  child.kill('SIGCONT');
  child.kill(children.get(child));
  await once(child, 'exit');
}

/** Starts a script of this folder, and resolves when it has sent its first message. */
export async function startScript(name, options) {
  const script = fileURLToPath(new URL(name, import.meta.url));
  const child = start(process.execPath, [script, JSON.stringify(options)], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  await once(child, 'message');
  return child;
}

process.on('exit', () => {
  for (const child of children.keys()) void stop(child);
  for (const path of folders) rmSync(path, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

export function folder() {
  const path = mkdtempSync(join(tmpdir(), 'ds-real-'));
  folders.push(path);
  // PostgreSQL refuses to run as root, so another user may need it.
  if (process.getuid() === 0) chmodSync(path, 0o777);
  return path;
}

export function versionOf(program, flag) {
  const { stdout, stderr } = spawnSync(program, [flag], { encoding: 'utf8' });
  return /\d+\.\d+(\.\d+)?/.exec(stdout + stderr)[0];
}

function bind(port) {
  const server = createServer().listen(port, host);
  return once(server, 'listening').then(
    () => server,
    () => null,
  );
}

/**
 * Eleven free ports. They are below the ephemeral range, so that no outgoing connection takes the port of a killed
 * server. The port before them stays bound, as a lock.
 */
export async function freePorts() {
  for (let base = 23_000; base < 29_000; base += 12) {
    const lock = await bind(base);
    if (!lock) continue;
    lock.unref();
    const ports = Array.from({ length: 11 }, (_, at) => base + 1 + at);
    const servers = await Promise.all(ports.map(bind));
    await Promise.all(servers.map((server) => server && once(server.close(), 'close')));
    if (servers.every(Boolean)) return ports;
  }
  throw new Error('There are no free ports between 23000 and 29000.');
}

export async function untilListening(port) {
  const isListening = () => {
    const socket = connect(port, host);
    return once(socket, 'connect').then(
      () => socket.destroy(),
      () => false,
    );
  };
  while (!(await isListening())) await sleep(100);
}
