/** Checks source files for length, import cycles and what they load. Runs in Node. */
import { playedSlugs } from '../src/story/markup/tags.ts';
import { assert } from './assert.ts';

const mostLines = 400;

const isTest = (path: string): boolean => /\.test\.ts$|\btesting\b/.test(path);

/** Tests, test helpers and string tables are exempt. */
const isAside = (path: string): boolean => isTest(path) || /\/languages\/[^/]+\//.test(path);

/** File contents, keyed by path from the repo root. */
async function readSources(isLeftOut = isAside): Promise<ReadonlyMap<string, string>> {
  // A variable specifier stops bundlers and dev servers from resolving it for the browser.
  const name = 'node:fs';
  const { readdirSync, readFileSync } = (await import(name)) as {
    readdirSync(path: URL, options: { readonly recursive: true }): string[];
    readFileSync(path: URL, encoding: 'utf8'): string;
  };
  const src = new URL('../src/', import.meta.url);
  const paths = readdirSync(src, { recursive: true }).map((path) => path.replaceAll('\\', '/'));
  return new Map(
    paths
      .filter((path) => path.endsWith('.ts') && !isLeftOut(path))
      .map((path) => [`src/${path}`, readFileSync(new URL(path, src), 'utf8')]),
  );
}

const resolved = (path: string, specifier: string): string => new URL(specifier, `file:///${path}`).pathname.slice(1);

