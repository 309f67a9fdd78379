export const main = ['nodes', 'policy', 'resolve', 'kind', 'partition'];

export const examples = [
  {
    title: 'Let only the majority write',
    attributes: 'policy="quorum" nodes="5" partition="2|3"',
    text: 'The side with three of the five nodes can write, and the side with two cannot.',
  },
  {
    title: 'Fence an old lock holder',
    attributes: 'policy="fencing-token" lease="2s"',
    text: 'The holder of the lock pauses until its `lease` has expired, and storage rejects its late write.',
  },
  {
    title: 'Leave out the check of the token',
    attributes: 'policy="fencing-token" no-token-check',
    text: 'Storage accepts the late write, which overwrites a newer value.',
  },
  {
    title: 'Keep the last write',
    attributes: 'resolve="lww" nodes="2" clock-skew="0 -2s"',
    text: 'The write with the latest timestamp wins, and `clock-skew` makes the second node’s clock two seconds slow.',
  },
  {
    title: 'Merge with a CRDT',
    attributes: 'resolve="crdt" crdt="g-counter"',
    text: 'Each side increments a counter, and the merged value includes both increments.',
  },
  {
    title: 'Block one direction only',
    attributes: 'kind="one-way"',
    text: 'Messages from the first side are lost, but those from the second side still arrive.',
  },
  {
    title: 'Time the partition',
    attributes:
      'scenario="default" partition-at="1s" heal-at="5s" detect-timeout="500ms" write-rate="1" latency="100ms" jitter="20ms" loss="2%"',
    text: 'The scenario `default` lets both sides write at `write-rate`. A node assumes that another is dead after `detect-timeout`.',
  },
];
