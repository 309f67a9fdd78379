/**
 * `npm run test:deep`: runs the suites in `test/deep-suites.ts`, with far more cases than `npm test`. The default is
 * 1,000 seeds of 10,000 events. After `--`, pass for example:
 *
 * - `--seeds 1-100000 --events 2500 raft-cluster`: one model under random faults, or `swarms` for all of them
 * - `--seeds 1-5000 --events 2000 truth`: the sentences and readouts, or just `truth/raft-cluster`
 * - `whole`: whether pictures are complete, or just `whole/raft-cluster`
 * - `theory`: `<ds-system>` against queueing theory, or just `theory/m-m-c`
 * - `outages`: the stories in demo/outages.html, with ten seeds each
 * - `combinations`: the test files of all three tiers, with every width, theme and language for every subject
 * - `--exact system`: that suite without `system/fleet` and the others below it
 * - `--list`: the names of the selected suites as JSON, without running them
 */
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { parseArgs } from 'node:util';
import { bundleForNode } from '../serve/bundler.mjs';
import { countsLine } from './summary.mjs';

const messageOf = (error) => error?.message || String(error);

/** Answers each seed with its failure, or null. */
async function serveSeeds({ url, name, events }) {
  const { run } = (await import(url)).allSuites().find((suite) => suite.name === name);
  const failureOf = async (seed) => run(seed, events);
  parentPort.on('message', async (seed) => parentPort.postMessage(await failureOf(seed).catch(messageOf)));
}

function readArguments() {
  const { values, positionals: words } = parseArgs({
    allowPositionals: true,
    options: {
      seeds: { type: 'string', default: '1-1000' },
      events: { type: 'string', default: '10000' },
      exact: { type: 'boolean' },
      list: { type: 'boolean' },
    },
  });
  const [from, to = from] = values.seeds.split('-').map(Number);
  if (!/^\d+(-\d+)?$/.test(values.seeds) || from > to || !/^[1-9]\d*$/.test(values.events))
    throw new Error('Use --seeds 1-1000 and --events 10000.');
  return { ...values, words, from, to, events: Number(values.events) };
}

/** The seeds of one suite, which threads take one at a time because their lengths differ widely. */
class Job {
  done = 0;
  failures = [];
  #taken = 0;
  #started;

  constructor({ name, mostSeeds }, { from, to, events }, url) {
    this.name = name;
    this.from = from;
    this.count = Math.min(to - from + 1, mostSeeds ?? Infinity);
    this.length = mostSeeds ? '' : `, up to ${events} events each`;
    this.workerData = { url, name, events };
  }

  /** Runs seeds until none is left. Each suite gets new workers, because V8 optimizes the kernel for one model. */
  async work() {
    let worker;
    this.#started ??= Date.now();
    while (this.#taken < this.count) {
      const seed = this.from + this.#taken++;
      worker ??= new Worker(new URL(import.meta.url), { workerData: this.workerData });
      worker.postMessage(seed);
      // A worker can also die, for example of a full heap.
      const [failure] = await once(worker, 'message').catch((error) => {
        worker = undefined;
        return [messageOf(error)];
      });
      this.#record(seed, failure);
    }
    await worker?.terminate();
  }

  #record(seed, failure) {
    if (failure !== null && this.failures.push(seed) <= 10) console.log(`✗ ${this.name} seed ${seed}: ${failure}`);
    if (++this.done < this.count) return;
    const seeds = `seeds ${this.from}-${this.from + this.count - 1}${this.length}`;
    const seconds = ((Date.now() - this.#started) / 1000).toFixed(1);
    console.log(`${this.name}: ${seeds}, ${this.failures.length} failed (${seconds} s)`);
  }
}

async function main() {
  const options = readArguments();
  const url = await bundleForNode('test/deep-suites.ts');
  const suites = (await import(url)).selectSuites(options.words, options.exact);
  if (options.list) return console.log(JSON.stringify(suites.map(({ name }) => name)));

  const jobs = suites.map((suite) => new Job(suite, options, url));
  const thread = async () => {
    for (const job of jobs) await job.work();
  };
  await Promise.all(Array.from({ length: availableParallelism() }, thread));
  const failed = jobs.reduce((sum, { failures }) => sum + failures.length, 0);
  console.log(countsLine({ passed: jobs.reduce((sum, { done }) => sum + done, 0) - failed, failed }));
  process.exitCode = failed === 0 ? 0 : 1;
}

if (isMainThread) {
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
  await main().catch((error) => {
    console.error(error.message);
    process.exitCode = 1;
  });
} else await serveSeeds(workerData);
