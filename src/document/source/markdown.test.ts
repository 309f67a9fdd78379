import { assert } from '../../../test/assert.ts';
import { runCommand } from '../../cli/main.ts';
import { FakeMachine } from '../../cli/testing.ts';
import type { Dialect } from './commonmark.ts';
import type { SourceProblem } from './diagnostics.ts';
import { findFigures } from './figures.ts';
import { readMarkdown } from './markdown.ts';
import { readPage } from './page.ts';

async function check(path: string, ...lines: string[]): Promise<string> {
  const desk = new FakeMachine({ [path]: lines.join('\n') });
  await runCommand(['check', path], desk);
  return desk.complaints.join('\n').replaceAll(`${path}:`, '');
}

/** The line and attributes of each diagram. */
async function diagramsIn(path: string, ...lines: string[]): Promise<string[]> {
  const page = await readPage(path, new FakeMachine({ [path]: lines.join('\n') }));
  assert.deepEqual(page.problems, []);
  return page.figures.map(({ line, attributes }) => [line, ...[...attributes].map((each) => each.join('='))].join(' '));
}

const chart = ['flowchart LR', '%% ds', 'a --> b'];

describe('fences in Markdown files', () => {
  it('are found when indented in MDX, with or without blank lines, but not in a Markdown code block', async () => {
    const fence = ['```ds', 'a > b', '```'];
    for (const indent of ['  ', '    ', '\t', ' '.repeat(10)])
      for (const gap of [[], ['']]) {
        const lines = [
          '<Tabs>',
          '  <Tab>',
          ...gap,
          ...fence.map((line) => indent + line),
          ...gap,
          '  </Tab>',
          '</Tabs>',
        ];
        assert.deepEqual(await diagramsIn('a.mdx', ...lines), [`${4 + gap.length} flow=a > b`]);
      }
    assert.deepEqual(await diagramsIn('a.md', 'Text', '', ...fence.map((line) => `    ${line}`)), []);
  });

  it('are found in Pandoc and Quarto syntax', async () => {
    assert.deepEqual(await diagramsIn('a.qmd', '```{mermaid}', '%%| label: fig-a', ...chart, '```'), ['2']);
    assert.deepEqual(await diagramsIn('a.md', '``` {.mermaid}', ...chart, '```'), ['2']);
    assert.deepEqual(await diagramsIn('a.md', '```{#s .ds until="3s"}', 'a > b', '```'), [
      '2 flow=a > b id=s until=3s',
    ]);
    assert.deepEqual(await diagramsIn('a.qmd', '<div>', '```ds', 'a > b', '```', '</div>'), ['3 flow=a > b']);
    assert.deepEqual(
      await diagramsIn('a.qmd', '::: {.callout-note}', '```{=html}', '<ds-overview></ds-overview>', '```', ':::'),
      ['3'],
    );
  });

  it('are found in MyST syntax', async () => {
    assert.deepEqual(await diagramsIn('a.md', ':::{mermaid}', ':caption: Shop', ...chart, ':::'), ['2']);
    assert.deepEqual(await diagramsIn('a.md', '````{note}', '```{code-block} ds', 'a > b', '```', '````'), [
      '3 flow=a > b',
    ]);
    assert.deepEqual(await diagramsIn('a.md', '```{raw} html', '<ds-overview></ds-overview>', '```'), ['2']);
  });

  it('are not found in code samples', async () => {
    for (const path of ['a.md', 'a.mdx', 'a.qmd'])
      for (const info of ['md', '{python}', '{code-block} md', '{{mermaid}}'])
        assert.deepEqual(
          await diagramsIn(path, `\`\`\`\`${info}`, '```ds', 'a > b', '```', ':::{mermaid}', ...chart, ':::', '````'),
          [],
        );
  });

  it('get a note if most hosts would drop their attributes', async () => {
    assert.match(await check('a.md', '```ds until="1s"', 'a > b', '```'), /^1: note: .*%% ds until="1s"/);
  });
});

