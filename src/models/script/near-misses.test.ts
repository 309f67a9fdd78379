import { assert } from '../../../test/assert.ts';
import { assignmentsOf } from './holdings.ts';
import { readScript } from './read.ts';
import type { Script } from './script.ts';

/** The first of the lines is line 3. */
const read = (...lines: string[]): Script => readScript(['sequenceDiagram', '%% ds state', ...lines].join('\n'));
const note = (...texts: string[]): Script => read(...texts.map((text) => `Note over A: ${text}`));
const problemsOf = ({ problems }: Script): string => problems.map(({ line, code }) => `${line} ${code}`).join();
const valuesOf = (script: Script) => assignmentsOf(script).map(({ value }) => value);
const messagesOf = ({ rows }: Script) => rows.filter((row) => row.kind === 'message');

describe('a network note', () => {
  const cast = 'actor A; actor B; actor C';
  const link = (names: string, state: string): string => `Note over ${names}: network = ${state}`;

  it('changes no link if it names three participants', () => {
    const script = read(link('A,B,C', 'cut'));
    assert.deepEqual([problemsOf(script), valuesOf(script)], ['3 wide-network', []]);
  });

  it('gets a note if it spans a cut link that it does not heal', () => {
    const script = read(cast, link('A,B', 'cut'), link('C,A', 'ok'));
    assert.deepEqual([problemsOf(script), script.problems[0]!.values], ['5 still-cut', { value: 'A,C', meant: 'A,B' }]);
  });

  it('gets no note if the cut is elsewhere, on another branch, healed or repeated', () => {
    for (const lines of [
      [link('A,B', 'cut'), link('A,B', 'ok'), link('A,C', 'ok')],
      [link('A,B', 'cut'), link('B,C', 'ok')],
      ['alt', link('A,B', 'cut'), 'else', link('A,C', 'ok'), 'end'],
      [link('A,B', 'cut'), link('A,C', 'ok'), link('A,B', 'ok')],
      [link('A,B', 'cut'), link('A,C', 'ok'), link('A,B', 'cut')],
    ])
      assert.equal(problemsOf(read(cast, ...lines)), '', lines.join());
  });
});

describe('a list', () => {
  it('is split only at the commas between its items', () => {
    for (const [written, expected] of Object.entries({
      '[1,000, 2,500]': ['1,000', '2,500'],
      '[500, 1,000]': ['500', '1,000'],
      '[1,50, 2,75]': ['1,50', '2,75'],
      '[1,000，2,500]': ['1,000', '2,500'],
      '["Lee, Kim"]': ['"Lee, Kim"'],
      "['a, b', “c, d”]": ["'a, b'", '“c, d”'],
      "[Ann's, Ben's]": ["Ann's", "Ben's"],
      '[[1, [2]], {a, (b)}]': ['[1, [2]]', '{a, (b)}'],
      '[(1, a),(2, b)]': ['(1, a)', '(2, b)'],
      '[[0, 5), [5, 9)]': ['[0, 5)', '[5, 9)'],
      '[a, , c]': ['a', '', 'c'],
      '[a,, c]': ['a', '', 'c'],
      '[, b, ]': ['', 'b'],
      '[1,0,0]': ['1', '0', '0'],
      '[100,200]': ['100', '200'],
      '[0, 5], [7, 9]': '[0, 5], [7, 9]',
    })) {
      const script = note(`x = ${written}`);
      const value = valuesOf(script)[0]!;
      const shown = value.kind === 'list' ? value.items.map(({ text }) => text) : value.text;
      assert.deepEqual([shown, problemsOf(script)], [expected, ''], written);
    }
  });

  it('gets a note if it can be split in another way', () => {
    for (const written of ['[a,b, c]', '[4,5 (wrong), x=1,]', '[1,000]', '[2,500,3,500]', '["a, b]', '[[a, b]'])
      assert.equal(problemsOf(note(`x = ${written}`)), '3 unclear-list', written);
  });
});

