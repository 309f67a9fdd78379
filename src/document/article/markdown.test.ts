import { assert } from '../../../test/assert.ts';
import { directionOf } from './front-matter.ts';
import { renderMarkdown } from './markdown.ts';

const render = (source: string) => renderMarkdown(source, 'commonmark');
const problemsOn = (source: string): string[] => render(source).problems.map(({ line, text }) => `${line}: ${text}`);

describe('Markdown in an article', () => {
  it('has footnotes, including one that is only a URL', () => {
    const { html } = render('A.[^1] B.[^src]\n\n[^1]: https://example.org/report\n[^src]: See *this*.\n');
    assert.match(html, /href="#fn1"[^]*href="#fn2"[^]*id="fn1"[^]*example\.org\/report<\/a>[^]*id="fn2".*<em>this/);
  });

  it('has task lists', () => {
    assert.deepEqual(
      render('- [x] a\n- [ ] b\n')
        .html.match(/<input[^>]*>/g)!
        .map((tag) => tag.includes('checked')),
      [true, false],
    );
  });

  it("has alerts, titled in the post's language", () => {
    assert.match(render('> [!NOTE]\n> Careful.').html, /alert-title">Note<\/p><p>Careful/);
    assert.match(render('---\nlang: de-AT\n---\n> [!WARNING]\n> Langsam.').html, /alert-title">Warnung</);
  });

  it("reads an alert's own title as Markdown", () => {
    assert.match(render('> [!TIP] Use `<ds-at>` if a<b').html, /title">Use <code>&lt;ds-at&gt;<\/code> if a&lt;b</);
  });

  it("keeps a formula in an image's description", () => {
    assert.match(render('![Cost $a_1*b_2*c$](a.png)').html, /alt="Cost \$a_1\*b_2\*c\$"/);
  });

  it('gives no two headings the same id', () => {
    assert.deepEqual(render('# A\n# A\n# A 1').html.match(/(?<=id=")[^"]*/g), ['a', 'a-1', 'a-1-1']);
  });

  it('keeps formulas as typed', () => {
    const formulas = [
      '$$ \\mathbf{U}_{ij} + \\mathbf{V}_{ij} $$',
      '$a*b*c \\{x\\}$',
      '\\(a_{1} * b_{2} * c\\)',
      '\\[x^2 \\, y\\]',
    ];
    for (const formula of formulas) assert.equal(render(`So ${formula}.`).html, `<p>So ${formula}.</p>\n`);
    assert.equal(render('$$\na\n- b < c\n=\n$$').html, '<p class="formula">$$\na\n- b &lt; c\n=\n$$</p>\n');
  });

  it('does not take prices, variables or escaped brackets for formulas', () => {
    assert.equal(render('$5 or *only* **$10**').html, '<p>$5 or <em>only</em> <strong>$10</strong></p>\n');
    assert.equal(render('$A and `$B`').html, '<p>$A and <code>$B</code></p>\n');
    assert.equal(render('\\[a\\_b\\]').html, '<p>[a_b]</p>\n');
  });

  it('links URLs, but not file names', () => {
    assert.equal(render('See setup.py, README.md and https://a.test.').html.match(/<a /g)!.length, 1);
  });

  it('reads YAML and TOML front matter', () => {
    const yaml =
      '---\ntitle: "1.10" # draft\ndescription: >\n  Two\n  lines\nauthor: [A, B]\ndate: 2024-12-20 23:30 -0800\nlang: no\n---\n';
    const fields = {
      title: '1.10',
      description: 'Two lines',
      author: 'A, B',
      date: '2024-12-20 23:30 -0800',
      language: 'no',
    };
    const typed = [...['\r\n', '\r', ' \n'].map((end) => yaml.replaceAll('\n', end)), yaml.replace('\n', '\n\n')];
    for (const text of [yaml, ...typed]) assert.deepEqual(render(text).fields, fields);
    const { html } = render('+++\ntitle = "A" # b\ndate = 2024-12-20T23:30:00-08:00\ndraft = true\n+++\nText');
    assert.equal(html, '<h1>A</h1>\n<p class="byline">December 20, 2024</p>\n<p>Text</p>\n');
  });

  it('reads front matter in JSON, in JavaScript, and in a format that is named after the dashes', () => {
    for (const matter of [
      '{\n  "title": "A",\n  "params": { "brace": "}" }\n}',
      '\ufeff{"Title":"A"}',
      '---\n{ "title": "A" }\n---',
      '---json\r\n{ "title": "A" }\r\n---',
      '--- yaml\ntitle: A\n---',
      '---toml\ntitle = "A"\n---',
      '---js\n{ // title: "B"\n  title: "A", note: "title: C", now() { return 1; } }\n---',
      "---js\nconst title = 'A'\nconst author = authorOf(title);\n---",
    ]) {
      const { html, problems } = render(`${matter}\n\nText {1}\n\n---\n`);
      assert.deepEqual([html, problems], ['<h1>A</h1>\n<p>Text {1}</p>\n<hr>\n', []], matter);
    }
  });

  it('reports JSON front matter with a mistake, and front matter in a form that it does not read', () => {
    assert.match(problemsOn('{ "title": "A", }\n\nText').join(), /^1: Front matter: .*commas only between values$/);
    for (const text of ['{ "title": "A"\n\nText', '----\ntitle: A\n----', '#+TITLE: A\n'])
      assert.match(problemsOn(text).join(), /^1: Front matter: its start or end cannot be read/, text);
  });

  it('reads front matter that is empty, ends with dots or follows a blank line', () => {
    for (const matter of ['---\n---', '+++\n+++', '---\na: b\n...', '\n---\na: b\n---', '\r\n+++\r\na = 1\r\n+++']) {
      const { html, problems } = render(`${matter}\n\nText\n\n---\n`);
      assert.deepEqual([html, problems], ['<p>Text</p>\n<hr>\n', []], matter);
    }
    assert.equal(render('---\n\nText\n\n---\n').html, '<hr>\n<p>Text</p>\n<hr>\n');
  });

  it('reports front matter that is not closed, but not a rule above a paragraph', () => {
    for (const text of [
      '---\nlayout: post\ndraft: true\n\nText',
      '---\r\ndraft: true\r\n--\r\n',
      '+++\ndraft = true\n---\n',
    ])
      assert.match(problemsOn(text).join(), /^1: Front matter: it is not closed\. Add a line with only/, text);
    assert.deepEqual(problemsOn('---\nNote: text\n\nDate: today\n'), []);
  });

  it('takes a YAML null for no value, and accepts a 64-bit integer in TOML', () => {
    const { title, author, description } = render('---\ntitle: "null"\nauthor: null\ndescription: ~\n---\n').fields;
    assert.deepEqual([title, author, description], ['null', '', '']);
    const { fields, problems } = render('+++\ntitle = "A"\nstatus = 1234567890123456789\n+++\n');
    assert.deepEqual([fields.title, problems], ['A', []]);
  });

  it('runs right to left if the script of its language does', () => {
    const languages = ['ar', 'fa-IR', 'he', 'ur', 'ckb', 'ps', 'yi', 'dv', 'ku-Arab', 'ku', 'ar-Latn', 'en', ''];
    const found = languages.filter((tag) => directionOf(render(`---\nlang: ${tag}\n---\n`).fields) === 'rtl');
    assert.deepEqual(found, languages.slice(0, 9));
  });

  it("keeps combining marks in a heading's id, and yields that id only to an element", () => {
    const idsIn = (source: string) => render(source).html.match(/(?<=<h2 id=")[^"]*/g);
    assert.deepEqual(idsIn('## नमस्ते\n\n## ฐานข้อมูล'), ['नमस्ते', 'ฐานข้อมูล']);
    for (const text of ['```sh\ncurl "/status?id=leader"\n```', '`<p id="leader">`', '<a href="/?id=leader">A</a>'])
      assert.deepEqual(idsIn(`## Leader\n\n${text}`), ['leader'], text);
    for (const text of ['A <b id=leader>B</b>', '```ds\n%% ds id="leader"\na > b\n```'])
      assert.equal(idsIn(`## Leader\n\n${text}`), null, text);
  });

  it('shows the title once, also above first-level sections', () => {
    const titles = (body: string) => render(`---\ntitle: T\n---\n${body}`).html.match(/\w+(?=<\/h1>)/g);
    assert.deepEqual(['# Long', '# T\n# B', '# A\n# B'].map(titles), [['Long'], ['T', 'B'], ['T', 'A', 'B']]);
  });

  it('reports mistakes in front matter with their lines', () => {
    assert.match(problemsOn('---\nlang: en\ntitle: Raft: a story\n---\n')[0]!, /^3: Front matter: .*Put quotes/);
    assert.match(problemsOn('+++\na = 1\ntitle = Raft\n+++\n')[0]!, /^3: Front matter: [^\n]*$/);
    assert.match(problemsOn('---\ntitle: a\nlang: English\n---\n')[0]!, /^3: .*"English" is not a language tag/);
  });

  it('notes a table row that loses cells', () => {
    assert.match(
      problemsOn('| A | B |\n| - | - |\n| a \\| b | c |\n| `a | b` | c |\n').join(),
      /^4: [^,]*left out[^:]*$/,
    );
  });

  it("leaves other Mermaid diagrams to Mermaid's script, if the post has it", () => {
    const { html, problems } = render('```mermaid\nerDiagram\n```\n\n<script src="js/mermaid.min.js"></script>\n');
    assert.match(html, /^<pre class="mermaid language-mermaid">erDiagram\n<\/pre>/);
    assert.deepEqual(problems, []);
  });

  it("keeps a Mermaid fence as code, if the post's script looks for that", () => {
    const script = `<script type="module">import m from './mermaid.js'; m.run({ querySelector: 'code.language-mermaid' })</script>`;
    const { html, problems } = render(`\`\`\`mermaid\npie\n\`\`\`\n\n${script}\n`);
    assert.match(html, /^<pre><code class="language-mermaid">pie\n<\/code><\/pre>/);
    assert.deepEqual(problems, []);
  });

  it('notes what it leaves out or shows as code', () => {
    const notes = problemsOn('---\na: b\n---\n{{< figure >}} `{% x %}`\n\n```mermaid\npie\n```\n\n[^lost]: Text\n');
    assert.match(
      notes.join('\n'),
      /^4: \{\{< figure >\}\} is shown as typed.*\n6: this mermaid fence.*\n10: the footnote \[\^lost\].*$/,
    );
  });
});
