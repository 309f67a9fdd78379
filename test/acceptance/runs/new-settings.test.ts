/** One more line in a model's table of settings reaches the model, and changes no run that leaves it at its default. */
import type { SettingSpec } from '../../../src/models/kernel/settings.ts';
import { Run } from '../../../src/story/run/run.ts';
import { readSnapshot } from '../../../src/story/run/read-snapshot.ts';
import { takeSnapshot } from '../../../src/story/run/snapshot.ts';
import { specsOf } from '../../../src/story/settings/specs.ts';
import { assert } from '../../assert.ts';
import { conceptOf, runOf, modelSlugs } from '../../golden.ts';

const added: SettingSpec = { kind: 'duration', fallback: 100, change: 'live', isOptional: true };
const from = { scenario: 'default', seed: '1' };

describe('a new optional setting', () => {
  // The settings of a system belong to its parts and links.
  const simple = modelSlugs.filter((slug) => slug !== 'system').map((slug) => [slug, {}] as const);
  for (const [slug, written] of [...simple, ['replication', { mode: 'leaderless' }] as const])
    it(`of ${[slug, ...Object.values(written)].join(', ')} is live, and keeps runs that were saved before it`, async () => {
      const before = await conceptOf(slug);
      const { settings: table } = (await import(`../../../src/models/${slug}/settings.ts`)) as {
        readonly settings: Record<string, SettingSpec>;
      };
      const old = runOf(before, from, written);
      old.seek(before.pace);
      const { recipe, actions, nowMs: timeMs, branch, timeline } = old;
      const specs = specsOf(before);
      const saved = takeSnapshot({
        concept: before,
        tag: slug,
        specs,
        recipe,
        actions,
        timeMs,
        branch,
        hash: timeline.hash(),
      });

      table['added'] = added;
      try {
        const concept = { ...before, settings: { ...before.settings, added } };
        // The page that opens the saved run uses the new setting.
        const page = runOf(concept, from, { ...written, added: '2s' });
        const addedUs = ({ timeline: { state } }: typeof page) =>
          (state as { config: { addedUs?: number } }).config.addedUs;
        assert.equal(addedUs(page), 2_000_000);

        const read = readSnapshot(JSON.stringify(saved), slug, specsOf(concept), page.settings, concept);
        const run = new Run(concept, specsOf(concept), read.recipe);
        run.seek(read.timeMs);
        assert.equal(run.timeline.hash(), read.hash);

        const set = (value: string) =>
          assert.ok(run.act({ action: 'set', args: { name: 'added', value } }, 'script').ok);
        set('5ms');
        assert.equal(addedUs(run), 5000);
        set('100ms');
        assert.equal(addedUs(run), undefined);
        assert.deepEqual(run.timeline.config, timeline.config);
      } finally {
        delete table['added'];
      }
    });
});
