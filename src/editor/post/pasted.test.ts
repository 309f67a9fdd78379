import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { findPasted } from '../../document/source/pasted.ts';
import { readLines } from '../../document/source/pasted/lines.ts';
import { rules, rulesFor } from '../../document/source/pasted/rules.ts';
import { draftOf, readDraft } from './pasted.ts';
import { readPost } from './post.ts';

const fenced = (info: string, content: string, mark = '```'): string => `${mark}${info}\n${content}\n${mark}`;
const indented = (text: string, lead = '    '): string => text.replace(/^/gm, lead);
const [before, after] = ['Sure! Here is the diagram:', 'Tell me if you need changes.'];
const answer = (middle: string): string => `${before}\n\n${middle}\n\n${after}\n`;

const chart = 'flowchart LR\n  guests[Guests] --> desk[Front desk]\n\n  desk --> rooms[(Rooms)]';
const sequence = 'sequenceDiagram\n  Guest->>Desk: Is a room free?\n  Note over Desk: It looks.\n  Desk-->>Guest: Yes.';
const tags = '<ds-raft-cluster nodes="3">\n  Three servers elect a leader.\n</ds-raft-cluster>';
const mermaid = [
  chart,
  sequence,
  ...[chart, sequence].map((text) => text.replace(/^ +/gm, '')),
  `---\ntitle: Hotel\n---\n%%{init: {\n"theme": "dark"\n}}%%\n${chart}\n%% ds seed="2"`,
  `${chart}\n<ds-note time="1s">\nThe desk is busy.\n</ds-note>`,
  'graph TD\na["One\nand two more\nand three more\nlines"] --> b',
];

const inFences: Record<string, (diagram: string) => string> = {
  'a plain fence': (text) => fenced('', text),
  'a text fence': (text) => answer(fenced('text', text)),
  tildes: (text) => answer(fenced('', text, '~~~')),
  'four backticks': (text) => answer(fenced('', fenced('ds', text), '````')),
  'a markdown fence': (text) => answer(fenced('markdown', `# Title\n\n${fenced('ds', text)}\n\nMore words here.`)),
  'a list item': (text) => answer(`1. Copy this:\n\n${indented(fenced('', text), '   ')}`),
  'a quote': (text) => answer(indented(fenced('', text), '> ')),
};
const others: typeof inFences = {
  'an html fence': (text) => answer(fenced('html', text)),
  'an xml fence': (text) => answer(fenced('xml', text)),
  'an unclosed fence': (text) => answer(`\`\`\`\n${text}`),
  'an indented block': (text) => answer(indented(text)),
};
const ofMermaid: typeof inFences = {
  'sentences alone': answer,
  'the word mermaid': (text) => `mermaid\n${text}`,
  'Copy code': (text) => `The flow\nmermaid\nCopy code\n${text}\nExplanation\nGuests ask at the desk.`,
  'Chinese sentences': (text) => `图如下：\n${text}\n如需修改，请告诉我。`,
  'only a closing fence': (text) => `${text}\n\`\`\`\n\n${after}`,
  'an unclosed mermaid fence': (text) => answer(`\`\`\`mermaid\n${text}`),
  'one closing word': (text) => `${text}\n\nEnjoy!`,
  'an explanation with arrows': (text) => `${text}\n\nHow it works:\n\nGuests --> desk: they ask\n- a --> b`,
};

describe('the table of rules for a pasted text', () => {
  for (const [index, { kind, example }] of rules.entries())
    it(`gives the kind "${kind}" to the marked line of ${JSON.stringify(example)}`, () => {
      const text = example.replace(/[«»]/g, '');
      const marked = example.split('\n').findIndex((line) => line.startsWith('«'));
      const decisive = rulesFor(readLines(text), draftOf(readPost(text)))[marked]!;
      assert.equal(rules.indexOf(decisive), index, `the rule for ${JSON.stringify(decisive.example)} decides`);
    });
});

