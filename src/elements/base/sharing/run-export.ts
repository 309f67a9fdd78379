/** Exports a diagram's run as data, text, a URL or markup. */
import type { DiagramContext } from '../context.ts';
import { loadPart } from '../page/load-part.ts';
import type { Session } from '../playback/session.ts';
import { idInUrl, linkTo } from './permalink.ts';
import { snapshotCode, snapshotText, takeSnapshot } from '../../../story/run/snapshot.ts';
import type { Snapshot } from '../../../story/run/snapshot.ts';
import { tagToSave } from '../../../story/settings/saved-tag.ts';
import type { SavedTag } from '../../../story/settings/saved-tag.ts';

export class RunExport<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  /** These methods are synchronous, so they do at once what the diagram would do in the background. */
  #catchUp(): void {
    const { clock, figure } = this.#session;
    figure.finishRehearsal();
    // Only a flowchart whose parser is still loading cannot be rehearsed.
    if (figure.isUnrehearsed && !this.#session.hasRun)
      throw new Error('the diagram is still loading; await its ready promise first');
    clock.finishSeek();
  }

  snapshot(): Snapshot {
    this.#catchUp();
    const { clock, run } = this.#session;
    return takeSnapshot({
      concept: this.#session.concept,
      tag: this.#context.host.localName,
      savedTag: this.#savedTag,
      specs: this.#context.settings.specs,
      recipe: run.recipe,
      chosen: Object.keys(this.#session.markup.retelling?.values ?? {}),
      actions: run.actions,
      timeMs: this.#session.nowMs,
      isPaused: !clock.playing,
      branch: run.branch,
      hash: run.timeline.hash(),
    });
  }

  /** Undefined for a recording that its tag does not describe, such as an imported trace. */
  get #savedTag(): SavedTag | undefined {
    const { markup, step, settings } = this.#session;
    if (settings.lead === 'run') return undefined;

    const written = markup.authored.settings.written.copy();
    // A file has no reading steps to choose its picture.
    for (const name of ['picture', 'hide', 'follow', 'trail'] as const)
      if (step?.[name] !== undefined) written.writeValue(name, step[name]);
    return tagToSave(written, markup.authored);
  }

  /** Throws a `RangeError` for an unsupported format. */
  toText(format: string): string {
    const { exports } = this.#session.concept;
    this.#catchUp();
    const write = exports?.get(format);
    if (write) return write(this.#session.state);
    if (format !== 'ds-json')
      throw new RangeError(
        `unknown format "${String(format).slice(0, 40)}". Choose from: ${['ds-json', ...(exports?.keys() ?? [])].join(', ')}`,
      );
    return snapshotText(this.snapshot());
  }

  /** A URL of this page that opens this run. */
  permalink(): string {
    const { host } = this.#context;
    return linkTo(host.ownerDocument, idInUrl(host), snapshotCode(this.snapshot()));
  }

  /** False if no URL can name the diagram, or the page has no shareable URL. */
  get hasPermalink(): boolean {
    const { host } = this.#context;
    return idInUrl(host) !== '' && /^(https?|file):/.test(host.ownerDocument.location?.protocol ?? '');
  }

  async toHtml(isSource = false, hasScript = true): Promise<string> {
    const { markupOf } = await loadPart(() => import('./run-markup.ts'));
    await this.#session.pending;
    return markupOf(this.#context, this.#session, isSource, hasScript);
  }
}
