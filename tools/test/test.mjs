/**
 * `npm test`: checks format, lint, types and docs, and runs the quick tier of the tests, in Node or in a browser.
 *
 * - `npm run test:slow`: the other tests of the gate
 * - `npm run test:site`: the browser tests of the guide, the gallery, the docs and the editor
 * - `npm test -- src/scene`: the test files of any tier whose path contains that
 * - `npm test -- --only raft-cluster`: the tests of one diagram in any tier, with its part of the shared sweeps
 * - `npm run test:slow -- --shard 1/4`: the first of four parts that take about equal times
 * - `npm run test:slow -- --resume`: only the files and checks that failed in their last run, or did not get their turn
 * - `npm test -- --list`: prints the test files instead of running them
 * - `npm test -- --record`: saves the times of the files that ran, and leaves out the static checks, which would slow them
 * - `npm test -- --built test/hosts`: serves /cdn/ from the built files
 * - `npm run test:firefox`: every browser test in an installed Firefox; `-- src/scene` selects some
 * - `npm run test:webkit`: the same in WebKitGTK
 */
import { spawn } from 'node:child_process';
import { availableParallelism, constants, getPriority, setPriority } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { slugs } from '../build/entries.mjs';
import { root } from '../paths.mjs';
import { testsOf } from './element-tests.mjs';
import { tests, testsBelow, testsForNode } from './files.mjs';
import { passesOf } from './passes.mjs';
import { countsLine } from './summary.mjs';
import { tiers } from './tiers.mjs';
import { balanced, longestFirst } from './times.mjs';

function refuse(message) {
  console.error(message);
  process.exit(1);
}

const flag = { type: 'boolean' };
const { values: options, positionals: asked } = parseArgs({
  allowPositionals: true,
  options: {
    slow: flag,
    site: flag,
    list: flag,
    built: flag,
    record: flag,
    resume: flag,
    firefox: flag,
    webkit: flag,
    only: { type: 'string' },
    shard: { type: 'string', default: '1/1' },
  },
});
const engine = ['firefox', 'webkit'].find((name) => options[name]);
const parts = engine && asked.length === 0 ? ['.browser.test.ts'] : asked;
const only = (options.only ?? process.env.DS_ONLY)?.toLowerCase().replace(/^ds-/, '');
if (only !== undefined && !slugs().includes(only))
  refuse(`--only: there is no diagram "${only}". Use one of: ${slugs().join(', ')}.`);
if (options.record && (only || engine || options.built || process.env.DS_DEEP))
  refuse('--record saves the times of an ordinary run. Leave out --only, --built, DS_DEEP and the engine.');
const [, shard, shards] = /^([1-9]\d*)\/([1-9]\d{0,2})$/.exec(options.shard)?.map(Number) ?? [];
if (!(shard <= shards)) refuse(`--shard: "${options.shard}" is not a shard. Write 1/4 for the first of four.`);

const module = (path) => join(root, 'node_modules', path);
const types = (project) => [module('typescript-7/bin/tsc'), '-p', project, '--noEmit', '--singleThreaded'];
const inNode = (files) => ['tests in Node', ['tools/test/node.mjs', ...files]];
const inBrowser = (files) => ['tests in a browser', [module('@web/test-runner/dist/bin.js'), ...longestFirst(files)]];
/** The longest come first, so that no core is idle at the end. */
const staticChecks = {
  docs: ['tools/check/docs.mjs'],
  types: types('test/tsconfig.json'),
  lint: [module('oxlint/bin/oxlint')],
  'browser compatibility': ['tools/check/browsers.mjs'],
  format: [module('oxfmt/bin/oxfmt'), '--check'],
  'types of the models, without the DOM': types('src/models/tsconfig.json'),
  'types of the story, without the DOM': types('src/story/tsconfig.json'),
  'types of the demo': types('demo/tsconfig.json'),
  'element lists': ['tools/build/element-lists.mjs', '--check'],
};

const env = {
  // esbuild and the native TypeScript compiler are Go programs. This trades memory for less garbage collection.
  GOGC: '400',
  ...process.env,
  ...(options.built && { DS_BUILT: '1' }),
  ...(options.record && { DS_RECORD: '1' }),
  ...(only && { DS_ONLY: only }),
  ...(engine && { DS_ENGINE: engine }),
};
const passes = passesOf(env);
const counts = { passed: 0, failed: 0, skipped: 0 };
const failed = [];

