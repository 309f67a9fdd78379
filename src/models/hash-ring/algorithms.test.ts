import { assert } from '../../../test/assert.ts';
import { vectors } from '../../../test/vectors.ts';
import type { Algorithm } from './algorithms/index.ts';
import { allSchemes as ways } from './algorithms/all.ts';
import { maglevTable, tableSize } from '../kernel/maglev.ts';
import { ranked } from './algorithms/rendezvous.ts';
import { dealSlots, slotCount } from './algorithms/slots.ts';
import type { Placed } from './algorithms/scheme.ts';
import { countOf, noTable } from './algorithms/scheme.ts';
import { hash32, murmur3 } from './hashes.ts';
import { keyName, makeKeys } from './keys.ts';
import { circle } from './ring.ts';
import type { Member } from './ring.ts';

interface MaglevVectors {
  maglev: {
    hosts: string[];
    tableSize: number;
    table: number[];
    minEntriesPerHost?: number;
    maxEntriesPerHost?: number;
  }[];
}

const names = Object.keys(ways) as Algorithm[];
const many = 4000;
const keys = makeKeys(
  Array.from({ length: many }, (_, rank) => keyName(rank)),
  'murmur3',
  0,
  new Map(),
);
const members = (numbers: readonly number[], weights: readonly number[] = []): Member[] =>
  numbers.map((number, n) => ({ number, weight: weights[n] ?? 1, tokens: 128 * (weights[n] ?? 1), pinned: null }));
const place = (
  algorithm: Algorithm,
  servers: readonly Member[],
  before: Placed | null = null,
  loadFactor = 1.25,
): Placed => ways[algorithm].place({ members: servers, keys, hash: 'murmur3', loadFactor, before });

interface Moved {
  readonly count: number;
  readonly pairs: ReadonlySet<string>;
  readonly predicted: number | null;
}

function moved(
  algorithm: Algorithm,
  from: readonly number[],
  to: readonly number[],
  weights: readonly number[] = [],
): Moved {
  const weightOf = (number: number): number => weights[number - 1] ?? 1;
  const before = place(algorithm, members(from, from.map(weightOf)));
  const after = place(algorithm, members(to, to.map(weightOf)), before);
  const at = [...after.owners.keys()].filter((key) => before.owners[key] !== after.owners[key]);
  return {
    count: at.length,
    pairs: new Set(at.map((key) => `${before.owners[key]}>${after.owners[key]}`)),
    predicted: ways[algorithm].predicted(before, after),
  };
}

const near = (count: number, share: number, of = many): boolean =>
  Math.abs(count - share * of) <= 4 * Math.sqrt(of * share * (1 - share)) + 1;

