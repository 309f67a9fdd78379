/** Renders the list as a table of time, diagram and event. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Translate } from '../../story/text/strings.ts';
import { formatTime } from '../../story/text/format.ts';
import { GLYPHS } from '../../scene/glyphs.ts';
import type { Row } from './rows.ts';

/** A row with its display values. */
export interface TableRow extends Row {
  readonly key: string;
  /** The diagram's display name. */
  readonly name: string;
  /** The sentence, or undefined until it loads. */
  readonly words: string | undefined;
  readonly milestone: boolean;
}

export interface Table {
  readonly rows: readonly TableRow[];
  /** Index of the latest past event, or -1 if there is none. */
  readonly current: number;
  /** Index of the row that is the tab stop. */
  readonly stop: number;
  readonly caption: string;
  /** Whether there are several diagrams, so that rows must name theirs. */
  readonly several: boolean;
}

/** A diagram's letter badge, in its colour. */
export function badge(of: number): TemplateResult {
  return html`<span class="badge r-owner-${(of % 4) + 1}" aria-hidden="true">${String.fromCharCode(65 + of)}</span>`;
}

/** The milestone icon. */
export function diamond(): TemplateResult {
  return html`<svg class="mark" viewBox="0 0 16 16" aria-hidden="true"><path d=${GLYPHS.ballot}></path></svg>`;
}

export function tableOf(
  { rows, current, stop, caption, several }: Table,
  text: Translate,
  onClick: (event: Event) => void,
  onKey: (event: KeyboardEvent) => void,
): TemplateResult {
  const span = rows.at(-1)?.event.time ?? 0;
  const row = ({ of, event, later, name, words, milestone }: TableRow, at: number): TemplateResult =>
    html` <tr
      part="row"
      data-at=${at}
      class="${later ? 'later' : ''} ${milestone ? 'milestone' : ''}"
      aria-current=${at === current ? 'time' : nothing}
    >
      <th scope="row">
        <button type="button" class="go" tabindex=${at === stop ? 0 : -1}>
          ${formatTime(event.time, text.tag, span)}
        </button>
      </th>
      ${
        several
          ? html`<td class="who">
              <span>${badge(of)}<span class="name">${name}</span></span>
            </td>`
          : nothing
      }
      <td class="what ${words === undefined ? 'raw' : ''}">
        ${milestone ? html`<span class="told">${diamond()}<span class="word">${text('timeline.milestone')}</span></span>` : nothing}<bdi>${words ?? event.type}</bdi>${at === current ? html`<span class="now">${text('timeline.now')}</span>` : nothing}
      </td>
    </tr>`;
  return html`<table>
    <caption class="vh">
      ${caption}
    </caption>
    <thead>
      <tr>
        <th scope="col">${text('timeline.time')}</th>
        ${several ? html`<th scope="col" class="diagram"><span>${text('timeline.diagram')}</span></th>` : nothing}
        <th scope="col">${text('timeline.what')}</th>
      </tr>
    </thead>
    <tbody @click=${onClick} @keydown=${onKey}>
      ${repeat(rows, ({ key }) => key, row)}
    </tbody>
  </table>`;
}
