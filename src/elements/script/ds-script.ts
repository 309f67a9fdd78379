import { css } from 'lit';
import type { ScriptConfig, ScriptState } from '../../models/script/model.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { DsDiagram } from '../base/diagram.ts';
import { define } from '../base/page/define.ts';
import { Question, questionStyles } from './question.ts';
import { concept } from './script.concept.ts';
import { own } from './script.settings.ts';
import type { readouts } from './script.words.ts';

const scriptStyles = css`
  /* The picture is as tall as its participants need. */
  .root:not(.compact, .unboxed) .stage {
    flex-basis: calc(var(--_content, 220px) + var(--_bar-room, 0px));
  }
  /* The picture has the same words as the sentence. */
  .line p:not(.told) {
    display: none;
  }
  /* These layouts leave out the line that says so, and chosen readouts take its place. */
  :is(.compact, .unboxed, .no-readouts, .root:has(.line .chosen)) .stage::after {
    content: attr(data-kind);
    position: absolute;
    inset-block-end: 2px;
    inset-inline-start: 12px;
    padding-inline: 6px;
    border-radius: 6px;
    background: var(--_pill);
    color: var(--_muted);
    font-size: calc(12 * var(--u));
  }
  .no-bar.no-readouts .base > .stage::after,
  .no-readouts .bare > .stage::after {
    inset-inline-start: 56px;
  }
  /* Where a page shows the line after all, it would say so again. */
  :is(.compact, .unboxed) .line dl:not(.chosen) > :last-child {
    display: none;
  }
  .line:not(.beside) {
    min-block-size: 0;
  }
  /* The picture has its own height, and the line takes none from it. */
  .root.no-readouts .base > .line {
    padding-block: 0;
  }
  /* The switch has the author's words, which may take three lines on a phone. */
  .controls > .button[role='switch'] {
    gap: 6px;
    padding: 4px 7px;
  }
  /* The sequence hangs below the panel like a drawer. At a fixed height, it shrinks along with the picture. */
  .root:not(.compact, .unboxed) > slot[name='strip'] {
    display: flex;
    flex-direction: column;
    flex-shrink: 1;
    margin-block-start: calc(-1 * var(--_radius));
    padding-block: calc(var(--_radius) + 8px) 8px;
    border-radius: 0 0 var(--_radius) var(--_radius);
    background: var(--_surface);
    box-shadow: inset 0 0 0 1px var(--_hairline);
    overflow: hidden;
  }
  .root:not(.unboxed) > slot[name='strip']::slotted(*) {
    display: grid;
    grid-template-rows: minmax(0, auto);
    min-block-size: 0;
  }
  .unboxed > slot[name='strip'] {
    padding-block-end: 8px;
  }
  @container (max-width: 460px) {
    /* One long word, such as a setting's name, would otherwise push the menu into a second row. */
    .controls > .button[role='switch'] {
      font-size: calc(12 * var(--u));
    }
  }
`;

/**
 * Plays a Mermaid sequence diagram message by message. Put its text in a `<pre>` child. At `alt`, `opt`, `break` and
 * `critical`, the reader picks the branch.
 *
 * It is a script, not a simulation, so it has no crashes and no timings. In attributes such as `time`, step 3 begins at
 * `3s`. It also has the [common API](elements.md).
 *
 * `ds-event` reports `script.message`, `script.note`, `script.choice` and `script.choose`. With state, `script.change`
 * reports each value that a step changes, with `node`, `peer`, `step`, `name`, `value` and `was`. Readouts such as
 * `Redis.price` have [what a participant holds](../script-reference.md#readouts-and-events).
 *
 * @summary Your Mermaid sequence diagram, message by message.
 * @tag ds-script
 * @cssprop --ds-narrow-height - The height to [reserve](../install.md#prevent-layout-shift) while it loads, in a column of up to 460 px.
 * @cssprop --ds-wide-height - The height to reserve in a wider column.
 * @csspart question - The buttons with which the reader picks a branch.
 */
export class DsScript
  extends DsDiagram<ScriptConfig, ScriptState, ScriptReadouts>
  implements SettingProperties<typeof own>
{
  static override styles = [...DsDiagram.styles, scriptStyles, questionStyles];

  protected override readonly concept = concept;
  /** The text of the sequence diagram. A `<pre>` child sets it. */
  @setting(own) source!: string;
  /** Reads a note's line `name = value` as what the participant holds, like the line `%% ds state` in the text. */
  @setting(own) state!: boolean;

  #question: Question | undefined;

  protected override firstUpdated(): void {
    this.addController((this.#question ??= new Question(this.engine)));
    this.#question.hostUpdated();
  }

  protected override updated(): void {
    super.updated();
    const { shell, view } = this.engine;
    shell.stage?.setAttribute('data-kind', view.text('script.opening'));
  }
}

export type ScriptReadouts = ReadoutsOf<typeof readouts>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-script': DsScript;
  }
}

define('ds-script', DsScript);
