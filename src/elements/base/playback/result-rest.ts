/** Finds where playback comes to rest after a reader's action, on a hidden run, as for a step of `fault`. */
import type { Story } from '../../../story/story.ts';
import { workInSlices } from '../../../story/run/sliced-work.ts';
import { loadPart } from '../page/load-part.ts';
import type { AnySessionState } from './session.contract.ts';

export type RestingSession = AnySessionState & { readonly story: Pick<Story, 'recipe'> };

export class ResultRest {
  readonly #session: RestingSession;
  /** Its time is Infinity during the search. */
  #rest: { ms: number } | undefined;

  constructor(session: RestingSession) {
    this.#session = session;
  }

  /** Infinity unless playback has yet to pass the result. */
  get ms(): number {
    return this.isAhead ? this.#rest!.ms : Infinity;
  }

  get isAhead(): boolean {
    return this.#rest !== undefined && this.#session.nowMs <= this.#rest.ms;
  }

  /** Call at the moment of the action. If the search fails, the diagram plays on. */
  find(): void {
    const session = this.#session;
    const atMs = session.nowMs;
    const rest = (this.#rest = { ms: Infinity });
    const isWanted = (): boolean => this.#rest === rest;
    // By the time that this has loaded, the run also has the requests that follow the action.
    loadPart(() => import('../../../story/fault/rehearse.ts'))
      .then(async ({ findRest }) => {
        const { story, run } = session;
        const played = { ...story, recipe: { ...story.recipe, actions: run.actions } } as Story;
        const ms = await workInSlices(findRest(played, atMs, run.paceAt(Infinity)), { isWanted });
        // On a slow device or at a high speed, playback may have overtaken the search.
        rest.ms = Math.max(ms ?? Infinity, session.nowMs);
      })
      .catch(() => undefined);
  }

  leave(): void {
    this.#rest = undefined;
  }
}
