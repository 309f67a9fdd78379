/** Matches a reader's request to the model event that responds to it. */
import type { Action, ModelEvent } from '../../models/kernel/model.ts';
import type { EventSpec } from '../concept.ts';

export interface ReaderRequest extends Action {
  readonly timeUs: number;
  /** The events that the action caused immediately. */
  readonly events: readonly ModelEvent[];
  /** By event type, the data that its answer must have, where the concept can tell. */
  readonly identities: ReadonlyMap<string, ModelEvent['data'] | null>;
}

type Specs = ReadonlyMap<string, EventSpec>;

/** The fields in which models number their requests. */
const idFields = ['request', 'id', 'transaction', 'lsn'];

/** Call this right after the action. Null for an action that gets no answer. */
export function requestOf(
  action: Action,
  events: readonly ModelEvent[],
  { state, nowUs }: { readonly state: unknown; readonly nowUs: number },
  specs: Specs,
): ReaderRequest | null {
  const answering = [...specs].filter(([, { answers }]) => answers?.includes(action.action));
  const identities = new Map(
    answering.flatMap(([type, spec]) => (spec.identify ? [[type, spec.identify(state, nowUs)] as const] : [])),
  );
  return answering.length > 0 ? { ...action, timeUs: nowUs, events, identities } : null;
}

/** Other traffic gets answers of the same type. They are told apart by identity or id, else by when they began. */
export function isAnswerTo(request: ReaderRequest, event: ModelEvent, specs: Specs): boolean {
  if (!specs.get(event.type)?.answers?.includes(request.action)) return false;
  const { data, timeUs } = event;
  const identity = request.identities.get(event.type);
  if (identity !== undefined)
    return (
      identity !== null &&
      Object.entries(identity).every(([name, value]) => (name === 'node' ? event.node : data[name]) === value)
    );
  const sent = request.events[0]?.data ?? {};
  const field = idFields.find((name) => name in sent && name in data);
  if (field) return data[field] === sent[field];
  const waitedMs = (timeUs - request.timeUs) / 1000;
  if (typeof data['latency'] === 'number') return Math.abs(data['latency'] - waitedMs) < 0.0005;
  return ['key', 'value'].every(
    (name) => !request.args?.[name] || !(name in data) || String(request.args[name]) === String(data[name]),
  );
}
