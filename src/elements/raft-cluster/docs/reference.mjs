export const subjects = {
  'intro-partition': 'Which side can elect a leader and commit a write.',
  'intro-rejoin': 'A server that was cut off rejoins without deposing the leader. This needs at least three servers.',
};

export const layers = {
  logs: 'Each server’s log, with the gaps that the leader has yet to fill. Among commands, `+3` stands for three earlier entries, and `···` for a snapshot or a long log.',
  terms: 'Term numbers and colours, and the number on the entry that opens a term.',
  timers: 'Election timers.',
  heartbeats: 'AppendEntries without a command, and their replies.',
  client: 'The client (`c1`), with its requests and the last answer.',
  cause: 'The callout on a follower’s timer or, in `whole`, on the majority that a fault has left.',
  votes: 'The votes and rejections that a candidate or a new leader has received.',
  voters: 'The list of the servers that may vote.',
};

export const optionalLayers = {
  sides:
    'Keeps the sides of a partition apart: no link crosses it. In the picture `orders` on a phone, a server that is cut off alone has its name above it. With `partition`, once a write is confirmed, the leader’s messages to the other side are left out too.',
  rejoined: 'A label on a server that has returned from a partition without an election, because of `pre-vote`.',
};

export const pictures = {
  whole: {
    description: 'Every server with its timer, term and log, and all messages between servers.',
    markup: '<ds-raft-cluster picture="whole" scenario="default" time="400ms"></ds-raft-cluster>',
  },
  election: {
    description: 'An election timeout expires, and its server becomes the leader once a majority has voted for it.',
    markup: '<ds-raft-cluster picture="election" nodes="3" scenario="default" time="190ms"></ds-raft-cluster>',
  },
  heartbeats: {
    description: 'Each message from the leader resets a follower’s election timeout, which prevents an election.',
    markup:
      '<ds-raft-cluster picture="heartbeats" nodes="3" client-rate="0" scenario="default" time="246ms"></ds-raft-cluster>',
  },
  failover: {
    description: 'Who leads a cluster of any size, and how a crashed leader is replaced.',
    markup: '<ds-raft-cluster picture="failover" time="1240ms"></ds-raft-cluster>',
  },
  logs: {
    description: 'The leader copies numbered entries to its followers, so that every log grows in the same order.',
    markup: '<ds-raft-cluster picture="logs" scenario="default" time="393ms"></ds-raft-cluster>',
  },
  writes: {
    description: 'A client’s write goes to the leader, and is confirmed once a majority has it.',
    markup: `<ds-raft-cluster picture="writes" nodes="3" client-rate="0" scenario="default" time="400ms">
  <ds-at time="260ms" do="write command=x=1"></ds-at>
</ds-raft-cluster>`,
  },
  terms: {
    description:
      'Each leader opens its term with an entry, and a newer term overrules an older one. After `arrange`, or with more than three servers, every entry shows its term.',
    markup: `<ds-raft-cluster picture="terms" nodes="3" scenario="none" client-rate="0" time="900ms">
  <ds-at time="260ms" do="write command=x=1"></ds-at>
  <ds-at time="400ms" do="cut leader"></ds-at>
  <ds-at time="400ms" do="write command=x=2"></ds-at>
</ds-raft-cluster>`,
  },
  orders: {
    description:
      'The commands in each log outlast a change of leader. Only a leader shows its term. Timers appear while the cluster has to elect one.',
    markup: '<ds-raft-cluster picture="orders" scenario="deposed-leader" time="1300ms"></ds-raft-cluster>',
  },
  sequence: {
    description: 'The leader numbers two commands. Each turns green on a server that has applied it.',
    markup: '<ds-raft-cluster picture="sequence" scenario="total-order-broadcast" time="325ms"></ds-raft-cluster>',
  },
  membership: {
    description: 'A majority is counted over the list of voters, whether they run or not.',
    markup: `<ds-raft-cluster picture="membership" nodes="3" scenario="none" client-rate="0" time="400ms">
  <ds-at time="300ms" do="crash follower"></ds-at>
</ds-raft-cluster>`,
  },
};

export const targets = 'A target is a server (`n1`, …), `leader`, `follower`, `candidate`, `crashed` or `random`.';

export const guarantees = {
  'one-leader': 'At most one server acts as leader at a time, even in different terms.',
  'no-stale-read': 'No read returns an overwritten value.',
};

export const events = {
  'raft.timeout': 'The election timeout of `node` expired while it had this `role`.',
  'raft.pre-vote': '`node` started a pre-vote round for `term`.',
  'raft.candidate': '`node` started an election for `term`.',
  'raft.vote':
    '`node` answered a vote request from `peer` in `term`. `pre` marks a pre-vote. If `granted` is false, `reason` says why.',
  'raft.leader': '`node` won the election for `term` with `votes` votes.',
  'raft.step-down':
    '`node` became a follower in `term`, possibly after a message from `peer`. `was` is its previous role, and `reason` is the cause.',
  'raft.transfer': '`node` started to transfer its leadership of `term` to `peer`.',
  'raft.append': '`node` appended `command` to its log at `index` with `term`. On a follower, `peer` is the leader.',
  'raft.ack': 'Leader `node` learned that the log of `peer` matches up to `matchIndex`.',
  'raft.reject': '`node` rejected AppendEntries with `prevLogIndex` from `peer`, for the given `reason`.',
  'raft.truncate': '`node` discarded `count` entries, starting at index `from`, that conflict with leader `peer`.',
  'raft.commit': 'Leader `node` committed its log up to `index`, an entry from `term`.',
  'raft.apply': '`node` applied the entry at `index` to its state machine.',
  'raft.config':
    'Leader `node` appended a configuration for this `phase` of a membership change. `voters` lists ids, separated by commas.',
  'raft.snapshot': '`node` took a snapshot up to `index` and `term`, or installed one from `peer`.',
  'raft.client':
    'Client `node` finished operation `op` with `outcome` after `latency` ms. `ok` is true if it was acknowledged, `failure` explains a failure, and `peer` is the server that replied. `value` is the command written or the value read. Reads add `key` and `stale`.',
};

export const conditions = {
  elected: 'A server leads.',
  successor: 'A server leads that is not the first leader, and was elected since the latest crash or step-down.',
  outnumbered: 'There is a leader, but it cannot reach a majority.',
  'too-few': 'There is no leader, and at most half of the voters are up.',
};
