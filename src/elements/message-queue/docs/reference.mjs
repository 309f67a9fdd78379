export const layers = {
  'dead-letters': 'The dead letters of a queue.',
  groups: 'The names of consumer groups.',
  replicas: 'Follower replicas, their traffic and whether they are in sync.',
  cursors: 'The ribbons that mark committed offsets, and their labels.',
  results: 'What a consumer has processed, in front of a lone log or queue.',
  cause:
    'Why a record of a lone log was skipped or repeated, or is being retried, who took over from a crashed consumer, which message is held twice, and the green area under a transaction’s results and offset.',
};

export const optionalLayers = {
  headings:
    'In `takeover` and `redelivery`, the names of the topic and the groups, and the producers and the brokers as one crowd each. The picture reads from left to right: the producers, the brokers with their partitions, and the first group in a column. A phone has the crowds at the top, for one group and up to six partitions.',
  ordering:
    'In `takeover`, the order of the records, with `headings`. With `partitioner="key"`, it points out those with the first of the keys A, B, C and so on that goes to partition 0. Otherwise it numbers the records as they were sent.',
  interrupted:
    'In `takeover` and `whole`, whether the record that a crash interrupted was processed once, twice or never, with `headings`.',
  'dead-letters': 'In `redelivery`, the dead letters of the queue.',
  aborted:
    'In `transaction`, labels on the latest result that was aborted, which stays in view, and on one that is not committed yet. Each result shows the offset of its input record.',
  acks: 'In `brokers`, the records and acknowledgements of the first partition in flight, and whether each broker has acknowledged the latest record that was sent to it. The producers are drawn on a phone too.',
  ordinals:
    'With `ordering`, the words “first”, “second” and “third” under the records that it points out. `names` can replace them, as in `first=placed`.',
};

export const subjects = {
  'intro-timeout': 'In a queue whose `process-time` is longer than the timeout, two consumers get the same message.',
  'intro-dead-letters': 'In a queue, a failing message is delivered up to the limit, and then dead-lettered.',
  'intro-prefetch': 'In a queue, how many messages each consumer holds, and where they go when one crashes.',
  'intro-queue': 'In a queue, whether the message of a crashed consumer is delivered again or lost.',
  'intro-delivery': 'Whether the crash of a consumer loses a record, repeats it, or does neither.',
  'intro-keys': 'Which partition each record goes to, and which records stay in order.',
  'intro-groups': 'Who reads which partition, which consumers are idle, and who takes over after a crash.',
  'intro-brokers':
    'Which broker holds which partition, and what survives the crash of a leader. A stream with no other subject also tells this story if it sets `brokers` to 2 or more.',
};

const log = 'partitions="1" brokers="1"';

export const pictures = {
  whole: {
    description: 'How records get from producers through brokers to every group of consumers.',
    markup: '<ds-message-queue picture="whole" scenario="default" time="6s"></ds-message-queue>',
  },
  queue: {
    description: 'Messages wait in a queue, and each goes to one consumer.',
    markup:
      '<ds-message-queue picture="queue" scenario="none" mode="queue" brokers="1" producers="1" groups="A:2" time="4s"></ds-message-queue>',
  },
  offsets: {
    description: 'A log keeps its records, and a consumer’s offset says how far it has read and how far it lags.',
    markup: `<ds-message-queue picture="offsets" scenario="none" ${log} producers="1" groups="A:1" process-time="600ms" time="12s"></ds-message-queue>`,
  },
  replay: {
    description: 'Each group has its own offset, so one can read the log again without affecting the other.',
    markup: `<ds-message-queue picture="replay" scenario="none" ${log} groups="A:1,B:1" produce-rate="0" time="6200ms">
  <ds-at time="1s" do="produce; produce; produce"></ds-at>
  <ds-at time="6s" do="seek-offset group=B offset=0"></ds-at>
</ds-message-queue>`,
  },
  partitions: {
    description: 'The consumers of a group share the partitions, and each partition has its own offset.',
    markup: '<ds-message-queue picture="partitions" groups="A:3" scenario="default" time="6s"></ds-message-queue>',
  },
  lag: {
    description: 'Which broker leads each of many partitions, and in which of them the first group is behind.',
    markup:
      '<ds-message-queue picture="lag" partitions="24" groups="A:3" produce-rate="20" scenario="default" time="10s"></ds-message-queue>',
  },
  delivery: {
    description: 'A crash loses or repeats a record, depending on when its offset is committed.',
    markup: `<ds-message-queue picture="delivery" scenario="none" ${log} groups="A:1" delivery="at-most-once" produce-rate="0" process-time="1s" time="5s">
  <ds-at time="2s" do="produce; produce"></ds-at>
  <ds-at time="4600ms" do="crash g1-1"></ds-at>
</ds-message-queue>`,
  },
  transaction: {
    description:
      'A consumer commits its results and its offset in one transaction, so `read_committed` consumers see each result exactly once.',
    markup: `<ds-message-queue picture="transaction" scenario="none" ${log} groups="A:1" delivery="exactly-once" produce-rate="0" time="8s">
  <ds-at time="100ms" do="produce; produce"></ds-at>
</ds-message-queue>`,
  },
  crashes: {
    description:
      'A consumer’s last two crashes, in a row each: before the commit neither the result nor the offset counts, and after it both do. An aborted result stays in the log, where only `read_committed` consumers skip it. Until the first crash, it looks like `transaction`.',
    markup: `<ds-message-queue picture="crashes" scenario="exactly-once-processing" time="18s">
  <ds-at time="16s" do="crash g1-1"></ds-at>
  <ds-note time="16s">The consumer crashes again.</ds-note>
</ds-message-queue>`,
  },
  replicas: {
    description: 'Followers copy the leader’s log, and consumers may read only up to the high watermark.',
    markup:
      '<ds-message-queue picture="replicas" partitions="1" groups="A:1" produce-rate="1" scenario="default" time="7250ms"></ds-message-queue>',
  },
  brokers: {
    description:
      'Which partitions each broker leads and follows, beside its replica of partition 0. When the first broker crashes, a callout says who leads now, or which record is lost.',
    markup: '<ds-message-queue picture="brokers" brokers="3" time="18s"></ds-message-queue>',
  },
  takeover: {
    description: 'When a consumer crashes, another member of its group takes over its partition.',
    markup: '<ds-message-queue picture="takeover" scenario="consumer-failover" time="15s"></ds-message-queue>',
  },
  redelivery: {
    description:
      'When a consumer crashes or outlasts the visibility timeout, the queue delivers its message to another. One that timed out keeps its copy, and its late acknowledgement is ignored.',
    markup: '<ds-message-queue picture="redelivery" scenario="redelivery" time="2500ms"></ds-message-queue>',
  },
  retries: {
    description: 'How often a message has been delivered, and whether it ends up processed or among the dead letters.',
    markup: '<ds-message-queue picture="retries" scenario="dead-letter-queue" time="4700ms"></ds-message-queue>',
  },
};

