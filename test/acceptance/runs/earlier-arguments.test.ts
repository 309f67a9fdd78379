/** A saved run replays as it was saved, even if a model now reads one of its arguments differently. */
import { parseCommands } from '../../../src/story/markup/commands.ts';
import type { Recipe } from '../../../src/story/run/recipe.ts';
import { Run } from '../../../src/story/run/run.ts';
import { readSnapshot } from '../../../src/story/run/read-snapshot.ts';
import { takeSnapshot } from '../../../src/story/run/snapshot.ts';
import { specsOf } from '../../../src/story/settings/specs.ts';
import { assert } from '../../assert.ts';
import { conceptOf, runOf } from '../../golden.ts';

/** A command at 1 s, and the hash at 2 s in a build that guessed the types of arguments from their names. */
const recorded = [
  ['raft-cluster', 'remove n1 joint=no', '4dcb005454403eb1'],
  ['raft-cluster', 'add joint=perhaps', '3bbad3802b096e31'],
  ['service-mesh', 'push-config bad=yes', 'e83a1a6c50884b7a'],
  ['service-mesh', 'fail payment share=25%', 'f27e3bc985c4445d'],
  ['load-balancer', 'request count=five', '390a9d370cd34a87'],
  ['load-balancer', 'request count=2.5 path=42', '05f6a773d63a2c02'],
  ['load-balancer', 'request count=500', 'd570bf9a5f83b2f7'],
  ['load-balancer', 'warm-up ms=2s', '4d2ecc6332204e3a'],
  ['hash-ring', 'add-key key=cart at=25%', '664a3eded6b1f747'],
  ['cap-theorem', 'choose AP', '8d7491da35be45a0'],
  ['network-partition', 'cut groups=n1,n2|n3,n4 kind=odd', 'f7fd48343c600e9c'],
  ['paxos', 'cut n1 add=yes', 'f60a2b4aac63ed13'],
] as const;

for (const [slug, command, hash] of recorded)
  describe(`a run of ${slug} with "${command}"`, () => {
    async function setUp() {
      const concept = await conceptOf(slug);
      const specs = specsOf(concept);
      const { recipe } = runOf(concept, { scenario: 'none', seed: '1' });
      const parsed = parseCommands(command);
      assert.ok(parsed.ok);

      function play(played: Recipe) {
        const run = new Run(concept, specs, played);
        run.seek(2000);
        return run;
      }
      const replayedHash = (saved: object) =>
        play(readSnapshot(JSON.stringify(saved), slug, specs, recipe.settings, concept).recipe).timeline.hash();

      const run = play({ ...recipe, actions: [{ ...parsed.commands[0]!, timeMs: 1000 }] });
      const { actions, branch, timeline } = run;
      const saved = takeSnapshot({
        concept,
        tag: slug,
        specs,
        recipe,
        actions,
        timeMs: 2000,
        branch,
        hash: timeline.hash(),
      });
      return { saved, replayedHash, action: parsed.commands[0]! };
    }

    it('keeps its former meaning if an earlier build saved it', async () => {
      const { saved, replayedHash, action } = await setUp();
      assert.equal(replayedHash({ ...saved, actions: [{ time: 1000, ...action, by: 'scenario' }], hash }), hash);
    });

    it('keeps its present meaning if it is saved now', async () => {
      const { saved, replayedHash } = await setUp();
      assert.equal(replayedHash(saved), saved.hash);
    });
  });
