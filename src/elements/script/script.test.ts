/** Plays scripts as the commands do, and compares what is said and drawn with the text. */
import { assert } from '../../../test/assert.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import type { Message } from '../../models/script/script.ts';
import { cameraOf } from '../../scene/camera.ts';
import { fixedTexts } from '../../scene/layout/fixed.ts';
import { momentOf } from '../../story/moment.ts';
import { pictureOf } from '../../story/picture/picture-of.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import { readSettings, specsOf } from '../../story/settings/specs.ts';
import { startWithIds, storyLength } from '../../story/story.ts';
import { nodeNames } from '../../story/text/node-names.ts';
import { addDefaults, translator } from '../../story/text/strings.ts';
import { arrowheads, headSize } from './drawing/arrowheads.ts';
import { seatedLayoutOf } from './drawing/seated-layout.ts';
import { concept } from './script.concept.ts';
import { sheet } from './script.sequence.ts';
import { curveBetween, envelope, envelopeOn } from './drawing/seat-curves.ts';
import { planSheet } from './drawing/sheet-layout.ts';
import { typeset } from './drawing/typeset.ts';

addDefaults('en', concept.strings);

function play(lines: readonly string[], ...choices: readonly (readonly [step: number, target: string])[]) {
  const specs = specsOf(concept);
  const source = ['sequenceDiagram', ...lines].join('\n');
  const { values: settings } = readSettings(specs, (name) => (name === 'source' ? source : undefined));
  const actions = choices.map(([step, target]): TimedAction => ({ timeMs: step * 1000, action: 'choose', target }));
  const text = translator('en');
  const story = {
    concept,
    specs,
    text,
    nameOf: nodeNames(concept, text, ''),
    recipe: { settings, seed: '1', scenario: 'default', actions },
  };
  const run = startWithIds(story);
  const endMs = storyLength({ concept, recipe: run.recipe });
  const at = (step: number) => {
    run.seek(step * 1000 + 600);
    return momentOf(story, run);
  };
  const said = run
    .advance(endMs, () => false)
    .events.flatMap(({ type, data }) => (type === 'script.message' ? data['text'] : []));
  return { run, endMs, at, said: said.join(' ') };
}

const branching = [
  'A->>+B: a',
  'alt fine',
  'B->>A: b',
  'else B',
  'loop twice',
  'break gone',
  'B->>A: c',
  'end',
  'B->>A: d',
  'end',
  'end',
  'par one',
  'A->>B: e',
  'and two',
  'B->>-A: f',
  'end',
  'critical lock',
  'opt wanted',
  'A->>A: g',
  'end',
  'option timeout',
  'break',
  'A->>B: h',
  'end',
  'end',
  'A->>B: i',
];

