/** What a figure shows once the reader has broken something at its ending. */
import type { Action } from '../../../src/models/kernel/model.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { protocolSlugs } from '../../golden.ts';
import { figureNames, sharedFigure } from './support.ts';
import { withSteps } from '../../../src/story/run/telling.ts';

/** A figure's ending, and the same moment after the reader's action. */
async function around(slug: string, name: string, action: Action) {
  const diagram = await sharedFigure(slug, name);
  const { concept, story, settings } = diagram;
  const run = startRun(story);
  const look = async () => {
    const moment = momentOf(story, run, { settings, tall: true });
    await concept.growth?.load(moment);
    const { strong, rest } = concept.sentence(moment);
    return { picture: pictureOf(concept, moment), sentence: `${strong} ${rest}` };
  };
  run.seek(playedSpan(diagram)!.endMs);
  const before = await look();
  assert.ok(run.act(action, 'user', withSteps(run.telling)).ok);
  return { before, after: await look() };
}

describe('free play', () => {
  for (const [slug, name, action, mark] of [
    ['checkout', 'idempotency-key', { action: 'crash', target: 'n2' }, 'Known key'],
    ['checkout', 'double-charge', { action: 'crash', target: 'n2' }, 'Each request counts'],
    ['network-partition', 'split-brain', { action: 'cut' }, 'n1/discarded'],
    ['hash-ring', 'key-lookup', { action: 'crash', target: 's2' }, 'Owns cart:17'],
    ['replication', 'replication-lag', { action: 'crash', target: 'r1' }, 'Stale read'],
    ['two-phase-commit', 'one-votes-no', { action: 'crash', target: 'c1' }, '/answer'],
  ] as const)
    it(`in ${slug} ${name} drops "${mark}"`, async () => {
      const { before, after } = await around(slug, name, action);
      assert.deepEqual(
        [before, after].map(({ picture }) => JSON.stringify(picture).includes(mark)),
        [true, false],
      );
    });

  it('in message-queue says that the broker of a queue has crashed', async () => {
    const { after } = await around('message-queue', 'visibility-timeout', { action: 'crash', target: 'b1' });
    assert.match(after.sentence, /^No broker is running/);
  });

  for (const slug of protocolSlugs)
    it(`in ${slug} counts only the nodes that are drawn`, async () => {
      for (const name of await figureNames(slug)) {
        const { picture, sentence } = (await around(slug, name, { action: 'crash', target: 'n2' })).after;
        const [, counted] = /\d+ of (\d+) nodes/.exec(sentence) ?? [];
        if (counted) assert.equal(Number(counted), picture.nodes.length, `${name}: ${sentence}`);
      }
    });
});
