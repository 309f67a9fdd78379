/** Cycles through messages, log entries and links, as the keyboard and button equivalent of clicking them. */
import type { ViewModel } from '../../view-model.ts';
import { button, group, tiles } from './menu-parts.ts';
import type { Part } from './menu-parts.ts';

export type ItemKind = 'message' | 'entry' | 'link';
export const ITEM_KINDS: readonly ItemKind[] = ['message', 'entry', 'link'];

export const isItemKind = (kind: string): kind is ItemKind => (ITEM_KINDS as readonly string[]).includes(kind);

export class ItemNavigator {
  readonly #view: ViewModel;
  readonly #chosen: () => void;

  /** @param chosen - Called when an item is selected this way, so that focus can follow. */
  constructor(view: ViewModel, chosen: () => void) {
    this.#view = view;
    this.#chosen = chosen;
  }

  /** Selects the next or previous item of a kind, wrapping around. */
  go(kind: ItemKind, by: 1 | -1): void {
    const view = this.#view;
    const ids = view.drawn(kind);
    if (ids.length === 0) {
      view.answer(view.text(`ui.none.${kind}`));
      return;
    }
    const at = view.selection?.kind === kind ? ids.indexOf(view.selection.id) : -1;
    const next = at < 0 ? (by > 0 ? 0 : ids.length - 1) : (at + by + ids.length) % ids.length;
    this.#chosen();
    view.select(kind, ids[next] ?? '');
  }

  /** A button for each kind that has any items. */
  buttons(go: (kind: ItemKind) => void): Part {
    const { text } = this.#view;
    const counts = ITEM_KINDS.map((kind) => [kind, this.#view.drawn(kind).length] as const).filter(
      ([, count]) => count > 0,
    );
    const buttons = counts.map(([kind, count]) =>
      button(text('ui.count', { what: text(`ui.look.${kind}`), count }), () => go(kind)),
    );
    return group(text('ui.look'), tiles(...buttons));
  }
}
