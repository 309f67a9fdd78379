/**
 * The runner loads this before every test file. It checks the console after each test by wrapping the test body,
 * because a failing hook would abort the rest of the suite. It also fails a suite that has no tests.
 */
import { settleConsole } from './console.ts';
import { isSelected } from './selection.ts';

// The runner reuses a page for several files, so one would see what another has stored.
if (typeof document !== 'undefined') {
  localStorage.clear();
  for (const key of ['ds-elements:view', 'ds-elements:default-view']) sessionStorage.removeItem(key);
}

/**
 * Waits two event loop turns, so that a test's unhandled rejections are attributed to it. Browsers queue them after the
 * first timer.
 */
function turn(): Promise<void> {
  return new Promise((resolve) => setTimeout(() => setTimeout(resolve)));
}

type TestBody = (this: Mocha.Context) => unknown;

function watched(body: TestBody): TestBody {
  return async function (this: Mocha.Context): Promise<void> {
    try {
      await body.call(this);
      await turn();
    } catch (error) {
      // The test's own error takes priority. Just clear the console record for the next test.
      try {
        settleConsole();
      } catch {
        /* Already printed to the console. */
      }
      throw error;
    }
    settleConsole();
  };
}

const plain = { it, describe };
/** The number of tests and suites that have been declared. */
let declared = 0;
/** The titles of the suites that are being declared. */
const suites: string[] = [];

/** Mocha's `it.only` and `it.skip` call the global `it`. The first needs its result, and the second passes no body. */
function declareTest(title: string, body?: TestBody): Mocha.Test | undefined {
  declared += 1;
  return isSelected([...suites, title], body) ? plain.it(title, body && watched(body)) : undefined;
}

/** A suite that loops over an empty list would otherwise pass without testing anything. */
function declareSuite(title: string, body: () => void): void {
  declared += 1;
  plain.describe(title, function (this: Mocha.Suite) {
    const before = declared;
    suites.push(title);
    body.call(this);
    suites.pop();
    if (declared === before) plain.it('has tests', () => Promise.reject(new Error('The suite declares no tests.')));
  });
}

Object.assign(globalThis, {
  describe: Object.assign(declareSuite, { only: describe.only, skip: describe.skip }),
  it: Object.assign(declareTest, {
    only: (title: string, body: TestBody) => plain.it.only(title, watched(body)),
    skip: it.skip,
  }),
});
