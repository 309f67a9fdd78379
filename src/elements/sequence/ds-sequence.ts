import { css, nothing } from 'lit';
import type { CSSResultGroup, TemplateResult } from 'lit';
import { TimeView } from '../attached/time-view.ts';
import type { TimeAxis } from '../attached/scrubber.ts';
import type { Source } from '../attached/source.ts';
import type { Scene, Size } from '../attached/time-view.ts';
import type { Table } from '../../story/concept.ts';
import type { Networked, Notation, ShownHandler } from '../../story/notation.ts';
import { isReadersRun } from '../base/playback/authored.ts';
import { define } from '../base/page/define.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { strings } from '../../languages/en/sequence.ts';
import { addDefaults } from '../../story/text/strings.ts';
import { rectOf } from './geometry.ts';
import { figureHeight, naturalHeight, phoneWidth } from './room.ts';
import type { Choices } from './overrides.ts';
import { pickerStyles } from './picker.styles.ts';
import { checkForScript, sendsNoMessages } from './problems.ts';
import type * as Recorded from './recorded.sequence.ts';
import { contains } from './recording.ts';
import type { RecordedMessage } from './recording.ts';
import type { Replay } from './replay.ts';
import { canFold, foldButton, reservedHeight, ScriptView, scriptViewStyles } from './script-view.ts';
import { own } from './sequence.settings.ts';
import type { Sheet } from './sheet.ts';
import { nextTask, sliceMs } from '../../story/run/slices.ts';
import { toMs, toUs } from '../../story/run/time.ts';

addDefaults('en', strings);

/** It has loaded before any run is recorded. */
let recorded: typeof Recorded;
const loadRecorded = async () => (recorded = await import('./recorded.sequence.ts'));

/** A finished recording and the validated attributes. */
interface Prepared extends Choices {
  readonly replay: Replay;
  readonly endUs: number;
}

/** A sequence further than this many px from its diagram does not share a phone's screen with it. */
const nearby = 200;

type Inputs = readonly unknown[];
const areSame = (now: Inputs, before: Inputs): boolean => now.every((input, index) => input === before[index]);

function axisOf({ frame, excerpt, options }: Sheet): TimeAxis {
  const { start, end, axis, room } = frame;
  return {
    box: rectOf(frame.boxOf({ along: [start, end], across: room.vertical ? [0, axis + 16] : [axis - 16, axis + 28] })),
    vertical: room.vertical,
    startMs: toMs(Math.min(options.figure?.fromUs ?? 0, excerpt.fromUs)),
    timeAt: (position) => toMs(frame.timeAt(position)),
    stepMs: toMs(Math.ceil(excerpt.time.hopUs / 2)),
  };
}

/**
 * A sequence diagram of another diagram's run: a lifeline for each node, and an arrow for each message from when it is sent until
 * it arrives or is lost. For `<ds-system>`, it follows one request. For `<ds-script>`, it draws the whole script,
 * or as a strip the branch that plays.
 *
 * It shares the diagram's playhead, so dragging the time axis seeks. Selecting an arrow opens that message in the diagram's
 * inspector. Placed inside a diagram, it becomes the strip under the picture.
 *
 * @summary The messages of a run as a live sequence diagram.
 * @tag ds-sequence
 * @slot - Fallback content for pages without JavaScript.
 * @slot caption - Replaces the legend under the drawing.
 * @fires {CustomEvent<ErrorDetail>} ds-error - An attribute is invalid, or the diagram sends no messages.
 * @csspart base - The whole figure.
 * @csspart canvas - The drawing.
 * @csspart scrubber - The area behind the drawing in which a reader can drag the time.
 * @csspart fold - The button that opens a script's folded strip.
 * @csspart caption - The legend under the drawing.
 * @csspart table - The data table.
 * @csspart error - Messages about invalid attributes.
 * @cssprop [--ds-top=0px] - Height of the page's sticky header, under which the names of a script's lifelines stay in view.
 */
export class DsSequence extends TimeView implements SettingProperties<typeof own> {
  static override styles: CSSResultGroup = [
    TimeView.styles,
    pickerStyles,
    scriptViewStyles,
    css`
      .root:not(.strip) .plot,
      .root:not(.strip) .caption {
        margin-block-start: 10px;
      }
      @media (forced-colors: active) {
        .bar {
          stroke: CanvasText;
        }
      }
    `,
  ];

