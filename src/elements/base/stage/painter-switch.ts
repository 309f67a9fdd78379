/**
 * Chooses the painter: 2D at first, 3D once it has loaded, and 2D again if 3D fails or pauses. The old surface stays
 * visible until the new one has been painted.
 */
import { viewOf } from '../../../scene/camera.ts';
import { isSame } from '../../../scene/is-same.ts';
import type { Shot } from '../../../scene/view.ts';
import { PartUnavailable } from '../page/load-part.ts';
import type { Painter, Renderer } from '../../../scene/painter.ts';

/** In order: 3D is ready; 3D is ready after a fallback; the diagram fell back to 2D; a full repaint is needed. */
export type PainterChange = 'live' | 'live-again' | 'flat' | 'repaint';

const fadeMs = 150;
const wordsOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function drop(painter: Painter | null): void {
  painter?.surface.remove();
  painter?.dispose();
}

export class PainterSwitch {
  readonly #makeFlat: () => Painter;
  /** The 2D painter that `warmUp` has been using, until it paints. */
  #prepared: Painter | null = null;
  readonly #changed: (change: PainterChange) => void;
  /** The 3D painter. Null if there is none or it is no longer wanted. */
  #live: Painter | null = null;
  /** The painter that painted last, and so is visible. */
  #shown: Painter | null = null;
  /** The 2D picture while the 3D one fades in over it, with the same camera. */
  #fading: { readonly painter: Painter; readonly animation: Animation; readonly view: unknown } | null = null;
  /** The renderer that answered the last request for a painter. */
  #renderer: Renderer | null = null;
  #asking = false;
  #staysFlat = false;
  /** Why the diagram fell back to 2D, or null if it did not. */
  reason: string | null = null;

  /** Whether a 3D painter is wanted. If not, one that arrives late is discarded. */
  wanted = true;

  constructor(makeFlat: () => Painter, changed: (change: PainterChange) => void) {
    this.#makeFlat = makeFlat;
    this.#changed = changed;
  }

  /**
   * Paints in 3D if available. If the 3D painter fails or has to pause, the 2D one takes over in the same frame.
   *
   * @param fades - Whether to cross-fade from 2D to 3D.
   */
  paint(container: HTMLElement, shot: Shot, { printing, fades }: { printing: boolean; fades: boolean }): Painter {
    const live = printing ? null : this.#live;
    const painter = live && this.#paints(live, shot) ? live : this.#flat(shot);
    this.#show(painter, container, fades, viewOf(shot));
    // No later frame would bring a resting picture back to 3D.
    if (this.reason === 'slow' && !shot.isMoving) this.#renderer?.forgiveSlowness();
    return painter;
  }

  #paints(live: Painter, shot: Shot): boolean {
    try {
      return live.paint(shot);
    } catch (error) {
      this.#fallBack(wordsOf(error));
      return false;
    }
  }

  /** See `Painter.warmUp`. The surface is attached but transparent, so that the browser also styles it a part at a time. */
  warmUp(container: HTMLElement, shot: Shot, hasTime: () => boolean): boolean {
    if (this.#live || this.#shown) return true;
    if (!this.#prepared) {
      this.#prepared = this.#makeFlat();
      container.appendChild(this.#prepared.surface).setAttribute('opacity', '0');
    }
    return this.#prepared.warmUp?.(shot, hasTime) !== false;
  }

  #flat(shot: Shot): Painter {
    const flat = this.#shown?.view === '2d' ? this.#shown : (this.#prepared ?? this.#makeFlat());
    if (flat === this.#prepared) {
      flat.surface.removeAttribute('opacity');
      this.#prepared = null;
    }
    flat.paint(shot);
    return flat;
  }

  /** Shows a painter's surface on top of the previous one, then removes that one. */
  #show(painter: Painter, container: HTMLElement, fades: boolean, view: unknown): void {
    const before = this.#shown;
    // End the fade if the camera has moved, or it would show a double image.
    if (this.#fading && !isSame(this.#fading.view, view)) this.#endFade();
    if (before === painter) return;
    this.#endFade();
    this.#shown = painter;
    this.#dropPrepared();
    if (container.lastChild !== painter.surface) container.append(painter.surface);
    if (before?.view === '2d' && painter.view === '3d' && fades) {
      const animation = painter.surface.animate([{ opacity: 0 }, { opacity: 1 }], { duration: fadeMs });
      this.#fading = { painter: before, animation, view };
      const done = (): void => {
        if (this.#fading?.painter === before) this.#endFade();
      };
      animation.finished.then(done, done);
    } else if (before === this.#live) before?.surface.remove();
    else drop(before);
  }

  #dropPrepared(): void {
    drop(this.#prepared);
    this.#prepared = null;
  }

  #endFade(): void {
    const fading = this.#fading;
    this.#fading = null;
    fading?.animation.finish();
    drop(fading?.painter ?? null);
  }

  /** Whether the diagram fell back because frames were slow, and the renderer is ready to try again. */
  get mayRetry(): boolean {
    return this.reason === 'slow' && this.#renderer?.isTooSlow === false;
  }

  /** Requests a 3D painter from the page's renderer, unless the diagram has one or has to stay in 2D. */
  ask(renderer: () => Promise<Renderer>, document: Document): void {
    if (this.mayRetry) this.reconsider();
    if (this.#live || this.#asking || this.#staysFlat) return;
    this.#asking = true;
    this.#renderer = null;
    renderer()
      .then((there) => {
        this.#renderer = there;
        return there.createPainter(document, {
          lost: (reason) => {
            // Off screen, a diagram keeps its last 3D picture, and so hears of the other diagrams' retries.
            if (reason !== this.reason || this.#asking) this.#fallBack(reason);
          },
          repaint: () => this.#changed('repaint'),
        });
      })
      .then(
        (painter) => this.#accept(painter),
        (error: unknown) => this.#fallBack(wordsOf(error), !(error instanceof PartUnavailable)),
      );
  }

  /** Discards a painter that arrives after the element was removed or switched to 2D, or after 3D failed for another diagram. */
  #accept(painter: Painter): void {
    this.#asking = false;
    if (!this.wanted || this.#staysFlat) {
      painter.dispose();
      return;
    }
    this.#live = painter;
    const late = this.reason !== null;
    this.reason = null;
    this.#changed(late ? 'live-again' : 'live');
  }

  /** Falls back to 2D. If the painter's code merely failed to load, the next request tries again. */
  #fallBack(reason: string, staysFlat = true): void {
    this.#asking = false;
    this.#staysFlat = staysFlat;
    if (!staysFlat && this.reason !== null) return;
    this.reason = reason;
    this.dropLive();
    this.#changed('flat');
  }

  get isLive(): boolean {
    return this.#live !== null;
  }

  /** Allows 3D to be tried again after a fallback. */
  reconsider(): void {
    this.#staysFlat = false;
  }

  /** Switches to 2D on the next paint. The 3D picture stays visible until then. */
  dropLive(): void {
    const live = this.#live;
    this.#live = null;
    if (live !== this.#shown) drop(live);
  }

  /** Gives up 3D and its canvas. A 2D picture stays. */
  release(): void {
    if (this.#shown?.view === '3d') this.clear();
    else this.dropLive();
  }

  get holdsCanvas(): boolean {
    return this.#live !== null || this.#shown?.view === '3d';
  }

  /** Whether nothing is shown. */
  get isBlank(): boolean {
    return this.#shown === null;
  }

  /** Disposes of all painters. */
  clear(): void {
    this.#endFade();
    this.#dropPrepared();
    this.dropLive();
    drop(this.#shown);
    this.#shown = null;
  }
}
