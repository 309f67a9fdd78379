export const layers = {
  triangle: 'The corners C, A and P, their edges and the chosen pair.',
  reach: 'The arcs and caption that show how many replicas each one reaches.',
  cause: 'The callout on a partition or, in `whole`, on a client whose request it has failed.',
  answers:
    'What a `person` holds after an answer about the `item` in `cargo`: the item after a write of 0, a bubble after a read of 0 or 1, or a sign after a rejection.',
};

export const optionalLayers = {
  replies: 'In `partition`, the full answer that each client got, in place of the callout on the partition.',
  'lost-write': 'The write that last lost a conflict. Without this layer, its label goes after three seconds.',
};

export const pictures = {
  whole: {
    description: 'The replicas and all their clients, inside the triangle of C, A and P.',
    markup: '<ds-cap-theorem picture="whole" scenario="default" time="1400ms"></ds-cap-theorem>',
  },
  'single-copy': {
    description: 'A store with no second copy fails when its one machine does.',
    markup:
      '<ds-cap-theorem picture="single-copy" replicas="1" scenario="none" read-rate="0" write-rate="0" time="700ms">\n  <ds-at time="0s" do="write n1 value=1"></ds-at>\n  <ds-at time="300ms" do="crash n1"></ds-at>\n  <ds-at time="400ms" do="read n1"></ds-at>\n</ds-cap-theorem>',
  },
  partition: {
    description: 'A write does not reach the other side of a partition, where a replica falls behind.',
    markup:
      '<ds-cap-theorem picture="partition" replicas="2" choose="ap" scenario="none" read-rate="0" write-rate="0" time="660ms">\n  <ds-at time="0s" do="write n1 value=1"></ds-at>\n  <ds-at time="400ms" do="cut"></ds-at>\n  <ds-at time="500ms" do="write n2 value=2"></ds-at>\n</ds-cap-theorem>',
  },
  'stale-read': {
    description: 'A replica that has missed a write answers with the old value.',
    markup:
      '<ds-cap-theorem picture="stale-read" replicas="2" choose="ap" scenario="none" read-rate="0" write-rate="0" time="1100ms">\n  <ds-at time="0s" do="write n1 value=1"></ds-at>\n  <ds-at time="400ms" do="cut"></ds-at>\n  <ds-at time="500ms" do="write n2 value=2"></ds-at>\n  <ds-at time="900ms" do="read n1"></ds-at>\n</ds-cap-theorem>',
  },
  quorums: {
    description: 'How many replicas each side of a partition still reaches.',
    markup: '<ds-cap-theorem picture="quorums" scenario="default" time="1400ms"></ds-cap-theorem>',
  },
  overlap: {
    description:
      'The write set, the read set and their overlap. The sets are the first W replicas to acknowledge the latest write, and the first R to answer the read after it. Choose them with `to` and `from`. Each card in a set is what that replica stored or answered.',
    markup:
      '<ds-cap-theorem picture="overlap" replicas="5" write-quorum="3" read-quorum="3" no-write-back scenario="none" read-rate="0" write-rate="0" time="1500ms">\n  <ds-at time="0s" do="write key=name value=Alex"></ds-at>\n  <ds-at time="500ms" do="write to=n1,n2,n3 key=name value=Sam"></ds-at>\n  <ds-at time="1s" do="read from=n5,n4,n3 key=name"></ds-at>\n</ds-cap-theorem>',
  },
  versions: {
    description:
      'Vector clocks on equal replicas, and a read that returns concurrent versions. The last four generations of a key stand under the replicas that wrote them. A write descends from all that its replica holds, so two are concurrent if they are sent at the same time, across a `cut`, or `to` different replicas.',
    markup:
      '<ds-cap-theorem picture="versions" choose="ap" resolve="siblings" names="Sx, Sy, Sz" scenario="none" read-rate="0" write-rate="0" time="5s">\n  <ds-at time="0s" do="write Sx value=D1"></ds-at>\n  <ds-at time="1s" do="write Sx value=D2"></ds-at>\n  <ds-at time="2s" do="write Sy value=D3; write Sz value=D4"></ds-at>\n  <ds-at time="3s" do="read Sx"></ds-at>\n  <ds-at time="4s" do="write Sx value=D5"></ds-at>\n</ds-cap-theorem>',
  },
  availability: {
    description: 'Lamp A goes out, because a replica reaches too few others to answer.',
    markup: '<ds-cap-theorem picture="availability" scenario="default" time="1400ms"></ds-cap-theorem>',
  },
  'trade-off': {
    description: 'Which promise a partition breaks, beside the answers that the clients get.',
    markup:
      '<ds-cap-theorem picture="trade-off" replicas="2" scenario="none" read-rate="0" write-rate="0" time="1500ms">\n  <ds-at time="0s" do="write n1 value=1"></ds-at>\n  <ds-at time="400ms" do="cut"></ds-at>\n  <ds-at time="500ms" do="write n2 value=2"></ds-at>\n  <ds-at time="500ms" do="read n1"></ds-at>\n</ds-cap-theorem>',
  },
  responses: {
    description: 'What each of the four clients was last told, inside the triangle.',
    markup:
      '<ds-cap-theorem picture="responses" replicas="2" choose="ap" scenario="default" time="1400ms"></ds-cap-theorem>',
  },
};

export const subjects = {
  'intro-quorums':
    'N, R and W, and whether the read meets the write. With your own `partition` or its times, the story shows which side still has a quorum instead.',
  'intro-conflict':
    'What becomes of two concurrent writes once the partition has healed. Without `choose`, the store is AP.',
  'intro-choice':
    'What each side answers during the partition. With five or more replicas, the default partition cuts off the largest minority.',
};

export const targets = 'A target is a replica (`n1`, …), `last`, `crashed` or `random`.';

export const guarantees = {
  linearizable: 'A single copy of the data could have produced every response.',
  available: 'Every request to a live node is answered.',
  'no-stale-read': 'No read returns an overwritten value.',
  'no-lost-write': 'No confirmed write is lost.',
};

export const events = {
  'cap.request':
    '`client` sent operation `op` on `key` to `node`. `request` is its number, and `value` is the value to write.',
  'cap.response':
    '`client` received `value` from `node` for operation `op` on `key`, after `latency` ms. `request` is its number. `stale` is true if a read returned an overwritten value.',
  'cap.refused':
    "`node` did not complete operation `op` on `key` for `client`. `request` is its number, and `value` is the value to write. `reason` is `'no-read-quorum'`, `'no-write-quorum'`, `'timed-out'` or `'down'`. After `'no-write-quorum'` or `'timed-out'`, a write may still take effect.",
  'cap.partition': 'The replicas were partitioned into `groups`.',
  'cap.heal': 'The last cut was healed.',
  'cap.conflict': '`node` found two concurrent `versions` of `key`, each as `{value, node, clock}`.',
  'cap.resolved':
    '`node` resolved a conflict on `key` with the rule in `by`. `kept` is the surviving value, and `lost` lists the discarded values, separated by spaces.',
  'cap.verdict':
    'The result of the `consistent` or `available` check changed. `witness` lists operations that cannot be linearized, in the same format as the readout.',
  'fault.wipe': '`node` lost its disk. `lost` is the number of versions that existed nowhere else.',
};

export const conditions = {
  together: 'Every replica runs, and there is no partition.',
  cut: 'The network is split into groups.',
};
