/**
 * Named setups with timed actions. Times are in simulated ms, played at 250 ms per second. The comment above each
 * scenario describes what it shows. Some probe more often than HAProxy's 2 s default, to make the probes visible.
 */
import { figureScenario } from '../../../models/kernel/figure.ts';
import { introductions, notesOf, scenariosByName, setAt } from '../../../models/kernel/scenario.ts';
import type { TimedAction } from '../../../models/kernel/scenario.ts';
import { figures } from './figures.ts';
import { intros } from './intro.ts';
import { subjectIntros } from './plots.ts';

const note = notesOf('load-balancer', ['b1', 'b2', 'b3', 'b4']);

const { figure: routing } = figures['path-based-routing'];

const choose = (timeMs: number, target: string): TimedAction => ({
  timeMs,
  action: 'set-algorithm',
  target,
});

/** With the default round trip of 200 ms, a probe starts every 400 ms. */
const quickProbes = { healthInterval: 200, healthTimeout: 300 } as const;

/** Drains, stops and restarts each backend in turn. */
const deploy = ['b1', 'b2', 'b3', 'b4'].flatMap((target, at) => [
  { timeMs: 1000 + at * 5000, action: 'drain', target },
  { timeMs: 2500 + at * 5000, action: 'crash', target },
  { timeMs: 4000 + at * 5000, action: 'recover', target },
]);

