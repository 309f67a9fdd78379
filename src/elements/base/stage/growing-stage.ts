/** Sizes the stage to fit a picture that has an intrinsic size (`Concept.growth`). */
import { HEADER } from '../../../story/picture/breakpoints.ts';
import { freeSize } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { Growth, Moment } from '../../../story/concept.ts';
import { retryLater } from '../page/retry-chance.ts';
import type { DiagramContext } from '../context.ts';
import { viewOf } from '../place/view.ts';
import { errorMessage, message } from '../../../story/text/message.ts';
import type { StageShell } from './stage-shell.ts';
import type { StageSize } from './stage-size.ts';
import type { Viewport } from '../../../story/picture/viewport.ts';

export class GrowingStage {
  readonly #context: DiagramContext;
  readonly #size: StageSize;
  readonly #repaint: () => void;
  #loading: 'no' | 'yes' | 'failed' = 'no';
  viewport: Viewport | undefined;

  constructor(context: DiagramContext, size: StageSize, repaint: () => void) {
    this.#context = context;
    this.#size = size;
    this.#repaint = repaint;
  }

  /**
   * The free area of the stage, in px at the default text size. It includes the row that pan buttons wrap into, or their
   * arrival would change the layout that needs them.
   */
  get room(): Size {
    const { unit } = this.#size;
    const frame = this.#size.frame(false);
    const { width, height } = freeSize(frame);
    const wrapped = this.viewport?.isActive ? Math.max(0, frame.inset.top / unit - HEADER) : 0;
    return { width: width / unit, height: height / unit + wrapped };
  }

  /** Sets the stage height for the given moment. Returns false while the layout code is loading. */
  prepare<State>(growth: Growth<Moment<State>>, moment: Moment<State>, shell: StageShell | null): boolean {
    if (this.#loading === 'no') this.#waitFor(growth.load(moment));
    const stage = shell?.stage;
    if (this.#loading === 'yes' || !stage) return false;
    // The stage keeps its height while a panel is open, or the bar would move away from the pointer.
    const { panelWidth, unit } = this.#size;
    const resting = panelWidth ? { ...moment, tall: false } : moment;
    const width = this.room.width + panelWidth / unit;
    const size = growth.size(resting, width);
    this.#size.fitContent(size, growth.fittedHeight?.(resting, width));
    if (!size) this.dispose();
    else
      this.viewport ??= growth.viewport({
        element: this.#context.host,
        stage,
        text: (key) => this.#context.language.text(key),
        windowHeight: () => viewOf(stage).height,
        repaint: this.#repaint,
        toggleFullScreen: () => shell.toggleFullScreen(),
      });
    return true;
  }

  dispose(): void {
    this.viewport?.dispose();
    this.viewport = undefined;
  }

  #waitFor(loading: Promise<unknown> | null): void {
    if (!loading) return;
    this.#loading = 'yes';
    const { problems } = this.#context;
    const resume = (): void => {
      this.#loading = 'no';
      problems.clear('layout');
      this.#repaint();
    };
    loading.then(resume, (error: unknown) => {
      this.#loading = 'failed';
      const phrase = message('error.load-layout', { why: errorMessage(error) });
      problems.report('layout', { code: 'load', topic: 'layout', recoverable: true, phrase });
      retryLater(resume);
      this.#repaint();
    });
  }
}
