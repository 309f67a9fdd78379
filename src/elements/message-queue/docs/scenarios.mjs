/** What happens in each scenario of `<ds-message-queue>`, other than its figures and introductions. */
export const summaries = {
  default:
    'Three groups read the same topic, each at its own offsets. A consumer crashes and later rejoins, so its group rebalances twice and processes some records again.',
  'worker-crash':
    'One of three consumers crashes. When its session expires, the group reassigns the partitions and resumes from the committed offsets.',
  rebalance:
    'A third consumer joins a group that reads six partitions, and later one leaves. The cooperative assignor moves only the partitions that must move.',
  'idle-member': 'A group has four consumers but only three partitions, so one consumer has nothing to read.',
  'slow-consumer':
    'One consumer cannot keep up with the producers, so its group falls behind. Two more consumers join, and the three share the partitions.',
  'at-most-once-loss':
    'A consumer crashes after it has committed records that it has not processed, so its group misses them. Then a leader crashes, and more records are lost because the producers do not retry.',
  'at-least-once-duplicate':
    'Offsets are committed every five seconds, and a consumer crashes between two commits. The next owner of its partition processes three records again.',
  'exactly-once':
    'A consumer crashes in the middle of a transaction, which is then aborted. Its input is processed again, but each result counts only once.',
  'broker-failure':
    'A broker crashes, and the partition that it led is unavailable until another broker takes over. No record is lost, and the old leader returns and catches up.',
  'isr-shrinks':
    'Both followers are cut off from the leader in turn, and leave the in-sync set. With only one replica in sync, the leader rejects writes until the links heal.',
  'unclean-election':
    'Both followers crash, and then so does the leader that continued alone. An operator elects a broker that is out of sync, so committed records are lost.',
  replay:
    'A new group reads the log from offset 0 without affecting the first group. The first group is then reset to offset 0, and reads the same records again.',
  retention:
    'Old segments are deleted after five seconds, whether or not they have been read. A slow group falls behind and misses records.',
  compaction:
    'Compaction keeps only the newest record for each key in the older part of the log. A new group then reads the compacted log from the start.',
  'key-ordering':
    'A record’s key decides its partition, and one consumer reads each partition, so records with the same key stay in order.',
  'queue-vs-stream':
    'In a queue, each message goes to one of three consumers, and is deleted once it is acknowledged. A consumer crashes, and its unacknowledged messages are delivered again.',
  'poison-message':
    'One message fails on every consumer that receives it. After three deliveries it is dead-lettered, and the other messages continue.',
  'at-least-once':
    'The only consumer crashes before it commits its offset. It restarts and resumes from the committed offset, so it processes a record twice.',
};
