/** Draws scripts with state, and compares the picture with their text. */
import { readdirSync, readFileSync } from 'node:fs';
import { assert } from '../../../../../test/assert.ts';
import { isDeep } from '../../../../../test/options.ts';
import { Stream } from '../../../../models/kernel/random.ts';
import { holdingsOf } from '../../../../models/script/model.ts';
import { cameraOf } from '../../../../scene/camera.ts';
import { nodeBox, overlaps } from '../../../../scene/layout/boxes.ts';
import { fixedTexts } from '../../../../scene/layout/fixed.ts';
import { momentOf } from '../../../../story/moment.ts';
import { pictureOf } from '../../../../story/picture/picture-of.ts';
import { readSettings, specsOf } from '../../../../story/settings/specs.ts';
import { startWithIds } from '../../../../story/story.ts';
import { nodeNames } from '../../../../story/text/node-names.ts';
import { addDefaults, translator } from '../../../../story/text/strings.ts';
import { concept } from '../../script.concept.ts';
import { layoutOf } from '../layout.ts';

addDefaults('en', concept.strings);

function play(source: string, { branch = 0, width = 358, height = 0 } = {}) {
  const specs = specsOf(concept);
  const { values: settings } = readSettings(specs, (name) => (name === 'source' ? source : undefined));
  const actions = branch ? [{ timeMs: 0, action: 'choose', target: String(branch) }] : [];
  const text = translator('en');
  const story = {
    concept,
    specs,
    text,
    nameOf: nodeNames(concept, text, ''),
    recipe: { settings, seed: '1', scenario: 'default', actions },
  };
  const run = startWithIds(story);
  return (step: number, afterMs = 600) => {
    run.seek(step * 1000 + afterMs);
    const moment = momentOf(story, run);
    const room = height ? { width, height } : concept.growth!.size(moment, width)!;
    const picture = pictureOf(concept, { ...moment, room });
    const camera = cameraOf({ picture, frame: { ...room, inset: { top: 0, right: 0, bottom: 0, left: 0 } } });
    const texts = fixedTexts(picture, camera);
    const said = (prefix: string) => texts.filter(({ id }) => id.startsWith(prefix)).map((each) => each.text);
    return { moment, room, picture, camera, texts, said };
  };
}

const script = (...lines: string[]): string => ['sequenceDiagram', '%% ds state', ...lines].join('\n');
const letters = (text: string): string => text.replace(/\s/g, '');

/** What is illegible, missing or false in any step. */
function defectsOf(source: string, options: Parameters<typeof play>[1] = {}): string[] {
  const at = play(source, options);
  const defects = new Set<string>();
  const places = new Map<string, string>();
  for (let step = 0; step <= at(0).moment.state.path.length; step++) {
    const { moment, room, picture, camera, texts, said } = at(step);
    const {
      script: { rows, participants },
      path,
    } = moment.state;
    for (const [index, one] of texts.entries()) {
      if (one.size < 12) defects.add('small text');
      if (one.left < 0 || one.right > room.width || one.top < 0 || one.bottom > room.height)
        defects.add(`${one.id} is cut off`);
      for (const other of texts.slice(0, index))
        if (overlaps(one, other, -0.5)) defects.add(`${one.id} touches ${other.id}`);
      for (const node of picture.nodes)
        if (!one.id.startsWith(`${node.id}/`) && overlaps(one, nodeBox(camera, node), -8))
          defects.add(`${one.id} covers ${node.id}`);
    }
    const row = rows[path[step - 1] ?? -1];
    if (row?.kind !== 'branch' && row?.text && !said('').some((each) => letters(each).includes(letters(row.text))))
      defects.add(`step ${step} has no text`);
    const shown = participants.flatMap((_, each) => (said(`n${each + 1}/name`).length > 0 ? each : []));
    if (
      shown.length < participants.length &&
      said('count')[0] !== `${shown.length} / ${participants.length} participants`
    )
      defects.add('participants are left out silently');
    for (const { owner, value } of holdingsOf(moment.state)) {
      if (!shown.includes(owner) || /status|role|network/.test(value.kind)) continue;
      const own = said(`n${owner + 1}/:${value.name}/`);
      const more = own.filter((each) => /^\+\d+$/.test(each)).reduce((sum, each) => sum + Number(each), 0);
      const tiles = texts.filter(({ id }) => id.startsWith(`n${owner + 1}/:${value.name}/`) && id.endsWith('/text'));
      const isTrue =
        value.kind === 'list'
          ? tiles.length + more === value.items.length &&
            tiles.every(({ id, text }) => value.items[Number(id.split('/').at(-2))]!.text === text)
          : !value.text || own.includes(value.text);
      if (!isTrue || !own.includes(value.name) || (value.tag && !own.includes(value.tag)))
        defects.add(`${value.name} is not as written`);
    }
    if (shown.length < participants.length) continue;
    for (const { id, x, z } of picture.nodes)
      if ((places.get(id) ?? places.set(id, `${x} ${z}`).get(id)) !== `${x} ${z}`) defects.add(`${id} moves`);
  }
  return [...defects];
}