describe('a pasted answer', () => {
  for (const [forms, diagrams] of [
    [inFences, [...mermaid, tags, 'guests > desk > rooms']],
    [others, [...mermaid, tags]],
    [ofMermaid, mermaid],
  ] as const)
    for (const [name, form] of Object.entries(forms))
      it(`gives its diagram, with ${name}`, () => {
        for (const diagram of diagrams)
          for (const text of [form(diagram), form(diagram).replaceAll('\n', '\r\n')]) {
            const { pasted, problems } = readDraft(text);
            assert.equal(pasted?.text.replace(/^%% (?:Explanation|Guests -->).*\n/m, ''), `${diagram}\n`, text);
            assert.ok(!pasted!.problem.isNote, text);
            assert.deepEqual(problems, [pasted!.problem]);
          }
      });

  it('leaves a text that is too long alone', () => {
    const { pasted, problems } = readDraft(`Here:\n${chart}\n`.padEnd(200_001));
    assert.deepEqual([pasted, /200,001/.test(problems[0]!.text)], [undefined, true]);
  });

  it('gives a diagram that shares its lines with other text', () => {
    for (const lead of ['mermaid', 'mermaidCopy code', 'Here it is: '])
      assert.equal(readDraft(lead + chart).pasted?.text, `${chart}\n`);
    assert.equal(readDraft(`${chart}\`\`\`\n${after}`).pasted?.text, `${chart}\n`);
    assert.equal(readDraft(`<div class="mermaid">${chart}\n</div>`).pasted?.text, `${chart}\n`);
  });

  it('only offers to remove a flow’s closing sentence, which could name a part', () => {
    const post = readDraft(`a > b\nb > c\n\n${after}`);
    assert.deepEqual(
      [post.pasted?.text, post.pasted?.problem.isNote, post.problems[0]!.isNote],
      ['a > b\nb > c\n', true, true],
    );
  });

  it('only offers to remove the sentences around a mermaid fence, until the fence is marked', () => {
    const { pasted, figures } = readDraft(answer(fenced('mermaid', chart)));
    assert.deepEqual([pasted?.text, pasted?.problem.isNote, figures.length], [`${chart}\n`, true, 1]);
    const posts = [answer(fenced('mermaid', `${chart}\n%% ds`)), `# Hotel\n\n${answer(fenced('mermaid', chart))}`];
    posts.push(answer(`${fenced('mermaid', chart)}\n\n<ds-chart for="a"></ds-chart>`));
    for (const text of [fenced('mermaid', chart), ...posts]) assert.equal(readDraft(text).pasted, undefined, text);
  });

  it('names the lines to remove', () => {
    const { line, text } = readDraft(answer(fenced('', chart))).problems[0]!;
    assert.deepEqual([line, /^Lines (.*) have/.exec(text)?.[1]], [1, '1–3 and 8–10']);
    assert.match(readDraft(`${chart}\nEnjoy!`).problems[0]!.text, /^Line 5 has/);
  });

  it('gives several diagrams, and a fence’s attributes', () => {
    const text = `mermaid\n${chart}\nNext\nmermaid\nCopy\n${sequence}\n${fenced('md', fenced('ds id="a"', tags))}`;
    const { figures, pasted } = readDraft(readDraft(text).pasted!.text);
    assert.deepEqual(
      figures.map(({ tag, id }) => tag + id),
      ['ds-system', 'ds-script', 'ds-raft-clustera'],
    );
    assert.equal(pasted, undefined);
  });

  it('is not seen in a diagram, in a post with code examples, or in a mistake', () => {
    for (const text of [
      ...mermaid,
      tags,
      answer(`${fenced('html', tags)}\n\n${fenced('', chart)}\n\n${tags}`),
      answer(`${fenced('html', tags)}\n\n${fenced('mermaid', chart)}`),
      answer(fenced('html', '<ds-chart for="a"></ds-chart>')),
      answer(fenced('sh', 'cat a > b')),
      'a > b\n<ds-note time="1s">Hi</ds-note>\n<ds-gossip></ds-gossip>',
      'flowchart LR\na --> b\nthis is a mistake\nb --> c\nlonely',
      `${chart}\n<ds-at time="`,
    ])
      assert.equal(readDraft(text).pasted, undefined, text);
  });

  it('keeps every statement that the parser reads, and every mistake among them', () => {
    for (const text of [
      'sequenceDiagram\nA->>B: hi\nNOTE over A: x = 1\nNOTE over B: y = 2\nB->>A: ok\nA->>B: bye',
      'sequenceDiagram\nA->>B: hi\nThe Order Service Worker->>B: go now please',
      'sequenceDiagram\nA->>B: hi\n\nPhase two:\nB->>A: ok\nA->>B: bye',
      'sequenceDiagram\nA -> B: hi\n\nPhase two:\nB -> A: ok',
      'sequenceDiagram\nA->>B: hi\nB->>A hello there',
      'sequenceDiagram\naccTitle: flowchart\nNote over A: alone',
      'flowchart LR\n  a --> b\n  %% was: graph TD\n  b --> c',
      'flowchart LR\na --> b\n"Web app" --> c\n"Mobile app" --> c\nc --> d',
      'flowchart LR\n  a --> b\n  <ds-node name="b" replicas="2"></ds-node>\n  b --> c\n  c --> d',
      'a > b\nb > c\nc: 3 replicas.\nc > d',
    ]) {
      assert.equal(readDraft(text).pasted, undefined, text);
      assert.equal(readDraft(`${text}\n\n${after}`).pasted?.text, `${text}\n`);
    }
  });

  it('keeps as comments the lines of an explanation that the parser would read', () => {
    assert.equal(readDraft(`${chart}\nExplanation\n${after}`).pasted?.text, `${chart}\n%% Explanation\n`);
    const item = '1. Guest -> Desk: asks';
    assert.equal(readDraft(`${sequence}\n\nHow it works:\n${item}`).pasted?.text, `${sequence}\n%% ${item}\n`);
  });

  it('takes no part from an explanation, whatever the parser makes of its lines', () => {
    const statements = (text: string) => readDraft(text).pasted?.text.replace(/^%% .*\n/gm, '');
    for (const rest of [
      'How it works:\n\nAPI\nHandles the calls.\n\nDB\nStores the things.',
      'API\nHandles the calls.',
      'How it works\nGuests ask at the desk.',
      ...['FAQ', 'Key', 'Trade-offs', 'User → API → DB', '---'].map((line) => `It is simple.\n\n${line}\n\n${after}`),
      'It is simple.\n\nGraph\nAsk me anything.',
    ])
      assert.equal(statements(`${chart}\n\n${rest}`), `${chart}\n`, rest);
    for (const line of ['### Notes', 'Participant A is the client.', 'Title it as you like.'])
      for (const rest of [`It is simple.\n\n${line}`, `${line}\n${after}`])
        assert.equal(statements(`${sequence}\n\n${rest}`), `${sequence}\n`, rest);
  });

  it('keeps a mistyped last statement', () => {
    for (const text of [
      ...['B>>A: all done', 'Note A: all done', 'B to A: All done.'].map((line) => `${sequence}\n${line}`),
      `${sequence}\n\nB>>A: all done`,
      `${chart}\nWeb app (EU)`,
    ]) {
      assert.equal(readDraft(text).pasted, undefined, text);
      for (const form of [answer(text), answer(fenced('', text))])
        assert.equal(readDraft(form).pasted?.text, `${text}\n`, form);
    }
    const late = 'B->>A all done.';
    assert.equal(readDraft(answer(`${sequence}\n\nPhase two:\n${late}`)).pasted?.text, `${sequence}\n%% ${late}\n`);
    for (const line of ['Web app', 'B to A: All done.'])
      assert.equal(readDraft(answer(`${sequence}\n\n${line}`)).pasted?.text, `${sequence}\n%% ${line}\n`);
  });

  it('keeps all of a closed fence', () => {
    for (const text of [`${chart}\n\nCache\nIt stores pages.`, 'a > b\nb: 3 replicas.'])
      assert.equal(readDraft(answer(fenced('', text))).pasted?.text, `${text}\n`);
  });

  it('is not split by a statement that ends like a header', () => {
    for (const line of ['B--)A: flowchart', 'B-xA: graph TD', 'alt Output: flowchart\nA->>B: x\nend'])
      for (const form of [answer, inFences['a text fence']!]) {
        const text = `${sequence}\n${line}\nB->>A: ok`;
        assert.equal(readDraft(form(text)).pasted?.text, `${text}\n`);
      }
    for (const lead of ['And the calls: ', 'mermaidCopy code'])
      assert.equal(readDraft(readDraft(`${chart}\n\n${lead}${sequence}`).pasted!.text).figures.length, 2);
  });

  it('is not split by a header inside a description in braces', () => {
    const text = 'flowchart LR\n  a --> b\n  accDescr {\n    graph TD\n  }\n  b --> c';
    assert.equal(readDraft(answer(text)).pasted?.text, `${text}\n`);
  });

  it('is not seen while the author is in the middle of a tag', () => {
    const unfinished = `${chart}\n<ds-note time="1s>The desk is busy.`;
    assert.ok(findPasted(unfinished), 'the caption would pass for an explanation');
    assert.equal(readDraft(unfinished).pasted, undefined);
  });

  it('gives a comment between two diagrams to the one that it touches', () => {
    const [setting, theme] = ['%% ds seed="2"', '%%{init: {}}%%'];
    assert.equal(
      readDraft(answer(`${chart}\n${setting}\n\n${theme}\n${sequence}`)).pasted?.text,
      `${fenced('ds', `${chart}\n${setting}`)}\n\n${fenced('ds', `${theme}\n${sequence}`)}\n`,
    );
  });

  it('gives front matter to the diagram below it, even across a blank line', () => {
    const titled = `---\ntitle: Booking\n---\n\n${sequence}`;
    assert.equal(
      readDraft(answer(`${chart}\n\n${titled}`)).pasted?.text,
      `${fenced('ds', chart)}\n\n${fenced('ds', titled)}\n`,
    );
  });

  it('gives whatever would play by itself', () => {
    const headers = ['graph', 'Flowchart LR', 'flowchart-v2 LR', 'graph td', 'flowchart\tLR'];
    for (const text of [
      ...headers.map((header) => `${header}\na --> b`),
      'graph LR a --> b',
      'sequencediagram\na->>b: x',
      'users -> api -> db',
      'users → api → db',
      '用户 > 接口 > 数据库',
    ]) {
      assert.equal(readDraft(text).figures.length, 1, text);
      assert.equal(readDraft(answer(fenced('', text))).pasted?.text, `${text}\n`);
    }
  });

  it('takes no diagram from the words around a fence', () => {
    for (const words of ['Guests → desk → rooms', 'Flowchart\nIt is guests -> desk', 'Graph TD goes down'])
      for (const text of [`Here:\n${fenced('', chart)}\n${words}`, `Here:\n${words}\n${fenced('', chart)}`])
        assert.equal(readDraft(text).pasted?.text, `${chart}\n`, text);
  });

  it('takes no flow from a command, a sketch or a summary', () => {
    const others = ['cat a.txt > b.txt', 'ls -l > list', '[Client] --> [API]'];
    for (const text of others) assert.equal(readDraft(answer(fenced('', text))).pasted, undefined, text);
    for (const text of [...others, 'User → API → DB'])
      assert.equal(readDraft(answer(`${fenced('', chart)}\n\n${fenced('', text)}`)).pasted?.text, `${chart}\n`, text);
  });

  it('keeps what follows a comment that reads like a sentence', () => {
    for (const line of ['%% ds until="5s"', 'DB@{ shape: cyl }', 'API:::hot']) {
      const text = `${chart}\n%% Settings:\n${line}`;
      assert.equal(readDraft(`${text}\n\n${after}`).pasted?.text, `${text}\n`);
    }
  });

  it('takes a word and a colon below a flowchart for an explanation', () => {
    for (const rest of ['Note: the API talks to the DB.', '\nKey points\nAPI: handles calls\nDB: stores things'])
      assert.equal(readDraft(`${chart}\n${rest}`).pasted?.text.replace(/^%% .*\n/gm, ''), `${chart}\n`, rest);
  });

  it('is not seen in a diagram without a problem', () => {
    for (const rest of ['```', '\n```', '\nCache', '\nx["The\ngraph TD\nof it"] --> y'])
      assert.equal(readDraft(chart + rest).pasted, undefined, rest);
  });

  it('keeps steps that have a fence of their own', () => {
    const [figure, step] = ['<ds-gossip id="a"></ds-gossip>', '<p data-ds-for="a" data-ds-time="1s">One</p>'];
    const text = answer(`${fenced('html', figure)}\n\nAnd the steps:\n\n${fenced('html', step)}`);
    assert.equal(readDraft(text).pasted?.text, `${figure}\n\n${step}\n`);
  });

  it('differs from a whole post, which only gets a note', () => {
    const prose = `Some prose.\n\n${fenced('html', tags)}`;
    const page = `<h1>Hotel</h1>\n<pre class="mermaid">${chart}\n</pre>\n<p>More</p>`;
    for (const text of [
      `---\ntitle: My post\n---\n\n${prose}`,
      ...['# Hotel', '## Hotel', 'Hotel\n-----', 'Hotel\n====='].map((title) => `${title}\n\n${prose}`),
      page,
      `<!doctype html>\n${page}`,
    ]) {
      const post = readDraft(text);
      assert.ok(post.pasted?.problem.isNote && post.problems.every(({ isNote }) => isNote), text);
    }
  });

  it('says why a statement below a tag, or a flow below a sentence, is not drawn', () => {
    const said = (text: string) => readDraft(text).problems.map((each) => `${each.line} ${each.text}`);
    assert.match(said(`${chart}\n<ds-node name="desk"></ds-node>\ndesk --> safe`).join(), /^6 .*Move the tags/);
    assert.match(said(`${before}\n\nusers > api > db`).join(), /^3 .*looks like a flow/);
    assert.equal(readDraft(`${before}\n\n${fenced('ds', 'users > api > db')}`).figures.length, 1);
    assert.match(said(answer(fenced('sh', 'cat a > b'))).join(), /no diagram/);
    assert.match(said(`${before}\n\nusers -> api -> db`).join(), /^3 .*looks like a flow/);
    assert.match(said(`Mine.\n\n${fenced('sh', 'ls')}\n\ngraph theory is fun.`).join(), /no diagram/);
    assert.match(said(answer(fenced('html', '<ds-chart for="a"></ds-chart>'))).join(), /^3 .*shown as code/);
    const tag = '<ds-node name="desk"></ds-node>';
    assert.deepEqual([said(`${chart}\n${tag}\n%% old: a --> c`), said(`a > desk\n${tag}\n# a > cdn`)], [[], []]);
    assert.match(said(`${chart}\n${tag}\n%% new\ndesk --> safe`).join(), /^7 .*Move the tags/);
  });

  it('only ever loses text, and names a line that exists', () => {
    const lines = Object.values({ ...inFences, ...ofMermaid }).flatMap((form) =>
      [...mermaid, tags].flatMap((diagram) => form(diagram).split('\n')),
    );
    const property = fc.property(fc.array(fc.constantFrom(...lines), { maxLength: 30, size: 'max' }), (some) => {
      const source = some.join('\n');
      const { text = '', problem } = findPasted(source) ?? {};
      for (const line of text.split('\n'))
        assert.ok(line.startsWith('```') || source.includes(line.replace(/^%% /, '')), line);
      assert.ok(!problem || some[problem.line - 1]!.trim() !== '');
    });
    fc.assert(property, { seed: 1, numRuns: 1000, includeErrorInReport: true });
  });
});
