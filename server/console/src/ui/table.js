import { html } from "htm/preact";

/**
 * @template R
 * @typedef {{title: string, cell: (row: R) => unknown, kind?: "number" | "actions" | "text"}} Column
 */

/**
 * A table that becomes a list of labelled values at phone width.
 * @template R
 * @param {{label: string, columns: Column<R>[], rows: R[], keyOf: (row: R) => string}} props
 */
export function table({ label, columns, rows, keyOf }) {
  const heading = (/** @type {Column<R>} */ { title, kind }) =>
    html`<th class=${kind} scope="col"><span class=${kind === "actions" ? "visually-hidden" : undefined}>${title}</span></th>`;
  const cells = (/** @type {R} */ row) => columns.map(({ title, kind, cell }) => html`<td class=${kind} data-label=${title}>${cell(row)}</td>`);
  return html`
    <div class="table">
      <table aria-label=${label}>
        <thead><tr>${columns.map(heading)}</tr></thead>
        <tbody>${rows.map((row) => html`<tr key=${keyOf(row)}>${cells(row)}</tr>`)}</tbody>
      </table>
    </div>
  `;
}