function randomScript(seed: number): string {
  const random = Stream.named(seed, 'town');
  const pick = (choices: readonly string[]): string => choices[random.integer(0, choices.length - 1)]!;
  const count = [1, 2, 3, 3, 4, 4, 5, 6, 8, 12][seed % 10]!;
  const who = (): string => `p${random.integer(0, count - 1)}`;
  const names = [
    'DB',
    'Redis',
    'Ann',
    'Order service',
    'Neon Postgres (quota_bucket)',
    '配置与模板所有者',
    'API gateway',
  ];
  const boxed = random.chance(0.3) ? random.integer(1, count) : 0;
  const cast = Array.from(
    { length: count },
    (_, at) => `participant p${at} as ${pick(names)}${at === boxed - 1 ? '\nend' : ''}`,
  );
  const tag = (): string => pick(['', '', '', ' (stale)', ' (!)', ' (not yet confirmed)']);
  const list = (): string[] =>
    Array.from(
      { length: random.integer(0, 9) },
      () => pick(['1', '2', 'x=1', 'COMMIT']) + (random.chance(0.15) ? ' (lost)' : ''),
    );
  const value = (): string =>
    [
      () => `x = ${pick(['1', '25', 'none', '1,000,000'])}${tag()}`,
      () => `last known address = ${pick(['10.0.0.1', 'eu-west-1.example.io'])}${tag()}`,
      () => `log = [${list()}]`,
      () => `tokens = ${pick(['0 of 4', '3 of 4', '9 of 4', '70 of 100', '900 of 100'])}`,
      () => `status = ${pick(['crashed', 'slow', 'starting', 'up', 'none', 'waiting for a lock'])}`,
      () => `role = ${pick(['leader', 'follower'])}`,
      () => `instances = ${pick(['0', '2', '50'])}`,
    ][random.integer(0, 6)]!();
  const words = (): string =>
    pick([
      'OK',
      'Set the price to 12',
      'POST /api/auth/send-verification-otp {email, type} with a token that has not expired',
    ]);
  const line = (): string =>
    random.chance(0.5)
      ? `${who()}${pick(['->>', '-->>', '-x'])}${who()}: ${words()}${pick(['', '', '', ' (lost)', ' (delayed)'])}`
      : random.chance(0.1) && count > 1
        ? `Note over p0,p1: network = ${pick(['cut', 'ok'])}`
        : `Note over ${who()}: ${random.chance(0.3) ? `${words()}<br>` : ''}${value()}`;
  const lines = (length: number): string[] => Array.from({ length }, line);
  return script(
    ...(boxed ? ['box Our own application'] : []),
    ...cast,
    `Note over p0: x = 0`,
    ...lines(7),
    'alt fine',
    ...lines(3),
    'else',
    ...lines(2),
    'end',
  );
}

