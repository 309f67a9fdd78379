import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import type { Host } from '../host.ts';
import type { Machine } from '../machine.ts';
import { runCommand } from '../main.ts';
import { fs, Workspace } from '../preview/testing.ts';

/** What happens to a build at one of its changes to the disk. */
interface Mishap {
  /** A killed build changes nothing from then on. A locked file makes only that change fail. */
  readonly kind: 'killed' | 'locked';
  readonly at: number;
}

/** Writes as `bin/files.mjs` does, but one step at a time. `machine.test.ts` kills the real one. */
async function machineWith(space: Workspace, mishap: Mishap | null): Promise<Machine> {
  const real = await space.machine.host();
  let steps = 0;
  function step(): void {
    const at = steps++;
    if (mishap && (mishap.kind === 'killed' ? at >= mishap.at : at === mishap.at)) throw new Error(mishap.kind);
  }
  const host: Host = {
    ...real,
    readPackage: (path) => real.readPackage(path.replace('dist/', 'src/')),
    packageStamp: async () => 'stamp',
    inspect: (path) => real.inspect(path === '.' ? space.root : path),
    remove: async (path, root) => (step(), real.remove(path, root)),
    removeLeftovers: async (folder, isDeep) => (step(), real.removeLeftovers(folder, isDeep)),
  };
  const writeAll: Machine['writeAll'] = async (files) => {
    const staged = [...files].map(([path, bytes]) => {
      step();
      const temporary = path.replace(/[^/]*$/, `.ds-elements-${crypto.randomUUID().slice(-12)}.tmp`);
      space.write(temporary.slice(space.root.length), bytes);
      return [temporary, path] as const;
    });
    for (const [temporary, path] of staged) {
      step();
      fs.renameSync(temporary, path);
    }
  };
  return { ...space.machine, ...(mishap && { writeAll }), host: async () => host };
}

describe('a folder that is built again', () => {
  let space: Workspace;
  beforeEach(() => void (space = new Workspace()));
  afterEach(() => space.remove());

  const clear = (...paths: string[]): void =>
    paths.forEach((path) => fs.rmSync(`${space.root}/${path}`, { recursive: true, force: true }));
  const build = async (mishap: Mishap | null = null): Promise<number> =>
    runCommand(['build', `${space.root}/posts`, '--out', `${space.root}/site`], await machineWith(space, mishap));
  /** Each file with its text, and each folder. */
  const contentsOf = (folder: string): string[][] =>
    fs
      .readdirSync(`${space.root}/${folder}`, { recursive: true })
      .sort()
      .map((path) => [path, path.includes('.') ? fs.readFileSync(`${space.root}/${folder}/${path}`, 'utf8') : '']);
  const results = (): string[][] => [...contentsOf('site'), ...contentsOf('.ds-elements-cache')];

  for (const kind of ['killed', 'locked'] as const)
    it(`holds nothing of a private post, if an earlier build ${kind === 'killed' ? 'was killed' : 'failed'} at any step`, async () => {
      // The first steps clean the cache, and their failure does not fail the build.
      for (let at = 0, code = 1; code !== 0 || at < 3; at++) {
        space.write('posts/a.md', 'A');
        space.write('posts/secret/b.md', 'Secret');
        assert.equal(await build(), 0);
        space.write('posts/secret/b.md', '---\nprivate: true\n---\nSecret');
        code = await build({ kind, at });
        assert.equal(await build(), 0);
        assert.ok(!/secret/i.test(results().join()), `step ${at}`);
      }
    });

  it('names a file that cannot be removed, fails, and removes the others', async () => {
    for (const name of ['a', 'b', 'c', 'd']) space.write(`posts/${name}.md`, name);
    await build();
    clear('posts/a.md', 'posts/b.md');
    const machine = await machineWith(space, null);
    const real = await machine.host();
    const remove: Host['remove'] = (path, root) =>
      path.endsWith('/a.html') ? Promise.reject(new Error('permission denied')) : real.remove(path, root);
    const command = ['build', `${space.root}/posts`, '--out', `${space.root}/site`];
    assert.equal(await runCommand(command, { ...machine, host: async () => ({ ...real, remove }) }), 1);
    assert.match(space.output.at(-1)!, /site\/a\.html: cannot be removed: permission denied\. Delete it before/);
    const pages = fs.readdirSync(`${space.root}/site`).filter((name) => name.endsWith('.html'));
    assert.deepEqual(pages.sort(), ['a.html', 'c.html', 'd.html', 'index.html']);
  });

  it('equals a clean build after any edits and interruptions', async () => {
    const edit = fc.record({
      name: fc.constantFrom('a', 'b', 'one/index', 'one/c', 'two/deep/d'),
      state: fc.constantFrom('public', 'public', 'private', 'expired', 'deleted'),
    });
    const mishap = fc.record({ kind: fc.constantFrom('killed', 'locked'), at: fc.integer({ min: 0, max: 40 }) });
    const round = fc.record({
      edits: fc.array(edit, { minLength: 1, maxLength: 4 }),
      mishap: fc.option(mishap, { freq: 3 }),
    });
    const matters = { public: '', private: 'private: true', expired: 'expiryDate: 2001-01-01', deleted: '' };

    const property = fc.asyncProperty(fc.array(round, { minLength: 2, maxLength: 5 }), async (rounds) => {
      clear('posts', 'site', '.ds-elements-cache');
      space.write('posts/always.md', 'Text');
      for (const [at, { edits, mishap: met }] of rounds.entries()) {
        for (const { name, state } of edits) {
          space.write(`posts/${name}-${at}.svg`, `<svg id="${name}"/>`);
          const text = `Version ${at} <!-- Comment --> ![](/${name}-${at}.svg)`;
          space.write(`posts/${name}.md`, `---\ntitle: ${name}\n${matters[state]}\n---\n${text}`);
          if (state === 'deleted') clear(`posts/${name}.md`);
        }
        await build(met);
      }
      assert.equal(await build(), 0, space.output.at(-1));
      const rebuilt = results();
      clear('site', '.ds-elements-cache');
      await build();
      assert.deepEqual(rebuilt, results());
      assert.ok(!rebuilt.join().includes('Comment'));
    });
    await fc.assert(property, { seed: 1, numRuns: 20 });
  });
});
