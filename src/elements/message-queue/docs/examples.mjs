export const main = ['topic', 'partitions', 'groups', 'delivery', 'partitioner', 'mode'];

export const examples = [
  {
    title: 'Use your own Kafka topic and consumer groups',
    attributes: 'topic="payments" partitions="4" groups="billing:2, audit:1"',
    text: '`groups` lists each consumer group as `name:members`. Every group reads the whole topic, and its members divide the partitions among them. The readouts give the lag of the first two groups. To choose others, write `readout`, as in `readout="groups.2.lag: Third group"`.',
  },
  {
    title: 'Choose how partitions are assigned',
    attributes: 'partitions="6" groups="billing:3" assignor="cooperative-sticky" session-timeout="4s"',
    text: 'When a member has been silent for `session-timeout`, this assignor moves only that member’s partitions.',
  },
  {
    title: 'Keep the records of a key in order',
    attributes: 'partitioner="key"',
    text: 'Records with the same key go to the same partition, so a consumer reads them in order.',
  },
  {
    title: 'Choose a delivery guarantee',
    attributes: 'delivery="at-most-once"',
    text: 'The consumer commits its offset before it processes a record, so a crash in between loses that record.',
  },
  {
    title: 'Commit offsets periodically',
    attributes: 'commit="auto" auto-commit-interval="2s"',
    text: 'After a crash, the records since the last commit are processed again.',
  },
  {
    title: 'Survive the crash of a broker',
    attributes: 'brokers="3" replication-factor="3" min-insync-replicas="2" acks="all"',
    text: 'A producer waits for all in-sync replicas, so a confirmed record survives the crash of its leader.',
  },
  {
    title: 'Use a queue instead of a stream',
    attributes: 'mode="queue"',
    text: 'A queue deletes each message once it is acknowledged, and delivers the message of a crashed consumer again.',
  },
  {
    title: 'Let consumers prefetch',
    attributes: 'mode="queue" prefetch="3"',
    text: 'Each consumer holds up to three unacknowledged messages, which return to the queue if it crashes.',
  },
  {
    title: 'Set a visibility timeout',
    attributes: 'mode="queue" receive="poll" visibility-timeout="30s" process-time="45s"',
    text: 'Processing takes longer than the timeout, so a second consumer gets the same message.',
  },
  {
    title: 'Dead-letter a failing message',
    attributes: 'mode="queue" max-deliveries="3"',
    text: 'A message that fails three times goes to the dead letter queue.',
  },
  {
    title: 'Limit what the log keeps',
    attributes: 'scenario="none" producers="1" produce-rate="3" partitioner="key" compaction retention="20s"',
    text: '`compaction` keeps only the newest record of each key, and `retention` removes records by their age.',
  },
  {
    title: 'Decide when a broker has failed',
    attributes: 'scenario="broker-failure" broker-session="2s" replica-lag="3s" unclean-election',
    text: '`broker-session` is how long the controller waits for a heartbeat. With `unclean-election`, it may elect a replica that is out of sync.',
  },
  {
    title: 'Slow down the network',
    attributes: 'scenario="none" latency="80ms" jitter="40ms" loss="2%"',
    text: 'Each message takes `latency` plus a random part of `jitter`, and `loss` is the share of messages that never arrive.',
  },
];
