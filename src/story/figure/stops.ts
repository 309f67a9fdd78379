/** Where stepping stops under each caption. By a caption's last instant, the next event has often happened. */
import type { Addressed, NetworkState } from '../../models/kernel/network-state.ts';
import type { Moment } from '../concept.ts';
import type { Span } from './span.ts';
import type { Stretch } from './stored-beats.ts';

/** A time at which a caption was seen to hold. */
export interface Sighting {
  readonly ms: number;
  /** The flight that reaches its middle next. */
  readonly flight?: { readonly middleMs: number; readonly lengthMs: number } | undefined;
}

/** A message that takes less than this share of a caption's time is too quick to be its subject. */
const leastFlight = 0.1;

export function sightingAt({ state, nowUs }: Moment<unknown>): Sighting {
  const { network } = state as { readonly network?: NetworkState<Addressed> };
  let flight: Sighting['flight'];
  for (const { sentUs, dueUs, lostUs } of network?.inFlight.values() ?? []) {
    const lengthMs = ((lostUs ?? dueUs) - sentUs) / 1000;
    const middleMs = sentUs / 1000 + lengthMs / 2;
    if (nowUs / 1000 <= middleMs && middleMs < (flight?.middleMs ?? Infinity)) flight = { middleMs, lengthMs };
  }
  return { ms: nowUs / 1000, flight };
}

/** The sighting at which the caption's first message is halfway, and at the latest the one in the caption's middle. */
export function stillAmong(seen: readonly Sighting[]): number {
  const fromMs = seen[0]!.ms;
  const lastMs = seen.at(-1)!.ms;
  const first = seen.find(({ flight }) => flight && flight.lengthMs >= leastFlight * (lastMs - fromMs))?.flight;
  const goalMs = Math.min((fromMs + lastMs) / 2, first?.middleMs ?? Infinity);
  return seen.reduce((a, b) => (Math.abs(b.ms - goalMs) < Math.abs(a.ms - goalMs) ? b : a)).ms;
}

/** One for each caption that plays. A caption that `until` cuts short has only the ending. */
export const stopsOf = (beats: readonly (Stretch & { readonly text: string })[], { openMs, endMs }: Span): number[] =>
  beats.flatMap(({ text, stillMs, lastMs }) =>
    text && openMs <= lastMs && lastMs <= endMs ? Math.max(openMs, stillMs) : [],
  );
