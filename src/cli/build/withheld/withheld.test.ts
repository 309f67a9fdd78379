import { assert } from '../../../../test/assert.ts';
import { front, reasonFor, reasonForText, withheldIn } from './testing.ts';

describe('the posts that build withholds', () => {
  it('include those in a folder of drafts, and those whose names mark them', async () => {
    const marked = ['drafts/a.md', '_drafts/a.md', 'blog/Drafts/2020/a.md', '_a.md', 'b/_c/a.md', '#a.md', '~a.md'];
    const ordinary = ['redrafts/a.md', 'drafts.md', 'a_b.md', '_index.md', 'b/_index.de.md', '_posts/a.md'];
    const files = Object.fromEntries([...marked, ...ordinary].map((path) => [path, 'Text']));
    assert.deepEqual(await withheldIn(files), marked);
  });

  it('do not depend on the names of the current folder and of those above it, unless a site holds them', async () => {
    const files = { 'drafts/_work/a.md': '', 'astro/astro.config.mjs': '', 'astro/src/pages/_old/a.md': '' };
    assert.deepEqual(await withheldIn(files, 'drafts/_work/'), ['astro/src/pages/_old/a.md']);
    assert.deepEqual(await withheldIn(files, 'astro/src/pages/_old/'), [
      'drafts/_work/a.md',
      'astro/src/pages/_old/a.md',
    ]);
  });

  it('include drafts and private posts, however the value is typed', async () => {
    for (const value of ['true', 'True', '"true"', 'yes', 'Y', 'on', '1', 'true # for now']) {
      assert.equal(await reasonFor(`Draft: ${value}`), 'it is a draft', value);
      assert.equal(await reasonFor(`private: ${value}`), 'it is private', value);
      assert.equal(await reasonFor(`published: ${value}`), undefined, value);
    }
    for (const value of ['false', 'FALSE', "'false'", 'no', 'off', '0']) {
      assert.equal(await reasonFor(`draft: ${value}\nprivate: ${value}`), undefined, value);
      assert.equal(await reasonFor(`published: ${value}`), 'it is a draft', value);
    }
    assert.equal(await reasonFor('draft:\nprivate: null\npublished: ~\ndate: ""'), undefined);
    for (const lines of ['draft: ture', 'published: flase', 'Draft: true\ndraft: false', 'a: &a {draft: true}\n<<: *a'])
      assert.ok(await reasonFor(lines), lines);
  });

  for (const [form, start] of Object.entries({
    'ends with dots': '---\ndraft: VALUE\n...',
    'follows a blank line': '\n---\ndraft: VALUE\n---',
    'starts with any key': '---\n标题: A\ndraft: VALUE\n---',
    'starts with a key in quotes': "---\n'draft': VALUE\n---",
    'starts with a comment': '---\n\n# Note\ndraft: VALUE\n---',
    'starts with a blank line and a list': '---\n\ntags:\n  - raft\n\ndraft: VALUE\n---',
    'has blank lines around a comment': '---\r\n\r\n# Note\r\n\r\ntitle: A\r\ndraft: VALUE\r\n---',
    'has a comment after its first mark': '--- # Note\ntags: a\n\ndraft: VALUE\n---',
    'is TOML': '+++\nDraft = VALUE\n+++',
    'is JSON without marks': '{\n  "a": { "b": "}" },\n  "draft": VALUE\n}',
    'is JSON between dashes': '---\n{ "draft": VALUE }\n---',
    'starts with ---json': '---json\n{ "draft": VALUE }\n---',
    'starts with ---yaml': '---yaml\ndraft: VALUE\n---',
    'starts with ---toml': '---toml\ndraft = VALUE\n---',
    'is a JavaScript object': '---js\n{ // For now\n  "draft": VALUE, url: "https://a.test/" }\n---',
    'has JavaScript variables': '---js\n/* const draft = true; */\nconst draft = VALUE;\n---',
  }))
    it(`include a draft whose front matter ${form}`, async () => {
      const reasonWith = (value: string) => reasonForText(`${start.replace('VALUE', value)}\n\nText\n\n---\n`);
      assert.deepEqual([await reasonWith('true'), await reasonWith('false')], ['it is a draft', undefined]);
    });

  it('include a post whose front matter cannot be read', async () => {
    for (const start of [
      '---\ntitle: A: B\n---',
      '---\ndraft:true\n---',
      '----\ntags: a\n\ndraft: true\n----',
      '---\ndraft: true',
      '---\ndraft: true\n--',
      '  ---\ndraft: true\n---',
      '----\ndraft: true\n----',
      '—\ndraft: true\n—',
      '<!-- Note -->\n---\ndraft: true\n---',
      '---coffee\ndraft: true\n---',
      '---json\n{ "draft": true }',
      '+++\ndraft = yes\n+++',
      '{ "draft": true, }',
      '{ "draft": true',
      '{ draft: true }',
      '#+TITLE: A\n#+DRAFT: true',
    ])
      assert.match(String(await reasonForText(`${start}\n\nText`)), /^line \d cannot be read\. Front matter: /, start);
  });

  it('include a post for which only running its code would tell', async () => {
    for (const code of [
      'const draft = isLive();',
      'let draft = false\n  || true',
      '{ date: new Date() }',
      'let draft = false; draft = true',
    ])
      assert.match(String(await reasonForText(`---js\n${code}\n---\n`)), /field is computed by code/, code);
  });

  it('do not include a post that only starts like front matter', async () => {
    for (const text of ['---\n\nText\n\n---\n', '{/* Note */}\n\n# A', '{{< note >}}', '# A\n\n~~~\ndraft: true\n~~~'])
      assert.equal(await reasonForText(text), undefined, text);
  });

  it('include a post that has no page of its own', async () => {
    const renders = ['never', 'link', 'false'].map((value) => `Build: { Render: ${value} }`);
    for (const lines of ['headless: true', 'permalink: false', '_build: { render: never }', ...renders])
      assert.match(String(await reasonFor(lines)), /^it has no page of its own/, lines);
    for (const lines of ['headless: false', 'permalink: /no/', 'build: { render: always, list: never }', 'build: 12'])
      assert.equal(await reasonFor(lines), undefined, lines);
  });

  it('include the other pages in the subfolder of a withheld index.md', async () => {
    const draft = front('draft: true');
    const files = { 'a/index.md': draft, 'a/notes/b.md': '', 'index.md': draft, 'b/index.md': '', 'b/c.md': '' };
    assert.deepEqual(await withheldIn(files), ['a/index.md', 'a/notes/b.md', 'index.md']);
  });

  it('include a post with a date in the future, however that is typed', async () => {
    const forms = [
      '2030-03-DD',
      '2030/3/DD',
      '203003DD',
      '2030年3月DD日',
      'DD.03.2030',
      'March DDth, 2030',
      'Tue, DD Mar 2030 09:00 GMT',
      'Tue Mar DD 09:00:00 UTC 2030',
      '9:00 DD.03.2030',
    ];
    for (const form of forms) {
      const [later, earlier] = await Promise.all(
        ['13', '08'].map((day) => reasonFor(`date: ${form.replace('DD', day)}`)),
      );
      assert.deepEqual([later, earlier], [`its date, ${form.replace('DD', '13')}, is in the future`, undefined]);
    }
    for (const lines of [
      'date: Summer 2031',
      'date: 3/25/30',
      'date: 2000000000',
      'date: { created: 2031-01-01 }',
      'lang: de\ndate: 1. Mai 2030',
      'lastmod: 2031-01-01',
      'modified: 2031-01-01',
      ...['publishDate', 'pubDate', 'pubDatetime', 'published'].map((name) => `date: 2020-01-01\n${name}: 2031-01-01`),
    ])
      assert.match(String(await reasonFor(lines)), /is in the future$/, lines);
    for (const date of ['Summer 2029', '25/12/2029', '2030', '1700000000', 'git Last Modified', 'Created'])
      assert.equal(await reasonFor(`date: ${date}\nlastmod: 2031-01-01`), undefined, date);
  });

  it('include a post whose date cannot be read', async () => {
    for (const date of ['soon', '2020-13-01', '2020-02-30', '{{ .Date }}', 'March 1'])
      assert.match(String(await reasonFor(`date: ${date}`)), /^its date.* cannot be read\. Write it as in/, date);
    assert.match(String(await reasonFor('expiryDate: never')), /^its expiry date, never, cannot be read/);
  });

  it('include a post that has expired', async () => {
    for (const name of ['expiryDate', 'unpublishdate']) {
      assert.equal(await reasonFor(`${name}: 2030-03-10T12:00Z`), 'its expiry date, 2030-03-10T12:00Z, has passed');
      assert.match(String(await reasonFor(`${name}: 2030-03-10 13:00 JST`)), /may have passed/);
      for (const date of ['2030-03-10T12:00:01Z', '0001-01-01T00:00:00Z'])
        assert.equal(await reasonFor(`${name}: ${date}`), undefined, date);
    }
  });

  it('include a post with a future date in its name, unless its front matter has a date', async () => {
    const future = ['_posts/2031-01-01-a.md', '2031-1-1-b/index.md', '2031-01-01T09-00-00-c.md'];
    const files = Object.fromEntries([...future, '2029-01-01-d.md', '2031-plans.md'].map((path) => [path, '']));
    assert.deepEqual(await withheldIn({ ...files, '2031-01-01-e.md': front('date: 2020-01-01') }), future);
  });

  it('depend on the time of day and its zone', async () => {
    const later = ['T12:30:00Z', 'T12:00:01Z', ' 04:30 -0800', ' 1:00 PM UTC', ' 07:30:00 -5', ' 04:30 GMT-8'];
    const earlier = ['T11:30:00.000Z', 'T17:15:00+05:30', ' 06:30:00 -5', ' 12:30 GMT+0100 (CET)', ' 12:30 a.m. UTC'];
    // The clocks of Los Angeles move forward on this day.
    later.push(' 05:30:00 America/Los_Angeles', ' 12:30 Europe/London');
    earlier.push(' 04:30:00 America/Los_Angeles', ' 12:30 Europe/Oslo');
    for (const time of later)
      assert.match(String(await reasonFor(`date: 2030-03-10${time}`)), /is in the future$/, time);
    for (const time of earlier) assert.equal(await reasonFor(`date: 2030-03-10${time}`), undefined, time);
  });

  it('include a post whose date is in the future by one of its readings', async () => {
    const times = ['05:00 PST', '08:00 EST', '05:00 Nowhere/City', '3pm', 'PST'].map((time) => `2030-03-10 ${time}`);
    for (const date of ['01/06/2030', 'Summer 2030', '1 décembre 2030', '20300310T153000Z', ...times])
      assert.match(String(await reasonFor(`date: ${date}`)), /^its date, .*, may be in the future\. Write/, date);
    for (const date of ['01/02/2030', '2030-03-09 05:00 PST', '2030-03-08 3pm'])
      assert.equal(await reasonFor(`date: ${date}`), undefined, date);
  });
});
