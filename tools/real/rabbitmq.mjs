/** A RabbitMQ queue with a steady producer. Each consumer is a process, and faults affect the first. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folder, freePorts, host, library, start, startScript, stop, untilListening } from './processes.mjs';
import { sleep, Trial } from './trial.mjs';

const [runs, heartbeatSeconds] = [3, 5];

async function startBroker() {
  const [port, distributionPort, epmdPort] = await freePorts();
  const home = folder();
  const [config, plugins] = [join(home, 'rabbitmq.conf'), join(home, 'plugins')];
  writeFileSync(config, `listeners.tcp.1 = ${host}:${port}\ndistribution.listener.interface = ${host}\n`);
  writeFileSync(plugins, '[].');
  const env = {
    ...process.env,
    HOME: home,
    ERL_EPMD_ADDRESS: host,
    ERL_EPMD_PORT: epmdPort,
    // One scheduler that does not spin, so that the broker leaves time for the other processes.
    ERL_FLAGS: '-kernel inet_dist_use_interface {127,0,0,1} +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none',
    RABBITMQ_NODENAME: 'real@localhost',
    RABBITMQ_DIST_PORT: distributionPort,
    RABBITMQ_CONFIG_FILE: config,
    RABBITMQ_ENABLED_PLUGINS_FILE: plugins,
    RABBITMQ_MNESIA_BASE: join(home, 'data'),
    RABBITMQ_LOG_BASE: join(home, 'log'),
    // With this, the script is replaced by the broker, so a signal reaches it.
    RABBITMQ_ALLOW_INPUT: 'true',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-noinput',
  };
  start('epmd', ['-port', epmdPort, '-address', host], { env });
  await untilListening(epmdPort);
  start('rabbitmq-server', [], { env, cwd: home });
  await untilListening(port);
  const url = `amqp://${host}:${port}`;
  return { url, connection: await library('amqplib').connect(url, { noDelay: true }) };
}

let started;
/** All experiments share one broker. */
const broker = () => (started ??= startBroker());

async function run(seed, { consumers, prefetch, timeMs, rate, untilMs, produceUntilMs = untilMs, faults = [] }) {
  const { url, connection } = await broker();
  const channel = await connection.createChannel();
  const queue = `orders-${seed}`;
  await channel.assertQueue(queue, { durable: true });
  const trial = new Trial();
  const producedAt = [];
  const processed = [];
  const startConsumer = async () => {
    const options = { url: `${url}?heartbeat=${heartbeatSeconds}`, queue, prefetch, timeMs };
    const child = await startScript('consumer.mjs', options);
    return child.on('message', ({ id }) => processed.push({ time: trial.now, id }));
  };
  // The spare is loaded in advance, so that a restart takes no time.
  const [spare, ...active] = await Promise.all(Array.from({ length: consumers + 1 }, startConsumer));
  for (const child of active) child.send('connect');
  // Spreads the runs evenly over the phase of the heartbeat.
  await sleep(1000 + (1000 * heartbeatSeconds * (seed - 0.5)) / runs);
  void trial.start(faults, {
    kill: () => stop(active[0]),
    restart: () => spare.send('connect'),
    freeze: () => active[0].kill('SIGSTOP'),
    thaw: () => active[0].kill('SIGCONT'),
  });
  await trial.arrivals({ rate, untilMs: produceUntilMs }, () => {
    channel.sendToQueue(queue, Buffer.from(`${producedAt.length}`));
    producedAt.push(trial.now);
  });
  await trial.until(untilMs);
  await Promise.all([spare, ...active].map(stop));
  await channel.deleteQueue(queue);
  return trial.result(untilMs, 500, (time) => {
    const done = processed.filter((each) => each.time <= time);
    const distinct = new Set(done.map(({ id }) => id)).size;
    const produced = producedAt.filter((at) => at <= time).length;
    return { processed: done.length, duplicates: done.length - distinct, backlog: produced - distinct };
  });
}

export const rabbitmq = (setup) => ({
  needs: ['rabbitmq-server', 'epmd'],
  versions: async () => ({ RabbitMQ: (await broker()).connection.connection.serverProperties.version }),
  runs,
  run: (seed) => run(seed, setup),
});
