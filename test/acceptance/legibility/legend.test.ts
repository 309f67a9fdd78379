/** The legend above a picture lists only what is drawn, looks like its glyph, and has no label. */
import { freeSize } from '../../../src/scene/chart-view.ts';
import { labelledPackets } from '../../../src/scene/layout/label-requests.ts';
import { legendOf } from '../../../src/story/picture/legend.ts';
import { neededLabels } from '../../../src/story/picture/needed-entries.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { momentAfter, openedTag } from '../subjects/tags.ts';
import { grownStage, seenAt, stageAt } from './moments.ts';

const width = 720;

async function listed(slug: string, attributes: string, share: number, { kept = [''], hasLabels = true } = {}) {
  const tag = await openedTag(slug, attributes);
  const moment = await momentAfter(tag, share);
  const stage = grownStage(tag.concept, moment, width) ?? stageAt(width);
  const picture = pictureOf(tag.concept, { ...moment, room: freeSize(stage) });
  const { camera, layout } = seenAt(picture, width, slug, stage);

  const offered = legendOf(tag.concept, moment, ({ labelled }) => !labelled);
  const labelled = hasLabels ? labelledPackets(picture, camera) : [];
  return neededLabels(offered, { picture, texts: layout.texts, labelled }, kept);
}

describe('the legend above a picture', () => {
  it('leaves out what is not drawn', async () => {
    assert.deepEqual(await listed('two-phase-commit', 'scenario="coordinator-crash"', 1), []);
    assert.ok(!(await listed('system', 'scenario="rate-limited"', 1)).includes('Failure'));
  });

  it('leaves out what is drawn in another colour or shape', async () => {
    assert.deepEqual(await listed('load-balancer', 'scenario="path-based-routing"', 1), []);
    assert.ok((await listed('load-balancer', 'scenario="horizontal-scaling"', 1)).includes('Request'));
    assert.ok(
      !(await listed('load-balancer', 'scenario="horizontal-scaling" cargo="request=coin"', 1)).includes('Request'),
    );
  });

  it('leaves out what a caption names', async () => {
    assert.ok(!(await listed('replication', 'scenario="read-repair"', 1)).includes('Replica'));
  });

  it('explains a message only if it has no label', async () => {
    const at = (hasLabels: boolean) => listed('replication', 'scenario="read-repair"', 0.5, { hasLabels });
    assert.deepEqual([await at(true), await at(false)], [[], ['Read']]);
  });

  it('explains sidecars, stopwatches, and pins of any colour', async () => {
    assert.ok((await listed('service-mesh', 'scenario="outlier-detection"', 1)).includes('Sidecar proxy'));
    assert.deepEqual(await listed('raft-cluster', 'scenario="heartbeats"', 1), ['Election timeout']);
    assert.ok((await listed('hash-ring', '', 1)).includes('Token'));
  });

  it('keeps an entry that it is told to keep', async () => {
    assert.deepEqual(await listed('two-phase-commit', 'scenario="coordinator-crash"', 1, { kept: ['Yes'] }), ['Yes']);
  });
});
