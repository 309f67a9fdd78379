/** What must hold in every step of any script's picture, checked on the gallery's scripts and on random ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { arrowsAt } from '../../../src/elements/script/drawing/links.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import { delaysAt } from '../../../src/models/script/holdings.ts';
import { holdingsOf } from '../../../src/models/script/model.ts';
import { departuresOf } from '../../../src/models/script/parallel.ts';
import { scaleOf } from '../../../src/models/script/scale.ts';
import { gapBetween, nodeBox, overlaps } from '../../../src/scene/layout/boxes.ts';
import type { Box } from '../../../src/scene/layout/boxes.ts';
import type { Floor } from '../../../src/scene/picture.ts';
import { isCaption } from '../../../src/elements/script/drawing/links.ts';
import { allSteps, messageBefore, rowAt } from '../../../src/elements/script/script.stops.ts';
import { assert } from '../../assert.ts';
import { isDeep } from '../../options.ts';
import { pairs } from '../../sample.ts';
import { play, script } from './play.ts';

type Step = ReturnType<ReturnType<typeof play>>;

const letters = (text: string): string => text.replace(/\s/g, '');

const boxOf = (spots: readonly { x: number; y: number }[]): Box => ({
  left: Math.min(...spots.map(({ x }) => x)),
  right: Math.max(...spots.map(({ x }) => x)),
  top: Math.min(...spots.map(({ y }) => y)),
  bottom: Math.max(...spots.map(({ y }) => y)),
});

function* collisionsIn({ moment, layout, room, picture, camera, texts }: Step) {
  const project = (point: Floor) => camera.project({ y: 0, ...point });
  const cards = picture.islands.map(({ id, outline }) => ({ id: id.split('/')[0]!, ...boxOf(outline.map(project)) }));
  const workers = new Map(
    arrowsAt(moment.state, layout.links).flatMap(({ link, step }) =>
      link.from === link.to ? [`m${step}`, `waiting-${link.row}`].map((id) => [id, `n${link.from + 1}`] as const) : [],
    ),
  );
  for (const [index, card] of cards.entries())
    for (const other of cards.slice(0, index)) if (overlaps(card, other)) yield `card ${card.id} touches ${other.id}`;
  for (const [index, one] of texts.entries()) {
    const prefix = one.id.split('/')[0]!;
    const owner = workers.get(prefix) ?? prefix;
    const isIn = (box: Box): boolean =>
      one.left >= box.left - 1 && one.right <= box.right + 1 && one.top >= box.top - 1 && one.bottom <= box.bottom + 1;
    if (one.size < 12) yield 'small text';
    if (!isIn({ left: 1, top: 1, right: room.width - 1, bottom: room.height - 1 })) yield `${one.id} is cut off`;
    for (const other of texts.slice(0, index)) if (overlaps(one, other, -0.5)) yield `${one.id} touches ${other.id}`;
    for (const node of picture.nodes)
      if (node.id !== owner && overlaps(one, nodeBox(camera, node), -8)) yield `${one.id} covers ${node.id}`;
    for (const card of cards)
      if (card.id === owner ? !isIn(card) : overlaps(one, card)) yield `${one.id} crosses card ${card.id}`;
  }
}

function* omissionsIn({ moment, layout, said }: Step) {
  const { script: read, path, step } = moment.state;
  const says = (prefix: string, words: string): boolean =>
    words === '' || said(prefix).some((each) => letters(each).includes(letters(words)));
  const shown = layout.plan.cards.map(({ card }) => card.member.participant);
  if (shown.length < layout.castSize && said('count')[0] !== `${shown.length} / ${layout.castSize} participants`)
    yield 'participants are left out silently';
  const departures = departuresOf(read, path);
  // A delayed message that goes on in a par has left with the par's first message.
  const goneOn = departures.map((departure, own) => departure <= step && delaysAt(read, path, own).resumed);
  const waiting = delaysAt(read, path, step).waiting.filter((row) => !goneOn.includes(row));
  for (const [before, at] of path.entries()) {
    const row = read.rows[at]!;
    const own = before + 1;
    if (row.kind === 'note' && own === step && !says('text-', row.text)) yield `step ${step} has no caption`;
    if (row.kind !== 'message' || (own !== step && shown.length < layout.castSize)) continue;
    if (waiting.includes(at) && !says(`waiting-${at}/`, row.text)) yield `delayed message ${own} has no text`;
    if (departures[own]! <= step && step <= own && !says(`m${own}/`, row.text)) yield `message ${own} has no text`;
  }
  const held = holdingsOf(moment.state);
  for (const { owner, value } of held) {
    if (!shown.includes(owner) || /status|role|network/.test(value.kind)) continue;
    const slot = `n${owner + 1}/:${value.name}/`;
    const ruler = `n${owner + 1}/ruler/`;
    if (held.some((each) => each.owner === owner && each.value.kind === 'status' && each.value.text === '')) {
      if ([...said(slot), ...said(ruler)].length > 0) yield `${slot} shows without its participant`;
      continue;
    }
    const parts = value.kind === 'list' ? value.items : [value];
    const isOnRuler = said(slot).length === 0;
    const isWhole = parts.every(({ text, tag }, at) =>
      isOnRuler
        ? says(ruler, text) && (scaleOf(value) || says(ruler, tag))
        : letters([...said(`${slot}${at}/value`), ...said(`${slot}value`)].join()) === letters(text) &&
          says(slot, tag) &&
          says(slot, value.name),
    );
    if (!isWhole) yield `${slot} is not as written`;
  }
}

function* misplacementsIn({ moment, layout: { plan } }: Step) {
  const boxAt = (at: number) => moment.state.script.participants[plan.cards[at]!.card.member.participant]!.box;
  const follows = (isDown: boolean): boolean =>
    plan.cards.slice(1).every(({ plate }, at) => {
      const before = plan.cards[at]!.plate;
      const isBelow = plate.top >= before.bottom;
      const isRight = plate.left >= before.right;
      // Boxes that stand side by side are read one after the other.
      if (boxAt(at) !== boxAt(at + 1)) return isBelow || isRight;
      return isDown
        ? isBelow || (isRight && plate.top === before.top)
        : isRight || (isBelow && plate.left === before.left);
    });
  if (!follows(true) && !follows(false)) yield 'the written order is lost';
  for (const [link, { points, label }] of plan.routes) {
    const pieces = points.slice(1).map((spot, at) => boxOf([points[at]!, spot]));
    const text = boxOf([label, { x: label.x + label.width, y: label.y + label.height }]);
    if (pieces.every((piece) => gapBetween(piece, text) > 12)) yield `the text of row ${link.row} is off its arrow`;
    for (const { plate, corner, card } of plan.cards) {
      const end = [points[0], points.at(-1)][[link.from, link.to].indexOf(card.member.participant)];
      if (pieces.some((piece) => overlaps(piece, plate))) yield `row ${link.row} crosses a card`;
      if (end && gapBetween(boxOf([end]), { ...plate, top: Math.min(plate.top, corner.y) }) > 8)
        yield `row ${link.row} misses its card`;
    }
  }
}

/** What is illegible, missing or false in any step, and what moves between steps. */
function defectsOf(source: string, options: Parameters<typeof play>[1] = {}): string[] {
  const at = play(source, options);
  const defects = new Set(misplacementsIn(at(0)));
  const places = new Map<string, string>();
  for (let step = 0; step <= at(0).moment.state.path.length; step++) {
    const drawn = at(step);
    for (const defect of [...collisionsIn(drawn), ...omissionsIn(drawn)]) defects.add(defect);
    // A low stage shows the participants that each step is about.
    if (options.height) continue;
    const { nodes, islands, labels, paints } = drawn.picture;
    const standing = [
      ['stage', drawn.room] as const,
      ...nodes.map(({ id, x, z }) => [id, [x, z]] as const),
      ...islands.map(({ id, outline }) => [id, outline] as const),
      ...labels
        .filter(({ id }) => /\/(?:name|value)$/.test(id))
        .map(({ id, text, block, at: place }) => [`${id} ${text} ${block!.weight}`, place] as const),
      ...paints
        .filter(({ id }) => /^m\d+(?:\/text)?$/.test(id))
        .map((paint) => [paint.id, 'points' in paint && paint.points[0]] as const),
    ];
    for (const [id, place] of standing) {
      if (!places.has(id)) places.set(id, JSON.stringify(place));
      if (places.get(id) !== JSON.stringify(place)) defects.add(`${id} moves`);
    }
  }
  return [...defects];
}