export const loadBalancerScenarios = scenariosByName({
  // Round robin. b3 crashes and fails three probes while the others carry on. It returns after two successful probes.
  default: {
    settings: { ...quickProbes, requestRate: 16 },
    actions: [
      { timeMs: 450, action: 'crash', target: 'b3' },
      { timeMs: 4500, action: 'recover', target: 'b3' },
    ],
    stillMs: 1150,
    // The table fills the frame, so a camera that turned to a note's subject would crop it.
    notes: [
      note(0, 450, 'turns', ''),
      { ...note(450, 1500, 'failing', ''), names: { server: 'b3' } },
      note(1500, 4500, 'out', ''),
      note(4500, 6500, 'back', ''),
    ],
  },
  // b2 becomes ten times slower but still gets every fourth request, so its queue fills. Least connections relieves it.
  'slow-backend': {
    settings: { requestRate: 40, passiveErrors: 0, healthInterval: 4000, healthTimeout: 4000 },
    actions: [{ timeMs: 1000, action: 'slow', target: 'b2', args: { factor: 10 } }, choose(6000, 'least-connections')],
    stillMs: 5000,
    notes: [note(0, 1000, 'turns'), note(1000, 6000, 'slow'), note(6000, 12_000, 'least-connections')],
  },
  // HAProxy's defaults: down after three probes 2 s apart, up after two. No passive health checks.
  'backend-fails': {
    settings: { passiveErrors: 0 },
    actions: [
      { timeMs: 1000, action: 'crash', target: 'b2' },
      { timeMs: 11_000, action: 'recover', target: 'b2' },
    ],
    stillMs: 4500,
    notes: [note(1000, 7300, 'three-probes'), note(7300, 11_000, 'out'), note(11_000, 16_000, 'two-probes')],
  },
  // b2 repeatedly fails three probes with 500, then passes two.
  flapping: {
    settings: quickProbes,
    actions: [1000, 4000, 7000, 10_000].map((timeMs) => ({
      timeMs,
      action: 'fail-probe',
      target: 'b2',
      args: { count: 3 },
    })),
    stillMs: 2000,
    notes: [note(1000, 4000, 'flap'), note(4000, 12_000, 'flap-again')],
  },
  // One large and two small backends, weighted 5, 1, 1. Switching to plain round robin overloads the small ones.
  'uneven-weights': {
    settings: {
      backends: 3,
      algorithm: 'weighted-round-robin',
      weights: '5 1 1',
      capacity: '20 4 4',
      requestRate: 70,
      serviceTime: '250ms',
    },
    actions: [choose(7000, 'round-robin')],
    stillMs: 10_000,
    notes: [note(0, 7000, 'by-weight'), note(7000, 13_000, 'even-turns')],
  },
  // One request in five stays open 20 times longer. Least connections balances open requests, but round robin does not.
  'long-connections': {
    settings: { longLived: 0.2, requestRate: 24 },
    actions: [choose(9000, 'least-connections')],
    stillMs: 8000,
    notes: [note(0, 9000, 'long-turns'), note(9000, 18_000, 'long-least')],
  },
  // Half of the clients are behind a NAT. The balancer sees one address, and sends them all to one backend.
  'ip-hash-nat': {
    settings: { algorithm: 'ip-hash', clients: 12, requestRate: 70 },
    actions: [{ timeMs: 0, action: 'nat', args: { clients: 6 } }],
    stillMs: 5000,
    notes: [note(0, 3000, 'sticky'), note(3000, 10_000, 'nat')],
  },
  // A fifth backend joins and one leaves. `ip-hash` remaps nearly every client, but Maglev remaps few.
  'pool-change': {
    settings: { algorithm: 'ip-hash', clients: 12, requestRate: 30 },
    actions: [
      { timeMs: 3000, action: 'add' },
      { timeMs: 6000, action: 'remove', target: 'b5' },
      choose(8000, 'maglev'),
      { timeMs: 11_000, action: 'add' },
      { timeMs: 14_000, action: 'remove', target: 'b6' },
    ],
    stillMs: 4000,
    notes: [note(0, 3000, 'sticky'), note(3000, 8000, 'rehash'), note(8000, 16_000, 'maglev')],
  },
  // With random selection, some backends queue while others idle. Picking the better of two mostly fixes that.
  'random-vs-two-choices': {
    settings: { algorithm: 'random', backends: 8, capacity: '2', requestRate: 60 },
    actions: [choose(8000, 'two-choices')],
    stillMs: 6000,
    notes: [note(0, 8000, 'chance'), note(8000, 16_000, 'two-choices')],
  },
  // Each backend in turn is drained, replaced and brought back with slow start. No request is lost.
  'rolling-deploy': {
    settings: { ...quickProbes, drain: 4000, slowStart: 1400, requestRate: 30 },
    actions: deploy,
    stillMs: 1800,
    notes: [
      note(1000, 2500, 'draining'),
      note(2500, 4600, 'replaced'),
      note(4600, 6000, 'slow-start'),
      note(6000, 22_000, 'one-by-one', ''),
    ],
  },
  // b4 runs a new version and gets a tenth of the traffic, then a quarter. It turns out to be slow and is taken out.
  canary: {
    settings: { algorithm: 'weighted-round-robin', weights: '3 3 3 1', requestRate: 30 },
    actions: [
      setAt(4000, 'weights', '1 1 1 1'),
      { timeMs: 5500, action: 'slow', target: 'b4', args: { factor: 6 } },
      setAt(9000, 'weights', '1 1 1 0'),
    ],
    stillMs: 2500,
    notes: [note(0, 4000, 'tenth'), note(4000, 9000, 'quarter'), note(9000, 13_000, 'taken-back')],
  },
  // The backends crash one by one. With none left, the balancer returns 503 until they recover.
  'all-down': {
    settings: quickProbes,
    actions: [
      ...['b1', 'b2', 'b3', 'b4'].map((target, at) => ({ timeMs: 600 + at * 300, action: 'crash', target })),
      { timeMs: 6000, action: 'recover' },
    ],
    stillMs: 4000,
    notes: [
      note(600, 2800, 'falling', 'crashed'),
      note(2800, 6000, 'nobody', 'balancer,crashed'),
      note(6000, 9000, 'all-back', ''),
    ],
  },
  // A freshly started process is slow. Slow start eases it in, but without slow start it is flooded immediately.
  'cold-start': {
    settings: { backends: 2, slowStart: 5000, drain: 2000, requestRate: 55 },
    actions: [
      { timeMs: 0, action: 'warm-up', args: { ms: 5000 } },
      { timeMs: 2000, action: 'add' },
      { timeMs: 9000, action: 'remove', target: 'b3' },
      setAt(11_000, 'slowStart', 0),
      { timeMs: 12_000, action: 'add' },
    ],
    stillMs: 4500,
    notes: [
      note(0, 2000, 'two-warm'),
      note(2000, 9000, 'cold-slow'),
      note(9000, 12_000, 'again'),
      note(12_000, 17_000, 'cold-flooded'),
    ],
  },
  ...introductions({
    ...intros,
    ...subjectIntros,
  }),
  ...figures,
  // The same figure with backends that differ in speed. Saved runs name it.
  'path-routing': figureScenario({
    ...routing,
    id: 'load-balancer.figure.path-routing',
    settings: { ...routing.settings, hide: 'algorithm', serviceTime: '50ms,20s' },
    captions: [
      ...routing.captions,
      { fromMs: 1300, text: 'load-balancer.note.all-slow', when: 'layer=4; service-time=20s' },
    ].sort((a, b) => a.fromMs - b.fromMs),
    question: {
      name: 'time',
      values: 'never 0ms',
      target: 'blind',
      actions: [setAt(Infinity, 'layer', 4), setAt(Infinity, 'serviceTime', '20s')],
      position: 0,
    },
  }),
  // These have an opening and paces of their own under reading steps too.
  'least-connections': {
    ...figures['least-connections'],
    openMs: 600,
    paces: [
      { fromMs: 600, pace: 111.1 },
      { fromMs: 1100, pace: 221.2 },
      { fromMs: 2250, pace: 100 },
    ],
  },
  'horizontal-scaling': {
    ...figures['horizontal-scaling'],
    openMs: 2200,
    paces: [
      { fromMs: 2200, pace: 228.6 },
      { fromMs: 3000, pace: 333.3 },
      { fromMs: 5000, pace: 100 },
    ],
  },
  // Background traffic only, with no scripted actions.
  none: {
    actions: [],
    stillMs: 1150,
  },
});
