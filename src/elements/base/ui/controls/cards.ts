/** The readout column: the concept's cards, then an explanation of the current state. Loaded with the controls. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Cell } from '../../../../story/panel-content.ts';
import type { Card, Fact } from '../../../../story/concept.ts';
import type { ViewModel } from '../../view-model.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import { factValue, roleClass, keptSentence } from '../legend-and-facts.ts';
import { vars } from '../../style/vars.ts';

/** A note such as "0 aborted" must not read as part of the number before it. */
const afterValue = (note: string): string => (/^\d/.test(note) ? `· ${note}` : note);

function factCard(fact: Fact): TemplateResult {
  // Half a row has room for six letters of the usual size, and a name must not break.
  const size = /\p{L}{7}/u.test(fact.value) ? 'long' : '';
  return html`<div class="card ${roleClass(fact.role)} ${size}">
    <dt>${fact.label}</dt>
    <dd>${factValue(fact)}${fact.note ? html` ${afterValue(fact.note)}` : nothing}</dd>
  </div>`;
}

/** Lays out facts two per row. One that is alone in its row, or has a note, spans the row. */
function factCards(facts: readonly Fact[]): TemplateResult {
  return html`<dl class="row">${facts.map(factCard)}</dl>`;
}

function cell(cell: Cell, text: Translate): TemplateResult {
  if (cell.state === 'free') return html`<span class="cell free" aria-hidden="true"></span>`;
  const spoken =
    cell.state === 'solid' || cell.state === 'dot' ? cell.text : text(`ui.cell.${cell.state}`, { text: cell.text });
  return html`<span class="cell ${cell.state} ${cell.tint ? `t-${cell.tint}` : ''}"
    ><span aria-hidden="true">${cell.state === 'dot' ? nothing : cell.text}</span
    ><span class="vh">${spoken} </span></span
  >`;
}

/** A title is not a heading, because a diagram cannot know which level would fit the page's outline. */
function card(card: Card, text: Translate): TemplateResult {
  switch (card.kind) {
    case 'facts':
      return factCards(card.facts);
    case 'bars':
      return html`<section class="card">
        <p class="card-title"><span>${card.title}</span><span>${card.note ?? nothing}</span></p>
        <ul class="bars">
          ${card.rows.map(
            (row) =>
              html`<li class="${roleClass(row.role)} ${row.dim ? 'faint' : ''}">
                <span class="name">${row.label}</span
                ><span class="bar" aria-hidden="true"
                  ><i
                    ${vars({ '--share': Math.max(0, Math.min(1, row.share)), ...(row.from === undefined ? {} : { '--from': row.from }) })}
                  ></i
                  >${row.mark === undefined ? nothing : html`<em ${vars({ '--share': Math.max(0, Math.min(1, row.mark)) })}></em>`}</span
                ><span class="num">${row.value}</span>
              </li>`,
          )}
        </ul>
      </section>`;
    case 'columns':
      return html`<section class="card ${roleClass(card.role)}">
        <p class="card-title"><span>${card.title}</span><span>${card.note ?? nothing}</span></p>
        <div class="columns" role="img" aria-label=${card.spoken}>
          ${card.columns.map(({ share, dot }) => html`<i ${vars({ '--share': Math.max(0, Math.min(1, share)) })}>${dot ? html`<b class=${roleClass(dot)}></b>` : nothing}</i>`)}${card.marks.map(({ at, label }, n) => html`<em class="m${n}" ${vars({ '--at': Math.max(0, Math.min(1, at)) })}><span>${label}</span></em>`)}
        </div>
        <p class="axis quiet" aria-hidden="true">${card.axis.map((each) => html`<span>${each}</span>`)}</p>
      </section>`;
    case 'lines':
      return html`<section class="card">
        <p class="card-title"><span>${card.title}</span></p>
        <ul class="lines">
          ${card.rows.map(
            (row) =>
              html`<li class=${roleClass(row.role)}>
                <span class="num">${row.time}</span> <span class="what"><b>${row.strong}</b> ${row.rest}</span>
              </li>`,
          )}
        </ul>
      </section>`;
    case 'lanes':
      return html`<section class="card">
        <p class="card-title"><span>${card.title}</span></p>
        <ul class="lanes">
          ${card.rows.map((row) => html`<li class=${row.dim ? 'dim' : ''}><span class="name">${row.label}</span><span class="cells">${row.cells.length === 0 ? html`<span class="quiet">${text('ui.lane.empty')}</span>` : row.cells.map((each) => cell(each, text))}</span></li>`)}
        </ul>
      </section>`;
    case 'text':
      return html`<section class="card">
        <p class="card-title"><span>${card.title}</span></p>
        <p class="strong ${roleClass(card.role)}">${card.strong}</p>
        <p class="quiet">${card.rest}</p>
      </section>`;
  }
}

export const cards = (view: ViewModel): TemplateResult[] => view.cards.map((each) => card(each, view.text));

/** A tag has the same two readouts at every width. Its charts follow them. */
function tagCards({ facts, cards: all, text }: ViewModel): TemplateResult[] {
  const charts = all.filter(({ kind }) => kind !== 'facts');
  return [factCards(facts), ...charts.map((each) => card(each, text))];
}

/**
 * The readout column: the concept's cards that fit completely, most important first, and below them an explanation of
 * the current state, unless that has a line below the picture.
 *
 * @param showAll - Opens the full list when some cards do not fit.
 */
export function cardColumn(view: ViewModel, showAll: () => void): TemplateResult {
  const { readouts } = view.lesson;
  return html`<div class="list" role="group" aria-label=${view.text('ui.readouts')} aria-hidden=${view.playing}>
      ${readouts ? factCards(readouts) : view.limitsReadouts ? tagCards(view) : cards(view)}
    </div>
    <button type="button" class="button all" aria-haspopup="dialog" hidden @click=${showAll}>
      ${view.text('ui.readouts.all')}
    </button>
    ${view.lesson.hasCaptionLine || !view.lesson.shows('captions') ? nothing : wordCards(view)}`;
}

function wordCards(view: ViewModel): TemplateResult {
  const { strong, rest } = view.sentence;
  return html`<div class="words">
    ${view.narrated ? nothing : html`<p class="card now" aria-hidden=${view.playing}><b>${strong}</b> ${rest}</p>`}
    ${view.caption ? html`<p class="card told">${view.caption.text}</p>` : nothing}
    ${view.narrated ? keptSentence(view, 'card') : nothing}
  </div>`;
}

/** Shows the button for the full list if some cards do not fit. Those wrap into a second, hidden column. */
export function fitCards(column: HTMLElement): void {
  const list = column.querySelector<HTMLElement>('.list');
  const all = column.querySelector<HTMLElement>('.all');
  if (!list || !all) return;
  const gap = parseFloat(getComputedStyle(column).rowGap);
  const wanted = [...list.children].reduce((sum, each) => sum + (each as HTMLElement).offsetHeight + gap, -gap);
  const room = list.clientHeight + (all.hidden ? 0 : all.offsetHeight + gap);
  const short = wanted > room + 1;
  if (all.hidden === short) all.hidden = !short;
}
