import { assert } from '../../../../test/assert.ts';
import { Changes } from '../changes.ts';
import { holdMs, SteadySentence } from './steady-sentence.ts';

function playing() {
  const changes = new Changes();
  let nowMs = 0;
  const steady = new SteadySentence(changes, () => nowMs);
  const at = (ms: number, strong: string, { news = '', isPlaying = true, text = 'en' } = {}): string => {
    nowMs = ms;
    return steady.of({ strong, rest: '', news }, isPlaying, text).strong;
  };
  at(0, 'First.');
  return { changes, at };
}

describe('the status sentence of a playing diagram', () => {
  it('stays for two seconds, and then gives way to the present one', () => {
    const { at } = playing();
    assert.deepEqual(
      [at(100, 'Second.'), at(holdMs - 1, 'Third.'), at(holdMs, 'Fourth.'), at(holdMs + 1, 'Fifth.')],
      ['First.', 'First.', 'Fourth.', 'Fourth.'],
    );
  });

  it('is replaced at once if it has been true for long enough', () => {
    const { at } = playing();
    assert.deepEqual([at(holdMs + 1, 'First.'), at(holdMs + 2, 'Second.')], ['First.', 'Second.']);
  });

  it('shows a new fault at once', () => {
    assert.equal(playing().at(1, 'S1 is down.', { news: 'crash n1' }), 'S1 is down.');
  });

  it('is exact when the diagram pauses', () => {
    assert.equal(playing().at(1, 'Second.', { isPlaying: false }), 'Second.');
  });

  it('follows a change of language at once', () => {
    assert.equal(playing().at(1, 'Erster.', { text: 'de' }), 'Erster.');
  });

  for (const change of ['act', 'jump', 'restart'] as const)
    it(`is exact after the change "${change}"`, () => {
      const { changes, at } = playing();
      changes.emit(change);
      assert.equal(at(1, 'Second.'), 'Second.');
    });
});
