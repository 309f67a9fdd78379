/** A named scenario stays true, and keeps its story, when an author changes its settings or adds actions. */
import { withItems } from '../../../src/elements/checkout/labels.ts';
import type { ProtocolMoment } from '../../../src/elements/protocol/appearance.ts';
import { isFigure, playedSpan } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { Run } from '../../../src/story/run/run.ts';
import { assert } from '../../assert.ts';
import { conceptOf } from '../../golden.ts';
import { open, sharedFigure, tagOf } from './support.ts';

async function seenAt(ms: number, ...tag: Parameters<typeof tagOf>) {
  const { concept, story, settings, rehearsal } = await open(tagOf(...tag));
  const run = new Run(concept, story.specs, story.recipe, () => {});
  run.seek(ms);
  const moment = momentOf(story, run, { settings });
  return { concept, moment, caption: rehearsal?.captionAt(moment)?.text ?? '' };
}

async function bankCallout(ms: number, scenario: string, attributes: string, children: string) {
  const { moment } = await seenAt(ms, 'checkout', scenario, attributes, children);
  return withItems(moment as ProtocolMoment).state.members.get('n2')!.label.callout;
}

describe('An introduction under reading steps', () => {
  for (const [slug, paces] of [
    ['two-phase-commit', [50]],
    ['raft-cluster', [40]],
    ['replication', [142.5]],
    ['observability', [400, 100]],
  ] as const)
    it(`${slug} has a pace for the time after its end`, async () => {
      const { fit, settings } = (await conceptOf(slug)).scenarios.get('intro')!;
      assert.deepEqual(
        fit!({ ...settings } as never)
          .paces!.slice(-paces.length)
          .map(({ pace }) => pace),
        [...paces],
      );
    });
});

describe('Variants of a figure', () => {
  it('call a charge double only if one order was charged twice', async () => {
    const another = '<ds-at time="3s" do="order number=9"></ds-at>';
    for (const ms of [3100, 3250, 5000]) {
      for (const name of ['two-generals', 'dual-write'])
        assert.equal(await bankCallout(ms, name, '', another), undefined);
      assert.equal(await bankCallout(ms, 'double-charge', '', another), 'Each request counts as a new payment');
    }
  });

  it('still point out a known key after a charge without one', async () => {
    const orders = '<ds-at time="0s" do="order number=7 key=none; order number=8; drop n2>n1 count=2"></ds-at>';
    assert.equal(await bankCallout(1000, 'none', 'key="order" retries="1"', orders), 'Known key, so no new charge');
  });

  it('have no locks in the `sidecars` picture', async () => {
    for (const picture of ['', 'picture="sidecars"']) {
      const { concept, moment } = await seenAt(400, 'service-mesh', 'sidecar-proxy', `mtls="strict" ${picture}`);
      assert.equal(choosePicture(concept, moment).moment.omitted?.has('locks'), picture !== '');
    }
  });

  for (const [slug, name, switched, slower] of [
    ['overview', 'fault-tolerance', 'replicas="1"', 'latency="600ms"'],
    ['message-queue', 'redelivery', 'delivery="at-most-once"', 'process-time="3s"'],
    ['message-queue', 'consumer-failover', 'session-timeout="10s"', 'process-time="3s"'],
  ] as const)
    it(`${name} is a figure with ${switched}, and has the same ending with ${slower}`, async () => {
      for (const attributes of ['', switched]) assert.ok(isFigure(await open(tagOf(slug, name, attributes))));
      const diagram = await open(tagOf(slug, name, slower));
      const usual = await sharedFigure(slug, name);
      assert.ok(playedSpan(diagram)!.endMs > playedSpan(usual)!.endMs);
      assert.equal(diagram.rehearsal!.beats.at(-1)!.text, usual.rehearsal!.beats.at(-1)!.text);
    });

  it('get the picture that fits their settings', async () => {
    const diagram = await open(tagOf('message-queue', 'consumer-failover', 'brokers="5"'));
    assert.deepEqual([isFigure(diagram), diagram.settings.get('picture')], [true, 'whole']);
  });

  for (const [slug, name, ms, attributes, words] of [
    ['load-balancer', 'horizontal-scaling', 5200, 'request-rate="2"', 'long queues'],
    ['observability', 'trace-sampling', 4500, 'tail-sampling="errors"', 'one trace in ten'],
    ['system', 'load-shedding', 3000, 'names="db=Search"', 'Database'],
    ['system', 'thundering-herd', 1000, 'names="db=Search"', 'Database'],
  ] as const)
    it(`${name} does not say "${words}" with ${attributes}`, async () => {
      assert.ok((await seenAt(ms, slug, name)).caption.includes(words));
      assert.ok(!(await seenAt(ms, slug, name, attributes)).caption.includes(words));
    });
});
