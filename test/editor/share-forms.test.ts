/** Each form of the Share menu, read back by the command line, has no problem and plays the same run. */
import fc from 'fast-check';
import { checkPage } from '../../src/document/check/page.ts';
import { builtInFigures, fullName } from '../../src/document/source/figure-source.ts';
import { parseTree } from '../../src/document/source/elements.ts';
import { readPage } from '../../src/document/source/page.ts';
import type { Page } from '../../src/document/source/page.ts';
import { styleTag } from '../../src/document/space/style-tag.ts';
import { stylesFor } from '../../src/document/space/styles.ts';
import { choices } from '../../src/editor/share/choices.ts';
import { piecesOf } from '../../src/wordpress/pieces.ts';
import { FakeMachine } from '../../src/cli/testing.ts';
import { pageOf } from '../../src/editor/check/read.ts';
import { starters } from '../../src/editor/drafts/starters.ts';
import { textOfExample } from '../../src/editor/examples/example.ts';
import { decodeLink } from '../../src/editor/links/link.ts';
import { applyEdits, setAttribute } from '../../src/editor/post/edits.ts';
import { asFile } from '../../src/editor/post/file.ts';
import { readPost } from '../../src/editor/post/post.ts';
import type { Form } from '../../src/editor/share/form.ts';
import { asHtml } from '../../src/editor/share/html.ts';
import { asEditLink, asFrame, asViewLink } from '../../src/editor/share/links.ts';
import { asMarkdownPost } from '../../src/editor/share/markdown.ts';
import { asStandIns } from '../../src/editor/share/stand-ins.ts';
import { contentWarnings } from '../../src/editor/share/warnings.ts';
import { asWordPress } from '../../src/editor/share/wordpress.ts';
import { escapeText, quoted } from '../../src/scene/escape.ts';
import { sourceOf } from '../acceptance/guide/page.ts';
import { assert } from '../assert.ts';
import { isDeep } from '../options.ts';
import { sample } from '../sample.ts';

const site = 'https://example.org/ds/demo/editor.html#x';
const script = '<script defer src="https://example.org/ds/cdn/ds-elements.classic.js"></script>';
const ring = '<ds-hash-ring id="ring">A ring.</ds-hash-ring>';
const ringSpace = styleTag(stylesFor(parseTree(ring, [])));
const guide = parseTree(await sourceOf('index.html'), []);

const shared = (form: Form, text: string, page = site) => form(readPost(text), page);
const notesOf = (form: Form, text: string, page = site): string => shared(form, text, page).notes.join('\n');

/** Finds the problems of a page. `checkMarkup` plays no story, except in a deep run. */
type Check = (page: Page) => Promise<readonly unknown[]>;

const readOnly: Check = async (page) => page.problems;
const checkAll: Check = async (page) => (await checkPage(page)).problems;
const checkMarkup: Check = (page) => checkAll(isDeep ? page : { ...page, diagrams: new Map() });

/** A run depends only on its recipe. */
async function read({ path, source }: { path: string; source: string }, check: Check) {
  const machine = new FakeMachine({ [path]: source });
  const page = await readPage(path, machine);
  assert.deepEqual(await check(page), [], source);
  assert.ok(page.diagrams.size > 0, source);
  return {
    diagrams: [...page.diagrams.values()].map(({ story, children, plan, endMs, problems }) => [
      story.recipe,
      children,
      plan,
      endMs,
      problems,
    ]),
    controls: page.root
      .querySelectorAll('ds-slider,ds-value,ds-chart,ds-challenge,button,[data-ds-answer]')
      .map(({ textContent, attributes }) => ({
        text: textContent.replace(/\s+/g, ' '),
        attributes: Object.fromEntries(attributes.map(({ name, value }) => [name, value])),
      })),
  };
}

async function assertTravels(text: string, check = checkAll): Promise<void> {
  const post = readPost(text);
  const original = await read(asFile(post), readOnly);
  for (const form of [asHtml, asMarkdownPost, asStandIns]) {
    const path = form === asMarkdownPost ? 'post.md' : 'post.html';
    const source = form(post, site).text;
    // The stories and their controls are equal, so it is enough to play them in the form that rewrites the most.
    const isRepeated = check === checkAll && form !== asStandIns;
    assert.deepEqual(await read({ path, source }, isRepeated ? checkMarkup : check), original, source);
  }
  assert.ok(asHtml(post, site).text.endsWith(asWordPress(post, site).text));
  assert.ok(!/<\/?ds-/.test(asStandIns(post, site).text));
  for (const form of [asEditLink, asViewLink, asFrame])
    assert.equal(decodeLink(form(post, site).text.split('.html#')[1]!), text);
}

