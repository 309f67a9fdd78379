import { assert } from '../../../../test/assert.ts';
import { front, reasonIn, withheldIn } from './testing.ts';

/** The posts that are withheld must be exactly those that have `hidden` in their path. */
function site(title: string, files: Record<string, string>): void {
  it(title, async () => {
    const hidden = Object.keys(files).filter((path) => /hidden.*\.md$/i.test(path));
    assert.deepEqual(await withheldIn(files), hidden);
  });
}

const posts = (...paths: string[]): Record<string, string> => Object.fromEntries(paths.map((path) => [path, 'Text']));

describe('the posts that build withholds for Hugo', () => {
  site('follow the nearest cascade, unless they have the field themselves', {
    'a/_index.md': front('draft: false\nCascade: { Draft: true }'),
    'a/own.md': front('draft: false'),
    'a/open/_index.md': front('cascade: { draft: false }'),
    'b/_index.md': '+++\ndraft = false\n[cascade.params]\ndraft = true\n+++',
    'c/_index.md': front('build: { render: always }\ncascade: { build: { render: never } }'),
    ...posts('a/hidden.md', 'a/deep/hidden.md', 'a/open/a.md', 'b/hidden.md', 'c/hidden.md', 'a.md'),
  });

  site('do not include the posts of a section that is only a draft itself', {
    'hugo.toml': '',
    'content/hidden/_index.md': front('draft: true'),
    'content/hidden/a.markdown': 'Text',
  });

  site('follow the target of a cascade', {
    'hugo.yaml': `cascade:
      - { draft: true, target: { path: '{/hidden,/hidden/**}' } }
      - { expiryDate: 2001-01-01, _target: { path: /a/my-hidden*, kind: page } }
      - { draft: true, target: { path: /b/**, environment: development } }
      - { draft: true, target: { path: /c**, kind: section, environment: '{staging,production}' } }`,
    'content/d/_index.md': front('cascade: { draft: true, target: { path: hidden } }'),
    ...posts('content/hidden/_index.md', 'content/hidden/a/b.md', 'content/a/My Hidden.de.md', 'content/a/a.md'),
    ...posts('content/a/my-hidden/index.md', 'content/b/a.md', 'content/c/hidden/_index.md', 'content/c/a.md'),
    ...posts('content/d/hidden.md', 'content/d/a.md'),
  });

  site('follow a target even if no configuration tells where the content starts', {
    'posts/a/_index.md': front('cascade: { draft: true, target: { path: /a/hid* } }'),
    ...posts('posts/a/hidden.md', 'posts/a/a.md'),
  });

  site('stay withheld if a cascade that would release them is for one language', {
    'config.json': '{"cascade":[{"draft":false,"target":{"lang":"de"}},{"draft":true}]}',
    ...posts('content/hidden.md'),
  });

  site('follow a configuration in several files, with its languages and mounts', {
    'config/_default/hugo.toml': 'disableLanguages = ["fr"]\nignoreFiles = ["/hidden-folder$", "(?i)HIDDEN-FILE"]',
    'config/_default/languages.yaml': 'es: { disabled: true }',
    'config/_default/module.yaml':
      "mounts: [{ source: posts, target: content/blog, files: ['! hidden/**'] }, { source: content, target: content }]",
    'config/production/cascade.yaml': 'draft: true\ntarget: { path: /blog/hidden-1 }',
    'content/_index.md': front('cascade: { draft: true, target: { path: /blog/hidden-2 } }'),
    ...posts('posts/hidden.fr.md', 'posts/hidden.es.md', 'posts/hidden-folder/a.md', 'posts/hidden-file.md'),
    ...posts('posts/hidden/a.md', 'posts/hidden-1.md', 'posts/hidden-2.md', 'posts/a.md', 'posts/a.de.md'),
  });

  site('include the resources of a bundle, but only in the content of a site', {
    'hugo.toml': 'contentDir = "text"',
    ...posts('text/a/index.md', 'text/a/index.de.md', 'text/a/hidden.md', 'text/a/hidden/index.md'),
    ...posts('text/index.md', 'text/b.md', 'talks/a/index.md', 'talks/a/b.md'),
  });

  site('follow the time zone and the date fields of the site', {
    'hugo.yaml': `timeZone: America/Los_Angeles
frontmatter: { publishDate: [':filename', params.launch], expiryDate: [until] }`,
    'content/hidden-1.md': front('date: 2030-03-10T06:00:00'),
    'content/a.md': front('date: 2030-03-10T04:00:00'),
    'content/hidden-2.md': front('params: { launch: 2031-01-01 }'),
    'content/hidden-3.md': front('until: 2020-01-01'),
    'content/2031-01-01-hidden.md': front('date: 2020-01-01'),
  });

  site('do not depend on the config.yaml of another program, or on a mistake in a section without a cascade', {
    'config.yaml': 'a: b: c',
    'hidden/_index.md': front('title: A: B'),
    'hidden/a.markdown': 'Text',
  });

  it('name the file that withholds them, or that cannot be read', async () => {
    const withIndex = (lines: string) => reasonIn({ 'a/_index.md': front(lines), 'a/b.md': '' }, 'a/b.md');
    assert.equal(await withIndex('cascade: { draft: true }'), 'a/_index.md says that it is a draft');
    assert.match(String(await withIndex('cascade: { draft')), /^a\/_index\.md may withhold it, and cannot be read/);
    const reason = await reasonIn({ 'hugo.toml': 'a = b', 'content/a.md': '' }, 'content/a.md');
    assert.match(String(reason), /^hugo\.toml may withhold it, and cannot be read: .*Correct that file$/);
  });
});

