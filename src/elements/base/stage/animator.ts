/** Animates a stage. The code that does the work is in `motion.ts`, which loads after the first paint. */
import type { spotlighted } from '../../../scene/emphasis.ts';
import type { Extent, extentOf } from '../../../scene/focus.ts';
import type { Picture } from '../../../scene/picture.ts';
import type { TweenMode, Tweener } from '../../../scene/tweener.ts';
import type { Frame, Pose, Shot } from '../../../scene/view.ts';
import type { Naming, CameraFocusInput, Topic } from '../../../story/picture/camera-focus.ts';
import type { Focus, focusOf } from '../../../story/picture/topic.ts';
import type { Viewport, ViewRequest } from '../../../story/picture/viewport.ts';
import type { CameraMoves } from './camera-moves.ts';
import type { CameraRules, Host, Swing } from './swing.ts';
import type { Swung } from './text-placement.ts';
import { loadPart } from '../page/load-part.ts';
import type { Turn } from '../view-model.ts';
import type { Cast, offsetsBetween } from '../../../scene/glide.ts';

/**
 * How a picture follows the previous one: continuously (`on`), animated to a new state (`to`), or instantly (`cut`).
 */
export type Transition = 'on' | 'to' | 'cut';

const revealMs = 600;
const refocusMs = 400;
/** Nodes from another scene stand still while it fades out, so that they are not seen twice. */
const crossFadeMs = 150;

/** The camera's focus input, and the functions that resolve its names. */
interface NamedTopic extends Naming {
  readonly focusInput: CameraFocusInput;
  readonly isPlaying?: boolean;
}

/** Animates pictures and the camera: in full during playback, faster for a step, and not at all for a jump. */
export class Animator {
  /** Whether playback alone has led to the latest picture. */
  plays = false;
  /** It loads once the diagram is in 3D. */
  swing: Swing | undefined;
  #tweener: Tweener | null = null;
  #camera: CameraMoves | null = null;
  /** The picture and what it hides, the current reading step, and when either last changed. */
  #reading: { readonly view: string; readonly step: string | undefined } | null = null;
  #revealedMs = -Infinity;
  #find:
    | (CameraRules & {
        readonly extentOf: typeof extentOf;
        readonly focusOf: typeof focusOf;
        readonly spotlighted: typeof spotlighted;
        readonly offsetsBetween: typeof offsetsBetween;
      })
    | null = null;
  #focus: { readonly focus: Focus; readonly atMs: number } | null = null;
  #pointed: readonly string[] = [];
  #mode: TweenMode = 'cut';
  /** What a viewport should show. */
  readonly #wanted: { subjects?: readonly string[]; look?: Extent | undefined } = {};
  /** The viewport that produced the latest pose. */
  #viewport: Viewport | undefined;

  get swung(): Swung | undefined {
    return this.swing?.labels;
  }

  /** The next picture will differ even if nothing else changes. */
  get moving(): boolean {
    return this.#tweener?.busy === true || [this.#camera, this.#viewport, this.swing].some((part) => part?.moving);
  }

  /** The camera will move once it has dwelt on its subject. */
  get waiting(): boolean {
    return this.#camera?.waiting === true;
  }

