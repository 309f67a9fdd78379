import { definitionOf } from '../../src/protocols/testing.ts';
import type { Networked } from '../../src/story/notation.ts';
import { dryRun } from '../../src/story/run/dry-run.ts';
import { startRun } from '../../src/story/story.ts';
import type { Story } from '../../src/story/story.ts';
import { assert } from '../assert.ts';
import { slugs } from '../golden.ts';
import { builtIn, protocol } from './stories.ts';
import type { Attributes } from './stories.ts';

/** Accepts every link that carries a message, and rejects one with an unknown end. */
function assertKnowsLinks(story: Story): void {
  const run = startRun(story);
  const links = new Set<string>();
  for (let step = 1; step <= 300; step++) {
    run.seek((step * story.concept.pace) / 20);
    for (const { message } of (run.timeline.state as Networked).network.inFlight.values())
      if (message.from !== message.to) links.add(`${message.from}>${message.to}`);
  }
  for (const action of ['drop', 'delay']) {
    for (const target of links) assert.ok(run.act({ action, target }, 'script').ok, `${action} ${target}`);
    for (const target of ['n1>n999', 'foo-bar']) {
      const result = run.act({ action, target }, 'script');
      assert.equal(result.ok || result.reason, `there is no link ${target}`);
    }
  }
}

describe('the links that drop and delay accept', () => {
  const diagrams: readonly (readonly [string, Attributes?])[] = [
    // The ring sends no messages, and a system has links of its own.
    ...slugs.filter((slug) => slug !== 'hash-ring' && slug !== 'system').map((slug) => [slug] as const),
    ['network-partition', { policy: 'fencing-token' }],
    ['replication', { mode: 'leaderless' }],
    ['service-mesh', { mode: 'ambient' }],
  ];
  for (const [slug, attributes = {}] of diagrams)
    it([slug, ...Object.values(attributes)].join(' '), async () => assertKnowsLinks(await builtIn(slug, attributes)));

  it('a protocol', async () => assertKnowsLinks(protocol(await definitionOf('swim-membership'))));

  it('reports a rule that never matches a node that joined later', async () => {
    const { concept, specs, recipe } = protocol({ roles: { server: { count: 2, onMessage() {} } } });
    const actions = [
      { timeMs: 0, action: 'join' },
      { timeMs: 10, action: 'drop', target: 'S3>S1' },
    ];
    const input = { concept, specs, recipe: { ...recipe, actions }, own: [0, 2] as const, endMs: 1000 };
    assert.match(JSON.stringify(await dryRun(input, () => true)), /no message travels on S3>S1/);
  });
});
