export const subjects = {
  'intro-token':
    'The holder of the lock pauses until its lease has expired, and storage rejects its late write. The network stays whole unless you describe a partition.',
  'intro-merge': 'The value that is left of two concurrent writes after the network heals.',
  'intro-policy':
    'What stops the old primary, if anything, and which side can write. The partition stays unless you set `heal-at`.',
};

export const layers = {
  heartbeats: 'Heartbeats, and the labels that say whom a node no longer hears.',
  crowns:
    'The crown and colour of each primary, and the callout on a split brain. Without them, it looks like any replica.',
  epochs: 'The epoch or fencing token of each primary.',
  clocks: 'Vector clocks.',
  stamps:
    'The timestamps or vector clocks of two writes that are compared, and the nodes’ clocks. The run starts at 9:00:00.',
  majority: 'The votes that each side of a partition can gather.',
  sides: 'The names of the sides.',
  values: 'The cards with the values that each node holds.',
};

export const optionalLayers = {
  directions:
    'A green arrow on each link that is cut in one direction only. It points to the node that can still hear.',
  peers:
    'Draws all nodes as equals, as in a store without a primary. Their roles show again once the reader acts, or if `mention` has `policy`.',
  'version-tables':
    'In the pictures `siblings` and `last-write-wins`, each of two nodes has a table of up to two versions, with their vector clocks or timestamps.',
};

export const pictures = {
  whole: {
    description: 'Every node with its role, epoch and vector clock, and the messages between them.',
    markup: '<ds-network-partition picture="whole" scenario="default" time="4700ms"></ds-network-partition>',
  },
  primaries: {
    description: 'Which nodes act as a primary, and which value each one holds.',
    markup: '<ds-network-partition picture="primaries" scenario="default" time="4700ms"></ds-network-partition>',
  },
  'failure-detection': {
    description: 'A replica stops hearing its primary, and cannot tell a partition from a crash.',
    markup:
      '<ds-network-partition picture="failure-detection" nodes="2" scenario="default" time="2400ms"></ds-network-partition>',
  },
  'split-brain': {
    description: 'Both sides take writes, and both confirm them to their clients.',
    markup:
      '<ds-network-partition picture="split-brain" nodes="2" scenario="default" time="5500ms"></ds-network-partition>',
  },
  'last-write-wins': {
    description:
      'A table compares the writes of a split brain. The one with the later timestamp stays, and the other is lost. With more than two nodes, the table appears once the conflict is settled, and only the nodes that accepted the two writes are then drawn.',
    markup:
      '<ds-network-partition picture="last-write-wins" nodes="2" resolve="lww" scenario="default" time="7200ms"></ds-network-partition>',
  },
  timestamps: {
    description:
      'Two nodes stand behind the table of `last-write-wins` from the start. Once both have taken a write, lines join the true time of each write to its timestamp. They cross if a wrong clock lets the older write win. An error too large for the axes stays in the table.',
    markup: '<ds-network-partition picture="timestamps" scenario="clock-skew" time="7200ms"></ds-network-partition>',
  },
  siblings: {
    description:
      'A table compares the vector clocks of two writes. Both stay if neither saw the other, and a later one that saw the first replaces it. With two nodes, the table stands from the start. With more, it appears once the outcome is settled, and only the nodes that accepted the two writes are then drawn. For equal nodes that all take writes and reads, use the picture `versions` of `ds-cap-theorem`.',
    markup:
      '<ds-network-partition picture="siblings" nodes="2" scenario="default" time="7200ms"></ds-network-partition>',
  },
  merge: {
    description:
      'From the start, each of two nodes has a column with what it holds. After a merge, the columns show what each held before, above what both hold now.',
    markup: '<ds-network-partition picture="merge" scenario="crdt" time="7200ms"></ds-network-partition>',
  },
  fencing: {
    description: 'A node has the other switched off before it acts alone.',
    markup:
      '<ds-network-partition picture="fencing" nodes="2" policy="stonith" scenario="default" time="4s"></ds-network-partition>',
  },
  majority: {
    description: 'Only the side with most of the votes has a primary.',
    markup:
      '<ds-network-partition picture="majority" nodes="3" policy="quorum" partition="1|2" scenario="default" time="5500ms"></ds-network-partition>',
  },
  lease: {
    description: 'Which node holds the lock, and how much of its lease is left.',
    markup: '<ds-network-partition picture="lease" scenario="lease" time="3s"></ds-network-partition>',
  },
  tokens: {
    description: 'As `lease`, with each holder’s fencing token, and the storage that rejects a stale one.',
    markup: '<ds-network-partition picture="tokens" scenario="fencing-token" time="7700ms"></ds-network-partition>',
  },
};

export const targets =
  'A target is a node (`n1`, …), the fencing device `f1`, the lock service `l1`, the storage `s1`, or a role: `primary`, `replica`, `crashed`, `fenced`, `frozen`, `random`, or the primary or first node of a side (`side-1`, …).';

export const guarantees = {
  'one-primary': 'At most one node can accept writes at a time.',
  'no-conflict': 'No concurrent versions are found.',
  'no-lost-write': 'No accepted write is lost.',
};

export const events = {
  'partition.cut': 'A partition of the given `kind` split the nodes into `groups`.',
  'partition.heal': 'The partition healed. `left` is the number of one-way links that are still cut.',
  'partition.vanished':
    'A message of the given `kind`, with the id `message`, was lost between `from` (also in `node`) and `to` (also in `peer`).',
  'partition.suspect': '`peer` (also in `by`) now suspects that `node` has failed.',
  'partition.promote': '`node` became a primary in `epoch`. `token` is true if the epoch is also its fencing token.',
  'partition.step-down': '`node` stepped down in `epoch`, for the given `reason`.',
  'partition.write':
    '`node` answered client `peer`, which wrote `value` to `key`. `clock` is the vector clock. If `accepted` is false, `reason` says why.',
  'partition.fence':
    '`peer` (also in `by`) asked to power off `target` (also in `node`). `ok` is true if it succeeded.',
  'partition.token':
    'Storage `node` checked fencing `token` from `peer` against the `highest` it has seen. `accepted` is the result.',
  'partition.conflict': '`node` found concurrent `versions` of `key`, each as `{id, value, clock, timestamp, node}`.',
  'partition.merge':
    "`node` merged `key`, keeping the values in `result` and discarding those in `lost`. `strategy` is `'lww'`, `'siblings'`, `'crdt'`, `'app'` or `'epoch'`.",
  'fault.wipe': '`node` lost its disk. `lost` is the number of accepted writes that existed nowhere else.',
};

export const conditions = {
  'two-primaries': 'The network is fully split, and each side has a primary that accepts writes.',
  reconnected: 'A partition has healed, and no link is cut.',
  fenced: 'A node is off because another had it powered off.',
  'same-time': 'The clocks of all nodes agree.',
};
