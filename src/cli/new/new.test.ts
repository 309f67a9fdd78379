import { assert } from '../../../test/assert.ts';
import { scriptTexts } from '../../story/catalogue/script-texts.ts';
import { version } from '../../story/version.ts';
import { runCommand } from '../main.ts';
import { fs, Workspace } from '../preview/testing.ts';

describe('ds-elements new', () => {
  let space: Workspace;
  const run = (...words: string[]) => runCommand(words, space.machine);
  beforeEach(() => void (space = new Workspace()));
  afterEach(() => space.remove());

  for (const file of ['script.mmd', 'outage.md', 'lesson.md', 'sequence.md', 'protocol.html'])
    it(`writes ${file}, which passes check`, async () => {
      assert.equal(await run('new', file.split('.')[0]!, space.root), 0);
      assert.deepEqual(fs.readdirSync(space.root), [file]);
      assert.equal(await run('check', `${space.root}/${file}`), 0, space.output.join('\n'));
    });

  it('writes the diagram that the tutorial’s image command finds, although the reader has pasted another', async () => {
    const tutorial = fs.readFileSync(new URL('../../../docs/first-post.md', import.meta.url).pathname, 'utf8');
    const [, options = ''] = /ds-elements image outage\.md (.*) --out/.exec(tutorial) ?? [];
    const [post, image] = [`${space.root}/outage.md`, `${space.root}/outage.svg`];
    await run('new', 'outage', space.root);
    fs.writeFileSync(
      post,
      fs.readFileSync(post, 'utf8').replace('```ds', '<ds-hash-ring>A ring.</ds-hash-ring>\n\n$&'),
    );

    assert.equal(
      await run('image', post, ...options.split(' '), '--time', '1s', '--out', image),
      0,
      space.output.join(),
    );
    assert.match(fs.readFileSync(image, 'utf8'), /postgres/);
  });

  it('writes the source of a figure or an introduction, as HTML or in a fence', async () => {
    assert.equal(await run('new', 'Split brain', space.root), 0);
    assert.equal(await run('new', 'ds-network-partition/split-brain', `${space.root}/post.md`), 0);
    assert.equal(await run('new', 'raft-cluster', space.root), 0);
    const read = (file: string) => fs.readFileSync(`${space.root}/${file}`, 'utf8');
    assert.match(
      read('split-brain.html'),
      /^<ds-network-partition\n {4}scenario="none"\n {4}label="Split brain"\n[^>]*>\n {2}During a/,
    );
    assert.equal(read('post.md'), `\`\`\`ds\n${read('split-brain.html')}\`\`\`\n`);
    assert.match(read('raft-cluster.html'), /do="pace \d/);
  });

  it('writes the text of a script, as Mermaid or in a fence', async () => {
    assert.equal(await run('new', 'Write skew', space.root), 0);
    assert.equal(await run('new', 'script/write-skew', `${space.root}/post.md`), 0);
    const read = (file: string) => fs.readFileSync(`${space.root}/${file}`, 'utf8');
    assert.equal(read('write-skew.mmd'), `${scriptTexts.get('write-skew')}\n`);
    assert.equal(read('post.md'), `\`\`\`mermaid\n${read('write-skew.mmd')}\`\`\`\n`);
  });

  it('writes the script example in a fence', async () => {
    for (const file of ['a.mmd', 'post.md']) assert.equal(await run('new', 'script', `${space.root}/${file}`), 0);
    const read = (file: string) => fs.readFileSync(`${space.root}/${file}`, 'utf8');
    assert.equal(read('post.md'), `\`\`\`mermaid\n${read('a.mmd')}\`\`\`\n`);
  });

  it('asks for the element if two have a figure of that name', async () => {
    assert.equal(await run('new', 'single-point-of-failure', space.root), 1);
    assert.match(space.output.join(), /Choose one: cap-theorem\/single-point-of-failure, [a-z-]+\/single/);
  });

  it('suggests a figure for a wrong or partial name', async () => {
    for (const name of ['splt-brain', 'brain']) {
      assert.equal(await run('new', name, space.root), 1);
      assert.match(space.output.splice(0).join(), /Did you mean split-brain\?/);
    }
  });

  it('creates folders and adds the extension', async () => {
    assert.equal(await run('new', 'Outage', `${space.root}/posts/friday`), 0);
    assert.deepEqual(fs.readdirSync(`${space.root}/posts`), ['friday.md']);
  });

  it('never overwrites a file or writes through a symlink', async () => {
    space.write('post.md', 'mine');
    fs.symlinkSync('elsewhere.md', `${space.root}/link.md`);
    for (const name of ['post.md', 'link.md']) assert.equal(await run('new', 'outage', `${space.root}/${name}`), 1);
    assert.match(space.output[0]!, /post\.md already exists\. Give another name/);
    assert.equal(fs.readFileSync(`${space.root}/post.md`, 'utf8'), 'mine');
    assert.deepEqual(fs.readdirSync(space.root).sort(), ['link.md', 'post.md']);
  });

  it('reports an unknown example or a wrong extension', async () => {
    assert.deepEqual([await run('new', 'outtage'), await run('new', 'protocol', `${space.root}/a.md`)], [1, 1]);
    assert.match(space.output.join(), /Did you mean outage\?[^]*ends in \.html/);
  });
});

describe('ds-elements --version', () => {
  it('prints the version', async () => {
    const space = new Workspace();
    space.remove();
    assert.equal(await runCommand(['--version'], space.machine), 0);
    assert.deepEqual(space.output, [version]);
  });
});
