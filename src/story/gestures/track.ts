/** Finds where a dragged object stands for each value of its slider, by running the story with that value. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { NodeMark, SolidMark } from '../../scene/picture.ts';
import { momentOf } from '../moment.ts';
import type { Viewing } from '../moment.ts';
import type { Naming } from '../picture/camera-focus.ts';
import { pictureOf } from '../picture/picture-of.ts';
import { runInSlices } from '../run/slices.ts';
import { startWithIds } from '../story.ts';
import type { Story } from '../story.ts';
import type { Gesture } from './gesture.ts';
import { objectsOf } from './targets.ts';
import { settleWritten } from '../figure/settle.ts';

export interface Offer {
  readonly values: readonly SettingValue[];
  /** The time of the action that the slider changes. Undefined for a setting. */
  readonly actionMs?: number | undefined;
  storyFor(value: SettingValue): Story;
}

export interface Track {
  readonly stops: readonly { readonly value: SettingValue; readonly mark: NodeMark | SolidMark }[];
  /** Set if the object returns to one place whatever the value, as a bookmark does: the time at which they differ. */
  readonly atMs?: number;
}

/** A finger cannot tell more places apart, and each costs a run. */
const mostStops = 64;

const thinned = (values: Offer['values']): Offer['values'] =>
  values.length <= mostStops
    ? values
    : Array.from({ length: mostStops }, (_, at) => values[Math.round((at * (values.length - 1)) / (mostStops - 1))]!);

const hasMoved = (stops: Track['stops']): boolean =>
  stops.some(({ mark }) => Math.hypot(mark.x - stops[0]!.mark.x, mark.z - stops[0]!.mark.z) > 0.2);

/** Null if the slider does not move the object. */
export async function trackOf(
  gesture: Gesture,
  offer: Offer,
  { restMs, naming, ...viewing }: Viewing & { readonly restMs: number; readonly naming: Naming },
): Promise<Track | null> {
  const stopsAt = async (timeMs: number): Promise<Track['stops']> => {
    const stops = [];
    for (const value of thinned(offer.values)) {
      const story = await settleWritten(offer.storyFor(value));
      const run = startWithIds(story);
      await runInSlices(run, timeMs);
      const [mark] = objectsOf(gesture, pictureOf(story.concept, momentOf(story, run, viewing)), naming);
      if (mark) stops.push({ value, mark });
    }
    return stops;
  };
  const atRest = await stopsAt(restMs);
  if (hasMoved(atRest)) return { stops: atRest };
  const atMs = offer.actionMs;
  if (atMs === undefined) return null;
  const stops = await stopsAt(atMs);
  return hasMoved(stops) ? { stops, atMs } : null;
}
