/** Ends a browser run by printing its slowest tests and files, and a line such as `412 passed, 0 failed`. */
import { relative } from 'node:path';
import { root, toPosix } from '../paths.mjs';
import { testsForNode } from './files.mjs';
import { passesOf } from './passes.mjs';
import { countsLine, printSlowest, showProgress } from './summary.mjs';
import { recordSeconds } from './times.mjs';

function* testsOf(suite, trail) {
  for (const test of suite.tests) yield { ...test, title: [...trail, test.name].join(' › ') };
  for (const inner of suite.suites) yield* testsOf(inner, [...trail, inner.name]);
}

const fileOf = ({ testFile }) => toPosix(relative(root, testFile));

export function closingReporter() {
  const started = new Map();
  const files = [];
  const passes = passesOf(process.env);
  let endProgress;
  return {
    start({ sessions, testFiles, config }) {
      // On a terminal, the runner shows its own progress bar.
      if (!process.stdout.isTTY && !config.watch)
        endProgress = showProgress('in a browser', testFiles.length, () => files.length);
      // The first files start before the reporters do.
      for (const { id } of sessions.all()) started.set(id, performance.now());
      sessions.on('session-status-updated', (session) => {
        if (session.status === 'INITIALIZING') started.set(session.id, performance.now());
        if (session.status !== 'FINISHED') return;
        files.push({ name: fileOf(session), ms: performance.now() - started.get(session.id) });
        if (session.passed) passes.add(fileOf(session));
        else passes.forget([fileOf(session)]);
      });
    },
    stop({ sessions }) {
      endProgress?.();
      const counts = { passed: 0, failed: 0, skipped: 0 };
      const timings = [];
      for (const session of sessions) {
        const file = fileOf(session);
        const tests = session.testResults ? [...testsOf(session.testResults, [file])] : [];
        for (const { passed, skipped } of tests) counts[skipped ? 'skipped' : passed ? 'passed' : 'failed'] += 1;
        // A file can fail without a failed test: a hook failed, the page never loaded, or it has no tests.
        if (!session.passed && tests.every(({ passed }) => passed)) counts.failed += 1;
        timings.push(...tests.map(({ title, duration = 0 }) => ({ name: title, ms: duration })));
        if (testsForNode.includes(file) && !process.env.DS_ENGINE)
          console.log(`npm test runs ${file} in Node. If it needs a DOM, name it *.browser.test.ts.`);
      }
      if (process.env.DS_RECORD) recordSeconds(files);
      printSlowest('Slowest tests in a browser', timings);
      printSlowest('Slowest files in a browser', files);
      console.log(countsLine(counts));
    },
  };
}
