import { assert } from '../../test/assert.ts';
import { version } from '../story/version.ts';
import { runCommand } from './main.ts';
import { fs, Workspace } from './preview/testing.ts';

describe('ds-elements new', () => {
  let space: Workspace;
  const run = (...words: string[]) => runCommand(words, space.machine);
  beforeEach(() => void (space = new Workspace()));
  afterEach(() => space.remove());

  for (const file of ['outage.md', 'lesson.md', 'sequence.md', 'protocol.html'])
    it(`writes ${file}, which passes check`, async () => {
      assert.equal(await run('new', file.split('.')[0]!, space.root), 0);
      assert.deepEqual(fs.readdirSync(space.root), [file]);
      assert.equal(await run('check', `${space.root}/${file}`), 0, space.output.join('\n'));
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