describe('a script', () => {
  it('plays the branches that are picked by position, label or keyword, and ends with the last step', () => {
    for (const [choices, said, steps] of [
      [[], 'a b e f g i', 9],
      [[[2, '2']], 'a d e f g i', 10],
      [
        [
          [0, 'b'],
          [0, 'Gone'],
        ],
        'a c e f g i',
        10,
      ],
      [[[0, 'skip']], 'a b e f i', 8],
      [[[0, 'option']], 'a b e f i', 8],
      [
        [
          [6, 'timeout'],
          [7, '1'],
        ],
        'a b e f h',
        8,
      ],
    ] as const) {
      const played = play(branching, ...choices);
      assert.deepEqual([played.said, played.endMs], [said, steps * 1000 + 999], JSON.stringify(choices));
      const { branch: _, ...counts } = concept.readouts(played.at(steps));
      assert.deepEqual(counts, { step: steps, steps, messagesSent: said.split(' ').length });
    }
  });

  it('names the branch of the last choice that it has passed', () => {
    const branchesOf = ({ at, endMs }: ReturnType<typeof play>): string =>
      Array.from({ length: Math.floor(endMs / 1000) }, (_, step) => concept.readouts(at(step + 1))['branch']).join();
    assert.equal(branchesOf(play(branching)), ',,fine,fine,fine,fine,lock,wanted,wanted');
    assert.equal(branchesOf(play(branching, [2, '2'], [7, '2'], [8, '1'])), ',,B,skip,skip,skip,skip,timeout,break');
  });

  it('plays a stretch again on any branch, up to the end of that branch', () => {
    const { settings } = play(branching).run.recipe;
    // The stretch ends on the first message of the first branch.
    const stretch = { atMs: 1000, restMs: 3600 };
    for (const [targets, said] of [
      [['fine'], 'a b'],
      [['2'], 'a d'],
      [['gone'], 'a c'],
      [['wanted'], 'a b e f g'],
      [['B', 'timeout', 'break'], 'a c e f'],
      [['timeout'], 'a b e f'],
    ] as const) {
      const { actions, restMs } = concept.scripted!.detourOf(settings, [], targets, stretch)!;
      const { run } = play(branching, ...actions.map(({ timeMs, target }) => [timeMs / 1000, target!] as const));
      const texts = run.events(0, restMs).flatMap(({ type, data }) => (type === 'script.message' ? data['text'] : []));
      assert.equal(texts.join(' '), said, targets.join());
    }
    assert.equal(concept.scripted!.detourOf(settings, [], ['maybe'], stretch), null);
  });

  it('rejects faults and unknown branches', () => {
    const { run, at } = play(branching);
    const reasonOf = (action: string, target: string): string => {
      const result = run.act({ action, target }, 'user');
      return result.ok ? '' : result.reason;
    };
    at(1);
    assert.match(reasonOf('crash', 'n1'), /not a simulation/);
    assert.match(reasonOf('choose', '3'), /no branch "3". The next ones are 1 \(fine\), 2 \(B\)/);
    at(9);
    assert.match(reasonOf('choose', '1'), /no alt/);
  });

  it('says who sends what, in which block, and who is active', () => {
    const { at } = play(branching);
    const say = (step: number): string => {
      const { strong, rest } = concept.sentence(at(step));
      return `${strong} ${rest}`;
    };
    assert.deepEqual([1, 2, 3, 5, 7, 8].map(say), [
      'A to B: a',
      'Which way does it go? Options: fine; B.',
      'B to A: b (Case: fine)',
      'B to A: f (In parallel: two)',
      'Which way does it go? Options: wanted; Skip this. (Critical: lock)',
      'A to itself: g (Optional: wanted)',
    ]);
    assert.deepEqual(
      [0, 1, 5, 6].map((step) => pictureOf(concept, at(step)).nodes[1]!.spoken),
      ['', 'active', 'active', ''],
    );
    assert.deepEqual(
      concept.table!(at(1))
        .rows.map(([step]) => step)
        .join(' '),
      '1 3 – – 4 5 8 – 9',
    );
    assert.deepEqual(
      concept.inspect!(at(5), 'node', 'n2')!.fields.map(({ value }) => value),
      ['2', '2'],
    );
  });

  it('shows a participant from its creation, and as destroyed only on the branch that destroys it', () => {
    const lines = ['A->>A: a', 'create participant B', 'A->>B: b', 'opt', 'destroy B', 'A-xB: c', 'end', 'A->>A: d'];
    const roles = (step: number, ...choices: [number, string][]): string =>
      pictureOf(concept, play(lines, ...choices).at(step))
        .nodes.map(({ role }) => role)
        .join();
    assert.deepEqual(
      [roles(1), roles(2), roles(5), roles(4, [3, 'skip'])],
      ['server', 'server,server', 'server,down', 'server,server'],
    );
  });
});

