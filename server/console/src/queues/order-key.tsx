import type { Column } from "../ui/table.tsx";

/** The column of order keys, or no column if no row has a key. */
export function orderKeyColumn(rows: { order_key?: string }[]): Column<{ order_key?: string }>[] {
  if (!rows.some(({ order_key }) => order_key)) return [];
  return [{ title: "Order key", cell: ({ order_key }) => <span class="mono reason">{order_key ?? "–"}</span> }];
}
