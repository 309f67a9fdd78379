/** `ds-elements find` */
import { batchCount, batchRuns, runBatch, withBatch } from '../../story/search/batch.ts';
import type { BatchResult } from '../../story/search/batch.ts';
import { withCaptions } from '../../story/search/captions.ts';
import { finishInSlices, prepareSearch, resultOf, SearchError } from '../../story/search/find.ts';
import { maxRuns } from '../../story/search/plan.ts';
import type { Plan } from '../../story/search/plan.ts';
import type { FaultKind } from '../../story/search/space.ts';
import type { FindViolationOptions } from '../../story/search/types.ts';
import { formatTime } from '../../story/text/format.ts';
import type { Arguments } from '../arguments.ts';
import { handlersOf } from './handlers.ts';
import { summaryOf, whyUndecided } from './summary.ts';
import { markupOf, tagOf } from './markup.ts';
import type { Background } from '../host.ts';
import { importProtocols } from '../imports.ts';
import { importedConcepts } from '../../document/source/imported-concepts.ts';
import { inContext, reasonOf } from '../../document/errors.ts';
import { withUrlRoots } from '../assets/site.ts';
import type { Machine } from '../machine.ts';
import { oneLine, readPage } from '../../document/source/page.ts';
import { chooseFigure, preflight } from '../pages.ts';

/** Most searches end before other processes could have started. */
const aloneMs = 300;

/** One batch of a search, for another process. */
export interface Job {
  readonly path: string;
  readonly id: string | null;
  readonly imports: readonly string[];
  readonly options: FindViolationOptions;
  readonly index: number;
}

type Reply = BatchResult | { readonly error: string };

let workerPlan: Promise<Plan> | undefined;

/** Runs in a worker process, which serves one search. */
export async function searchBatch({ path, id, imports, options, index }: Job, machine: Machine): Promise<Reply> {
  const prepare = async (): Promise<Plan> => {
    await importProtocols(imports, machine);
    const page = await readPage(path, withUrlRoots([path], machine), { only: id });
    return prepareSearch(page.diagrams.get(chooseFigure(page, page.figures, id))!.story, options);
  };
  try {
    return await finishInSlices(runBatch(await (workerPlan ??= prepare()), index));
  } catch (error) {
    return { error: reasonOf(error) };
  }
}

/** Hands out the batches in order. The result is the first batch with a hit, however soon a later one ends. */
async function searchOnCores(
  plan: Plan,
  job: Omit<Job, 'index'>,
  threads: number | null,
  machine: Machine,
): Promise<BatchResult> {
  const host = await machine.host();
  const count = batchCount(plan);
  const settle: ((result: Promise<BatchResult>) => void)[] = [];
  const results = Array.from({ length: count }, () => new Promise<BatchResult>((resolve) => settle.push(resolve)));
  // Batches that are still running at the end are never awaited.
  for (const result of results) result.catch(() => undefined);
  const ending = new AbortController();
  const workers: Background<Job, Reply>[] = [];
  let next = 0;
  let finished = 0;

  async function work(run: (index: number) => Promise<BatchResult>): Promise<void> {
    while (next < count && !ending.signal.aborted) {
      const index = next++;
      const result = run(index);
      settle[index]!(result);
      if (
        await result.then(
          ({ hit }) => hit !== null,
          () => true,
        )
      )
        next = count;
      finished += batchRuns;
    }
  }

  function startWorker(): void {
    const worker = host.spawn<Job, Reply>('searchBatch');
    workers.push(worker);
    void work(async (index) => {
      const reply = await worker.call({ ...job, index });
      if ('error' in reply) throw new Error(reply.error);
      return reply;
    });
  }

  const startWorkers = (): void => {
    while (workers.length + 1 < (threads ?? host.cores) && next < count) startWorker();
  };
  const startMs = performance.now();
  void work((index) =>
    finishInSlices(runBatch(plan, index), ending.signal, (runs) => {
      machine.progress(`Run ${Math.min(plan.runs, finished + runs - index * batchRuns)} of ${plan.runs}`);
      if (performance.now() - startMs > aloneMs) startWorkers();
    }),
  );
  if (threads !== null) startWorkers();
  try {
    let total: BatchResult | undefined;
    for (const result of results) if ((total = withBatch(total, await result)).hit) break;
    return total!;
  } finally {
    ending.abort();
    for (const worker of workers) worker.stop();
  }
}

