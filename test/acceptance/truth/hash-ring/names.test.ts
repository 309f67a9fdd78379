/** Checks the names of added keys against the placements before and after a change. */
import { parse } from 'parse5';
import type { HashRingState } from '../../../../src/models/hash-ring/state.ts';
import { freeSize } from '../../../../src/scene/chart-view.ts';
import { momentOf } from '../../../../src/story/moment.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { assert } from '../../../assert.ts';
import { diagramsIn, readDiagram } from '../../guide/page.ts';
import { collisionsOf } from '../../legibility/label-defects.ts';
import { seenAt, stageAt } from '../../legibility/moments.ts';

const people = 'alice bob carol dave erin frank grace heidi ivan judy ken leo mia'.split(' ');
const [join, leave] = [{ action: 'add' }, { action: 'remove', target: 's1' }];

async function changed(attributes: string, keys: readonly string[], change = join) {
  const markup = `<ds-hash-ring id="r" scenario="none" servers="3" lookup-rate="0" ${attributes}></ds-hash-ring>`;
  const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
  const run = startRun(story);
  const owners = () =>
    [...(run.timeline.state as HashRingState).placement.owners.slice(-keys.length)].map((owner) => 'ABCD'[owner - 1]!);
  for (const target of keys) run.act({ action: 'add-key', target }, 'user');
  run.seek(3000);
  run.act({ action: 'lookup', target: 'other' }, 'user');
  const before = owners();
  run.act(change, 'user');
  run.seek(7000);
  const moves = owners().map((to, n) => ({ key: keys[n]!, from: before[n]!, to }));
  const moment = momentOf(story, run);
  const at = (width: number) => {
    const picture = pictureOf(story.concept, { ...moment, tall: width < 460, room: freeSize(stageAt(width)) });
    const seen = seenAt(picture, width, attributes);
    const { texts } = seen.layout;
    const tags = texts.filter(({ id }) => id.endsWith('/tag')).map(({ text }) => text.replaceAll('\n', ''));
    return { seen, tags: tags.sort(), more: texts.find(({ id }) => id === 'more-names')?.text };
  };
  const expected = moves.map(({ key, from, to }) => (from === to ? key : `${key}${from} → ${to}`)).sort();
  return { concept: story.concept, moment, moves, expected, at };
}

describe('the names of servers in bins', () => {
  const names = Array.from({ length: 12 }, (_, n) => `cache-${n + 1}`);

  it('stay whole with `full-names`, in two rows', async () => {
    const markup = `<ds-hash-ring id="r" picture="placement" show="full-names" servers="12" names="${names.join()}"></ds-hash-ring>`;
    const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
    const moment = momentOf(story, startRun(story));
    const seen = seenAt(pictureOf(story.concept, { ...moment, room: freeSize(stageAt(760)) }), 760, 'twelve bins');
    const written = seen.layout.texts.filter(({ kind }) => kind === 'name');
    assert.deepEqual(written.map(({ text }) => text).sort(), [...names].sort());
    assert.equal(new Set(written.map(({ top }) => Math.round(top))).size, 2);
    assert.deepEqual(collisionsOf(seen), []);
  });

  it('are not abbreviated without that layer', async () => {
    const long = ['cache-frankfurt-primary-1', 'cache-frankfurt-primary-2', 'cache-frankfurt-primary-3'];
    const { at } = await changed(`picture="placement" names="${long.join()}"`, []);
    assert.equal(at(760).seen.picture.nodes[0]!.inlay, long[0]);
  });
});

describe('named keys on a hash-ring', () => {
  const long = people.slice(0, 3).map((name) => `session:${name}:4711`);
  for (const picture of ['whole', 'ownership', 'lookup', 'rebalancing', 'savings', 'placement', 'comparison'])
    it(`keep their names in ${picture}, and say where they moved`, async () => {
      for (const [settings, keys, change] of [
        ['keys="0" vnodes="3"', people.slice(0, 10), join],
        ['keys="0" algorithm="modulo"', people.slice(0, 10), join],
        ['keys="500" vnodes="16"', people.slice(0, 3), leave],
        ['keys="8" vnodes="1"', long, leave],
      ] as const) {
        const { at, expected } = await changed(`picture="${picture}" ${settings}`, keys, change);
        for (const { seen, tags, more } of [360, 760].map(at)) {
          assert.deepEqual([tags, more], [expected, undefined], seen.where);
          assert.deepEqual(collisionsOf(seen), [], seen.where);
        }
      }
    });

  it('are counted beyond ten, and those that moved come first', async () => {
    const { at, expected } = await changed('keys="0"', people);
    const { tags, more } = at(760);
    assert.deepEqual([tags.length, more], [10, '+3 names']);
    assert.ok(expected.every((tag) => !tag.includes('→') || tags.includes(tag)));
  });

  it('can be hidden', async () => {
    for (const hide of ['keys', 'key-names'])
      assert.deepEqual((await changed(`picture="lookup" hide="${hide}"`, people)).at(760).tags, []);
  });

  it('are in the sentence and the table', async () => {
    const { concept, moment, moves } = await changed('keys="0" algorithm="modulo"', ['alice', 'bob']);
    const { key, from, to } = moves.find((move) => move.from !== move.to)!;
    assert.equal(concept.sentence(moment).rest, `${key} moved from ${from} to ${to}.`);
    const row = concept.table!(moment).rows.find(([server]) => server === to)!;
    assert.ok(row.includes(`${key} (moved from ${from})`));
  });
});
