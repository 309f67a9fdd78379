/** The rules of a script's picture, one by one. test/acceptance/script/legible.test.ts checks random scripts. */
import { play, script } from '../../../../test/acceptance/script/play.ts';
import { assert } from '../../../../test/assert.ts';
import { readScript } from '../../../models/script/read.ts';
import { needsSeats } from './needs-seats.ts';
import { tiersOf } from './tiers/tiers.ts';

type Step = ReturnType<ReturnType<typeof play>>;

const declared = (names: string): string[] =>
  names.split(' ').map((name) => (name === '[' ? 'box Zone' : name === ']' ? 'end' : `participant ${name}`));
const talking = (pairs: string): string[] => pairs.split(' ').map((pair) => `${pair.replace('-', '->>')}: Hi`);
const paintOf = ({ picture }: Step, id: string) => picture.paints.find((each) => each.id === id);
const toneOf = ({ picture }: Step, id: string) => picture.solids.find((each) => each.id === `${id}/tile`)!.tone;
const textOf = ({ texts }: Step, words: string) => texts.find(({ text }) => text === words)!;

/** Such as `1 Get, 2 Miss`. */
const arrowsIn = ({ texts, said }: Step): string =>
  texts
    .filter(({ id }) => /^(?:m|waiting-)\d+\/text$/.test(id))
    .map(({ id }) => said(id).reverse().join(' ').replace(/\s/g, ' '))
    .join(', ');

