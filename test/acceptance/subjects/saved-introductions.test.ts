/** A saved run keeps its introduction, even on a tag that would choose another. */
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { opened, play } from '../play/experiments.ts';
import type { Played } from '../play/experiments.ts';

describe('a saved run of an introduction that the tag no longer chooses', () => {
  useIdleObservers();

  for (const [slug, attributes, scenario] of [
    ['hash-ring', 'servers="4" vnodes="8"', 'intro-full'],
    ['load-balancer', 'algorithm="least-connections"', 'intro'],
    ['network-partition', 'names="London, Dublin"', 'intro-custom'],
    ['service-mesh', 'services="orders,billing"', 'intro-full'],
    ['message-queue', 'delivery="exactly-once"', 'intro-stream'],
  ] as const)
    it(`replays on <ds-${slug} ${attributes}> with its state, picture and caption`, async () => {
      const shown = ({ run, moment, narration }: Played) => [
        run.timeline.hash(),
        moment.settings['picture'],
        narration.caption?.text,
      ];
      const before = await opened(slug, `${attributes} scenario="${scenario}"`);
      play(before, 8);
      const session = await opened(slug, attributes);
      const own = session.recipe;

      session.restore(before.run.recipe, before.nowMs);
      await session.playhead.seeking.arrived();
      assert.deepEqual(shown(session), shown(before));

      session.unrestore();
      assert.deepEqual(session.recipe.settings, own.settings);
    });

  it('keeps its names after a switch has led to another subject, and back to the tag’s own value', async () => {
    const attributes = 'fault="slow h2 factor=10"';
    const before = await opened('service-mesh', attributes);
    for (let presses = 0; presses < 2; presses++) before.whatIf.switch!.choose(1 - before.whatIf.switch!.position);
    const session = await opened('service-mesh', attributes);
    assert.notEqual(before.run.recipe.scenario, session.run.recipe.scenario);

    const { names: _, ...saved } = before.run.recipe.settings;
    session.restore({ ...before.run.recipe, settings: saved }, 0);
    assert.equal(session.moment.name('h2'), before.moment.name('h2'));
  });
});
