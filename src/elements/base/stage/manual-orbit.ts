/** Lets a reader turn the view slightly to look around objects. It springs back on release. */
import type { Pose } from '../../../scene/view.ts';
import type { Turn } from '../view-model.ts';

/** Maximum turn in either direction, in degrees. Any further, and the picture would have to shrink too much. */
const MOST = { aside: 20, up: 8 };
/** How long it takes to spring back, in ms. */
const SPRING = 450;

const within = (degrees: number, most: number): number => Math.max(-most, Math.min(most, degrees));

export class TurnByHand {
  #by: Turn | null = null;
  #held = false;
  #letGoAt: number | null = null;

  /** Whether the view is springing back. */
  get springs(): boolean {
    return this.#by !== null && !this.#held;
  }

  /** Null releases the view. */
  turn(by: Turn | null): void {
    this.#held = by !== null;
    this.#letGoAt = null;
    if (by) this.#by = { aside: within(by.aside, MOST.aside), up: within(by.up, MOST.up) };
  }

  /** The turn at wall time `now`, or null if there is none. `cut` skips the spring animation. */
  at(now: number, cut: boolean): Turn | null {
    const by = this.#by;
    if (!by || this.#held) return by;
    this.#letGoAt ??= now;
    const left = cut ? 0 : 1 - (now - this.#letGoAt) / SPRING;
    if (left > 0) return { aside: by.aside * left ** 3, up: by.up * left ** 3 };
    return (this.#by = null);
  }
}

/** Applies a turn to a pose, clamping the elevation so that the camera never goes below the floor or over the top. */
export const turnedBy = ({ aside, up }: Turn, pose: Pose): Pose => ({
  ...pose,
  azimuth: pose.azimuth + aside,
  elevation: Math.max(20, Math.min(80, pose.elevation + up)),
});