describe('a post’s language', () => {
  const markdown = `---\ntitle: Ring\nlang: fa\n---\n\n${ring}`;
  const page = `<!doctype html><html lang="en" dir="rtl"><title>Ring</title><body lang="de">${ring}</body></html>`;

  it('is named by the forms that lose it', () => {
    for (const form of [asHtml, asWordPress, asStandIns]) {
      assert.match(notesOf(form, markdown), /it needs lang="fa" dir="rtl"\./);
      assert.equal(notesOf(form, page).includes('it needs lang="de" dir="rtl".'), form !== asHtml);
      assert.ok(!notesOf(form, ring).includes('language'));
    }
    assert.match(shared(asMarkdownPost, markdown).text, /^lang: fa$/m);
  });

  it('comes with its title, which names the frame', () => {
    for (const text of [markdown, page]) assert.match(shared(asFrame, text).text, /^<iframe title="Ring" /);
  });
});

describe('every form keeps', () => {
  const steps = guide.querySelectorAll('li[data-ds-for]').map(({ id }) => `guide/${id}`);
  for (const name of [builtInFigures.map(fullName), steps].flatMap((names) => sample(names, 8, 'shared figures')))
    it(name, async () => {
      const text = await textOfExample(name, () => Promise.resolve(guide));
      // The built-in systems have thousands of requests. Smaller ones are played below.
      await assertTravels(text, text.includes('<ds-system') ? checkMarkup : checkAll);
    });

  for (const [name, text] of Object.entries({
    'a flow with an action': 'users > api > db\n<ds-at time="1s" do="crash db"></ds-at>',
    'a flowchart': 'flowchart LR\n  users --> api["Café<br>API"]\n\n  api --> db[(Orders)]',
    'a sequence diagram': 'sequenceDiagram\n  A->>B: Hello',
    'a script with state': starters[0].text,
    'state from an attribute':
      '<ds-script state><pre>sequenceDiagram\nNote over A: x = [1]<br/>y = 2 (!)</pre></ds-script>',
    'a Markdown post': '---\ntitle: Shop\n---\n# Shop\n\n```mermaid\nflowchart LR\n  users --> api\n  %% ds\n```\n',
    'blank lines and indentation':
      '<h2>Shop</h2>\n\n    <ds-system><pre>flowchart LR\n\n\n  users --> api</pre></ds-system>',
    'values in a sentence': `${ring}<p>It has <ds-slider for="ring" name="servers">servers</ds-slider>.</p>`,
    'an empty value': `${ring}<p><ds-value for="ring" name="lastMove.share"></ds-value> moved.</p>`,
    'the data-ds form': '<div data-ds="hash-ring" data-ds-servers="3">A ring.</div>',
    'a copy that was pasted back': `<meta charset="utf-8">\n${script}\n\n${ring}`,
  }))
    it(name, () => assertTravels(text));

  it('any caption and label', async () => {
    const words = fc.string({
      unit: fc.constantFrom(...'a <>&"\'€*$\\'.split(''), '```', '&amp;', '&#62;', '{', '$&', '-->'),
    });
    await fc.assert(
      fc.asyncProperty(words, fc.constantFrom('', '<h2>Ring</h2>\n\n'), async (each, before) => {
        const tag = `<ds-hash-ring label=${quoted(each)}>\n\n<ds-note time="1s">A${escapeText(each)}</ds-note></ds-hash-ring>`;
        await assertTravels(before + tag, readOnly);
        await assertTravels(`${before}~~~ds\n${tag}\n~~~`, readOnly);
      }),
      { seed: 1, numRuns: 40 },
    );
  });
});