/** Runs a script; a closing line such as `12 passed, 1 failed` is added to the counts. */
function run([title, args], { background = false } = {}) {
  const started = Date.now();
  return new Promise((resolve) => {
    const child = spawn(process.execPath, args, { cwd: root, env });
    if (background) setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
    let closing = [];
    // Whole lines, so that those of different scripts do not mix.
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on('line', (text) => {
        const line = stripVTControlCharacters(text);
        closing = /(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/.exec(line) ?? closing;
        console.log(line);
      });
    child.on('close', (code) => {
      for (const [at, name] of Object.keys(counts).entries()) counts[name] += Number(closing[at + 1] ?? 0);
      const seconds = ((Date.now() - started) / 1000).toFixed(1);
      console.log(`${code === 0 ? '✓' : '✗'} ${title} (${seconds} s)`);
      if (code === 0 && title in staticChecks) passes.add(title);
      if (code !== 0) {
        failed.push(title);
        if (!(Number(closing[2]) > 0)) counts.failed += 1;
      }
      resolve();
    });
  });
}

/** Runs one check per core at low priority, to use the time that the browser spends waiting for frames. */
async function inBackground(checks) {
  const waiting = [...checks];
  const worker = async () => {
    for (let check = waiting.shift(); check; check = waiting.shift()) await run(check, { background: true });
  };
  await Promise.all(Array.from({ length: availableParallelism() }, worker));
}

for (const part of parts.filter((part) => testsBelow(part).length === 0)) {
  console.error(`No test file matches ${part}.`);
  counts.failed += 1;
}

const tier = parts.length > 0 || only ? undefined : (['slow', 'site'].find((name) => options[name]) ?? 'quick');
const matching = parts.length > 0 ? [...new Set(parts.flatMap(testsBelow))] : (tiers[tier] ?? tests);
const { own = matching, shared = [] } = only ? testsOf(only, matching) : {};
const files = matching.filter((file) => own.includes(file) || shared.includes(file));

let resumed = 0;

/** The files or checks of this shard that have to run. Each kind is divided separately, so that a shard uses every core. */
function due(names) {
  const inShard = balanced(names, shards)[shard - 1] ?? [];
  const left = inShard.filter((name) => !(options.resume && passes.has(name)));
  resumed += inShard.length - left.length;
  return left;
}

const forNode = due(engine ? [] : files.filter((file) => testsForNode.includes(file)));
const forBrowser = due(files.filter((file) => !testsForNode.includes(file)));
const checks = due(tier === 'quick' && !options.record ? Object.keys(staticChecks) : []);
if (options.list) {
  const list = files.filter((file) => forNode.includes(file) || forBrowser.includes(file));
  await new Promise((resolve) => process.stdout.write(list.map((file) => `${file}\n`).join(''), resolve));
  process.exit(counts.failed === 0 ? 0 : 1);
}

passes.forget([...forNode, ...forBrowser, ...checks]);
const browser = forBrowser.length > 0 && run(inBrowser(forBrowser));
// A browser file is recorded in elapsed time, which would otherwise count the work of the Node files a second time.
if (options.record) await browser;
const others = [...(forNode.length > 0 ? [inNode(forNode)] : []), ...checks.map((name) => [name, staticChecks[name]])];
await Promise.all([browser, inBackground(others)]);

if (only && counts.passed + counts.failed + resumed === 0) {
  console.error(`No test in ${parts.join(', ')} concerns ${only}.`);
  counts.failed += 1;
}

console.log();
if (failed.length > 0) console.log(`Failed: ${failed.join(', ')}. To repeat only what failed, add --resume.`);
if (resumed > 0) console.log(`Not repeated: ${resumed} files and checks that passed when they last ran.`);
const duration = `${Math.floor(process.uptime() / 60)} min ${Math.floor(process.uptime() % 60)} s`;
console.log(`In ${duration}: ${countsLine(counts)}`);
if (tier === 'quick')
  console.log(`Left out:
- ${tiers.slow.length} slow test files, which check the elements in a browser, every diagram's sentences and pictures, and whole posts. To run them: npm run test:slow
- ${tiers.site.length} test files that use the guide, the gallery, the docs and the editor in a browser. To run them: npm run test:site
- The validation of the telemetry exports, which needs promtool and Python. To run it: npm run test:tools`);
process.exitCode = counts.failed === 0 ? 0 : 1;
