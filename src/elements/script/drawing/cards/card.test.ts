import { play, script } from '../../../../../test/acceptance/script/play.ts';
import { assert } from '../../../../../test/assert.ts';
import { Stream } from '../../../../models/kernel/random.ts';
import { pick } from '../../../../models/kernel/testing.ts';

/** The names whose first tiles are at different heights on the cards of three peers, which stand side by side. */
function unevenNames(notes: readonly string[], width: number): string[] {
  const values = notes.map((note, at) => `Note over N${at + 1}: ${note}`);
  const { texts } = play(script(...values, 'N1->>N2: a', 'N2->>N3: b'), { width })(0);
  return ['term', 'log'].filter((name) => {
    const tiles = texts.filter(({ id }) => new RegExp(`/:${name}(?:/0)?/value$`).test(id));
    assert.equal(tiles.length, notes.filter((note) => note.includes(`${name} =`)).length);
    return new Set(tiles.map(({ y }) => y.toFixed(2))).size > 1;
  });
}

describe('the values of peers', () => {
  const usual = 'term = 1<br>log = [X]';

  for (const [difference, notes] of [
    ['their roles and statuses', [`${usual}<br>role = leader<br>status = crashed`, `${usual}<br>role = leader`, usual]],
    ['the order of their names', [usual, 'log = [X]<br>term = 1', usual]],
    ['their tags', ['log = [X (lost)]<br>term = 1', 'log = [X]<br>term = 1 (not yet confirmed)', usual]],
    ['the lengths of their lists', ['term = 1<br>log = [X, Y, Z, W]', usual, usual]],
    ['their other names', [`votes = [A, B]<br>${usual}`, usual, 'log = [X]']],
  ] as const)
    it(`are level whatever ${difference}`, () => {
      for (const width of [288, 358, 560, 728, 1168]) assert.deepEqual(unevenNames(notes, width), [], `${width} px`);
    });

  it('are level in random scripts', () => {
    for (let seed = 0; seed < 60; seed++) {
      const random = Stream.named(seed, 'peers');
      const noteOf = (): string => {
        const shared = [
          `term = ${pick(random, ['1', '1000', '2 (stale)'])}`,
          `log = [${pick(random, ['X', 'X (lost), Y', 'X, Y, Z, W'])}]`,
        ];
        const own = ['role = leader', 'status = crashed', 'instances = 3', `own${random.integer(1, 2)} = [1]`];
        if (random.chance(0.3)) shared.reverse();
        return [...own.filter(() => random.chance(0.3)), ...shared].join('<br>');
      };
      const width = pick(random, [288, 358, 560, 728, 1168]);
      assert.deepEqual(unevenNames([noteOf(), noteOf(), noteOf()], width), [], `seed ${seed}`);
    }
  });
});
