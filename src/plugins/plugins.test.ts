import MarkdownIt from 'markdown-it';
import { assert } from '../../test/assert.ts';
import { expectConsole } from '../../test/console.ts';
import markdownItDs from './markdown-it.ts';
import remarkDs from './remark.ts';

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

  it('write a line break between two elements as a space, which Vue keeps, and leave the lines of a script alone', () => {
    const render = (source: string) =>
      new MarkdownIt().use(markdownItDs, { reserveSpace: false }).render(`~~~ds\n${source}\n~~~`);
    const clauses = '<span data-ds-moment="0s">It waits.</span>\n  <span data-ds-moment="1s">It asks.</span>';
    assert.match(
      render(`<ds-steps><ds-overview id="a"/><p data-ds-for="a">${clauses}</p></ds-steps>`),
      /It waits.<\/span> <span/,
    );
    assert.match(render('<ds-script><pre>A->>B: Hi\n\nB->>A: Hi</pre></ds-script>'), /Hi\n\nB/);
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
    const style = '--ds-narrow-height: 383px; --ds-wide-height: 360px';
    const value = `<div class="ds-fence"><ds-system id="s" style="${style}"><pre>flowchart LR&#10;&#10;a --&gt; b</pre></ds-system></div>`;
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
