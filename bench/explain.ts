/** CPU time of `explain` on the largest system: 48 parts, in nine services with their stores and workers. */
import { runCommand } from '../src/cli/main.ts';
import { FakeMachine } from '../src/cli/testing.ts';
import { processorMs } from './result.ts';
import type { Result } from './result.ts';

const services = [...'abcdefghi'].map(
  (id) =>
    `gateway --> s${id}[${id}${id} API] --> r${id}[Redis] & d${id}[(Data)] & q${id}[Kafka]; q${id} --> w${id}[Worker]`,
);
const chart = ['flowchart LR', 'users --> nginx --> gateway', ...services].join('\n');

export async function results(): Promise<Result[]> {
  const desk = new FakeMachine({ 'large.mmd': chart });
  const from = processorMs();
  if ((await runCommand(['explain', 'large.mmd'], desk)) !== 0) throw new Error(desk.complaints.join('\n'));
  return [{ name: 'explain: 48 parts', value: processorMs() - from, unit: 'ms', goal: 10_000 }];
}
