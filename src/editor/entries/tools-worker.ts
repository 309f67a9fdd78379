/** Runs one job for a panel. The page terminates it. */
import { reasonOf } from '../../cli/machine.ts';
import { jobs } from '../panels/tools/jobs.ts';
import type { Jobs } from '../panels/tools/jobs.ts';

addEventListener('message', ({ data: { name, order } }: MessageEvent<{ name: keyof Jobs; order: never }>) => {
  jobs[name](order, (progress) => postMessage({ progress })).then(
    () => postMessage({}),
    (error: unknown) => postMessage({ error: reasonOf(error) }),
  );
});
