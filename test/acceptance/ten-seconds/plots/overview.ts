import type { OverviewState } from '../../../../src/models/overview/state.ts';
import type { Plot, Stories } from '../watch.ts';

const bare: Plot<OverviewState> = {
  working: ({ state }) => state.shop?.up ?? state.upCount === state.config.nodes,
  event: ({ last }) => !!last!('fault.crash'),
  consequence: ({ state: { shop, answers, config } }) =>
    shop ? shop.turnedAway > 0 : answers.some(({ ok, path }) => (config.replicas > 1 ? ok && path.length > 2 : !ok)),
};

export const stories: Stories<OverviewState> = {
  bare,
  ordinary: {
    nodes: ['6', '12', '30', '100'],
    regions: ['1', '2', '5'],
    replicas: ['1', '2', '5'],
    degree: ['2'],
    mttf: ['30s', '10min'],
    mttr: ['30s'],
    'request-rate': ['2', '20'],
    latency: ['20ms', '1s'],
    jitter: ['10ms'],
    shop: [''],
    names: ['Paris,Perth,Porto'],
    seed: ['2', '7'],
  },
  figures: { 'fault-tolerance': bare, 'single-point-of-failure': bare },
};