describe('the tiers of a script', () => {
  for (const [rule, names, pairs, expected] of [
    ['start where a participant talks to someone in the row', 'A B C D', 'A-C C-B B-D', 'A B | C D'],
    ['have at most three unnumbered participants', 'A B C D E', 'A-E', 'A B C | D E'],
    ['keep numbered peers together, also if they talk', 'X N1 N2 N3 Y', 'N1-N2', 'X | N1 N2 N3 | Y'],
    ['divide more than five peers evenly', 'N1 N2 N3 N4 N5 N6', 'N1-N2', 'N1 N2 N3 | N4 N5 N6'],
    ['part two numbered participants that talk', 'X N1 N2', 'X-N1 N1-N2', 'X | N1 | N2'],
    ['join those two if a third talks to both', 'X N1 N2', 'X-N1 X-N2 N1-N2', 'X | N1 N2'],
    ['start at the edge of a box', 'A [ B ] C', 'A-A', 'A | B | C'],
    ['put equal boxes side by side', '[ A B ] [ C D ]', 'A-B C-D B-D', 'A C | B D'],
    ['stack boxes whose messages would cross tiers', '[ A B ] [ C D ]', 'A-B C-D B-C', 'A | B | C | D'],
  ] as const)
    it(rule, () => {
      const read = readScript(script(...declared(names), ...talking(pairs)));
      const tiers = tiersOf(read, [...read.participants.keys()]);
      assert.equal(tiers.map((tier) => tier.map((at) => read.participants[at]!.name).join(' ')).join(' | '), expected);
    });

  it('run downward on a phone, and from left to right where they fit', () => {
    const isLevel = (width: number, pairs: string): boolean => {
      const [one, other] = play(script(...talking(pairs), 'Note over A: x = 1'), { width })(0).picture.nodes;
      return Math.abs(one!.z - other!.z) < Math.abs(one!.x - other!.x);
    };
    assert.deepEqual(
      [isLevel(358, 'A-B B-C'), isLevel(728, 'A-B B-C'), isLevel(728, 'A-B B-C C-D D-E E-F F-G G-H')],
      [false, true, false],
    );
  });

  it('line up the long lists of numbered peers under each other', () => {
    const { texts } = play(script('Note over N1: log = [1, 2, 3, 4, 5]', 'Note over N2: log = [1, 2]', 'N1->>N2: a'), {
      width: 728,
    })(0);
    const [one, other] = texts.filter(({ id }) => id.endsWith('log/1/value'));
    assert.ok(Math.abs(one!.x - other!.x) < 1 && one!.y < other!.y);
  });

  for (const [names, pairs] of [
    ['X N1 N2 N3 Y', 'X-N1 X-N2 N2-X Y-N2 Y-N3'],
    ['A B C D E', 'A-B B-C C-D D-E'],
    ['A B C D E', 'A-C B-C C-D C-E'],
    ['X N1 N2 N3 N4', 'X-N1 X-N2 X-N3 X-N4'],
    ['N1 N2 N3 N4 N5', 'N1-N2 N1-N5'],
  ] as const)
    it(`fit five participants with three values each on a phone: ${pairs}`, () => {
      const values = names.split(' ').map((name) => `Note over ${name}: term = 12<br>vote = c1<br>last = 4`);
      const { room } = play(
        script(
          ...declared(names),
          ...values,
          ...talking(pairs),
          `Note over ${names.split(' ')[0]}: Two of the three followers have chosen the first candidate`,
        ),
      )(0);
      // The heading and the controls take the rest of 620 px.
      assert.ok(room.height <= 490, `${room.height} px`);
    });

  it('leave out a participant that never appears on a branch, but neither an idle peer nor any height', () => {
    const source = script(
      ...declared('A Pool Log S1 S2'),
      'Note over Pool: status = none',
      'alt',
      'A->>S1: a',
      'else',
      'Note over Pool: status = up',
      ...talking('A-Pool Pool-Log Pool-S2'),
      'end',
    );
    const [one, other] = [1, 2].map((branch) => play(source, { branch, isFigure: true })(0));
    assert.deepEqual(
      [one!.said('n').join(' '), other!.said('n').join(' '), one!.said('count')],
      ['A S1 S2', 'A Pool Log S1 S2', []],
    );
    assert.equal(one!.room.height, other!.room.height);
  });

  it('draw nothing of a hidden participant, and move no other', () => {
    const source = script('A->>B: a', 'B->>C: b', 'Note over C: x = 1');
    const hidden = play(source, { hide: 'C' })(2);
    assert.deepEqual(hidden.said(''), ['A', 'B', 'a']);
    assert.deepEqual(hidden.picture.islands, play(source)(2).picture.islands.slice(0, 2));
  });

  it('keep the boxes of a large cast in which everyone talks', () => {
    const ids = Array.from({ length: 12 }, (_, at) => `p${at}`);
    const cast = ids.flatMap((id, at) => [
      ...(at % 4 ? [] : [`box Zone ${at}`]),
      `participant ${id}`,
      ...(at % 4 === 3 ? ['end'] : []),
    ]);
    const held = ids.map((id) => `Note over ${id}: term = 1<br>role = follower<br>log = [1, 2, 3]`);
    const talk = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => `${from}->>${to}: a`));
    assert.deepEqual(play(script(...cast, ...held, ...talk))(0).said('box-'), ['Zone 0', 'Zone 4', 'Zone 8']);
  });

  it('give way to seats for a large cast without state', () => {
    const chain = 'A-B B-C C-D D-E';
    const sources = [talking(chain), talking(`${chain} E-F`), [...talking(`${chain} E-F`), 'Note over A: x = 1']];
    assert.deepEqual(
      sources.map((lines) => needsSeats(readScript(script(...lines)))),
      [false, true, false],
    );
  });
});

