/**
 * Remembers that a write to the markup has just restarted the run, so that the writes of one task count as one. Without
 * it, a live setting that is written after `scenario` would apply only from the opening on, as if the run had played.
 */
import type { ReactiveController } from 'lit';
import type { DiagramContext } from '../context.ts';

interface Played {
  readonly playhead: { readonly destinationMs: number };
}

export class RecentRestart implements ReactiveController {
  readonly #session: Played;
  #atMs: number | undefined;

  constructor({ host, changes }: DiagramContext, session: Played) {
    this.#session = session;
    host.addController(this);
    changes.listen((change) => change === 'act' && this.forget());
  }

  /** True until an action runs, the playhead moves or the diagram renders. */
  get isCurrent(): boolean {
    // Reading the playhead would build the run.
    return this.#atMs !== undefined && this.#atMs === this.#session.playhead.destinationMs;
  }

  /** Call once the playhead is on its way to the opening. */
  note(): void {
    this.#atMs = this.#session.playhead.destinationMs;
  }

  forget(): void {
    this.#atMs = undefined;
  }

  hostUpdate(): void {
    this.forget();
  }
}
