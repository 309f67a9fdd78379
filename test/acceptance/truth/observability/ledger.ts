/** The observability ledger: every request and trace, and the way of each batch from its service through the collector. */
import type {
  Batch,
  Handling,
  Message,
  ObservabilityState,
  PendingTrace,
} from '../../../../src/models/observability/state.ts';
import type { Seen, Step } from '../support/oracle.ts';
import { Tally } from '../support/tally.ts';

/** The requests that the first service had answered since its counters started. */
export interface Answered {
  readonly durationsUs: readonly number[];
  readonly errors: number;
}

export interface Ledger {
  readonly counts: Tally<
    'answered' | 'errors' | 'contextsLost' | 'batchesRefused' | 'droppedByCollector' | 'latencyAlerts' | 'timeouts'
  >;
  repairedUs: number;
  /** When each request arrived, by number minus one. */
  readonly arrivedUs: number[];
  /** The requests in progress in the previous step, by service and call. */
  handling: ReadonlyMap<string, Handling>;
  answered: Answered & { readonly sinceUs: number };
  /** What each of the first service's metric exports covers, by its time. */
  readonly exported: Map<number, Answered>;
  /** The latest export that the collector had processed at each evaluation of the metrics. */
  readonly evaluations: { readonly atUs: number; readonly answered: Answered }[];
  latestExportUs: number;
  /** The calls that were made for each span, by its id, whether or not their spans reach the store. */
  readonly calls: Tally;
  /** What became of each trace, by id. */
  readonly traces: Map<string, 'started' | 'kept' | 'head' | 'tail'>;
  /** Spans and log lines that each service produced and has not seen acknowledged. */
  readonly unacknowledged: Tally;
  /** The batch that each service is waiting to see acknowledged, as of the previous step. */
  readonly sending: Map<string, Batch | null>;
  /** The batches that the collector accepted and has not processed, oldest first. */
  accepted: Batch[];
  working: unknown;
  readonly processed: { readonly slot: number; readonly batch: Batch }[];
  /** The traces that were waiting for a decision in the previous step. */
  pending: ReadonlyMap<string, PendingTrace>;
  readonly alerts: Set<string>;
}

export type Sight = Seen<ObservabilityState, Ledger>;

export const begin = (): Ledger => ({
  counts: new Tally(),
  repairedUs: -Infinity,
  arrivedUs: [],
  handling: new Map(),
  answered: { durationsUs: [], errors: 0, sinceUs: 0 },
  exported: new Map(),
  evaluations: [],
  latestExportUs: -1,
  calls: new Tally(),
  traces: new Map(),
  unacknowledged: new Tally(),
  sending: new Map(),
  accepted: [],
  working: null,
  processed: [],
  pending: new Map(),
  alerts: new Set(),
});

export const itemsOf = (batch: Pick<Batch, 'spans' | 'logs'> | null | undefined): number =>
  batch ? batch.spans.length + batch.logs.length : 0;

function noteRequests(ledger: Ledger, { state, nowUs, events }: Step<ObservabilityState>): void {
  while (ledger.arrivedUs.length < state.nextRequest - 1) ledger.arrivedUs.push(nowUs);
  const handling = new Map<string, Handling>();
  for (const service of state.services.values()) for (const [id, each] of service.handling) handling.set(id, each);
  for (const [id, { caller, parentSpanId, context }] of handling) {
    if (ledger.handling.has(id) || ledger.traces.has(context.traceId)) continue;
    ledger.traces.set(context.traceId, context.sampled ? 'started' : 'head');
    if (caller !== null && parentSpanId === null) ledger.counts.add('contextsLost');
  }
  const { up, sdk } = state.services.get('s1')!;
  if (sdk.startUs !== ledger.answered.sinceUs) ledger.answered = { durationsUs: [], errors: 0, sinceUs: sdk.startUs };
  for (const [id, { caller, startUs }] of ledger.handling) {
    if (caller !== null || handling.has(id) || !up) continue;
    ledger.counts.add('answered');
    ledger.answered = { ...ledger.answered, durationsUs: [...ledger.answered.durationsUs, nowUs - startUs] };
  }
  for (const { type, node, data } of events) {
    if (type !== 'obs.log' || node !== 's1' || data['severity'] !== 'ERROR') continue;
    ledger.counts.add('errors');
    ledger.answered = { ...ledger.answered, errors: ledger.answered.errors + 1 };
  }
  ledger.handling = handling;
}