describe('a flowchart’s fault', () => {
  const chart = 'flowchart LR\n  users --> api';
  function chosen(text: string, fault: string | null): string {
    const post = readPost(text);
    return applyEdits(text, setAttribute(post, post.figures[0]!, 'fault', fault));
  }

  async function crashedIn(text: string) {
    const [diagram] = (await pageOf(text)).page.diagrams.values();
    return diagram!.story.recipe.actions.flatMap(({ action, target }) => (action === 'crash' ? target : []));
  }

  for (const [form, text] of Object.entries({
    'bare Mermaid': chart,
    'a mermaid fence': `\`\`\`mermaid\n${chart}\n  %% ds\n\`\`\``,
    'a ds fence': `\`\`\`ds\n${chart}\n\`\`\``,
    'a tag': `<ds-system><pre>${chart}</pre></ds-system>`,
    'a stand-in': `<div data-ds="system"><pre>${chart}</pre></div>`,
  }))
    it(`is written into ${form}, travels, and can be taken back`, async () => {
      const broken = chosen(text, 'crash api');
      assert.equal(chosen(broken, null), text);
      assert.deepEqual([await crashedIn(text), await crashedIn(broken)], [[], ['api']]);
      await assertTravels(broken, readOnly);
    });

  it('is a comment for Mermaid', () => assert.equal(chosen(chart, 'crash api'), `${chart}\n  %% ds fault="crash api"`));

  it('is absent from a stored text that chose traffic only', async () => {
    assert.deepEqual(await crashedIn(`${chart}\n  %% ds scenario="none"`), []);
  });
});

