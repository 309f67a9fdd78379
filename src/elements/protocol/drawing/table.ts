/** Draws the table of a whole protocol, under its nodes. */
import { tray } from '../../../scene/kits/tray.ts';
import { fitted, textWidth } from '../../../scene/layout/widths.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { withNames } from '../../../story/text/node-names.ts';
import { colorRoles } from '../appearance.ts';
import type { ProtocolMoment } from '../appearance.ts';
import { fontOf, lineOf, unit } from './layout.ts';
import type { Layout } from './layout.ts';
import { writeOn } from './write-on.ts';

/** In px. */
const padding = 10;
/** In px. Columns do not follow their values, so that they stay in place as those change. */
const widestColumn = 58;
/** In px. */
const headingColumn = 128;

export function drawProtocolTable({ state, name }: ProtocolMoment, layout: Layout, picture: PictureBuilder): void {
  const { table: rows = [] } = state;
  const { tableBand } = layout;
  if (!tableBand) return;
  const font = fontOf(layout);
  const line = lineOf(layout);
  const widthOf = (text: string): number => 1.05 * textWidth(text, font, 600);
  const columns = Math.max(1, ...rows.map(({ length }) => length - 1));
  const room = layout.plate.width / unit.x - 2 * padding;
  const headings = rows.map(([first]) => withNames(first?.text ?? '', name));
  const needed = Math.min(headingColumn, Math.max(...headings.map(widthOf)));
  const left = Math.min(room / 2, Math.max(needed, Math.min(headingColumn, room - columns * widestColumn)));
  const column = Math.min(widestColumn, (room - left) / columns);
  const width = left + columns * column;
  const depth = (rows.length * line + padding) * unit.z;
  const area = { x: 0, z: tableBand.z, width: (width + 2 * padding) * unit.x, depth };
  tray(picture, { id: 'table', ...area, corner: 6 * unit.x });
  rows.forEach((cells, row) =>
    cells.forEach((cell, at) => {
      const text = fitted(withNames(cell.text, name), font, 600, at === 0 ? left : column);
      const px = at === 0 ? 0 : left + (at - 0.5) * column;
      const place = { x: (px - width / 2) * unit.x, z: area.z + (row - (rows.length - 1) / 2) * line * unit.z };
      const plain = row === 0 || at === 0 ? 'muted' : 'text';
      const role = cell.color === 'gray' ? 'muted' : cell.color ? colorRoles[cell.color] : plain;
      writeOn(picture, layout, `table/${row}-${at}`, place, text, role, 600, at === 0);
    }),
  );
}
