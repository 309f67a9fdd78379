export const main = ['nodes', 'election-timeout', 'heartbeat', 'partition', 'pre-vote'];

export const examples = [
  {
    title: 'Partition the cluster',
    attributes: 'nodes="5" partition="n1,n2|n3,n4,n5"',
    text: 'Only the side with a majority can elect a leader and commit a write.',
  },
  {
    title: 'Keep a returning server from deposing the leader',
    attributes: 'pre-vote',
    text: 'A server that is cut off does not raise its term, so the leader stays when that server returns.',
  },
  {
    title: 'Set the timers',
    attributes: 'nodes="3" election-timeout="1s 2s" heartbeat="100ms"',
    text: 'The leader crashes, and a follower starts an election when its timeout expires.',
  },
  {
    title: 'Write over a lossy network',
    attributes: 'scenario="none" client-rate="10" batch="4" latency="25ms" jitter="10ms" loss="10%"',
    text: 'Without a story, the client keeps writing. The leader sends an entry again until a follower has it.',
  },
  {
    title: 'Serve reads from a lease',
    attributes: 'scenario="stale-read" reads="lease" check-quorum',
    text: '`reads` chooses how the leader answers reads. With `check-quorum`, a leader that cannot reach a majority steps down.',
  },
  {
    title: 'Add a learner, and compact the log',
    attributes: 'scenario="none" nodes="3" learners="1" snapshot-after="10" stock="20"',
    text: 'A learner receives the log, but does not vote. Each write orders one of the 20 items in `stock`.',
  },
];
