/** Three etcd servers that go through the same fault several times. Times come from etcd's own log. */
import { request } from 'node:http';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { folder, freePorts, host, start, stop, versionOf } from './processes.mjs';
import { series, sleep } from './trial.mjs';

const [faultAtMs, faultLastsMs, untilMs] = [8000, 6000, 20_000];
const urlOf = (port) => `http://${host}:${port}`;

/** Resolves to whether the write succeeded. */
const put = ({ clientPort: port }) =>
  new Promise((resolve) => {
    const options = { host, port, path: '/v3/kv/put', method: 'POST', signal: globalThis.AbortSignal.timeout(2000) };
    request(options, (response) => resolve(response.resume().statusCode === 200))
      .on('error', () => resolve(false))
      .end('{"key":"eA==","value":"MQ=="}');
  });

class Cluster {
  log = [];
  leader = null;
  #isolated = null;
  #links = new Set();
  #data = folder();

  /** @param hasRelays - Peers connect through relays, which can isolate a server. */
  constructor(ports, { hasPreVote, hasRelays }) {
    this.hasPreVote = hasPreVote;
    this.servers = [0, 1, 2].map((at) => ({
      name: `n${at}`,
      clientPort: ports[at],
      peerPort: ports[3 + at],
      advertisedPort: ports[(hasRelays ? 6 : 3) + at],
    }));
    for (const server of this.servers) {
      if (hasRelays) this.#startRelay(server);
      this.start(server);
    }
  }

  #startRelay(server) {
    const forward = (incoming, head) => {
      const sender = /X-Server-From: (\w+)/i.exec(head)?.[1];
      const ends = [server, this.servers.find(({ id }) => id === sender)];
      if (ends.includes(this.#isolated)) return void incoming.destroy();
      const outgoing = connect(server.peerPort, host).setNoDelay();
      const close = () => {
        incoming.destroy();
        outgoing.destroy();
        this.#links.delete(link);
      };
      const link = { ends, close };
      this.#links.add(link);
      outgoing.write(head);
      incoming.setNoDelay().pipe(outgoing).pipe(incoming);
      for (const socket of [incoming, outgoing]) socket.on('error', close).on('close', close);
    };
    createServer((socket) => socket.on('error', () => {}).once('data', (head) => forward(socket, head))).listen(
      server.advertisedPort,
      host,
    );
  }

  /** Null reconnects the isolated server. */
  isolate(server) {
    this.#isolated = server;
    for (const { ends, close } of this.#links) if (ends.includes(server)) close();
  }

  start(server) {
    const flags = {
      name: server.name,
      'data-dir': join(this.#data, server.name),
      'heartbeat-interval': 100,
      'election-timeout': 1000,
      'pre-vote': this.hasPreVote,
      'unsafe-no-fsync': true,
      logger: 'zap',
      'listen-client-urls': urlOf(server.clientPort),
      'advertise-client-urls': urlOf(server.clientPort),
      'listen-peer-urls': urlOf(server.peerPort),
      'initial-advertise-peer-urls': urlOf(server.advertisedPort),
      'initial-cluster': this.servers.map(({ name, advertisedPort }) => `${name}=${urlOf(advertisedPort)}`),
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    server.process = start('etcd', args, { stdio: ['ignore', 'ignore', 'pipe'] });
    createInterface(server.process.stderr).on('line', (line) => this.#read(server, line));
  }

  #read(server, line) {
    const time = Date.parse(/"ts":"([^"]+)"/.exec(line)?.[1]);
    const [, id, role, term] = /"msg":"(\w+) became (\S+) at term (\d+)/.exec(line) ?? [];
    if (role) {
      server.id = id;
      this.log.push({ time, type: role, term: Number(term) });
      if (role === 'leader') this.leader = server;
      else if (this.leader === server) this.leader = null;
    } else if (line.includes('quorum is not active')) this.log.push({ time, type: 'no-quorum' });
    else if (line.includes('"msg":"serving peer traffic')) this.log.push({ time, type: 'serving' });
  }

  async untilElected() {
    while (!this.leader) await sleep(100);
    await sleep(200);
  }

  /** The random wait spreads the faults over the phase of the heartbeat. */
  async untilSettled() {
    for (;;) {
      const entries = this.log.length;
      const outcomes = await Promise.all(this.servers.map(put));
      await sleep(1200 + Math.random() * 200);
      if (this.leader && outcomes.every(Boolean) && this.log.length === entries) return;
    }
  }
}

/** Each resolves to the servers that are still down. */
const faults = {
  async 'kill-leader'(cluster) {
    const { leader } = cluster;
    cluster.leader = null;
    await stop(leader.process);
    await cluster.untilElected();
    return [leader];
  },
  async 'freeze-follower'(_cluster, [follower]) {
    follower.process.kill('SIGSTOP');
    await sleep(faultLastsMs);
    follower.process.kill('SIGCONT');
    await sleep(untilMs - faultAtMs - faultLastsMs);
    return [];
  },
  async 'isolate-follower'(cluster, [follower]) {
    cluster.isolate(follower);
    await sleep(faultLastsMs);
    cluster.isolate(null);
    await sleep(untilMs - faultAtMs - faultLastsMs);
    return [];
  },
  async 'kill-followers'(cluster, [first, second]) {
    await Promise.all([stop(first.process), stop(second.process), sleep(faultLastsMs)]);
    cluster.start(first);
    await cluster.untilElected();
    return [second];
  },
};

async function run({ fault, trials, hasPreVote = false }) {
  const cluster = new Cluster(await freePorts(), { hasPreVote, hasRelays: fault === 'isolate-follower' });
  const writer = setInterval(() => cluster.leader && put(cluster.leader), 200);
  const runs = [];
  while (runs.length < trials) {
    await cluster.untilSettled();
    const zero = Date.now() - faultAtMs;
    const followers = cluster.servers.filter((server) => server !== cluster.leader);
    const down = await faults[fault](cluster, followers);
    const log = cluster.log.map((entry) => ({ ...entry, time: entry.time - zero }));
    const termAt = (ms) => Math.max(0, ...log.map(({ time, term = 0 }) => (time <= ms ? term : 0)));
    runs.push({
      milestones: log.filter(({ time }) => time >= faultAtMs).map(({ time, type }) => ({ time, type })),
      lateness: [],
      ...series(untilMs, 1000, (time) => ({ term: termAt(time) })),
    });
    for (const server of down) cluster.start(server);
  }
  clearInterval(writer);
  await Promise.all(cluster.servers.map((server) => stop(server.process)));
  return runs;
}

export const etcd = ({ clusters = 1, ...setup }) => ({
  needs: ['etcd'],
  versions: () => ({ etcd: versionOf('etcd', '--version') }),
  runs: clusters,
  run: () => run(setup),
});
