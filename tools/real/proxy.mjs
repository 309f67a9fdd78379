/** HAProxy or nginx in front of three servers. Faults affect the first server. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { sendLoad } from './clients.mjs';
import { folder, freePorts, host, start, startScript, stop, untilListening, versionOf } from './processes.mjs';
import { sleep, Trial } from './trial.mjs';

const [untilMs, runs, checkIntervalMs] = [40_000, 3, 2000];

async function run(seed, faults, { program, args, config }) {
  const [port, ...backends] = await freePorts();
  const startServer = (at, options) =>
    startScript('service.mjs', { workers: 4, timeMs: 400, queue: 16, seed: seed * 10 + at, ...options });
  const servers = await Promise.all(backends.slice(0, 3).map((port, at) => startServer(at, { port })));
  // Loaded in advance, so that a restart takes no time.
  const spare = await startServer(5, { port: backends[0], isSpare: true });
  const cwd = folder();
  writeFileSync(join(cwd, 'config'), config(port, backends.slice(0, 3)));
  const proxy = start(program, args, { cwd, stdio: ['ignore', 'ignore', 'pipe'] });
  const trial = new Trial();
  createInterface(proxy.stderr).on('line', (line) => {
    if (/is DOWN|temporarily disabled/.test(line)) trial.log('down');
    else if (/is UP/.test(line)) trial.log('up');
    else if (/ALERT|emerg/.test(line)) console.error(line);
  });
  await untilListening(port);
  // Spreads the runs evenly over the phase of the health check.
  await sleep(checkIntervalMs * (1 + (seed - 0.5) / runs));
  void trial.start(faults, {
    kill: () => stop(servers[0]),
    restart: () => spare.send('listen'),
    freeze: () => servers[0].kill('SIGSTOP'),
    thaw: () => servers[0].kill('SIGCONT'),
    slow: (slowdown) => servers[0].send({ slowdown }),
  });
  const read = await sendLoad(trial, { port, seed, rate: 12, untilMs });
  await Promise.all([proxy, spare, ...servers].map(stop));
  return trial.result(untilMs, 1000, read);
}

/** @param defaults - Lines for the `defaults` section. */
export function haproxy({ faults, balance = 'roundrobin', defaults = ['timeout check 1s', 'retries 0'], check = '' }) {
  const config = (port, backends) => `global
    nbthread 1
    maxconn 1000
  defaults
    mode http
    timeout connect 1s
    timeout client 30s
    timeout server 5s
    ${defaults.join('\n')}
  frontend front
    bind ${host}:${port}
    default_backend pool
  backend pool
    balance ${balance}
    option httpchk GET /health
    default-server check inter ${checkIntervalMs} fall 3 rise 2 ${check}
    ${backends.map((each, at) => `server b${at + 1} ${host}:${each}\n`).join('')}`;
  return {
    needs: ['haproxy'],
    versions: () => ({ HAProxy: versionOf('haproxy', '-v') }),
    runs,
    run: (seed) => run(seed, faults, { program: 'haproxy', args: ['-db', '-f', 'config'], config }),
  };
}

/** With its defaults: `max_fails=1`, `fail_timeout=10s`, and the next server after an error or a timeout. */
export function nginx({ faults }) {
  const config = (port, backends) => `daemon off; master_process off; pid pid; error_log stderr warn; events {}
  http {
    access_log off;
    ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
    upstream pool { ${backends.map((each) => `server ${host}:${each};`).join(' ')} }
    server {
      listen ${host}:${port};
      location / { proxy_pass http://pool; proxy_read_timeout 5s; }
    }
  }`;
  return {
    needs: ['nginx'],
    versions: () => ({ nginx: versionOf('nginx', '-v') }),
    runs,
    run: (seed) => run(seed, faults, { program: 'nginx', args: ['-p', '.', '-e', 'stderr', '-c', 'config'], config }),
  };
}
