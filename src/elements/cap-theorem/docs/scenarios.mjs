/** What happens in each scenario of `<ds-cap-theorem>`, other than its figures. */
export const summaries = {
  default:
    'Under steady traffic, a partition cuts one of three replicas off. That replica returns errors to stay consistent (CP), until the partition heals.',
  'bank-balance':
    'A client withdraws 80 from a balance of 100 during a partition. The replica that is cut off returns an error instead of the old balance, and rejects a second withdrawal (CP).',
  'dns-lookup':
    'An address changes during a partition. The replica that is cut off keeps answering with the stale address (AP), and gets the new one after the partition heals.',
  'minority-client':
    'Two of five replicas are cut off. Their clients get errors, but the other three replicas keep answering.',
  'no-partition-latency':
    'There is no partition, but each request still waits for a majority (CP). The system then switches to AP, where the nearest replica answers at once, and latency falls.',
  'ca-surprise':
    'A system that assumes a reliable network (CA) is partitioned, and each side continues alone. After the partition heals, one of two confirmed writes is discarded.',
  'quorum-overlap':
    'With read and write quorums of one, a read misses a write during a partition. With quorums of two, a read finds the latest write, but the replica that is cut off cannot confirm one.',
  'write-back':
    'Without write-back, one quorum read returns a new value and the next returns the old one. With write-back, a replica that cannot store the new value on a second replica rejects the read.',
  intro:
    'A partition cuts one of three replicas off. The majority keeps serving, but that replica returns an error to stay consistent (CP). Steady traffic starts after the partition heals.',
  'intro-custom':
    'This scenario tells the same story as `intro`, but does not change the read and write rates afterwards.',
  'intro-choice':
    'During a partition, one client writes on the majority’s side and another reads on the other side. With the default choice (CP), the write succeeds and the read gets an error.',
  'intro-quorums':
    'A write reaches two of three replicas, and a read asks two. The two sets share a replica, so the read finds the write.',
  'intro-conflict':
    'Both sides of a partition accept a write to the same key (AP). After the partition heals, the later timestamp wins, and the other confirmed write is lost.',
};
