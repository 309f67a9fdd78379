/** Recorded hashes with a few readable events beside each, so that a mismatch shows what changed. */
import { hashOf } from '../src/models/kernel/hash.ts';
import type { ModelEvent } from '../src/models/kernel/model.ts';

/** A run at one time. */
export interface Checkpoint {
  readonly hash: string;
  /** The result of `excerptOf` for the events since the previous checkpoint. */
  readonly events: readonly string[];
}

const shownEvents = 2;
const longestLine = 110;

function lineOf({ timeUs, type, node, peer, data }: ModelEvent): string {
  const fields = Object.entries(data).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${JSON.stringify(value).replaceAll('"', '')}`,
  );
  return [`${timeUs / 1000}ms`, type, node, peer, ...fields].filter(Boolean).join(' ').slice(0, longestLine);
}

/** Counts the events by type, and spells out the last ones. The digest reveals a change in the others. */
export function excerptOf(events: readonly ModelEvent[]): string[] {
  if (events.length === 0) return [];
  const counts = new Map<string, number>();
  for (const { type } of events) counts.set(type, (counts.get(type) ?? 0) + 1);
  const byType = [...counts.keys()].sort().map((type) => `${counts.get(type)} ${type}`);
  return [`${byType.join(', ')} (digest ${hashOf(events).slice(0, 8)})`, ...events.slice(-shownEvents).map(lineOf)];
}

const onlyState = `The events are the same, so only the stored state, configuration or queued timers differ.
Saved runs contain this hash. To keep it:
- Declare a new counter in the model's initialCounters, which is not hashed.
- Mark a new setting with isOptional in the model's settings.ts, instead of adding it to the configuration.
- Leave any other new field undefined until its feature is used, and do not rename a field.`;

function eventDiff(recorded: readonly string[], actual: readonly string[]): string {
  const gone = recorded.map((line) => `${actual.includes(line) ? ' ' : '-'} ${line}`);
  const come = actual.filter((line) => !recorded.includes(line)).map((line) => `+ ${line}`);
  return [...gone, ...come].join('\n');
}

/** Explains how a checkpoint differs from the recorded one, or returns null if it does not. */
export function differenceOf(recorded: Checkpoint, actual: Checkpoint): string | null {
  const isSameHash = recorded.hash === actual.hash;
  const hashes = isSameHash ? 'The hash is the same.' : `The hash is ${actual.hash} instead of ${recorded.hash}.`;
  if (recorded.events.join('\n') === actual.events.join('\n')) return isSameHash ? null : `${hashes}\n${onlyState}`;
  return `${hashes}\nThe events differ (- recorded, + now):\n${eventDiff(recorded.events, actual.events)}`;
}
