/** Lets the reader operate the page's buttons and sliders from the picture. Loaded only by pages with `data-ds-gesture`. */
import { cameraOf } from '../../../scene/camera.ts';
import type { Camera } from '../../../scene/camera.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { controlProblem, gestureProblem } from '../../../story/checks/gestures.ts';
import { gestureAttribute, gestureControls, isInOtherStep, isSlider, stepOf } from '../../../story/gestures/gesture.ts';
import { inEnglish, joinMessages } from '../../../story/text/message.ts';
import { authoredOf, settledOf } from '../playback/authored.ts';
import { whenIdle } from '../checks/when-idle.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';
import type { Stage } from '../stage/stage.ts';
import { Cues } from './cues.ts';
import { Drag } from './drag.ts';
import { handleAt, handlesOf, isNearLink } from './handles.ts';
import type { Handle } from './handles.ts';
import { KnownIds } from './known-ids.ts';
import { Pointer } from './pointer.ts';
import type { Grip } from './pointer.ts';
import { swipeFrom, tapOn, tapOnMessage } from './presses.ts';

export class Gestures<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #stage: Stage<Config, State>;
  readonly #update = () => this.#show();
  readonly #observer = new MutationObserver((records) => {
    if (records.some(({ attributeName }) => attributeName === gestureAttribute)) this.#use(this.#controls);
    else this.hostUpdated();
  });
  readonly #ids = new KnownIds();
  #controls: readonly HTMLElement[] = [];
  #wellFormed: readonly HTMLElement[] = [];
  #drags = new Map<HTMLElement, Drag<Config, State>>();
  #handles: readonly Handle[] = [];
  #camera: Camera | null = null;
  #cues: Cues | null = null;
  #pointer: Pointer | null = null;

  constructor(context: DiagramContext, session: Session<Config, State>, stage: Stage<Config, State>) {
    this.#context = context;
    this.#session = session;
    this.#stage = stage;
    stage.onPaint = this.#update;
    context.host.addController(this);
  }

  refresh(): void {
    const found = gestureControls<HTMLElement>(this.#context.host);
    if (found.length !== this.#controls.length || found.some((each, at) => each !== this.#controls[at]))
      this.#use(found);
  }

  hostUpdated(): void {
    if (!this.#pointer?.grip && this.#stage.shots.last)
      for (const control of this.#active) this.#drags.get(control)?.prepare();
    this.#show();
  }

  dispose(): void {
    this.#stage.onPaint = undefined;
    this.#context.host.removeController(this);
    this.#observer.disconnect();
    this.#controls = this.#wellFormed = [];
    for (const drag of this.#drags.values()) drag.dispose();
    this.#pointer?.dispose();
    this.#cues?.dispose();
  }

  #use(controls: readonly HTMLElement[]): void {
    this.#controls = controls = controls.filter((control) => control.hasAttribute(gestureAttribute));
    this.#wellFormed = controls.filter((control) => !controlProblem(control));
    const drags = this.#wellFormed.filter(isSlider);
    for (const drag of this.#drags.values()) drag.dispose();
    this.#drags = new Map(
      drags.map((each) => [each, new Drag(each, this.#context.host, this.#session, () => this.hostUpdated())]),
    );
    this.#observer.disconnect();
    for (const element of controls.flatMap((control) => [control, stepOf(control) ?? []].flat()))
      this.#observer.observe(element, { attributeFilter: ['aria-current', 'disabled', gestureAttribute] });
    this.hostUpdated();
    // The visible run already reports model errors.
    this.#check(controls).catch(() => undefined);
  }

  async #check(controls: readonly HTMLElement[]): Promise<void> {
    const { problems } = this.#context;
    await whenIdle(this.#context);
    const { story, settings } = await settledOf(authoredOf(this.#session));
    const found = await Promise.all(controls.map((each) => gestureProblem(each, story, settings)));
    if (controls !== this.#controls) return;
    const phrases = found.filter((phrase) => phrase !== null);
    if (phrases.length === 0) return problems.clear('gestures');
    const phrase = joinMessages(phrases);
    problems.report('gestures', {
      code: 'bad-attribute',
      topic: inEnglish(phrase),
      attribute: gestureAttribute,
      phrase,
    });
  }

  /** The controls that can be used now. */
  get #active(): readonly HTMLElement[] {
    const { readonly } = this.#session.actions;
    return this.#wellFormed.filter(
      (control) =>
        control.isConnected &&
        !control.matches(':disabled') &&
        !isInOtherStep(control) &&
        // A challenge makes its diagram read-only for everything but its own controls.
        !(readonly && !isSlider(control) && !control.closest('ds-challenge')),
    );
  }

  #show(): void {
    const { host, preferences } = this.#context;
    const { last } = this.#stage.shots;
    const active = this.#active;
    const { held, line = [] } = this.#pointer?.grip ?? {};
    if (held && !active.includes(held.control)) return this.#pointer!.cancel();
    if (!last || (active.length === 0 && this.#handles.length === 0)) return;
    const camera = (this.#camera = cameraOf(last));
    const { state } = this.#session;
    const naming = this.#ids.namingFor(last.picture, this.#session.naming);
    this.#handles = active
      .flatMap((control) => handlesOf(control, { picture: last.picture, camera, naming, state }))
      .flatMap((handle) => this.#drags.get(handle.control)?.directed(handle, camera) ?? handle);
    const canvas = host.shadowRoot!.querySelector<HTMLElement>('.canvas')!;
    this.#cues ??= new Cues(canvas);
    this.#pointer ??= new Pointer(canvas.parentElement!, (at) => this.#grip(at), this.#update);
    // The cue of a dragged object follows the finger, while the object goes from stop to stop.
    const handles = held?.kind === 'drag' ? [held] : this.#handles;
    this.#cues.show({ handles, held, line, isLively: !preferences.reduced, isMoving: last.isMoving === true });
  }

  #grip(at: Spot): Grip | undefined {
    const handle = handleAt(this.#handles, at);
    if (handle?.kind === 'tap') return tapOn(handle);
    if (handle?.kind === 'message') return tapOnMessage(handle, this.#context.host, this.#session.clock);
    if (handle?.kind === 'drag') return this.#drags.get(handle.control)?.grip(handle, at, this.#camera!);
    return isNearLink(this.#handles, at) ? swipeFrom(at, handle, () => this.#handles) : undefined;
  }
}
