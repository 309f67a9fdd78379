/** A page takes the beats of a built-in figure from a store. The command line always rehearses, and so is the judge. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { rehearsals } from '../../../src/story/figure/rehearsals.ts';
import { rehearse } from '../../../src/story/figure/rehearse.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { figureNames, open, positionsOf, sharedFigure, tagOf } from './support.ts';

/** Asserts that a page finds what a rehearsal does. Returns whether it did so without testing a caption. */
async function isStored(diagram: Diagram): Promise<boolean> {
  const conditions = conditionsOf(diagram.concept);
  let tests = 0;
  const hold: typeof conditions.hold = (when, moment) => (tests++, conditions.hold(when, moment));
  const found = await rehearse(diagram, diagram.story, { ...conditions, hold }, undefined, rehearsals);
  for (const key of ['beats', 'paces', 'longest', 'isComplete'] as const)
    assert.deepEqual(found[key], diagram.rehearsal![key], key);
  return tests === 0;
}

/** As `isStored`, but it stops at the first test of a caption, and so compares nothing. */
async function needsRun(diagram: Diagram): Promise<boolean> {
  const conditions = conditionsOf(diagram.concept);
  let hasTested = false;
  const hold = (): boolean => (hasTested = true);
  await rehearse(diagram, diagram.story, { ...conditions, hold }, () => !hasTested, rehearsals);
  return hasTested;
}

const named = await Promise.all(slugs.map(async (slug) => [slug, await figureNames(slug)] as const));

describe('the stored rehearsal', () => {
  for (const [slug, names] of named)
    for (const name of names)
      it(`of ${slug} ${name} is what a run finds, also with other words, and not with the switch pressed`, async () => {
        const [built, switched] = await positionsOf(await sharedFigure(slug, name));
        assert.ok(await isStored(built), 'run npm run figures');
        assert.ok(await needsRun(switched));
        const own = built.concept.nodes(startRun(built.story).timeline.state).map((_, at) => `Lange Straße ${at}`);
        await isStored(await open(tagOf(slug, name, `lang="de" names="${own}, server=Rechner, x=Tassen"`)));
      });

  const figure = (attributes: string, children = '') => open(tagOf('checkout', 'double-charge', attributes, children));

  it('serves a checkout in any language, with any names and in any view', async () => {
    for (const attributes of ['lang="ja"', 'names="Till, Lender"', 'view="2d" label="Twice" speed="2" until="900ms"'])
      assert.ok(await isStored(await figure(attributes)), attributes);
  });

  it('gives way to a run for a checkout with another setting, seed or child', async () => {
    for (const attributes of ['retries="2"', 'latency="20ms"', 'seed="2"'])
      assert.ok(!(await isStored(await figure(attributes))), attributes);
    for (const child of [
      '<ds-at time="750ms" do="crash n2"></ds-at>',
      '<ds-note time="500ms">Wait.</ds-note>',
      '<ds-at time="300ms" when="charges=2"></ds-at>',
    ])
      assert.ok(!(await isStored(await figure('', child))), child);
  });

  it('of a message-queue whose nodes come and go holds only for its own names', async () => {
    assert.ok(await isStored(await open(tagOf('message-queue', 'event-replay', 'lang="de"'))));
    assert.ok(!(await isStored(await open(tagOf('message-queue', 'event-replay', 'names="Shop"')))));
  });
});