export const targets =
  'A target is a broker (`b1`, …), a producer (`p1`, …), a consumer (`g1-1`, …), the `leader` or a `follower` of partition 0, the first group’s `coordinator`, a running `member`, `crashed` or a `random` broker.';

export const guarantees = {
  'no-loss': 'No record is lost before it is processed.',
  'no-lost-write': 'Same as `no-loss`.',
  'no-duplicates': 'No record is processed twice.',
  available: 'Every partition has a leader.',
};

export const events = {
  'mq.produced': 'Broker `node` appended record `id` with `key` from `peer` to `partition` at `offset`.',
  'mq.duplicate-refused':
    'Broker `node` recognised `sequence` number from `peer` as a retry, and did not append it to `partition` again.',
  'mq.replicated': 'Follower `node` copied `partition` from leader `peer`, up to `offset`.',
  'mq.high-watermark': 'Leader `node` advanced the high watermark of `partition` to `offset`.',
  'mq.isr': 'The in-sync replicas of `partition` changed to `members`.',
  'mq.leader': '`broker` (also in `node`) became the leader of `partition` in `epoch`.',
  'mq.delivered':
    '`member` (also in `node`) of `group` received record `id` from `partition` at `offset`, which is −1 in a queue. `attempt` counts from 1.',
  'mq.processed':
    'A record was processed for `group`. `effect` identifies it, along with `partition` and `offset` in a stream. `node` is the consumer, or the broker that stores a transaction’s output.',
  'mq.committed': 'Coordinator `node` stored `offset` as the position of `group` in `partition`.',
  'mq.rebalance':
    'Coordinator `node` assigned partitions for a new `generation` of `group`. `revoked` lists partition numbers, and `assigned` lists new `member:partition` pairs.',
  'mq.fenced': 'Broker `node` rejected a request that `member` (also in `peer`) made in an outdated `generation`.',
  'mq.duplicate':
    "Record `id` was stored or processed again. `reason` is `'resent'` for a producer’s retry, `'uncommitted'` or `'reread'` in a stream, and `'ack-lost'`, `'timeout'` or `'disconnected'` in a queue.",
  'mq.lost':
    "Record `id` was lost. `reason` is `'committed-before-processing'`, `'skipped'`, `'expired'`, `'send-and-forget'`, `'not-replicated'`, `'deposed-leader'`, `'unclean-election'`, `'buffer-full'`, `'queue-full'`, `'no-leader'`, `'gave-up'`, or a broker error such as `'not-leader'`.",
  'mq.expired': 'Broker `node` deleted the records of `partition` before offset `upTo`.',
  'mq.dead-letter':
    '`node` moved record `id` to the dead letters. A queue reports its `attempts`, and a stream its `partition` and `offset`.',
  'mq.abandoned': 'Producer `node` crashed with `count` unsent records.',
  'mq.member-added': 'Consumer `node` was added to `group`.',
  'mq.member-removed': 'Consumer `node` was removed from `group`.',
};

export const conditions = {
  'held-twice': 'In a queue, two consumers work on one message because its visibility timeout ran out.',
  'late-ack': 'In a queue, a consumer has acknowledged a message after the broker took it back.',
};