describe('a copy', () => {
  it('passes HTML on byte for byte, and names its encoding', () => {
    const text = "<!-- € -->\n<DS-Hash-Ring  servers=3 label='&eacute;'>\t\n\n</DS-Hash-Ring >  ";
    assert.deepEqual(shared(asHtml, text), {
      text: `<meta charset="utf-8">\n${script}\n\n${text}`,
      notes: [],
    });
  });

  it('writes a fence as an author would, and leaves the HTML around it alone', () => {
    const chart = 'flowchart LR\n  users --> api{"API"}';
    const typed = '<p v-pre>&#62;</p>';
    for (const form of [asHtml, asStandIns]) {
      assert.ok(shared(form, chart).text.includes(`<pre>${chart}</pre>`));
      const { text } = shared(form, `${typed}\n\n~~~ds\n${chart}\n~~~`);
      assert.ok(text.includes(`${typed}\n<div class="ds-fence"><`) && text.includes(`<pre>${chart}</pre>`), text);
      assert.match(shared(form, 'users > api').text, /flow="users &gt; api">users > api</);
      assert.match(shared(form, 'flowchart LR\n  a --> b{{B}}').text, /b&#123;\{B\}\}/);
    }
  });

  it('keeps a doctype or front matter first', () => {
    assert.equal(
      shared(asHtml, `<!doctype html><head></head>${ring}`).text,
      `<!doctype html><head>\n${script}</head>${ring}`,
    );
    assert.match(shared(asMarkdownPost, `---\na: b\n---\n${ring}`).text, /^---\na: b\n---\n<ds-/);
  });

  it('marks a Mermaid fence, so that the page runs it', () => {
    assert.match(shared(asMarkdownPost, '```mermaid\nflowchart LR\n  a --> b\n```').text, /%% ds/);
  });

  it('has no empty span for a rich-text editor to delete', () => {
    assert.match(
      shared(asStandIns, `${ring}<ds-slider for="ring" name="servers"></ds-slider>`).text,
      /<!-- --><\/span>$/,
    );
  });

  it('keeps colours', () => {
    const style = '<style>#ring { --ds-text: red }</style>';
    for (const form of [asHtml, asMarkdownPost, asStandIns])
      for (const text of [
        ring.replace('>', ' style="--ds-text: red">'),
        ring + style,
        `~~~ds\n${ring}\n~~~\n\n${style}`,
      ])
        assert.match(shared(form, text).text, /--ds-text: red/);
  });

  it('has each script once', () => {
    for (const form of [asHtml, asMarkdownPost, asStandIns]) {
      const whole = (source: string): string => `${shared(form, source).script ?? ''}\n\n${shared(form, source).text}`;
      const text = whole('<single-paxos>€</single-paxos>');
      assert.deepEqual(text.match(/cdn\/[^"]+/g), ['cdn/ds-elements.classic.js', 'cdn/protocols/single-paxos.js']);
      assert.equal(whole(text).match(/<script/g)?.length, 2);
    }
    assert.match(shared(asMarkdownPost, `${script}\n${ring}`).script!, /^<script data-ds-fences [^\n]+$/);
    assert.ok(shared(asHtml, `<!-- ${script} -->${ring}`).text.startsWith(script));
  });

  it('keeps the script out of a post that cannot hold it, even if it was typed', () => {
    for (const text of [ring, `${script}\n<meta charset="utf-8">\n\n${ring}`]) {
      assert.equal(shared(asWordPress, text).text, ring);
      assert.equal(shared(asMarkdownPost, text).text, `\`\`\`ds\n${ring}\n\`\`\`\n`);
      assert.equal(shared(asStandIns, text).text, '<div data-ds="hash-ring" id="ring">A ring.</div>');
      assert.ok(shared(asStandIns, text).script!.endsWith(script));
    }
    assert.match(notesOf(asWordPress, script + ring), /left out/);
  });

  it('says that readers cannot reach a local site', () => {
    for (const form of [asHtml, asMarkdownPost, asStandIns, asEditLink, asViewLink, asFrame]) {
      assert.match(notesOf(form, ring, 'http://192.168.1.7:8000/demo/'), /points to 192\.168\.1\.7/);
      assert.equal(notesOf(form, ring), '');
    }
    for (const form of [asEditLink, asViewLink, asFrame])
      assert.match(notesOf(form, ring, 'http://localhost:8000/demo/'), /points to localhost/);
  });

  it('drops only the host from a script’s address on the author’s own computer', () => {
    const page = 'http://localhost:8000/lib/demo/';
    for (const form of [asHtml, asMarkdownPost, asStandIns]) {
      const { text, script = '', notes } = form(readPost(`${ring}<single-paxos></single-paxos>`), page);
      assert.deepEqual(`${script}${text}`.match(/(?<=src=")[^"]+/g), [
        '/lib/cdn/ds-elements.classic.js',
        '/lib/cdn/protocols/single-paxos.js',
      ]);
      assert.ok(notes.includes('Your site must have the built cdn/ folder at /lib/cdn/.'), notes.join());
      assert.ok(!notes.join().includes('localhost'), notes.join());
    }
    assert.deepEqual(contentWarnings(readPost(asHtml(readPost(ring), page).text), page, [], 'markup'), []);
  });

  it('warns of an address on localhost that the author typed', () => {
    const typed = `<script src="http://localhost:8000/cdn/ds-elements.classic.js"></script>${ring}`;
    assert.match(notesOf(asHtml, typed, 'http://localhost:8000/demo/'), /points to localhost/);
  });

  it('says what it cannot carry', () => {
    assert.match(notesOf(asStandIns, `${ring}<button commandfor="ring" command="--add">Add</button>`), /buttons/);
    assert.match(notesOf(asStandIns, '<single-paxos></single-paxos>'), /<single-paxos>/);
    assert.match(
      notesOf(asWordPress, '<single-paxos></single-paxos><mug-race></mug-race><my-ping><ds-at></ds-at></my-ping>'),
      /include <my-ping>\./,
    );
    assert.match(notesOf(asWordPress, `<style>p { margin: 0 }</style>${ring}`), /removes <style>/);
    assert.match(notesOf(asStandIns, '<ds-system><div class="mermaid">graph LR\na --> b</div></ds-system>'), /<pre>/);
    assert.match(notesOf(asMarkdownPost, `<h2>Ring</h2>${ring}`), /raw HTML/);
    assert.match(notesOf(asHtml, '<ds-hash-ring src="run.json"></ds-hash-ring>'), /run\.json/);
    assert.throws(() => shared(asStandIns, '<ds-system><ds-node name="a" /></ds-system>'), /Add <\/ds-node>/);
    assert.throws(() => shared(asViewLink, '<ds-system flow="'), /edit link/);
  });

  it('names a script from another site, even if it is called like ours', () => {
    const warnings = (text: string) => contentWarnings(readPost(text + ring), site, [], 'markup').join();
    assert.equal(warnings(script), '');
    assert.match(warnings(script.replace('>', ' data-ds-files="//other.test/">')), /data-ds-files/);
    assert.match(warnings(`<svg>${script.replace('>', '>go()')}</svg>`), /inline code/);
    assert.match(warnings(script.replace('example.org', 'other.test')), /other\.test/);
  });
});

describe('the space that a copy reserves', () => {
  async function copy(place: string, text: string): Promise<string> {
    const choice = choices.find(({ destination }) => destination === place)!;
    assert.ok(choice.kind === 'markup');
    return (await choice.form(readPost(text), site)).text;
  }
  const sequence = 'sequenceDiagram\nA->>B: One';
  const heightIn = (text: string) => Number(/--ds-narrow-height: (\d+)px/.exec(text)![1]);

  it('follows the script tag and the figure, however often the copy is shared', async () => {
    const first = await copy('Web page', ring);
    assert.equal(first, `${script}\n\n${ring}\n\n${ringSpace}`);
    assert.equal(await copy('Web page', first), first);
    assert.equal(await copy('Web page', `${script}\n${ringSpace}\n\n${ring}`), first);
  });

  it('comes before a long post or an unclosed tag, and after the encoding of a whole page', async () => {
    for (const text of [ring + '<p>More text.</p>'.repeat(100), '<ds-hash-ring>A ring.'])
      assert.equal(await copy('Web page', text), `${script}\n${ringSpace}\n\n${text}`);
    assert.equal(
      await copy('Web page', `<!doctype html><head>\n</head>€${ring}`),
      `<!doctype html><head>\n<meta charset="utf-8">\n${script}\n${ringSpace}\n</head>€${ring}`,
    );
  });

  it('has only the rules that the figure needs', async () => {
    const styleOf = async (text: string) => (await copy('Web page', text)).split('<style')[1]!;
    for (const text of [ring, sequence]) assert.ok((await styleOf(text)).length < 750, text);
    const style = await styleOf('<ds-message-queue scenario="backlog"></ds-message-queue>');
    assert.deepEqual(style.match(/scenario=[\w-]+/g), ['scenario=backlog']);
  });

  it('is measured again, and not repeated, when a copy is edited and shared', async () => {
    const first = await copy('Web page', sequence);
    const edited = await copy('Web page', first.replace('One', 'One\nB->>C: Two\nC->>D: Three'));
    assert.ok(heightIn(edited) > heightIn(first));
    assert.deepEqual(edited.match(/<style|<script| style=/g)!.sort(), [' style=', '<script', '<style']);
  });

  it('is left out when the copy becomes a fence or a WordPress block', async () => {
    const first = await copy('Web page', sequence);
    assert.match(await copy('Markdown site', first), /^```ds\n<ds-script><pre>/);
    assert.deepEqual(piecesOf(first), piecesOf(sequence));
  });

  const fence = `~~~mermaid\n${sequence}\n~~~`;
  for (const [name, text] of Object.entries({
    'a script': sequence,
    'a small flowchart': 'flowchart LR\n  a --> b',
    'a flow': 'users > api > db',
    'a flow with a caption': 'users > api > db\n<ds-note time="1s">Calm</ds-note>',
    'a tag': `<ds-script><pre>${sequence}</pre></ds-script>`,
    'a mermaid fence': `# Title\n\n${fence}\n`,
    'a fence in a block quote': `# Title\n\n${fence.replace(/^/gm, '> ')}\n`,
    'a post with Windows line endings': `# Title\n\n${fence}\n`.replaceAll('\n', '\r\n'),
  }))
    it(`is one comment in the Markdown of ${name}, however often it is shared`, async () => {
      const first = await copy('Markdown site', text);
      assert.equal(first.match(/%% Reserved height: \d{3}px narrow, \d{3}px wide/g)?.length, 1, first);
      for (const pasted of [first, first.replace('px wide', 'px wide  ')])
        assert.equal(await copy('Markdown site', pasted), first);
      assert.ok(!(await copy('Web page', first)).includes('Reserved'));
      // The recipe comes first, and has the text with its comments.
      const storyOf = async (source: string) =>
        (await read(asFile(readPost(source)), checkMarkup)).diagrams[0]!.slice(1);
      assert.deepEqual(await storyOf(first), await storyOf(text));
    });

  it('comes before the style that the author wrote, on a tag and on a stand-in', async () => {
    for (const place of ['Web page', 'Rich-text editor'])
      assert.match(
        await copy(place, `<ds-script style='margin: 0'><pre>${sequence}</pre></ds-script>`),
        / style="--ds-narrow-height: \d+px; --ds-wide-height: \d+px; margin: 0">/,
      );
  });
});
