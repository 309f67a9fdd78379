/** What a tag's legend leaves out, and what hiding the parts of its frame does to its story and its still. */
import { drawFigure } from '../../../src/document/still/draw.ts';
import { legendOf } from '../../../src/story/picture/legend.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { momentAfter, openedTag } from './tags.ts';

const frame = 'hide="heading legend readouts captions controls"';

describe('hiding the frame', () => {
  for (const [slug, attributes] of [
    ['cap-theorem', ''],
    ['hash-ring', ''],
    ['load-balancer', ''],
    ['message-queue', ''],
    ['message-queue', 'mode="queue"'],
    ['network-partition', ''],
    ['observability', ''],
    ['overview', ''],
    ['raft-cluster', ''],
    ['replication', ''],
    ['service-mesh', ''],
    ['two-phase-commit', ''],
  ] as const)
    it(`keeps the story and the picture of <ds-${slug} ${attributes}>`, async () => {
      const endingOf = async (written: string) => {
        const tag = await openedTag(slug, written);
        const picture = pictureOf(tag.concept, await momentAfter(tag, 1));
        return JSON.stringify([tag.settings.get('scenario'), tag.span, picture]);
      };
      assert.equal(await endingOf(`${attributes} ${frame}`), await endingOf(attributes));
    });

  it('takes the heading, the readouts and the caption from a still, but keeps its accessible name', async () => {
    const stillOf = async (hide: string) => {
      const tag = await openedTag('raft-cluster', `label="Our cluster" readout="term: Our term" ${hide}`);
      return (await drawFigure(tag, { width: 640, theme: 'light', timeMs: null }, () => 'Our caption')).svg;
    };
    const textsIn = (svg: string): string[] => svg.replace(/<(title|desc)>.*?<\/\1>/g, '').match(/Our \w+/g) ?? [];

    assert.deepEqual(textsIn(await stillOf('')), ['Our cluster', 'Our term', 'Our caption']);
    assert.deepEqual(textsIn(await stillOf('hide="readouts"')), ['Our cluster', 'Our caption']);
    const bare = await stillOf(frame);
    assert.deepEqual(textsIn(bare), []);
    assert.match(bare, /<title>Our cluster/);
  });
});

describe('the legend of a tag', () => {
  async function unlabelled(attributes: string, slug = 'load-balancer'): Promise<string[]> {
    const tag = await openedTag(slug, attributes);
    return legendOf(tag.concept, await momentAfter(tag, 0)).flatMap(({ label, labelled }) => (labelled ? [] : label));
  }

  it('leaves out a kind of node that the names say', async () => {
    assert.ok(!(await unlabelled('')).includes('Backend'));
  });

  it('explains that kind if the author’s names do not', async () => {
    assert.ok((await unlabelled('names="b1=Ann, b2=Ben, b3=Cy"')).includes('Backend'));
  });

  it('explains the pins of a ring, if it has any', async () => {
    assert.ok((await unlabelled('vnodes="1"', 'hash-ring')).includes('Token'));
    for (const attributes of ['vnodes="64"', 'scenario="hash-mod-n"', 'scenario="key-lookup" hide="ring"'])
      assert.ok(!(await unlabelled(attributes, 'hash-ring')).includes('Token'), attributes);
  });

  it('explains the stopwatches of Raft, unless they are hidden', async () => {
    assert.ok((await unlabelled('', 'raft-cluster')).includes('Election timeout'));
    assert.ok(
      !(await unlabelled('scenario="leader-election" hide="timers"', 'raft-cluster')).includes('Election timeout'),
    );
  });

  it('explains both votes and both decisions of two-phase commit', async () => {
    const tag = await openedTag('two-phase-commit', '');
    const entries = legendOf(tag.concept, await momentAfter(tag, 0), ({ labelled }) => !labelled);
    assert.deepEqual(
      entries.slice(-4).map(({ role, shape, label }) => `${role} ${shape}: ${label}`),
      ['ok ball: Yes', 'fail ball: No', 'ok cube: Commit', 'fail cube: Abort'],
    );
  });
});
