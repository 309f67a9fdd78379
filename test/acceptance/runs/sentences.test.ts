/** Every event that a scenario emits has a complete description. */
import { commonWords } from '../../../src/languages/en/base.ts';
import { addStrings, translator } from '../../../src/story/text/strings.ts';
import { assert } from '../../assert.ts';
import { conceptOf, sharedRunOf, slugs } from '../../golden.ts';
import { onlyNodes } from '../../../src/story/text/names.ts';

/** Simulates only what no other test has, unless the run's log was full and has lost its start. */
function eventsUpTo(run: ReturnType<typeof sharedRunOf>, endMs: number) {
  run.seek(endMs);
  const logged = run.events(0, Infinity);
  if ((logged[0]?.seq ?? 0) === 0) return logged;
  run.seek(0);
  return run.advance(endMs, () => false).events;
}

describe('events', () => {
  for (const slug of slugs) {
    it(`of ${slug} that its scenarios emit are declared, and their descriptions have no unresolved placeholders`, async function () {
      const concept = await conceptOf(slug);
      addStrings('en', { ...commonWords, ...concept.strings });
      const text = translator('en');
      const types = new Set<string>();
      for (const [scenario, { untilMs }] of concept.scenarios) {
        const run = sharedRunOf(concept, { scenario, seed: '1' });
        for (const event of eventsUpTo(run, Math.min(untilMs ?? Infinity, 60 * concept.pace))) {
          types.add(event.type);
          const spec = concept.events.get(event.type) ?? assert.fail(`${scenario}: ${event.type}`);
          const said = spec.say?.(event, text, onlyNodes()) ?? event.type;
          assert.ok(!said.includes('{') && !/\b[a-z-]+\.say\./.test(said), `${scenario}, ${event.type}: ${said}`);
        }
      }
      assert.ok(types.size > 2, [...types].join());
    });
  }
});
