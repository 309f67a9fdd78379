import fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { assert } from '../../test/assert.ts';
import { inEnglish } from '../story/text/message.ts';
import { tagsOf } from '../document/source/html.ts';
import { readFence } from './fence.ts';
import markdownItDs from './markdown-it.ts';
import remarkDs from './remark.ts';
import { toHtml } from './render.ts';
import { element } from './tree.ts';
import { expectConsole } from '../../test/console.ts';

const htmlOf = (source: string, language = 'ds'): string => readFence(language, source)!.nodes.map(toHtml).join('');
const problemsOf = (source: string): string =>
  readFence('ds', source)!
    .problems.map(({ line, phrase }) => `${line}: ${inEnglish(phrase)}`)
    .join('\n');

describe('a code fence', () => {
  const chart = 'flowchart LR\n\n  a <--> b{{HAProxy<br>v2}}';

  it('holds a flow line', () => {
    for (const flow of ['users > api', 'graph service > db', 'timeline', 'pie>db', 'timeline\nusers > timeline'])
      assert.deepEqual(readFence('DS title="x"', `${flow}\n`)!.nodes, [element('ds-system', [['flow', flow]], [flow])]);
  });

  it('holds a flowchart, alone or in markup', () => {
    const nodes = [element('ds-system', [], [element('pre', [], [chart])])];
    const inMarkup = `<ds-system><pre class="mermaid"><code>\n${chart}</code></pre></ds-system>`;
    for (const source of [chart, `\ufeff${chart.replaceAll('\n', '\r\n')}`, inMarkup])
      assert.deepEqual(readFence('ds', source), { nodes, problems: [] });
  });

  it('holds a sequence diagram, which a mermaid fence keeps unless it opts in', () => {
    const script = '---\ntitle: Hi\n---\n%%{init: {\n}}%%\nsequenceDiagram\n  A<<->>B: <b>';
    const nodes = [element('ds-script', [], [element('pre', [], [script]), element('ds-sequence', [], [])])];
    assert.deepEqual(readFence('ds', script), { nodes, problems: [] });
    assert.equal(readFence('mermaid', script), null);
    assert.match(htmlOf(`${script}\n%% ds id="a"`, 'mermaid'), /^<ds-script id="a"><pre>/);
    assert.match(
      htmlOf(`${script}\n<ds-note time="1s">Hi</ds-note>\n<ds-sequence for="a"></ds-sequence>`),
      /<\/pre>\s*<ds-note time="1s">Hi<\/ds-note>\s*<\/ds-script><ds-sequence for="a">/,
    );
  });

  it('holds actions after a flow line', () => {
    assert.equal(htmlOf('a\n<ds-at do=heal>'), '<ds-system flow="a">a\n<ds-at do="heal"></ds-at></ds-system>');
    assert.match(problemsOf('a > b\n\n<ds-at style=x>'), /^3: style/);
  });

  it('takes attributes from its first line, or from a %% ds line', () => {
    const system = /^<ds-system flow="a &gt; b" id="s" until="3s" paused="">\s*a &gt; b<\/ds-system>$/;
    for (const info of [
      'ds id="s" until=3s paused',
      'ds [Shop] {1,3-4} title="A b" id=s until="3s" paused showLineNumbers',
      '{.ds #s until=3s paused}',
    ])
      assert.match(htmlOf('a > b', info), system);
    assert.match(htmlOf('%% ds id="s" until="3s" paused\na > b'), system);
    assert.equal(
      htmlOf('<ds-steps><ds-overview id="a">', 'ds id="b" paused'),
      '<ds-steps><ds-overview id="a" paused=""></ds-overview></ds-steps>',
    );
    assert.match(htmlOf(`${chart}\n%% ds`, 'mermaid theme=dark'), /^<ds-system><pre>/);
    assert.equal(readFence('ds onclick=x', 'a > b')!.problems[0]!.phrase.id, 'fence.forbidden-attribute');
  });

  it('puts a chart that follows a description inside the system, and other elements after it', () => {
    assert.equal(
      htmlOf('%% ds id=s\na > b\n<ds-chart/><p><ds-slider for=s /></p><ds-at do=heal />').replaceAll('\n', ''),
      '<ds-system flow="a &gt; b" id="s">a &gt; b<ds-chart></ds-chart><ds-at do="heal"></ds-at></ds-system><p><ds-slider for="s"></ds-slider></p>',
    );
    assert.match(htmlOf('If a > b, then <ds-value name=x />'), /^If a/);
  });

  it('holds scenes, pointers and challenges', () => {
    const source = `<ds-steps stage><figure><ds-overview id="a" hide="legend" data-no-still></ds-overview></figure>
      <div data-ds-for="a" data-ds-hide="" data-ds-follow data-ds-readout="p99"><span data-ds-point="n1">It</span>
      <ds-challenge for="a" goal="a=1"><button command="--crash n1">Go</button><p slot="hint">Try</p></ds-challenge></div></ds-steps>`;
    assert.equal(problemsOf(source), '');
  });

  it('takes a picture, and minimal without a value', () => {
    assert.match(htmlOf('%% ds picture=whole minimal\na > b'), /^<ds-system [^>]*picture="whole" minimal="">/);
  });

  it('takes attributes without a value from the start of a %% ds line', () => {
    for (const [written, tag] of [
      ['state', '<ds-script state="">'],
      ['state auto-pace', '<ds-script state="" auto-pace="">'],
      ['auto-pace state id="a" loop', '<ds-script auto-pace="" state="" id="a" loop="">'],
      ['state autopace', '<ds-script state="" autopace="">'],
      ['state auto-pace trail pasued', '<ds-script state="" auto-pace="" trail="" pasued="">'],
      ['auto-pace stat', '<ds-script auto-pace="" stat="">'],
      ['state, auto-pace,loop', '<ds-script state="" auto-pace="" loop="">'],
      ['state, label="a, b", names=a,b', '<ds-script state="" label="a, b" names="a,b">'],
    ])
      assert.equal(htmlOf(`sequenceDiagram\n  %% ds ${written} \nA->>B: x`, 'mermaid').split('<pre>')[0], tag);
  });

  it('is left to Mermaid unless it has a %% ds line', () => {
    for (const comment of ['', '%% dsl', '%% ds is the data store', '%% ds stateless', '%% ds state-machine'])
      assert.equal(readFence('mermaid', `${chart}\n${comment}`), null);
    assert.equal(readFence('dsl', 'a > b'), null);
    assert.match(htmlOf(`%%ds\n${chart}`, 'mermaid'), /^<ds-system><pre>/);
    assert.match(htmlOf(`${chart}\n  %% ds id="shop" paused`, 'mermaid'), /^<ds-system id="shop" paused=""><pre>/);
  });

  it('accepts mixed case, curly quotes, unquoted values and unclosed tags', () => {
    const source = `<DS-System\n\n flow='a > b &gt; c' label=“A shop”><!-- <b> --><ds-at time=1s/><ds-at do=heal><ds-note>1 < 2`;
    assert.equal(problemsOf(source), '');
    assert.equal(
      htmlOf(source),
      '<ds-system flow="a &gt; b &gt; c" label="A shop"><ds-at time="1s"></ds-at><ds-at do="heal"></ds-at><ds-note>1 &lt; 2</ds-note></ds-system>',
    );
  });

  it('reports invalid markup and exceeded limits, with line numbers for tags and attributes', () => {
    assert.match(problemsOf('\n<ds-raft>'), /^2: .*<ds-raft-cluster>/);
    assert.match(problemsOf('<ds-system>\n\n<b>x</b>'), /^3: <b> is not allowed/);
    assert.match(problemsOf('<ds-system onclick="x">'), /^1: onclick is not allowed/);
    assert.match(problemsOf('<ds-system flow="a > b>'), /missing a closing quote/);
    assert.match(problemsOf('<ds-system>&eacute;'), /&eacute; is not supported/);
    assert.match(problemsOf('<ds-steps>'.repeat(9000)), /more than 16 levels/);
    assert.match(problemsOf('a'.repeat(100_001)), /longer than 100000/);
    assert.match(problemsOf(' \n'), /empty/);
  });

  it('produces no disallowed tags or active attributes from random markup', () => {
    const pieces =
      '<ds-system|<ds-at|<ds-button|<p|<pre|<div|<script|<img|<a|<svg|</pre>|</ds-system>|<!--|-->|>|>|>|/|"|\'|=|\n|&quot;|&lt;|&#0;|' +
      ' onclick=x| style=x| v-html=x| :is=x| @click=x| id="a"| id=| slot="a"|{{|%% ds id=';
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...pieces.split('|')), { maxLength: 30, size: 'max' }), (parts) => {
        const html = htmlOf(parts.join(''));
        assert.ok(!html.includes('{'));
        for (const { name, attributes } of tagsOf(html)) {
          assert.match(name, /^(ds-system|ds-at|p|pre|div)$/);
          for (const each of attributes) assert.match(each.name, /^(?!on|style$|v-)[a-z-]+$/);
        }
      }),
      { seed: 1, numRuns: 3000 },
    );
  });

  it('round-trips random text and attribute values', () => {
    fc.assert(
      fc.property(fc.string({ minLength: 1 }), (text) => {
        const note = element('ds-note', [['look', text]], [text]);
        assert.deepEqual(readFence('ds', toHtml(note)), { nodes: [note], problems: [] });
      }),
      { seed: 1 },
    );
  });
});

