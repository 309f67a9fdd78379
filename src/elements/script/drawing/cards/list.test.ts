import { play, script } from '../../../../../test/acceptance/script/play.ts';
import { assert } from '../../../../../test/assert.ts';
import { Stream } from '../../../../models/kernel/random.ts';
import { addedPositions, formerPositions } from '../list-changes.ts';

/** The picture after a caption has changed a list. */
const changed = (before: string, after: string, ...others: string[]) =>
  play(script(`Note over A: ${[...others, `l = [${before}]`].join('<br>')}`, `Note over A: Now<br>l = [${after}]`))(1);

const marksOf = (before: string, after: string): number[] =>
  changed(before, after).picture.paints.flatMap(({ id }) => /(\d+)\/changed$/.exec(id)?.slice(1).map(Number) ?? []);

describe('a list that changes', () => {
  for (const [rule, before, after, marks] of [
    ['marks its first item', '', 'a', [0]],
    ['marks an item that is appended', 'a, b', 'a, b, c', [2]],
    ['marks only the item that is inserted at its start', 'b, c, d', 'X, b, c, d', [0]],
    ['marks an item that replaces another', 'a, b, c', 'a, x, c', [1]],
    ['marks every item of a new tail', '4, 5, 5', '4, 6, 6, 6', [1, 2, 3]],
    ['marks only the newcomer in a queue that moves up', 'a, b, c', 'b, c, d', [2]],
    ['marks nothing when its first item leaves', 'a, b, c, d', 'b, c, d', []],
    ['marks nothing when scattered items leave', '1, 2, 3, 4, 5, 6', '2, 4, 6', []],
    ['marks nothing when its items are reordered', 'a, b, c', 'c, a, b', []],
    ['marks the place that its last item has left', 'a, b, c', 'a, b', [2]],
    ['marks the first place when it becomes empty', 'a, b', '', [0]],
    ['marks the repeat that is appended', 'a, b', 'a, b, a', [2]],
    ['marks the repeat that is inserted at its start', 'b, a, a', 'a, b, a, a', [0]],
    ['marks the repeats that replace other items', '0, 0, 1, 0, 0', '1, 0, 1, 0, 1', [0, 4]],
    ['marks an item that gets a tag while it moves up', 'a, b, c', 'b (lost), c', [0]],
    ['marks an item that gets only a colour', 'a, b', 'a, b (!)', [1]],
    ['marks the one of several equal items that gets a tag', '1 (ok), 1, 1', '1 (ok), 1 (ok), 1', [1]],
    ['does not mark an item that moves up with its tag', 'a, b (lost)', 'b (lost)', []],
    ['does not mark an item that loses its tag', 'a (pending), b', 'a, b', []],
  ] as const)
    it(rule, () => assert.deepEqual(marksOf(before, after), marks));

  it('colours the caption when a repeated item gets the tag that its twin has', () => {
    const { texts } = changed('1 (committed), 1', '1 (committed), 1 (committed)');
    assert.equal(texts.find(({ text }) => text === 'Now')?.ground, 'ok-text');
  });

  it('highlights only the pin of a repeated number that is new', () => {
    const { paints } = changed('5', '5, 5', 'scale = [0, a, 9]').picture;
    const stems = paints.filter(({ id }) => id.endsWith('/stem')).map(({ tone }) => tone);
    assert.deepEqual(stems, ['slate-text', 'client-text']);
  });
});

describe('the marks of random lists', () => {
  const listOf = (random: Stream): string[] =>
    Array.from({ length: random.integer(0, 7) }, () => 'abc'.charAt(random.integer(0, 2)));
  const countOf = (list: readonly string[], text: string): number => list.filter((each) => each === text).length;

  it('match each earlier item at most once, and only to an item with its text', () => {
    for (let seed = 0; seed < 2000; seed++) {
      const random = Stream.named(seed, 'lists');
      const [before, after] = [listOf(random), listOf(random)];
      const formers = formerPositions(after, before);
      const matched = formers.filter((former) => former !== undefined);
      assert.equal(new Set(matched).size, matched.length, `seed ${seed}`);
      assert.ok(
        formers.every((former, at) => former === undefined || before[former] === after[at]),
        `seed ${seed}`,
      );
    }
  });

  it('are on an item whose removal undoes an insertion', () => {
    for (let seed = 0; seed < 2000; seed++) {
      const random = Stream.named(seed, 'lists');
      const before = listOf(random);
      const after = [...before];
      after.splice(random.integer(0, before.length), 0, 'a');
      const added = addedPositions(after, before);
      assert.deepEqual(
        after.filter((_, at) => !added.includes(at)),
        before,
        `seed ${seed}`,
      );
    }
  });

  it('are drawn on each text as often as it was added, and on an empty place only if the last text was removed', () => {
    for (let seed = 0; seed < 100; seed++) {
      const random = Stream.named(seed, 'lists');
      const [before, after] = [listOf(random), listOf(random)];
      const marked = marksOf(before.join(', '), after.join(', ')).map((at) => after[at] ?? 'empty');
      const gainOf = (text: string): number => countOf(after, text) - countOf(before, text);
      for (const text of 'abc') assert.equal(countOf(marked, text), Math.max(0, gainOf(text)), `seed ${seed}`);
      if (marked.includes('empty')) assert.ok(marked.length === 1 && gainOf(before.at(-1) ?? '') < 0, `seed ${seed}`);
    }
  });
});
