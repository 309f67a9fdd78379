import { assert } from '../../../../test/assert.ts';
import { momentOf } from '../../../story/moment.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { specsOf } from '../../../story/settings/specs.ts';
import { startRun } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import { nodeNames } from '../../../story/text/node-names.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { concept } from '../network-partition.concept.ts';

/** Each side writes once during a partition from 2 s to 9 s. Its node accepts the write 200 ms later. */
function conflict(settings: object, times = [4000, 6000], more: readonly object[] = []) {
  addDefaults('en', concept.strings);
  const text = translator('en');
  const actions = times.map((timeMs, side) => ({
    timeMs,
    action: 'write',
    target: `side-${side + 1}`,
    args: { key: 'x', value: 'ab'[side]! },
  }));
  const all = {
    nodes: 2,
    writeRate: 0,
    partitionAt: 2000,
    healAt: 9000,
    resolve: 'lww',
    picture: 'last-write-wins',
    ...settings,
  };
  const recipe = { settings: all, seed: '1', scenario: 'none', actions: [...actions, ...more] };
  const story = { concept, specs: specsOf(concept), recipe, text, nameOf: nodeNames(concept, text, '') };
  const run = startRun(story as unknown as Story);
  return (timeMs = 12_000, stepUs?: number) => {
    run.seek(timeMs);
    const { labels, solids, nodes, links, paints } = pictureOf((story as unknown as Story).concept, {
      ...momentOf(story as never, run),
      ...(stepUs && { stepUs }),
    });
    const textOf = (id: string) => [...solids, ...labels].find((mark) => mark.id === id)?.text;
    const rowsOf = (client: string) => labels.filter(({ id }) => id.startsWith(`number/${client}/`));
    const clients = ['c1', 'c2'];
    return {
      row: [...nodes].sort((a, b) => a.x - b.x).map(({ id }) => id),
      links: links.map(({ id }) => id),
      cut: [
        ...links.filter(({ role }) => role === 'fail').map(({ id }) => id),
        ...paints.flatMap((paint) => (paint.form === 'line' && paint.tone === 'fail' && paint.link) || []),
      ],
      callouts: labels.filter(({ strong, ground }) => strong && ground === 'pill').map((label) => label.text),
      clocks: nodes.flatMap(({ carries, caption }) => (carries ? caption : [])),
      isCompared: labels.some(({ id }) => id === 'cause'),
      kept: [0, 1].filter((side) => textOf(`fate/${clients[side]}`) === 'Kept'),
      struck: [0, 1].filter((side) =>
        solids.some(({ id, body }) => id === `write/${clients[side]}` && body!.startsWith('struck')),
      ),
      values: clients.map((client) => textOf(`write/${client}`)),
      stamps: clients.map((client) => textOf(`number/${client}/1`)),
      counts: clients.map((client) =>
        rowsOf(client)
          .map((label) => label.text)
          .join(),
      ),
      higher: clients.map((client) => rowsOf(client).map(({ ground }) => ground === 'disc')),
      votes: [0, 1].map((side) =>
        [
          solids.filter(({ id, body }) => id.startsWith(`votes-${side}/`) && body === 'tick').length,
          labels.find(({ id }) => id === `votes-${side}/count`)?.text,
        ].join(': '),
      ),
    };
  };
}

