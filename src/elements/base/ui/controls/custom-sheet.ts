/** A sheet specific to one kind of diagram. It opens from the ⋯ menu, and its code loads when it is first opened. */
import type { TemplateResult } from 'lit';
import type { ViewModel } from '../../view-model.ts';
import type { StringId } from '../../../../languages/words.ts';

export interface OwnSheet {
  /** The string id of its button's label. */
  readonly label: StringId;
  /** Whether the menu shows its button now. Defaults to true. */
  readonly isOffered?: () => boolean;
  load(view: ViewModel, close: () => void): Promise<OwnSheetContent>;
}

export interface OwnSheetContent {
  /** It closes before it changes the picture, so on a phone it can use that space. */
  readonly coversPicture?: boolean;
  /** Called on every render while the sheet is open. */
  render(): TemplateResult;
  closed(): void;
}

/** Keyed by the diagram element. */
export const ownSheets = new WeakMap<Element, OwnSheet>();