describe('a line that is nearly state', () => {
  it('is reported, unless it is clearly a sentence or one value', () => {
    for (const [line, expected] of Object.entries({
      'leader = ?': '4 value-as-sentence',
      'Retry = 10 sec.': '4 value-as-sentence',
      'status = crashed.': '4 value-as-sentence',
      'Now leader = C': '4 similar-value',
      'leader is now = C': '4 similar-value',
      'term = 2 vote=A': '4 several-values',
      'role = leader term=2': '4 value-in-value',
      'leader = "?"': '',
      'Now leader = C.': '',
      'other = ?': '',
      'old leader = C': '',
      'last = SET x=1': '',
      'last = "2 vote=A"': '',
      'C++ = 3': '',
    }))
      assert.equal(problemsOf(note('leader = B<br/>retry = 5 sec', line)), expected, line);
  });

  it('stays an ordinary message with a note, unless it ends in a space and the exact tag', () => {
    for (const text of ['setState(lost)', 'Vote (delayed 5 s)', 'Vote (lost!)', 'Vote (lost).', 'Vote [Lost]']) {
      const script = read(`A->>B: ${text}`);
      const [message] = messagesOf(script);
      assert.deepEqual([message!.text, message!.fate, problemsOf(script)], [text, undefined, '3 near-fate']);
    }
    for (const text of ['Vote (lost)', '(lost)', '投票(lost)', 'Vote（lost）'])
      assert.equal(messagesOf(read(`A->>B: ${text}`))[0]!.fate, 'lost', text);
  });

  it('has no colour if its tag is about an amount', () => {
    const moodOf = (tag: string) => valuesOf(note(`cost = 8 (${tag})`))[0]!.mood;
    for (const tag of ['down from 12', 'down 30%', 'cut by half']) assert.equal(moodOf(tag), undefined, tag);
    for (const tag of ['down', 'down for 5 s', 'cut from B', 'down from 12!']) assert.equal(moodOf(tag), 'bad', tag);
  });

  it('gets advice that keeps the name if it has an operator', () => {
    for (const [value, meant] of Object.entries({ 'x += 2': 'x = …', 'x-=2': 'x = …', 'y := 3': 'y = 3' })) {
      const script = note(value);
      assert.deepEqual([problemsOf(script), script.problems[0]!.values], ['3 operator', { value, meant }]);
    }
  });

  it('gets one message for a note on several lines, whose end does not close a block', () => {
    for (const start of ['Note over B:', 'note left of B', 'Note over B: First']) {
      const script = read('opt', 'Note over A: Hi', start, 'z = 4', 'and more', 'end note', 'A->>B: Go', 'end');
      assert.deepEqual([problemsOf(script), script.rows.length], ['5 end-note', 4], start);
    }
  });
});

describe('formatting in a script', () => {
  it('is dropped from names, messages and captions, and \\n breaks a line', () => {
    const script = read(
      'actor C as <b>Cart</b>',
      'C->>S: <i>Done</i>\\n#check;',
      'Note over S: <b>Saves\\nit</b>\\nn = 1',
    );
    assert.deepEqual(
      [script.participants[0]!.name, ...script.rows.map(({ text }) => text), valuesOf(script)[0]!.name],
      ['Cart', 'Done\n✓', 'Saves\nit', 'n'],
    );
  });

  it('stays in a value', () => {
    const script = note('a = <b>1</b>', '<b>b = 2</b>', 'c = C:\\new', 'Now a = <b>1</b>.');
    assert.deepEqual(
      [...valuesOf(script).map(({ text }) => text), script.rows[3]!.text],
      ['<b>1</b>', '2', 'C:\\new', 'Now a = 1.'],
    );
  });
});

describe('destroy before a block', () => {
  it('applies to the next message on each branch, and gets a note if one has none', () => {
    for (const [lines, destroyed, problems] of [
      ['alt|W->>Q: a|else|W->>Q: b|end|W->>Q: c', 'ab', ''],
      ['alt|alt|W->>Q: a|else|W->>Q: b|end|else|W->>Q: c|end', 'abc', ''],
      ['par|W->>Q: a|and|W->>Q: b|end', 'a', ''],
      ['opt|W->>Q: a|end|W->>Q: b', 'ab', ''],
      ['alt|Q->>Q: a|else|W->>Q: b|end', 'b', '3 not-destroyed'],
    ] as const) {
      const script = read('destroy W', ...lines.split('|'));
      const texts = messagesOf(script).map(({ text, destroys }) => text.repeat(destroys.length));
      assert.deepEqual([texts.join(''), problemsOf(script)], [destroyed, problems], lines);
    }
  });
});
