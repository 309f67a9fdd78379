/** A small thread-per-request server with a worker limit and a bounded queue. Its work is to sleep. */
import http from 'node:http';
import { get } from './clients.mjs';
import { host, library } from './processes.mjs';
import { randomNumbers, sleep } from './trial.mjs';

const { port, seed, workers, timeMs, queue, isLifo, isSpare, call, redis } = JSON.parse(process.argv[2]);
const random = randomNumbers(seed);
const agent = new http.Agent({ keepAlive: true });
const waiting = [];
const lookups = { hits: 0, misses: 0 };
let busy = 0;
let slowdown = 1;

function circuitBreaker(errors) {
  const { circuitBreaker, handleAll, ConsecutiveBreaker } = library('cockatiel');
  return circuitBreaker(handleAll, { halfOpenAfter: 5000, breaker: new ConsecutiveBreaker(errors) });
}

function redisClient({ port, holdsCommands }) {
  const failAtOnce = { enableOfflineQueue: false, maxRetriesPerRequest: 0, retryStrategy: () => 50 };
  return new (library('ioredis'))({ host, port, ...(!holdsCommands && failAtOnce) }).on('error', () => {});
}

const breaker = call?.breaker ? circuitBreaker(call.breaker) : { execute: (attempt) => attempt() };
const cache = redis && redisClient(redis);

async function callDatabase(path) {
  const attempt = async () => {
    if ((await get({ ...call, path, agent })) !== 200) throw new Error('The call failed.');
    return 200;
  };
  for (let retry = 0; ; retry++) {
    const status = await breaker.execute(attempt).catch(() => 502);
    if (status === 200 || retry >= (call.retries ?? 0)) return status;
    await sleep(call.backoffMs * 2 ** retry);
  }
}

async function statusOf(path) {
  if (path === '/health') return 200;
  await sleep(random.exponential(timeMs) * slowdown);
  if (!cache) return call ? callDatabase(path) : 200;
  const isHit = await cache.get(path).catch(() => null);
  lookups[isHit ? 'hits' : 'misses'] += 1;
  if (isHit) return 200;
  const status = await callDatabase(path);
  if (status === 200) cache.set(path, '1', 'EX', redis.ttlSeconds).catch(() => {});
  return status;
}

const server = http.createServer({ keepAliveTimeout: 120_000 }, async (_request, response) => {
  if (busy === workers && waiting.length >= queue) return void response.writeHead(503).end();
  waiting.push(response);
  if (busy === workers) return;
  busy += 1;
  while (waiting.length > 0) {
    const next = isLifo ? waiting.pop() : waiting.shift();
    next.writeHead(await statusOf(next.req.url)).end();
  }
  busy -= 1;
});

const report = () => process.send({ waiting: waiting.length, ...lookups });
const listen = () => server.listen(port, host, report);
process.on('message', (message) => (message === 'listen' ? listen() : (slowdown = message.slowdown)));
process.on('disconnect', () => process.exit());
server.once('listening', () => setInterval(report, 500));
if (isSpare) report();
else listen();
