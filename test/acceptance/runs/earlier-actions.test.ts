/** A saved run replays as it was saved, even if one of its actions now has another default. */
import type { Recipe } from '../../../src/story/run/recipe.ts';
import { readSnapshot } from '../../../src/story/run/read-snapshot.ts';
import { takeSnapshot } from '../../../src/story/run/snapshot.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { open, tagOf } from '../figures/support.ts';

const at = (time: string, command: string) => `<ds-at time="${time}" do="${command}"></ds-at>`;
const isolating = (first: string, second: string) => at('500ms', `cut ${first}`) + at('1s', `cut ${second}`);

/** The hash at 2 s in a build in which an isolation replaced the partition, and one timeout was not a range. */
const recorded = [
  ['raft-cluster', '', isolating('n1', 'n2'), 'cf9de9ad49197bfe'],
  ['raft-cluster', 'partition="2|3"', at('1s', 'cut n5'), '38e5637d436bec00'],
  ['raft-cluster', '', at('0s', 'set election-timeout=200ms') + at('1s', 'crash leader'), '4625771e1eb64848'],
  ['cap-theorem', 'partition-at="600ms" replicas="5"', at('1s', 'cut n5'), '1bd2234b521541ba'],
  ['network-partition', 'nodes="5" partition-at="600ms"', at('1s', 'cut n5'), '6b59be3331196637'],
  ['gossip', '', isolating('n1', 'n2'), '75774fa04986a1fe'],
  ['system', 'flow="users > web-a > api-b > db"', isolating('api-b', 'db'), 'e454cf57ba09a1cd'],
] as const;

for (const [slug, attributes, children, formerHash] of recorded)
  describe(`a saved run of <ds-${slug} ${attributes}>${children}`, () => {
    async function setUp() {
      const { story } = await open(tagOf(slug, 'none', attributes, children));
      const { concept, specs, recipe } = story;

      function play(played: Recipe) {
        const run = startRun({ ...story, recipe: played });
        run.seek(2000);
        return run;
      }
      const replayedHash = (saved: object) =>
        play(readSnapshot(JSON.stringify(saved), slug, specs, recipe.settings, concept).recipe).timeline.hash();

      const { actions, branch, timeline } = play(recipe);
      const hash = timeline.hash();
      const saved = takeSnapshot({ concept, tag: slug, specs, recipe, actions, timeMs: 2000, branch, hash });
      return { saved, replayedHash, written: actions.map(({ timeMs: time, ...action }) => ({ time, ...action })) };
    }

    it('keeps its former meaning if an earlier build saved it', async () => {
      const { saved, replayedHash, written } = await setUp();
      assert.equal(replayedHash({ ...saved, actions: written }), formerHash);
    });

    it('keeps its present meaning if it is saved now', async () => {
      const { saved, replayedHash } = await setUp();
      assert.notEqual(saved.hash, formerHash);
      assert.equal(replayedHash(saved), saved.hash);
    });
  });