describe('JSX in MDX files', () => {
  it('supports self-closing tags and literals in braces', async () => {
    const raft =
      '<ds-raft-cluster nodes={3} until={"1s"} paused={true} loop={false} style={{height: 300}} onClick={() => go("}")} />';
    assert.deepEqual(await diagramsIn('a.mdx', raft, '', '<ds-system flow={`a > b`} />'), [
      '1 nodes=3 until=1s paused=',
      '3 flow=a > b',
    ]);
    assert.equal(
      await check(
        'a.mdx',
        '<ds-hash-ring scenario="default" id="a" until="1s" />',
        '',
        'On <ds-value for="a" name="servers" /> servers.',
      ),
      '',
    );
  });

  it('finds diagrams after a self-closing iframe', async () => {
    const lines = ['<iframe', '  src="/a/" style={{ height: 300 }}', '/>', '', '<ds-system flow="a > b" />'];
    assert.deepEqual(await diagramsIn('a.mdx', ...lines), ['5 flow=a > b']);
  });

  it('gets a note for a computed attribute', async () => {
    assert.match(
      await check('a.mdx', '<ds-hash-ring scenario="default"', '  servers={count} until="1s" />'),
      /^2: note: servers=\{count\} is computed/,
    );
  });

  it('gets exactly one still inside a self-closing element, even after two runs', async () => {
    const desk = new FakeMachine({ 'a.mdx': '<ds-hash-ring scenario="default" servers={3} />\n' });
    for (const _ of [1, 2]) assert.equal(await runCommand(['poster', '--files', 'stills', 'a.mdx'], desk), 0);
    assert.match(
      desk.text('a.mdx'),
      /^<ds-hash-ring scenario="default" servers=\{3\} ><img [^<>]* \/><\/ds-hash-ring>\n$/,
    );
  });
});

describe('reading steps in Markdown', () => {
  const ring = '<ds-hash-ring scenario="default" id="a" scenario="none"></ds-hash-ring>';
  const text = 'A **ring** of [servers](ring.html).';

  it('can have Markdown between blank lines', async () => {
    const lines = [
      '<ds-steps>',
      '',
      '```ds',
      ring,
      '```',
      '',
      '<div data-ds-for="a">',
      '',
      text,
      '',
      '</div>',
      '',
      '</ds-steps>',
    ];
    assert.equal(await check('a.md', ...lines), '');
  });

  it('get a warning where Markdown is not rendered', async () => {
    assert.match(
      await check('a.md', '```ds', ring, `<p data-ds-for="a">${text}</p>`, '```'),
      /^3: \*\*ring\*\* will be printed/,
    );
    assert.match(
      await check('a.md', ring, '', '<div data-ds-for="a">', 'Run `add`.', '</div>'),
      /^4: `add` will be printed/,
    );
    assert.match(
      await check('a.md', ring, '', '<p data-ds-for="a">', '', text, '', '</p>'),
      /^3: This reading step is empty/,
    );
  });

  it('get no warning for other asterisks and underscores, or if the dialect renders them', async () => {
    assert.equal(
      await check('a.md', ring, '', '<p data-ds-for="a">2*3*4, max_open_files, a * b * c, <code>**x**</code></p>'),
      '',
    );
    for (const path of ['a.mdx', 'a.qmd'])
      assert.equal(await check(path, ring, '', `<p data-ds-for="a">${text}</p>`), '');
  });

  it('report a child that indentation turned into a code block', async () => {
    const at = '    <ds-at time="1s" do="add"></ds-at>';
    assert.match(
      await check('a.md', '<ds-hash-ring scenario="default">', '', at, '', '</ds-hash-ring>'),
      /^3: <ds-at> became a code block/,
    );
    assert.equal(await check('a.md', ring, '', at), '');
  });
});

