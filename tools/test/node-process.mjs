/** Runs bundled test files one after the other in this process, with the globals that Mocha gives them in a browser. */
import { existsSync, readFileSync } from 'node:fs';
import * as nodeTest from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { options } from './options.mjs';

// Tests run a lot of code for a short time each. With less inlining, optimizing it costs half as much.
setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
// Optimizing later saves another tenth. The V8 of later Node versions does not have this flag.
if (process.version.startsWith('v20.')) setFlagsFromString('--interrupt-budget=1000000');
globalThis.dsOptions = options;

/** While a file loads, its top-level calls are collected here. They then run in a suite that is named after the file. */
let collected = null;

const deferred =
  (register) =>
  (...args) =>
    collected ? void collected.push(() => register(...args)) : register(...args);

/** Mocha's `this.timeout()` has no effect. */
const withContext = (register) =>
  deferred((title, body) => register(title, body && (() => body.call({ timeout() {} }))));

for (const name of ['describe', 'before', 'after', 'beforeEach', 'afterEach'])
  globalThis[name] = deferred(nodeTest[name]);
globalThis.it = Object.assign(withContext(nodeTest.it), {
  skip: withContext(nodeTest.it.skip),
  only: withContext(nodeTest.it.only),
});

/** The CPU time so far. Some tests spend theirs in a child process, for which only Linux can tell. */
function cpuMs() {
  const { user, system } = process.cpuUsage();
  const own = (user + system) / 1000;
  if (!existsSync('/proc/self/stat')) return own;
  // The fields `cutime` and `cstime` of proc_pid_stat(5), in hundredths of a second.
  const [childrenUser, childrenSystem] = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ').slice(13);
  return own + 10 * (Number(childrenUser) + Number(childrenSystem));
}

export async function runFiles(load, files) {
  await load('test/setup.ts');
  for (const file of files) {
    const [startedMs, startedAt] = [cpuMs(), performance.now()];
    const calls = (collected = []);
    await load(file).catch((error) => calls.push(() => nodeTest.it('loads', () => Promise.reject(error))));
    collected = null;
    if (calls.length === 0 && !options.only)
      calls.push(() => nodeTest.it('has tests', () => Promise.reject(new Error('It declares none.'))));
    nodeTest.describe(file, () => calls.forEach((call) => call()));
    // Tests run in order, so this one waits for the suite. It is not counted.
    await new Promise((resolve) => {
      nodeTest.it('end of file', (context) => {
        context.diagnostic(
          JSON.stringify({ name: file, ms: cpuMs() - startedMs, elapsedMs: performance.now() - startedAt }),
        );
        resolve();
      });
    });
  }
}
