export const main = ['mode', 'replicas', 'acks', 'latency', 'read-from'];

export const examples = [
  {
    title: 'Replicate asynchronously',
    attributes: 'mode="async" replicas="3"',
    text: 'The primary confirms a write before any replica has it, so a crash can lose that write.',
  },
  {
    title: 'Wait for some replicas',
    attributes: 'replicas="3" acks="2" latency="20ms 60ms 300ms"',
    text: 'The primary confirms a write when two replicas have acknowledged it, and does not wait for the third.',
  },
  {
    title: 'Read from a replica',
    attributes: 'read-from="replica"',
    text: 'A client reads from a replica that lags, and does not find its own write.',
  },
  {
    title: 'Accept writes on every server',
    attributes: 'mode="multi-leader" resolve="siblings"',
    text: 'Two servers accept concurrent writes, and `resolve` decides what is left of them.',
  },
  {
    title: 'Use quorums instead of a leader',
    attributes: 'mode="leaderless" replicas="3" read-quorum="2" write-quorum="2"',
    text: 'Here R + W > N, so a read reaches at least one server that has the write.',
  },
  {
    title: 'Say what an acknowledgement means',
    attributes: 'mode="sync" standbys="any 2" ack-at="applied" flush-time="20ms" apply-time="100ms" degrade-after="5s"',
    text: 'A replica acknowledges a record only when it is readable, and the primary waits for any two replicas. After `degrade-after`, it stops waiting, so a crash can lose confirmed writes.',
  },
  {
    title: 'Fail over automatically',
    attributes:
      'scenario="none" failover="auto" failover-after="2s" fencing reconnect-interval="1s" write-rate="4" initial="price=10" jitter="10ms" loss="1%"',
    text: 'Without a story, the client keeps writing. Crash the primary, and a replica is promoted after `failover-after`.',
  },
];
