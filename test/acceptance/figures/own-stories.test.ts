/** Stories that authors write themselves, after well-known posts. */
import { unknownNames } from '../../../src/story/checks/unknown-names.ts';
import { groupReadout } from '../../../src/models/message-queue/measures.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { open, tagOf } from './support.ts';

async function seen(slug: string, attributes: string, actions: { [ms: number]: string }, ms: number) {
  const children = Object.entries(actions).map(([time, action]) => `<ds-at time="${time}ms" do="${action}"></ds-at>`);
  const { concept, story, settings } = await open(tagOf(slug, 'none', attributes, children.join('')));
  const run = startRun(story);
  run.seek(ms);
  const moment = momentOf(story, run, { settings });
  return { ...pictureOf(concept, moment), moment, story, settings, subtitle: concept.subtitle(moment) };
}

describe('Raft with single links cut', () => {
  const working = async (attributes: string, actions: string) =>
    (await seen('raft-cluster', attributes, { 0: actions }, 110)).links
      .flatMap(({ id, state, isHidden }) => (state === 'live' && !isHidden ? id : []))
      .sort()
      .join(' ');

  it('draws every link that works', async () => {
    const cuts = 'cut n4-n1; cut n4-n3; cut n4-n5; cut n5-n1; cut n5-n2; timeout n3';
    for (const picture of ['failover', 'whole', 'logs', 'writes'])
      assert.equal(await working(`picture="${picture}"`, cuts), 'n1-n2 n1-n3 n2-n3 n2-n4 n3-n5', picture);
  });

  it('draws the open direction, and no working link to a crashed server', async () => {
    assert.equal(await working('picture="failover" nodes="3"', 'cut n1>n2; crash n3'), 'n2>n1');
  });

  it('adds no link to a partition', async () => {
    assert.equal(await working('picture="failover"', 'cut n1'), '');
  });
});

describe('A canary release', () => {
  const mesh = (attributes: string, actions = {}, ms = 500) =>
    seen(
      'service-mesh',
      `services="client,api" picture="split" retries="0" outlier-errors="100" request-rate="10" ${attributes}`,
      actions,
      ms,
    );

  it('renames versions by their visible names', async () => {
    for (const [old, next] of [
      ['primary', 'canary'],
      ['v1', 'v2'],
    ]) {
      const { nodes, moment, subtitle, story, settings } = await mesh(
        `split="${old}:100,${next}:0" names="${old}=blue,${next}=green,api=shop"`,
      );
      assert.deepEqual(await unknownNames(story, settings, []), []);
      assert.deepEqual(
        nodes.map(({ inlay }) => inlay),
        ['client', 'blue', 'green'],
      );
      assert.equal(moment.name('h3'), 'shop blue (b)');
      assert.match(subtitle, /all to blue/);
    }
  });

  it('greys a version only if nothing routes to it', async () => {
    for (const [attributes, isUnused] of [
      ['split="v1:100,v2:0"', true],
      ['split="v1:999,v2:1"', false],
      ['split="v1:0,v2:0"', false],
      ['split="v1:100,v2:0" match="user=beta:v2"', false],
    ] as const) {
      const { role, caption } = (await mesh(attributes)).nodes.at(-1)!;
      assert.deepEqual([role, caption], isUnused ? ['idle', 'Not in use'] : ['service', ''], attributes);
    }
  });

  it('shows ten results of a version that fails some calls, and none after the rollback', async () => {
    const actions = { 0: 'fail v2 share=0.45', 20_000: 'set split=v1:100,v2:0' };
    const results = async (ms: number) =>
      (await mesh('split="v1:85,v2:15"', actions, ms)).solids.flatMap(({ id, role }) =>
        id.startsWith('h4/result-') ? role : [],
      );
    const before = await results(19_000);
    assert.deepEqual([before.length, new Set(before).size], [10, 2]);
    assert.deepEqual(await results(22_000), []);
    assert.ok((await mesh('', actions, 19_000)).labels.some(({ text }) => text === '45% errors'));
  });
});

describe('A consumer group', () => {
  it('counts a crashed consumer as a current member until it is expelled', async () => {
    for (const [ms, ...expected] of [
      [8500, 3, 3],
      [23_000, 3, 2],
      [30_000, 4, 3],
    ] as const) {
      const { moment } = await seen('message-queue', 'groups="A:3"', { 8000: 'crash g1-2', 24_000: 'add-member' }, ms);
      const { members, currentMembers } = groupReadout(moment.state as never, 'A');
      assert.deepEqual([members, currentMembers], expected);
    }
  });

  it('has no current members in a queue', async () => {
    const { moment } = await seen('message-queue', 'mode="queue" groups="A:3"', {}, 5000);
    assert.equal(groupReadout(moment.state as never, 'A').currentMembers, 0);
  });
});