describe('the arrows of a script', () => {
  it('stay through the next caption with their numbers, and through all the captions of the ending', () => {
    const at = play(
      script(
        'A->>B: a',
        'B->>A: b',
        'Note over A: One',
        'Note over A: Two',
        'A->>B: c',
        'A->>A: d',
        'A->>B: e',
        'Note over A: Three',
        'Note over A: Four',
      ),
    );
    assert.deepEqual(
      [1, 2, 3, 4, 5, 9].map((step) => arrowsIn(at(step))),
      ['a', '1 a, 2 b', '1 a, 2 b', '', 'c', '1 c, 2 ↻ d, 3 e'],
    );
    assert.deepEqual(
      [7, 8, 9].map((step) => paintOf(at(step), 'm7')!.tone),
      ['client', 'slate', 'client'],
    );
  });

  it('stay across a choice, and keep the numbers of autonumber', () => {
    const lines = ['A->>B: a', 'alt', 'Note over A: No', 'else', 'B->>A: b', 'end'];
    assert.equal(arrowsIn(play(script(...lines), { branch: 2 })(3)), '1 a, 2 b');
    assert.equal(arrowsIn(play(script('autonumber 10 5', ...lines), { branch: 2 })(3)), '10. a, 15. b');
  });

  it('are not cleared by a caption on a branch that does not play', () => {
    const source = script('A->>B: a', 'alt', 'Note over B: No', 'else', 'B->>C: b', 'end', 'B->>A: c');
    for (const isFigure of [false, true])
      assert.equal(arrowsIn(play(source, { branch: 2, isFigure })(4)), '1 a, 2 b, 3 c');
  });

  it('share a line only if they look alike and end alike', () => {
    for (const lines of [
      ['A->>B: a', 'A->>B: a (delayed)'],
      ['A<<->>B: a', 'A->>B: b'],
      ['A-xB: a', 'Note over A,B: network = cut', 'A-xB: b'],
    ])
      assert.ok(
        ['m1', 'm2'].every((id) => paintOf(play(script(...lines))(2), id)),
        lines.join(),
      );
    assert.equal(paintOf(play(script('A->>B: a', 'A->>B: b'))(2), 'm1'), undefined);
  });

  it('have one envelope for a delayed message that goes on in a par', () => {
    const { packets } = play(script('A->>C: w (delayed)', 'par', 'A->>B: a', 'and', 'A->>C: w', 'end'))(2).picture;
    assert.deepEqual(
      packets.map(({ id }) => id),
      ['m2', 'm3'],
    );
  });

  it('keep the newest four in order on one track, and count from 1 at the ending', () => {
    const at = play(script(...[...'abcde'].map((text) => `A->>B: ${text}`), 'Note over A: Done'));
    assert.deepEqual([arrowsIn(at(5)), arrowsIn(at(6))], ['2 b, 3 c, 4 d, 5 e', '1 b, 2 c, 3 d, 4 e']);
    assert.equal([...'edcb'].sort((a, b) => textOf(at(6), a).y - textOf(at(6), b).y).join(''), 'bcde');
  });

  it('leave together in a par, share a number, and each arrive in their own step', () => {
    const at = play(
      script('par', 'L->>N1: a', 'Note over N1: x = 1', 'and', 'L->>N2: b', 'Note over N2: x = 1', 'end', 'N1->>L: c'),
    );
    const second = (step: number, ms: number) => JSON.stringify(at(step, ms).picture.packets[1]!.path);
    assert.deepEqual([arrowsIn(at(1, 100)), arrowsIn(at(3))], ['a, b', '1 a, 1 b, 2 c']);
    assert.equal(new Set([second(1, 100), second(1, 600), second(2, 100), second(2, 550), second(2, 900)]).size, 4);
    assert.deepEqual([at(1).said('n3/:x/value'), at(2).said('n3/:x/value')], [[], ['1']]);
  });

  it('keep a delayed message with its text until it arrives, and cross out a lost one', () => {
    const at = play(script('A->>B: Set (delayed)', 'Note over A: Later', 'B->>A: Ping (lost)', 'A->>B: Set'));
    assert.deepEqual(
      [1, 2, 3, 4].map((step) =>
        at(step)
          .picture.packets.map(({ id }) => id)
          .join(),
      ),
      ['m1', 'waiting-0', 'waiting-0,m3', 'm4'],
    );
    assert.deepEqual([arrowsIn(at(3)), arrowsIn(at(4))], ['Set (delayed), 1 Ping (lost)', '1 Ping (lost), 2 Set']);
    assert.ok(paintOf(at(3), 'm3/lost'));
  });

  it('fall into the crack of a cut, which leaves a seam when it heals', () => {
    for (const width of [358, 728])
      for (const names of ['A B', '[ A ] [ B ]']) {
        const at = play(
          script(
            ...declared(names),
            'A-xB: a',
            'Note over A,B: Down<br>network = cut',
            'A-xB: b',
            'Note over A,B: Up<br>network = ok',
            'Note over A: Later',
          ),
          { width },
        );
        const marks = (step: number) =>
          [
            ...at(step).picture.walls.map(({ state }) => state),
            ...['m1/lost', 'm3/lost'].filter((id) => paintOf(at(step), id)),
          ].join();
        assert.deepEqual([1, 2, 3, 4].map(marks), ['', 'open', 'open,m3/lost', 'healed,m3/lost']);
        assert.ok(!marks(5).includes('healed'));
      }
  });

  it('show a cut on its own line if a crack would also part other participants', () => {
    const { layout, said } = play(script(...talking('A-B B-C'), 'Note over A,C: network = cut'))(2);
    assert.deepEqual([layout.plan.cracks.size, said('cut-')], [0, ['cut']]);
  });
});

