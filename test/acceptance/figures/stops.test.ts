/** Where stepping by caption stops. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { captionsOf } from '../../../src/story/figure/span.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { assertCasesExist, assertNoneBut } from '../../exceptions.ts';
import { slugs } from '../../golden.ts';
import { figurePictures, stages } from '../legibility/figure-pictures.ts';
import { adrift, misreadingsOf } from '../legibility/misreadings.ts';
import { withStandIns } from './own-figure.ts';
import { figureNames, open, positionsOf, sharedFigure, tagOf } from './support.ts';

/** These labels describe a whole picture or a row of it, so they have no single mark to stand by. */
const headings = ['moved', 'before/name'];

const stopsOf = (diagram: Diagram): number[] => diagram.rehearsal!.stopsIn(playedSpan(diagram)!);

/** Asserts that each stop has its caption and clear labels. Returns the captions that have the picture of the one before. */
async function repeatsIn(diagram: Diagram): Promise<string[]> {
  const { concept, story, settings, rehearsal } = diagram;
  const conditions = conditionsOf(concept);
  const beats = rehearsal!.beats.filter(({ text }) => text);
  const stops = stopsOf(diagram);
  assert.deepEqual([stops.length, stops.at(-1)], [beats.length, playedSpan(diagram)!.endMs]);
  const run = startRun(story);
  const pictures: string[] = [];
  for (const [at, { text, caption }] of beats.entries()) {
    run.seek(stops[at]!);
    const moment = momentOf(story, run, { settings, tall: true });
    assert.ok(conditions.hold(captionsOf(diagram)[caption]!.when, moment), text);
    assert.equal(rehearsal!.captionAt(moment)?.text, text);
    await concept.growth?.load(moment);
    // The ending is checked on every screen, and the other stops take turns.
    const screens = at === beats.length - 1 ? stages : [stages[(at + 1) % stages.length]!];
    const misread = figurePictures(diagram, run, screens).flatMap((seen) =>
      [
        ...misreadingsOf(seen),
        ...adrift(seen).filter(({ what }) => !headings.some((id) => what.includes(`(label/${id})`))),
      ].map(({ kind, what }) => `${seen.where}: ${kind}: ${what}`),
    );
    assert.deepEqual(misread, []);
    pictures.push(JSON.stringify(pictureOf(concept, moment), (key, value) => (key === 'spoken' ? '' : value)));
  }
  return beats.flatMap(({ caption }, at) =>
    pictures[at] === pictures[at - 1] ? captionsOf(diagram)[caption]!.text : [],
  );
}

/** The captions that no moment can tell apart from the one before, by figure. */
const unchanged: Record<string, string[]> = {
  // They say that nothing happens.
  'checkout saga': ['checkout.note.left-held'],
  'raft-cluster deposed-leader': ['raft-cluster.note.order-stranded'],
  'replication read-repair': ['replication.note.unread'],
  // They draw a conclusion from the same picture.
  'hash-ring virtual-nodes': ['hash-ring.note.several-heirs', 'hash-ring.note.one-heir'],
  'hash-ring virtual-nodes-crash': ['hash-ring.note.several-heirs', 'hash-ring.note.one-heir'],
};

const named = await Promise.all(slugs.map(async (slug) => [slug, await figureNames(slug)] as const));

describe('the stops', () => {
  for (const [slug, names] of named)
    for (const name of names)
      it(`of ${slug} ${name} each have their caption, clear labels and a picture of their own`, async () => {
        const repeats = [];
        for (const each of await positionsOf(await sharedFigure(slug, name))) repeats.push(...(await repeatsIn(each)));
        assertNoneBut(repeats, unchanged[`${slug} ${name}`]);
      });

  it('have exceptions only in figures that exist', () => {
    const figures = named.flatMap(([slug, names]) => names.map((name) => `${slug} ${name}`));
    assertCasesExist(unchanged, figures);
  });

  it('of a checkout cover the part that plays', async () => {
    const whole = stopsOf(await sharedFigure('checkout', 'saga'));
    assert.deepEqual(stopsOf(await open(tagOf('checkout', 'saga', 'until="700ms"'))), whole.slice(0, 1));
    assert.deepEqual(stopsOf(await open(tagOf('checkout', 'saga', 'time="550ms"'))), [550, ...whole.slice(1)]);
  });
});

describe('a note in a raft-cluster', () => {
  const story = (attributes: string, wait = '') =>
    `<ds-raft-cluster scenario="none" nodes="3" client-rate="0" election-timeout="300ms 600ms" until="1s" auto-pace>${wait}
      <ds-note time="10ms" ${attributes}>First.</ds-note>
      <ds-note time="100ms">Second.</ds-note>
    </ds-raft-cluster>`;

  it('stops in its middle if no message is sent', async () => {
    const [stopMs] = stopsOf(await open(story('')));
    assert.ok(Math.abs(stopMs! - 55) < 5, `${stopMs}`);
  });

  it('stops where its first message is halfway', async () => {
    const diagram = await open(`<ds-raft-cluster scenario="none" nodes="3" client-rate="0" latency="20ms" auto-pace>
      <ds-note when="elections=1">A server asks for votes.</ds-note>
      <ds-note time="+150ms">It leads.</ds-note>
    </ds-raft-cluster>`);
    const run = startRun(diagram.story);
    run.seek(stopsOf(diagram)[0]!);
    const { packets } = pictureOf(diagram.concept, momentOf(diagram.story, run));
    assert.ok(run.nowMs - diagram.rehearsal!.beats.find(({ text }) => text)!.fromMs < 20);
    assert.ok(packets.some(({ share }) => Math.abs(share - 0.5) < 0.15));
  });

  it('stops at the moment that it names', async () => {
    for (const markup of [story('still="33ms"'), story('still="+23ms"'), withStandIns(story('still="33ms"'))])
      assert.deepEqual(stopsOf(await open(markup)), [33, 1000]);
  });

  it('moves that moment with a wait', async () => {
    const diagram = await open(story('still="33ms"', '<ds-at time="5ms" when="leader!=none"></ds-at>'));
    const { delayMs } = diagram.story.recipe.timing!.own[0]!;
    assert.ok(delayMs > 100 && Math.abs(stopsOf(diagram)[0]! - delayMs - 33) < 0.001);
  });

  for (const [attributes, said] of [
    ['still="33ms"', /^$/],
    ['still="soon"', /still="soon" must be a time while the note is shown/],
    ['still="5ms"', /still="5ms" must be a time while the note is shown/],
    ['still="60ms" until="50ms"', /still="60ms" must be a time while the note is shown/],
    ['still="200ms"', /its still, at 200ms, is ignored, because the caption is shown from 10ms to 9\d/],
  ] as const)
    it(`is checked with ${attributes}`, async () => {
      const machine = new FakeMachine({ 'a.html': story(attributes) });
      await runCommand(['check', 'a.html'], machine);
      assert.match(machine.complaints.join('\n'), said);
    });
});
