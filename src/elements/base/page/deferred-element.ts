import { nextTask } from '../../../story/run/slices.ts';
import { demand, distantAttribute } from './distant.ts';
import { cancelPadding, expected } from './hand-over.ts';
import { keepDrags } from './keep-drags.ts';
import { prepareStyles, StyledElement } from './styled-element.ts';
import { whenNear } from './visibility.ts';

/** A dormant element starts at this distance from the viewport, in viewports. */
const startMargin = '50% 0px';

/**
 * An element that stays dormant until the reader approaches it or a script uses it. Until then it has no shadow root, does no
 * work, and shows its fallback content.
 */
export abstract class DeferredElement extends StyledElement {
  /** @internal Resolves when the element starts. Null unless it is dormant. */
  dormant: Promise<void> | null = null;
  #resolveDormant: (() => void) | undefined;
  #waiting: AbortController | undefined;
  #hasStarted = false;
  /** Nothing is waiting for the first render, so it can have a task of its own. */
  #isUnhurried = false;
  #heldHeight: Animation | undefined;

  protected get hasStarted(): boolean {
    return this.#hasStarted;
  }

  /** Whether the element should wait instead of starting when it is connected. */
  protected get canWait(): boolean {
    return this.hasAttribute(distantAttribute);
  }

  override connectedCallback(): void {
    if (this.#hasStarted) return this.startUp();
    const { canWait } = this;
    if (canWait) expected.delete(this);
    else if (!expected.has(this)) return this.startUp();
    this.dormant ??= new Promise((resolve) => (this.#resolveDormant = resolve));
    const { signal } = (this.#waiting = new AbortController());
    this.wait(signal);
    if (canWait) return;
    // Until the first render, the element keeps the space that the loader reserved.
    this.setAttribute(distantAttribute, '');
    const firstPicture = this.shadowRoot?.querySelector('svg');
    if (firstPicture) cancelPadding(this, firstPicture);
    void this.#startSoon(signal);
  }

  override disconnectedCallback(): void {
    this.#waiting?.abort();
    // It was about to start, so it must not wait to be near if it is connected again.
    if (this.dormant && expected.has(this)) this.removeAttribute(distantAttribute);
    super.disconnectedCallback();
  }

  /** @internal */
  wake(isUnhurried = false): void {
    if (!this.dormant || !this.isConnected) return;
    this.#isUnhurried = isUnhurried;
    this.startUp();
  }

  /** Listens for reasons to start, until the signal aborts. */
  protected wait(signal: AbortSignal): void {
    signal.onabort = whenNear(this, () => void this.#startSoon(signal), startMargin);
  }

  /** Yields first, because all observer callbacks run in the same task, as do all upgrades. */
  async #startSoon(signal: AbortSignal): Promise<void> {
    await nextTask();
    prepareStyles(this);
    await nextTask();
    if (!signal.aborted) this.wake(true);
  }

  /** Takes the place of `connectedCallback`. */
  protected startUp(): void {
    const wasDormant = this.dormant !== null;
    this.#hasStarted = true;
    this.dormant = null;
    expected.delete(this);
    this.#waiting?.abort();
    this.#resolveDormant?.();
    this.beforeConnected(wasDormant);
    if (this.#isUnhurried) this.#holdHeight();
    else this.removeAttribute(distantAttribute);
    super.connectedCallback();
    // Some are never displayed, such as a value in a note. Charts and sequences start when they are near.
    this.querySelectorAll(`[${distantAttribute}]:not(ds-chart,ds-sequence)`).forEach(demand);
  }

  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    const root = super.createRenderRoot();
    keepDrags(root);
    return root;
  }

  /** When the shadow root is attached, WebKit stops matching the container queries that reserve the space. */
  #holdHeight(): void {
    const { height } = getComputedStyle(this);
    if (height.endsWith('px')) this.#heldHeight = this.animate({ height: [height, height] }, { fill: 'forwards' });
  }

  /** Called before the controllers are connected. A dormant element still has its reserved space. */
  protected beforeConnected(_wasDormant: boolean): void {}

  protected override scheduleUpdate(): void | Promise<unknown> {
    if (!this.#isUnhurried) return super.scheduleUpdate();
    this.#isUnhurried = false;
    return this.#prepareSoon().then(() => {
      // The space stays reserved until there is something to fill it.
      this.removeAttribute(distantAttribute);
      this.#heldHeight?.cancel();
      return super.scheduleUpdate();
    });
  }

  async #prepareSoon(): Promise<void> {
    await nextTask();
    if (this.isConnected) await this.prepareRender();
    await nextTask();
  }

  /** Does some of the first render's work ahead of it, in tasks of its own. */
  protected async prepareRender(): Promise<void> {}

  protected override getUpdateComplete(): Promise<boolean> {
    if (this.dormant && expected.has(this)) return this.dormant.then(() => super.getUpdateComplete());
    this.wake();
    return super.getUpdateComplete();
  }
}
