/**
 * Renders a diagram: gets a picture from the concept, animates between pictures, and passes shots to a painter. Starts
 * in 2D and switches to 3D once that has loaded. Draws only after a change, and only while visible.
 */
import type { ReactiveController } from 'lit';
import type { Scheme } from '../../../scene/palette.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import type { Picture } from '../../../scene/picture.ts';
import type { Colours, Shot } from '../../../scene/view.ts';
import { reportMissingControls, reportMissingView } from '../../../story/checks/report-bad-input.ts';
import type { DiagramContext } from '../context.ts';
import { fire } from '../events.ts';
import type { ReadyDetail, SelectDetail, SelectionKind, View } from '../events.ts';
import type { Page } from '../page/page.ts';
import type { VisibilityState } from '../page/visibility.ts';
import type { Session } from '../playback/session.ts';
import { textOver } from '../../../scene/flat/svg-elements.ts';
import { readColours } from '../style/tokens.ts';
import type { Shell } from '../ui/shell.ts';
import type { NodePlace, Turn } from '../view-model.ts';
import { framed, transitions } from './framing.ts';
import { GrowingStage } from './growing-stage.ts';
import { LoadThrottle } from './load-throttle.ts';
import { Overlay } from './overlay.ts';
import { PainterSwitch } from './painter-switch.ts';
import type { PainterChange } from './painter-switch.ts';
import { flatPainter, Motion } from './painters.ts';
import type { Transition } from './painters.ts';
import { StageSize } from './stage-size.ts';
import { WarmUp } from './warm-up.ts';
import type { Painter } from '../../../scene/painter.ts';

export class Stage<Config extends object, State> implements ReactiveController {
  readonly size: StageSize;
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #page: Page;
  readonly #resolveReady: (detail: ReadyDetail) => void;
  readonly #motion = new Motion();
  readonly #painters: PainterSwitch;
  readonly #growing: GrowingStage;
  readonly #warmUp: WarmUp;
  readonly #throttle: LoadThrottle;
  readonly #frame = (now: number) => this.#onFrame(now);
  readonly #layOut = () => this.#shell?.tick();
  /** The shell to draw into. Null before the first render. */
  #shell: Shell | null = null;
  #overlay: Overlay | null = null;
  /** The picture drawn before this code loaded, kept until the first paint. */
  firstPicture: SVGElement | null = null;
  #sight: VisibilityState = { near: false, visible: false };
  #dirty = true;
  #transition: Transition = 'cut';
  #ready = false;
  #colours: Colours | null = null;
  #printing = false;
  /** The labels, which are drawn into the picture for printing. */
  #printed: SVGElement | null = null;
  #controlsAsked = false;
  /** Whether the author explicitly requested 3D. */
  #insisted = false;
  readonly #beforePrint = () => this.print(true);
  readonly #afterPrint = () => this.print(false);
  readonly #cameraChosen = () => this.#changed('on');