describe('a caption of a script', () => {
  it('stays in grey while messages play, until a value has changed', () => {
    const at = play(
      script('Note over A: x = 1', 'Note over A: It is 1', 'B->>A: a', 'B->>A: b', 'Note over A: x = 2', 'A->>B: c'),
    );
    assert.deepEqual(
      [at(0), at(1), at(2), at(3, 300), at(3)].map(({ said }) => said('earlier-text').join()),
      ['It is 1', '', 'It is 1', 'It is 1', ''],
    );
  });

  it('stays at the ending only if it is not about one participant', () => {
    const endings = ['A', 'A,B'].map((over) => play(script(`Note over ${over}: Busy`, 'B->>C: a'))(2));
    assert.deepEqual(
      endings.map(({ said }) => said('earlier-text').join()),
      ['', 'Busy'],
    );
  });

  for (const [cause, ...lines] of [
    ['a crash', 'A->>B: Hi', 'Note over B: status = crashed'],
    ['a cut', 'A->>B: Hi', 'Note over A,B: network = cut'],
    ['a lost message', 'A->>B: Hi (lost)'],
    ['the arrival of a delayed message', 'A->>B: Late'],
    ['a new participant', 'create participant C', 'A->>C: Start'],
    ['the end of a participant', 'destroy B', 'A->>B: Stop'],
  ])
    it(`goes for good after ${cause}`, () => {
      const at = play(script('A->>B: Late (delayed)', 'Note over A: All is well', 'A->>A: a', ...lines, 'A->>A: b'));
      assert.deepEqual(
        [3, 4, 5].map((step) => at(step).said('earlier-text').join()),
        ['All is well', '', ''],
      );
    });

  it('still marks what its message has changed, if the two are one stop', () => {
    const source = script('Note over B: x = 1', 'A->>B: Set', 'Note over B: x = 2', 'Note over B: Done');
    const showsOldValue = (isFigure: boolean): boolean =>
      play(source, { isFigure, width: 728 })(2).texts.some(({ text }) => text.includes('1'));
    assert.deepEqual([showsOldValue(true), showsOldValue(false)], [true, false]);
  });

  it('leaves the arrow of that message its colour, but not the earlier ones', () => {
    const source = script('A->>B: One', 'A->>C: Two', 'Note over B: Sent', 'B->>A: Three');
    const tones = (isFigure: boolean) => ['One', 'Two'].map((text) => textOf(play(source, { isFigure })(3), text).tone);
    const [faded] = tones(false);
    assert.deepEqual(
      [...tones(false), ...tones(true)].map((tone) => tone === faded),
      [true, true, true, false],
    );
  });

  it('outlines every card that its note spans, but only the two ends of a cut', () => {
    const at = play(script(...declared('A B C D'), 'Note over A,C: All three', 'Note over A,C: Cut<br>network = cut'));
    assert.deepEqual(
      [1, 2].map((step) => [1, 2, 3, 4].filter((each) => paintOf(at(step), `n${each}/note`))),
      [
        [1, 2, 3],
        [1, 3],
      ],
    );
  });

  it('takes its colour only from a tag that its step adds', () => {
    const lists = ['[6 (committed)]', '[6 (committed), 7]', '[6 (committed), 7 (lost)]'];
    const at = play(script(...lists.map((list) => `Note over A: Now<br>log = ${list}`)));
    assert.deepEqual(
      [1, 2, 3].map((step) => textOf(at(step), 'Now').ground),
      ['ok-text', 'text', 'fail-text'],
    );
  });
});

