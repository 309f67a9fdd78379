import { assert } from '../../../test/assert.ts';
import type { TimedAction } from '../kernel/scenario.ts';
import { detourOf, hasOption, stretchTo } from './steps.ts';

const sourceOf = (...lines: string[]): string => ['sequenceDiagram', ...lines].join('\n');
const choose = (timeMs: number, target: string): TimedAction => ({ timeMs, action: 'choose', target });

describe('the stretch to a named message', () => {
  const source = sourceOf(
    'A->>B: Pay now',
    'A->>B: Pay',
    'Note over B: Two<br>lines',
    'A->>B: Pay',
    'alt ok',
    'else',
    'B->>A: No',
    'end',
    'A->>B:',
  );

  it('starts at the next step, and rests when the next message with that text has arrived', () => {
    assert.deepEqual(stretchTo(source, [], 'pay', 0), { atMs: 1000, restMs: 2600 });
    assert.deepEqual(stretchTo(source, [], 'Pay', 1600), { atMs: 2000, restMs: 2600 });
    assert.deepEqual(stretchTo(source, [], 'Pay', 2600), { atMs: 3000, restMs: 4600 });
  });

  it('accepts a part of a text that nothing matches in full, and a note on one line', () => {
    assert.deepEqual(stretchTo(source, [], 'now', 0), { atMs: 1000, restMs: 1600 });
    assert.deepEqual(stretchTo(source, [], 'Two lines', 0), { atMs: 1000, restMs: 3600 });
  });

  it('plays the last earlier message on its own if none follows', () => {
    const thrice = sourceOf('A->>B: x', 'A->>B: x', 'A->>B: x');
    assert.deepEqual(stretchTo(thrice, [], 'x', 3600), { atMs: 3000, restMs: 3600 });
  });

  it('says what the script has, and whether another branch has the message', () => {
    const texts = ['Pay now', 'Pay', 'Two lines', 'Pay', 'No'];
    assert.deepEqual(stretchTo(source, [], 'No', 0), { isOnOtherBranch: true, texts });
    for (const name of ['ok', '']) assert.deepEqual(stretchTo(source, [], name, 0), { isOnOtherBranch: false, texts });
    assert.deepEqual(stretchTo(source, [choose(0, 'else')], 'No', 0), { atMs: 1000, restMs: 6600 });
  });

  it('may name a value or a fate in a script with state, and only there ignores spaces around =', () => {
    const lines = ['Note over A: x = 1', 'A->>B: Set (lost)', 'A->>B: Set', 'Note over B: x = 2'];
    const restOf = (first: string, name: string) =>
      Reflect.get(stretchTo(sourceOf(first, ...lines), [], name, 0), 'restMs');
    assert.deepEqual(
      ['x = 1', 'Set (lost)', 'Set', 'x=2'].map((name) => restOf('%% ds state', name)),
      [600, 1600, 2600, 2600],
    );
    assert.equal(restOf('', 'x=2'), undefined);
  });
});

describe('a detour', () => {
  // The steps without any pick are: a, the first choice, b, e, the second choice, f, h.
  const source = sourceOf(
    'A->>B: a',
    ...['alt yes', 'A->>B: b', 'else no', 'opt retry', 'A->>B: c', 'end', 'A->>B: d', 'end'],
    'A->>B: e',
    ...['alt yes', 'A->>B: f', 'else no', 'A->>B: g', 'end'],
    'A->>B: h',
  );
  const detour = (first: number, last: number, targets: string[], authored: TimedAction[] = []) =>
    detourOf(source, authored, targets, { atMs: first * 1000, restMs: last * 1000 + 900 });

  it('grows to include the whole branch that it picks', () => {
    assert.deepEqual(detour(1, 1, ['no']), { actions: [choose(2001, '2')], atMs: 1000, restMs: 5600, differs: true });
    assert.deepEqual(detour(2, 2, ['no']), { actions: [choose(2001, '2')], atMs: 2000, restMs: 5600, differs: true });
  });

  it('still rests on the same message if that follows the branch', () => {
    assert.deepEqual(detour(1, 4, ['no']), { actions: [choose(2001, '2')], atMs: 1000, restMs: 6900, differs: true });
  });

  it('means the first choice from the stretch on, or else the nearest one before it', () => {
    assert.deepEqual(detour(3, 3, ['no']), { actions: [choose(5001, '2')], atMs: 3000, restMs: 6600, differs: true });
    assert.deepEqual(detour(7, 7, ['no']), { actions: [choose(5001, '2')], atMs: 5000, restMs: 7900, differs: true });
    assert.deepEqual(detour(9, 9, ['no'])!.actions, [choose(5001, '2')]);
  });

  it('prefers a choice that plays, and of several earlier ones the last', () => {
    const actionsIn = (step: number, ...lines: string[]) =>
      detourOf(sourceOf(...lines), [], ['skip'], { atMs: step * 1000, restMs: step * 1000 + 600 })!.actions;
    assert.deepEqual(actionsIn(0, 'alt', 'else', 'opt', 'end', 'end', 'opt', 'end'), [choose(2001, '2')]);
    assert.deepEqual(actionsIn(4, 'opt\nend', 'opt\nend', 'opt\nend', 'A->>B: a'), [choose(3001, '2')]);
  });

  it('reaches from the first of several picks to the end of the last', () => {
    const around = sourceOf('alt', 'else one', 'A->>B: a', 'end', 'A->>B: b', 'alt', 'else two', 'A->>B: c', 'end');
    const { atMs, restMs } = detourOf(around, [], ['one', 'two'], { atMs: 2000, restMs: 2600 })!;
    assert.deepEqual([atMs, restMs], [1000, 5600]);
  });

  it('first picks the branch around a choice that does not play', () => {
    assert.deepEqual(detour(1, 1, ['skip'])!.actions, [choose(2001, '2'), choose(3001, '2')]);
    assert.deepEqual(detour(1, 1, ['skip'], [choose(0, 'no')])!.actions, [choose(3001, '2')]);
  });

  it('needs no pick for a loop around its choice', () => {
    const looped = sourceOf('loop', 'opt', 'A->>B: a', 'end', 'end');
    assert.deepEqual(detourOf(looped, [], ['skip'], { atMs: 0, restMs: 600 })!.actions, [choose(1001, '2')]);
  });

  it('comes after the author’s own pick in the same choice', () => {
    assert.deepEqual(detour(1, 1, ['yes'], [choose(2500, 'no'), choose(3500, 'skip')])!.actions, [choose(2500, '1')]);
  });

  it('changes nothing if its branch plays anyway', () => {
    const twice = sourceOf('alt yes', 'A->>B: a', 'A->>B: b', 'end');
    const { differs, restMs } = detourOf(twice, [], ['yes'], { atMs: 1000, restMs: 2900 })!;
    assert.deepEqual([differs, restMs], [false, 2900]);
  });

  it('does not exist for an unknown branch, or for one that a break has cut off', () => {
    assert.deepEqual(
      [hasOption(source, 'retry'), hasOption(source, 'maybe'), detour(1, 1, ['maybe'])],
      [true, false, null],
    );
    const broken = sourceOf('break gone', 'end', 'opt late', 'end');
    assert.equal(detourOf(broken, [choose(0, 'gone')], ['late'], { atMs: 0, restMs: 600 }), null);
  });
});
