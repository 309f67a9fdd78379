/** Actions available to readers and scenarios, and live settings. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { byAction } from '../kernel/context.ts';
import { factorsOf, faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { ActionResult } from '../kernel/model.ts';
import { cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { actionTable as table } from './action-table.ts';
import { resumeCollector, stopCollector } from './collector.ts';
import { refused } from './reasons.ts';
import { replay } from './recorded.ts';
import type { Context } from './context.ts';
import { resumeService, request, stopService } from './services.ts';
import { exportUs, startArrivals, startExporting } from './start.ts';
import { collectorId, makeSdk, nameOf } from './state.ts';
import type { Collector, ObservabilityConfig, Service } from './state.ts';

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

/** Resolves an id, a name or a role: `crashed`, `failing`, `slow`, `last`, `random`. Lowest id wins ties. */
function serviceFor({ state, world, target }: Call): Service | undefined {
  const all = [...state.services.values()];
  const known = state.services.get(target ?? '') ?? all.find(({ id }) => nameOf(state, id) === target);
  if (known !== undefined) return known;
  switch (target) {
    case 'crashed':
      return all.find(({ up }) => !up);
    case 'failing':
      return all.find(({ failShare }) => failShare !== null);
    case 'slow':
      return all.find(({ slow }) => slow.factor !== 1);
    case 'last':
      return all.at(-1);
    case 'random':
      return randomLive(world, all);
    default:
      return undefined;
  }
}

const onService = targeting(serviceFor, refused('observability.error.service-required'), (target) =>
  refused('refusal.no-such-target', { target }),
);

/** An action with separate handlers for services and the collector. */
function onNode(
  onServiceDo: (service: Service, call: Call) => ActionResult,
  onCollectorDo: (collector: Collector, call: Call) => ActionResult,
): Verb {
  return (call) =>
    call.target === collectorId || call.target === 'collector'
      ? onCollectorDo(call.state.collector, call)
      : onService(onServiceDo)(call);
}

const factors = factorsOf(table.slow.factor);

const serviceFaults = faultsOf<Service, Call>({
  ...ownFlags,
  crash: (service, call) => stopService(call, service),
  // A new process starts with empty buffers and zeroed counters.
  recover(service, call) {
    service.sdk = makeSdk(call.rules.countersFrom(service.sdk.startUs, call.world.nowUs));
    startExporting(call, service, exportUs);
  },
  ailments: {
    has: ({ failShare, strips, slow }) => failShare !== null || strips || slow.factor !== 1,
    end(service) {
      Object.assign(service, { failShare: null, strips: false, stripTold: false, slow: { factor: 1, share: 1 } });
    },
  },
  thaw: (service, call) => resumeService(call, service),
  factors,
  // Multiplies the work time by `factor` for the given share of requests.
  slow: taking(table.slow, (args, service: Service, factor: number, _call: Call) => {
    const reason = args.reason.trim();
    service.slow = { factor, share: args.share, ...(reason !== '' && { reason }) };
    return done;
  }),
});

const collectorFaults = faultsOf<Collector, Call>({
  ...ownFlags,
  crash: (_, call) => stopCollector(call),
  ailments: {
    has: ({ slow }) => slow !== 1,
    end(collector) {
      collector.slow = 1;
    },
  },
  thaw: (_, call) => resumeCollector(call),
  factors,
  slow(collector, factor) {
    collector.slow = factor;
    return done;
  },
});

/** Fails the given share of a service's requests. A share of 0 clears the fault. */
const fail = taking(table.fail, ({ share }, service: Service, { world }: Call) => {
  service.failShare = share === 0 ? null : share;
  world.emit('obs.fail', { node: service.id, service: service.id, share });
  return done;
});

/** Strips the trace context from a service's incoming requests until it recovers. */
function stripContext(service: Service): ActionResult {
  if (service.strips) return refused('observability.error.context-already-dropped', { id: service.id });
  if (service.number === 1) return refused('observability.error.entry-point', { id: service.id });
  service.strips = true;
  return done;
}

const cut = cutter<Call>({
  nodes: ({ state }) => [collectorId, ...state.services.keys()],
  named: (call) => (call.target === 'collector' || call.target === collectorId ? collectorId : serviceFor(call)?.id),
});

const ask = taking(table.request, ({ count }, call: Call) => {
  for (let sent = 0; sent < count; sent += 1) request(call);
  return done;
});

const actions = [
  ['replay', (call) => replay(call, call.args)],
  ['request', ask],
  ['fail', onService(fail)],
  ['strip-context', onService(stripContext)],
  ...faultActions<Call>({
    each: (fault) => onNode(serviceFaults[fault], collectorFaults[fault]),
    ids: ({ state }) => [collectorId, ...state.services.keys()],
    nobody: refused('refusal.all-healthy'),
  }),
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(table.delay.by.fallback, (id, { state }) => id === collectorId || state.services.has(id)),
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];

export type ObservabilityAction = keyof typeof table;

export const act = byAction<Context>(actions, (action) => refused('observability.error.unknown-action', { action }));

/** Applies a live setting, given its setting name or its config key. */
export function configure(context: Context, config: ObservabilityConfig, changed: string): void {
  const { state, world } = context;
  state.config = config;
  if (changed === 'requestRate') startArrivals(context);
  // Changing labels amounts to a redeploy, so every process resets its counters.
  if (changed === 'labels')
    for (const { sdk } of state.services.values())
      Object.assign(sdk, makeSdk(world.nowUs), {
        spans: sdk.spans,
        logs: sdk.logs,
        sending: sdk.sending,
        attempts: sdk.attempts,
        retryUs: sdk.retryUs,
      });
}
