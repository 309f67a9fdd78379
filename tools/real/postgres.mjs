/** A PostgreSQL primary and one streaming standby, joined by a relay that delays every byte as a long cable does. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { folder, freePorts, host, library, start, stop, versionOf } from './processes.mjs';
import { quantile, sleep, Trial } from './trial.mjs';

/** PostgreSQL refuses to run as root. */
function asOwner(program, args, options) {
  const id = (flag) => Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }));
  return start(program, args, {
    cwd: '/',
    ...(process.getuid() === 0 && { uid: id('-u'), gid: id('-g') }),
    ...options,
  });
}

async function createData(isSync, relayPort) {
  const parent = folder();
  const [primary, standby] = [join(parent, 'primary'), join(parent, 'standby')];
  await once(
    asOwner('initdb', ['-D', primary, '-U', 'postgres', '-A', 'trust', '--no-sync', '--wal-segsize=1']),
    'exit',
  );
  appendFileSync(
    join(primary, 'postgresql.conf'),
    `listen_addresses = '${host}'
    unix_socket_directories = ''
    shared_buffers = 16MB
    fsync = off
    autovacuum = off
    jit = off
    synchronous_standby_names = '${isSync ? 'r1' : ''}'
    primary_conninfo = 'host=${host} port=${relayPort} user=postgres application_name=r1'\n`,
  );
  await once(asOwner('cp', ['-a', primary, standby]), 'exit');
  writeFileSync(join(standby, 'standby.signal'), '');
  return { primary, standby };
}

function startRelay(port, toPort, latencyMs) {
  let isCut = false;
  const later = (deliver) => setTimeout(() => isCut || deliver(), latencyMs);
  const pipe = (from, to) => {
    from.setNoDelay().on('data', (bytes) => later(() => to.writable && to.write(bytes)));
    for (const type of ['end', 'error']) from.on(type, () => later(() => to.end()));
  };
  const server = createServer({ allowHalfOpen: true }, (standby) => {
    const primary = connect({ host, port: toPort, allowHalfOpen: true });
    pipe(standby, primary);
    pipe(primary, standby);
  }).listen(port, host);
  return { cut: () => (isCut = true), close: () => server.close() };
}

async function run({ isSync, latencyMs, rate, untilMs, faults }) {
  const [primary, standby, relayPort] = await freePorts();
  const ports = { primary, standby };
  const data = await createData(isSync, relayPort);
  const relay = startRelay(relayPort, primary, latencyMs);
  const servers = {};
  const poolOf = (port, max) =>
    new (library('pg').Pool)({ host, port, user: 'postgres', max, idleTimeoutMillis: 0 })
      .on('error', () => {})
      .on('connect', (client) => client.on('error', () => {}));
  const admins = { primary: poolOf(primary, 1), standby: poolOf(standby, 1) };
  const writer = poolOf(primary, 64);
  const untilRows = async (name, sql) => {
    while (!(await admins[name].query(sql).catch(() => null))?.rowCount) await sleep(100);
  };
  const startServer = (name) => {
    // SIGQUIT ends the server and its children without a checkpoint, so the next start runs crash recovery.
    servers[name] = asOwner('postgres', ['-D', data[name], '-p', ports[name]], { signal: 'SIGQUIT' });
    return untilRows(name, 'select 1');
  };
  await startServer('primary');
  await startServer('standby');
  await untilRows('primary', "select 1 from pg_stat_replication where state = 'streaming'");
  await writer.query('create table writes (id int primary key)');
  await untilRows('standby', 'select count(*) from writes');
  // Opens connections in advance, so that the first writes do not wait for them.
  await Promise.all(Array.from({ length: 12 }, () => writer.query('select pg_sleep(0.3), count(*) from writes')));

  const trial = new Trial();
  const writes = [];
  let lost = null;
  const applied = trial.start(faults, {
    stop: (name) => stop(servers[name]),
    start: (name) => startServer(name).then(() => trial.log(`${name}-up`)),
    cut: relay.cut,
    async promote() {
      await admins.standby.query('select pg_promote()');
      const kept = new Set((await admins.standby.query('select id from writes')).rows.map(({ id }) => id));
      lost = writes.filter(({ isConfirmed }, id) => isConfirmed && !kept.has(id)).length;
    },
  });
  await trial.arrivals({ rate, untilMs }, async () => {
    const write = { from: trial.now, to: Infinity };
    const id = writes.push(write) - 1;
    write.isConfirmed = await writer.query('insert into writes values ($1)', [id]).then(Boolean, () => false);
    write.to = trial.now;
  });
  await applied;
  await Promise.all(Object.values(servers).map(stop));
  relay.close();
  return trial.result(untilMs, 250, (time) => {
    const confirmed = writes.filter(({ isConfirmed, to }) => isConfirmed && to <= time);
    const latencies = confirmed.map(({ from, to }) => to - from);
    return {
      confirmed: confirmed.length,
      waiting: writes.filter(({ from, to }) => from <= time && to > time).length,
      p50: quantile(latencies, 0.5),
      lost: time === untilMs ? lost : 0,
    };
  });
}

export const postgres = (setup) => ({
  needs: ['postgres', 'initdb'],
  versions: () => ({ PostgreSQL: versionOf('postgres', '-V') }),
  runs: 3,
  run: () => run(setup),
});
