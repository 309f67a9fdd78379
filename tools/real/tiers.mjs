/** Clients, an API and a stand-in for a database, optionally with Redis as the API's cache. */
import { Agent } from 'node:http';
import { recentMs, sendLoad } from './clients.mjs';
import { folder, freePorts, host, library, start, startScript, stop, untilListening, versionOf } from './processes.mjs';
import { randomNumbers, sleep, Trial } from './trial.mjs';

const [untilMs, keys, ttlSeconds] = [50_000, 250, 600];

/** The share of requests for each key: a Zipf distribution with exponent 1. */
const weights = Array.from({ length: keys }, (_, at) => 1 / (at + 1));
const shares = weights.map((weight) => weight / weights.reduce((a, b) => a + b));

function randomKey(random) {
  let left = random.next();
  return shares.findIndex((share) => (left -= share) <= 0);
}

/** Gives each key what would be left of its time to live after eight hours of this traffic. */
async function warm(redis, rate, random) {
  const pipeline = redis.pipeline();
  for (const [key, share] of shares.entries()) {
    let stored = -8 * 3600 - ttlSeconds * random.next();
    for (let next; (next = stored + ttlSeconds + random.exponential(1 / (share * rate))) < 0;) stored = next;
    if (stored + ttlSeconds > 1) pipeline.set(`/${key}`, '1', 'EX', Math.round(stored + ttlSeconds));
  }
  await pipeline.exec();
}

async function run(seed, { clients, api, db, cache, faults }) {
  const [apiPort, dbPort, redisPort] = await freePorts();
  const random = randomNumbers(seed + 900);
  const startRedis = () =>
    start('redis-server', ['--bind', host, '--port', redisPort, '--save', ''], { cwd: folder() });
  let redis = cache && startRedis();
  if (cache) await untilListening(redisPort);
  const admin = cache && new (library('ioredis'))({ host, port: redisPort }).on('error', () => {});
  if (cache) await warm(admin, clients.rate, random);
  const services = {
    db: await startScript('service.mjs', { ...db, port: dbPort, seed: seed * 10 }),
    api: await startScript('service.mjs', {
      ...api,
      port: apiPort,
      seed: seed * 10 + 1,
      call: { ...api.call, port: dbPort },
      redis: cache && { ...cache, port: redisPort, ttlSeconds },
    }),
  };
  const trial = new Trial();
  const reports = [];
  for (const [name, service] of Object.entries(services))
    service.on('message', (report) => reports.push({ time: trial.now, name, ...report }));
  await sleep(2000);
  void trial.start(faults, {
    slow: (slowdown) => services.db.send({ slowdown }),
    'kill-cache': () => stop(redis),
    'restart-cache': () => (redis = startRedis()),
    flush: () => admin.flushall(),
  });
  const path = () => (cache ? `/${randomKey(random)}` : '/');
  const agent = new Agent({ keepAlive: true });
  const read = await sendLoad(trial, { ...clients, port: apiPort, seed, untilMs, path, agent });
  admin?.disconnect();
  await Promise.all([redis, services.api, services.db].map(stop));
  const reportAt = (name, time) =>
    reports.findLast((each) => each.name === name && each.time <= time) ?? { waiting: 0, hits: 0, misses: 0 };
  return trial.result(untilMs, 1000, (time) => {
    const [before, now] = [reportAt('api', time - recentMs), reportAt('api', time)];
    const [hits, misses] = [now.hits - before.hits, now.misses - before.misses];
    return {
      ...read(time),
      waitingApi: now.waiting,
      waitingDb: reportAt('db', time).waiting,
      ...(cache && { hitShare: hits + misses > 0 ? Number((hits / (hits + misses)).toFixed(3)) : null }),
    };
  });
}

export function tiers(setup) {
  const libraryVersion = (name) => ({ [name]: library(`${name}/package.json`).version });
  return {
    needs: setup.cache ? ['redis-server'] : [],
    versions: () => ({
      ...(setup.cache && { Redis: versionOf('redis-server', '--version'), ...libraryVersion('ioredis') }),
      ...(setup.api.call.breaker && libraryVersion('cockatiel')),
    }),
    runs: 3,
    run: (seed) => run(seed, setup),
  };
}
