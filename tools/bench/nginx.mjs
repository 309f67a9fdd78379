/**
 * Sends the same arrivals through a real nginx with `limit_req` in front of a worker pool, and through the model. It
 * uses loopback only and stops after a minute.
 *
 * `node --import ./tools/ts-node-hook.mjs tools/bench/nginx.mjs`
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Stream } from '../../src/models/kernel/random.ts';
import { configOf, run } from '../../test/models/system.ts';

const [workers, workMs, limit, burst, seconds] = [4, 40, 90, 10, 20];
const host = '127.0.0.1';

function workerPool() {
  const waiting = [];
  let busy = 0;
  return createServer(async (_request, response) => {
    waiting.push(response);
    if (busy === workers) return;
    busy += 1;
    while (waiting.length > 0) (await sleep(workMs, waiting.shift())).end();
    busy -= 1;
  });
}

/** The latency of a successful request in ms, or null if it was rejected. */
async function request(socketPath) {
  const sent = performance.now();
  const [response] = await once(get({ socketPath, signal: globalThis.AbortSignal.timeout(5000) }), 'response');
  response.resume();
  if (![200, 429].includes(response.statusCode)) throw new Error(`nginx answered ${response.statusCode}`);
  return response.statusCode === 200 ? performance.now() - sent : null;
}

function simulate(arrivals) {
  const api = { replicas: '1', workers: `${workers}`, time: `${workMs}ms`, spread: 'fixed' };
  // nginx counts the burst in addition to the request that conforms.
  const link = { latency: '0', limit: `${limit}`, burst: `${burst + 1}` };
  const simulation = run(configOf({ users: { rate: '0', calls: 'api' }, api }, { 'users > api': link }));
  const latencies = new Map();
  for (const ms of [...arrivals, (seconds + 5) * 1000]) {
    while (simulation.nextDueUs <= ms * 1000 && simulation.step())
      for (const { id, phase, endsUs, arrivedUs } of simulation.state.jobs.values())
        if (phase === 'working') latencies.set(id, (endsUs - arrivedUs) / 1000);
    simulation.runTo(Math.floor(ms * 1000));
    simulation.act({ action: 'request' });
  }
  return [...latencies.values()];
}

function summary(latencies) {
  const sorted = latencies.filter((ms) => ms !== null).sort((a, b) => a - b);
  return [
    (sorted.length / seconds).toFixed(1),
    ...[0.5, 0.99].map((q) => sorted[Math.floor(q * sorted.length)].toFixed(0)),
  ];
}

const pool = workerPool().listen(0, host);
await once(pool, 'listening');
const folder = mkdtempSync(join(tmpdir(), 'ds-nginx-'));
const socket = join(folder, 'nginx.sock');
writeFileSync(
  join(folder, 'nginx.conf'),
  `daemon off; master_process off; pid nginx.pid; error_log stderr crit; events {}
  http {
    access_log off;
    ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
    limit_req_zone all zone=api:1m rate=${limit}r/s;
    limit_req_status 429;
    server {
      listen unix:${socket};
      location / { limit_req zone=api burst=${burst} nodelay; proxy_pass http://${host}:${pool.address().port}; }
    }
  }`,
);
const nginx = spawn('nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], {
  stdio: 'inherit',
  timeout: 120_000,
});
try {
  await once(nginx, 'spawn');
  console.log('| Load | Goodput per second, nginx / model | p50 in ms | p99 in ms |\n| --- | --- | --- | --- |');
  for (const load of [0.5, 0.9, 1.5]) {
    await sleep(1000);
    const random = Stream.named(1, 'arrivals');
    const count = Math.round((load * workers * seconds * 1000) / workMs);
    const arrivals = Array.from({ length: count }, () => random.next() * seconds * 1000).sort((a, b) => a - b);
    const real = summary(await Promise.all(arrivals.map((ms) => sleep(ms + 200).then(() => request(socket)))));
    const model = summary(simulate(arrivals));
    console.log(`| ${load * 100}% | ${real.map((value, at) => `${value} / ${model[at]}`).join(' | ')} |`);
  }
} finally {
  nginx.kill();
  pool.close();
  rmSync(folder, { recursive: true, force: true });
}
