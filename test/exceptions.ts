/** Checks lists of exceptions both ways, because an entry that excuses nothing today would hide a fault tomorrow. */
import { assert } from './assert.ts';

/** A string excuses the finding that equals it, and a pattern every finding that it matches. */
export type Exception = string | RegExp;

const excuses = (exception: Exception, finding: string): boolean =>
  typeof exception === 'string' ? exception === finding : exception.test(finding);

/** Asserts that every finding has an exception, and that every exception has a finding. */
export function assertNoneBut(findings: readonly string[], exceptions: readonly Exception[] = []): void {
  const problems = [
    ...findings.filter((finding) => !exceptions.some((exception) => excuses(exception, finding))),
    ...exceptions
      .filter((exception) => !findings.some((finding) => excuses(exception, finding)))
      .map((exception) => `The exception ${exception} is not needed. Remove it.`),
  ];
  if (problems.length > 0) assert.fail(problems.join('\n'));
}

/** For a table of exceptions by case. No test looks at an entry whose case is gone, so this asserts that none is. */
export function assertCasesExist(table: object, cases: readonly string[]): void {
  const gone = Object.keys(table).filter((name) => !cases.includes(name));
  if (gone.length > 0) assert.fail(`These cases do not exist. Remove their exceptions: ${gone.join(', ')}`);
}
