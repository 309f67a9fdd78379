import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { reportOn } from '../check/read.ts';
import { maxPostLength } from './file.ts';
import { figureAt, readPost } from './post.ts';
import type { Span } from './post.ts';

const fenced = (info: string, content: string): string => `\`\`\`${info}\n${content}\n\`\`\`\n`;
const raft = '<ds-raft-cluster nodes="3"></ds-raft-cluster>';
const chart = 'flowchart LR\n  a[Front<br>desk] --> b';

const texts = [
  [raft, 'html ds-raft-cluster'],
  [`x${raft}`, 'html ds-raft-cluster'],
  [`<!doctype html><title>a > b</title><body>${raft}<div data-ds="gossip"></div>`, 'html ds-raft-cluster ds-gossip'],
  [`<pre>\n${fenced('ds', 'a > b')}</pre>\n<!-- ${raft} -->\n<single-paxos></single-paxos>`, 'html single-paxos'],
  ['<my-lock><ds-at time="1s" do="crash n1"></ds-at></my-lock>', 'html my-lock'],
  [`# Title\n\n${raft}\n\n${fenced('html', raft)}${fenced('ds', 'a > b')}`, 'markdown ds-raft-cluster ds-system'],
  [fenced('mermaid', chart) + fenced('mermaid', 'erDiagram\n  A ||--o{ B : has'), 'markdown ds-system'],
  [fenced('ds', '<single-paxos></single-paxos>'), 'markdown single-paxos'],
  [chart, 'description ds-system'],
  [`---\ntitle: Hotel\n---\n%%{init: {}}%%\n${chart}\n<ds-note time="1s">Hi</ds-note>`, 'description ds-system'],
  ['graph TD;a-->b', 'description ds-system'],
  ['sequenceDiagram\n  A->>B: one<br/>two', 'description ds-script'],
  ['web shop > api x3 > redis, postgres', 'description ds-system'],
  ['a>b\n<ds-node name="b" workers="2"></ds-node>', 'description ds-system'],
] as const;

