/** `scenario="auto"` keeps a tag's story, and an edit then changes only what it names. */
import { openStory, prepare } from '../../../src/document/source/diagram.ts';
import { findFigures } from '../../../src/document/source/figures.ts';
import { introductionCaptions } from '../../../src/document/source/introduction-captions.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { loadCaptions } from '../../../src/story/still/captions.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { copyOf, opened, press } from '../play/experiments.ts';
import type { Played } from '../play/experiments.ts';
import { documentedTags, openChecked } from './documented-tags.ts';

const own = 'These are my own words.';

/** When each built-in caption starts. */
const startsOf = ({ scenario }: Played): number[] => [...new Set(scenario!.notes!.map(({ fromMs }) => fromMs))];

function captionAt(session: Played, ms: number): string | undefined {
  session.run.seek(ms);
  return session.narration.caption?.text;
}

/** All that a reader sees at the end, apart from the caption. */
function endingOf(session: Played) {
  const { concept, run, figure } = session;
  run.seek(figure.span!.endMs);
  const { moment } = session;
  return {
    endMs: run.nowMs,
    hash: run.timeline.hash(),
    paces: run.paces,
    subtitle: concept.subtitle(moment),
    facts: concept.facts(moment),
    picture: JSON.stringify(pictureOf(concept, moment)),
  };
}

for (const [slug, tags] of documentedTags)
  describe(`scenario="auto" on ${slug}`, () => {
    useIdleObservers();

    for (const [at, attributes] of tags.entries())
      it(`changes only the caption that a note names, and Copy HTML keeps the story: <ds-${slug} ${attributes}>`, async () => {
        const tag = await opened(slug, attributes);
        const starts = startsOf(tag);
        // The examples take turns to reword the first caption, the second, and so on.
        const fromMs = starts[at % starts.length]!;
        const note = `<ds-note time="${Math.round(fromMs)}ms">${own}</ds-note>`;
        const edited = await opened(slug, `${attributes} scenario="auto"`, note);
        assert.deepEqual(edited.figure.span, tag.figure.span);

        const ends = [...starts.slice(1).map((ms) => ms - 0.01), tag.figure.span!.endMs];
        let replaced = captionAt(tag, fromMs + 0.01);
        for (const ms of [fromMs + 0.01, ...ends].sort((a, b) => a - b)) {
          tag.run.seek(ms);
          const original = tag.narration.caption;
          // The replacement may go on for as long as the sentence does, or as no other caption follows it.
          const mayGoOn = !original || original.text === replaced;
          const isNamed =
            ms >= fromMs && ((original && original.fromMs <= fromMs) || (mayGoOn && captionAt(edited, ms) === own));
          if (ms >= fromMs && !isNamed) replaced = undefined;
          assert.equal(captionAt(edited, ms), isNamed ? own : original?.text, `at ${ms} ms`);
        }

        const ending = endingOf(tag);
        assert.deepEqual(endingOf(edited), ending);
        assert.deepEqual(endingOf(await copyOf(tag)), ending);
      });
  });

