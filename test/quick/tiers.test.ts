import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { assert } from '../assert.ts';

const root = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const { balanced, longestFirst, recordedSeconds } = await import(new URL('tools/test/times.mjs', root).href);

const lines = (command: string, ...args: string[]): string[] =>
  execFileSync(command, args, { cwd: root, encoding: 'utf8' }).trim().split('\n');

/** The files that a script of package.json would run. */
function filesOf(script: string, ...args: string[]): string[] {
  const [, ...words] = JSON.parse(read('package.json')).scripts[script].split(' ');
  return lines(process.execPath, ...words, '--list', ...args);
}

const [quick, slow, site] = [filesOf('test'), filesOf('test:slow'), filesOf('test:site')];

const seconds = recordedSeconds();
const secondsOf = (files: readonly string[]): number => files.reduce((sum, file) => sum + (seconds[file] ?? 0), 0);
const mostSeconds = { gate: 3000, file: 45 };
const cure = 'Keep every subject, and spread the widths, themes and languages over them with pairs().';

describe('the tiers of the tests', () => {
  it('have every test file in the repository exactly once', () => {
    const all = readdirSync(root, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !/^(?:\.|node_modules$)/.test(entry.name))
      .flatMap(({ name }) => readdirSync(new URL(name, root), { recursive: true }).map((path) => `${name}/${path}`))
      .filter((path) => /\.test\.[cm]?[jt]s$/.test(path))
      .map((path) => path.replaceAll('\\', '/'));
    assert.ok(quick.length > 0 && slow.length > 0 && site.length > 0);
    assert.deepEqual([...quick, ...slow, ...site].sort(), all.sort());
  });

  it('keep the golden runs, the translations and a pass through every element and the main pages in the quick one', () => {
    for (const name of ['golden-models.browser', 'languages', 'elements.browser', 'pages.browser'])
      assert.ok(quick.includes(`test/quick/${name}.test.ts`), name);
  });

  it('have a quick Node file in the quick one, and a slow Node file in the slow one, wherever the file is', () => {
    for (const file of ['src/story/markup/change.test.ts', 'test/sample.test.ts'])
      assert.ok(quick.includes(file), file);
    for (const file of ['src/editor/code/offer.test.ts', 'test/acceptance/truth/truth.test.ts'])
      assert.ok(slow.includes(file), file);
  });

  it('have only browser files in that of the site', () => {
    assert.ok(site.includes('test/editor/shell.browser.test.ts'));
    for (const file of site) assert.match(file, /\.browser\.test\.ts$/);
  });

  it('all run on GitHub, for each change and each release', () => {
    for (const name of ['test', 'publish'])
      assert.match(read(`.github/workflows/${name}.yml`), /npm test$[^]*npm run test:slow$[^]*npm run test:site$/m);
  });

  it('have the build and the size limits between the two that the gate runs, so that those fail early', () => {
    const commands = read('.ci/run').match(/^npm .+/gm);
    assert.deepEqual(commands, ['npm test', 'npm run build', 'npm run size', 'npm run test:slow']);
  });

  it('have their part in the tests of one diagram', () => {
    const files = filesOf('test', '--only', 'hash-ring');
    for (const file of ['test/acceptance/figures/stories.test.ts', 'test/acceptance/truth/truth.test.ts'])
      assert.ok(files.includes(file), file);
  });

  it('can be cut into shards of about equal time, which have every file once', () => {
    const shards = [1, 2, 3, 4].map((shard) => filesOf('test:slow', '--shard', `${shard}/4`));
    assert.deepEqual(shards.flat().sort(), [...slow].sort());
    for (const shard of shards) assert.closeTo(secondsOf(shard) / secondsOf(slow), 0.25, 0.03);
  });
});

describe('the gate', () => {
  const files = [...quick, ...slow];

  it('has a recorded time for each of its files, so that none is left out of the sum', () => {
    const missing = files.filter((file) => !(file in seconds));
    assert.ok(missing.length === 0, `Record the times of new files: npm test -- --record ${missing.join(' ')}`);
  });

  it(`takes at most ${mostSeconds.gate} recorded seconds`, () => {
    const sum = Math.round(secondsOf(files));
    assert.ok(sum <= mostSeconds.gate, `It takes ${sum} s. Make room by shortening another test. ${cure}`);
  });

  it(`has no file that takes more than ${mostSeconds.file} recorded seconds`, () => {
    const long = files.filter((file) => seconds[file] > mostSeconds.file);
    assert.ok(long.length === 0, `Shorten ${long.join(', ')}. ${cure}`);
  });
});

describe('a resumed run', () => {
  // Each engine has its own passes, so a made-up one keeps these apart from those of the run that this test is in.
  const engine = `resumed-${process.pid}`;
  const { NODE_TEST_CONTEXT: _context, DS_RECORD: _record, DS_ONLY: _only, DS_DEEP: _deep, ...inherited } = process.env;
  const runner = (...args: string[]): string =>
    execFileSync(process.execPath, ['tools/test/test.mjs', ...args], {
      cwd: root,
      encoding: 'utf8',
      env: { ...inherited, DS_ENGINE: engine },
    });
  after(() => rmSync(new URL(`.cache/passed-tests/${engine}`, root), { recursive: true, force: true }));

  it('leaves out the files that have passed, and says so', () => {
    const [first, second] = ['test/sample.test.ts', 'test/exceptions.test.ts'];
    runner(first);
    assert.equal(runner('--list', '--resume', first, second), `${second}\n`);
    assert.equal(runner('--list', first), `${first}\n`);
    assert.match(runner('--resume', first), /^Not repeated: 1 /m);
  });
});

describe('the browser files', () => {
  it('start in the order of their times, with the longest first', () => {
    assert.deepEqual(longestFirst(['new', 'a', 'b', 'c'], { a: 5, b: 50, c: 10 }), ['b', 'c', 'a', 'new']);
  });
});

describe('the Node processes', () => {
  it('get about equal times, with every file in its order', () => {
    const times = { a: 50, b: 10, c: 10, d: 28 };
    assert.deepEqual(balanced(['a', 'b', 'c', 'd', 'new'], 2, times), [['a'], ['b', 'c', 'd', 'new']]);
    assert.deepEqual(balanced(['b', 'c', 'd', 'a'], 2, times), [['b', 'c', 'd'], ['a']]);
    assert.deepEqual(balanced(['a'], 8, times), [['a']]);
  });

  it('are balanced by the times of files that exist', () => {
    const files = Object.keys(seconds);
    assert.ok(files.length > 0);
    assert.deepEqual(
      files.filter((file) => !existsSync(new URL(file, root))),
      [],
      'rename or remove these in tools/test/seconds.json',
    );
  });
});
