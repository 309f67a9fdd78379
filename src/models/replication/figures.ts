/** One idea each, in a shop that writes orders. The guide tells the same runs with its own steps. */
import type { Scenario } from '../kernel/scenario.ts';
import { actAt, storyboardOf } from '../kernel/storyboard.ts';

const tell = storyboardOf('replication');

const shop = (settings?: Scenario['settings']) => ({
  settings: {
    replicas: 1,
    writeRate: 0,
    readFrom: 'primary',
    latency: '150ms',
    camera: 'fit',
    names: 'c1=Shop, p1=Europe, r1=Asia, r2=America',
    bodies: 'client=shop',
    ...settings,
  },
  seed: 27,
  picture: 'confirmation',
});

const write = (timeMs: number) => actAt(timeMs, 'write');
const earlyRead = [write(100), write(600), actAt(650, 'read', 'r1')];
const replicaCrash = [write(100), actAt(700, 'crash', 'r1'), write(800)];

export const figures = Object.entries<Scenario>({
  'replication-lag': {
    ...shop(),
    actions: earlyRead,
    stillMs: 720,
    standalone: tell(90, [
      [300, 2.6, 'confirms-first'],
      [600, 0.8, 'confirms-first'],
      [650, 1.4],
      [750, 5.4, 'stale-read'],
      [1100, 3.5],
    ]),
  },
  'lost-write': {
    ...shop(),
    stillMs: 1250,
    actions: [...earlyRead, write(1000), actAt(1050, 'cut', 'p1'), actAt(1150, 'crash', 'p1'), actAt(1200, 'promote')],
    standalone: tell(995, [
      [1050, 2.5, 'confirms-first'],
      [1150, 2.3, 'cut-off'],
      [1200, 2.4, 'primary-down'],
      [1800, 6, 'lost-write'],
    ]),
  },
  'synchronous-replication': {
    ...shop({ mode: 'sync' }),
    actions: [write(100), write(1000)],
    stillMs: 1245,
    standalone: tell(90, [
      [420, 4.8, 'copies-first'],
      [1000, 3.4, 'round-trip'],
      [1500, 5],
    ]),
  },
  'blocked-write': {
    ...shop({ mode: 'sync' }),
    actions: replicaCrash,
    stillMs: 1300,
    standalone: tell(90, [
      [430, 3, 'copies-first'],
      [700, 0.8],
      [1600, 8, 'must-wait'],
    ]),
  },
  'semi-synchronous': {
    ...shop({ mode: 'semi-sync', replicas: 2, latency: '150ms 400ms' }),
    actions: replicaCrash,
    stillMs: 1700,
    standalone: tell(90, [
      [700, 4, 'semi-sync'],
      [1650, 5, 'other-answers'],
      [2100, 3],
    ]),
  },
});