function randomScript(seed: number): string {
  const random = Stream.named(seed, 'script');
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
  const isNumbered = random.chance(0.35);
  const nameOf = (at: number): string => (isNumbered && at > 0 ? `Node ${at}` : pick(names));
  const boxed = random.chance(0.3) ? random.integer(1, count) : 0;
  const cast = Array.from(
    { length: count },
    (_, at) => `participant p${at} as ${nameOf(at)}${at === boxed - 1 ? '\nend' : ''}`,
  );
  if (boxed > 0 && 2 * boxed <= count) cast.splice(boxed, boxed, 'box Theirs', ...cast.slice(boxed, 2 * boxed), 'end');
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
      () => `scale = ${pick(['[0, fresh (ok), 20, stale, 30]', '[before, 1, a very long span, 2, 3, 900, after]'])}`,
    ][random.integer(0, 7)]!();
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
        ? `Note over p0,p${random.integer(1, count - 1)}: network = ${pick(['cut', 'ok'])}`
        : `Note over ${who()}: ${random.chance(0.3) ? `${words()}<br>` : ''}${value()}`;
  const lines = (length: number): string[] => Array.from({ length }, line);
  return script(
    ...(boxed ? ['box Our own application'] : []),
    ...cast,
    `Note over p0: x = 0`,
    ...lines(7),
    ...(random.chance(0.4) ? ['par', line(), 'and', ...lines(2), 'and', line(), 'end'] : []),
    'alt fine',
    ...lines(3),
    'else',
    ...lines(2),
    'end',
    ...lines(random.integer(0, 2)),
  );
}