describe('the town of a script', () => {
  const folder = new URL('../../../../../figures/script/', import.meta.url);

  for (const name of readdirSync(folder))
    it(`is legible and true in every step of ${name}, also on a low stage`, () => {
      const source = readFileSync(new URL(name, folder), 'utf8');
      for (const branch of /^\s*alt\b/m.test(source) ? [1, 2] : [0])
        for (const size of [{ width: 328 }, { width: 728 }, { width: 358, height: 340 }])
          assert.deepEqual(defectsOf(source, { branch, ...size }), [], JSON.stringify({ branch, ...size }));
    });

  it('is legible and true in every step of random scripts', () => {
    const found = Array.from({ length: isDeep ? 1000 : 60 }, (_, seed) => {
      const options = { branch: 1 + (seed % 2), width: [328, 358, 728, 1168][(seed >> 1) % 4]! };
      return defectsOf(randomScript(seed), options).map((defect) => `seed ${seed}: ${defect}`);
    });
    assert.equal(found.flat().join('\n'), '');
  });

  it('changes a value when its message arrives, says what it was, and compares the ending with the opening', () => {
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
      ['x,1', 'x,2,was 1', 'x,3,was 2', 'x,3', 'x,3,initially 1', 'x,1'],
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

  it('keeps the order of the text where the roads allow it, and draws a road for every pair that talks', () => {
    const source = script(
      'participant A',
      'participant B',
      'participant C',
      'A->>B: a',
      'B->>C: b',
      'A->>C: c',
      'Note over B: x = 1',
    );
    for (const width of [358, 728]) {
      const { nodes, islands, paints } = play(source, { width })(0).picture;
      assert.deepEqual(
        [...nodes].sort((a, b) => a.z - b.z || a.x - b.x).map(({ id }) => id),
        ['n1', 'n2', 'n3'],
      );
      assert.equal(new Set([...islands, ...paints].flatMap(({ id }) => /^road\/\w+>\w+/.exec(id) ?? [])).size, 3);
    }
  });

  it('keeps the boxes of a large cast in which everyone talks', () => {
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
    assert.deepEqual(at(1).said('n1/:l/was'), ['was [none, 1]']);
  });

  it('puts numbered names in a grid, in their order', () => {
    const lines = Array.from({ length: 8 }, (_, at) => `Note over A: file ${at + 1} = ${at < 4 ? 'in' : 'excluded'}`);
    const cards = play(script(...lines, 'A->>B: a'))(0).picture.solids.filter(({ id }) => id.endsWith('/card'));
    const columns = new Set(cards.map(({ x }) => x)).size;
    assert.equal(new Set(cards.map(({ width }) => width)).size, 1);
    for (const [at, { x }] of cards.entries()) assert.equal(x, cards[at % columns]!.x);
  });

  it('gives equal values equal colours, and a bad one red', () => {
    const { picture } = play(
      script(
        'Note over A: x = 1',
        'Note over B: x = 2',
        'Note over C: x = 1',
        'Note over D: x = 1 (stale)',
        'A->>B: a',
      ),
    )(0);
    const [a, b, c, d] = [1, 2, 3, 4].map((at) => picture.solids.find(({ id }) => id === `n${at}/:x/card`)!.tone);
    assert.deepEqual([a === c, a === b, d], [true, false, 'fail']);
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

  it('keeps a delayed message in view until it arrives, and drops a lost one', () => {
    const at = play(script('A->>B: Set (delayed)', 'B->>A: Ping (lost)', 'A->>B: Set', 'B->>A: Done'));
    assert.deepEqual(
      [1, 2, 3, 4].map((step) =>
        at(step)
          .picture.packets.map(({ id, lost }) => (lost ? `${id} lost` : id))
          .join(),
      ),
      ['m1', 'waiting-0,m2 lost', 'm3', 'm4'],
    );
    assert.deepEqual(at(2).said('waiting'), ['Set (delayed)']);
  });

  it('opens a chasm only if nothing else crosses it, and otherwise breaks one road', () => {
    const cut = ['A->>B: a', 'Note over A,B: Down<br>network = cut', 'Note over A,B: Up<br>network = ok'];
    const walls = (lines: string[]) =>
      [1, 2, 3].map((step) =>
        play(script(...lines))(step)
          .picture.walls.map(({ id, state }) => `${id} ${state}`)
          .join(),
      );
    assert.deepEqual(walls([...cut, 'U->>A: b']), ['', 'chasm open', 'chasm healed']);
    assert.deepEqual(walls([...cut, 'W->>A: b', 'W->>B: c']), ['', '', '']);
    const roads = (step: number) =>
      play(script(...cut, 'W->>A: b', 'W->>B: c'))(step).picture.islands.filter(({ id }) => id.startsWith('road/n1>n2'))
        .length;
    assert.deepEqual([1, 2, 3].map(roads), [1, 2, 1]);
  });

  it('is the picture of a script without state too, unless its cast is too large', async () => {
    await concept.growth!.load(
      play(['sequenceDiagram', ...Array.from({ length: 9 }, (_, at) => `participant p${at}`)].join('\n'))(0).moment,
    );
    const hasTown = (count: number, ...more: string[]): boolean => {
      const lines = Array.from({ length: count - 1 }, (_, at) => `p${at}->>p${at + 1}: a`);
      return (
        'sites' in
        layoutOf(play(['sequenceDiagram', ...lines, ...more].join('\n'))(0).moment, { width: 358, height: Infinity })
      );
    };
    assert.deepEqual(
      [hasTown(2), hasTown(8), hasTown(24), hasTown(24, '%% ds state', 'Note over p0: x = 1')],
      [true, true, false, true],
    );
  });
});