/** The files that a file imports or re-exports, including type imports but not dynamic ones. */
function importsOf(path: string, text: string): string[] {
  const statements = text.matchAll(/^(?:import|export)\s(?:[^'";]*?\sfrom\s)?'(\.[^']+)';/gms);
  return [...statements].map(([, to]) => resolved(path, to!));
}

/** The files that a file names in `import('…')`, whether as a dynamic import or as a type. */
function inlineImportsOf(path: string, text: string): string[] {
  const calls = text.matchAll(/\bimport\(\s*(?:\/\*.*?\*\/\s*)*'(\.[^']+)'/g);
  return [...calls].map(([, to]) => resolved(path, to!));
}

/** The files that a file depends on through imports of any kind. */
function dependenciesOf(path: string, text: string): string[] {
  return [...importsOf(path, text), ...inlineImportsOf(path, text)];
}

/** The files that a file may load when it runs: static and dynamic imports, but not type imports. */
function loadedBy(path: string, text: string): string[] {
  return dependenciesOf(path, text.replace(/^(?:import|export) type\b/gm, ''));
}

/** The shortest chains of imports that lead from `roots` into `base` or `attached`. */
function chainsToPageCode(sources: ReadonlyMap<string, string>, roots: readonly string[]): string[] {
  const isPageCode = (path: string): boolean => /^src\/elements\/(base|attached)\//.test(path);
  const chains = new Map(roots.map((path) => [path, path]));
  // The iterator also visits the entries that are added on the way.
  for (const [path, chain] of chains) {
    if (isPageCode(path)) continue;
    for (const to of loadedBy(path, sources.get(path) ?? '')) if (!chains.has(to)) chains.set(to, `${chain} → ${to}`);
  }
  return [...chains].filter(([path]) => isPageCode(path)).map(([, chain]) => chain);
}

/** Returns an import cycle, with its first file repeated at the end, or null. */
function circleIn(imports: ReadonlyMap<string, ReadonlySet<string>>): readonly string[] | null {
  const left = new Map(imports);
  const next = (path: string): string | undefined => [...left.get(path)!].find((to) => left.has(to));
  // Repeatedly remove files with no remaining imports, since they cannot be in a cycle.
  for (let size = -1; size !== left.size;) {
    size = left.size;
    for (const path of left.keys()) if (next(path) === undefined) left.delete(path);
  }
  const way = [...left.keys()].slice(0, 1);
  while (way.length > 0) {
    const to = next(way.at(-1)!)!;
    const from = way.indexOf(to);
    way.push(to);
    if (from >= 0) return way.slice(from);
  }
  return null;
}

/** A message that shows one cycle of imports of any kind and says how to break it. Empty if there is none. */
function describeCycle(sources: ReadonlyMap<string, string>): string {
  const imports = new Map([...sources].map(([path, text]) => [path, new Set(dependenciesOf(path, text))]));
  const cycle = circleIn(imports);
  if (!cycle) return '';
  return (
    `These files form an import cycle, counting type imports and dynamic imports:\n  ${cycle.join('\n  → ')}\n` +
    'If a file imports its owner for a type, declare an interface with only what it needs, as ' +
    'src/elements/base/parts.contract.ts does. If two files share code, move it to a file that both import.'
  );
}

/** The imports of every kind between the folders of `base`. A file outside any folder counts as one of its own. */
function importsInBase(sources: ReadonlyMap<string, string>): Map<string, Set<string>> {
  const folderOf = (path: string): string | undefined => /^src\/elements\/base\/([^/]+)/.exec(path)?.[1];
  const imports = new Map<string, Set<string>>();
  for (const [path, text] of sources) {
    const from = folderOf(path);
    if (!from) continue;
    const folders = dependenciesOf(path, text).flatMap((to) => folderOf(to) ?? []);
    imports.set(from, new Set([...(imports.get(from) ?? []), ...folders.filter((to) => to !== from)]));
  }
  return imports;
}

describe('the sources', () => {
  it(`have at most ${mostLines} lines per file, except tests, string tables and generated figures`, async () => {
    const lines = [...(await readSources())]
      .filter(([, text]) => !text.startsWith('// Generated by `npm run figures`'))
      .map(([path, text]) => [path, text.split('\n').length - 1] as const);
    assert.deepEqual(
      lines.filter(([, count]) => count > mostLines).map(([path, count]) => `${path}: ${count}`),
      [],
      'one job a file: move what is a job of its own into a file named after it',
    );
  });

  it('have no import cycles, including type and dynamic imports', async () => {
    const message = describeCycle(await readSources(isTest));
    if (message) assert.fail(message);
  });

  it('have no import cycles between the folders of base, including type and dynamic imports', async () => {
    const imports = importsInBase(await readSources());
    assert.ok(imports.get('ui')?.has('stage'));
    assert.equal(circleIn(imports)?.join(' → ') ?? '', '', 'declare an interface in the lower folder, and pass it in');
  });

  it('load no page code from a concept or a command, even indirectly', async () => {
    const sources = await readSources(isTest);
    const paths = [...sources.keys()];
    const concepts = paths.filter((path) => path.endsWith('.concept.ts'));
    const commands = paths.filter((path) => path.startsWith('src/cli/'));
    assert.equal(concepts.length, [...playedSlugs, 'protocol'].length);
    assert.ok(commands.includes('src/cli/main.ts'));
    assert.deepEqual(
      chainsToPageCode(sources, [...concepts, ...commands]),
      [],
      'pass in what needs a page, or move the code to src/story',
    );
  });

  it('load no command for --version or --help', async () => {
    const sources = await readSources();
    const loaded = new Set(['src/cli/main.ts']);
    for (const path of loaded)
      for (const to of importsOf(path, sources.get(path)!.replace(/^import type\b/gm, ''))) loaded.add(to);
    assert.deepEqual(
      [...loaded],
      ['src/cli/main.ts', 'src/story/version.ts', 'src/document/errors.ts', 'src/cli/usage.ts'],
    );
  });

  it('are followed through static imports, dynamic imports and re-exports, but not type imports', () => {
    const sources = new Map([
      ['src/cli/a.ts', "import { b } from './b.ts';\nimport type { T } from '../elements/base/types.ts';"],
      ['src/cli/b.ts', "export const b = () => import('./c.ts');"],
      ['src/cli/c.ts', "export { page } from '../elements/base/page.ts';"],
    ]);
    assert.deepEqual(chainsToPageCode(sources, ['src/cli/a.ts']), [
      'src/cli/a.ts → src/cli/b.ts → src/cli/c.ts → src/elements/base/page.ts',
    ]);
  });
});

describe('the check for import cycles', () => {
  /** A page imports a diagram, whose strip loads a chart on demand. */
  const withChart = (chart: string): ReadonlyMap<string, string> =>
    new Map([
      ['src/page.ts', "import './base/diagram.ts';"],
      ['src/base/diagram.ts', "import type { Contract } from './contract.ts';\nimport { load } from './strip.ts';"],
      ['src/base/contract.ts', 'export interface Contract {}'],
      ['src/base/strip.ts', "export const load = () => import('../chart/chart.ts');"],
      ['src/chart/chart.ts', chart],
    ]);

  const waysBack = {
    'a static import': "import { Diagram } from '../base/diagram.ts';",
    'an import for side effects': "import '../base/diagram.ts';",
    'a type import on several lines': "import type {\n  Diagram,\n} from '../base/diagram.ts';",
    'a re-export': "export * from '../base/diagram.ts';",
    'a dynamic import': "const load = () => import('../base/diagram.ts');",
    'a dynamic import with a comment': "const load = () => import(/* @vite-ignore */ '../base/diagram.ts');",
    'an inline type': "let diagram: import('../base/diagram.ts').Diagram;",
  };
  for (const [way, chart] of Object.entries(waysBack))
    it(`shows the cycle and its cure when ${way} closes it`, () => {
      assert.match(
        describeCycle(withChart(chart)),
        /:\s+\S+diagram\.ts\s+→ \S+strip\.ts\s+→ \S+chart\.ts\s+→ \S+diagram\.ts\n.*declare an interface/,
      );
    });

  it('accepts two files that share an interface', () => {
    assert.equal(describeCycle(withChart("import type { Contract } from '../base/contract.ts';")), '');
  });
});
