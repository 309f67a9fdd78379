/** A picture keeps its nodes and names, and stays legible, beside the panel of a diagram that is 720 px wide. */
import { freeSize } from '../../../src/scene/chart-view.ts';
import { needsPhoneLayout } from '../../../src/scene/layout/crowding.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { momentAfter, openedTag } from '../subjects/tags.ts';
import { defectsOf } from './label-defects.ts';
import { seenAt } from './moments.ts';

/** The header has wrapped, and the caption has two lines. */
const stage = { width: 720, height: 431, inset: { top: 64, right: 292, bottom: 0, left: 0 } };
const six = 'services="frontend,cart,checkout,payments,inventory,shipping"';

describe('a picture beside a panel', () => {
  for (const [slug, attributes] of [
    ['raft-cluster', 'nodes="9"'],
    ['load-balancer', 'backends="6"'],
    ['load-balancer', 'backends="6" algorithm="least-connections"'],
    ['message-queue', 'brokers="5" replication-factor="3" acks="1"'],
    ['message-queue', 'picture="whole"'],
    ['service-mesh', six],
    ['observability', six],
    ['replication', 'replicas="5"'],
    ['system', 'flow="users > api x2 > redis, postgres" fault="crash redis"'],
  ] as const)
    it(`has every node and name of <ds-${slug} ${attributes}>`, async () => {
      const diagram = await openedTag(slug, attributes);
      const moment = await momentAfter(diagram, 1);
      const room = freeSize(stage);
      const draw = (tall: boolean) => pictureOf(diagram.concept, { ...moment, tall, room });
      const tall = needsPhoneLayout(draw, room);

      const names = (isTall: boolean) => draw(isTall).nodes.map(({ id, inlay }) => `${id} ${inlay}`);
      assert.deepEqual(names(tall).sort(), names(false).sort());
      const hasProducers = (isTall: boolean) => draw(isTall).labels.some(({ text }) => /producers/.test(text));
      assert.equal(hasProducers(tall), hasProducers(false));
      const defects = defectsOf(seenAt(draw(tall), tall ? 390 : 720, '', stage));
      assert.deepEqual(
        defects.filter(({ kind }) => ['nameless', 'covered', 'cut'].includes(kind)),
        [],
      );
    });
});