describe('the HTML of a Markdown file', () => {
  const read = (lines: readonly string[], dialect: Dialect = 'commonmark') => readMarkdown(lines.join('\n'), dialect);
  const linesOf = (problems: readonly SourceProblem[] = []): string[] =>
    problems.map(({ line, text }) => `${line}: ${text}`);
  const gossip = '<ds-gossip></ds-gossip>';

  it('keeps every offset, with spaces for code and quote marks', () => {
    const lines = ['> <p>', '> > </p>', '', '<div>', '> `<b>`', '</div>', '', 'A `<b>` <i>c</i>', '', '    <b>', ''];
    assert.deepEqual(read(lines).html.split('\n'), [
      '  <p>',
      '  > </p>',
      '',
      '<div>',
      '> `<b>`',
      '</div>',
      '',
      'A ` b>` <i>c</i>',
      '',
      '       ',
      '',
    ]);
  });

  it('has expressions and indented tags only in MDX', () => {
    const lines = ['<ds-gossip nodes={3}></ds-gossip>', '', `    ${gossip}`];
    const nodesIn = (dialect: Dialect) =>
      findFigures(read(lines, dialect).html).figures.map(({ attributes }) => attributes.get('nodes'));
    assert.deepEqual([nodesIn('mdx'), nodesIn('commonmark')], [['3', undefined], ['{3}']]);
  });

  it('keeps the elements of a fence on their lines, and what follows it too', () => {
    const fence = [
      '```ds',
      '<ds-system>',
      '<pre>',
      '',
      'flowchart LR',
      'a --> b</pre>',
      '<ds-note time="1s">A</ds-note>',
      '</ds-system>',
      '```',
    ];
    const { root } = findFigures(read(['Text', '', ...fence, '', gossip]).html);
    assert.deepEqual(
      root.querySelectorAll('ds-system,pre,ds-note,ds-gossip').map(({ line }) => line),
      [4, 7, 9, 13],
    );
  });

  it('keeps the line of a child that a fence moves into its diagram', () => {
    const fence = [
      '```ds',
      'a > b',
      '<p data-ds-for="a">Step</p>',
      '<ds-note time="1s">A</ds-note>',
      '<p data-ds-for="a">Step</p>',
      '```',
    ];
    const { root } = findFigures(read(fence).html);
    assert.deepEqual(
      root
        .querySelectorAll('p,ds-note')
        .map(({ localName, line }) => `${line} ${localName}`)
        .sort(),
      ['3 p', '4 ds-note', '5 p'],
    );
  });

  it('reports a fence that is not closed, and Markdown inside one at its line', () => {
    assert.deepEqual(linesOf(read(['Text', '', '~~~ds', 'a > b']).problems), [
      '3: This code fence is not closed. End it with ~~~',
    ]);
    assert.ok(
      !linesOf(read(['```ds']).problems)
        .join()
        .includes('not closed'),
    );
    const { warnings } = read(['Text', '', '```ds', gossip, '<p data-ds-for="a">**Bold**</p>', '```']);
    assert.match(linesOf(warnings).join('\n'), /^5: \*\*Bold\*\* will be printed[^\n]*$/);
  });

  it('advises moving a fence’s attributes to the tag, if it holds one', () => {
    assert.match(linesOf(read(['```ds paused', ` ${gossip}`, '```']).caveats).join(), /^1: .*Move it to the tag$/);
  });

  it('reports a diagram that its paragraph leaves open, but not a child', () => {
    const problemsIn = (tag: string) => linesOf(read([`Text <${tag}>`, '', `</${tag}>`]).problems).join();
    assert.match(problemsIn('ds-gossip'), /^1: <ds-gossip> is not closed in its paragraph/);
    assert.equal(problemsIn('ds-note'), '');
  });

  it('reports an indented child only inside a diagram, even after another child', () => {
    const problemsIn = (...before: string[]) => read([...before, '', '    <ds-at time="1s"></ds-at>']).problems.length;
    assert.deepEqual(
      [problemsIn('<ds-gossip>', '<ds-note></ds-note>'), problemsIn('<ds-steps>'), problemsIn('<ds-card>')],
      [1, 0, 0],
    );
  });
});
