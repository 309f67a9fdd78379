import { assert } from '../../../test/assert.ts';
import { areAlike } from './doubts.ts';
import { readScript } from './read.ts';

/** The keyword or kind of each row, and then the problems. */
function readingOf(...lines: string[]): string {
  const { rows, problems } = readScript(['sequenceDiagram', ...lines].join('\n'));
  const kinds = rows.map((row) => (row.kind === 'branch' ? row.keyword : row.kind));
  return [...kinds, ...problems.map(({ line, code }) => `(${line} ${code})`)].join(' ');
}

describe('a line that can be read in two ways', () => {
  it('has an arrow in -x if it ends at a known participant, or does not start with a keyword', () => {
    assert.equal(readingOf('A->>B: x', 'alt non-xml: skip'), 'message alt end (3 unclosed)');
    assert.equal(readingOf('actor db', 'alt app-xdb: drop'), 'message (3 keyword-sender)');
    assert.equal(readingOf('web app-xdb: drop'), 'message');
    assert.equal(readingOf('loop a-xb->>c: go'), 'message (2 keyword-sender)');
  });

  it('is a message after a semicolon, even if its sender is a keyword', () => {
    assert.equal(readingOf('A->>B: x; Link ->> B: y'), 'message message');
  });

  it('takes the other reading in each place where that removes a problem', () => {
    const block = (state: string): string => `loop ${state}->done: yes\nA->>B: x\nend`;
    assert.equal(readingOf(block('new'), block('paid')), 'loop message end loop message end');
  });

  it('keeps its usual reading if the other one does not help', () => {
    assert.equal(readingOf('A->>B: x; title y', 'hello'), 'message (2 semicolon-kept) (3 unknown-statement)');
  });

  it('keeps its usual reading if the other one exceeds a limit', () => {
    const line = `A->>B: ${'x'.repeat(595)}; activate C`;
    assert.equal(
      readingOf(line, 'hello'),
      'message (2 semicolon-splits) (2 unknown-participant) (3 unknown-statement)',
    );
  });

  it('is a divider after a box, or after a message whose sender starts with a keyword', () => {
    for (const between of ['box\nend', 'Loop runner->>B: x', 'End user->>B: x'])
      assert.match(
        readingOf('alt', 'A->>B: x', between, 'else a -> b: c', 'end'),
        /else end \(\d keyword-label\)$/,
        between,
      );
  });
});

describe('two names', () => {
  it('are alike after one slip inside a word of at least four letters', () => {
    for (const [one, other] of [
      ['Web shop', 'web_shop'],
      ['Shop', 'Ship'],
      ['Shop', 'Sohp'],
      ['Shop', 'Shoop'],
      ['Client', 'Clinet'],
    ] as const)
      assert.ok(areAlike(one, other) && areAlike(other, one), other);
  });

  it('differ if they are short, or differ at an end, in a digit or by more than one slip', () => {
    for (const [one, other] of [
      ['Bob', 'Bib'],
      ['Cart', 'Cat'],
      ['Cache', 'Lache'],
      ['Node A', 'Node B'],
      ['Shop', 'Shopp'],
      ['db1 eu', 'db2 eu'],
      ['Client', 'Claunt'],
      ['Server', 'Servicer'],
      ['Shop', 'Shooop'],
      ['Mailer', 'Mailsender'],
      ['Reader', 'Replicator'],
    ] as const)
      assert.ok(!areAlike(one, other) && !areAlike(other, one), other);
  });
});