describe('the posts that build withholds for Jekyll', () => {
  site('follow the most specific defaults, unless they have the field themselves', {
    '_config.yml': `defaults:
      - { scope: { path: a/open }, values: { published: true } }
      - { scope: { path: a }, values: { published: false } }
      - { scope: { path: b/*/hidden.md }, values: { published: false } }
      - { scope: { path: '', type: posts }, values: { published: false } }`,
    'a/own.md': front('published: true'),
    ...posts('a/hidden.md', 'a/open/a.md', 'b/c/hidden.md', 'b/c/d.md', '_posts/2020-01-01-hidden.md', 'c.md'),
  });

  site('include excluded files, collections without output, and posts without a date in their names', {
    '_config.yml': `exclude: [hidden-note, '*.wip.md']
include: [_pages]
collections: { docs: { output: true }, hidden: {} }`,
    ...posts('hidden-notes/a.md', 'a/hidden.wip.md', '_hidden/a.md', '_docs/_hidden.md', '_posts/hidden.md'),
    ...posts('vendor/bundle/hidden.md', '_pages/a.md', '_docs/a.md', '_posts/2020-01-01-a.md'),
  });

  site('follow the time zone of the site, and UTC for a time with seconds', {
    '_config.yml': 'timezone: Asia/Tokyo',
    'a.md': front('date: 2030-03-10 20:00'),
    'hidden-1.md': front('date: 2030-03-10 22:00'),
    'hidden-2.md': front('date: 2030-03-10 20:00:00'),
  });

  site('do not include the posts of a Hexo site', { '_config.yml': 'source_dir: a', ...posts('a/_posts/b.md') });
});

describe('the posts that build withholds for Eleventy', () => {
  site('follow the data files of the post and of its folders', {
    'a/a.json': '{ "permalink": false }',
    'a/own.md': front('permalink: /own/'),
    'b/b.11tydata.js': 'export default { tags: ["b"], draft: true };',
    'b/open.11tydata.json': '{ "draft": false }',
    'hidden.json': '{ "draft": true }',
    ...posts('a/hidden.md', 'a/deep/hidden.md', 'b/hidden.md', 'b/open.md', 'hidden.md', 'c.md'),
  });

  site('include those whose permalink code may give false, unless it does so for drafts', {
    'a/a.11tydata.cjs': 'module.exports = { eleventyComputed: { permalink: (data) => (data.old ? false : "/a/") } };',
    'a/hidden.md': front('permalink: /own/'),
    'b/b.11tydata.js': 'export default { permalink(data) { return data.draft ? false : "/b/"; } };',
    'c/c.11tydata.js': 'export default { permalink: (data) => `/${data.page.fileSlug}/` };',
    'd/d.11tydata.js': 'export default { permalink: (d) => (d.internal || d.draft ? false : "/d/") };',
    'd/hidden.md': front('internal: true'),
    'e/e.11tydata.js': 'import { draft } from "../env.js"; export default { draft };',
    'e/hidden.md': '',
    'hidden-1.md': front('eleventyComputed: { permalink: false }'),
    'hidden-2.md': front('permalink: "{% if old %}false{% endif %}"'),
    ...posts('b/a.md', 'c/a.md'),
  });

  site('follow their layouts and the global data', {
    'a/_includes/layouts/note.njk': front('layout: part.njk'),
    'a/_includes/part.njk': front('permalink: false\nlayout: part.njk'),
    'a/hidden.md': front('layout: layouts/note'),
    'b/_data/eleventyComputed.js': 'export default { permalink: false };',
    'c/_data/draft.json': 'true',
    ...posts('a/a.md', 'b/hidden.md', 'c/hidden.md'),
  });

  site('include ignored files, and those that Git ignores in an Eleventy project', {
    '.eleventyignore': '# a.md\r\nhidden/\r\n**/*.wip.md\r\n',
    '.gitignore': 'a.md',
    'b/eleventy.config.js': '',
    'b/.gitignore': '/hidden.md',
    ...posts('hidden/a.md', 'c/hidden.wip.md', 'b/hidden.md', 'a.md', 'b/a.md'),
  });

  site('include those whose data file cannot be read, but not one beside a trace of its name', {
    'hidden.json': '{ "draft": true, }',
    'outage.json': '{"traceId":"a"}\n{"traceId":"b"}',
    ...posts('hidden.md', 'outage.md'),
  });
});
