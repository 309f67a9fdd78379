import { assert } from '../../../test/assert.ts';
import { runCommand } from '../../cli/main.ts';
import { FakeMachine } from '../../cli/testing.ts';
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
