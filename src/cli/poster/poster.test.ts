import { assert } from '../../../test/assert.ts';
import { runCommand } from '../main.ts';
import { bytes, FakeMachine, utf16 } from '../testing.ts';

const image = /\s*<img class="ds-poster"[^>]*>/g;
/**
 * Deliberately messy: a byte order mark, mixed line endings, unquoted values, a tag in a comment, and unclosed tags.
 */
const odd =
  '\ufeff<!DOCTYPE html>\r\n<p>Grüße &amp; <b>more<!-- <ds-hash-ring> -->\r\n<DS-Hash-Ring  SERVERS=4 id=ring>\r\n  Four servers &lt; five.\r\n</DS-Hash-Ring >\n<div data-ds="raft-cluster" data-ds-nodes=\'3\'>Three <i>servers</i>.</div><p>end';

describe('ds-elements poster', () => {
  it('draws a chart and a nested sequence diagram, changes nothing on a second run, and rejects an unknown readout', async () => {
    const desk = new FakeMachine({
      'page.html': `<div data-ds="chart" data-ds-for="raft" data-ds-name="term" data-ds-label="a < b"></div>
        <ds-raft-cluster id="raft"><ds-sequence></ds-sequence></ds-raft-cluster>`,
      'wrong.html': '<ds-hash-ring id="ring"></ds-hash-ring>\n<ds-chart for="ring" name="key"></ds-chart>',
    });
    assert.equal(await runCommand(['poster', 'page.html'], desk), 0);
    const text = desk.text('page.html');
    assert.equal(text.match(image)?.length, 3);
    assert.match(text, /alt="a &lt; b\. term: lowest 0 .*Server 1 down/);
    assert.ok(!/var\(|undefined/.test(text), 'all colours are resolved');
    await runCommand(['poster', 'page.html'], desk);
    assert.equal(desk.text('page.html'), text);
    assert.equal(await runCommand(['poster', 'wrong.html'], desk), 1);
    assert.match(desk.complaints.join(), /2.*Did you mean name="keys"\?/);
  });

  it('draws only the chart of a diagram that hides its picture', async () => {
    const desk = new FakeMachine({
      'page.html': '<ds-raft-cluster hide="picture"><ds-chart name="term" label="Terms"></ds-chart></ds-raft-cluster>',
    });
    assert.equal(await runCommand(['poster', 'page.html'], desk), 0);
    assert.equal(desk.text('page.html').match(image)?.length, 1);
    assert.match(desk.text('page.html'), /hide="picture"><img [^>]*alt="Terms\. term: lowest 1/);
  });

  it('inserts one still into each diagram and leaves every other byte unchanged', async () => {
    const desk = new FakeMachine({ 'a/page.html': odd });
    assert.equal(await runCommand(['poster', 'a/page.html'], desk), 0);
    const text = desk.text('a/page.html');
    assert.equal(text.match(image)?.length, 2);
    assert.equal(text.replace(image, ''), odd);
    assert.match(
      text,
      /id=ring>\r\n {2}<img class="ds-poster" src="data:image\/svg\+xml,[^"]*" alt="Consistent hashing: [^"]+" width="640" height="400"/,
    );
    assert.deepEqual(desk.said, ['a/page.html: 2 stills']);
  });

  it('leaves a page in UTF-16 unchanged, and names the cure', async () => {
    const desk = new FakeMachine({ 'page.html': utf16(odd) });
    assert.equal(await runCommand(['poster', 'page.html'], desk), 1);
    assert.match(desk.complaints.join(), /^page\.html: .*save it as UTF-8/);
    assert.deepEqual(desk.written, []);
  });

  it('changes nothing on a second run, and replaces a still when its diagram changes', async () => {
    const desk = new FakeMachine({ 'page.html': odd });
    await runCommand(['poster', 'page.html'], desk);
    const first = desk.text('page.html');
    desk.written.length = 0;
    assert.equal(await runCommand(['poster', 'page.html'], desk), 0);
    assert.deepEqual(desk.written, []);
    assert.equal(await runCommand(['poster', '--check', 'page.html'], desk), 0);
    desk.files.set('page.html', bytes(first.replace(/(<img) ([^>]*[^/])>/g, '$1\n  $2\n/>')));
    assert.equal(await runCommand(['poster', '--check', 'page.html'], desk), 0, 'another layout');
    desk.files.set('page.html', bytes(first.replace('SERVERS=4', 'SERVERS=6')));
    assert.equal(await runCommand(['poster', '--check', 'page.html'], desk), 1);
    assert.match(desk.complaints.join(), /page\.html: its still image is missing or out of date/);
    assert.equal(await runCommand(['poster', 'page.html'], desk), 0);
    const second = desk.text('page.html');
    assert.equal(second.match(image)?.length, 2);
    assert.notEqual(second.match(image)?.[0], first.match(image)?.[0]);
    assert.equal(second.replace(image, ''), odd.replace('SERVERS=4', 'SERVERS=6'));
  });

  it('writes stills to files named by id before the page, and reports a missing one with --check', async () => {
    const desk = new FakeMachine({ 'a/page.html': odd });
    assert.equal(await runCommand(['poster', '--files=stills', '--width', '800', 'a/page.html'], desk), 0);
    assert.deepEqual(desk.written, ['a/stills/ring.svg', 'a/stills/raft-cluster.svg', 'a/page.html']);
    assert.match(desk.text('a/page.html'), /src="stills\/ring\.svg" alt="[^"]+" width="800" height="500"/);
    assert.match(desk.text('a/stills/ring.svg'), /^<svg [^>]*width="800" height="500"[^>]*>.*<\/svg>\n$/);
    desk.files.delete('a/stills/ring.svg');
    assert.equal(await runCommand(['poster', '--files=stills', '--width=800', '--check', 'a/page.html'], desk), 1);
    assert.deepEqual(desk.complaints, [
      'a/stills/ring.svg: its still image is missing or out of date; run ds-elements poster',
    ]);
  });

  it('leaves a page with invalid markup unchanged, and reports the cause', async () => {
    const cases: readonly (readonly [string, RegExp])[] = [
      [
        '<p>\n<ds-raft-cluster nodes="many"></ds-raft-cluster>',
        /^p\.html:2: <ds-raft-cluster> nodes="many" is not a whole number/,
      ],
      ['\n\n<ds-raft-cluster nodes="5">', /^p\.html:3: The closing tag <\/ds-raft-cluster> is missing/],
      ['<ds-hash-ring/>\n<p>', /^p\.html:1: The closing tag .* cannot self-close/],
      [
        '<ds-hash-ring servers="4></ds-hash-ring>',
        /^p\.html:1: the quote after servers= in <ds-hash-ring> is never closed/,
      ],
      ['<ds-hash-ring scenario="nope"></ds-hash-ring>', /<ds-hash-ring> scenario="nope" is not one of /],
      ['<ds-hash-ring src="gone.json"></ds-hash-ring>', /<ds-hash-ring> src="gone\.json": no such file or directory/],
      ['<ds-hash-ring src="https://example.org/run.json"></ds-hash-ring>', /only files of this site/],
      [
        '<ds-hash-ring>\n<ds-raft-cluster></ds-raft-cluster></ds-hash-ring>',
        /^p\.html:2: <ds-raft-cluster> is not shown inside a diagram/,
      ],
      ['<ds-hash-ring sync="nobody"></ds-hash-ring>', /no diagram has this id/],
      [
        '<ds-raft-cluster><ds-at time="soon" do="crash"></ds-at></ds-raft-cluster>',
        /<ds-at> time="soon" is not a duration/,
      ],
    ];
    for (const [wrong, message] of cases) {
      const html = `${wrong}\n<ds-cap-theorem></ds-cap-theorem>\n`;
      const desk = new FakeMachine({ 'p.html': html });
      assert.equal(await runCommand(['poster', '--files=s', 'p.html'], desk), 1, wrong);
      assert.deepEqual(desk.written, [], wrong);
      assert.match(desk.complaints[0] ?? '', message);
      assert.equal(desk.complaints.at(-1), 'p.html: not changed');
    }
  });

  it('continues with the other pages after an error, then exits with 1', async () => {
    const fine = '<ds-hash-ring></ds-hash-ring>';
    const desk = new FakeMachine({
      'latin.html': new Uint8Array([60, 112, 62, 233]),
      'locked.html': fine,
      'fine.html': fine,
    });
    desk.locked.add('locked.html');
    assert.equal(await runCommand(['poster', 'latin.html', 'gone.html', 'locked.html', 'fine.html'], desk), 1);
    assert.deepEqual(desk.complaints, [
      'latin.html: cannot be read: it is not UTF-8; save it as UTF-8',
      'gone.html: cannot be read: no such file or directory',
      'locked.html: cannot be written: permission denied',
    ]);
    assert.deepEqual(desk.written, ['fine.html']);
    assert.equal(desk.text('locked.html'), fine);
  });

  it('draws with the requested language, theme and time', async () => {
    const page = (lang: string, theme: string): string =>
      `<html lang="${lang}"><ds-raft-cluster theme="${theme}"></ds-raft-cluster>`;
    const drawn = async (html: string, ...options: string[]): Promise<string> => {
      const desk = new FakeMachine({ 'p.html': html });
      assert.equal(await runCommand(['poster', '--files=s', ...options, 'p.html'], desk), 0, desk.complaints.join());
      return desk.text('s/raft-cluster.svg');
    };
    const english = await drawn(page('en', 'auto'));
    assert.match(english, />Follower</);
    assert.notEqual(await drawn(page('de-AT', 'auto')), english.replaceAll('lang="en"', 'lang="de-AT"'));
    assert.equal(await drawn(page('en', 'dark')), await drawn(page('en', 'auto'), '--theme=dark'));
    assert.notEqual(await drawn(page('en', 'dark')), english);
    assert.notEqual(await drawn(page('en', 'auto'), '--time', '2s'), english);
  });

  it('draws the same still for a follower as for the diagram it follows', async () => {
    const desk = new FakeMachine({
      'p.html':
        '<ds-raft-cluster id="a" seed="9" time="400ms"></ds-raft-cluster><ds-raft-cluster id="b" sync="a"></ds-raft-cluster>',
    });
    assert.equal(await runCommand(['poster', '--files=s', 'p.html'], desk), 0);
    assert.equal(desk.text('s/a.svg'), desk.text('s/b.svg'));
  });

  it('draws a system described by a flow attribute, children or a flowchart', async () => {
    const ways = [
      '<ds-system flow="readers > api > postgres > readers"></ds-system>',
      '<ds-system><ds-node name="readers" calls="api"></ds-node><ds-node name="api" calls="postgres"></ds-node></ds-system>',
      '<ds-system><div data-ds="node" data-ds-name="readers" data-ds-calls="api"></div><div data-ds="node" data-ds-name="api" data-ds-calls="postgres"></div></ds-system>',
      '<ds-system><pre>flowchart LR<br>readers --&gt; api --&gt; postgres</pre></ds-system>',
    ];
    for (const [at, page] of ways.entries()) {
      const desk = new FakeMachine({ 'p.html': page });
      assert.equal(await runCommand(['poster', '--files=s', 'p.html'], desk), 0, desk.complaints.join());
      for (const name of ['readers', 'api', 'postgres'])
        assert.ok(desk.text('s/system.svg').includes(name), `${at} ${name}`);
      assert.equal(desk.complaints.concat(desk.said).join().includes('creates a cycle'), at === 0);
    }
  });

  it('fails on a system without any readable part', async () => {
    for (const [inside, attributes, told] of [
      ['', 'flow=""', 'No parts were found'],
      ['<pre>sequenceDiagram\na->>b: hi</pre>', '', 'a different diagram type'],
    ] as const) {
      const desk = new FakeMachine({ 'p.html': `<ds-system ${attributes}>${inside}</ds-system>` });
      assert.equal(await runCommand(['poster', 'p.html'], desk), 1, told);
      assert.ok(desk.complaints.join().includes(told), desk.complaints.join());
      assert.deepEqual(desk.written, []);
    }
  });

  it("succeeds despite other errors in a system's description, and reports them", async () => {
    const chart = Array.from({ length: 5000 }, (_, at) => `n${at} --&gt; n${at + 1}`).join('\n');
    const many = Array.from({ length: 49 }, (_, at) => `n${at}`).join(' > ');
    for (const [inside, attributes, told] of [
      ['', 'flow="users, api"', 'This part is not connected'],
      ['', `flow="${many}"`, 'at most 48 parts'],
      [`<pre>flowchart LR\n${chart}</pre>`, '', 'at most 48 parts'],
      ['<pre>flowchart LR\na --&gt; b</pre><pre>graph TD\nc --&gt; d</pre>', '', 'Only the first flowchart'],
      ['<ds-link name="a"></ds-link>', 'flow="a > b"', 'needs from and to'],
      ['<ds-link from="a" to="b" delay="5ms"></ds-link>', 'flow="a > b"', 'Did you mean latency?'],
      ['<ds-node name="users" rate="1e9"></ds-node>', 'flow="users > api"', 'rate must be 0–10000'],
      [
        '<ds-node name="users" rate="900/s"></ds-node><ds-node name="api" workers="4 workers"></ds-node>',
        'flow="users > api"',
        '',
      ],
      ['', 'flow="flowchart LR; a --&gt; b"', ''],
    ] as const) {
      const desk = new FakeMachine({ 'p.html': `<ds-system ${attributes}>${inside}</ds-system>` });
      assert.equal(await runCommand(['poster', 'p.html'], desk), 0, desk.complaints.join());
      const notes = desk.complaints.join();
      assert.ok(told === '' ? notes === '' : notes.includes(told), `${attributes} ${inside.slice(0, 60)}: ${notes}`);
    }
  });

  it('fails on a rejected action', async () => {
    const desk = new FakeMachine({
      'p.html': '<ds-raft-cluster>\n<ds-at time="1s" do="crash S9"></ds-at></ds-raft-cluster>',
    });
    assert.equal(await runCommand(['poster', 'p.html'], desk), 1);
    assert.match(desk.complaints[0]!, /^p\.html:2: .*no server S9/);
    assert.deepEqual(desk.written, []);
  });

  it('keeps the stills of two pages separate, even across runs', async () => {
    const page = (servers: number): string => `<ds-hash-ring servers="${servers}"></ds-hash-ring>`;
    const desk = new FakeMachine({ 'a.html': page(3), 'b.html': page(4) });
    for (const path of ['a.html', 'b.html']) await runCommand(['poster', '--files=s', path], desk);
    assert.deepEqual(desk.written, ['s/hash-ring.svg', 'a.html', 's/b-hash-ring.svg', 'b.html']);
    assert.equal(await runCommand(['poster', '--files=s', '--check', 'b.html', 'a.html'], desk), 0);
  });

  it('draws fences and elements in Markdown, and leaves code samples alone', async () => {
    const ring = '<ds-hash-ring></ds-hash-ring>';
    const samples = [
      `---\ntitle: ${ring}\n---`,
      `\`${ring}\` if a<b`,
      `    ${ring}`,
      `~~~html\n${ring}\n~~~`,
      '````md\n```ds\na > b\n```\n````',
    ];
    const live = [
      `- Item\n\n  ~~~ds\n  ${ring}\n  ~~~`,
      `!!! note\n\n    ~~~ds\n    ${ring}\n    ~~~`,
      '> <ds-hash-ring>\n> Text\n> </ds-hash-ring>\n',
    ];
    const source = [...samples, ...live].join('\n\n');
    const desk = new FakeMachine({ 'p.md': source });
    assert.equal(await runCommand(['poster', '--files=s', 'p.md'], desk), 0, desk.complaints.join());
    assert.equal(
      desk.text('p.md').replace(/<img [^>]*src="\.\/s\/[^>]* \/>/g, 'IMG'),
      source.replace(/^( +)~~~$/gm, '$&\n\n$1<noscript>IMG</noscript>').replace('> Text', '> IMG\n> Text'),
    );
    assert.equal(await runCommand(['poster', '--files=s', '--check', 'p.md'], desk), 0);
  });

  it('prints the usage for invalid arguments, and help for --help', async () => {
    for (const [given, message] of [
      [['poster'], /no page was given/],
      [['poster', '--wide', 'a.html'], /--wide is not an option/],
      [['poster', '-width', '300', 'a.html'], /-width is not an option\. Did you mean --width\?/],
      [['poster', 'a.html', '--width'], /--width needs a value/],
      [['poster', '--out', '--check', 'a.html'], /--out needs a value/],
      [['poster', '--check=false', 'a.html'], /--check takes no value/],
      [['poster', '--width', '7', 'a.html'], /--width 7 is not a whole number from 120 to 4096/],
      [['poster', '--theme=red', 'a.html'], /light or dark/],
      [['poster', '--time=soon', 'a.html'], /not a duration/],
      [['poster', '--files=../x', 'a.html'], /must be a folder relative to the page/],
      [['poster', '--out=b.html', 'a.html', 'c.html'], /--out only works with a single page/],
    ] as const) {
      const desk = new FakeMachine({ 'a.html': '' });
      assert.equal(await runCommand(given, desk), 1);
      assert.match(desk.complaints.join(), message);
      assert.match(desk.complaints.join(), /ds-elements poster \[options\] page\.html/);
    }
    const desk = new FakeMachine({});
    assert.equal(await runCommand(['poster', '--help'], desk), 0);
    assert.match(desk.said.join(), /Draws every diagram of a page/);
  });
});