describe('the picture of a script', () => {
  const folder = new URL('../../../src/elements/script/figures/', import.meta.url);

  for (const name of readdirSync(folder)) {
    const source = readFileSync(new URL(name, folder), 'utf8');

    it(`is legible and true in every step of ${name}, also on a low stage`, () => {
      const sizes = [{ width: 288 }, { width: 728 }, { width: 358, height: 340 }];
      for (const [branch, size] of pairs([1, 2], sizes, name))
        assert.deepEqual(
          defectsOf(source, { branch, isFigure: true, ...size }),
          [],
          JSON.stringify({ branch, ...size }),
        );
    });

    it(`fits a phone, and shows each caption with the message that shares its stop, in ${name}`, () => {
      for (const branch of [1, 2]) {
        const at = play(source, { branch, isFigure: true });
        assert.ok(at(0).room.height <= 490, `${at(0).room.height} px`);
        assert.equal(at(0).said('earlier-text').length, 1);
        const { settings, state } = at(0).moment;
        for (const step of allSteps(state).filter((each) => isCaption(rowAt(state, each)))) {
          const { said } = at(step);
          assert.equal(said('text-').length, 1, `step ${step}`);
          const message = messageBefore(settings, state, step);
          if (message === undefined) continue;
          const shown = [...said(`m${message}/`), ...said(`waiting-${state.path[message - 1]}/`)];
          assert.ok(shown.length > 0, `the message of step ${message}`);
        }
      }
    });
  }

  it('is legible and true in every step of random scripts', () => {
    const found = Array.from({ length: isDeep ? 1500 : 90 }, (_, seed) => {
      const width = [288, 328, 358, 560, 728, 1168, 1888][seed % 7]!;
      const options = { width, branch: 1 + ((seed >> 2) % 2), isFigure: seed % 3 > 0 };
      return defectsOf(randomScript(seed), options).map((defect) => `seed ${seed}: ${defect}`);
    });
    assert.equal(found.flat().join('\n'), '');
  });
});
