/** Stops playback at a choice, and shows a button for each branch above the participants. Also speaks each step. */
import { css, html, nothing, render } from 'lit';
import type { ReactiveController, TemplateResult } from 'lit';
import { rowOf, stepMs } from '../../models/script/model.ts';
import type { ScriptConfig, ScriptState } from '../../models/script/model.ts';
import { optionsOf } from '../../models/script/path.ts';
import type { Branch } from '../../models/script/script.ts';
import { chartPose, freeSize, zoomToFit } from '../../scene/chart-view.ts';
import type { ModelEventDetail } from '../base/events.ts';
import type { DiagramParts } from '../base/parts.ts';
import { layoutOf, plateOf } from './drawing/layout.ts';
import { pad, panel, questionOf } from './drawing/question-panel.ts';
import { isStop } from './script.stops.ts';
import { hasSwitch } from './script.settings.ts';
import { changesNow, optionTexts, saidTogether } from './script.words.ts';

/** The panel grows and shrinks with the picture. */
const scaled = (px: number) => css`calc(${px}px * var(--_zoom, 1))`;

export const questionStyles = css`
  div.question {
    position: absolute;
    z-index: 4;
    display: flex;
    flex-wrap: wrap;
    gap: ${scaled(panel.gap)};
    padding: ${scaled(pad - 1)};
    overflow: auto;
    border: 1px solid var(--_accent);
    border-radius: 14px;
    background: var(--_pill);
    font-size: max(12px, ${scaled(panel.size)});
    font-weight: 600;
    line-height: 1.2;
    text-align: center;
  }
  div.question span {
    flex: 100%;
  }
  .root .question .button {
    flex: 1 1 calc(100% / var(--_columns) - ${scaled(panel.gap)});
    min-block-size: ${scaled(panel.button)};
    padding: ${scaled(panel.pad - 1)};
    font: inherit;
    white-space: normal;
    overflow-wrap: anywhere;
    line-break: strict;
  }
  .question [aria-pressed='true'] {
    outline: 2px solid var(--_accent);
    outline-offset: -2px;
  }
  @media print {
    div.question {
      display: none;
    }
  }
`;

export class Question implements ReactiveController {
  readonly #parts: DiagramParts<ScriptConfig, ScriptState>;
  readonly #holder = document.createElement('div');
  readonly #resizes = new ResizeObserver(() => this.#place());
  #takesFocus = false;
  #spokenStep: number | undefined;
  /** A message's changes are spoken when it arrives. */
  #spokenChanges: number | undefined;

  constructor(parts: DiagramParts<ScriptConfig, ScriptState>) {
    this.#parts = parts;
    const { host } = parts.context;
    host.addEventListener(
      'ds-milestone',
      (event) => event.target === host && this.#reached((event as CustomEvent<ModelEventDetail>).detail),
    );
  }