function optionsOf(args: Arguments): FindViolationOptions {
  const faults = args.all('faults').flatMap((list) => list.split(/[\s,;]+/).filter((kind) => kind && kind !== 'none'));
  return {
    guarantee: args.text('guarantee') ?? undefined,
    runs: args.integer('runs', 1, maxRuns) ?? undefined,
    faults: args.text('faults') === null ? undefined : (faults as FaultKind[]),
    down: args.integer('down', 0, 1000) ?? undefined,
    seed: args.text('seed') ?? undefined,
  };
}

export async function execute(args: Arguments, machine: Machine): Promise<boolean> {
  const id = args.text('id');
  const options = optionsOf(args);
  const threads = args.integer('threads', 1, 256);
  const steps = args.integer('steps', 0, 10_000) ?? undefined;
  const format = args.choice('format', ['html', 'json']);
  const page = await readPage(args.onlyPage, machine, { only: id });
  const figure = chooseFigure(page, page.figures, id);
  if (!(await preflight(page, [figure], machine))) throw new Error('Fix these problems, and search again.');
  const diagram = page.diagrams.get(figure)!;
  const { story } = diagram;
  const heading = oneLine(`${page.path}:${figure.line}: ${figure.label}`);

  return inContext(heading, async () => {
    const plan = await prepareSearch(story, options);
    const job = { path: page.path, id, imports: args.all('import'), options };
    const batch = await searchOnCores(plan, job, threads, machine);
    const result = await resultOf(story, tagOf(diagram), plan, batch, {
      onProgress: () => machine.progress('Shrinking'),
    }).catch((error: unknown) => {
      if (!(error instanceof SearchError)) throw error;
      const markup = markupOf(diagram, plan.recipe, error.run, { expect: plan.guarantees });
      throw new Error(`${error.summary}\nThis element reproduces it:\n${markup}`);
    });
    const runs = result.runs.toLocaleString('en');
    machine.progress('');
    if (format === 'json') machine.print(JSON.stringify(result, null, 2));
    if (result.guarantee === null) {
      const isDefault = options.guarantee === undefined;
      for (const line of summaryOf(story, plan, result, isDefault))
        machine[format === 'json' ? 'complain' : 'print'](`${heading} ${line}`);
      const why = whyUndecided(result);
      if (why) throw new Error(why);
      return true;
    }
    const time = formatTime(result.time!, 'en');
    machine.complain(oneLine(`${heading} run ${runs} violates ${result.guarantee} at ${time}: ${result.message}`));
    if (result.expected) machine.complain(`${heading} note: this is expected. ${result.expected}`);
    const actions = result.actions.map(({ time: timeMs, ...action }) => ({ ...action, timeMs }));
    const { seed } = result.snapshot!;
    const violation = { guarantee: result.guarantee, timeMs: result.time! };
    const recipe = { ...plan.recipe, settings: { ...plan.recipe.settings, seed }, seed, actions, violation };
    const isOwn = importedConcepts.has(figure.slug);
    if (
      isOwn &&
      !options.faults &&
      plan.tolerance.faults.includes('timeout') &&
      actions.some(({ action }) => action === 'timeout')
    )
      machine.complain(
        `${heading} note: this run fires a timer early. If the protocol relies on the length of its timers, as a lease does, set tolerates: { earlyTimers: false }`,
      );
    if ('protocol' in story.concept && steps !== 0)
      for (const line of await handlersOf({ ...story, recipe }, steps)) machine.complain(line);
    if (format !== 'html') return false;
    for (const { text } of diagram.children.notes)
      machine.complain(
        oneLine(`${heading} note: this caption belongs to the earlier story, so it is left out: ${text}`),
      );
    const told = await withCaptions({ ...story, recipe });
    const played = told.actions.filter(({ action, timeMs }) => action !== 'pace' || timeMs < violation.timeMs);
    const run = { seed, timeMs: violation.timeMs, actions: played };
    machine.print(markupOf(diagram, plan.recipe, run, { notes: told.violation!.notes! }));
    return false;
  });
}
