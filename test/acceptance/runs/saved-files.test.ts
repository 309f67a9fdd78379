/** A saved file shows the same in the tag that saved it, in a page that opens it with `src`, and in the commands. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { captionsOf } from '../../../src/document/still/captions.ts';
import { Replay } from '../../../src/elements/base/sharing/replay.ts';
import { RunExport } from '../../../src/elements/base/sharing/run-export.ts';
import type { Concept, Moment } from '../../../src/story/concept.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { wholeOf } from '../../../src/story/text/status.ts';
import { assert } from '../../assert.ts';
import { BareDiagram, useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf } from '../../golden.ts';
import { isDeep } from '../../options.ts';
import { makeMoves, randomCase } from '../saved-story-cases.ts';
import type { Case } from '../saved-story-cases.ts';

type Bare = BareDiagram<object, unknown>;

async function opened(slug: string, markup: string): Promise<Bare> {
  const diagram = new BareDiagram(await conceptOf(slug), markup);
  await diagram.settled();
  return diagram;
}

async function saved({ slug, markup, moves }: Pick<Case, 'slug' | 'markup' | 'moves'>) {
  const source = await opened(slug, markup);
  await makeMoves(source.session, moves, () => source.settled());
  return { source, file: new RunExport(source.context, source.session).toText('ds-json') };
}

async function sightOf(concept: Concept<object, unknown>, moment: Moment<unknown>) {
  await concept.growth?.load(moment);
  const { nowUs, settings } = moment;
  const picture = JSON.stringify(pictureOf(concept, moment));
  return {
    nowUs,
    picture,
    shown: settings['show'],
    subtitle: concept.subtitle(moment),
    said: concept.sentence(moment),
  };
}

/** Checks that the commands draw what a page does, and returns that page's session. */
async function assertSameInCommands(slug: string, file: string, attributes = '') {
  const tag = `<ds-${slug} src="run.json" paused ${attributes}>Text</ds-${slug}>`;
  const inPage = await opened(slug, tag);
  await new Replay(inPage.context, inPage.session).open(file, 'src', () => true);
  await inPage.settled();
  const { session } = inPage;
  const { concept, narration, run } = session;

  const machine = new FakeMachine({ 'a.html': tag, 'run.json': file });
  const page = await readPage('a.html', machine);
  const [diagram] = page.diagrams.values();
  const drawn = startRun(diagram!.story);
  drawn.seek(diagram!.stillMs);
  const moment = momentOf(diagram!.story, drawn, { settings: diagram!.settings });
  assert.deepEqual(await sightOf(concept, moment), await sightOf(concept, session.moment));

  // An image keeps its captions up to the reader's first action, and has the status sentence in a story with `fault`.
  const caption = (await captionsOf(diagram!, page))(moment);
  const isBeforeAction = run.actions.some(({ by, timeMs }) => by !== 'scenario' && timeMs > run.nowMs);
  if (!isBeforeAction && caption !== wholeOf(narration.status!)) assert.equal(caption, narration.caption?.text ?? '');
  assert.equal(await runCommand(['check', 'a.html'], machine), 0, machine.complaints.join());
  return session;
}

const later = [{ share: 0.6, deed: undefined, choice: 0 }];
const cases = await Promise.all(Array.from({ length: isDeep ? 500 : 10 }, (_, number) => randomCase(1000 + number)));

describe('a saved file', () => {
  useIdleObservers();

  for (const [number, given] of cases.entries())
    it(`is drawn by the commands as by a page in case ${number}, <ds-${given.slug} ${given.attributes}>`, async () => {
      await assertSameInCommands(given.slug, (await saved(given)).file);
    });

  for (const [slug, attributes, children] of [
    ['observability', 'focus="traces" fault="crash collector"', ''],
    ['script', '', '<pre>sequenceDiagram\nA->>B: Hello\nB->>A: Hi</pre>'],
    ['raft-cluster', '', '<ds-at time="600ms" do="cut leader"></ds-at>'],
    ['raft-cluster', 'fault="crash leader"', '<ds-at time="700ms" do="slow n2"></ds-at>'],
    ['raft-cluster', '', '<ds-at when="term>0"></ds-at><ds-at time="+20s" do="write"></ds-at>'],
  ] as const)
    it(`has the picture, the captions and the end of <ds-${slug} ${attributes}>${children}`, async () => {
      const markup = `<ds-${slug} paused ${attributes}>${children}</ds-${slug}>`;
      const { source, file } = await saved({ slug, markup, moves: later });
      const toldBy = async ({ concept, moment, narration, figure }: Bare['session']) => [
        await sightOf(concept, moment),
        narration.notes,
        figure.span,
      ];
      assert.deepEqual(await toldBy(await assertSameInCommands(slug, file)), await toldBy(source.session));
    });

  it('is drawn at the `time` of the tag that opens it', async () => {
    const { file } = await saved({ slug: 'hash-ring', markup: '<ds-hash-ring></ds-hash-ring>', moves: later });
    assert.equal((await assertSameInCommands('hash-ring', file, 'time="700ms"')).nowMs, 700);
  });

  it('of version 1 is drawn as by a page, also in a tag with another scenario', async () => {
    const markup = '<ds-raft-cluster scenario="default"></ds-raft-cluster>';
    const { file } = await saved({ slug: 'raft-cluster', markup, moves: later });
    const first = JSON.stringify({ ...JSON.parse(file), formatVersion: undefined, tagSettings: undefined });
    for (const attributes of ['', 'scenario="deposed-leader"'])
      await assertSameInCommands('raft-cluster', first, attributes);
  });
});
