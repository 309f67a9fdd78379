// The elements in guide order, with their display names and their fallback text for readers without JavaScript.

/**
 * @typedef {object} Entry
 * @property {string} [intro] - The scenario of its bare tag, unless that is `intro`.
 * @property {string} tag
 * @property {string} name
 * @property {string} [topic] - Its section of the gallery, unless that is its name.
 * @property {string[]} [terms] - Other names to find its introduction by.
 * @property {boolean} [isProtocol] - A protocol has no introduction. Its bare tag plays its first figure.
 * @property {string} [chapter] - The id of its chapter in the guide.
 * @property {string} lede
 * @property {string} text
 */

const protocols = [
  {
    tag: 'ds-paxos',
    name: 'Paxos',
    topic: 'Consensus & Raft',
    lede: 'Proposers compete, and a majority of acceptors chooses one value.',
  },
  {
    tag: 'ds-pbft',
    name: 'PBFT',
    topic: 'Consensus & Raft',
    lede: 'Replicas agree on the order of requests, even if one of them lies.',
  },
  {
    tag: 'ds-abd',
    name: 'ABD register',
    topic: 'Replication',
    lede: 'Reads and writes each reach a majority, so no read goes back in time.',
  },
  {
    tag: 'ds-chain-replication',
    name: 'Chain replication',
    topic: 'Replication',
    lede: 'Writes pass along a chain of servers, and the last one answers reads.',
  },
  {
    tag: 'ds-logical-clocks',
    name: 'Logical clocks',
    topic: 'Clocks & ordering',
    lede: 'Nodes count events, so that a cause has a lower timestamp than its effect.',
  },
  {
    tag: 'ds-causal-broadcast',
    name: 'Causal broadcast',
    topic: 'Clocks & ordering',
    lede: 'A node holds a message back until it has those that came before it.',
  },
  {
    tag: 'ds-chandy-lamport',
    name: 'Snapshots',
    topic: 'Clocks & ordering',
    lede: 'Markers record a consistent state of a running system, including messages in flight.',
  },
  {
    tag: 'ds-gossip',
    name: 'Gossip',
    topic: 'Gossip & membership',
    lede: 'Nodes pass an update on to peers that they pick at random.',
  },
  {
    tag: 'ds-swim',
    name: 'SWIM',
    topic: 'Gossip & membership',
    lede: 'Members probe each other, and ask others to check before they suspect one.',
  },
  {
    tag: 'ds-chord',
    name: 'Chord',
    topic: 'Consistent hashing',
    lede: 'A lookup takes shortcuts around a ring to the node that owns a key.',
  },
];

/** @type {Entry[]} */
export const catalogue = [
  {
    tag: 'ds-overview',
    intro: 'intro-regions',
    name: 'Overview',
    chapter: 'overview',
    lede: 'Machines fail and recover while the system continues to serve requests.',
    text: 'Machines fail and recover while the system continues to serve requests.',
  },
  {
    tag: 'ds-cap-theorem',
    name: 'CAP theorem',
    terms: ['Brewer’s theorem'],
    chapter: 'cap',
    lede: 'A network partition separates the replicas: risk a stale answer, or give no answer.',
    text: 'A network partition separates the replicas of a value, so a request gets a stale answer or none.',
  },
  {
    tag: 'ds-raft-cluster',
    name: 'Consensus & Raft',
    terms: ['Raft cluster', 'Raft', 'etcd'],
    chapter: 'consensus',
    lede: 'One leader at a time, chosen by a majority, and one log that every member agrees on.',
    text: 'A gold leader sends heartbeats to cyan followers; writes are committed once a majority holds them.',
  },
  {
    tag: 'ds-replication',
    name: 'Replication',
    terms: [
      'leader-follower replication',
      'primary-backup replication',
      'primary backup',
      'master-slave replication',
      'master slave',
      'single-leader replication',
      'leaders and followers',
      'primary replica',
      'primary secondary',
      'active-passive',
      'log shipping',
      'database replication',
    ],
    chapter: 'replication',
    lede: 'A primary ships its log to replicas; when it answers decides what a crash can lose.',
    text: 'A cyan primary ships its log to purple replicas; unreplicated writes are at risk.',
  },
  {
    tag: 'ds-network-partition',
    name: 'Partitions',
    terms: ['network partition', 'netsplit', 'partition tolerance'],
    chapter: 'partitions',
    lede: 'The network breaks in two, and each side has to decide whether it may still take writes.',
    text: 'The network splits in two; each side has a primary and accepts writes that the other never receives.',
  },
  {
    tag: 'ds-observability',
    name: 'Observability',
    terms: ['monitoring', 'telemetry'],
    chapter: 'observability',
    lede: 'How logs, metrics and traces lead you to the cause of a problem.',
    text: 'Services call each other, and report what happens as logs, metrics and traces.',
  },
  {
    tag: 'ds-service-mesh',
    name: 'Service mesh',
    chapter: 'mesh',
    lede: 'A proxy beside every service encrypts, retries and breaks circuits, transparently to the services.',
    text: 'Services call each other through proxies, which handle failures for them.',
  },
  {
    tag: 'ds-hash-ring',
    name: 'Consistent hashing',
    chapter: 'hashing',
    lede: 'Keys and servers on one circle: about 1/N of the keys move when a server comes or goes.',
    text: 'A ring of servers; each key belongs to the next server clockwise.',
  },
  {
    tag: 'ds-load-balancer',
    name: 'Load balancing',
    chapter: 'balancing',
    lede: 'One of eight algorithms spreads requests over backends, and health checks detect failures.',
    text: 'A purple balancer passes the requests of blue clients on to cyan backends, and probes their health.',
  },
  {
    tag: 'ds-message-queue',
    intro: 'intro-stream',
    name: 'Event streaming',
    terms: ['Kafka'],
    chapter: 'queues',
    lede: 'Producers append to logs, groups of consumers read at their own pace, and nothing is lost in between.',
    text: 'Producers send records to a broker, and consumers read them at their own pace.',
  },
  {
    tag: 'ds-two-phase-commit',
    name: 'Two-phase commit',
    chapter: 'commit',
    lede: 'Several databases commit a transaction together, or none of them does, whatever crashes in between.',
    text: 'A coordinator with a crown asks purple databases for their votes; those that said yes are locked until they know the decision.',
  },
  {
    tag: 'ds-checkout',
    name: 'Orders & payments',
    chapter: 'commit',
    lede: 'A shop charges a card at a bank without a shared transaction, so it must cope with a lost reply.',
    text: 'A shop asks a bank to charge a card, over a network that can lose messages.',
  },
  {
    tag: 'ds-system',
    name: 'Your own system',
    topic: 'Caches & overload',
    chapter: 'yours',
    lede: 'Clients, services, caches and databases of your own, described in a line of text and simulated request by request.',
    text: 'Requests travel from clients through the parts of a system, and wait where a part is busy.',
  },
  ...protocols.map((entry) => ({
    ...entry,
    isProtocol: true,
    text: entry.lede,
  })),
];