describe('readPost', () => {
  for (const [text, expected] of texts)
    it(`reads ${JSON.stringify(text.slice(0, 50))}`, () => {
      for (const variant of [text, text.replaceAll('\n', '\r\n'), `\ufeff${text}`, `\n\n${text}\n\n`]) {
        const { format, figures, isIncomplete, html } = readPost(variant);
        const tags = figures.map(({ tag }) => tag);
        assert.equal([format, ...tags].join(' '), expected);
        assert.equal(isIncomplete, false);
        assert.deepEqual(
          readPost(`<!doctype html>${html}`).figures.map(({ tag }) => tag),
          tags,
        );
      }
    });

  it('says that a diagram in another fence is shown as code', () => {
    const { line, text } = readPost('Try this:\n\n```html\n<ds-hash-ring></ds-hash-ring>\n```\n').problems[0]!;
    assert.deepEqual([line, /shown as code/.test(text)], [3, true]);
  });

  it('draws nothing for prose, and says so', () => {
    for (const text of [
      'Hello',
      'graph theory is fun',
      '> A quote',
      'We alert when latency > 5 ms.',
      '# Notes\n\nGo to File > Open.',
      'const f = (a) => a;',
      '{"a": "b > c"}',
    ]) {
      const { figures, problems } = readPost(text);
      assert.equal(figures.length, 0, text);
      assert.match(problems[0]!.text, /no diagram/);
    }
  });

  it('names a Mermaid type that it cannot play, at its line', () => {
    for (const type of ['stateDiagram-v2', 'classDiagram', 'gantt', 'architecture-beta'])
      for (const text of [`\n${type}\n  A --> B`, `\n${fenced('mermaid', `${type}\n  A --> B`)}`]) {
        const { figures, problems } = readPost(text);
        assert.equal(figures.length, 0);
        assert.deepEqual(
          problems.map(({ line, text: message }) => [line, message.includes(type)]),
          [[2, true]],
        );
      }
  });

  it('reads a flow whose first part is named like a Mermaid type', () => {
    for (const flow of ['api-beta > db', 'orgChart > db', 'timeline\n  > db'])
      assert.equal(readPost(flow).figures[0]?.attributes.get('flow'), flow);
  });

  it('finds children, steps and controls where they were typed', () => {
    const parts = [
      '<ds-note time="1s">Hi</ds-note>',
      '<p data-ds-for="s">Look</p>',
      '<button commandfor="s" command="--crash b">Go</button>',
    ];
    const markup = `<ds-system id="s" flow="a > b">${parts[0]}</ds-system>\n${parts[1]}\n${parts[2]}`;
    const described = `a > b\n%% ds id="s"\n${[...parts].reverse().join('\n')}`;
    for (const text of [
      markup,
      described,
      fenced('ds', markup),
      `${fenced('ds', 'x > y')}\n${markup}`,
      fenced('ds', described).replace(/^/gm, '> '),
    ]) {
      const post = readPost(text);
      const { children, steps, controls } = post.figures.at(-1)!;
      assert.deepEqual(
        [...children, ...steps, ...controls].map(({ from, to }: Span) => text.slice(from, to)),
        parts,
      );
      assert.equal(figureAt(post, text.indexOf('Look')), post.figures.length - 1);
    }
  });

  it('keeps the line of a mistake', async () => {
    const broken = 'flowchart LR\n  a --> b\n  b --> c[(Oops\n  b --> d';
    const late =
      'a > b\n%% ds id="s"\n<button commandfor="s" command="--crash Oops">Go</button>\n<ds-note time="1s">Hi</ds-note>';
    for (const text of [
      broken,
      `\n\n${broken}`,
      `---\ntitle: T\n---\n${broken}`,
      `# T\n\n${fenced('mermaid', broken)}`,
      `${chart}\n\n<ds-at time="Oops" do="crash b"></ds-at>`,
      late,
    ]) {
      const line = text.split('\n').findIndex((each) => each.includes('Oops')) + 1;
      assert.deepEqual(
        (await reportOn(text)).problems.map((each) => each.line),
        [line],
        text,
      );
    }
  });

  it('knows half-typed text', () => {
    for (const text of [
      `${raft}<ds-go`,
      raft.replace('3"', '3'),
      '<ds-gossip>',
      '<ds-gossip label="a view="2d"></ds-gossip>',
      '<ds-gossip><ds-at \n</ds-gossip>',
      'a > b\n<ds-at time="',
    ])
      assert.equal(readPost(text).isIncomplete, true, text);
  });

  it('gives each copy of a figure its own steps', () => {
    const { figures } = readPost('<ds-gossip id="a"></ds-gossip><p data-ds-for="a">x</p>\n'.repeat(2));
    assert.deepEqual(
      figures.map(({ steps }) => steps.map(({ line }) => line)),
      [[1], [2]],
    );
  });

  it('states its limits', () => {
    assert.match(readPost(raft.repeat(101)).problems[0]!.text, /101 diagrams.* 100/);
    assert.equal(readPost(raft.padEnd(maxPostLength)).figures.length, 1);
    assert.match(readPost(raft.padEnd(maxPostLength + 1)).problems[0]!.text, /200,001 .* 200,000/);
  });

  it('reads any mixture of cut texts, with spans inside the text', () => {
    const cut = fc
      .tuple(fc.constantFrom(...texts), fc.nat(8), fc.nat(120))
      .map(([[text], from, to]) => text.slice(from < 6 ? 0 : from, to));
    const property = fc.property(fc.array(cut, { maxLength: 4 }), (pieces) => {
      const { text, figures, problems } = readPost(pieces.join('\n'));
      for (const problem of problems) assert.ok(!problem.text.includes('cannot be read'), problem.text);
      for (const { from, content, to } of figures) {
        const offsets = [0, from, content.from, content.to, to, text.length];
        assert.deepEqual(
          [...offsets].sort((a, b) => a - b),
          offsets,
        );
      }
    });
    fc.assert(property, { seed: 1, numRuns: 300, includeErrorInReport: true });
  });
});
