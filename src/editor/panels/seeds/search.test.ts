import { assert } from '../../../../test/assert.ts';
import type { Found } from './run-seeds.ts';
import { momentOf } from '../../../story/moment.ts';
import { diagramSlugs } from '../../../story/markup/tags.ts';
import { startRun } from '../../../story/story.ts';
import { applyEdits, setAttribute } from '../../post/edits.ts';
import { readPost } from '../../post/post.ts';
import { diagramOf } from '../tools/diagram.ts';
import { whyNoReview, whyNoSeeds, whyNoStory } from '../tools/obstacles.ts';
import { searchSeeds } from './search.ts';
import type { Match } from './search.ts';
import { readWish } from './wish.ts';
import type { OpenWish } from './wish.ts';

async function find(text: string, wish: OpenWish): Promise<Match[]> {
  const found: Match[] = [];
  await searchSeeds({ text, figure: 0, wish, from: 1, to: 12 }, ({ match }) => match && found.push(match));
  return found;
}

async function play(text: string, { seed, timeMs }: Found) {
  const post = readPost(text);
  const { story } = await diagramOf(applyEdits(text, setAttribute(post, post.figures[0]!, 'seed', String(seed))), 0);
  const run = startRun(story);
  run.seek(timeMs);
  return { story, events: run.events(0, timeMs + 0.001), readouts: story.concept.readouts(momentOf(story, run)) };
}

const raft = (children = '') =>
  `<ds-raft-cluster id="r" scenario="none" names="Ada, Bo" until="800ms">${children}</ds-raft-cluster>`;
const twoLeaders: OpenWish = { of: 'event', name: 'raft.leader', is: 'least', value: 2 };

describe('the editor’s seed search', () => {
  for (const [source, text] of Object.entries({
    'a child in a fence': `\`\`\`ds\n${raft('<ds-at time="400ms" do="crash leader"></ds-at>')}\n\`\`\``,
    'a child that waits': raft('<ds-at time="0" when="leader != none" do="crash leader"></ds-at>'),
    'a reading step': `${raft()}<p data-ds-for="r" data-ds-time="400ms" data-ds-do="crash leader">Crash.</p>`,
  }))
    it(`includes the action of ${source}, and gives the moment of the event`, async () => {
      const found = await find(text, twoLeaders);
      assert.equal(found.length, 5);
      for (const each of found) {
        const elections = (await play(text, each)).events.filter(({ type }) => type === 'raft.leader');
        assert.deepEqual([elections.length, elections[1]!.timeUs / 1000], [2, each.timeMs]);
      }
    });

  it('finds no second leader without a crash', async () => assert.deepEqual(await find(raft(), twoLeaders), []));

  it('lets a figure wait for its events', async () => {
    const text = '<ds-raft-cluster scenario="heartbeats" election-timeout="1s 2s"></ds-raft-cluster>';
    const [found] = await find(text, { of: 'event', name: 'fault.crash', is: 'least', value: 1 });
    assert.ok(found!.timeMs > 1000);
  });

  it('counts an event at time 0', async () => {
    const text = raft('<ds-at time="0" do="crash n1"></ds-at>');
    const { type } = (await play(text, { seed: 1, timeMs: 1 })).events.find((event) => /crash/.test(event.type))!;
    assert.deepEqual(await find(text, { of: 'event', name: type, is: 'most', value: 0 }), []);
  });

  it('takes the name that readers see for a node', async () => {
    const [found] = await find(raft(), { of: 'readout', name: 'leader', is: 'is', value: 'Bo' });
    assert.equal((await play(raft(), found!)).readouts['leader'], 'n2');
  });

  it('marks a moment that comes before the story opens', async () => {
    const firstLeader = { ...twoLeaders, value: 1 };
    assert.equal((await find(raft(), firstLeader))[0]!.isEarly, false);
    assert.equal((await find(raft().replace('until', 'time="700ms" until'), firstLeader))[0]!.isEarly, true);
  });

  it('does not look past the end of the story', async () => {
    assert.match(await find(raft(), { ...twoLeaders, byMs: 2000 }).then(String, String), /ends at 800ms, before 2s/);
  });

  it('keeps the story that the library chose for a bare tag', async () => {
    for (const text of ['users > api > postgres', ...diagramSlugs.map((slug) => `<ds-${slug}></ds-${slug}>`)]) {
      const [before, after] = [await diagramOf(text, 0), await play(text, { seed: 77, timeMs: 0 })];
      assert.equal(after.story.recipe.scenario, before.story.recipe.scenario, text);
    }
  });

  it('reads values in the unit of the readout, and names the field with a mistake', () => {
    const subject = { of: 'readout', name: 'x' } as const;
    assert.deepEqual(readWish({ ...subject, unit: 'share' }, { is: 'most', value: '17%', by: '2s' }), {
      ...subject,
      value: 0.17,
      is: 'most',
      byMs: 2000,
    });
    assert.deepEqual(readWish({ ...subject, unit: 'yes-no' }, { is: 'most', value: 'No', by: '' }), {
      ...subject,
      value: 'false',
      is: 'is',
    });
    assert.deepEqual(readWish({ ...subject, unit: 'count' }, { is: 'is', value: '1', by: 'soon' }), {
      field: 'by',
      message: '“soon” is not valid. Write a time, such as 800ms or 2s.',
    });
  });
});

describe('a panel that does not apply', () => {
  for (const [why, text, reason] of [
    [whyNoStory, '', /no diagram/],
    [whyNoStory, '<ds-hash-ring>', /unfinished/],
    [whyNoStory, '<ds-hash-ring src="run.json"></ds-hash-ring>', /saved run/],
    [whyNoSeeds, '<ds-hash-ring sync="a"></ds-hash-ring>', /its seed from “a”/],
    [whyNoSeeds, 'sequenceDiagram\nA->>B: hi', /the same run/],
    [whyNoReview, raft(), /is a <ds-raft-cluster>/],
  ] as const)
    it(`says why: ${reason.source}`, () => {
      const post = readPost(text);
      assert.match(why({ post, figure: post.figures[0] })!, reason);
    });
});
