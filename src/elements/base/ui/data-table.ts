import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { Table } from '../../../story/concept.ts';

export function dataTable({ caption, columns, rows, rawFrom }: Table, isPrinted: boolean): TemplateResult {
  const shown = (cells: readonly string[]) => cells.slice(0, isPrinted ? rawFrom : undefined);
  return html`<table>
    <caption>
      ${caption}
    </caption>
    <thead>
      <tr>
        ${shown(columns).map((column) => html`<th scope="col">${column}</th>`)}
      </tr>
    </thead>
    <tbody>
      ${rows.map(
        (row) =>
          html`<tr>
            ${shown(row).map((value, i) => (i === 0 ? html`<th scope="row">${value}</th>` : html`<td>${value}</td>`))}
          </tr>`,
      )}
    </tbody>
  </table>`;
}
