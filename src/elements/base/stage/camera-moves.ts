/**
 * Moves the camera to the current subject, and back home when there is none. Purely visual: a run never depends on the
 * camera.
 */
import type { Camera } from '../../../scene/camera.ts';
import { fitCamera } from '../../../scene/camera.ts';
import { emphasised, faded } from '../../../scene/emphasis.ts';
import { extentOf, focusPose, poseBetween } from '../../../scene/focus.ts';
import type { Extent } from '../../../scene/focus.ts';
import { keptInFrame } from '../../../scene/framing.ts';
import { GLIDE_MS } from '../../../scene/glide.ts';
import { isSame } from '../../../scene/is-same.ts';
import { ownedBy } from '../../../scene/ownership.ts';
import type { Owns } from '../../../scene/ownership.ts';
import { smooth } from '../../../scene/palette.ts';
import type { Floor, Picture } from '../../../scene/picture.ts';
import { whileStanding } from '../../../scene/standing.ts';
import type { Frame, Pose, Shot } from '../../../scene/view.ts';
import type { Turn } from '../view-model.ts';
import type { Focus } from '../../../story/picture/topic.ts';
import { TurnByHand, turnedBy } from './manual-orbit.ts';

/** Minimum time between the starts of two moves, in ms, so that the camera dwells on each subject. */
const MIN_MOVE_INTERVAL = 2800;
/** How long the camera waits without a subject before going home, in ms. Another often follows soon. */
const LINGER = 1500;

interface Move {
  readonly from: Pose;
  readonly to: Pose;
  /** Ends at home, where a shot needs no pose. */
  readonly home: boolean;
  readonly began: number;
}

export class CameraMoves {
  #move: Move | null = null;
  #pose: Pose | null = null;
  #seen: unknown;
  /** The home camera of the previous picture, and the centre of its crop. */
  #before: { readonly home: Camera; readonly crop: Floor } | null = null;
  /** Where the camera should be for a focus and a number of nodes. */
  #aim: { readonly focus: Focus; readonly nodes: number; readonly goal: Pose | null } | null = null;
  /** The current subjects, or the previous ones until the camera is home. */
  #subjects: ReadonlySet<string> = new Set();
  /** Their footprint and their marks, which are found when the camera is aimed. */
  #owned: { readonly around: Extent; readonly owns: Owns } | null = null;
  /** How far the rest has faded, 0–1. */
  #faded = 0;
  /** When the last move began, and when the last subject was cleared, in wall time. */
  #began = -Infinity;
  #idleSince: number | null = null;
  #waiting = false;
  /** Whether the reader requested the current view. */
  #asked = false;
  #crops = false;

  readonly #hand = new TurnByHand();

  /** Whether the camera is moving, so that the next frame will differ even if nothing else changes. */
  get moving(): boolean {
    return this.#move !== null || this.#hand.springs;
  }

  /** Whether it has a new goal, but it is too early to move. */
  get waiting(): boolean {
    return this.#waiting;
  }

  /** The camera is in a close-up, or still leaving one. */
  get crops(): boolean {
    return this.#crops;
  }

  /** Applies the reader's manual turn. Null releases it. */
  turn(by: Turn | null): void {
    this.#hand.turn(by);
  }