describe('a card of a script', () => {
  it('changes a value when its message arrives, and says what it was', () => {
    const at = play(
      script(
        'Note over B: x = 1',
        'A->>B: a',
        'Note over B: x = 2',
        'A->>B: b',
        'Note over B: x = 3',
        'A->>B: c',
        'A->>B: d',
      ),
    );
    assert.deepEqual(
      [at(1, 100), at(1), at(2), at(3), at(4), at(0)].map(({ said }) => said('n1/:x').join()),
      ['x,1', 'x,2,was 1', 'x,3,was 2', 'x,3', 'x,3', 'x,1'],
    );
    assert.deepEqual(
      [1, 3].map((step) => at(step).picture.paints.some(({ id }) => id.endsWith('/changed'))),
      [true, false],
    );
  });

  it('marks a new tag without saying what the value was, and not the loss of one', () => {
    const at = play(
      script(...['x = 1', 'a<br>x = 2', 'b<br>x = 2 (stale)', 'c<br>x = 2', 'd'].map((each) => `Note over A: ${each}`)),
    );
    const isMarked = (step: number): boolean => at(step).picture.paints.some(({ id }) => id.endsWith('/changed'));
    assert.deepEqual([at(2).said('n1/:x').join(), isMarked(2), isMarked(3)], ['x,2,stale', true, false]);
  });

  it('says every mark that has only a colour, and every empty item', () => {
    const at = play(
      script(
        'Note over A: role = leader (!)<br>t = 3 of 4 (!)<br>u = 5 of 4<br>status = crashed<br>l = [none, 1]',
        'Note over A: a<br>l = [2]',
      ),
    );
    assert.equal(
      at(0).picture.nodes[0]!.spoken,
      'role = leader (!), t = 3 of 4 (!), u = 5 of 4, status = crashed, l = [none, 1]',
    );
    assert.ok(at(0).picture.paints.some(({ id }) => id === 'n1/:l/0/empty'));
  });

  it('shows status, role and instances on the body, and takes the body from an obvious name', () => {
    const { picture } = play(
      script(
        'Note over Postgres: role = primary',
        'Note over Redis: status = crashed',
        'Note over Pod: status = none',
        'Note over S1: instances = 50',
        'S3->>User: a',
      ),
    )(0);
    assert.deepEqual(
      picture.nodes.map(({ role, body }) => `${role} ${body}`),
      ['acting-primary drums', 'crashed shelf', 'server rack', 'server rack', 'client person'],
    );
    assert.equal(picture.solids.filter(({ id }) => id.startsWith('n4/instance')).length, 4);
  });

  it('gives equal values equal colours, also short ones under other names, and a bad one red', () => {
    for (const [one, other, name] of [
      ['1', '2', 'x'],
      ['v7', 'v8', 'y'],
      ['X', 'Y', 'y'],
    ]) {
      const drawn = play(
        script(
          `Note over A: x = ${one}`,
          `Note over B: x = ${other}`,
          `Note over C: ${name} = ${one}`,
          `Note over D: x = ${one} (stale)`,
          'A->>B: a',
        ),
      )(0);
      assert.deepEqual(
        ['n1/:x', 'n2/:x', `n3/:${name}`, 'n4/:x'].map((id) => toneOf(drawn, id)),
        ['term-2', 'term-4', 'term-2', 'fail'],
      );
    }
  });

  it('colours a value only if two participants hold it on the same branch', () => {
    const toneAfter = (...lines: string[]): string | undefined =>
      toneOf(play(script('A->>B: a', ...lines, 'end'))(3), 'n1/:jobs/0');
    const [first, second] = ['Note over A: Now<br>jobs = [3]', 'Note over B: jobs = [3]'];
    assert.deepEqual(
      [
        toneAfter('alt', first, 'else', second),
        toneAfter('alt', first, second, 'else'),
        toneAfter(second, 'alt', first, 'else'),
        toneAfter('par', first, 'and', second),
      ],
      ['follower', 'term-2', 'term-2', 'term-2'],
    );
  });

  it('gives its colours to words before numbers', () => {
    const lines = [1, 2, 3, 4].flatMap((ballot) =>
      [...'AB'].map((who) => `Note over ${who}: ballot = ${ballot}<br>value = X`),
    );
    assert.equal(toneOf(play(script(...lines, 'A->>B: a'))(0), 'n1/:value'), 'term-2');
  });

  it('lets an item travel to the list that it joins, and shows it only once on its way', () => {
    for (const cause of ['A->>B: Flush', 'Note over A: Flush']) {
      const at = play(
        script(
          'Note over A: docs = [d1, d2]',
          'Note over B: disk = []',
          cause,
          'Note over A: docs = [d2]',
          'Note over B: disk = [d1]',
          'B->>A: Done',
        ),
      );
      const places = [at(0), at(1, 150), at(1, 400), at(1)].flatMap(({ texts }) =>
        texts.filter(({ text }) => text === 'd1'),
      );
      assert.equal(places.length, 4);
      assert.ok(places.slice(1).every(({ y }, before) => y > places[before]!.y));
    }
  });

  it('draws a limit equally long on both branches of a switch', () => {
    const source = script(
      'Note over A: load = 50 of 50',
      'alt',
      'Note over A: load = 80 of 50',
      'else',
      'A->>A: a',
      'end',
    );
    const [one, other] = [1, 2].map(
      (branch) =>
        play(source, { branch, isFigure: true })(0).picture.solids.find(({ id }) => id.endsWith('/used'))!.width,
    );
    assert.equal(one, other);
  });

  it('shows a count as empty only at 0, as full only at its limit, and in red only above it', () => {
    for (const limit of [4, 9, 1e6])
      for (const count of [0, 1, limit - 1, limit, limit + 1, 100 * limit]) {
        const { solids, paints } = play(script(`Note over A: n = ${count} of ${limit}`, 'A->>B: a'))(0).picture;
        const tones = [...solids, ...paints]
          .flatMap(({ id, tone }) => (/token|used|free|excess/.test(id) ? tone : []))
          .join();
        assert.deepEqual(
          [/leader|client/, /link|slate/, /fail/].map((tone) => tone.test(tones)),
          [count > 0, count < limit, count > limit],
        );
      }
  });
});