describe('The comparison of two conflicting writes', () => {
  it('keeps the higher stamp, and blames a clock only if the older write wins, for either order and any skews', () => {
    const skews = [-7, -1, 0, 3, 20];
    for (const times of [
      [4000, 6000],
      [6000, 4000],
    ])
      for (const clockSkew of skews.flatMap((a) => skews.map((b) => [a, b]))) {
        const seen = conflict({ clockSkew: clockSkew.map((each) => `${each}s`).join(' ') }, times)();
        const sides = times[0]! < times[1]! ? [0, 1] : [1, 0];
        const [first, second] = sides.map((side) => times[side]! / 1000 + clockSkew[side]!) as [number, number];
        const where = `${times} with ${clockSkew}`;
        assert.equal(seen.isCompared, first !== second, where);
        if (first === second) continue;
        const winner = sides[first > second ? 0 : 1]!;
        assert.deepEqual([seen.values, seen.kept, seen.struck], [['a', 'b'], [winner], [1 - winner]], where);
        assert.deepEqual(
          seen.higher,
          [0, 1].map((side) => [side === sides[1], side === winner]),
          where,
        );
        const secondsOf = (stamp = ''): number => stamp.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
        assert.deepEqual(
          sides.map((side) => secondsOf(seen.stamps[side])),
          [first, second].map((each) => 9 * 3600 + each),
          where,
        );
        assert.equal(seen.callouts.length, 1, where);
        const [, node, seconds, way] =
          /^Client (\d)’s server clock was (\d+) seconds? (fast|slow)$/.exec(seen.callouts[0]!) ?? [];
        if (first < second) assert.equal(seen.callouts[0], 'The later timestamp wins', where);
        else assert.equal(clockSkew[Number(node) - 1], way === 'fast' ? Number(seconds) : -Number(seconds), where);
        if (first > second) assert.equal(way, sides[0] === Number(node) - 1 ? 'fast' : 'slow', where);
      }
  });

  it('shows the vector clocks of siblings', () => {
    const { kept, counts, callouts } = conflict({ resolve: 'siblings', picture: 'siblings' })();
    assert.deepEqual(kept, [0, 1]);
    assert.deepEqual(counts, ['1,0', '0,1']);
    assert.deepEqual(callouts, ['The writes are concurrent']);
  });

  it('shows that a write after the repair replaces the one whose count it has', () => {
    const at = conflict({ resolve: 'siblings', picture: 'siblings' }, [4000, 11_000]);
    assert.equal(at(11_300).isCompared, false, 'one node still has the first');
    const { kept, counts, callouts } = at();
    assert.deepEqual(kept, [1]);
    assert.deepEqual(counts, ['1,0', '1,1']);
    assert.deepEqual(callouts, ['This write saw the other']);
  });

  it('does not say that a write saw one that was lost with a disk', () => {
    const loss = ['wipe', 'recover'].map((action, nth) => ({ timeMs: 5000 + 1000 * nth, action, target: 'n1' }));
    assert.equal(conflict({ resolve: 'siblings', picture: 'siblings' }, [4000, 11_000], loss)().isCompared, false);
  });

  it('lists each write once it is accepted, and says nothing of its fate until the nodes agree', () => {
    const at = conflict({ clockSkew: '3s 0s' });
    const seen = [3000, 5000, 8000].map((ms) => at(ms));
    assert.deepEqual(
      seen.map(({ values, stamps }) => [...values, ...stamps].join()),
      [',,,', 'a,,9:00:07,', 'a,b,9:00:07,9:00:06'],
    );
    assert.deepEqual(
      seen.flatMap(({ kept, struck }) => [...kept, ...struck]),
      [],
    );
  });

  it('has each node’s clock before timestamps are compared', () => {
    assert.deepEqual(conflict({ clockSkew: '3s 0s' })(1500).clocks, ['9:00:04', '9:00:01']);
    assert.deepEqual(conflict({ resolve: 'siblings', picture: 'siblings' })(1500).clocks, []);
  });

  it('has a count for each of up to four nodes', () => {
    const countsOf = (nodes: number) =>
      conflict({ resolve: 'siblings', picture: 'siblings', nodes })().counts.join(' ');
    assert.equal(countsOf(3), '1,0,0 0,1,0');
    assert.equal(countsOf(4), '1,0,0,0 0,0,1,0');
  });

  it('has each column under the node that accepted its write', () => {
    const crash = ['crash', 'recover'].map((action, nth) => ({ timeMs: 1000 + 7000 * nth, action, target: 'n3' }));
    const write = { timeMs: 6000, action: 'write', target: 'n4', args: { key: 'x', value: 'b' } };
    const { row, links } = conflict({ nodes: 4 }, [4000], [...crash, write])();
    assert.deepEqual(row, ['c1', 'n1', 'n4', 'c2']);
    assert.deepEqual(links, ['n1-n4', 'c1-n1', 'c2-n4']);
  });

  it('has a node that accepted both writes between the columns', () => {
    const { row, links } = conflict({ nodes: 4, resolve: 'siblings', picture: 'siblings' }, [11_000, 6000])(14_000);
    assert.deepEqual(row, ['c1', 'n3', 'c2']);
    assert.deepEqual(links, ['c1-n3', 'c2-n3']);
  });

  it('appears once the nodes agree, and gives way to a later write, crash or cut', () => {
    assert.equal(conflict({})(9100).isCompared, false);
    for (const later of [{ action: 'write', target: 'side-1' }, { action: 'crash', target: 'n1' }, { action: 'cut' }]) {
      const at = conflict({}, undefined, [{ timeMs: 13_000, ...later }]);
      assert.deepEqual(
        [12_000, 13_050, 15_000].map((ms) => at(ms).isCompared),
        [true, false, false],
        later.action,
      );
    }
  });

  it('leaves the answers in place until it appears', () => {
    const at = conflict({});
    for (let ms = 9000; ms <= 11_000; ms += 50) assert.ok(at(ms).callouts.length > 0, `${ms} ms`);
  });

  it('has the only callout, in a reading step that starts after the writes', () => {
    assert.deepEqual(conflict({})(12_000, 8_000_000).callouts, ['The later timestamp wins']);
  });

  it('needs follow where no picture is named, and can be hidden there', () => {
    const isCompared = (settings: object) => conflict({ picture: 'auto', follow: true, ...settings })().isCompared;
    assert.equal(isCompared({}), true);
    for (const settings of [{ follow: false }, { hide: 'stamps' }, { hide: 'clocks', resolve: 'siblings' }])
      assert.equal(isCompared(settings), false, JSON.stringify(settings));
  });

  it('stays when its stamps are hidden from a named picture', () => {
    const { values, stamps } = conflict({ hide: 'stamps' })();
    assert.deepEqual([...values, ...stamps], ['a', 'b', undefined, undefined]);
  });
});