describe('the drawings of a script', () => {
  before(() => concept.growth!.load(play(cast(24)).at(0)));
  const names = [
    'Browser',
    'AuthenticatedLocalSocketServer',
    'Neon Postgres (quota_bucket)',
    '配置与模板所有者',
    'adapters/sql_repository.py',
  ];
  const long = 'POST /api/auth/email-otp/send-verification-otp {email, type sign-in} + x-turnstile-token';
  const cast = (count: number): string[] => [
    'box Our own application',
    ...Array.from(
      { length: count },
      (_, at) => `participant p${at} as ${names[at % names.length]}${at === 0 ? '\nend' : ''}`,
    ),
    'alt the signature of the request is valid and has not expired',
    `p0->>p${count - 1}: ${long}`,
    'end',
    `Note right of p${count - 1}: ${long}`,
  ];
  const letters = (text: string): string => text.replace(/\s/g, '');
  const textsIn = (shapes: readonly Shape[]): Shape[] =>
    shapes.flatMap((each) => (typeof each.content === 'string' ? each : textsIn(each.content)));

  for (const width of [320, 358, 900])
    it(`have all text whole, apart, inside and at 12 px or more, at a width of ${width} px`, () => {
      for (const count of [1, 2, 3, 4, 6, 7, 12, 24]) {
        const { at } = play(cast(count));
        for (const step of [2, 3]) {
          const moment = at(step);
          const room = concept.growth!.size(moment, width)!;
          const picture = pictureOf(concept, { ...moment, room });
          const texts = fixedTexts(
            picture,
            cameraOf({ picture, frame: { ...room, inset: { top: 0, right: 0, bottom: 0, left: 0 } } }),
          );
          const written = texts.map(({ text }) => letters(text).replace('↻', ''));
          for (const text of [long, 'Our own application', ...names.slice(0, count)])
            assert.ok(written.includes(letters(text)), text);
          for (const one of texts) {
            assert.ok(
              one.size >= 12 && one.left >= 0 && one.right <= width && one.top >= 0 && one.bottom <= room.height,
              `${count}: ${one.text}`,
            );
            const hit = texts.find(
              (other) =>
                other !== one &&
                other.left < one.right &&
                one.left < other.right &&
                other.top < one.bottom &&
                one.top < other.bottom,
            );
            assert.equal(hit?.text, undefined, `${count}: ${one.text}`);
          }
          const layout = sheet(moment, width);
          const strip = layout.draw(moment, layout.stripHeight, false);
          assert.ok(
            letters(
              textsIn(strip.shapes)
                .map(({ content }) => content)
                .join(''),
            ).includes(letters(long)),
          );
        }
      }
    });

  it('keep text at 12 px on a low stage, and say if participants are left out', () => {
    for (const count of [1, 2, 4, 7, 12, 24])
      for (const room of [304, 240].map((height) => ({ width: 312, height })))
        for (const step of [0, 1, 2, 3]) {
          const picture = pictureOf(concept, { ...play(cast(count)).at(step), room });
          const frame = { ...room, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
          const texts = fixedTexts(picture, cameraOf({ picture, frame }));
          const { length } = picture.nodes;
          for (const { size, bottom, text } of texts)
            assert.ok(size >= 12 && bottom <= room.height, `${count} in ${room.height} px: ${text}`);
          assert.equal(
            texts.find(({ id }) => id === 'count')?.text,
            length < count ? `${length} / ${count} participants` : undefined,
          );
        }
  });

  it('give all names one size and weight', () => {
    for (const count of [2, 3, 5, 7]) {
      const { seats } = seatedLayoutOf(play(cast(count)).at(1), 348, Infinity);
      assert.equal(new Set([...seats.values()].map(({ name }) => `${name.size} ${name.weight}`)).size, 1);
    }
  });

  it('shrink the bodies if that keeps a word of a name whole', () => {
    const { at } = play(['Android->>Zahlungsabwickler: a', 'API->>Web: b', 'Shop->>Bank: c']);
    const { seats } = seatedLayoutOf(at(1), 348, Infinity);
    assert.deepEqual(seats.get(1)!.name.lines, ['Zahlungsabwickler']);
  });

  it('draw each box as one area, around its members and nobody else', () => {
    // A letter is a box, and a dot is a participant outside any box.
    for (const boxes of ['aaab', 'abbbbbbb', 'aaabbbb', 'aaaaa', '.aaa.', 'a.bbbbb..c', 'abc'])
      for (const width of [320, 358, 900]) {
        const lines = boxes.match(/(.)\1*/g)!.flatMap((run, group) => {
          const members = [...run].map((_, at) => `participant p${group}_${at}`);
          return run[0] === '.' ? members : [`box ${run[0]}`, ...members, 'end'];
        });
        const { areas, seats } = seatedLayoutOf(play(lines).at(0), width - 10, Infinity);
        const around = [...boxes].map((_, at) => {
          const { x, y } = seats.get(at)!.foot;
          const own = areas.filter(({ left, right, top, bottom }) => left < x && x < right && top < y && y < bottom);
          return own.map(({ title }) => title.lines[0]).join('') || '.';
        });
        assert.deepEqual([around.join(''), areas.length], [boxes, new Set(boxes.replaceAll('.', '')).size]);
      }
  });

  it('rest the envelope clear of the arrowheads', () => {
    const message = { head: 'filled', isTwoWay: true } as Message;
    for (const count of [2, 4, 6, 8]) {
      const layout = seatedLayoutOf(play(cast(count)).at(1), 348, Infinity);
      for (const from of layout.seats.keys())
        for (const to of layout.seats.keys()) {
          const curve = curveBetween(layout, from, to);
          const centre = envelopeOn(curve, 1);
          for (const { x, y } of arrowheads(curve, message, headSize).flatMap(({ points }) => points))
            assert.ok(
              Math.abs(x - centre.x) > envelope.x || Math.abs(y - centre.y) > envelope.y,
              `${count}: ${from} to ${to}`,
            );
        }
    }
  });

  it('head the lifelines with names, their first words or their ids', () => {
    const written = [
      'U as User',
      'B as Browser(to understand the redirection flow)',
      'S as /api/v1/items',
      'Ours as Static Check Stage of the Author',
      'Theirs as Static Check Stage of the User',
      'D as Database',
      'P as PaymentGateway',
    ];
    const { names: heads } = planSheet(play(written.map((each) => `participant ${each}`)).at(0), 326);
    assert.deepEqual(
      heads.map(({ lines }) => lines.join('|')),
      ['User', 'Browser(to|understand…', '/api/v1/items', 'Ours', 'Theirs', 'Database', 'Payment|Gateway'],
    );
    const alike = play(Array.from({ length: 8 }, (_, at) => `participant Replica of the orders ${at} in Europe`));
    for (const { lines } of planSheet(alike.at(0), 326).names) assert.match(lines[0]!, /^Repl/);
  });

  it('start and end no line with a character that Japanese forbids there', () => {
    const text = 'バックエンドサーバー（ユーザー）が「チェック」を、時々ショップへ送った。本当？';
    // 「チェッ has no place to break, and needs this much.
    for (let room = 63; room < 300; room += 7) {
      const { lines, width } = typeset(text, room, 12);
      assert.deepEqual([lines.join(''), width <= room], [text, true]);
      for (const line of lines) assert.ok(!/^[ーッェョっ々）」、。？]|[（「]$/.test(line), lines.join('|'));
    }
  });

  it('leave out the rows after the current one for hide="future"', () => {
    const moment = play(branching).at(3);
    const layout = sheet(moment, 358);
    const shown = (hidesFuture: boolean): string =>
      textsIn(layout.draw(moment, layout.height, hidesFuture).shapes)
        .flatMap(({ content }) => (/^[a-z]$/.test(String(content)) ? String(content) : []))
        .join('');
    assert.deepEqual([shown(false), shown(true)], ['abcdefghi', 'ab']);
  });
});
