export const main = ['choose', 'replicas', 'read-quorum', 'write-quorum', 'resolve'];

export const examples = [
  {
    title: 'Choose consistency',
    attributes: 'choose="cp"',
    text: 'With `choose="cp"`, only the side that has a majority answers during the partition.',
  },
  {
    title: 'Choose availability',
    attributes: 'choose="ap" replicas="5"',
    text: 'With `choose="ap"`, both sides keep answering, so a client can read a stale value.',
  },
  {
    title: 'Set the read and write quorums',
    attributes: 'replicas="3" read-quorum="1" write-quorum="2"',
    text: 'Here R + W is not greater than N, so a read can miss the latest write. With `read-quorum="2"`, it cannot.',
  },
  {
    title: 'Resolve concurrent writes',
    attributes: 'resolve="siblings"',
    text: 'Both sides accept a write, and `resolve` decides what is left of the two after the partition heals.',
  },
  {
    title: 'Place and time the partition',
    attributes: 'choose="cp" replicas="5" partition="n1,n2|n3,n4,n5" partition-at="800ms" heal-at="3s" timeout="300ms"',
    text: '`partition` lists the sides, and `timeout` is how long a client waits for its response.',
  },
  {
    title: 'Send steady traffic over a lossy network',
    attributes: 'scenario="default" read-rate="4" write-rate="2" latency="60ms" jitter="10ms" loss="5%" no-write-back',
    text: 'The scenario `default` sends random requests at your rates. With `no-write-back`, a read returns after one round trip.',
  },
];
