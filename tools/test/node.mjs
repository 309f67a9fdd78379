/**
 * `npm run test:node`: runs the tests that need no DOM. `-- src/models/kernel` filters them by path, and `-- --record`
 * saves their times.
 */
import { writeFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { run } from 'node:test';
import { parseArgs } from 'node:util';
import { root } from '../paths.mjs';
import { temporaryFolder } from '../serve/bundler.mjs';
import { bundlePath, bundleTests } from './bundle.mjs';
import { testsForNode } from './files.mjs';
import { passesOf } from './passes.mjs';
import { countsLine, printSlowest, showProgress } from './summary.mjs';
import { balanced, recordSeconds } from './times.mjs';

const { values, positionals: asked } = parseArgs({ allowPositionals: true, options: { record: { type: 'boolean' } } });
const files = testsForNode.filter((file) => asked.length === 0 || asked.some((part) => file.includes(part)));
const counts = { passed: 0, failed: 0, skipped: 0 };

function fail(message) {
  console.log(`${message}\n${countsLine({ ...counts, failed: 1 })}`);
  process.exit(1);
}

const unmatched = asked.find((part) => !files.some((file) => file.includes(part)));
if (unmatched) fail(`No test file matches ${unmatched}. Files named *.browser.test.ts run with npx wtr.`);
const bundled = await bundleTests(files, 'node').catch(() => fail('The tests could not be bundled.'));

const folder = temporaryFolder();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
writeFileSync(join(folder, bundlePath), bundled.files.get(bundlePath).contents);

/** Each process compiles the models anew, which takes about a third of its time, so there is only one for each core. */
const groups = balanced(files, availableParallelism());
const scripts = groups.map((group, at) => {
  const script = join(folder, `${at}.mjs`);
  writeFileSync(
    script,
    `import { runFiles } from '../../tools/test/node-process.mjs';
import { load } from './${bundlePath}';
await runFiles(load, ${JSON.stringify(group)});`,
  );
  return script;
});

let sourceMap;

/** Maps bundle positions to the sources on failure, because `--enable-source-maps` slows every process. */
const withSourcePlaces = (text) =>
  text.replace(/file:\S+\/bundled-tests\.js:(\d+)(?::(\d+))?/g, (place, line, column = 1) => {
    sourceMap ??= new SourceMap(JSON.parse(bundled.files.get(`${bundlePath}.map`).text));
    const { originalSource, originalLine, originalColumn } = sourceMap.findEntry(line - 1, column - 1);
    return originalSource ? `${originalSource}:${originalLine + 1}:${originalColumn + 1}` : place;
  });

function printFailure(title, error) {
  const text = withSourcePlaces(error.cause?.stack ?? String(error.cause ?? error.stack ?? error));
  const lines = text
    .split('\n')
    .filter((line) => !/^\s+at .*(node:|node_modules\/|test\/(assert|setup)\.ts|node-process\.mjs)/.test(line));
  console.log(`\n✗ ${title}\n    ${lines.slice(0, 20).join('\n    ')}`);
  if (/ReferenceError: (document|window|customElements|requestAnimationFrame) /.test(text))
    console.log('    A test that needs a DOM belongs in a file named *.browser.test.ts.');
}

const timings = { files: [], tests: [] };

const passes = passesOf(process.env);

/** Each file is an outermost suite. A failure outside of those may come from any file of its process. */
function notePass(passed, name, group) {
  if (!passed) passes.forget(group.includes(name) ? [name] : group);
  else if (group.includes(name)) passes.add(name);
}

function record(passed, { name, skip, details: { type, error, duration_ms: ms } }, title) {
  const isTest = type !== 'suite';
  if (passed && isTest && name !== 'end of file') {
    counts[skip === undefined ? 'passed' : 'skipped'] += 1;
    timings.tests.push({ name: title, ms });
  }
  // Count a failed suite only if it failed for a reason other than its tests.
  if (!passed && (isTest || error.failureType !== 'subtestsFailed')) {
    counts.failed += 1;
    printFailure(title, error);
  }
}

/** Each script has a run of its own, because a shared one holds back a script's results until those before it end. */
async function runScript(script, group) {
  /** The file, suites and test currently being reported. */
  const trail = [];
  for await (const { type, data } of run({ files: [script] })) {
    if (type === 'test:start') trail[data.nesting] = data.name;
    else if (type === 'test:pass' || type === 'test:fail') {
      record(type === 'test:pass', data, [...trail.slice(0, data.nesting), data.name].join(' › '));
      if (data.nesting === 0) notePass(type === 'test:pass', data.name, group);
    } else if (type === 'test:stdout' || type === 'test:stderr') process.stdout.write(withSourcePlaces(data.message));
    else if (type === 'test:diagnostic' && data.message.startsWith('{')) timings.files.push(JSON.parse(data.message));
    // For example, an error thrown after its test ended.
    else if (type === 'test:diagnostic' && /^(Warning|Error):/.test(data.message)) console.log(data.message);
  }
}

process.chdir(root);
const endProgress = showProgress('in Node', files.length, () => timings.files.length);
const ends = await Promise.all(
  scripts.map((script, at) => runScript(script, groups[at]).then(() => Math.round(process.uptime()))),
);
endProgress();
if (ends.length > 1) console.log(`The Node processes ended after ${ends.join(', ')} s.`);

for (const file of files.filter((file) => !timings.files.some(({ name }) => name === file))) {
  counts.failed += 1;
  console.log(`✗ ${file} did not finish`);
}
// The CPU time leaves out waiting, and the work of a process that outlives the file, such as esbuild's.
if (values.record || process.env.DS_RECORD)
  recordSeconds(timings.files.map(({ name, ms, elapsedMs }) => ({ name, ms: Math.max(ms, elapsedMs) })));
printSlowest('Slowest tests in Node', timings.tests);
printSlowest('Slowest files in Node, in CPU time', timings.files);
console.log(countsLine(counts));
process.exitCode = counts.failed === 0 ? 0 : 1;