  /** The id of the diagram. Not needed inside one. */
  @setting(own) for!: string;
  /** Start of a fixed window. Without `from` and `until`, the window follows the playhead, or spans the enclosing figure's story. */
  @setting(own) from!: number;
  /** End of a fixed window, which may contain up to 2,000 messages. */
  @setting(own) until!: number;
  /** Names or ids of up to 24 lifelines to show, in order, separated by spaces or commas. */
  @setting(own) nodes!: string;
  /** Inside a figure, the types of message to draw, such as `prepare commit`. `n1:heartbeat` also names the sender's id. */
  @setting(own) types!: string;
  /** Inside a figure, also draws heartbeats and other routine messages. */
  @setting(own) routine!: boolean;
  /** Inside a script, starts folded behind a button at every width. Without it, the sequence folds only on a phone. */
  @setting(own) folded!: boolean;
  /** Which way time runs. `auto` is `right`, except on a phone when the diagram is hidden or not next to the sequence. */
  @setting(own) direction!: string;
  /** Accessible name. Defaults to “Sequence diagram”. */
  @setting(own) label!: string;
  /** `auto` follows the surrounding diagram or page. */
  @setting(own) theme!: string;

  protected readonly slug = 'sequence';
  protected readonly mostSources = 1;
  #background: Recorded.BackgroundReplay | undefined;
  #picker: Recorded.Picker | undefined;
  #source: Source | undefined;
  #script: ScriptView | undefined;
  #canFold = false;
  #isOpened = false;
  #prepared: Prepared | undefined;
  #preparedInputs: Inputs = [];
  /** The inputs that caused the current error. */
  #rejectedInputs: Inputs = [];
  readonly #waiting: (() => void)[] = [];
  #sheet: Sheet | undefined;
  #sheetInputs: Inputs = [];
  /** The unfinished layout of the next sheet. */
  #layout: ReturnType<typeof Sheet.choosing> | undefined;
  /** Whether a layout may take several tasks. Printing and `ready` need the drawing in the same refresh. */
  #mayWait = false;
  #scene: Scene | null = null;
  #sceneInputs: Inputs = [];
  #isApart: boolean | undefined;
  /** A time that the reader picked in the window, which must not scroll out from under their pointer. */
  #heldUs: number | undefined;

