/** Shows the details and actions of the selected node, link or message. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { createRef, ref } from 'lit/directives/ref.js';
import type { Inspection } from '../../../../story/concept.ts';
import type { ViewModel } from '../../view-model.ts';
import { icon } from '../icons.ts';
import { factsInWords, SteadyText } from '../steady-text.ts';
import { ICONS } from './icons.ts';
import { sheetHead } from './keys.ts';
import { isItemKind } from './item-navigator.ts';
import type { ItemKind } from './item-navigator.ts';
import { steadyOrder } from './steady-order.ts';
import { textAction } from './text-action.ts';
import { listedActions } from '../../../../story/action-spec.ts';
import type { StringId } from '../../../../story/languages/words.ts';

export interface InspectorRequests {
  close(): void;
  /** Moves to the next or previous message, entry or link. */
  go(kind: ItemKind, by: 1 | -1): void;
}

export class Inspector {
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #requests: InspectorRequests;
  readonly #panel = createRef<HTMLElement>();
  readonly #spot = createRef<HTMLElement>();
  readonly #spoken: SteadyText<string>;
  #focusedFor: string | null = null;
  #takesFocus = false;
  /** Why the last action on the selection was rejected. */
  #offered: { readonly id: string; readonly names: readonly string[] } | undefined;
  #refused: { readonly id: string; readonly why: string } | null = null;

  constructor(view: ViewModel, root: () => ParentNode, requests: InspectorRequests) {
    this.#view = view;
    this.#root = root;
    this.#requests = requests;
    this.#spoken = new SteadyText(view, () => factsInWords(view.inspection?.fields ?? [], view.text));
  }

  render(): TemplateResult | typeof nothing {
    const { inspection, selection, text, playing } = this.#view;
    if (!inspection || !selection) return nothing;
    // Create a new panel for each selection, so that screen readers announce it on focus.
    return html`${selection.kind === 'node' ? nothing : html`<i class="spot" aria-hidden="true" ${ref(this.#spot)}></i>`}${keyed(
      `${selection.kind} ${selection.id}`,
      html`<div
        class="sheet inspector"
        role="dialog"
        tabindex="-1"
        aria-label=${text('ui.inspector', { title: inspection.title })}
        ${ref(this.#panel)}
      >
        ${sheetHead(inspection.title, text, () => this.#requests.close(), this.#onward(selection.kind))}
        ${this.#actions(inspection, selection.id)}
        ${this.#refused?.id === selection.id ? html`<p class="refused">${text('ui.refused', { why: this.#refused.why })}</p>` : nothing}
        ${playing ? html`<p class="vh">${this.#spoken.read(`${selection.kind} ${selection.id}`)}</p>` : nothing}
        <dl class="fields" aria-hidden=${playing}>
          ${inspection.fields.map(
            (field) =>
              html`<div>
                <dt>${field.label}</dt>
                <dd>${field.value}</dd>
              </div>`,
          )}
        </dl>
      </div>`,
    )}`;
  }

  /** Focuses the panel once it is rendered. */
  takeFocus(): void {
    this.#takesFocus = true;
  }

  #onward(kind: string): TemplateResult | typeof nothing {
    if (!isItemKind(kind) || this.#view.drawn(kind).length < 2) return nothing;
    const button = (by: 1 | -1, label: StringId, path: string): TemplateResult =>
      html`<button
        type="button"
        class="button close"
        aria-label=${this.#view.text(label)}
        @click=${() => this.#requests.go(kind, by)}
      >
        ${icon(path)}
      </button>`;
    return html`${button(-1, 'ui.previous', ICONS.before)}${button(1, 'ui.next', ICONS.after)}`;
  }

  #act(action: string, id: string, target: string | undefined): void {
    const result = this.#view.act(action, target);
    this.#refused = result.ok ? null : { id, why: result.reason };
    this.#view.requestUpdate();
  }

  #actions({ actions: names, target }: Inspection, id: string): TemplateResult | typeof nothing {
    const view = this.#view;
    const on = target === null ? undefined : id;
    this.#offered = { id, names: steadyOrder(this.#offered?.id === id ? this.#offered.names : [], names) };
    const specs = this.#offered.names
      .map((name) => listedActions(view.actions).find((spec) => spec.action === name))
      .filter((spec) => spec !== undefined);
    if (view.readonlyMode || specs.length === 0) return nothing;
    return html`<div class="wrap">
      ${specs.map((spec) =>
        spec.needs === 'text' || spec.input
          ? textAction(view, spec, on)
          : html`<button type="button" class="button" @click=${() => this.#act(spec.action, id, on)}>
              ${view.text(spec.label)}
            </button>`,
      )}
    </div>`;
  }

  /** Marks the selection, and focuses the panel once if its node was just activated. */
  tick(): void {
    const { selection } = this.#view;
    const panel = this.#panel.value;
    if (!selection || !panel) {
      this.#focusedFor = null;
      if (!selection) this.#refused = null;
      return;
    }
    this.#mark(selection);
    const node = selection.kind === 'node' ? this.#nodeButton(selection.id) : null;
    if (this.#focusedFor === `${selection.kind} ${selection.id}`) return;
    this.#focusedFor = `${selection.kind} ${selection.id}`;
    if (this.#takesFocus || node?.matches(':focus')) panel.focus({ preventScroll: true });
    this.#takesFocus = false;
  }

  /** Draws a ring around a selection that has no button. */
  #mark({ kind, id }: NonNullable<ViewModel['selection']>): void {
    const mark = this.#spot.value;
    if (!mark) return;
    const at = this.#view.spotOf(kind, id);
    const spotted = at ? `translate(${Math.round(at.x)}px, ${Math.round(at.y)}px)` : '';
    if (mark.hidden === Boolean(at)) mark.hidden = !at;
    if (mark.style.transform !== spotted) mark.style.transform = spotted;
  }

  #nodeButton(id: string): HTMLElement | null {
    return (
      [...this.#root().querySelectorAll<HTMLElement>('.node')].find((button) => button.dataset['id'] === id) ?? null
    );
  }
}
