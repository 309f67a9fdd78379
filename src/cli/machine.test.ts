import { assert } from '../../test/assert.ts';
import { fs, Workspace } from './preview/testing.ts';
import { bytes, process, runNode } from './testing.ts';

const machineUrl = new URL('../../bin/machine.mjs', import.meta.url).href;

describe('the real machine', () => {
  let space: Workspace;
  beforeEach(() => void (space = new Workspace()));
  afterEach(() => space.remove());
  const names = (): string[] => fs.readdirSync(space.root).sort();
  const text = (name: string): string => fs.readFileSync(`${space.root}/${name}`, 'utf8');
  const run = (code: string, shell?: string) =>
    runNode(`import { machine } from '${machineUrl}'; ${code}`, space.root, shell);

  it('changes no file and leaves no folder if one of several files cannot be written', async () => {
    space.write('old', 'before');
    const files = ['old', 'new/deep/a', 'old/b'].map((name) => [`${space.root}/${name}`, bytes('after')] as const);
    const message = await space.machine.writeAll(files).catch(String);
    assert.match(String(message), /old\/b: cannot be written: a part of the path is a file, not a folder$/);
    assert.deepEqual([names(), text('old')], [['old'], 'before']);
  });

  it('writes through a symbolic link whose target is missing, and to the longest name', async () => {
    const long = 'a'.repeat(255);
    fs.symlinkSync(long, `${space.root}/link`);
    await space.machine.write(`${space.root}/link`, bytes('new'));
    assert.deepEqual([names(), text(long)], [[long, 'link'], 'new']);
  });

  it('prints control characters as escapes that JSON reads back', async () => {
    const { stdout, stderr } = await run(`machine.print('"\\x1b\\x9b\\r"'); machine.complain('%d\\x07\\ta\\r\\nb')`);
    assert.deepEqual([stdout, stderr], ['"\\u001b\\u009b\\u000d"\n', '%d\\u0007\ta\r\nb\n']);
  });

  // Windows has no signals to send, no `sh` and no limit on the size of a file.
  if (process.platform === 'win32') return;

  it('leaves nothing behind on Ctrl+C', async () => {
    const { signal } = await run(`await machine.writeAll((function* () {
      yield ['site/a', 'a'];
      process.kill(process.pid, 'SIGINT');
      for (;;) yield ['site/b', 'b'];
    })());`);
    assert.deepEqual([signal, names()], ['SIGINT', []]);
  });

  it('removes the temporary files of a killed command, but not those of a running one', async () => {
    const { signal } = await run(`await machine.writeAll((function* () {
      yield ['site/deep/a', 'a'];
      process.kill(process.pid, 'SIGKILL');
    })());`);
    assert.deepEqual([signal, fs.readdirSync(`${space.root}/site/deep`).length], ['SIGKILL', 1]);
    const { stderr } = await run(`import { execFileSync } from 'node:child_process';
      const clean = "import { machine } from '${machineUrl}'; await (await machine.host()).removeLeftovers('site', true)";
      await machine.writeAll((function* () {
        yield ['site/b', 'b'];
        execFileSync(process.execPath, ['--input-type=module', '-e', clean]);
      })());`);
    assert.deepEqual([stderr, fs.readdirSync(`${space.root}/site`)], ['', ['b']]);
  });

  it('removes an old temporary file whose process id is in use again, and no file of the author', async () => {
    await run(`import fs from 'node:fs';
      const old = '.ds-elements-' + process.ppid + '-0123456789ab.tmp';
      for (const name of [old, '.ds-elements-0123456789ab.tmp', '.ds-elements-notes.tmp']) fs.writeFileSync(name, '');
      fs.utimesSync(old, 0, 0);
      await (await machine.host()).removeLeftovers('.', false);`);
    assert.deepEqual(names(), ['.ds-elements-notes.tmp']);
  });

  it('leaves no part of a new file that is too large', async () => {
    const create = `await (await machine.host()).create('posts/a.md', 'a'.repeat(9000))`;
    const { stdout } = await run(
      `try { ${create} } catch (error) { console.log(error.message) }`,
      'ulimit -f 1; exec "$@"',
    );
    assert.deepEqual([stdout, names()], ['the file is larger than the system allows\n', []]);
  });

  it('reports output that was written only in part', async () => {
    const { stderr } = await run(`machine.print('a'.repeat(9000))`, 'ulimit -f 1; exec "$@" > out');
    assert.match(stderr, /The output cannot be written: the file is larger than the system allows/);
  });

  it('is quiet when the reader of a pipe stops', async () => {
    const { stderr, stdout } = await run(`machine.print('a\\n'.repeat(1e6))`, '"$@" | head -1');
    assert.deepEqual([stderr, stdout], ['', 'a\n']);
  });
});