  /** A close-up may have pushed part of the system out of the frame. */
  get crops(): boolean {
    return (this.#viewport ?? this.#camera)?.crops === true;
  }

  /** Loads the animation code. Until then, pictures change without transitions. */
  async load(): Promise<void> {
    if (this.#tweener) return;
    const { CameraMoves, Tweener, ...find } = await loadPart(() => import('./motion.ts'));
    this.#tweener ??= new Tweener();
    this.#camera ??= new CameraMoves();
    this.#find = find;
  }

  async loadSwing(host: Host): Promise<Swing> {
    const [{ Swing }] = await Promise.all([loadPart(() => import('./swing.ts')), this.load()]);
    return (this.swing ??= new Swing(host, this.#find!));
  }

  /** A reading step seeks and changes the view together. The seek must not cut, or the picture would jump. */
  revealing(view: string, step: Topic | null, now: number, transition: Transition): Transition {
    const before = this.#reading;
    // Scrubbing clears the step, and must cut.
    if (before && (view !== before.view || (step && step.text !== before.step))) this.#revealedMs = now;
    this.#reading = { view, step: step?.text };
    return transition === 'cut' && now - this.#revealedMs < revealMs ? 'to' : transition;
  }

  /** An author's edit reveals nothing. The next picture is the first of a new diagram. */
  forgetView(): void {
    this.#reading = null;
    this.#revealedMs = -Infinity;
  }

  /** Lets the nodes that another scene also has travel from their places in it. */
  arrive(before: Cast, after: Cast, now: number): void {
    const offsets = this.#find?.offsetsBetween(before, after);
    if (!offsets?.size) return;
    this.#tweener!.glide.arrive(offsets, now + crossFadeMs);
    this.#revealedMs = now;
  }

  /** The camera pose for a picture, aimed at the current subject. Null at home. */
  pose(picture: Picture, frame: Frame, spoken: NamedTopic, now: number, transition: Transition): Pose | null {
    const cut = transition === 'cut';
    this.#viewport = undefined;
    this.#pointed = spoken.focusInput.looks.pointed ?? [];
    if (!this.#find || !this.#camera) return null;
    const { extentOf, staysHome } = this.#find;
    const still = spoken.focusInput.still || staysHome();
    const focus: Focus = still
      ? { subjects: [], asked: true, crops: false }
      : this.#focusOf(spoken, picture, now, transition);
    const extent = focus.crops && extentOf(picture, new Set(focus.subjects));
    // A picture with its own viewport uses only the emphasis and timing of these moves, which assume the default lens.
    const { scale, ...plate } = picture.plate;
    const pose = this.#camera.next(scale ? { ...picture, plate } : picture, frame, focus, now, cut);
    const subjects = focus.implied ?? focus.subjects;
    if (subjects.length > 0 || !this.waiting) this.#wanted.subjects = subjects;
    this.#wanted.look = extent || undefined;
    return pose;
  }

  /** Finding the subject searches captions and events, so playback does it a few times a second. */
  #focusOf(spoken: NamedTopic, picture: Picture, now: number, transition: Transition): Focus {
    const last = this.#focus;
    if (last && transition === 'on' && spoken.isPlaying && now >= last.atMs && now - last.atMs < refocusMs)
      return last.focus;
    this.#focus = { focus: this.#find!.focusOf(spoken.focusInput, picture, spoken), atMs: now };
    return this.#focus.focus;
  }

  /** Replaces the result of `pose()` for a picture that has a viewport. */
  poseIn(viewport: Viewport, picture: Picture, frame: Frame, request: ViewRequest): Pose {
    this.#viewport = viewport;
    return viewport.pose(picture, frame, { ...request, ...this.#wanted });
  }

  /** Adds the reader's turn to the result of `pose()` or `poseIn()`. */
  turned(picture: Picture, frame: Frame, pose: Pose | null, now: number, cut: boolean): Pose | null {
    return this.#camera?.turned(picture, frame, pose, now, cut) ?? pose;
  }

  /** Applies the reader's manual turn. Null releases it. */
  turn(by: Turn | null): void {
    this.#camera?.turn(by);
  }

  /** Returns the shot with its subjects in full colour and the rest faded. */
  emphasise(shot: Shot, trailed?: Shot): Shot {
    if (this.#pointed.length > 0 && this.#find) return this.#find.spotlighted(shot, this.#pointed);
    return trailed ?? (shot.pose && this.#camera?.emphasise(shot)) ?? shot;
  }

  /** The tweened picture to show at wall time `now`. */
  next(picture: Picture, now: number, turn: Transition, running: boolean): Picture {
    this.plays = turn === 'on' && running;
    if (turn !== 'on') this.#mode = turn === 'to' ? 'step' : 'cut';
    else if (running) this.#mode = 'play';
    else if (this.#mode === 'cut') this.#mode = 'step';
    return this.#tweener?.next(picture, now, this.#mode) ?? picture;
  }
}
