import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { open } from '../../../test/acceptance/script/open.ts';
import { assert } from '../../../test/assert.ts';
import { readScript } from '../../models/script/read.ts';
import { parseTree } from '../source/elements.ts';
import { mermaidDifferences } from './mermaid-differences.ts';
import { checkPage } from './page.ts';

const { default: mermaid } = await import('mermaid' as string);

/** Positions and spacing are each drawing's own, so only the distinct lines of text are compared. */
const linesOf = (texts: readonly string[]): string[] =>
  [...new Set(texts.flatMap((text) => text.split('\n')).map((line) => line.replace(/[\s[\]]/g, '')))]
    .filter((line) => !['', 'alt'].includes(line))
    .sort();

/** Mermaid applies formatting and entity codes after parsing, so this reads its SVG. */
async function theirs(source: string): Promise<string[]> {
  const { svg } = await mermaid.render('a', source).catch(() => ({ svg: '<text>Syntax error</text>' }));
  const texts = (svg as string).match(/<text[ >].*?<\/text>/gs) ?? [];
  return linesOf(texts.map((text) => parseTree(text.replaceAll('<tspan x', '\n$&'), []).textContent));
}

function ours(source: string): string[] {
  const { title, participants, rows } = readScript(source);
  return linesOf([title, ...participants.map(({ name }) => name), ...rows.map(({ text }) => text)]);
}

const notesOn = (source: string): string[] => [
  ...readScript(source).problems.map(({ code }) => code),
  ...mermaidDifferences(source).map(({ text }) => text),
];

const entities = 'quot amp lt gt nbsp apos rarr larr middot bull times hearts infin check 35 59 60 9829'.split(' ');
const common = String.raw`a|é| |:|,|&c |1 < 2|\n|#92;n|<br/>|<BR>|<b>b</b>|<i><u>i</u></i>|<em>e\nm</em>|<T>`.split(
  '|',
);
const disputed =
  ';|; |#|#f00|&|&amp;|&#65;|&#65|&copy;|#copy;|#x41;|#hash;|#semi;|#num;|#colon;|<b>|</i>|<U>|</br>|<sup>2</sup>|<code>c</code>|%%|; B->>A: z'.split(
    '|',
  );
const statements = [
  'A->>B: $',
  'A--xB: $',
  'Note over A,B: $',
  'Note left of A: $',
  'actor A as $',
  'alt $\nA->>B: x\nend',
];

function sources(pieces: readonly string[], numRuns: number): string[] {
  const piece = fc.oneof(
    fc.constantFrom(...pieces),
    fc.constantFrom(...common, ...entities.map((name) => `#${name};`)),
  );
  const parts = fc.tuple(fc.constantFrom(...statements), fc.array(piece, { minLength: 1, maxLength: 3 }));
  return fc
    .sample(parts, { seed: 1, numRuns })
    .map(([statement, text]) => `sequenceDiagram\n${statement.replace('$', () => `t${text.join('')}`)}\nB->>A: y`);
}

