/** Shows the details and actions of the selected node, link or message. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { createRef, ref } from 'lit/directives/ref.js';
import type { Inspection } from '../../../../story/concept.ts';
import type { NodePlace, ViewModel } from '../../view-model.ts';
import { icon } from '../icons.ts';
import { factsInWords, SteadyText } from '../steady-text.ts';
import { layoutAt } from '../../../../story/picture/breakpoints.ts';
import { ICONS } from './icons.ts';
import { sheetHead } from './keys.ts';
import { isItemKind } from './item-navigator.ts';
import type { ItemKind } from './item-navigator.ts';
import { textAction } from './more-menu.ts';
import { listedActions } from '../../../../story/action-spec.ts';
import type { StringId } from '../../../../story/languages/words.ts';

/** Gaps in px between a node and its inspector, and between the inspector and the edge. */
const GAP = 18;
const EDGE = 8;
/** Height in px of the bar below a bottom-docked panel. */
const FOOT = 60;
/** Minimum height in px of a scrolling panel. */
const MIN_HEIGHT = 140;
/** How far in px a node may move before its panel follows. */
const DRIFT = 24;

/** An element's box relative to another, in layout px, since both may be scaled on screen. */
function boxWithin(outer: HTMLElement, inner: Element): Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom' | 'width'> {
  const from = outer.getBoundingClientRect();
  const box = inner.getBoundingClientRect();
  const scale = from.width / outer.offsetWidth || 1;
  const left = (box.left - from.left) / scale;
  const top = (box.top - from.top) / scale;
  const width = box.width / scale;
  return { left, top, width, right: left + width, bottom: top + box.height / scale };
}

/** Beside the node if that covers no other, or else in the corner of the stage where the panel covers the fewest. */
function clearestSpot(
  node: ReturnType<typeof boxWithin>,
  { offsetWidth: width, offsetHeight: height }: HTMLElement,
  stage: HTMLElement,
  places: readonly NodePlace[],
): { readonly left: number; readonly top: number } {
  const right = Math.max(EDGE, stage.clientWidth - width - EDGE);
  const bottom = Math.max(EDGE, stage.clientHeight - height - EDGE);
  const middle = Math.max(EDGE, Math.min(bottom, (node.top + node.bottom - height) / 2));
  const spots = [
    ...[node.right + GAP, node.left - GAP - width].map((left) => ({ left, top: middle })),
    ...[right, EDGE].flatMap((left) => [bottom, EDGE].map((top) => ({ left, top }))),
  ].filter(({ left }) => left >= EDGE && left <= right);
  const costs = spots.map(({ left, top }) => {
    const covers = (x: number, y: number, reach: number): boolean =>
      x + reach > left && x - reach < left + width && y + reach > top && y - reach < top + height;
    const coversOwn = covers((node.left + node.right) / 2, (node.top + node.bottom) / 2, node.width / 2);
    return coversOwn ? Infinity : places.filter((place) => covers(place.x, place.y, place.width / 2)).length;
  });
  return spots[costs.indexOf(Math.min(...costs))]!;
}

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
  #placedFor = '';
  #focusedFor: string | null = null;
  #takesFocus = false;
  /** Why the last action on the selection was rejected. */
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
    const specs = names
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

  /** Positions the panel beside its node if there is room, and focuses it once if that node was just activated. */
  tick(): void {
    const { selection } = this.#view;
    const panel = this.#panel.value;
    if (!selection || !panel) {
      this.#placedFor = '';
      this.#focusedFor = null;
      if (!selection) this.#refused = null;
      return;
    }
    this.#mark(selection);
    const node = selection.kind === 'node' ? this.#nodeButton(selection.id) : null;
    this.#place(panel, node, selection.id);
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

  /**
   * Docks the panel at the bottom, or at the top if it would cover the selection. It scrolls if it fits on neither
   * side.
   */
  #dock(panel: HTMLElement, node: HTMLElement | null, id: string): void {
    const key = `${id} ${this.#view.width} ${panel.scrollHeight}`;
    const base = panel.parentElement;
    const thing = node ?? this.#spot.value;
    if (key === this.#placedFor || !base || !thing) return;
    // Stay above the strip: the reader may have picked the message there.
    const strip = base.querySelector<HTMLElement>('slot[name=strip]')?.offsetHeight ?? 0;
    panel.style.marginBlockEnd = `${strip}px`;
    const about = boxWithin(base, thing);
    if (about.width === 0) return;
    this.#placedFor = key;
    const { left, right } = boxWithin(base, panel);
    const beside = about.right <= left || about.left >= right;
    const below = base.offsetHeight - FOOT - strip - about.bottom - EDGE;
    const over = about.top - 2 * EDGE;
    const above = !beside && below < panel.scrollHeight + 2 && over > below;
    panel.classList.toggle('above', above);
    const room = beside ? base.offsetHeight - FOOT - strip - EDGE : above ? over : below;
    panel.style.setProperty('--most', `${Math.round(Math.max(MIN_HEIGHT, room))}px`);
  }

  #nodeButton(id: string): HTMLElement | null {
    return (
      [...this.#root().querySelectorAll<HTMLElement>('.node')].find((button) => button.dataset['id'] === id) ?? null
    );
  }

  #place(panel: HTMLElement, node: HTMLElement | null, id: string): void {
    const { width } = this.#view;
    const stage = this.#root().querySelector<HTMLElement>('.stage');
    const free = !node || !stage || this.#view.compact || layoutAt(width) === 'phone';
    if (panel.classList.contains('free') !== free) panel.classList.toggle('free', free);
    if (panel.classList.contains('beside')) return;
    if (free) {
      this.#dock(panel, node, id);
      return;
    }
    const box = boxWithin(stage, node);
    // Ignore small node movements, since a moving panel is hard to read.
    const key = `${id} ${width} ${panel.offsetHeight} ${Math.round(box.left / DRIFT)} ${Math.round(box.top / DRIFT)}`;
    if (key === this.#placedFor) return;
    this.#placedFor = key;
    const { left, top } = clearestSpot(box, panel, stage, this.#view.places);
    panel.style.setProperty('--left', `${Math.round(left)}px`);
    panel.style.setProperty('--top', `${Math.round(top)}px`);
  }
}
