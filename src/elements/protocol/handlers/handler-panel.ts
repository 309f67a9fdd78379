/** The inspector for a handler. It lies below the diagram, so that it covers neither the picture nor a sequence. */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import type { Step } from '../../../models/protocol/trace.ts';
import type { StringId } from '../../../languages/words.ts';
import { addStyles } from '../../base/page/styled-element.ts';
import { ICONS } from '../../base/ui/controls/icons.ts';
import { CLOSE, icon } from '../../base/ui/icons.ts';
import { SteadyHeight } from '../../base/ui/steady-height.ts';
import type { ViewModel } from '../../base/view-model.ts';
import { colorRoles } from '../appearance.ts';
import type { Causes } from './causes.ts';
import { handlerStyles } from './handler-panel.styles.ts';
import type { Logs } from './logs.ts';
import { briefText } from './step-text.ts';
import type { StepItem, StepText } from './step-text.ts';

interface Content {
  readonly step?: Step;
  readonly describe?: (step: Step) => StepText;
  readonly causes?: Causes | undefined;
  readonly logs?: Logs | undefined;
}

interface PanelRequests {
  open(step: Step): void;
  close(): void;
}

export class HandlerPanel {
  readonly #view: ViewModel;
  readonly #root: ShadowRoot;
  readonly #requests: PanelRequests;
  readonly #panel: HTMLElement;
  /** The page below must not move with every step. */
  readonly #height = new SteadyHeight();
  #shown: Content = {};

  constructor(view: ViewModel, root: ShadowRoot, requests: PanelRequests) {
    this.#view = view;
    this.#root = root;
    this.#requests = requests;
    addStyles(root, handlerStyles);
    this.#panel = Object.assign(root.ownerDocument.createElement('div'), { className: 'handler' });
    this.#panel.part.add('handler');
    this.#panel.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || !this.#shown.step) return;
      event.stopPropagation();
      requests.close();
    });
  }

  show(content: Content): void {
    const { step, describe, causes, logs } = content;
    const panel = this.#panel;
    const before = this.#shown;
    this.#shown = content;
    if (before.step && !step) {
      if (panel.contains(this.#root.activeElement))
        this.#root.querySelector<HTMLElement>('.play')?.focus({ preventScroll: true });
      this.#height.settle(null, this.#view);
      panel.style.minHeight = '';
    }
    if (!step && !logs) return panel.remove();
    if (!panel.isConnected) this.#root.querySelector('.base')?.after(panel);
    const own = step && describe!(step);
    render(
      html`${own ? this.#head(own) : nothing}
        <div class="halves">
          <div>${own ? this.#rows(own) : nothing}${logs ? this.#logs(logs) : nothing}</div>
          ${step && causes ? this.#causes(causes, step, describe!) : nothing}
        </div>`,
      panel,
    );
    if (step) this.#height.settle(panel, this.#view);
    if (step !== before.step) this.#reveal();
    const cells = panel.querySelector('.logs');
    if (cells && logs!.indexes.at(-1) !== before.logs?.indexes.at(-1)) cells.scrollLeft = cells.scrollWidth;
  }

  /** Scrolls only the list. `scrollIntoView` would move the page too. */
  #reveal(): void {
    const item = this.#panel.querySelector<HTMLElement>('[aria-current=step]');
    const list = item?.closest('ol');
    if (!item || !list) return;
    const lowest = item.offsetTop + item.offsetHeight - list.clientHeight;
    list.scrollTop = Math.min(item.offsetTop, Math.max(lowest, list.scrollTop));
  }

  #head({ time, title }: StepText): TemplateResult {
    const view = this.#view;
    const button = (label: StringId, path: string, act: () => unknown): TemplateResult =>
      html`<button type="button" class="button" aria-label=${view.text(label)} @click=${act}>${icon(path)}</button>`;
    return html`<div class="top" role="group" aria-label=${view.text('handlers.title')}>
      ${button('handlers.previous', ICONS.back, () => view.step(-1))}
      ${button('handlers.next', ICONS.forward, () => view.step(1))}
      <p><span class="when">${time}</span> ${title}</p>
      ${button('handlers.close', CLOSE, () => this.#requests.close())}
    </div>`;
  }

  #rows({ rows }: StepText): TemplateResult {
    const item = ({ name, before, value }: StepItem): TemplateResult =>
      html`<dd>
        ${name === undefined ? nothing : html`<span class="field-name">${name}:</span>`}
        ${before === undefined ? value : html`${before} → <b>${value}</b>`}
      </dd>`;
    const listed = rows.filter(({ kind }) => kind !== 'violated');
    const violated = rows.find(({ kind }) => kind === 'violated')?.items ?? [];
    return html`<dl ?hidden=${listed.length === 0}>
        ${listed.map(
          ({ label, items }) =>
            html`<div>
              <dt>${label}</dt>
              ${items.map(item)}
            </div>`,
        )}
      </dl>
      ${violated.map(({ value }) => html`<p class="violated">${value}</p>`)}`;
  }

  #logs({ indexes, rows }: Logs): TemplateResult {
    const label = this.#view.text('handlers.logs');
    return html`<div class="logs" role="group" tabindex="0" aria-label=${label}>
      <table>
        <tr>
          <td></td>
          ${indexes.map((index) => html`<th scope="col">${index}</th>`)}
        </tr>
        ${rows.map(
          ({ name, cells }) =>
            html`<tr>
              <th scope="row">${name}</th>
              ${cells.map((cell) =>
                cell
                  ? html`<td
                      class="entry r-${cell.color ? colorRoles[cell.color] : 'follower'} ${cell.hollow ? 'unfilled' : ''}"
                      title=${cell.meaning ?? nothing}
                    >
                      ${cell.text}${cell.meaning ? html`<span class="vh"> (${cell.meaning})</span>` : nothing}
                    </td>`
                  : html`<td></td>`,
              )}
            </tr>`,
        )}
      </table>
    </div>`;
  }

  #causes({ steps, omitted }: Causes, current: Step, describe: (step: Step) => StepText): TemplateResult {
    const { text } = this.#view;
    const entry = (step: Step): TemplateResult => {
      const described = describe(step);
      const { time, title } = described;
      const isCurrent = step.timeUs === current.timeUs && step.order === current.order;
      return html`<li>
        <button type="button" aria-current=${isCurrent ? 'step' : nothing} @click=${() => this.#requests.open(step)}>
          <span class="when">${time}</span> <span>${title} <small>${briefText(described)}</small></span>
        </button>
      </li>`;
    };
    return html`<div class="causes">
      <p id="causes">${text('handlers.causes')} <small>(${steps.length})</small></p>
      ${omitted > 0 ? html`<small>${text('handlers.omitted', { count: omitted })}</small>` : nothing}
      <ol aria-labelledby="causes">
        ${steps.map(entry)}
      </ol>
    </div>`;
  }
}