describe('our reader and Mermaid', () => {
  it('show the same text for the syntax that both have, without a note', async () => {
    for (const source of sources(common, 100))
      assert.deepEqual([ours(source), notesOn(source)], [await theirs(source), []], source);
  });

  it('show the same text for any other syntax, or else there is a note', async () => {
    const silent = sources(disputed, 500).filter((source) => notesOn(source).length === 0);
    assert.ok(silent.length > 100 && silent.length < 400);
    for (const source of silent) assert.deepEqual(ours(source), await theirs(source), source);
  });

  it('agree once the advice of the note is followed', async () => {
    for (const [written, advice, followed] of [
      ['Note over A: path = a;b', '#59;', 'Note over A: path = a#59;b'],
      ['Note over A: colour = #f00', '#35;', 'Note over A: colour = #35;f00'],
      ['title Bug #1\nA->>B: x', '#35;', 'title Bug #35;1\nA->>B: x'],
      ['A->>B: R &amp; D', '#38;', 'A->>B: R #38; D'],
      ['A->>B: List<U>', '#60;', 'A->>B: List#60;U>'],
      ['Note over A,B,C: x', 'Note over A,C', 'Note over A,C: x'],
      ['Note left A: x', 'Note left of A', 'Note left of A: x'],
      ['A→B: x', 'A->>B: x', 'A->>B: x'],
      ['End User->>B: x', 'participant P as End User', 'participant P as End User\nP->>B: x'],
      ['create actor B\nB->>A: x', 'message to B', 'create actor B\nA->>B: x'],
      ['destroy B\nA->>C: x\nA->>B: y', 'Move destroy', 'A->>C: x\ndestroy B\nA->>B: y'],
      ['A->>+B: x\nalt\nB->>-A: y\nelse\nB->>-A: z\nend', 'once', 'A->>+B: x\nalt\nB->>A: y\nend\ndeactivate B'],
    ] as const) {
      const before = `sequenceDiagram\n${written}`;
      const after = `sequenceDiagram\n${followed}`;
      assert.notEqual(ours(before).join(), (await theirs(before)).join(), written);
      assert.deepEqual(
        notesOn(before).map((note) => note.includes(advice)),
        [true],
        written,
      );
      assert.deepEqual([ours(after), notesOn(after)], [await theirs(after), []], followed);
    }
  });

  it('differ on formatting in a value, which gets a note', () => {
    for (const value of ['<b>1</b>', 'C:\\new'])
      assert.match(notesOn(`sequenceDiagram\n%% ds state\nNote over A: x = ${value}`).join(), /formats a value/);
  });

  it('need no note for a script in the docs, the gallery or the templates', () => {
    const root = new URL('../../../', import.meta.url);
    const scripts = ['docs', 'src/elements/script/figures', 'templates']
      .flatMap((folder) => readdirSync(new URL(folder, root), { recursive: true }).map((name) => `${folder}/${name}`))
      .filter((path) => /\.(?:m?md|html)$/.test(path))
      .flatMap((path) => readFileSync(new URL(path, root), 'utf8').split(/```|<\/?(?:pre|ds-)/))
      .flatMap((part) => part.match(/^ *sequenceDiagram\n[^]*/m) ?? []);
    assert.ok(scripts.length > 20);
    for (const script of scripts) assert.deepEqual(notesOn(script), [], script);
  });
});

describe('checking a script', () => {
  const script = 'sequenceDiagram\n%% ds state auto-pace\nNote over A: path = a;b\nA->>B: Go\n';
  const check = async (path: string, content: string) => checkPage((await open(content, path)).page);

  it('notes a difference on its line, and only where Mermaid may draw the script', async () => {
    for (const [path, content, lines] of [
      ['a.mmd', script, [3]],
      ['a.mmd', `\n\n${script}`.replaceAll('\n', '\r\n'), [5]],
      ['a.md', `Text\n\n~~~mermaid\n${script}~~~`, [6]],
      ['a.md', `Text\n\n~~~mermaid\n\n${script}~~~`.replace(/^/gm, '> '), [7]],
      ['a.md', `~~~ds\n${script}~~~`, []],
      ['a.html', `<ds-script auto-pace><pre>${script}</pre></ds-script>`, []],
    ] as const) {
      const { problems, notes } = await check(path, content);
      assert.deepEqual([problems, notes.map(({ line }) => line)], [[], lines], content);
    }
  });

  it('names only the limit of the diagram for a very long Mermaid file', async () => {
    for (const start of [script, 'graph LR\n%% ds\na --> b\n']) {
      const { problems, notes } = await check('a.mmd', start + '%% A comment\n'.repeat(9000));
      assert.deepEqual([problems.length, notes], [1, []], start);
      assert.match(problems[0]!.text, start === script ? /40,?000 characters/ : /flowchart.*characters/);
    }
  });
});