describe('scenario="auto"', () => {
  useIdleObservers();

  const weighted = 'backends="3" weights="5 1 1"';

  for (const slug of slugs)
    it(`alone plays the story of the bare ${slug}, if that has an introduction`, async () => {
      const bare = await opened(slug);
      const auto = await opened(slug, 'scenario="auto"');
      assert.equal(auto.settings.bad.length === 0, bare.settings.introduction !== undefined);
      assert.deepEqual([auto.run.recipe, auto.figure.span], [bare.run.recipe, bare.figure.span]);
    });

  it('lets a note at 0 reword the first caption, and keeps the opening', async () => {
    const tag = await opened('load-balancer', weighted);
    const edited = await opened('load-balancer', `${weighted} scenario="auto"`, `<ds-note time="0s">${own}</ds-note>`);
    assert.equal(edited.nowMs, tag.nowMs);
    assert.equal(edited.narration.caption?.text, own);

    const later = tag.narration.notes.filter(({ time }) => time > tag.nowMs).map(({ text }) => text);
    assert.deepEqual(
      edited.narration.notes.map(({ text }) => text),
      [own, ...later],
    );
  });

  it('shows a note with an `until` in place of the captions that start meanwhile, also when written out', async () => {
    const tag = await opened('load-balancer', weighted);
    const [first, second, third] = startsOf(tag) as [number, number, number];
    const note = `<ds-note time="${first}ms" until="${second + 20}ms">${own}</ds-note>`;
    const edited = await opened('load-balancer', `${weighted} scenario="auto"`, note);

    for (const session of [edited, await copyOf(edited, true)]) {
      assert.equal(captionAt(session, second + 10), own);
      for (const ms of [second + 30, third + 1]) assert.equal(captionAt(session, ms), captionAt(tag, ms));
    }
  });

  it("plays on to show the effect of a late action, which ends with the story at a reader's action", async () => {
    const { endMs } = (await opened('raft-cluster')).figure.span!;
    const lateMs = Math.ceil(endMs) + 100;
    const children = `<ds-at time="${lateMs}ms" do="freeze n2"></ds-at><ds-note time="${lateMs}ms">${own}</ds-note>`;
    const edited = await opened('raft-cluster', 'scenario="auto"', children);
    assert.ok(edited.figure.span!.endMs > lateMs);
    assert.equal(captionAt(edited, edited.figure.span!.endMs), own);

    edited.run.seek(100);
    assert.ok(press(edited, { action: 'crash', target: 'n3' }).ok);
    assert.ok(edited.run.actions.every(({ action }) => action !== 'freeze'));
    assert.equal(captionAt(edited, lateMs + 1), undefined);
  });

  for (const scenario of ['', 'scenario="auto"'])
    it(`gives its subject to a synchronized tag with [${scenario}], on a page and in the commands`, async () => {
      const attributes = ['id="a" scenario="auto" pre-vote', `sync="a" ${scenario}`];
      const markup = attributes.map((each) => `<ds-raft-cluster ${each}></ds-raft-cluster>`).join('\n');
      await openChecked(markup);

      const concept = await conceptOf('raft-cluster');
      const all = findFigures(markup).figures.map((figure) => prepare(figure, concept));
      const subject = all[0]!.recipe.scenario;
      assert.notEqual(subject, 'intro');
      assert.equal((await openStory(all[1]!, all, null)).recipe.scenario, subject);

      const [leader, follower] = [
        await opened('raft-cluster', attributes[0]),
        await opened('raft-cluster', attributes[1]),
      ];
      follower.follow(leader, []);
      assert.equal(follower.run.recipe.scenario, subject);
    });

  it('rewords a sentence that lasts through two beats with one note, also in images and when written out', async () => {
    const attributes = 'nodes="3" heartbeat="100ms" election-timeout="1s 2s" scenario="auto"';
    const note = `<ds-note time="6190ms">${own}</ds-note>`;
    const tag = await opened('raft-cluster', attributes);
    assert.equal(captionAt(tag, 7180), captionAt(tag, 6200));
    assert.ok(startsOf(tag).some((ms) => 6200 < ms && ms < 7180));

    const edited = await opened('raft-cluster', attributes, note);
    for (const session of [edited, await copyOf(edited, true)]) assert.equal(captionAt(session, 7180), own);

    const diagram = await openChecked(`<ds-raft-cluster ${attributes}>${note}</ds-raft-cluster>`);
    assert.equal((await introductionCaptions(diagram)).filter(({ text }) => text === captionAt(tag, 7180)).length, 1);

    const { notes } = diagram.children;
    const textOf = (each: unknown): string => (each === notes[0] ? own : 'another note');
    const captionOf = await loadCaptions(diagram.story, { notes, textOf, rehearsal: null });
    assert.equal(captionOf(edited.moment), own);
  });

  for (const [slug, attributes, action] of [
    ['load-balancer', 'backends="3" sticky clients="6"', 'time="3.2s" do="crash b3"'],
    ['hash-ring', 'servers="5" vnodes="32"', 'time="8s" do="crash largest"'],
  ] as const)
    it(`does not speak of “the crashed” node of ${slug} after a second crash`, async () => {
      const edited = await opened(slug, `${attributes} scenario="auto"`, `<ds-at ${action}></ds-at>`);
      assert.ok(!/the crashed/i.test(captionAt(edited, edited.figure.span!.endMs) ?? ''));
      assert.equal(edited.run.events(0, edited.nowMs).filter(({ type }) => type === 'fault.crash').length, 2);
    });

  it('holds its last caption while a synchronized diagram plays on', async () => {
    const short = await opened('load-balancer', `${weighted} scenario="auto"`);
    const { endMs } = short.figure.span!;
    short.figure.followers.add((await opened('load-balancer', `${weighted} until="60s"`)).figure);
    assert.ok(captionAt(short, endMs));
    assert.equal(captionAt(short, endMs + 500), captionAt(short, endMs));
  });
});
