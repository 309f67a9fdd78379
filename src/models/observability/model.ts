/**
 * The model of `<ds-observability>`: a tree of services that emit logs, metrics and traces, with a collector, storage and
 * alerts.
 *
 * Sources: `trace-context.ts` (W3C Trace Context; OpenTelemetry's consistent sampling), `histogram.ts` and `alerts.ts`
 * (Prometheus), `series.ts` (OpenTelemetry's cardinality limit), `telemetry.ts` and `collector.ts` (OpenTelemetry SDK and
 * Collector). See `invariants.ts` for safety and liveness. Simplifications are listed in docs/models.md.
 */
import { withCounters } from '../kernel/counters.ts';
import { dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { onEvaluate } from './alerts.ts';
import { onAnswerOfCollector, onCollectorMessage, onDecide, onProcessed } from './collector.ts';
import { onRecorded } from './recorded.ts';
import type { Rules } from './rules.ts';
import { observingRules } from './rules.ts';
import type { Context } from './context.ts';
import { onArrival, onServiceMessage, onTimeout, onWorked } from './services.ts';
import { startObserving } from './start.ts';
import { copyState } from './state.ts';
import type { Message, ObservabilityConfig, ObservabilityState } from './state.ts';
import { onExport } from './telemetry.ts';
import { check } from './invariants.ts';
import type { Timers } from './world.ts';

export { observabilityConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function observability(rules: Rules = observingRules): Model<ObservabilityConfig, ObservabilityState> {
  return withCounters({
    slug: 'observability',
    actionTable,
    revision: 5,
    create: startObserving,
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act({ state, world, rules }, action),
    configure: (state, config, changed, world) => configure({ state, world, rules }, config, changed),
    copy: copyState,
    hashed: (state) => ({ ...state, countedTraces: undefined, history: undefined }),
    check,
  });
}

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver),
  arrival: onArrival,
  worked: onWorked,
  timeout: onTimeout,
  export: onExport,
  processed: onProcessed,
  decide: onDecide,
  evaluate: onEvaluate,
  recorded: onRecorded,
});

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { kind } = envelope.message;
  if (kind === 'export') onCollectorMessage(context, envelope);
  else if (kind === 'export-answer') onAnswerOfCollector(context, envelope);
  else onServiceMessage(context, envelope);
}
