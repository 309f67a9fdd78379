/** The suites of `npm run test:deep`. They are derived from the models and diagrams, so none can be left out. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { SwarmOptions, SwarmReport } from '../src/models/kernel/testing.ts';
import { lookDeep } from './acceptance/legibility/check-scenarios.ts';
import { lessons, problemsOf } from './acceptance/site/outages.ts';
import { compareDeep, groups } from './acceptance/runs/theory.ts';
import { verifyDeep } from './acceptance/truth/support/oracles.ts';
import { slugs } from './golden.ts';

export interface Suite {
  readonly kind: 'swarms' | 'truth' | 'whole' | 'outages' | 'theory' | 'combinations';
  readonly name: string;
  /** For a suite whose seeds are long runs of a fixed length, the most seeds that it runs. */
  readonly mostSeeds?: number;
  /** Runs one seed. Returns the failure, or null. */
  readonly run: (seed: number, events: number) => Promise<string | null> | string | null;
}

const filesIn = (folder: string): string[] =>
  readdirSync(new URL(folder, import.meta.url), { recursive: true, encoding: 'utf8' }).map((path) =>
    path.replaceAll('\\', '/'),
  );

/**
 * The names of the swarms, given the paths in `src/models` and `test/swarms`. A model can have further swarms in a
 * folder of its name. @throws If a model has none of its own.
 */
export function swarmsIn(paths: readonly string[], swarmPaths: readonly string[]): string[] {
  const swarms = swarmPaths.flatMap((path) => /^(.+)\.ts$/.exec(path)?.[1] ?? []).sort();
  const models = paths.flatMap((path) => /^([^/]+)\//.exec(path)?.[1] ?? []);
  // src/protocols/protocols.test.ts runs the definitions of the collection under random faults.
  const missing = models.find(
    (model) => model !== 'kernel' && !paths.includes(`${model}/definition.js`) && !swarms.includes(model),
  );
  if (missing) throw new Error(`Every model needs a swarm. Add test/swarms/${missing}.ts.`);
  return swarms;
}

/** The diagrams that have an oracle, given the paths in `test/acceptance/truth`. @throws Unless all of them do. */
export function oraclesIn(paths: readonly string[]): readonly string[] {
  const missing = slugs.find((slug) => !paths.includes(`${slug}/oracle.ts`));
  if (missing) throw new Error(`Every diagram needs an oracle. Add test/acceptance/truth/${missing}/oracle.ts.`);
  return slugs;
}

/** Raft's swarm throws instead of listing its failures. */
type RunSwarm = (options: SwarmOptions) => Pick<SwarmReport, 'events'> & Partial<SwarmReport>;

export async function loadSwarm(name: string): Promise<RunSwarm> {
  const { runSwarm } = (await import(`./swarms/${name}.ts`)) as { readonly runSwarm?: RunSwarm };
  if (!runSwarm) throw new Error(`test/swarms/${name}.ts must export runSwarm.`);
  return runSwarm;
}

/** Runs every test file with all the combinations that `sample()` and `pairs()` otherwise leave out. */
function runEveryCombination(): string | null {
  const runner = fileURLToPath(new URL('../tools/test/test.mjs', import.meta.url));
  const env = { ...process.env, DS_DEEP: '1' };
  const { status } = spawnSync(process.execPath, [runner, '.test.ts'], { env, stdio: 'inherit' });
  return status === 0 ? null : 'The tests that failed are listed above.';
}

export const allSuites = (): Suite[] => [
  ...swarmsIn(filesIn('../src/models/'), filesIn('./swarms/')).map((name): Suite => ({
    kind: 'swarms',
    name,
    async run(seed, events) {
      const report = (await loadSwarm(name))({ schedules: 1, firstSeed: seed, events });
      return report.failures?.[0]?.message ?? (report.events > 0 ? null : 'nothing was run');
    },
  })),
  ...oraclesIn(filesIn('./acceptance/truth/')).map((slug): Suite => ({
    kind: 'truth',
    name: `truth/${slug}`,
    run: (seed, events) => verifyDeep(slug, seed, events),
  })),
  ...slugs.map((slug): Suite => ({
    kind: 'whole',
    name: `whole/${slug}`,
    mostSeeds: 10,
    run: (seed) => lookDeep(slug, seed),
  })),
  ...Object.keys(lessons).map((id): Suite => ({
    kind: 'outages',
    name: `outages/${id}`,
    mostSeeds: 10,
    run: async (seed) => (await problemsOf(id, seed)).join('; ') || null,
  })),
  ...[...groups].map(([group, cases]): Suite => ({
    kind: 'theory',
    name: `theory/${group}`,
    mostSeeds: cases.length,
    run: (seed) => compareDeep(group, seed),
  })),
  { kind: 'combinations', name: 'combinations', mostSeeds: 1, run: runEveryCombination },
];

/**
 * The suites that the words name, by kind, name or folder. No words select all.
 *
 * @param isExact - Selects by name only, so that `system` leaves out `system/fleet`.
 * @throws If a word names no suite.
 */
export function selectSuites(words: readonly string[], isExact = false): Suite[] {
  const suites = allSuites();
  const matches = ({ kind, name }: Suite, word: string): boolean =>
    name === word || (!isExact && (kind === word || name.startsWith(`${word}/`)));
  const unknown = words.find((word) => !suites.some((suite) => matches(suite, word)));
  if (unknown !== undefined) {
    const known = new Set(suites.flatMap(({ kind, name }) => [kind, name]));
    throw new Error(`Unknown test "${unknown}". Use one of: ${[...known].join(', ')}.`);
  }
  return suites.filter((suite) => words.length === 0 || words.some((word) => matches(suite, word)));
}
