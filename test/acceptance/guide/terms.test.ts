/** Folds start closed and answers need a press, so a term that only they use is lost on a reader who just scrolls. */
import { assert } from '../../assert.ts';
import { attribute, guide, tagsIn, textOf, withClass } from './page.ts';

const termsByChapter = {
  cap: ['distributed system', 'eventual consistency', 'strong consistency', 'partition tolerance', 'quorum'],
  consensus: ['total order', 'election timeout', 'split vote', 'random timeouts', 'AppendEntries'],
  replication: ['primary', 'acknowledgement', 'replication lag', 'read replicas', 'failover'],
  partitions: ['split brain', 'clock skew', 'vector clock', 'fencing token'],
  observability: ['observability', 'latency', 'percentile', 'structured logs', 'sampling'],
  mesh: ['sidecar proxy', 'circuit breaker', 'mTLS', 'control plane'],
  hashing: ['ring', 'range', 'virtual nodes', 'hot key'],
  balancing: ['round robin', 'least connections', 'IP hash', 'health check'],
  queues: [
    'Kafka',
    'offset',
    'consumer group',
    'event sourcing',
    'in sync',
    'at-most-once',
    'read_committed',
    'dead letter queue',
  ],
  commit: ['two-phase commit', 'idempotency key', 'outbox', 'compensation'],
  yours: ['exponential backoff', 'retry budget', 'load shedding'],
};

describe('the prose of the guide’s steps', () => {
  for (const [id, terms] of Object.entries(termsByChapter))
    it(`introduces ${terms.join(', ')}`, () => {
      const chapter = withClass(guide, 'chapter').find((tag) => attribute(tag, 'id') === id)!;
      const paragraphs = withClass(chapter, 'steps')
        .flatMap(tagsIn)
        .filter((tag) => tag.tagName === 'p' && tag.attrs.length === 0);
      const prose = paragraphs.map(textOf).join(' ').replace(/\s+/g, ' ').toLowerCase();
      for (const term of terms) assert.ok(prose.includes(term.toLowerCase()), term);
    });
});
