/** A caption ends with its story, because the run may go on to undo what it says. */
import { captionsOf } from '../../../src/document/still/captions.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { startRun } from '../../../src/story/story.ts';
import { wholeOf } from '../../../src/story/text/status.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { figureNames } from '../figures/support.ts';
import { copyOf, opened } from '../play/experiments.ts';
import type { Played } from '../play/experiments.ts';
import { subjectsOf } from '../subjects/tags.ts';

function captionAt(session: Played, ms: number): string | undefined {
  session.run.seek(ms);
  return session.narration.caption?.text;
}

const endOf = (session: Played): number => session.figure.span!.endMs;

describe('a caption', () => {
  useIdleObservers();

  for (const slug of slugs)
    it(`of <ds-${slug}> does not outlive its story, in any figure or tag, and nor does a note`, async () => {
      const figures = (await figureNames(slug)).map((name) => `scenario="${name}"`);
      const faults = ((await conceptOf(slug)).usualFaults ?? []).slice(0, 1).map((fault) => `fault="${fault}"`);
      const found = [];

      for (const attributes of [...figures, ...faults, ...(await subjectsOf(slug))]) {
        const session = await opened(slug, attributes, '<ds-note>Ours.</ds-note>');
        const endMs = session.figure.span?.endMs ?? Infinity;
        if (endMs === Infinity || session.concept.scripted) continue;

        // The note hides the built-in ending only for as long as it is shown itself.
        const captions = [endMs, endMs + 0.001, endMs + session.pace].map((ms) => captionAt(session, ms));
        if (captions.join() !== 'Ours.,,') found.push(`${attributes}: ${captions.join(' | ')}`);
      }
      assert.deepEqual(found, []);
    });

  for (const [note, expected] of [
    ['<ds-note>Ours.</ds-note>', undefined],
    ['<ds-note time="0s" when="backends = 3">Ours.</ds-note>', undefined],
    ['<ds-at time="10s" do="request"></ds-at><ds-note>Ours.</ds-note>', undefined],
    ['<ds-note time="0s" until="30s">Ours.</ds-note>', 'Ours.'],
    ['<ds-note time="10s">Ours.</ds-note>', 'Ours.'],
  ] as const)
    it(`is ${expected ? 'still' : 'not'} shown long after the ending with ${note}`, async () => {
      assert.equal(captionAt(await opened('load-balancer', 'until="20s"', note), 20_000), expected);
    });

  it('stays after the ending for as long as the condition that its author gave it holds', async () => {
    const { scenario } = await opened('load-balancer');
    const note = `<ds-note time="${scenario!.notes!.at(-1)!.fromMs}ms" when="healthy = 2">Ours.</ds-note>`;
    const session = await opened('load-balancer', '', note);
    assert.deepEqual([captionAt(session, endOf(session) + 1), captionAt(session, 20_000)], ['Ours.', undefined]);
  });

  it('ends with a story that its author has paced', async () => {
    const children = '<ds-at time="1s" do="crash n1"></ds-at><ds-note time="2s">Ours.</ds-note>';
    const session = await opened('overview', 'scenario="none" auto-pace until="4s"', children);
    assert.deepEqual([captionAt(session, 4000), captionAt(session, 4001)], ['Ours.', undefined]);
  });

  it('ends at the same time in a copy that has the story written out', async () => {
    const endMs = endOf(await opened('load-balancer'));
    const copy = await copyOf(await opened('load-balancer', 'until="12s"', '<ds-note>Ours.</ds-note>'), true);
    assert.deepEqual([captionAt(copy, endMs), captionAt(copy, endMs + 1)], ['Ours.', undefined]);
  });
});

describe('the caption of an image', () => {
  async function imagesOf(markup: string) {
    const page = await readPage('page.html', new FakeMachine({ 'page.html': markup }));
    return Promise.all(
      [...page.diagrams.values()].map(async (diagram) => {
        const { story, span } = diagram;
        const captionOf = await captionsOf(diagram, page);
        const run = startRun(story);
        const momentAt = (ms: number) => (run.seek(ms), momentOf(story, run, diagram));
        return {
          endMs: span!.endMs,
          captionAt: (ms: number) => captionOf(momentAt(ms)),
          statusAt: (ms: number) => wholeOf(story.concept.sentence(momentAt(ms))),
        };
      }),
    );
  }

  it('is the status sentence after the ending', async () => {
    const [image] = await imagesOf('<ds-overview></ds-overview>');
    assert.equal(image!.captionAt(8000), image!.statusAt(8000));
  });

  it('is still the ending of a shorter story when a synchronized one ends', async () => {
    const [short, long] =
      await imagesOf(`<ds-load-balancer id="a" weights="5 1 1"><ds-note>Ours.</ds-note></ds-load-balancer>
      <ds-load-balancer sync="a" weights="2 1 1" until="60s"></ds-load-balancer>`);
    assert.equal(short!.captionAt(long!.endMs), 'Ours.');
    assert.equal(short!.captionAt(long!.endMs + 1), short!.statusAt(long!.endMs + 1));
  });

  it('is not the ending of a shorter story that has gone on to its repair', async () => {
    const [short, long] = await imagesOf(`<ds-load-balancer id="a"><ds-note>Ours.</ds-note></ds-load-balancer>
      <ds-load-balancer sync="a" until="12s"></ds-load-balancer>`);
    assert.equal(short!.captionAt(short!.endMs + 1), 'Ours.');
    assert.equal(short!.captionAt(long!.endMs), short!.statusAt(long!.endMs));
  });
});
