import { opened, play, press } from '../../../../test/acceptance/play/experiments.ts';
import { momentAfter, openedTag } from '../../../../test/acceptance/subjects/tags.ts';
import { assert } from '../../../../test/assert.ts';
import { scenarioFor } from '../../../models/kernel/scenario.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { useIdleObservers } from '../../../../test/base/bare-diagram.ts';

async function seen(attributes: string, share = 1) {
  const tag = await openedTag('message-queue', attributes);
  const moment = await momentAfter(tag, share);
  const { labels, paints, nodes } = pictureOf(tag.concept, moment);

  return {
    drawn: nodes,
    callout: labels.find(({ id }) => id === 'cause'),
    words: labels.map(({ text }) => text),
    claims: paints.flatMap((paint) => (paint.form === 'line' && paint.id.startsWith('claim/') ? [paint.points] : [])),
    subtitle: tag.concept.subtitle(moment),
    nodes: tag.concept.nodes(moment.state),
  };
}

describe('a message-queue tag', () => {
  useIdleObservers();

  it('names its topic, its group and its idle consumers', async () => {
    const { words } = await seen('topic="invoices" partitions="6" groups="billing:8"', 0);
    assert.deepEqual(
      words.filter((text) => /invoices|billing|idle/.test(text)),
      ['topic “invoices”', 'idle', 'idle', 'Group billing'],
    );
  });

  for (const attributes of ['groups="A:8"', 'groups="A:10"', 'assignor="round-robin"', 'assignor="cooperative-sticky"'])
    it(`has no crossing lines from six partitions with ${attributes}`, async () => {
      for (const share of [0, 1]) {
        const { claims } = await seen(`partitions="6" ${attributes}`, share);
        const ends = claims.sort((a, b) => a[0]!.z - b[0]!.z).map((points) => points.at(-1)!.z);

        assert.equal(ends.length, 6);
        assert.deepEqual(
          ends,
          [...ends].sort((a, b) => a - b),
        );
      }
    });

  it('says a subject that its story is not about', async () => {
    assert.match(
      (await seen('groups="billing:2" acks="1" session-timeout="10s"')).subtitle,
      /acks=1 · session timeout 10\ss/,
    );
  });

  it('says the default values that its author wrote, and no others', async () => {
    assert.equal(
      (await seen('brokers="3" acks="all"')).subtitle,
      'topic “orders” · 3 partitions · 3 brokers · acks=all',
    );
  });

  for (const names of ['Oslo', 'p2=Oslo'])
    it(`shows the producer of names="${names}" in the picture of its story`, async () => {
      const { words, subtitle } = await seen(`names="${names}"`);
      assert.ok(words.includes('Oslo') && words.includes('Consumer 2 now reads Partition 0'));
      assert.match(subtitle, /sent by Oslo$/);
    });

  it('has headings, unless its author leaves them out', async () => {
    const hasTopic = async (attributes: string) => (await seen(attributes)).words.some((text) => /^topic/.test(text));
    assert.equal(await hasTopic(''), true);
    assert.equal(await hasTopic('scenario="intro-stream" topic="invoices"'), true);
    assert.equal(await hasTopic('topic="invoices" show="none"'), false);
  });

  it('counts its producers and brokers under one body each', async () => {
    const { words } = await seen('');
    assert.ok(words.includes('2 producers') && words.includes('3 brokers'));
  });

  it('shows a dash for a readout of a group that it lacks', async () => {
    const tag = await openedTag('message-queue', '');
    assert.equal(tag.concept.readoutFacts!['groups.1.lag']!(await momentAfter(tag, 1)).value, '–');
  });

  it('points at the row of the new leader', async () => {
    const { callout, drawn } = await seen('acks="all"');
    assert.equal(callout!.text, 'Broker 2 now leads Partition 0');
    assert.equal((callout!.pointsAt ?? callout!.at).z, drawn.find(({ id }) => id === 'b2')!.z);
  });

  it('counts the messages that a consumer holds, and those that its crash returns', async () => {
    const attributes = 'mode="queue" prefetch="10" consumers="3" process-time="2s"';
    // The burst has arrived by then, and nothing has crashed yet.
    assert.equal((await seen(attributes, 0.03)).drawn.at(-1)!.caption, 'holds 10');
    assert.equal((await seen(attributes)).callout!.text, '10 messages redelivered');
  });

  it('says that consumers return a failed message at once, because no timeout passes before it is dead', async () => {
    const tag = await openedTag('message-queue', 'mode="queue" visibility-timeout="30s" max-deliveries="3"');
    const moment = await momentAfter(tag, 1);
    assert.equal(tag.concept.readouts(moment)['deadLetters'], 1);
    assert.ok(moment.nowUs < 30e6);

    const [opening] = scenarioFor(tag.concept, tag.recipe)!.notes!;
    assert.match(moment.text(opening!.text), /return a failed message \(red\) at once/);
  });

  it('does not promise exactly-once delivery for a queue', async () => {
    assert.match((await seen('mode="queue" delivery="exactly-once"')).subtitle, /at-least-once/);
  });

  it('gains nodes only for names that need them', async () => {
    assert.equal((await seen('mode="queue" names="b1=RabbitMQ"')).nodes.length, 4);
    assert.ok((await seen('mode="queue" names="g2-1=Audit"')).nodes.includes('g2-1'));
  });

  for (const attributes of ['acks="1"', 'delivery="at-least-once"', 'partitioner="key"', 'scenario="intro-timeout"'])
    it(`keeps sending records once a reader has ended the story of ${attributes}`, async () => {
      const session = await opened('message-queue', attributes);
      const produced = () => Number(session.concept.readouts(session.moment)['produced']);
      const before = produced();

      press(session, { action: 'add-member' });
      play(session, 5);
      assert.ok(produced() > before);
    });
});