  /** Reading steps, a leader and a figure's switch decide the branches for the diagram that they drive. */
  get #mayAsk(): boolean {
    const { view, session } = this.#parts;
    const isDecided = session.leader !== null || hasSwitch(session.settings.values);
    return !view.readonlyMode && !view.noControls && view.lesson.shows('controls') && !isDecided;
  }

  /** A reader who replays the script is asked again, to try another branch. */
  #isOpen(step: number): boolean {
    const { state, run } = this.#parts.session;
    const answers = run.actions.filter(
      ({ action, timeMs }) => action === 'choose' && Math.floor(timeMs / stepMs) === step,
    );
    return answers.length > 0 ? answers.some(({ by }) => by === 'user') : !(state.path[step - 1]! in state.picks);
  }

  #reached({ time }: ModelEventDetail): void {
    const { session, context } = this.#parts;
    const step = Math.round(time / stepMs);
    if (!this.#mayAsk || !session.clock.playing || session.narration.narrated || !this.#isOpen(step)) return;
    session.clock.pause('author');
    // A slow frame may have played past the choice.
    if (session.state.step !== step) void session.clock.seek(time);
    session.playhead.waitingAt = step;
    this.#takesFocus = context.host.shadowRoot!.activeElement !== null;
  }

  #choose(position: number): void {
    const { view, session, context } = this.#parts;
    const { step } = session.state;
    const root = context.host.shadowRoot!;
    const hadFocus = this.#holder.contains(root.activeElement);
    if (!view.act('choose', String(position)).ok) return;
    // The next step shows the answer, so no message has to cover the picture.
    context.announcer.clear();
    const goesOn = session.playhead.waitingAt === step || session.clock.playing;
    // Playback shows the next message on its way, whereas Next may skip to its arrival.
    const showsTravel = goesOn && !context.preferences.reduced;
    session.clock.step(1, 'user', showsTravel ? (step + 1) * stepMs : session.figure.stopAfter(1));
    if (goesOn && !session.clock.over) view.play();
    if (hadFocus) root.querySelector<HTMLElement>('.play')?.focus({ preventScroll: true });
  }

  #template(row: Branch): TemplateResult {
    const { view, session } = this.#parts;
    const { script, picks } = session.state;
    const picked = optionsOf(row.block).indexOf(picks[row.block.branches[0]!] ?? NaN);
    return html`<div class="question" part="question" role="group" aria-labelledby="question">
      <span id="question">${view.text('script.choice')}</span>
      ${optionTexts(script, row, view.text).map(
        (label, at) =>
          html`<button
            type="button"
            class="button"
            dir="auto"
            aria-pressed=${picked < 0 ? nothing : at === picked}
            @click=${() => this.#choose(at + 1)}
          >
            ${label}
          </button>`,
      )}
    </div>`;
  }

  /** Stands the panel on the far edge of the ground, in the space that the layout keeps free for it. */
  #place(): void {
    const { shell, view, session, stage } = this.#parts;
    const question = this.#holder.querySelector<HTMLElement>('.question');
    const row = rowOf(session.state);
    if (!question || row?.kind !== 'branch') return;
    // After a resize, the stage measures itself only in the next frame.
    const { clientWidth: width, clientHeight: height } = shell.stage!;
    const frame = { ...stage.size.frame(view.rightToLeft), width, height };
    const free = freeSize(frame);
    const { unit } = stage.size;
    const layout = layoutOf(session.moment, { width: free.width / unit, height: free.height / unit });
    const plate = plateOf(layout);
    const zoom = zoomToFit(plate, frame);
    const centre = chartPose(plate, frame).centre!;
    const edge = centre.y + ((layout.captionHeight - layout.height) / 2 - pad + 2) * zoom;
    const across = (layout.captionWidth + 2 * pad) * zoom;
    const { columns } = questionOf(session.moment, row, layout.captionWidth);
    question.style.cssText = `--_zoom: ${zoom}; left: ${centre.x - across / 2}px; width: ${across}px;
      bottom: ${height - edge}px; max-height: ${(layout.captionHeight - pad + 4) * zoom}px;
      --_columns: ${columns}`;
  }

  hostConnected(): void {
    this.#resizes.observe(this.#parts.shell.stage!);
  }

  hostDisconnected(): void {
    this.#resizes.disconnect();
  }

  hostUpdated(): void {
    const { session, shell, view, context } = this.#parts;
    const { step, applied } = session.state;
    const row = rowOf(session.state);
    if (!this.#holder.parentNode) shell.stage?.append(this.#holder);
    render(row?.kind === 'branch' && this.#mayAsk ? this.#template(row) : nothing, this.#holder);
    this.#place();
    if (this.#takesFocus) this.#holder.querySelector('button')?.focus({ preventScroll: true });
    this.#takesFocus = false;
    if (step !== session.playhead.waitingAt) session.playhead.waitingAt = 0;
    // These steps pass too fast to be spoken, so their stop speaks for them.
    if (session.clock.playing && !isStop(session.settings.values, session.state, step)) return;
    // A diagram that plays by itself must not talk over the page.
    const isAttended = context.host.shadowRoot!.activeElement !== null;
    if (step !== (this.#spokenStep ?? step) && isAttended) {
      const { strong, rest } = view.sentence;
      context.announcer.answer(`${saidTogether(session.moment)} ${strong} ${rest}`.trimStart(), false);
    } else if (applied > (this.#spokenChanges ?? applied) && isAttended)
      context.announcer.add(changesNow(session.moment), false);
    this.#spokenStep = step;
    this.#spokenChanges = applied;
  }
}
