/** The protocols that need a quorum tell the truth at every size, both in their figures and as their nodes crash. */
import { playedSpan } from '../../../../src/story/figure/span.ts';
import { assert } from '../../../assert.ts';
import { open } from '../../figures/support.ts';
import { playScript, verifyFigure } from '../support/verify.ts';
import { watchedOracle } from './watched-oracle.ts';

const protocols = {
  abd: {
    action: 'write',
    clients: 2,
    count: 'replicas',
    sizes: [1, 2, 3, 4, 7],
    rule: 'skip-write-back',
    tags: ['clients="1"', 'clients="2"', 'clients="4" replicas="6"', 'replicas="1"', 'clients="1" replicas="2"'],
    statuses: ['blocked', 'tolerated', 'client-stopped', 'at-rest', 'awaits-acks', 'awaits-versions'],
  },
  paxos: {
    action: 'propose',
    clients: 2,
    count: 'acceptors',
    sizes: [1, 2, 3, 4, 7],
    rule: 'ignore-accepted',
    tags: ['proposers="1"', 'proposers="4" acceptors="6"', 'acceptors="1"'],
    statuses: ['blocked-chosen', 'blocked', 'tolerated-chosen', 'tolerated', 'proposer-stopped', 'is-chosen'],
  },
  pbft: {
    action: 'append',
    clients: 1,
    count: 'replicas',
    sizes: [4, 5, 6, 7],
    rule: 'trust-primary',
    tags: ['replicas="6"', 'clients="3" replicas="7"'],
    statuses: ['blocked', 'no-primary', 'liar-decides', 'tolerated', 'client-stopped', 'awaits-replies'],
  },
};

for (const [slug, { action, clients, count, sizes, rule, tags, statuses }] of Object.entries(protocols))
  describe(slug, () => {
    it('says what follows as its nodes crash one by one and recover, before and after a request', async () => {
      const { concept, oracle, checked } = await watchedOracle(slug);
      for (const size of sizes) {
        const ids = Array.from({ length: clients + size }, (_, at) => `n${at + 1}`);
        const outages = [ids, [...ids].reverse()].flatMap((order) => [
          ...order.map((target) => ({ action: 'crash', target })),
          ...order.map((target) => ({ action: 'recover', target })),
        ]);
        const steps = [...outages, { action, target: 'n1' }];
        const actions = [0, 1000].flatMap((fromMs) => steps.map((step, at) => ({ ...step, timeMs: fromMs + at })));
        playScript(concept, oracle, { settings: { [count]: String(size) }, actions, untilMs: 2000 });
      }
      assert.deepEqual(
        statuses.filter((key) => !checked.has(`${slug}.text.${key}`)),
        [],
      );
    });

    it('has true captions at other sizes, with and without its rule', async () => {
      const { concept, oracle, checked } = await watchedOracle(slug);
      for (const attributes of tags.flatMap((tag) => [tag, `${tag} ${rule}`])) {
        const diagram = await open(`<ds-${slug} ${attributes}></ds-${slug}>`);
        const play = { recipe: diagram.story.recipe, span: playedSpan(diagram)!, presses: [1], button: 0 };
        assert.equal(verifyFigure(concept, oracle, play)?.message ?? '', '');
      }
      assert.deepEqual(
        Object.keys(oracle.claims).filter((id) => id.startsWith(`${slug}.note.`) && !checked.has(id)),
        [],
      );
    });
  });