  /** @param resolveReady - Called after the first paint. */
  constructor(
    context: DiagramContext,
    session: Session<Config, State>,
    page: Page,
    resolveReady: (detail: ReadyDetail) => void,
  ) {
    const { host, changes } = context;
    this.#context = context;
    this.#session = session;
    this.#page = page;
    this.#resolveReady = resolveReady;
    this.size = new StageSize(host, () => this.#request());
    this.#growing = new GrowingStage(context, this.size, () => this.#changed('cut'));
    this.#painters = new PainterSwitch(
      () => flatPainter(host.ownerDocument, session.concept.marks),
      (change) => this.#paintersChanged(change),
    );
    this.#throttle = new LoadThrottle(context);
    this.#warmUp = new WarmUp({
      layOut: this.#layOut,
      shoot: () => this.#shoot(context.ticker.now()),
      prepare: (shot, hasTime) => !host.isConnected || this.#painters.warmUp(this.#shell!.canvas!, shot, hasTime),
      paint: () => this.#onFrame(context.ticker.now()),
    });
    changes.listen((change) => this.#changed(transitions[change]));
  }

  // ---- Interface for other parts

  /** Why the diagram fell back to 2D, or null if it did not. */
  get reason(): string | null {
    return this.#painters.reason;
  }

  get printing(): boolean {
    return this.#printing;
  }

  get scheme(): Scheme {
    const { preferences, settings } = this.#context;
    return this.#printing ? 'light' : preferences.scheme(String(settings.get('theme')));
  }

  /** Whether the diagram is visible or near the viewport. */
  set sight(sight: VisibilityState) {
    const appeared = sight.visible && !this.#sight.visible;
    this.#sight = sight;
    // Page colours may have changed unobserved in the meantime.
    if (appeared) this.looksChanged();
    if (sight.near) this.#askForLive();
    if (this.#ready) this.#askForControls();
    this.#overlay?.ask();
    this.#request();
  }

  looksChanged(): void {
    this.#colours = null;
    this.#dirty = true;
    this.size.forget();
  }

  /** Applies the reader's manual turn. Null releases it. */
  turn(by: Turn | null): void {
    this.#motion.turn(by);
    this.#changed('on');
  }

  /** Returns the item under a point on the stage. */
  pick(x: number, y: number): SelectDetail | null {
    return this.#overlay?.pick(x, y) ?? null;
  }

  /** Ids of the drawn items of one kind. */
  drawn(kind: SelectionKind): readonly string[] {
    return this.#overlay?.drawn(kind) ?? [];
  }

  /** Where a message, entry or link is drawn on the stage. */
  spotOf(kind: SelectionKind, id: string): { readonly x: number; readonly y: number } | null {
    return this.#overlay?.spotOf(kind, id) ?? null;
  }

  /** Where every node is drawn on the stage. */
  get places(): readonly NodePlace[] {
    return this.#overlay?.places ?? [];
  }

  /** The current picture, or null if the concept throws. */
  picture(tall = this.size.tall, room = this.#growing.room): Picture | null {
    const session = this.#session;
    return session.guard(() => pictureOf(session.concept, { ...session.moment, tall, room })) ?? null;
  }

  // ---- Lifecycle

  hostConnected(): void {
    this.size.connect();
    this.#session.tall = this.size.tall;
    const { defaultView } = this.#context.host.ownerDocument;
    defaultView?.addEventListener('beforeprint', this.#beforePrint);
    defaultView?.addEventListener('afterprint', this.#afterPrint);
    defaultView?.addEventListener('ds-camera', this.#cameraChosen);
    this.#dirty = true;
  }

  /** Frees GPU resources unless the element reconnects within a task, so that moving it does not cost a new context. */
  hostDisconnected(): void {
    const { host, ticker } = this.#context;
    const { defaultView } = host.ownerDocument;
    defaultView?.removeEventListener('beforeprint', this.#beforePrint);
    defaultView?.removeEventListener('afterprint', this.#afterPrint);
    defaultView?.removeEventListener('ds-camera', this.#cameraChosen);
    this.size.disconnect();
    ticker.cancel(this.#frame);
    ticker.cancel(this.#layOut);
    this.#painters.wanted = false;
    setTimeout(() => {
      if (host.isConnected) return;
      this.#painters.clear();
      this.#growing.dispose();
      this.#overlay?.dispose();
      this.#overlay = null;
    });
  }

  /** Called after each render of the shell, when the containers for surfaces and layers exist. */
  rendered(shell: Shell): void {
    const { host, ticker } = this.#context;
    if (!shell.stage || !host.isConnected) return;
    this.#shell = shell;
    this.size.observe(shell);
    this.#showFirstPicture(shell);
    this.#dirty = true;
    this.#painters.wanted = !this.#wants2d;
    if (this.#wants2d) this.#painters.dropLive();
    this.#askForLive();
    // Start on the first picture during the first render, not a frame later.
    if (!this.#ready && this.#mayPaint) this.#paint(ticker.now());
    else {
      // A scrollable list must be a tab stop even while off screen. The first layout is slow, so it waits for a frame.
      if (this.#ready || !ticker.isReal) shell.tick();
      else ticker.request(this.#layOut, 'draw');
      this.#request();
    }
  }

  /** Shows the first picture until the first paint. */
  #showFirstPicture({ canvas }: Shell): void {
    const { firstPicture } = this;
    if (!firstPicture || !canvas || firstPicture.parentElement === canvas) return;
    if (this.#session.concept.growth) this.#fitStage();
    firstPicture.querySelector('.panel')?.remove();
    firstPicture.setAttribute('height', '100%');
    firstPicture.setAttribute('preserveAspectRatio', 'xMinYMin slice');
    firstPicture.setAttribute('aria-hidden', 'true');
    canvas.append(firstPicture);
  }

  get #wants2d(): boolean {
    return this.#context.settings.get('view') === '2d';
  }

  get #isNear(): boolean {
    return this.#sight.near || this.#context.settings.get('loading') === 'eager';
  }

  get #mayPaint(): boolean {
    return this.#context.host.isConnected && (this.#sight.visible || (!this.#ready && this.#isNear));
  }

  // ---- Frames

  #changed(transition: Transition): void {
    this.#dirty = true;
    if (transition === 'cut' || this.#transition === 'cut') this.#transition = 'cut';
    else if (transition === 'to') this.#transition = 'to';
    this.#request();
  }

  #request(): void {
    if (this.#shell && this.#mayPaint) this.#context.ticker.request(this.#frame, 'draw');
  }

  #onFrame(now: number): void {
    if (!this.#mayPaint || !(this.#dirty || !this.size.known || this.#motion.moving)) return;
    // Keep the old picture until a seek ends or shows its progress. One from half-way would flicker, and be wasted.
    const { underway, progress } = this.#session.playhead.seeking;
    if (this.#ready && underway && !progress) this.#request();
    else if (this.#transition !== 'on' || this.#painters.isLive) this.#paint(now);
    else if (!this.#throttle.run(() => this.#paint(now))) this.#request();
  }

  #measure(): void {
    const { resized, relaid } = this.size.measure();
    this.#session.tall = this.size.tall;
    if (resized) this.#transition = 'cut';
    if (relaid) this.#context.host.requestUpdate();
  }

  /** Gives the stage the height of its picture. Returns false while that cannot be laid out. */
  #fitStage(): boolean {
    const { growth } = this.#session.concept;
    if (!this.size.known) this.#measure();
    if (growth && !this.#session.guard(() => this.#growing.prepare(growth, this.#session.moment, this.#shell)))
      return false;
    if (!this.size.known) this.#measure();
    return true;
  }

  /** What to paint now. Undefined while the stage or the concept is not ready for it. */
  #shoot(now: number): Shot | undefined {
    if (!this.#fitStage()) return undefined;
    const { preferences } = this.#context;
    const printing = this.#printing;
    // A printout cannot be panned, so scale the picture down instead of dropping its labels.
    const target = this.picture(this.size.tall, { ...this.#growing.room, ...(printing && { height: Infinity }) });
    const { root, stage } = this.#shell ?? {};
    if (!target || !root) return undefined;
    const viewport = printing ? undefined : this.#growing.viewport;
    const view = framed(target, this.#session, this.#motion, {
      now,
      viewport,
      printing,
      frame: this.size.frame(preferences.rightToLeft),
      unit: this.size.unit,
      transition: preferences.reduced || printing ? null : this.#transition,
      is3d: this.#painters.isLive,
    });
    stage?.classList.toggle('away', viewport?.crops ?? view.pose !== undefined);
    stage?.classList.toggle('cropped', view.pose !== undefined && this.#motion.crops);
    const { scheme } = this;
    return { ...view, colours: (this.#colours ??= readColours(root, scheme)), scheme };
  }

  #paint(now: number): void {
    const { preferences, ticker } = this.#context;
    if (!this.#ready && !this.#printing && ticker.isReal && this.#warmUp.defer()) return;
    const shot = this.#shoot(now);
    const { canvas, type, nodes } = this.#shell ?? {};
    if (!shot || !canvas) return;
    this.#dirty = false;
    this.#transition = 'on';
    const painter = this.#painters.paint(canvas, this.#printing ? shot : this.#motion.emphasise(shot), {
      printing: this.#printing,
      fades: !preferences.reduced && this.#sight.visible,
    });
    if (this.#printing) painter.surface.append((this.#printed = textOver(shot, false)));
    if (type && nodes) this.#overlay ??= new Overlay(type, nodes);
    this.#overlay?.show(shot, this.#session.naming, this.size, now);
    this.#shell?.tick();
    if (!this.#ready) this.#first(painter);
    if (this.#motion.moving) ticker.request(this.#frame, 'draw');
  }

  #first(painter: Painter): void {
    this.#ready = true;
    this.#tellReady(painter.view);
    this.#askForControls();
  }

  #tellReady(view: View): void {
    const { host, problems, updates } = this.#context;
    this.firstPicture?.remove();
    this.firstPicture = null;
    const detail: ReadyDetail = { view, ...(this.reason !== null && { reason: this.reason }) };
    this.#resolveReady(detail);
    fire(host, 'ds-ready', detail);
    reportMissingView(problems, detail, host.getAttribute('view'));
    updates.ask();
  }

  /** Loads the controls, unless they are loaded or loading. */
  #askForControls(): void {
    if (this.#controlsAsked || !this.#shell) return;
    this.#controlsAsked = true;
    const { problems } = this.#context;
    const words = this.#session.descriptions.loadPanels();
    Promise.all([this.#shell.loadControls(words), this.#motion.load()]).then(
      () => reportMissingControls(problems, 'controls', null),
      (error: unknown) => {
        this.#controlsAsked = false;
        reportMissingControls(problems, 'controls', error);
      },
    );
  }

  // ---- 3D

  #askForLive(): void {
    const { settings, host } = this.#context;
    if (!this.#isNear || !host.isConnected || this.#wants2d) return;
    const insists = settings.textOf('view') !== null;
    // A newly explicit request for 3D overrides an earlier fallback.
    if (insists && !this.#insisted) this.#painters.reconsider();
    this.#insisted = insists;
    this.#painters.ask(() => this.#page.renderer(insists), host.ownerDocument);
  }

  #paintersChanged(change: PainterChange): void {
    if (change === 'repaint') return this.#changed('cut');
    this.#dirty = true;
    if (change === 'flat') {
      this.#context.host.requestUpdate();
      if (this.#ready) this.#tellReady('2d');
      this.#request();
    } else {
      // The first 3D frame fades in over the 2D picture.
      if (change === 'live-again') this.#tellReady('3d');
      if (this.#mayPaint) this.#paint(this.#context.ticker.now());
    }
  }

  /** Prints the current moment in 2D on a light background. */
  print(on: boolean): void {
    if (this.#printing === on) return;
    this.#printing = on;
    this.#printed?.remove();
    this.size.onPaper = on;
    this.#session.tall = this.size.tall;
    this.#colours = null;
    this.#dirty = true;
    this.renderNow();
    if (on && this.#shell?.canvas) this.#paint(this.#context.ticker.now());
    else this.#request();
  }

  /** Renders the shell synchronously with the page's current styles. */
  renderNow(): void {
    this.#context.preferences.forget();
    this.#context.updates.now();
  }
}
