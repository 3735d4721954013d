import { html } from "htm/preact";

/**
 * The column of order keys, or no column if no row has a key.
 * @param {{order_key?: string}[]} rows
 * @returns {import("../ui/table.js").Column<{order_key?: string}>[]}
 */
export function orderKeyColumn(rows) {
  if (!rows.some(({ order_key }) => order_key)) return [];
  return [{ title: "Order key", cell: ({ order_key }) => html`<span class="mono reason">${order_key ?? "–"}</span>` }];
}
