/** Loads saved runs from the page URL, the `src` file or a script. */
import type { ReactiveController } from 'lit';
import { loadPart, PartUnavailable } from '../page/load-part.ts';
import { retryLater } from '../page/retry-chance.ts';
import type { DiagramContext } from '../context.ts';
import { excerpt } from '../../../models/kernel/grammar.ts';
import { linkedRun } from './permalink.ts';
import type * as Replaying from './replay.ts';
import type { Session } from '../playback/session.ts';
import { message, errorMessage } from '../../../story/text/message.ts';
import type { SavedRun } from '../../../story/run/read-snapshot.ts';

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
  /** The page's URL at that time. */
  #address = '';
  #source = '';
  /** The requests to open a run are numbered, so that a slow one cannot replace the run of a later one. */
  #requests = 0;
  #opened = 0;
  #loading: AbortController | null = null;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  hostConnected(): void {
    if (this.#linked === undefined) void this.#readAddress();
    addEventListener('hashchange', this.#readAddress);
    addEventListener('popstate', this.#revisit);
  }

  hostDisconnected(): void {
    removeEventListener('hashchange', this.#readAddress);
    removeEventListener('popstate', this.#revisit);
  }

  hostUpdated(): void {
    if (this.#context.host.isConnected) this.#readSource();
  }

  /** Whether the `src` file is loading. */
  get loading(): boolean {
    return this.#loading !== null;
  }

  /** Following the link that the page is already at fires no `hashchange`. */
  readonly #revisit = (event: Event): void => {
    if (!this.#linked || location.href !== this.#address) return;
    this.#linked = null;
    void this.#readAddress(event);
  };

  /** Replays this element's run from the page URL, unless it has already done so, and leads the reader to it. */
  readonly #readAddress = async (navigation?: Event): Promise<void> => {
    const { host, problems } = this.#context;
    const before = this.#linked;
    this.#linked = null;
    this.#address = location.href;
    try {
      const linked = (this.#linked = linkedRun(host));
      if (linked === null || linked === before) return;
      problems.clear('address');
      if (navigation || (before === undefined && isNewVisit())) scrollToDiagram(host);
      // The address may change again while the code loads.
      const opening = this.#open(linked, 'link', ++this.#requests, () => linked === this.#linked);
      this.#present(await this.#expect(opening), 'link');
    } catch (error) {
      if (error instanceof PartUnavailable) {
        this.#linked = null;
        retryLater(() => this.#readAddress());
      }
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
    const request = ++this.#requests;
    const isWanted = (): boolean => !signal.aborted;
    const work = loadPart(() => import('../../../story/run/recorded-run.ts'))
      .then(({ fetchSource }) =>
        Promise.all([
          fetchSource(address, this.#context.host.ownerDocument.baseURI, signal, this.#session.concept.imports),
          loadReplaying(),
        ]),
      )
      .then(async ([run]) => {
        const file = await this.#open(run, 'src', request, isWanted);
        const link = linked && (await this.#open(linked, 'link', request, isWanted).catch(() => undefined));
        this.#present(link || file, link ? 'link' : 'src');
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
    void this.#expect(work);
  }

  #leaveSource(): void {
    this.#session.markup.useSavedTag(undefined);
    this.#session.unrestore();
  }

  /** Resolves to true if the state matches the saved hash. Rejects with a `TypeError` for the wrong tag or format. */
  async restore(snapshot: unknown): Promise<boolean> {
    const session = this.#session;
    const request = ++this.#requests;
    const saved = await this.#expect(this.#open(snapshot, 'script', request));
    if (!saved || request !== this.#opened) return false;
    this.#replay.pauseAsSaved(saved, 'script');
    await session.playhead.seeking.arrived();
    const isSame = this.#replay.hasReached(saved);
    await session.pending;
    return isSame && request === this.#opened;
  }

  /** Resolves to undefined if a later request was quicker. */
  async #open(snapshot: unknown, from: Replaying.Origin, request: number, isWanted = (): boolean => true) {
    if (!replaying) await loadReplaying();
    return this.#replay.open(snapshot, from, () => {
      if (isWanted()) this.#opened = Math.max(this.#opened, request);
      return isWanted() && request === this.#opened;
    });
  }

  #present(saved: SavedRun | undefined, from: Replaying.Origin): void {
    if (!saved) return;
    this.#replay.pauseAsSaved(saved, from);
    void this.#replay.judge(saved);
  }

  /** Tells the session that its run is about to be replaced. */
  #expect<Result>(work: Promise<Result>): Promise<Result> {
    const session = this.#session;
    const incoming = Promise.allSettled([session.incoming, work]).then(() => {
      if (session.incoming === incoming) session.incoming = undefined;
      if (session.rest.isOn) this.#context.changes.emit('jump');
    });
    session.incoming = incoming;
    return work;
  }

  /** Call it once `replaying` has loaded. */
  get #replay(): Replaying.Replay<Config, State> {
    return new replaying!.Replay(this.#context, this.#session);
  }
}