function noteExports(ledger: Ledger, { state, events, arrived, sent }: Step<ObservabilityState>): void {
  for (const { type, node } of events) if (type === 'obs.log' || type === 'obs.span') ledger.unacknowledged.add(node!);
  for (const message of arrived as readonly Message[]) {
    if (message.kind !== 'export-answer' || !message.ok || !state.services.get(message.to)!.up) continue;
    const batch = ledger.sending.get(message.to);
    if (batch?.id === message.batch) ledger.unacknowledged.add(message.to, -itemsOf(batch));
  }
  for (const { id, sdk } of state.services.values()) ledger.sending.set(id, sdk.sending);
  for (const message of sent as readonly Message[]) {
    const point = message.kind === 'export' && message.from === 's1' ? message.batch.point : null;
    if (point && !ledger.exported.has(point.atUs)) ledger.exported.set(point.atUs, ledger.answered);
  }
}

function noteCollector(ledger: Ledger, { state, nowUs, arrived, sent }: Step<ObservabilityState>): void {
  const { up, working, pending, decided } = state.collector;
  const { counts } = ledger;
  const mayHaveDecided = ledger.working !== (working?.item ?? null) || pending.size !== ledger.pending.size;
  if (!up) for (const batch of ledger.accepted.splice(0)) counts.add('droppedByCollector', itemsOf(batch));
  else if (ledger.working !== null && ledger.working !== working?.item) {
    const batch = ledger.accepted.shift()!;
    ledger.processed.push({ slot: Math.floor(nowUs / 1e5), batch });
    if (batch.point?.service === 's1') ledger.latestExportUs = Math.max(ledger.latestExportUs, batch.point.atUs);
  }
  ledger.working = working?.item ?? null;
  const offered = (arrived as readonly Message[]).find(({ kind }) => kind === 'export');
  const answer = (sent as readonly Message[]).find(({ kind }) => kind === 'export-answer');
  if (offered?.kind === 'export' && answer?.kind === 'export-answer' && up) {
    if (answer.ok) ledger.accepted.push(offered.batch);
    else counts.add('batchesRefused');
  }
  for (const [id, { spans }] of ledger.pending)
    if (!pending.has(id) && !decided.has(id)) counts.add('droppedByCollector', spans.length);
  ledger.pending = new Map(pending);
  if (!mayHaveDecided) return;
  // A trace counts as kept if any of its spans were stored.
  for (const [id, verdict] of decided)
    if (ledger.traces.get(id) !== 'kept') ledger.traces.set(id, verdict === 'kept' ? 'kept' : 'tail');
}

export function note(ledger: Ledger, step: Step<ObservabilityState>): void {
  noteRequests(ledger, step);
  noteExports(ledger, step);
  noteCollector(ledger, step);
  for (const message of step.sent as readonly Message[])
    if (message.kind === 'call' && message.traceparent) ledger.calls.add(message.traceparent.split('-')[2]!);
  const atUs = step.state.stores.history.at(-1)?.atUs;
  if (atUs !== undefined && atUs !== ledger.evaluations.at(-1)?.atUs)
    ledger.evaluations.push({ atUs, answered: ledger.exported.get(ledger.latestExportUs)! });
  const { action = '', args } = step.action ?? {};
  if (/^(recover|thaw|heal)$/.test(action) || (action === 'slow' && Number(args?.['factor']) === 1))
    ledger.repairedUs = step.nowUs;
  for (const { type, data } of step.events) {
    if (type === 'obs.alert') ledger.alerts[data['firing'] === true ? 'add' : 'delete'](String(data['name']));
    if (type === 'obs.alert' && data['name'] === 'HighLatency') ledger.counts.add('latencyAlerts');
    if (type === 'obs.log' && String(data['body']).includes('timed out')) ledger.counts.add('timeouts');
  }
}

/** The age of each open request, from when the first service began it or, if that is frozen, from when it arrived. */
export function openAges({ state, ledger, nowUs }: Sight): readonly number[] {
  const begun = [...ledger.handling.values()].flatMap(({ caller, startUs }) => (caller === null ? startUs : []));
  const waiting = (state.network.waiting.get('s1') ?? []).flatMap(({ message }) =>
    message.kind === 'call' ? ledger.arrivedUs[message.request - 1]! : [],
  );
  return [...begun, ...waiting].map((us) => nowUs - us);
}
