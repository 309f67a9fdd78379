/** The nodes' cells as a table, so that entries with the same index can be compared. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { presentIn } from '../../../models/protocol/state.ts';
import type { ProtocolState, Tile } from '../../../models/protocol/state.ts';
import { withNames } from '../../../story/text/node-names.ts';
import type { DisplayNames } from '../../../story/text/names.ts';

/** `meaning` is the legend's entry for its colour. */
type Cell = Tile & { readonly meaning: string | undefined };

export interface Logs {
  /** The index of each column, counted from 1. */
  readonly indexes: readonly number[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly (Cell | null)[] }[];
}

const maxColumns = 100;

/** Undefined if no node has an entry. */
export function logsOf(
  { definition: { legend } }: Protocol,
  state: ProtocolState,
  name: DisplayNames,
): Logs | undefined {
  const members = presentIn(state).filter(({ label }) => label.cells);
  const length = Math.max(0, ...members.map(({ label }) => label.cells!.length));
  if (length === 0) return undefined;
  const indexes = Array.from({ length }, (_, at) => at + 1).slice(-maxColumns);
  const rows = members.map(({ id, label }) => ({
    name: name(id),
    cells: indexes.map((index) => {
      const cell = label.cells![index - 1];
      const meaning = cell?.color && legend?.[cell.color];
      return cell ? { ...cell, text: withNames(cell.text, name), meaning: meaning && withNames(meaning, name) } : null;
    }),
  }));
  return { indexes, rows };
}
