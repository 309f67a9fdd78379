/** Shows the details and actions of the selected node, link or message. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { createRef, ref } from 'lit/directives/ref.js';
import type { Inspection } from '../../../../story/concept.ts';
import type { ViewModel } from '../../view-model.ts';
import { icon } from '../icons.ts';
import { factsInWords, SteadyText } from '../steady-text.ts';
import type { Act } from './action-buttons.ts';
import { fold } from './fold.ts';
import { ICONS } from './icons.ts';
import { sheetHead } from './keys.ts';
import { isItemKind } from './item-navigator.ts';
import type { ItemKind } from './item-navigator.ts';
import { tiles } from './menu-parts.ts';
import type { Part } from './menu-parts.ts';
import { textAction } from './text-action.ts';
import { listedActions } from '../../../../story/action-spec.ts';
import { placeActions, rowsOf, splitFields } from '../../../../story/inspector-places.ts';
import type { ActionPlace, ActionPlaces } from '../../../../story/inspector-places.ts';
import type { StringId } from '../../../../languages/words.ts';
import type { Field } from '../../../../story/text/format.ts';

type Selection = NonNullable<ViewModel['selection']>;

export interface InspectorRequests {
  close(): void;
  /** Moves to the next or previous message, entry or link. */
  go(kind: ItemKind, by: 1 | -1): void;
  coversPicture(): boolean;
}

export class Inspector {
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #requests: InspectorRequests;
  readonly #panel = createRef<HTMLElement>();
  readonly #spot = createRef<HTMLElement>();
  readonly #opened = new Set<string>();
  readonly #spoken: SteadyText<string>;
  #focusedFor: string | null = null;
  #takesFocus = false;
  #placed: { readonly id: string; readonly places: ActionPlaces } | undefined;
  /** Why the last action on the selection was rejected. */
  #refused: { readonly id: string; readonly why: string } | null = null;

  constructor(view: ViewModel, root: () => ParentNode, requests: InspectorRequests) {
    this.#view = view;
    this.#root = root;
    this.#requests = requests;
    this.#spoken = new SteadyText(view, () => factsInWords(view.inspection?.fields ?? [], view.text));
  }

  render(): TemplateResult | typeof nothing {
    const { inspection, selection, text } = this.#view;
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
        ${this.#body(inspection, selection)}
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

  /** An inspector that covers the picture makes way for the result. */
  readonly #act: Act = (...asked) => {
    const result = this.#view.act(...asked);
    if (result.ok && this.#requests.coversPicture()) this.#requests.close();
    return result;
  };

  #press(action: string, id: string, target: string | undefined): void {
    const result = this.#act(action, target);
    this.#refused = result.ok ? null : { id, why: result.reason };
    this.#view.requestUpdate();
  }

  /** The controls of the first row, of the other main actions, and of the rare ones. */
  #actions({ actions, target }: Inspection, id: string) {
    const view = this.#view;
    const on = target === null ? undefined : id;
    const before = this.#placed?.id === id ? this.#placed.places : new Map();
    const places = placeActions(before, view.readonlyMode ? [] : actions, listedActions(view.actions));
    this.#placed = { id, places };

    // With `disabled`, the button that was just pressed would lose the focus.
    const control = ({ spec, label, isOffered }: ActionPlace): TemplateResult =>
      spec.needs === 'text' || spec.input
        ? textAction(view, spec, on, this.#act, isOffered)
        : html`<button
            type="button"
            class="button"
            aria-disabled=${isOffered ? nothing : 'true'}
            @click=${() => isOffered && this.#press(spec.action, id, on)}
          >
            ${view.text(label)}
          </button>`;
    const { first, main, rare } = rowsOf(places);
    return { first: first.map(control), main: main.map(control), rare: rare.map(control) };
  }

  #body(inspection: Inspection, { kind, id }: Selection): TemplateResult {
    const view = this.#view;
    const { text, playing } = view;
    const { first, main, rare } = this.#actions(inspection, id);
    const { facts, details } = splitFields(inspection.fields, kind);
    const list = (fields: readonly Field[]): Part =>
      fields.length === 0
        ? nothing
        : html`<dl class="fields" aria-hidden=${playing}>
            ${fields.map(
              ({ label, value }) =>
                html`<div>
                  <dt>${label}</dt>
                  <dd>${value}</dd>
                </div>`,
            )}
          </dl>`;

    return html`${tiles(...first)}${tiles(...main)}
    ${this.#refused?.id === id ? html`<p class="refused">${text('ui.refused', { why: this.#refused.why })}</p>` : nothing}
    ${playing ? html`<p class="vh">${this.#spoken.read(`${kind} ${id}`)}</p>` : nothing} ${list(facts)}
    ${fold(view, 'ui.faults.more', [tiles(...rare)], this.#opened)}
    ${fold(view, 'ui.details', [list(details)], this.#opened)}`;
  }

  /** Marks the selection, and focuses the panel once if its node was just activated. */
  tick(): void {
    const { selection } = this.#view;
    const panel = this.#panel.value;
    if (!selection || !panel) {
      this.#focusedFor = null;
      if (selection) return;

      this.#refused = null;
      this.#placed = undefined;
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
  #mark({ kind, id }: Selection): void {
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
