/**
 * Takes a diagram from its first picture to a live one: reports that it is ready, then loads its controls, its animation
 * and 3D. It reports again whenever the diagram falls back to 2D or recovers.
 */
import { reportMissingControls, reportMissingView } from '../../../story/checks/report-bad-input.ts';
import type { DiagramContext } from '../context.ts';
import type { ReadyDetail, View } from '../events.ts';
import type { Page } from '../page/page.ts';
import { chosenView } from '../page/view-choice.ts';
import type { PainterChange, PainterSwitch } from './painter-switch.ts';

interface Requests {
  /** Loads the controls and the animation. */
  loadControls(): Promise<unknown>;
  resolveReady(detail: ReadyDetail): void;
}

export class Loading {
  /** The picture drawn before this code loaded, kept until the first paint. */
  firstPicture: SVGElement | null = null;
  readonly #context: DiagramContext;
  readonly #page: Pick<Page, 'renderer'>;
  readonly #painters: PainterSwitch;
  readonly #requests: Requests;
  #isReady = false;
  #controlsAsked = false;
  /** Whether the author explicitly requested 3D. */
  #insisted = false;
  /** The reader's choice that was last applied. */
  #chosen: View | null = null;

  constructor(context: DiagramContext, page: Pick<Page, 'renderer'>, painters: PainterSwitch, requests: Requests) {
    this.#context = context;
    this.#page = page;
    this.#painters = painters;
    this.#requests = requests;
  }

  /** Whether the stage has been painted. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** Why the diagram fell back to 2D, or null if it did not. */
  get fallbackReason(): string | null {
    return this.#painters.reason;
  }

  /** The view that the reader can switch to: 3D after a fallback that WebGL allows them to overrule, and then 2D again. */
  get offeredView(): View | null {
    const { settings, host } = this.#context;
    if (settings.get('view') === '2d') return null;

    const reason = this.fallbackReason;
    const chosen = chosenView(host.ownerDocument);
    if (reason !== null && reason !== 'slow' && reason !== 'context-lost') return null;
    if (chosen === '3d') return '2d';
    return chosen === '2d' || reason !== null ? '3d' : null;
  }

  /** Moves the first picture onto the stage, after calling `makeRoom`. */
  showFirstPicture(canvas: HTMLElement | null, makeRoom: () => void): void {
    const { firstPicture } = this;
    if (!firstPicture || !canvas || firstPicture.parentElement === canvas) return;
    makeRoom();
    firstPicture.querySelector('.panel')?.remove();
    firstPicture.style.margin = '';
    firstPicture.setAttribute('height', '100%');
    firstPicture.setAttribute('preserveAspectRatio', 'xMinYMin slice');
    firstPicture.setAttribute('aria-hidden', 'true');
    canvas.append(firstPicture);
  }

  painted(view: View): void {
    if (this.#isReady) return;
    this.#isReady = true;
    this.#tellReady(view);
    this.askForControls();
  }

  #tellReady(view: View): void {
    const { host, problems, updates } = this.#context;
    const reason = this.fallbackReason;
    this.firstPicture?.remove();
    this.firstPicture = null;
    const detail: ReadyDetail = { view, ...(reason !== null && { reason }) };
    this.#requests.resolveReady(detail);
    reportMissingView(problems, detail, host.getAttribute('view'));
    updates.ask();
  }

  /** Loads the controls of a painted diagram, unless they are loaded or loading. */
  askForControls(): void {
    if (!this.#isReady || this.#controlsAsked) return;
    this.#controlsAsked = true;
    const { problems } = this.#context;
    this.#requests.loadControls().then(
      () => reportMissingControls(problems, 'controls', null),
      (error: unknown) => {
        this.#controlsAsked = false;
        reportMissingControls(problems, 'controls', error);
      },
    );
  }

  // ---- 3D and its fallback

  /** Asks for a 3D painter when the diagram is near. Gives it up if `view` or the reader does not allow it. */
  applyView(isNear: boolean): void {
    const { settings, host } = this.#context;
    const painters = this.#painters;
    const chosen = chosenView(host.ownerDocument);
    if (chosen !== this.#chosen) painters.reconsider();
    this.#chosen = chosen;

    const wants2d = settings.get('view') === '2d' || chosen === '2d';
    painters.wanted = host.isConnected && !wants2d;
    if (wants2d) painters.dropLive();
    const isEager = !this.#isReady && settings.get('loading') === 'eager';
    if (!painters.wanted || !(isNear || isEager)) return;
    const insists = settings.textOf('view') !== null;
    // A newly explicit request for 3D overrides an earlier fallback.
    if (insists && !this.#insisted) this.#painters.reconsider();
    this.#insisted = insists;
    this.#painters.ask(() => this.#page.renderer(insists), host.ownerDocument);
  }

  /** Reports a fallback to 2D, and a recovery from one. */
  paintersChanged(change: PainterChange): void {
    if (change === 'live-again') this.#tellReady('3d');
    if (change !== 'flat') return;
    this.#context.host.requestUpdate();
    if (this.#isReady) this.#tellReady('2d');
  }
}
