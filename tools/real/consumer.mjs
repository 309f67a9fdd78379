/** Processes one message at a time, acknowledges it afterwards, and reconnects if its connection closes. */
import { library } from './processes.mjs';
import { sleep } from './trial.mjs';

const { url, queue, prefetch, timeMs } = JSON.parse(process.argv[2]);
let work = Promise.resolve();

async function connect() {
  const connection = await library('amqplib').connect(url, { noDelay: true });
  let isOpen = true;
  connection.on('error', () => {});
  connection.on('close', () => {
    isOpen = false;
    setTimeout(connect, 100);
  });
  const channel = (await connection.createChannel()).on('error', () => {});
  await channel.prefetch(prefetch);
  await channel.consume(queue, (message) => {
    work = work.then(async () => {
      await sleep(timeMs);
      process.send({ id: Number(message.content) });
      if (isOpen) channel.ack(message);
    });
  });
}

process.on('message', connect).on('disconnect', () => process.exit());
process.send('ready');
