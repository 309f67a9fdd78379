/** Throughput of the system model with all checks enabled: 2,000 requests per second through six parts. */
import { Simulation } from '../src/models/kernel/simulation.ts';
import { system } from '../src/models/system/model.ts';
import { configOf } from '../test/models/system.ts';
import { processorMs } from './result.ts';
import type { Result } from './result.ts';

const config = configOf({
  readers: { rate: '2000', calls: 'cdn' },
  cdn: { calls: 'gateway', ttl: '1s' },
  gateway: { kind: 'service', workers: '100', calls: 'api' },
  api: { workers: '100', calls: 'redis, postgres' },
  redis: { ttl: '5s' },
  postgres: { workers: '100' },
});

const events = 300_000;

/** Mean CPU time of `runs` calls in ms, after one warm-up call. */
function costOf(runs: number, body: () => void): number {
  body();
  const from = processorMs();
  for (let run = 0; run < runs; run += 1) body();
  return (processorMs() - from) / runs;
}

export function results(): Result[] {
  const simulation = new Simulation({ model: system(), config, seed: 1 });
  const ms = costOf(4, () => {
    for (let done = 0; done < events; done += 1) simulation.step();
    simulation.takeEvents();
  });
  const perSecond = (simulation.handled / simulation.nowUs) * 1_000_000;
  return [
    { name: 'system: events', value: (events / ms) * 1000, unit: '/s', goal: 300_000, better: 'more' },
    { name: 'system: a second of 2,000 requests through 6 parts', value: (ms * perSecond) / events, unit: 'ms' },
    { name: 'system: a snapshot', value: costOf(500, () => simulation.snapshot()), unit: 'ms' },
  ];
}
