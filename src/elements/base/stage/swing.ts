/**
 * Swings the camera aside and back, so that a reader sees that the picture is 3D. It does so when a diagram first plays
 * in 3D, and when the reader chooses 3D. This code loads only once a diagram is in 3D.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { fitCamera, ROOMY, SteadyCamera } from '../../../scene/camera.ts';
import { smooth } from '../../../scene/palette.ts';
import type { Plate } from '../../../scene/picture.ts';
import type { Frame, Pose, Shot } from '../../../scene/view.ts';
import type * as motion from './motion.ts';
import { turnedWith } from './swung-labels.ts';
import type { Swung } from './text-placement.ts';

/** In degrees. It goes to the left, where the light comes from. */
const ANGLE = -12;
/** It waits for the 3D picture to fade in, and then takes this long, in ms. */
const WAIT_MS = 200;
const LENGTH_MS = 4000;
/** Once it is stopped, it stands still so that a click finds what it aimed at, and then goes back. In ms. */
const STOP = { standMs: 250, backMs: 700 };
/** A longer frame is late, and counts as only this long, in ms. */
const LATE_MS = 200;
/** A swing that the reader did not ask for stops with playback, or after this many late frames. */
const MOST_LATE = 3;

const presses = ['pointerdown', 'keydown'];

/** What decides whether the camera swings in a frame. */
export interface Occasion {
  /** Whether the picture is in 3D, and the reader does not prefer reduced motion. */
  readonly isAllowed: boolean;
  readonly isPlaying: boolean;
  /** Whether the author or a reading step has fixed the camera. */
  readonly isFixed: boolean;
}

export type Host = Pick<ReactiveControllerHost, 'addController'> & { readonly ownerDocument: EventTarget };

/** Importing these would split the chunk of animation code, and cost every diagram two requests. */
export type CameraRules = Pick<typeof motion, 'keptInFrame' | 'staysHome'>;

interface Flight {
  readonly isAsked: boolean;
  lastFrame: number;
  flownMs: number;
  lateFrames: number;
  /** When it was stopped, on the scale of `flownMs`. */
  stoppedMs?: number;
}

/** The share of the angle that a picture has room for. Text cannot tilt, so tight rows of it would run into each other. */
const reachIn = ({ scale, level }: Plate, { width }: Frame): number => (scale || (level && width < ROOMY) ? 0.5 : 1);

/** Null once the camera is back. */
function angleOf({ flownMs, stoppedMs = flownMs }: Flight): number | null {
  const left = 1 - smooth(STOP.standMs, STOP.backMs, flownMs - stoppedMs);
  const share = Math.max(0, stoppedMs - WAIT_MS) / LENGTH_MS;
  return left > 0 && share < 1 ? ANGLE * left * Math.sin(Math.PI * share) ** 2 : null;
}

export class Swing implements ReactiveController {
  /** How the labels follow the latest pose. Undefined if that is not swung. */
  labels: Swung | undefined;
  /** Whether the reader has just chosen 3D. It counts for the next frame only. */
  isAsked = false;
  readonly #host: Host;
  readonly #rules: CameraRules;
  readonly #steady = new SteadyCamera();
  #flight: Flight | null = null;
  /** Whether playback will start a swing. */
  #isDue = true;
  readonly #stop = (): void => {
    if (this.#flight) this.#flight.stoppedMs ??= this.#flight.flownMs;
  };

  constructor(host: Host, rules: CameraRules) {
    this.#host = host;
    this.#rules = rules;
    host.addController(this);
  }

  get moving(): boolean {
    return this.#flight !== null;
  }

  hostDisconnected(): void {
    this.#setFlight(null);
  }

  /** Adds the swing to a pose, which is null at home. */
  pose({ picture, frame }: Pick<Shot, 'picture' | 'frame'>, pose: Pose | null, now: number, occasion: Occasion) {
    // A picture that is laid out in px is mostly text, which slides off its cards, so it waits to be asked.
    if (picture.plate.scale) this.#isDue = false;
    const angle = this.#angleAt(now, occasion);
    this.labels = undefined;
    if (!angle) return pose;

    const before = pose ?? fitCamera(picture.plate, frame).pose;
    this.labels = { camera: this.#steady.of({ picture, frame, pose: before }), carry: turnedWith };
    return this.#rules.keptInFrame(picture, frame, before, {
      ...before,
      azimuth: before.azimuth + angle * reachIn(picture.plate, frame),
    });
  }

  #angleAt(now: number, { isAllowed, isPlaying, isFixed }: Occasion): number | null {
    const { isAsked } = this;
    this.isAsked = false;
    const isHeld = isFixed || this.#rules.staysHome();
    if (!isAllowed) this.#setFlight(null);
    else if (isAsked || (isPlaying && this.#isDue)) {
      this.#isDue = false;
      if (!isHeld) this.#setFlight({ isAsked, lastFrame: now, flownMs: 0, lateFrames: 0 });
    }
    const flight = this.#flight;
    if (!flight) return null;

    const frameMs = Math.max(0, now - flight.lastFrame);
    if (frameMs > LATE_MS) flight.lateFrames += 1;
    const isUnwelcome = !flight.isAsked && (!isPlaying || flight.lateFrames >= MOST_LATE);
    if (isHeld || isUnwelcome) this.#stop();
    flight.lastFrame = now;
    flight.flownMs += Math.min(frameMs, LATE_MS);

    const angle = angleOf(flight);
    if (angle === null) this.#setFlight(null);
    return angle;
  }

  #setFlight(flight: Flight | null): void {
    if (flight === this.#flight) return;
    this.#flight = flight;
    for (const type of presses)
      this.#host.ownerDocument[flight ? 'addEventListener' : 'removeEventListener'](type, this.#stop, {
        capture: true,
      });
  }
}
