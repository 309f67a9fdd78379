/** Checks the pictures of a job that outlasts its visibility timeout. */
import { parse } from 'parse5';
import { momentOf } from '../../../../src/story/moment.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { assert } from '../../../assert.ts';
import { diagramsIn, readDiagram } from '../../guide/page.ts';
import { defectsOf } from '../../legibility/label-defects.ts';
import { seenAt } from '../../legibility/moments.ts';

async function longJob(attributes: string) {
  const markup = `<ds-message-queue id="q" scenario="none" mode="queue" receive="poll" brokers="1" producers="1"
    groups="A:2" produce-rate="0" process-time="45s" names="g1-1=Worker 1, g1-2=Worker 2" ${attributes}></ds-message-queue>`;
  const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
  const run = startRun(story);
  run.act({ action: 'produce' }, 'user');
  return (ms: number) => {
    run.seek(ms);
    const moment = momentOf(story, run, { tall: true });
    const seen = seenAt(pictureOf(story.concept, moment), 390, attributes);
    assert.deepEqual(defectsOf(seen), []);
    const { heldTwice, lateAcks } = story.concept.readouts(moment);
    const atConsumers = seen.layout.texts.filter(({ id }) => !id.startsWith('queue/hidden/'));
    const words = atConsumers.map(({ text }) => text).filter((text) => /^(?:0$|Timed|Late)/.test(text));
    return [heldTwice, lateAcks, ...words];
  };
}

describe('a long job in a message-queue', () => {
  for (const picture of ['whole', 'queue', 'redelivery'])
    it(`is drawn at both consumers in ${picture}, until the late acknowledgement`, async () => {
      const at = await longJob(`picture="${picture}"`);
      assert.deepEqual(at(20_000), [0, 0, '0']);
      assert.deepEqual(at(40_000), [1, 0, '0', '0', 'Timed out']);
      assert.deepEqual(at(50_000), [0, 1, '0', 'Late acks ignored: 1']);
    });

  it('is drawn at its consumer after a queue without acknowledgements has deleted it', async () => {
    assert.deepEqual((await longJob('delivery="at-most-once"'))(40_000), [0, 0, '0']);
  });
});

describe('the only message that a queue has finished', () => {
  for (const attributes of [
    'picture="redelivery" groups="A:2"',
    'picture="retries" groups="A:1"',
    'picture="queue" groups="A:1" cargo="response=receipt"',
  ])
    it(`has no bare number, which would read as a count, with ${attributes}`, async () => {
      const markup = `<ds-message-queue id="q" scenario="none" mode="queue" produce-rate="0" ${attributes}>`;
      const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
      const run = startRun(story);
      run.act({ action: 'produce' }, 'user');
      run.seek(10_000);

      const { solids } = pictureOf(story.concept, momentOf(story, run));
      const finished = solids.filter(({ id }) => /^queue\/finished|^ok\/|\/result\//.test(id));
      assert.deepEqual(
        finished.map(({ text }) => text),
        [''],
      );
    });
});
