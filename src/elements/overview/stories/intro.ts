/** The story of a bare tag, in slow motion: a machine crashes while a request is on its way to it. */
import { parseSeed } from '../../../models/kernel/fnv.ts';
import { Stream } from '../../../models/kernel/random.ts';
import type { TimedAction } from '../../../models/kernel/scenario.ts';
import { storyboardOf } from '../../../models/kernel/storyboard.ts';
import { overviewConfig } from '../../../models/overview/config.ts';
import type { OverviewSettings } from '../../../models/overview/config.ts';
import { drawRequest, idOf, ownersOf } from '../../../models/overview/topology.ts';

const storyboard = storyboardOf('overview');

/** Before any background request or failure, so the seed alone decides where the first requests go. */
const START_MS = 0.01;
/** If every machine has every key, no request travels. */
const MOST_REQUESTS = 24;

function fit(values: OverviewSettings) {
  const { nodes, regions, replicas, latencyUs, jitterUs } = overviewConfig(values);
  const random = Stream.named(parseSeed(String(values['seed'])), 'requests');
  const actions: TimedAction[] = [];
  let request;
  // A request that arrives at an owner of its key is served there.
  do {
    request = drawRequest(random, nodes);
    actions.push({ timeMs: START_MS, action: 'request' });
  } while (ownersOf(request.slot, nodes, regions, replicas).includes(request.start) && actions.length < MOST_REQUESTS);
  const hopMs = Math.max(1, (latencyUs + jitterUs) / 1000);
  const crashMs = Math.max(0.5, (0.75 * latencyUs) / 1000);
  const doneMs = (replicas > 1 ? 3 : 2) * hopMs + 2 * START_MS;
  const endMs = doneMs + hopMs;
  const { paces, ...story } = storyboard(0, [
    { untilMs: crashMs, seconds: 4, captions: ['routed'] },
    { untilMs: doneMs, seconds: 4.5, captions: ['crashed'] },
    { untilMs: endMs, seconds: 4, captions: ['survived', 'unserved'] },
  ]);
  return {
    ...story,
    paces: [...paces, { fromMs: endMs, pace: hopMs }],
    actions: [...actions, { timeMs: crashMs, action: 'crash', target: idOf(request.slot) }],
    stillMs: doneMs,
  };
}

/** With this seed, the route leads through all three regions and passes no other machine, and nothing else fails meanwhile. */
export const failover = { actions: [], seed: 448, stillMs: 0, picture: 'regions', fit };
