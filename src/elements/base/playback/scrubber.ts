/** What the scrubber shows: its span and its ticks. */
import type { Tick } from '../view-model.ts';
import { toMs } from '../../../story/run/time.ts';
import type { Playhead } from './playhead.ts';
import type { AnySessionState, SessionState } from './session.contract.ts';

const most = 500;
/** Minimum span of the scrubber for an endless run, in seconds of playback. */
const leastSeconds = 60;

/** The time at the end of the scrubber, in ms. */
export function scrubberEnd({
  run,
  playhead,
  figure,
  rest,
}: AnySessionState & { readonly playhead: Playhead }): number {
  const { durationMs, destinationMs } = playhead;
  const endMs = Math.min(figure.span?.endMs ?? Infinity, rest.endingMs);
  if (endMs < Infinity) return Math.min(durationMs, Math.max(endMs, destinationMs, run.endMs));
  // The final pace, so that the thumb does not jump whenever the story slows down.
  const pace = run.paceAt(Infinity);
  return Number.isFinite(durationMs) ? durationMs : Math.max(destinationMs, run.endMs, leastSeconds * pace);
}

/** The events that get a tick on the scrubber. Updated incrementally. */
export class ScrubberTicks<Config extends object, State> {
  readonly #session: SessionState<Config, State>;
  #timeline: unknown;
  #branch = '';
  #endUs = 0;
  #ticks: readonly Tick[] = [];

  constructor(session: SessionState<Config, State>) {
    this.#session = session;
  }

  get now(): readonly Tick[] {
    const { run, concept } = this.#session;
    const { endUs } = run.timeline;
    // A restarted run has a new timeline, whose first branch has the same id.
    const isSame = this.#timeline === run.timeline && this.#branch === run.branch;
    if (isSame && this.#endUs === endUs) return this.#ticks;
    const goesOn = isSame && this.#endUs < endUs;
    // What a figure does at time zero only sets it up.
    const firstUs = run.recipe.mode === 'figure' ? 1 : 0;
    const fresh = run.timeline.events(Math.max(firstUs, goesOn ? this.#endUs : 0), endUs).flatMap((event): Tick[] => {
      const role = concept.events.get(event.type)?.tick;
      return role ? [{ timeMs: toMs(event.timeUs), role }] : [];
    });
    this.#timeline = run.timeline;
    this.#branch = run.branch;
    this.#endUs = endUs;
    this.#ticks = [...(goesOn ? this.#ticks : []), ...fresh].slice(-most);
    return this.#ticks;
  }
}
