/** Each chapter's whole system plays one story, and rests where its paragraph can go on. */
import { serialize } from 'parse5';
import type { QueueState } from '../../../src/models/message-queue/cluster.ts';
import { offeredActions, subjectOf } from '../../../src/story/action-spec.ts';
import { controlWords } from '../../../src/languages/en/base.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { addDefaults } from '../../../src/story/text/strings.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { opened, play, press } from '../play/experiments.ts';
import { attribute, diagramsIn, guide, tagsIn, textOf, withClass } from './page.ts';

async function endingOf(id: string) {
  const whole = withClass(guide, 'whole').find((each) => attribute(each, 'id') === id)!;
  const scene = diagramsIn(whole)[0]!;
  const attributes = scene.attrs.map(({ name, value }) => `${name}="${value}"`).join(' ');
  const session = await opened(scene.tagName.slice(3), attributes, serialize(scene));
  addDefaults('en', controlWords);
  session.playhead.advance(session.figure.span!.endMs);
  return { session, paragraph: textOf(tagsIn(whole).find(({ tagName }) => tagName === 'p')!).replace(/\s+/g, ' ') };
}

/** The words of the picture at rest that prove each paragraph. */
const proofs = {
  'cap-whole': /Not available/,
  'consensus-whole': /Crashed.*Leader/,
  'replication-whole': /confirmed writes lost/,
  'partitions-whole': /Primary.*Primary/,
  'observability-whole': /database · slow/,
  'mesh-whole': /Ejected/,
  'hashing-whole': /keys moved/,
  'balancing-whole': /Down/,
  'queues-whole': /Partition 0/,
  'commit-whole': /in doubt/,
  'yours-whole': /Retries keep the queue from draining/,
};

describe('the whole system of a chapter', () => {
  useIdleObservers();

  for (const [id, proof] of Object.entries(proofs))
    it(`rests on the point of #${id}, with the button that its paragraph names`, async () => {
      const { session, paragraph } = await endingOf(id);
      const { concept, moment } = session;
      const { nodes, labels } = pictureOf(concept, moment);
      assert.match([...nodes.map(({ caption }) => caption), ...labels.map(({ text }) => text)].join(), proof);
      assert.match(paragraph, /Watch /);

      const buttons = offeredActions(concept.actions, moment).flatMap(({ verb }) =>
        verb ? moment.text(verb.label, { node: subjectOf(verb, moment) }) : [],
      );
      const [, named] = /Press ([^:,]+)/.exec(paragraph) ?? [];
      if (named) assert.ok(buttons.includes(named), `${named} is not among ${buttons.join()}`);
    });

  it('lights CAP’s lamp for availability again once the partition has healed', async () => {
    const { session } = await endingOf('cap-whole');
    press(session, { action: 'heal' });
    play(session, 8);

    const { nodes } = pictureOf(session.concept, session.moment);
    assert.equal(nodes.find(({ id }) => id === 'corner-a')!.role, 'lamp-lit');
    assert.ok(nodes.every(({ badge }) => badge !== 'stale'));
  });

  it('ends with one record processed twice and none lost, as the chapter on queues says', async () => {
    const { session, paragraph } = await endingOf('queues-whole');
    const { duplicates, losses } = (session.moment.state as QueueState).ledger;
    assert.match(paragraph, /none is lost, but one is processed twice/);
    assert.deepEqual({ duplicates, losses }, { duplicates: 1, losses: 0 });
  });

  it('ends with nearly even shares of the ring, because several servers take over', async () => {
    const { session } = await endingOf('hashing-whole');
    const { nodes, solids, labels } = pictureOf(session.concept, session.moment);
    const texts = [...nodes.map(({ carries }) => carries), ...solids, ...labels].map((mark) => mark?.text);
    const shares = texts.flatMap((text) => (/^[1-9]\d*%$/.test(text ?? '') ? parseInt(text!) : []));
    assert.equal(shares.length, 3);
    assert.ok(Math.max(...shares) - Math.min(...shares) <= 8, shares.join());
  });
});
