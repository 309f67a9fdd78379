import { assert } from '../../../test/assert.ts';
import { Simulation } from '../kernel/simulation.ts';
import { endOf, scriptModel, stateAfter } from './model.ts';
import { onlyAlt } from './path.ts';
import { readScript } from './read.ts';

const sourceOf = (...lines: string[]): string => ['sequenceDiagram', ...lines].join('\n');
const start = (...lines: string[]) =>
  new Simulation({ model: scriptModel, config: { source: sourceOf(...lines) }, seed: 1 });

/** The events up to that step and its arrival, with their times in ms. */
function playTo(run: ReturnType<typeof start>, step: number): Record<string, unknown>[] {
  run.runTo((step + 0.9) * 1e6);
  return run
    .takeEvents()
    .map(({ timeUs, type, node, peer, data }) => ({ ms: timeUs / 1000, type, ...(node && { node, peer }), ...data }));
}

describe('playing a script', () => {
  it('emits one event for each message, note and choice, and then ends', () => {
    const run = start('A<<->>B: Hi', 'opt ill', 'Note over B: Coughs', 'end');
    assert.deepEqual(playTo(run, 3), [
      { ms: 1000, type: 'script.message', node: 'n1', peer: 'n2', step: 1, line: 2, text: 'Hi', twoWay: true },
      { ms: 2000, type: 'script.choice', step: 2, line: 3, text: 'ill' },
      { ms: 3000, type: 'script.note', node: 'n2', peer: 'n2', step: 3, line: 4, text: 'Coughs' },
    ]);
    assert.deepEqual([run.state.isOver, run.state.applied], [false, 0]);
    assert.deepEqual([playTo(run, 9), run.state.isOver, run.nextDueUs], [[], true, Infinity]);
  });

  it('changes a value when a message arrives, or at once in a note, and says what it was', () => {
    const run = start(
      '%% ds state',
      'Note over A: x = 1<br>y = 1',
      'A->>B: Go',
      'Note over A: x = 2',
      'Note over B: Hm<br>z = 3',
    );
    const changes = playTo(run, 2).filter(({ type }) => type === 'script.change');
    assert.deepEqual(changes, [
      { ms: 1550, type: 'script.change', node: 'n1', peer: 'n1', step: 1, name: 'x', value: '2', was: '1' },
      { ms: 2000, type: 'script.change', node: 'n2', peer: 'n2', step: 2, name: 'z', value: '3', was: null },
    ]);
  });

  it('counts another mood of a list’s item as a change, but not a repetition', () => {
    const notes = ['[a]', '[a]', '[a (!)]'].map((list) => `Note over A: Now<br>log = ${list}`);
    const changes = playTo(start('%% ds state', ...notes), 3).filter(({ type }) => type === 'script.change');
    assert.deepEqual(
      changes.map(({ step }) => step),
      [1, 3],
    );
  });

  it('marks a delayed message, and its arrival at the same receiver', () => {
    const events = playTo(start('%% ds state', 'A->>B: Set (delayed)', 'A->>C: Set', 'A->>B: Set'), 3);
    assert.deepEqual(
      events.map(({ fate, resumed }) => [fate, resumed]),
      [
        ['delayed', undefined],
        [undefined, undefined],
        [undefined, true],
      ],
    );
  });

  it('hashes its step and its picks, which decide all the rest', () => {
    const run = start('opt', 'A->>B: x', 'end');
    playTo(run, 1);
    run.act({ action: 'choose', target: 'skip' });
    assert.deepEqual(scriptModel.hashed!(run.state), { picks: { 0: -1 }, step: 1 });
  });
});

describe('choosing a branch', () => {
  const lines = [
    'opt retry',
    'A->>B: a',
    'end',
    'alt paid',
    'A->>B: b',
    'else',
    'A->>B: c',
    'else failed',
    'A->>B: d',
    'end',
  ];

  function choose(step: number, target: string, action = 'choose') {
    const run = start(...lines);
    playTo(run, step);
    const result = run.act({ action, target });
    return result.ok ? run.takeEvents()[0]!.data : result.reason;
  }

  it('takes a label from any later choice, and says which line it picked', () => {
    assert.deepEqual(choose(0, 'FAILED'), { line: 9, text: 'failed', skipped: false });
    assert.deepEqual(choose(0, 'skip'), { line: 2, text: 'retry', skipped: true });
  });

  it('takes a position only from the next choice, and otherwise lists its branches', () => {
    assert.deepEqual(choose(2, '3'), { line: 9, text: 'failed', skipped: false });
    assert.equal(choose(1, '3'), 'there is no branch "3". The next ones are 1 (retry), 2 (skip)');
  });

  it('does not take an empty target for a branch without a label', () => {
    assert.match(String(choose(2, '')), /^there is no branch ""/);
  });

  it('is rejected after the last choice, even if that was the last step', () => {
    assert.equal(choose(4, '1'), 'no alt, opt, break or critical block follows');
    const run = start('opt', 'end');
    playTo(run, 2);
    const result = run.act({ action: 'choose', target: '1' });
    assert.equal(!result.ok && result.id, 'script.refusal.no-choice');
  });

  it('is the only action', () => {
    assert.match(String(choose(0, 'A', 'crash')), /it has no crash\./);
  });

  it('follows the times of the actions, whatever their order', () => {
    const pick = (timeMs: number, target: string, action = 'choose') => ({ timeMs, action, target });
    const source = sourceOf(...lines);
    assert.deepEqual(stateAfter(source, [pick(2000, '3'), pick(1000, 'skip')]).path, [0, 3, 8]);
    assert.deepEqual(stateAfter(source, [pick(1500, 'retry'), pick(1000, 'skip')]).path, [0, 1, 3, 4]);
    assert.deepEqual([endOf(source, [pick(0, 'skip')]), endOf(source, [pick(0, 'skip', 'look')])], [3999, 4999]);
  });

  it('accepts a participant’s id for a label that is its name, or in a script with state its key', () => {
    const pathWith = (first: string, label: string) =>
      stateAfter(sourceOf(first, 'actor B as Bank', 'alt', `else ${label}`, 'end'), [
        { timeMs: 0, action: 'choose', target: 'n1' },
      ]).picks;
    assert.deepEqual([pathWith('', 'Bank'), pathWith('', 'B'), pathWith('%% ds state', 'B')], [{ 0: 1 }, {}, { 0: 1 }]);
  });

  it('can be a switch if the only choice is an alt, whatever other blocks there are', () => {
    const keywords = (...blocks: string[]) =>
      onlyAlt(readScript(sourceOf(...blocks.map((each) => `${each}\nend`))))?.keyword;
    assert.deepEqual(
      [keywords('loop', 'alt'), keywords('alt', 'opt'), keywords('opt'), keywords()],
      ['alt', undefined, undefined, undefined],
    );
  });
});