describe('Placement algorithms', () => {
  for (const algorithm of names) {
    it(`${algorithm} looks up sampled keys on their owners, with replicas on distinct servers`, () => {
      for (const servers of [members([1]), members([2, 3, 7, 9]), members([1, 2, 5], [1, 2, 4])]) {
        const placed = place(algorithm, servers, null, 1.05);
        for (let key = 0; key < many; key += 37) {
          const { owners } = ways[algorithm].find(placed, keys, keys.names[key]!, placed.positions[key]!, 3);
          assert.equal(owners[0], placed.owners[key], keys.names[key]);
          assert.equal(owners.length, Math.min(3, servers.length));
          assert.ok(
            new Set(owners).size === owners.length &&
              owners.every((owner) => servers.some(({ number }) => number === owner)),
          );
        }
        assert.equal(ways[algorithm].wrong(placed, keys), null);
      }
    });

    it(`${algorithm} finds owners for an unknown key, and none if there are no servers`, () => {
      const stranger = (servers: readonly Member[]): readonly number[] =>
        ways[algorithm].find(
          place(algorithm, servers),
          keys,
          'a stranger',
          ways[algorithm].position?.('a stranger') ?? hash32('murmur3', 'a stranger'),
          2,
        ).owners;
      assert.equal(stranger(members([4, 6, 8])).length, 2);
      assert.deepEqual(stranger([]), []);
      assert.ok(place(algorithm, []).owners.every((owner) => owner === 0));
    });

    it(`${algorithm} gives each server its fair share`, () => {
      const weights = ways[algorithm].weighs ? [1, 2, 4, 1] : [1, 1, 1, 1];
      const counts = countOf(place(algorithm, members([1, 2, 3, 4], weights), null, 4).owners);
      const sum = weights.reduce((a, b) => a + b, 0);
      // Tokens are random, so a ring with 128 per server needs a wider tolerance.
      const within = ways[algorithm].tokens ? 0.06 : 0.03;
      weights.forEach((weight, n) =>
        assert.ok(Math.abs((counts.get(n + 1) ?? 0) / many - weight / sum) < within, `s${n + 1}: ${counts.get(n + 1)}`),
      );
    });
  }

  it('minimal algorithms move keys only to a joining server or from a leaving one', () => {
    for (const algorithm of names.filter((name) => ways[name].minimal === 'always')) {
      const joined = moved(algorithm, [1, 3, 4, 5], [1, 2, 3, 4, 5]);
      assert.ok(
        [...joined.pairs].every((pair) => pair.endsWith('>2')) &&
          joined.count > 0.12 * many &&
          joined.count < 0.28 * many,
        `${algorithm}: ${joined.count}`,
      );
      const left = moved(algorithm, [1, 2, 3, 4, 5], [1, 3, 4, 5]);
      assert.ok(
        [...left.pairs].every((pair) => pair.startsWith('2>')),
        algorithm,
      );
    }
    const weighted = moved('rendezvous', [1, 3], [1, 2, 3], [1, 3, 1]);
    assert.ok(
      [...weighted.pairs].every((pair) => pair.endsWith('>2')) && near(weighted.count, 0.6),
      `${weighted.count}`,
    );
  });

  it('jump moves keys only to a new last server, but many more when an earlier one leaves', () => {
    const joined = moved('jump', [1, 2, 3, 4], [1, 2, 3, 4, 5]);
    assert.ok(
      [...joined.pairs].every((pair) => pair.endsWith('>5')) && near(joined.count, 0.2) && joined.predicted === 0.2,
      `${joined.count}`,
    );
    for (const gone of [1, 2, 3, 4, 5]) {
      const { count, predicted } = moved(
        'jump',
        [1, 2, 3, 4, 5],
        [1, 2, 3, 4, 5].filter((number) => number !== gone),
      );
      assert.ok(near(count, predicted!), `without s${gone}: ${count}, not ${predicted! * many}`);
      if (gone === 1) assert.equal(predicted, 1 - 1 / 20);
    }
  });

  it('predict the share of moved keys when a formula or table allows it', () => {
    for (const algorithm of ['modulo', 'rendezvous', 'maglev', 'slots'] as const) {
      const { count, predicted } = moved(algorithm, [1, 2, 3, 4], [1, 2, 3, 4, 5]);
      assert.ok(near(count, predicted!), `${algorithm}: ${count}, not ${predicted! * many}`);
    }
    assert.equal(moved('slots', [1, 2, 3, 4], [1, 2, 3, 4, 5]).predicted, 3276 / slotCount);
    const maglev = moved('maglev', [1, 2, 3, 4], [1, 2, 3, 4, 5]).predicted!;
    // The paper promises few moves, not the minimum: slightly more than the new server's fifth.
    assert.ok(maglev > 0.2 && maglev < 0.3, `${maglev}`);
    assert.equal(moved('bounded', [1, 2, 3, 4], [1, 2, 3, 4, 5]).predicted, null);
  });

  it('rendezvous assigns a key to the server with the highest hash of key and server id', () => {
    for (const [rank, owner] of place('rendezvous', members([3, 5, 8]))
      .owners.slice(0, 200)
      .entries()) {
      const scores = [3, 5, 8].map((number) => murmur3(`${keys.names[rank]}#s${number}`));
      assert.equal(owner, [3, 5, 8][scores.indexOf(Math.max(...scores))]);
    }
    const [first, second] = ranked(members([3, 5, 8]), 'user:123');
    assert.ok(first!.score > second!.score && first!.score < 1);
  });

  it('Maglev builds the same tables as Envoy', async () => {
    const { maglev } = await vectors<MaglevVectors>('hash-ring.json');
    assert.equal(maglev.length, 2);
    for (const { hosts, tableSize: size, table } of maglev)
      assert.deepEqual(
        [
          ...maglevTable(
            hosts.map((id) => ({ id, weight: 1 })),
            size,
          ),
        ],
        table,
      );
  });

  it('Maglev divides its table equally, or by weight', () => {
    const counts = [...countOf(place('maglev', members([1, 2, 3, 4, 5, 6, 7])).table).values()];
    assert.ok(Math.max(...counts) - Math.min(...counts) <= 1 && counts.reduce((a, b) => a + b, 0) === tableSize);
    const weighted = countOf(place('maglev', members([1, 2], [1, 3])).table);
    assert.ok(Math.abs(weighted.get(2)! / weighted.get(1)! - 3) < 0.001);
  });

  it('slots are split among three servers in equal, contiguous ranges', () => {
    const table = dealSlots(members([1, 2, 3]), noTable);
    assert.deepEqual(
      [0, 5461, 5462, 10922, 10923, 16383].map((slot) => table[slot]),
      [1, 1, 2, 2, 3, 3],
    );
    for (let slot = 1; slot < slotCount; slot += 1) assert.ok(table[slot]! >= table[slot - 1]!);
  });

  it('slots stay balanced with minimal movement as servers join and leave', () => {
    let table = dealSlots(members([1]), noTable);
    let servers = [1];
    for (const next of [[1, 2], [1, 2, 3], [2, 3], [2, 3, 4, 5, 6], [3, 6], [3, 6, 7], [7]]) {
      const after = dealSlots(members(next), table);
      const counts = countOf(after);
      assert.equal(counts.size, next.length);
      assert.ok(Math.max(...counts.values()) - Math.min(...counts.values()) <= 1);
      const had = countOf(table);
      const few = Math.floor(slotCount / next.length);
      // A remaining server keeps its slots up to its quota, which is one higher if rounded up.
      const least = next
        .filter((number) => servers.includes(number))
        .reduce((sum, number) => sum + Math.min(had.get(number)!, few), 0);
      const kept = after.filter((owner, slot) => owner === table[slot]).length;
      assert.ok(kept >= least, `${servers.join()} to ${next.join()}: ${kept} of ${least} stayed`);
      [table, servers] = [after, next];
    }
  });

  it('bounded loads cap each server at the load factor times the mean, and skip only full servers', () => {
    for (const loadFactor of [1.001, 1.1, 1.25, 4]) {
      for (const count of [1, 3, 10, 64]) {
        const placed = place('bounded', members(Array.from({ length: count }, (_, n) => n + 1)), null, loadFactor);
        const counts = countOf(placed.owners);
        assert.ok(
          Math.max(...counts.values()) <= Math.ceil(loadFactor * (many / count)),
          `${loadFactor}, ${count} servers: ${Math.max(...counts.values())}`,
        );
        assert.equal(ways.bounded.wrong(placed, keys), null);
      }
    }
    // With enough capacity, it matches the plain ring.
    assert.deepEqual(
      [...place('bounded', members([1, 2, 3]), null, 4).owners],
      [...place('ring', members([1, 2, 3])).owners],
    );
  });

  it('bounded loads report the full servers that a key skipped', () => {
    const placed = place('bounded', members([1, 2, 3, 4]), null, 1.001);
    const onRing = place('ring', members([1, 2, 3, 4]));
    const counts = countOf(placed.owners);
    let passed = 0;
    for (let key = 0; key < many; key += 1) {
      const { full, owners, token } = ways.bounded.find(placed, keys, keys.names[key]!, keys.hashes[key]!, 1);
      assert.equal(full.length > 0, placed.owners[key] !== onRing.owners[key]);
      for (const server of full) assert.ok(counts.get(server) === placed.room[server - 1] && server !== owners[0]);
      if (full.length > 0) assert.ok(full[0] === onRing.owners[key] && token! < circle);
      passed += full.length > 0 ? 1 : 0;
    }
    assert.ok(passed > 20, `${passed}`);
  });

  it("restore every key's owner when a server leaves and rejoins (slots excluded)", () => {
    for (const algorithm of names.filter((name) => name !== 'slots')) {
      const before = place(algorithm, members([1, 2, 3, 4]));
      const back = place(algorithm, members([1, 2, 3, 4]), place(algorithm, members([1, 3, 4]), before));
      assert.deepEqual([...back.owners], [...before.owners], algorithm);
    }
  });
});

describe('the predicted move on a ring', () => {
  for (const [change, from, to] of [
    ['a heavy server joins', [1, 2], [1, 2, 5]],
    ['a heavy server leaves', [1, 2, 5], [1, 2]],
    ['one server gets heavier', [1, 2, 1], [1, 2, 4]],
    ['two servers swap weights', [1, 3, 2], [3, 1, 2]],
  ] as const)
    it(`is the mean of the measured moves when ${change}`, () => {
      const moves = Array.from({ length: 12 }, (_, ring) => {
        const [before, after] = [from, to].map((weights) =>
          place(
            'ring',
            members(
              weights.map((_weight, at) => 3 * ring + at + 1),
              weights,
            ),
          ),
        ) as [Placed, Placed];
        const count = after.owners.filter((owner, key) => before.owners[key] !== owner).length;
        return count / many - ways.ring.predicted(before, after)!;
      });
      assert.ok(Math.abs(moves.reduce((sum, error) => sum + error) / moves.length) < 0.015, moves.join());
    });
});
