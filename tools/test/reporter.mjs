/** Closes a run of the test runner with its slowest tests and a line such as `412 passed, 0 failed`. */
import { relative } from 'node:path';
import { root } from '../paths.mjs';

function* testsOf(suite, trail = []) {
  for (const test of suite.tests) yield { ...test, title: [...trail, test.name].join(' › ') };
  for (const inner of suite.suites) yield* testsOf(inner, [...trail, inner.name]);
}

export function closingReporter() {
  return {
    stop({ sessions }) {
      const counts = { passed: 0, failed: 0, skipped: 0 };
      const slow = [];
      for (const session of sessions) {
        const tests = session.testResults ? [...testsOf(session.testResults)] : [];
        for (const { passed, skipped } of tests) counts[skipped ? 'skipped' : passed ? 'passed' : 'failed'] += 1;
        // One that failed without a failed test: a hook, a page that never came up, a file without tests.
        if (!session.passed && tests.every(({ passed }) => passed)) counts.failed += 1;
        const file = relative(root, session.testFile ?? '');
        slow.push(...tests.map(({ title, duration }) => ({ title: `${file}: ${title}`, ms: duration ?? 0 })));
      }
      slow.sort((a, b) => b.ms - a.ms);
      for (const { title, ms } of slow.slice(0, 5))
        if (ms > 1500) console.log(`slow: ${(ms / 1000).toFixed(1)} s ${title}`);
      console.log(
        `${counts.passed} passed, ${counts.failed} failed${counts.skipped ? `, ${counts.skipped} skipped` : ''}`,
      );
    },
  };
}
