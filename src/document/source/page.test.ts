import { assert } from '../../../test/assert.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { momentOf } from '../../story/moment.ts';
import { startRun } from '../../story/story.ts';
import { assertReachable } from './advance.ts';
import { customDiagrams, noDiagrams } from './custom-diagrams.ts';
import type { SourceProblem } from './diagnostics.ts';
import { withWaits } from './diagram.ts';
import { isPageFile, oneLine, readPage } from './page.ts';
import { readValue } from './values.ts';

const read = (path: string, ...lines: string[]) => readPage(path, new FakeMachine({ [path]: lines.join('\n') }));
const linesOf = (problems: readonly SourceProblem[]): string[] => problems.map(({ line, text }) => `${line}: ${text}`);
const ring = (attributes: string, content = ''): string =>
  `<ds-hash-ring scenario="none" ${attributes}>${content}</ds-hash-ring>`;

describe('reading a page', () => {
  it('accepts HTML, Markdown and Mermaid files', () => {
    const pages = ['a.htm', 'a.HTML', 'a.md', 'a.qmd', 'a.mmd'];
    assert.deepEqual([...pages, 'a.txt', 'a.md.bak'].filter(isPageFile), pages);
  });

  it('wraps a Mermaid file in the element for its kind, with the attributes of its %% ds line', async () => {
    const script = await read('a.mmd', 'sequenceDiagram', '%% ds id="pay"', 'A->>B: <title>');
    const chart = await read('a.mmd', 'flowchart LR', 'a --> b');
    assert.deepEqual(
      [script, chart, await read('a.mmd', ' ')].map(({ figures, views }) =>
        [...figures, ...views].map(({ slug, id }) => `${slug}#${id}`),
      ),
      [['script#pay', 'sequence#'], ['system#'], []],
    );
    assert.deepEqual([script.problems, script.warnings], [[], []]);
  });

  it('reports a problem in the %% ds line of a Mermaid file at that line', async () => {
    const { problems } = await read('a.mmd', 'flowchart LR', '%% ds onclick="go()"', 'a --> b');
    assert.match(linesOf(problems).join('\n'), /^2: .*onclick.*$/);
  });

  it('takes the language from front matter only in Markdown', async () => {
    const languageIn = async (path: string) =>
      (await read(path, '---', 'lang: de', '---', '', ring(''))).figures[0]!.language;
    assert.deepEqual([await languageIn('a.md'), await languageIn('a.html')], ['de', 'en']);
  });

  it('looks for a recording beside the page, and leaves one on a server to the browser', async () => {
    const paths: string[] = [];
    const machine = new FakeMachine({
      'posts/a.html': [ring('src="caf%C3%A9 100%.json?v=2"'), ring('src="//cdn/run.json"')].join('\n'),
    });
    const files = { beside: machine.beside, read: (path: string) => (paths.push(path), machine.read(path)) };
    const { diagrams, problems, remote } = await readPage('posts/a.html', files);
    assert.deepEqual([paths, diagrams.size], [['posts/a.html', 'posts/café 100%.json'], 0]);
    assert.match(linesOf(problems).join('\n'), /^1: <ds-hash-ring> src="caf.*no such file or directory$/);
    assert.deepEqual(linesOf(remote), ['2: <ds-hash-ring> src="//cdn/run.json": only files of this site can be read']);
  });

  it('plays a recording in place of the markup’s story, and opens it at its time', async () => {
    const actions = [{ time: 100, action: 'add', by: 'reader' }];
    const saved = {
      format: 'ds-snapshot',
      tag: 'ds-hash-ring',
      seed: '7',
      scenario: 'none',
      config: {},
      actions,
      time: 500,
      hash: '',
    };
    const files = new FakeMachine({ 'a.html': ring('src="run.json"') + ring(''), 'run.json': JSON.stringify(saved) });
    const [recorded, written] = (await readPage('a.html', files)).diagrams.values();
    assert.deepEqual([recorded!.recipe.seed, recorded!.recipe.actions.length, recorded!.stillMs], ['7', 1, 500]);
    assert.deepEqual([recorded!.isRecorded, written!.isRecorded], [true, false]);
  });

  it('reports a problem of a child once, at the line of that child', async () => {
    const page = await read(
      'a.html',
      ring('', '\n<ds-at time="soon" do="add"></ds-at>\n<ds-note time="1s" for="1s">Hi.</ds-note>'),
    );
    assert.deepEqual(
      page.prepared[0]!.problems.map(({ line, ids }) => `${line} ${ids}`),
      ['2 child.invalid-time', '3 child.unknown-argument'],
    );
  });

  it('reports a problem of all children together at the line of their diagram', async () => {
    const page = await read(
      'a.html',
      '',
      ring('', `\n<ds-at></ds-at>${'<ds-at time="9s" do="pause"></ds-at>'.repeat(256)}`),
    );
    assert.deepEqual(
      page.prepared[0]!.problems.map(({ line, ids }) => `${line} ${ids}`),
      ['3 child.invalid-time', '2 child.too-many'],
    );
  });

  it('reports an invalid setting at the line of its attribute', async () => {
    const { prepared } = await read('a.html', ring('\nservers="many"'));
    assert.match(linesOf(prepared[0]!.problems).join('\n'), /^2: <ds-hash-ring> servers="many" is not [^\n]*$/);
  });

  it('prints no control character of a page', () => {
    assert.equal(oneLine('a\r\n\u001bb'), 'a b');
  });
});

describe('a diagram that follows another', () => {
  it('has the seed, the still and the steps’ actions of the last one in its chain', async () => {
    const leader = ring('id="a" seed="7" time="2s"');
    const step = '<p data-ds-for="a" data-ds-time="3s" data-ds-do="add">Add one.</p>';
    const { diagrams } = await read('a.html', ring('sync="#b"'), ring('id="b" sync="a" seed="8"'), leader, step);
    assert.deepEqual(
      [...diagrams.values()].map(
        ({ recipe, stillMs }) => `${recipe.seed} ${stillMs} ${recipe.actions.map(({ action }) => action)}`,
      ),
      ['7 2000 add', '7 2000 add', '7 2000 add'],
    );
  });

  it('cannot run if its leader is unknown or follows it, and says so at the attribute', async () => {
    const { diagrams, problems } = await read('a.html', ring('\nsync="c"'), ring('id="a" sync="a"'));
    assert.deepEqual(
      [diagrams.size, problems.map(({ line, ids }) => `${line} ${ids!.at(-1)}`)],
      [0, ['2 sync.unknown-diagram', '3 sync.cycle']],
    );
  });
});

describe('a story that waits', () => {
  const add = '<ds-at time="0" do="add"></ds-at>';
  const notes = '<ds-note time="0">Three</ds-note><ds-note time="+0" when="servers=4">Four</ds-note>';

  it('has its captions and its still where the wait ends in a variant of its run', async () => {
    const { diagrams } = await read('a.html', ring('servers="3" auto-pace', add + notes));
    const diagram = [...diagrams.values()][0]!;
    const { story } = diagram;
    const actions = [{ timeMs: 300, action: 'add', by: 'script' as const }];
    const varied = await withWaits(diagram, { ...story, recipe: { ...diagram.recipe, actions } });
    assert.ok(diagram.children.notes[1]!.fromMs < 300);
    assert.ok(varied.children.notes[1]!.fromMs >= 300 && varied.stillMs >= 300);
  });
});

describe('a value in a caption', () => {
  it('shows a readout of its own diagram or another, at the caption’s moment or its own time, or else its text', async () => {
    const values = {
      'name=" servers "': '3',
      'name="servers" time="2s"': '4',
      'name="servers" for="#b"': '6',
      'name="servers" for="b" time="0"': '5',
      'name="servers" for="c"': 'some',
      'name="unknown"': 'some',
      '': 'some',
    };
    const add = '<ds-at time="1s" do="add"></ds-at>';
    const elements = Object.keys(values).map((attributes) => `<ds-value ${attributes}>some</ds-value>`);
    const page = await read('a.html', ring('servers="3"', add), ring('id="b" servers="5" time="2s"', add), ...elements);
    const [parent] = page.diagrams.values();
    const opening = momentOf(parent!.story, startRun(parent!.story));
    const shown = await Promise.all(
      page.root.querySelectorAll('ds-value').map((each) => readValue(each, parent!, page)),
    );
    assert.deepEqual(
      shown.map((textAt) => textAt(opening)),
      Object.values(values),
    );
  });
});

describe('an element that a script defines', () => {
  const script = (tag: string): string => `<script type="module">defineProtocol('${tag}', {});</script>`;

  it('is one that the page defines or uses as a diagram', async () => {
    const page = await read(
      'a.html',
      `${script('my-own')}<my-own></my-own><pre>defineProtocol('my-quoted')</pre><my-quoted></my-quoted>`,
      '<my-parent><ds-at time="1s" do="heal"></ds-at></my-parent>',
      '<my-told id="a"></my-told><p data-ds-for="a"></p>',
      '<my-charted id="b"></my-charted><h2 id="c"></h2><ds-card id="d"></ds-card><ds-value for="b, c d"></ds-value>',
      '<my-input id="e"></my-input><label for="e"></label>',
    );
    assert.deepEqual(
      customDiagrams(page).map(({ localName }) => localName),
      ['my-own', 'my-parent', 'my-told', 'my-charted'],
    );
  });

  it('takes the place of a built-in one, and needs --import', async () => {
    const own = await read('a.html', script('ds-paxos'), '<ds-paxos></ds-paxos>');
    assert.deepEqual(own.figures, []);
    assert.match(noDiagrams(own), /^a\.html: <ds-paxos> is defined by a script on this page.* --import a\.html$/);
    assert.match(
      noDiagrams(await read('a.html', '<my-paxos><ds-at></ds-at></my-paxos>')),
      /<my-paxos> is not a built-in/,
    );
    assert.equal(noDiagrams(await read('a.html', '<p>')), 'a.html: no diagrams found');
  });
});

describe('a long run', () => {
  const reach = (handled: number, endMs: number) =>
    assertReachable({ timeline: { handled }, nowMs: 1000 } as Parameters<typeof assertReachable>[0], endMs);

  it('is stopped once its first 200,000 events show that it would take more than 50 million', () => {
    assert.deepEqual([reach(199_999, 1e9), reach(200_000, 250_000)], [true, true]);
    assert.throws(() => reach(200_000, 251_000), /running to 251s would exceed the limit of 50 million events/);
  });
});