// `npm run check:hosts` runs both plugins inside real generators.
describe('the Markdown plugins', () => {
  it('replace only ds fences in markdown-it', () => {
    const tokens = ['ds', 'js'].map((info) => ({ type: 'fence', info, content: '<ds-overview/>' }));
    markdownItDs({ core: { ruler: { push: (_name, rule) => rule({ tokens }) } } }, { reserveSpace: false });
    assert.deepEqual(
      tokens.map(({ content }) => content),
      ['<div class="ds-fence" v-pre><ds-overview></ds-overview></div>\n', '<ds-overview/>'],
    );
  });

  const script = 'sequenceDiagram\nA->>B: Hello';

  it('reserve space with one link before the first fence, and with the heights of each script', () => {
    const html = new MarkdownIt().use(markdownItDs).render(`~~~ds\n${script}\n~~~\n`.repeat(2));
    assert.match(html, /^<link rel="stylesheet" href="data:text\/css,[^"#{&]+" \/><div class="ds-fence" v-pre>/);
    assert.equal(html.match(/<link/g)!.length, 1);
    assert.equal(html.match(/<ds-script style="--ds-narrow-height: \d+px; --ds-wide-height: \d+px">/g)!.length, 2);
  });

  it('give MDX the heights as an object, which React requires of a style', () => {
    const tree = { type: 'root', children: [{ type: 'code', lang: 'ds', value: script }] };
    remarkDs.call({ data: () => ({ settings: { handlers: { JSXElement: true } } }) })(tree);
    const [link, fence] = JSON.parse(JSON.stringify(tree.children));
    assert.equal(link.name, 'link');
    const { properties } = fence.children[0].attributes[0].value.data.estree.body[0].expression;
    assert.deepEqual(
      properties.map(({ key }: { key: { value: string } }) => key.value),
      ['--ds-narrow-height', '--ds-wide-height'],
    );
  });

  const broken = 'Text\n\n```ds\na > b\n<ds-at style="x">\n```\n\n<p data-ds-for="a">*One*</p>';

  it('print errors during the build', () => {
    expectConsole('warn', /^ds-elements: a\.md:5: style is not allowed/);
    expectConsole('warn', /^ds-elements: a\.md:8: \*One\* will be printed/);
    new MarkdownIt({ html: true }).use(markdownItDs).render(broken, { relativePath: 'a.md' });
  });

  it('fail the build on request', () => {
    const markdown = new MarkdownIt().use(markdownItDs, { failOnError: true });
    assert.match(String(assert.throws(() => markdown.render(broken))), /line 5: style is not allowed/);
    assert.match(markdown.render('```ds\na > b\n```'), /<ds-system/);
    const tree = { type: 'root', children: [{ type: 'code', lang: 'ds', value: '<img>' }] };
    assert.match(String(assert.throws(() => remarkDs({ failOnError: true })(tree))), /<img> is not allowed/);
  });

  it('put a line break before the second note, for readers without JavaScript', () => {
    const html = new MarkdownIt()
      .use(markdownItDs)
      .render('```ds\na > b\n<ds-note>One.</ds-note><ds-note>Two.</ds-note>\n```');
    assert.match(html, /One\.<\/ds-note><ds-note><br \/>Two\./);
  });

  /** @param output - The compiler's output for a bold `x` in a `<ds-system>`. */
  function compiledBy(output: string): { node: object; errors: string[] } {
    const tree = {
      type: 'root',
      children: [{ type: 'code', lang: 'ds', meta: 'id="s"', value: 'flowchart LR\n\na --> b' }],
    };
    const errors: string[] = [];
    remarkDs.call({ data: () => ({}), stringify: () => output }, { onError: (error) => errors.push(error) })(tree);
    return { node: tree.children.at(-1)!, errors };
  }

  it('give remark-stringify one line of HTML', () => {
    const value =
      '<div class="ds-fence"><ds-system id="s"><pre>flowchart LR&#10;&#10;a --&gt; b</pre></ds-system></div>';
    assert.deepEqual(compiledBy('**x**\n'), { node: { type: 'html', value }, errors: [] });
  });

  it('keep the code block and report why if remark-html would remove the diagram', () => {
    const { node, errors } = compiledBy('<strong>x</strong>\n');
    assert.match(JSON.stringify(node), /"type":"code"/);
    assert.match(errors.join(), /sanitize: false/);
    assert.deepEqual(compiledBy('<ds-system><strong>x</strong></ds-system>\n').errors, []);
  });

  it('report errors to remark with the file line, and inline', () => {
    const code = { type: 'code', lang: 'ds', value: '<ds-overview loop>\n<img>', position: { start: { line: 10 } } };
    const tree = { type: 'root', children: [{ type: 'blockquote', children: [code] }] };
    const lines: number[] = [];
    const errors: string[] = [];
    remarkDs({ onError: (error) => errors.push(error) })(tree, {
      path: 'a.md',
      message: (_reason, { line }) => lines.push(line),
    });
    assert.deepEqual(lines, [12]);
    assert.match(errors.join(), /^a\.md:12: <img> is not allowed/);
    assert.match(JSON.stringify(tree), /"hName":"ds-overview".*"loop":true.*line 2: <img> is not allowed/);
  });
});
