/** Loads saved runs from the page URL, the `src` file or a script. */
import type { ReactiveController } from 'lit';
import { loadPart } from '../page/load-part.ts';
import type { DiagramContext } from '../context.ts';
import { excerpt } from '../../../models/kernel/grammar.ts';
import { linkedRun } from './permalink.ts';
import type * as Replaying from './replay.ts';
import type { Session } from '../playback/session.ts';
import { message, errorMessage } from '../../../story/text/message.ts';

/** Few pages open a saved run, so this code loads on demand. From then on, a run is replaced synchronously. */
let replaying: typeof Replaying | undefined;
const loadReplaying = async (): Promise<unknown> => (replaying ??= await loadPart(() => import('./replay.ts')));

/** Loads that code if the page was opened by a permalink. A tag whose definition waits anyway can then start with its run. */
export const prepareForLink = (): Promise<unknown> | undefined =>
  !replaying && /[#?&]ds-[^&]+(?:=|%3D)/i.test(globalThis.location?.href ?? '') ? loadReplaying() : undefined;

/** After a reload or the Back button, the browser restores the reader's own place. */
const isNewVisit = (): boolean =>
  (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined)?.type === 'navigate';

/** Reading steps bring their own scene into view, and a frame must not scroll the page around it. */
function scrollToDiagram(diagram: Element): void {
  if (diagram.closest('ds-steps')) return;
  const { top, height } = diagram.getBoundingClientRect();
  if (parent === window) diagram.scrollIntoView({ block: height > innerHeight ? 'start' : 'center' });
  else scrollBy(0, top - Math.max(0, innerHeight - height) / 2);
}

export class SavedRuns<Config extends object, State> implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  /** The run that the page's URL had for this diagram when it was last read. Undefined until then. */
  #linked: string | null | undefined;
  /** Settles once the run in the address that the page opened with has replaced the diagram's own. */
  openingLink: Promise<void> | undefined;
  #source = '';
  #loading: AbortController | null = null;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  hostConnected(): void {
    if (this.#linked === undefined)
      this.openingLink = this.#readAddress().finally(() => (this.openingLink = undefined));
    addEventListener('hashchange', this.#readAddress);
  }

  hostDisconnected(): void {
    removeEventListener('hashchange', this.#readAddress);
  }

  hostUpdated(): void {
    if (this.#context.host.isConnected) this.#readSource();
  }

  /** Whether the `src` file is loading. */
  get loading(): boolean {
    return this.#loading !== null;
  }

  /** Replays this element's run from the page URL, unless it has already done so, and leads the reader to it. */
  readonly #readAddress = async (hashChange?: Event): Promise<void> => {
    const { host, problems } = this.#context;
    const before = this.#linked;
    this.#linked = null;
    try {
      const linked = (this.#linked = linkedRun(host));
      if (linked === null || linked === before) return;
      problems.clear('address');
      if (hashChange || isNewVisit()) scrollToDiagram(host);
      if (!replaying) await loadReplaying();
      const replay = this.#replay;
      // The address may have changed again while that code loaded.
      if (linked === this.#linked) void replay.judge(await replay.open(linked, 'link'));
    } catch (error) {
      problems.report('address', {
        code: 'bad-source',
        topic: 'address',
        phrase: message('saved-run.invalid-link', {
          why: errorMessage(error),
        }),
      });
    }
  };

  /** Replays the file named by `src`, aborting any earlier load. */
  #readSource(): void {
    const address = String(this.#context.settings.get('src'));
    if (address === this.#source) return;
    // A link was saved on top of the file that the page opens with.
    const linked = this.#source === '' ? this.#linked : null;
    this.#source = address;
    this.#loading?.abort();
    this.#loading = null;
    this.#context.problems.clear('source');
    if (!address) {
      this.#leaveSource();
      return;
    }
    const loading = (this.#loading = new AbortController());
    const { signal } = loading;
    this.#context.updates.ask();
    loadPart(() => import('../../../story/run/recorded-run.ts'))
      .then(({ fetchSource }) =>
        Promise.all([
          fetchSource(address, this.#context.host.ownerDocument.baseURI, signal, this.#session.concept.imports),
          loadReplaying(),
        ]),
      )
      .then(async ([run]) => {
        const replay = this.#replay;
        const { settings } = this.#context;
        const timeMs = settings.textOf('time') === null ? undefined : Number(settings.get('time'));
        if (signal.aborted) return;
        const saved = await replay.open(run, 'src', timeMs);
        void replay.judge(linked ? await replay.open(linked, 'link').catch(() => saved) : saved);
      })
      .catch((error: unknown) => {
        if (signal.aborted) return;
        this.#leaveSource();
        const value = excerpt(address);
        this.#context.problems.report('source', {
          code: 'bad-source',
          topic: `src ${value}`,
          attribute: 'src',
          value,
          phrase: message('saved-run.load-failed', {
            attribute: 'src',
            value,
            why: errorMessage(error),
          }),
        });
      })
      .finally(() => {
        if (this.#loading !== loading) return;
        this.#loading = null;
        this.#context.updates.ask();
      });
  }

  #leaveSource(): void {
    this.#session.markup.useSavedTag(undefined);
    this.#session.unrestore();
  }

  /** Resolves to true if the state matches the saved hash. Rejects with a `TypeError` for the wrong tag or format. */
  async restore(snapshot: unknown): Promise<boolean> {
    if (!replaying) await loadReplaying();
    const { hash } = await this.#replay.open(snapshot, 'script');
    await this.#session.playhead.seeking.arrived();
    return this.#session.run.timeline.hash() === hash;
  }

  /** Call it once `replaying` has loaded. */
  get #replay(): Replaying.Replay<Config, State> {
    return new replaying!.Replay(this.#context, this.#session);
  }
}
