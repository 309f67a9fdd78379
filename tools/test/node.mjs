/** `npm run test:node`: the tests that need no page, under Node; `-- src/models/kernel` only those below a path. */
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { testsForNode } from './files.mjs';

const asked = process.argv.slice(2);
const files =
  asked.length === 0 ? testsForNode : testsForNode.filter((file) => asked.some((part) => file.includes(part)));
if (files.length === 0) {
  console.log('No test file matches.\n0 passed, 1 failed');
  process.exit(1);
}

/** A process takes a handful of files: each loads hooks and models anew. */
const processes = Math.min(16, files.length);
mkdirSync(join(root, '.cache'), { recursive: true });
const folder = mkdtempSync(join(root, '.cache', 'tests-'));
const handfuls = Array.from({ length: processes }, (_, at) => {
  const handful = files.filter((_file, n) => n % processes === at);
  const path = join(folder, `${at}.mjs`);
  writeFileSync(path, handful.map((file) => `await import('../../${file}');\n`).join(''));
  return path;
});

const hooks = ['./tools/ts-node-hook.mjs', './tools/test/node-globals.mjs'].flatMap((hook) => ['--import', hook]);
const child = spawn(
  process.execPath,
  [
    ...hooks,
    '--test',
    `--test-concurrency=${availableParallelism()}`,
    '--test-reporter=./tools/test/node-reporter.mjs',
    '--test-reporter-destination=stdout',
    ...handfuls,
  ],
  { cwd: root, stdio: 'inherit' },
);
child.on('close', (code) => {
  rmSync(folder, { recursive: true, force: true });
  process.exit(code ?? 1);
});