describe('the scale of a script', () => {
  const ruled = (...values: string[]) => play(script(`Note over A: ${values.join('<br>')}`, 'A->>B: a'))(0);

  it('is a ruler only with two rising numbers of one unit, and the name of a span', () => {
    const isRuler = (list: string): boolean => ruled(`scale = ${list}`).said('n1/ruler').length > 0;
    const rulers = [
      '[0, a, 1]',
      '[-5, a, 0.5]',
      '[0, a, 60 s]',
      '[0s, a, 60 S]',
      '[12:00, a, 12:05]',
      '[0, 2nd try, 5]',
      '[0, 5, late]',
    ];
    const values = ['3', '[1, 2, 3]', '[a, 1]', '[5, a, 1]', '[1, a, 1]', '[0 s, a, 60 s, b, 90 min]', '[S, M, L]'];
    assert.deepEqual([...rulers, ...values].filter(isRuler), rulers);
  });

  it('pins the numbers that have its unit and lie within its ticks, and leaves the others as tiles', () => {
    const { said } = ruled(
      'Scale = [0 s, a, 60 s]',
      'age = 20s',
      'hits = 3',
      'wait = 5 ms',
      'old = 61 s',
      'seen = [1 s, 50 s (late!)]',
    );
    assert.deepEqual(said('n1/ruler/pin'), ['age 20s', 'seen 1 s', '50 s (late)']);
    assert.deepEqual(said('n1/:'), ['hits', '3', 'wait', '5 ms', 'old', '61 s']);
  });

  it('stands a pin in proportion between its ticks, and stacks close pins', () => {
    const drawn = ruled('scale = [0, new, 10, due, 30, old, 40]', 'a = 15', 'b = 16');
    const [from, to, pin, close] = ['10', '30', 'a 15', 'b 16'].map((words) => textOf(drawn, words));
    assert.ok(Math.abs((pin!.x - from!.x) / (to!.x - from!.x) - 0.25) < 0.01);
    assert.ok(close!.bottom < pin!.top);
  });

  it('shows a value that leaves the ruler first as a pin and then as a tile, but never as both', () => {
    const at = play(script('Note over A: scale = [0, a, 60]<br>age = 20', 'A->>B: x', 'Note over A: age = 90'));
    assert.deepEqual(
      [0, 1].map((step) => [...at(step).said('n1/ruler/pin'), ...at(step).said('n1/:age/value')]),
      [['age 20'], ['90']],
    );
  });

  it('keeps a span short even if its name does not fit into it', () => {
    const drawn = ruled('scale = [0, running, 5, waiting, 100]');
    const [short, long] = drawn.picture.solids.filter(({ id }) => id.includes('/span-'));
    assert.ok(long!.width > 18 * short!.width);
    assert.ok(textOf(drawn, 'running').top > textOf(drawn, 'waiting').bottom);
  });
});