describe('The links of a partition’s picture', () => {
  it('show a cut of any one link between nodes', () => {
    for (const nodes of [3, 4])
      for (let a = 1; a < nodes; a++)
        for (let b = a + 1; b <= nodes; b++) {
          const target = `n${a}-n${b}`;
          const { cut } = conflict(
            { nodes, picture: 'split-brain' },
            [],
            [{ timeMs: 500, action: 'cut', target }],
          )(600);
          assert.deepEqual(
            cut.map((id) => id.split('-').sort().join('-')),
            [target],
          );
        }
  });

  it('join a client only to the node that it uses', () => {
    for (const picture of ['split-brain', 'last-write-wins']) {
      const at = conflict({ picture });
      assert.deepEqual(at(1000).links, ['n1-n2', 'c1-n1']);
      assert.deepEqual(at(8000).links, ['n1-n2', 'c1-n1', 'c2-n2']);
    }
  });
});

describe('The votes of a partition’s sides', () => {
  const three = { nodes: 3, partition: '1|2', policy: 'quorum', picture: 'majority' };
  const none = ['0: ', '0: '];

  it('count the running nodes, while the partition lasts', () => {
    const at = conflict(three, [], [{ timeMs: 5000, action: 'crash', target: 'n3' }]);
    assert.deepEqual(
      [1000, 4000, 6000, 10_000].map((ms) => at(ms).votes),
      [none, ['1: 1 of 3 votes', '2: 2 of 3 votes'], ['1: 1 of 3 votes', '1: 1 of 3 votes'], none],
    );
  });

  it('are left out where a primary needs none', () => {
    assert.deepEqual(conflict({ ...three, policy: 'dual-primary' }, [])(4000).votes, none);
  });
});