  /**
   * Returns the current camera pose, or null at home.
   *
   * @param picture - The settled picture rather than a tweened one, so that the framing does not sway.
   * @param cut - Skips the animation: after a seek, while scrubbing, and with reduced motion.
   */
  next(picture: Picture, frame: Frame, focus: Focus, now: number, cut: boolean): Pose | null {
    const { subjects, asked, crops } = focus;
    const seen = isSame(this.#seen, [frame, picture.plate]) ? this.#seen : [frame, picture.plate];
    // Framing visits every mark, so the goal is reused while playback passes the same focus and no node joins.
    const nodes = picture.nodes.length;
    const isSteady = !cut && seen === this.#seen && this.#aim?.focus === focus && this.#aim.nodes === nodes;
    const aim = isSteady ? this.#aim : null;
    const { goal } = (this.#aim = aim ?? {
      focus,
      nodes,
      goal: goalOf(picture, frame, focus),
    });
    const hurried = cut || asked || this.#asked || (this.#crops && !crops && goal !== null);
    const pose = this.#poseAt(picture, frame, goal, now, { cut, hurried, seen });
    this.#crops = crops || (this.#crops && (this.#waiting || this.#move !== null));
    const subjectsBefore = this.#subjects;
    if (!this.#waiting) {
      this.#asked = asked;
      if (goal && !isSame(subjects, [...this.#subjects])) this.#subjects = new Set(subjects);
    }
    if (!aim || this.#subjects !== subjectsBefore) {
      const around = extentOf(picture, this.#subjects);
      this.#owned = around && { around, owns: whileStanding(ownedBy(picture, this.#subjects)) };
    }
    const goingHome = this.#move?.home === true;
    const share = this.#move ? smooth(0, 1, (now - this.#move.began) / GLIDE_MS) : 1;
    this.#faded = pose === null ? 0 : goingHome ? Math.min(this.#faded, 1 - share) : Math.max(this.#faded, share);
    return pose;
  }

  /** Adds the reader's turn to a pose, which is null at home. `cut` skips springing back. */
  turned(picture: Picture, frame: Frame, pose: Pose | null, now: number, cut: boolean): Pose | null {
    const turn = this.#hand.at(now, cut);
    if (!turn) return pose;

    const before = pose ?? fitCamera(picture.plate, frame).pose;
    return keptInFrame(picture, frame, before, turnedBy(turn, before));
  }

  /** Fades everything in the shot except the subjects. */
  emphasise(shot: Shot): Shot {
    if (this.#faded === 0 || !this.#owned) return shot;
    const { around, owns } = this.#owned;
    const { meant, rest } = emphasised(shot.picture, this.#subjects, around, this.#faded, owns);
    return { ...shot, picture: meant, aside: { picture: rest, colours: faded(shot.colours, this.#faded) } };
  }

  #poseAt(
    picture: Picture,
    frame: Frame,
    goal: Pose | null,
    now: number,
    { cut, hurried, seen }: { readonly cut: boolean; readonly hurried: boolean; readonly seen: unknown },
  ): Pose | null {
    const before = this.#before;
    const { crop = { x: 0, z: 0 } } = picture.plate;
    const home = fitCamera(picture.plate, frame);
    this.#before = { home, crop };
    if (cut || !before) return this.#stand(goal, seen);
    if (seen !== this.#seen) {
      // The same view as before, in the coordinates of the new crop and for the focal length of the new frame.
      const { target, distance, ...rest } = this.#pose ?? before.home.pose;
      const from = {
        ...rest,
        target: { x: target.x + before.crop.x - crop.x, z: target.z + before.crop.z - crop.z },
        distance: (distance * home.focal) / before.home.focal,
      };
      this.#stand(from, seen);
      this.#move = { from, to: goal ?? home.pose, home: goal === null, began: (this.#began = now) };
    }
    const aim = this.#move ? (this.#move.home ? null : this.#move.to) : this.#pose;
    this.#waiting = !same(aim, goal) && !hurried && this.#isEarly(goal, now);
    if (goal) this.#idleSince = null;
    if (!same(aim, goal) && !this.#waiting) {
      this.#move = { from: this.#pose ?? home.pose, to: goal ?? home.pose, home: goal === null, began: now };
      this.#began = now;
    }
    const move = this.#move;
    if (!move) return this.#pose;
    const share = (now - move.began) / GLIDE_MS;
    if (share >= 1) return this.#stand(move.home ? null : move.to, seen);
    return (this.#pose = poseBetween(move.from, move.to, smooth(0, 1, share)));
  }

  /** Whether it is too early to move again. */
  #isEarly(goal: Pose | null, now: number): boolean {
    if (goal === null) this.#idleSince ??= now;
    const lingers = goal === null && now - (this.#idleSince ?? now) < LINGER;
    return lingers || (this.#pose !== null && now - this.#began < MIN_MOVE_INTERVAL);
  }

  #stand(pose: Pose | null, seen: unknown): Pose | null {
    this.#move = null;
    this.#waiting = false;
    this.#idleSince = null;
    this.#seen = seen;
    return (this.#pose = pose);
  }
}

/** Only an author's `look` moves the camera. Other subjects are shown from the home pose, by fading the rest. */
function goalOf(picture: Picture, frame: Frame, { subjects, crops }: Focus): Pose | null {
  if (crops) return focusPose(picture, frame, subjects);
  return subjects.length > 0 && extentOf(picture, new Set(subjects)) ? fitCamera(picture.plate, frame).pose : null;
}

/** Whether two poses look the same. Tiny layout shifts must not trigger a camera move. */
function same(one: Pose | null, other: Pose | null): boolean {
  if (!one || !other) return one === other;
  const apart = Math.hypot(one.target.x - other.target.x, one.target.z - other.target.z);
  const shifted = Math.hypot(one.centre.x - other.centre.x, one.centre.y - other.centre.y);
  return (
    apart < 0.05 &&
    shifted < 8 &&
    Math.abs(one.azimuth - other.azimuth) < 1 &&
    Math.abs(one.distance / other.distance - 1) < 0.02
  );
}
