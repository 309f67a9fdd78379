/** One idea each, on the smallest system that shows it. The guide plays them too, at its own pace. */
import { pacesThrough } from '../kernel/paces.ts';
import { FIRST_CONSUMER, noteOnConsumer as note, outage, produceAt } from './intro.ts';

const shop = { producers: 1, bodies: 'producer=shop, consumer=rack' };
const oneBroker = { ...shop, brokers: 1 };
const oneLog = { ...oneBroker, partitions: 1, groups: 'A:1@earliest', cargo: 'response=receipt' };
const staged = { ...oneLog, produceRate: 0, processTime: 1000, sessionTimeout: 2000 };
const crashAt = (timeMs: number) => ({ timeMs, action: 'crash', target: FIRST_CONSUMER });

export const figures = [
  // Messages wait in a queue while its consumer is down, and are handled when it returns.
  [
    'backlog',
    {
      settings: { ...oneLog, mode: 'queue', groups: 'A:1', produceRate: 0, sessionTimeout: 1000 },
      actions: [...outage(100, 30_000), ...produceAt(2000, 2500, 3000)].sort((a, b) => a.timeMs - b.timeMs),
      picture: 'queue',
      stillMs: 4000,
      standalone: {
        ...pacesThrough(
          1900,
          [
            [3500, 3.5],
            [29_900, 2],
          ],
          800,
        ),
        notes: [note(1900, 30_000, 'waiting'), note(30_000, 38_000, 'drains')],
      },
    },
  ],
  // Records stay in the log after they are read, so a group that joins later reads them all.
  [
    'event-replay',
    {
      settings: { ...oneLog, groups: 'A:1@earliest,B:0@earliest', produceRate: 0, processTime: 1000 },
      actions: [...produceAt(2000, 2500, 3000), { timeMs: 7000, action: 'add-member', args: { group: 'B' } }],
      picture: 'replay',
      stillMs: 9900,
      standalone: {
        ...pacesThrough(3300, [[7000, 3.7]], 800),
        notes: [note(3300, 7000, 'offset'), note(7000, 16_000, 'replays')],
      },
    },
  ],
  // Records arrive faster than one consumer can process them.
  [
    'consumer-lag',
    {
      settings: { ...oneLog, processTime: 600 },
      actions: [],
      picture: 'offsets',
      stillMs: 12_000,
      standalone: { ...pacesThrough(3000, [], 1000), notes: [note(3000, 7000, 'offset'), note(7000, 18_000, 'lag')] },
    },
  ],
  // Three consumers share three partitions, and keep up together.
  [
    'consumer-group',
    {
      settings: { ...oneBroker, groups: 'A:3', processTime: 600 },
      actions: [],
      picture: 'partitions',
      stillMs: 12_000,
      standalone: {
        ...pacesThrough(4500, [], 800),
        notes: [note(4500, 8000, 'reading'), note(8000, 16_000, 'parallel')],
      },
    },
  ],
  // A consumer commits its offset, then crashes before it has processed the record.
  [
    'at-most-once',
    {
      settings: { ...staged, delivery: 'at-most-once' },
      actions: [...produceAt(2000, 3500, 5000), crashAt(6300), ...produceAt(6400)],
      picture: 'delivery',
      stillMs: 8000,
      standalone: {
        ...pacesThrough(3300, [[6300, 4.5]], 500),
        notes: [note(3300, 6300, 'commit-first'), note(6300, 14_000, 'lost')],
      },
    },
  ],
  // A consumer processes a record, then crashes before it has committed its offset.
  [
    'at-least-once',
    {
      settings: { ...staged, commit: 'auto' },
      actions: [...produceAt(2000, 2000), ...outage(4600, 6000), crashAt(10_800)],
      picture: 'delivery',
      stillMs: 11_500,
      standalone: {
        ...pacesThrough(
          2800,
          [
            [4600, 3.3],
            [6000, 3],
            [10_000, 2],
          ],
          300,
        ),
        notes: [note(2800, 4600, 'work-first'), note(4600, 6000, 'uncommitted'), note(6000, 14_000, 'repeats')],
      },
    },
  ],
  // A consumer saves its results and its offset in one transaction, so a crash neither loses nor repeats any.
  [
    'exactly-once-processing',
    {
      settings: { ...staged, delivery: 'exactly-once' },
      actions: [...produceAt(2000, 2000), ...outage(4600, 6000)],
      picture: 'transaction',
      stillMs: 16_000,
      standalone: {
        ...pacesThrough(
          2800,
          [
            [4600, 3.2],
            [6000, 2.6],
            [14_000, 3.4],
          ],
          500,
        ),
        notes: [note(2800, 4600, 'together'), note(4600, 6000, 'uncommitted'), note(6000, 20_000, 'saved-once')],
      },
    },
  ],
  // One record fails every time, and blocks those behind it.
  [
    'poison-pill',
    {
      settings: { ...staged, processTime: 300, maxDeliveries: 1000 },
      actions: [
        ...produceAt(1000, 1000, 1000),
        { timeMs: 3000, action: 'produce', args: { value: 'poison' } },
        ...produceAt(4000, 4000, 4000, 4000),
      ],
      picture: 'delivery',
      stillMs: 8000,
      standalone: {
        ...pacesThrough(2300, [], 500),
        notes: [note(2300, 4400, 'offset'), note(4400, 12_000, 'blocked')],
      },
    },
  ],
  // Consumers may read a record only once every in-sync replica has it.
  [
    'high-watermark',
    {
      settings: { ...shop, partitions: 1, groups: 'A:1', produceRate: 1 },
      actions: [],
      picture: 'replicas',
      stillMs: 7250,
      standalone: {
        ...pacesThrough(4500, [], 380),
        notes: [note(4500, 6000, 'copying'), note(6000, 10_000, 'watermark')],
      },
    },
  ],
] as const;
