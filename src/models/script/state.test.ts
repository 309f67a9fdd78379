import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { assignmentsOf, delaysAt, holdingsAfter } from './holdings.ts';
import { pathOf } from './path.ts';
import { readScript } from './read.ts';
import { keepsState, withStateLine } from './read-state.ts';
import { isHarmless, limits } from './script.ts';
import type { Message, Note, Script } from './script.ts';
import { valueText } from './values.ts';

const read = (...lines: string[]): Script => readScript(['sequenceDiagram', '%% ds state', ...lines].join('\n'));
const problemsOf = ({ problems }: Script): string[] => problems.map(({ line, code }) => `${line} ${code}`);
const valueOf = (line: string) => assignmentsOf(read(`Note over A: ${line}`))[0]?.value;

/** What is held after each step, from the opening on. */
function story(script: Script, picks = {}): string[] {
  const path = pathOf(script, picks);
  return [0, ...path.map((_, at) => at + 1)].map((step) =>
    holdingsAfter(script, path, step)
      .map(({ owner, value }) => `${script.participants[owner]!.key}.${value.name}=${valueText(value)}`)
      .join(' '),
  );
}

describe('state in a script', () => {
  it('is an opt-in', () => {
    for (const line of [
      '%% ds state',
      '%%ds  STATE\r',
      '%% ds id="a" state',
      '%% ds state auto-pace',
      '%% ds state=""',
    ])
      assert.ok(keepsState(`sequenceDiagram\n  ${line}\n`), line);
    for (const line of [
      '%% ds',
      '%% state',
      '%% ds is our state prefix',
      '%% ds label="the state of it"',
      '%% ds id="state"',
      '%% ds state="false"',
    ])
      assert.ok(!keepsState(`sequenceDiagram\n${line}\n`), line);
    const plain = readScript('sequenceDiagram\nA->>B: Hi (lost)\nNote over B: x = 1\nNote over B: y=2');
    assert.deepEqual(
      [plain.rows.map(({ text }) => text), pathOf(plain, {}), problemsOf(plain)],
      [['Hi (lost)', 'x = 1', 'y=2'], [0, 1, 2], []],
    );
  });

  it('adds the line that opts in once, and not to an empty text', () => {
    const opted = 'sequenceDiagram\n%% ds state';
    assert.deepEqual(['sequenceDiagram', opted, ' \n'].map(withStateLine), [opted, opted, ' \n']);
  });

  it('reads each kind of value', () => {
    for (const [line, expected] of [
      ['price = 10', { kind: 'card', text: '10', tag: '', mood: undefined }],
      ['price = None', { text: '' }],
      ['price =', { text: '' }],
      ['price = 10 (Stale)', { text: '10', tag: 'Stale', mood: 'bad' }],
      ['price = 10 (Konflikt!)', { tag: 'Konflikt', mood: 'bad' }],
      ['price = 10 (!)', { text: '10', tag: '', mood: 'bad' }],
      ['price = (lost)', { text: '', tag: 'lost' }],
      ['price = 1,5 (okay)', { text: '1,5', mood: undefined }],
      ['价格＝10（过期！）', { name: '价格', text: '10', tag: '过期', mood: 'bad' }],
      ['pair = (1, a)', { text: '(1, a)', tag: '' }],
      ['call = f(x)', { text: 'f(x)', tag: '' }],
      ['html = <b>1 + 1</b>', { text: '<b>1 + 1</b>' }],
      ['__proto__ = 1', { name: '__proto__', text: '1' }],
      ['user:7 = x=1', { name: 'user:7', text: 'x=1' }],
      ['tokens = 3 of 4', { kind: 'count', count: 3, limit: 4, mood: undefined }],
      ['tokens = 4 of 4', { kind: 'count', count: 4, limit: 4, mood: undefined }],
      ['tokens = 5 of 4', { kind: 'count', count: 5, limit: 4, mood: 'bad' }],
      ['open = 1.500 of 1,000', { kind: 'count', count: 1500, limit: 1000, mood: 'bad' }],
      ['cpu = 0.250 of 1', { kind: 'card', mood: undefined }],
      ['tokens = 0 of 0', { kind: 'card' }],
      ['Status = Crashed', { kind: 'status', name: 'status', text: 'crashed', mood: 'bad' }],
      ['role = Follower', { kind: 'role', text: 'Follower' }],
      ['instances = 50', { kind: 'instances', count: 50 }],
      ['instances = many', { kind: 'card' }],
      ['instances = 3 of 0', { kind: 'card' }],
      ['role = down', { kind: 'role', mood: undefined }],
      ['role = LEADER (stale)', { text: 'leader', mood: 'bad' }],
      ['price = 10 (pending)', { mood: 'pending' }],
      ['price = 10 (committed)', { mood: 'good' }],
      ['log = [a = 1, b = 2]', { kind: 'list' }],
      ['队列＝【甲，乙】', { kind: 'list', text: '[甲, 乙]' }],
    ] as const) {
      const value = valueOf(line)!;
      assert.deepEqual(
        Object.fromEntries(Object.keys(expected).map((key) => [key, Reflect.get(value, key)])),
        expected,
        line,
      );
    }
    for (const [line, text] of [
      ['log = [4,5 (wrong),x=1,]', '[4, 5 (wrong), x=1]'],
      ['log = [(1, a), (2, b)] (stale)', '[(1, a), (2, b)] (stale)'],
      ['log = [ ]', '[]'],
    ] as const)
      assert.equal(valueText(valueOf(line)!), text);
    assert.equal(Reflect.get(valueOf('log = [(1, a), (2, b)]')!, 'items').length, 2);
  });

  it('applies a note with only state at the step above it, or at the opening', () => {
    const script = read(
      'Note over A,B: Two servers',
      'Note over A: x = 1',
      'A->>B: Copy',
      'Note right of B: X = 1',
      'Note over B: B counts<br/>x = 2',
      'Note over A: x = none',
    );
    assert.deepEqual(story(script), ['A.x=1', 'A.x=1', 'A.x=1 B.x=1', 'A.x=none B.x=2']);
    assert.equal(script.rows[4]!.text, 'B counts');
  });

  it('keeps an empty note as a step, and leaves no blank line above a caption', () => {
    const script = read('A->>B: Go', 'Note over A:', 'Note over A: x = 1<br><br>Done');
    assert.deepEqual([pathOf(script, {}), script.rows[2]!.text], [[0, 1, 2], 'Done']);
  });

  it('follows the branch, and keeps a note at the edge of a block as a step', () => {
    const script = read('A->>B: Go', 'alt', 'Note over B: x = 1', 'else', 'B->>A: No', 'Note over A: y = 2', 'end');
    assert.deepEqual(story(script), ['', '', '', 'B.x=1']);
    assert.deepEqual(story(script, { 1: 3 }), ['', '', '', 'A.y=2']);
  });

  it('remembers what a value was, through a repetition', () => {
    const script = read(...['x = 1', 'a<br>x = 2', 'b<br>x = 3', 'c<br>x = 3'].map((each) => `Note over A: ${each}`));
    const { was, first, step } = holdingsAfter(script, pathOf(script, {}), 3)[0]!;
    assert.deepEqual([was!.text, first!.text, step], ['2', '1', 2]);
  });

  it('ends the opening at a caption that follows its values', () => {
    const script = read('Note over A: lease = valid', 'Note over A: Time passes', 'Note over A: lease = expired');
    assert.deepEqual(story(script), ['A.lease=valid', 'A.lease=expired']);
  });

  it('lets a delayed message wait until it is written again', () => {
    const script = read('A->>B: Set (Delayed)', 'C->>B: Set', 'A->>B: Ping (lost)', 'A->>B: set', 'A->>B: Set');
    const path = pathOf(script, {});
    assert.deepEqual(
      path.map((_, at) => Object.values(delaysAt(script, path, at + 1))),
      [
        [[], undefined],
        [[0], undefined],
        [[0], undefined],
        [[], 0],
        [[], undefined],
      ],
    );
    assert.deepEqual(
      [script.rows[2]!.text, (script.rows[2] as Message).fate, problemsOf(script)],
      ['Ping', 'lost', []],
    );
  });

  it('reports a line that was meant as state, and keeps it as a caption', () => {
    for (const [line, code] of [
      ['A: price=10', 'unspaced-value'],
      ['A: price =10', 'unspaced-value'],
      [`A: price = ${'9'.repeat(limits.value + 1)}`, 'long-value'],
      [`A: log = [1, ${'9'.repeat(limits.value + 1)}]`, 'long-value'],
      [`A: price = 1 (${'x'.repeat(limits.value + 1)})`, 'long-value'],
      [`A: ${'n'.repeat(limits.valueName + 1)} = 1`, 'long-name'],
      ['A: the price of a mug = 10', 'not-a-name'],
      ['A: log = [1, 2', 'unclosed-list'],
      ['A: x = 1, y = 2', 'several-values'],
      ['A,B: x = 1', 'shared-value'],
      ['A: network = cut', 'bad-network'],
      ['A,B: network = slow', 'bad-network'],
    ] as const) {
      const script = read(`Note over ${line}`);
      assert.deepEqual([problemsOf(script), script.rows[0]!.text], [[`3 ${code}`], line.replace(/^.*?: /, '')]);
    }
    for (const caption of [
      'Now x = 1.',
      'Is x = 1?',
      'x >= 1',
      'x == y',
      'x != y',
      'a => b',
      'It sends the row with id=7',
      'It sends the row with id =7',
      'It sends the row with id= 7',
    ])
      assert.deepEqual([problemsOf(read(`Note over A: ${caption}`)), valueOf(caption)], [[], undefined], caption);
  });

  it('notes a name that is nearly an earlier one', () => {
    const after = (first: string, second: string) => read(`Note over A: ${first} = 1`, `Note over A: ${second} = 2`);
    for (const [first, second] of [
      ['price', 'prize'],
      ['tokens', 'token'],
      ['key', 'keys'],
      ['balance', 'balacne'],
      ['x', 'stauts'],
    ] as const) {
      assert.deepEqual(problemsOf(after(first, second)), ['4 similar-value'], second);
      assert.ok(after(first, second).problems.every(isHarmless));
    }
    for (const [first, second] of [
      ['row A', 'row B'],
      ['key1', 'key2'],
      ['key', 'key2'],
      ['id', 'ids'],
      ['x', 'y'],
      ['price', 'Price'],
    ] as const)
      assert.deepEqual(problemsOf(after(first, second)), [], second);
    assert.deepEqual(problemsOf(read('Note over A: read = 1<br>reads = 2')), []);
  });

  it('reports a delayed message that arrives on no branch', () => {
    assert.deepEqual(problemsOf(read('A->>B: Set (delayed)', 'B->>A: Set')), ['3 never-arrives']);
    assert.deepEqual(problemsOf(read('A->>B: Set (delayed)', 'A->>B: Set (delayed)', 'A->>B: Set')), [
      '4 never-arrives',
    ]);
    const [sent, arrives] = ['A->>B: x (delayed)', 'A->>B: x'] as const;
    assert.deepEqual(problemsOf(read(sent, 'alt', arrives, 'else', sent, 'end')), ['7 never-arrives']);
    assert.deepEqual(problemsOf(read(sent, sent, 'alt', arrives, 'else', arrives, 'end')), ['4 never-arrives']);
    assert.deepEqual(problemsOf(read('alt', 'else', sent, 'end', 'alt', 'else', arrives, 'end')), []);
    assert.deepEqual(problemsOf(read('alt', 'A->>B: Set (delayed)', 'else', 'A->>B: Set', 'end')), ['4 never-arrives']);
    assert.deepEqual(problemsOf(read('A->>B: Set (delayed)', 'alt', 'A->>B: Set', 'else', 'B->>A: No', 'end')), []);
  });

  it('lets a delayed message arrive only later, and on a branch that can play with its own', () => {
    const [sent, arrives] = ['A->>B: x (delayed)', 'A->>B: x'] as const;
    const inSecondBranch = (...lines: string[]): string[] => ['alt', 'else', ...lines, 'end'];
    for (const [lines, problems] of [
      [[...inSecondBranch(arrives), ...inSecondBranch(sent)], ['9 never-arrives']],
      [
        [...inSecondBranch(sent), ...inSecondBranch(sent)],
        ['5 never-arrives', '9 never-arrives'],
      ],
      [inSecondBranch(sent, sent, arrives), ['6 never-arrives']],
      [inSecondBranch(sent, arrives), []],
      [inSecondBranch(...inSecondBranch(sent), ...inSecondBranch(arrives)), []],
      [['par', ...inSecondBranch(sent), 'and', ...inSecondBranch(arrives), 'end'], []],
    ] as const)
      assert.deepEqual(problemsOf(read(...lines)), problems, lines.join('; '));
  });

  it('refuses a participant with too many names', () => {
    const lines = Array.from({ length: limits.values + 1 }, (_, at) => `Note over A: key${at} = 1`);
    assert.deepEqual(problemsOf(read(...lines.slice(1), 'Note over A: status = up')), []);
    assert.deepEqual([problemsOf(read(...lines)), read(...lines).rows], [[`${limits.values + 3} too-many-values`], []]);
  });

  it('loses no line of any note, and changes no message', () => {
    const pieces = 'x|Status|network|instances| = | = |=|＝|[|]|(|)|!|,| |.|<br>|none|cut|1| of |(lost)|\ud83d'.split(
      '|',
    );
    const starts = 'Note over A: |Note over A: x = |Note over A,B: |A->>B: |A->>B: m (delayed)|alt |else |end'.split(
      '|',
    );
    const line = fc.tuple(fc.constantFrom(...starts), fc.array(fc.constantFrom(...pieces), { maxLength: 7 }));
    const text = fc.array(
      line.map(([start, rest]) => start + rest.join('')),
      { maxLength: 14, size: 'max' },
    );
    const property = fc.property(text, (lines) => {
      const [script, plain] = [read(...lines), readScript(['sequenceDiagram', '', ...lines].join('\n'))];
      fc.pre(script.rows.length > 0);
      const linesIn = (text: string): number => text.split('\n').filter(Boolean).length;
      for (const [at, row] of script.rows.entries())
        if (row.kind === 'note')
          assert.equal(linesIn(row.text) + (row.values?.length ?? 0), linesIn(plain.rows[at]!.text));
        else assert.ok(plain.rows[at]!.text.startsWith(row.text));
      const path = pathOf(script, {});
      assert.deepEqual(
        path,
        pathOf(plain, {}).filter((at) => (script.rows[at] as Note).joins === undefined),
      );
      // Whatever the notes join, the ending is the last value that the text of this branch gives each name.
      const last = new Map();
      for (const row of pathOf(plain, {}).map((at) => script.rows[at] as Note))
        for (const value of row.values ?? []) last.set(`${row.from} ${row.to} ${value.name}`, valueText(value));
      const ending = holdingsAfter(script, path, path.length);
      assert.deepEqual(
        new Map(ending.map(({ owner, peer, value }) => [`${owner} ${peer} ${value.name}`, valueText(value)])),
        last,
      );
    });
    fc.assert(property, { seed: 1, numRuns: 1500 });
  });
});