  /** Resolves when the current run is drawn or a message is shown. Also starts a sequence that is off screen. */
  get ready(): Promise<void> {
    this.wake();
    this.requestRefresh();
    return new Promise<void>((resolve) => this.#waiting.push(resolve)).then(async () => {
      while (!(await this.updateComplete));
    });
  }

  protected override prepare(): void {
    const [source] = this.sources;
    if (source !== this.#source) {
      this.#source = source;
      this.#isApart = undefined;
      this.checked(() => this.#clear());
    }
    const isDone = source !== undefined && this.#catchUp(source);
    const isLiveStrip = source !== undefined && this.isStrip && !this.printing && !this.isBlocked;
    const folds = isLiveStrip && canFold(source, this.folded);
    if (folds !== this.#canFold) this.requestUpdate();
    this.#canFold = folds;
    this.#mayWait = this.#prepared?.figure !== undefined && !this.printing && this.#waiting.length === 0;
    if (isDone || this.isBlocked) for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #clear(): void {
    this.#prepared = this.#sheet = this.#layout = this.#script = undefined;
    this.#scene = null;
    this.#preparedInputs = this.#rejectedInputs = [];
    this.#background?.stop();
    this.requestUpdate();
  }

  /** Returns whether the recording is up to date. The previous drawing stays until it is. */
  #catchUp(source: Source): boolean {
    const notation = this.fetched(source.story.concept.notation);
    const code = this.fetched(source.story.concept.notation && loadRecorded);
    const inputs = [source.story, source.endMs, this.from, this.until, this.nodes, this.types, this.direction];
    if (notation === null || code === null || areSame(inputs, this.#rejectedInputs)) return false;
    const isDone = this.checked(() => this.#record(source, notation));
    if (isDone === null) this.#clear();
    this.#rejectedInputs = isDone === null ? inputs : [];
    return isDone === true;
  }

  #record(source: Source, notation: Notation | undefined): boolean {
    const { story, nowMs, endMs, parts } = source;
    if (story.concept.scripted) {
      checkForScript(this);
      if (this.#script?.story === story) return true;
      const code = this.fetched(story.concept.scripted.loadSheet);
      if (!code) return false;
      this.#script = new ScriptView(source, code);
      this.requestUpdate();
      return true;
    }
    if (!notation) throw sendsNoMessages(story.concept.slug);
    this.#background ??= new recorded.BackgroundReplay(() => this.requestRefresh());
    this.#picker ??= new recorded.Picker({
      nowUs: () => toUs(this.#source?.nowMs ?? 0),
      horizonUs: () => this.horizonMs * 1000,
      seek: (timeUs) => this.#source?.parts.view.seek(toMs(timeUs)),
      inspect: (message) => this.#inspect(message),
      changed: () => this.requestUpdate(),
    });
    const span = this.figureSpan;
    const { durationMs } = parts.session.playhead;
    const isSwitched = span !== undefined && isReadersRun(parts.session);
    const endUs = isSwitched ? toUs(endMs) : recorded.endOf(this, endMs, durationMs, story.concept.pace);
    if (!this.isNear && this.#waiting.length === 0) return false;
    const focusUs = span ? toUs(nowMs) : recorded.focusOf(this, nowMs);
    const replay = this.#background.request(story, notation, focusUs, endUs, this.printing);
    if (!replay) return false;
    const written = [this.from, this.until, this.nodes, this.types, this.routine];
    const inputs = [replay, replay.recording.untilUs, endUs, ...written, JSON.stringify(span)];
    if (!areSame(inputs, this.#preparedInputs))
      this.#prepared = { ...recorded.readOverrides(this, replay, span, isSwitched), replay, endUs };
    this.#preparedInputs = inputs;
    return true;
  }

  #runsDown(width: number, isStrip: boolean): boolean {
    if (this.direction !== 'auto') return this.direction === 'down';
    if (isStrip || width >= phoneWidth || !this.#source) return false;
    const { element } = this.#source;
    return (this.#isApart ??= element.offsetWidth === 0 || this.gapTo(element) > nearby);
  }

  get #isFolded(): boolean {
    return this.#canFold && !this.#isOpened;
  }

  protected override header(): TemplateResult | typeof nothing {
    if (!this.#canFold) return nothing;
    return foldButton(this.text('sequence.title'), this.#isOpened, () => {
      this.#isOpened = !this.#isOpened;
      this.requestUpdate();
    });
  }

  protected override naturalHeight(width: number, isStrip: boolean): number {
    if (this.isBlocked || this.#isFolded) return 0;
    if (this.#script) return this.#script.height(width, isStrip && !this.printing);
    // Until its code has loaded, a script's strip keeps the height that the page has reserved.
    if (isStrip && this.closest('ds-script')) return reservedHeight(width, this.folded);
    const vertical = this.#runsDown(width, isStrip);
    return this.figureSpan && !vertical ? figureHeight : naturalHeight(this.#prepared?.rows ?? 5, width, vertical);
  }

  protected override draw(size: Size): Scene | null {
    if (this.#isFolded) return null;
    if (!this.#script) return this.#drawRun(size);
    // Paper has no switch, so it gets every branch.
    return this.#script.draw(size.width, size.height, this.horizonMs < Infinity, size.isStrip && !this.printing);
  }

  #drawRun({ width, height, isStrip }: Size): Scene | null {
    const prepared = this.#prepared;
    const source = this.#source;
    if (!prepared || !source) return null;
    const { text } = this;
    const { replay } = prepared;
    const { selection } = source.parts.view;
    const selected = selection?.kind === 'message' ? selection.id : undefined;
    const nowUs = toUs(source.nowMs);
    const room = { width, height, vertical: this.#runsDown(width, isStrip) };
    const hidesFuture = this.horizonMs < Infinity;
    // The packets of one request have ids such as `r7` and `r7.1`.
    const request = replay.notation.followsRequest ? selected?.split('.')[0] : undefined;
    const handler = source.parts.session.handlers?.shown as ShownHandler<Networked> | undefined;
    const inputs = [prepared, width, height, room.vertical, text, request, hidesFuture, handler];
    const isStale = !areSame(inputs, this.#sheetInputs);
    if (this.dragging) this.#heldUs = nowUs;
    const mayTurn = !this.#layout && nowUs !== this.#heldUs && contains(replay.recording, nowUs);
    if (isStale || (mayTurn && !contains(this.#sheet!.excerpt.valid, nowUs))) {
      const { before } = this.#background!;
      const oldFuture = before && recorded.oldFutureOf(before, replay.recording);
      const options = { ...prepared, room, nowUs, text, request, handler, oldFuture, hidesFuture, hasKey: !isStrip };
      this.#sheetInputs = inputs;
      void this.#layOutInTasks(recorded.Sheet.choosing(replay, options));
    }
    // A new run has already waited for its recording. Other changes, such as a new width, must show at once.
    if (this.#layout && this.#mayWait && this.#sheet?.replay !== replay) return this.#scene;
    while (this.#layout) this.#continueLayout();
    return this.#sceneOf(this.#sheet!, source, selected);
  }

  #sceneOf(sheet: Sheet, source: Source, selected: string | undefined): Scene | null {
    const nowUs = toUs(source.nowMs);
    const highlighted = this.#picker!.activeIn(sheet) ?? sheet.excerpt.messages.find(({ id }) => id === selected);
    // Playback skips moves of less than a pixel, except in a fold, where the thumb's time must keep updating.
    const isMoving = source.parts.session.clock.running && !sheet.frame.folds.some((fold) => contains(fold, nowUs));
    const sceneInputs = [sheet, highlighted, isMoving, isMoving ? Math.round(sheet.frame.along(nowUs)) : nowUs];
    if (!areSame(sceneInputs, this.#sceneInputs))
      this.#scene = { ...sheet.draw(nowUs, highlighted), axis: axisOf(sheet) };
    this.#sceneInputs = sceneInputs;
    return this.#scene;
  }

  async #layOutInTasks(layout: ReturnType<typeof Sheet.choosing>): Promise<void> {
    this.#layout = layout;
    while (this.#layout === layout) {
      await nextTask();
      // One more step may take most of a slice, so only quick steps share a task.
      const deadline = performance.now() + sliceMs / 4;
      while (this.#layout === layout && performance.now() < deadline) this.#continueLayout();
    }
  }

  #continueLayout(): void {
    const { done, value } = this.#layout!.next();
    if (!done) return;
    this.#sheet = value;
    this.#layout = undefined;
    this.requestUpdate();
  }

  /** The inspector only handles messages in flight, so seek to the arrow first. */
  #inspect(message: RecordedMessage | undefined): void {
    if (!this.#source || !this.#sheet) return;
    const { view, session } = this.#source.parts;
    if (!message) return view.deselect();
    const { excerpt } = this.#sheet;
    const fromUs = Math.max(message.fromUs, excerpt.fromUs);
    const untilUs = Math.min(message.untilUs, excerpt.untilUs);
    this.#heldUs = Math.floor((fromUs + untilUs) / 2);
    view.pause();
    view.seek(toMs(this.#heldUs));
    session.clock.afterSeek(() => view.select('message', excerpt.request ?? message.id));
  }

  protected override describe(): { readonly title: string; readonly summary: string; readonly note: string } {
    const sheet = this.#sheet;
    return {
      title: this.text('sequence.title'),
      summary: this.#script?.summary ?? (sheet ? recorded.summaryOf(sheet, this.horizonMs * 1000) : ''),
      note: sheet ? recorded.keyOf(sheet) : '',
    };
  }

  protected override table(): Table {
    return this.#script?.table ?? recorded.tableOf(this.#sheet!, this.horizonMs * 1000);
  }

  protected override overlay(): TemplateResult | typeof nothing {
    return this.#script?.render(this.isStrip) ?? (this.#sheet ? this.#picker!.render(this.#sheet) : nothing);
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-sequence': DsSequence;
  }
}

define('ds-sequence', DsSequence);
